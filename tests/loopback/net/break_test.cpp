// How a link that is up ends when the network takes it: by its true name.
#include "loopback/net/party.hpp"
#include "loopback/net/raw_socket.hpp"

namespace hauberk::net::test {
namespace {

std::string bytes_of(const hauberk::wire::message& what) {
  const auto frame = hauberk::wire::encode(what);
  const auto head = frame->head.bytes();
  return {reinterpret_cast<const char*>(head.data()), head.size()};
}

// The one who waits to write hears of the error, and who reads after that only of an end.
TEST(Break, AnErrorWhileWritingIsNoOrderlyEnd) {
  party a(plain_member("db1"));
  raw_socket peer;
  ASSERT_TRUE(peer.connect(a.wire().port()));
  peer.send(bytes_of(face_of(plain_member("db2")).mine));
  ASSERT_FALSE(peer.read_some().empty());
  peer.send(bytes_of(mesh::welcome{}));
  const auto id = a.wait_for_up();
  ASSERT_TRUE(id);
  const base::buffer payload = base::buffer::copy(std::string(16U << 10U, 'x'));
  for (std::uint64_t i = 1; i <= 4096; ++i) a.send(*id, data_frame(i, payload));
  std::size_t written = 0;
  EXPECT_TRUE(eventually([&] {  // until the kernel takes no more
    const std::size_t before = std::exchange(written, a.look(*id).bulk_written);
    std::this_thread::sleep_for(50ms);
    return written > 0 && written == before;
  }));
  peer.reset();
  EXPECT_NE(a.wait_for_words().find("the connection broke: Connection reset by peer"), std::string::npos)
      << a.wait_for_words();
}

TEST(Break, WhoClosesHasClosed) {
  party a(plain_member("db1"));
  {
    raw_socket peer;
    ASSERT_TRUE(peer.connect(a.wire().port()));
    peer.send(bytes_of(face_of(plain_member("db2")).mine));
    std::string hello;
    while (hello.size() < 10'238) hello += peer.read_some();  // an end with something unread is a reset
    peer.send(bytes_of(mesh::welcome{}));
    ASSERT_TRUE(a.wait_for_up());
  }
  EXPECT_NE(a.wait_for_words().find("the peer closed the connection without a goodbye"), std::string::npos)
      << a.wait_for_words();
}

}  // namespace
}  // namespace hauberk::net::test
