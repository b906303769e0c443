#include "machine/snapshot_file.hpp"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "machine/sessions.hpp"
#include "support/certificates.hpp"
#include "support/full_disk.hpp"
#include "tls/files/key_file.hpp"

namespace hauberk::machine {
namespace {

// Position 300; session 7 has had command 1 with the result "42"; then "the state".
constexpr std::string_view stored_format_1 =
    "6861756265726b20736e617073686f7401000000000000000102030405060708090a0b0c0d0e0f102c01000000000000"
    "2a0000000000000007000000000000000100000000000000010000000000000001000000000000000200000000000000"
    "34327468652073746174659dbb245f3794f4158eea7b3af6ab85a567033f3ad498864d528655c486441bff";

struct snapshot_files : testing::Test {
  snapshot_files() { use(stored_format_1); }
  void use(std::string_view digits) {
    stored.clear();
    for (std::size_t i = 0; i < digits.size(); i += 2)
      stored += static_cast<char>(std::stoi(std::string(digits.substr(i, 2)), nullptr, 16));
  }
  [[nodiscard]] snapshot_keys keys() const {
    std::ofstream(folder / "key") << std::string(64, '1');
    return {tls::read_key_file(folder / "key").value().key, {folder / "key"}};
  }
  [[nodiscard]] std::string state_with(const snapshot_keys& with) const {
    const snapshot_file file(path, snapshot_file::use::inspect, with);
    if (!file.is_sound()) return "damaged";
    std::string state;
    file.read_state(file.read_head(), [&](std::istream& from) { std::getline(from, state); });
    return file.read_head().annex + state;
  }
  void put(const std::string& bytes) const { std::ofstream(path, std::ios::binary) << bytes; }
  [[nodiscard]] std::string content() const {
    std::ifstream file(path, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
  }

  const test::temp_dir folder;
  const std::string path = folder / "snapshot";
  std::string stored;
};

TEST_F(snapshot_files, format_1_opens_and_is_written_again_as_it_was) {
  put(stored);
  const snapshot_file file(path, snapshot_file::use::read);
  ASSERT_TRUE(file.is_sound());
  const snapshot_file::head head = file.read_head();
  EXPECT_EQ(to_string(head.at.history), "01020304-0506-0708-090a-0b0c0d0e0f10");
  EXPECT_EQ(head.at.position, 300U);
  std::string state;
  file.read_state(head, [&](std::istream& from) { std::getline(from, state); });
  EXPECT_EQ(state, "the state");
  sessions known;
  known.decode(head.sessions);

  put("older");
  snapshot_file draft(path, snapshot_file::use::draft);
  draft.write({head.at, known.encode(), "annex, "}, [&](std::ostream& to) { to << state; });
  EXPECT_EQ(content(), "older");
  draft.replace();
  EXPECT_EQ(state_with({}), "annex, the state");
}

TEST_F(snapshot_files, each_changed_or_missing_byte_is_noticed) {
  for (std::size_t i = 0; i < stored.size(); ++i) {
    std::string flipped = stored;
    flipped[i] ^= 1;
    for (const std::string& bytes : {flipped, stored.substr(0, i)}) {
      put(bytes);
      EXPECT_FALSE(snapshot_file(path, snapshot_file::use::read).is_sound()) << i;
    }
  }
}

TEST_F(snapshot_files, format_2_opens_encrypted_and_each_change_is_noticed) {
  use("6861756265726b207365616c656420315c48b63a89b1972c1ac1a53f734cb27a07e28ff8a4720bda6e163f1f593e"
      "076ea837dc005685764500000000fb8faa6489792b5a1bc159a4e03a71be1d1003729c50efd6502d1bbac25e6e99"
      "3a45ae83e1fe66b000dfff1c958f8f17f11267f1b5c7f858afef6b606b7ef766ce04f494daa9894abb21733cb544"
      "5fe73aa73c5fe7fa9beacd119acef4904e3b07af697ebf4b35b66c6eb8709484e10a65202acb349d4fed6f60631a"
      "1ee0111739225a32275fcbf7");
  put(stored);
  const snapshot_keys with = keys();
  EXPECT_EQ(state_with(with), "annex, state");
  EXPECT_THROW(static_cast<void>(state_with({})), std::runtime_error);
  for (std::size_t i = 0; i < stored.size(); ++i) {
    std::string changed = stored;
    changed[i] ^= 1;
    for (const std::string& wrong : {changed, stored.substr(0, i)}) {
      put(wrong);
      EXPECT_EQ(state_with(with), "damaged") << i;
    }
  }
}

TEST_F(snapshot_files, an_encrypted_one_may_end_anywhere_in_a_block) {
  constexpr std::size_t fills_two_blocks = 2 * snapshot_cipher::clear_bytes - 97;
  for (const std::size_t size : {fills_two_blocks - 1, fills_two_blocks, fills_two_blocks + 1}) {
    snapshot_file draft(path, snapshot_file::use::draft, keys());
    draft.write({{}, {}, "a"}, [&](std::ostream& to) { to << std::string(size, 'x'); });
    EXPECT_EQ(draft.size() % snapshot_cipher::clear_bytes == 0, size == fills_two_blocks);
    EXPECT_TRUE(draft.is_sound());
    draft.replace();
    EXPECT_TRUE(state_with(keys()) == "a" + std::string(size, 'x'));
  }
}

TEST_F(snapshot_files, a_failed_write_counts_although_the_program_hides_it) {
  put(stored);
  const auto hides = [](std::ostream& to) {
    to.exceptions({});
    {
      const test::full_disk full(1000);
      to << std::string(1 << 20, 'x');
    }
    to.clear();
  };
  EXPECT_THROW(snapshot_file(path, snapshot_file::use::draft).write({{}, {}, "a"}, hides),
               std::runtime_error);
  EXPECT_EQ(content(), stored);
  EXPECT_FALSE(std::filesystem::exists(path + ".new"));
}

TEST_F(snapshot_files, a_stream_that_has_dropped_something_is_an_error_that_names_the_cause) {
  const auto write = [&](const std::function<void(std::ostream&)>& state) {
    return [&, state] { snapshot_file(path, snapshot_file::use::draft).write({{}, {}, "a"}, state); };
  };
  const auto says = [](const char* part) {
    return testing::ThrowsMessage<std::runtime_error>(testing::HasSubstr(part));
  };
  EXPECT_THAT(write([](std::ostream& to) { to << std::istringstream().rdbuf() << "dropped"; }),
              says("`<< rdbuf()` of something empty"));
  EXPECT_THAT(write([](std::ostream& to) { to.seekp(0) << "dropped"; }), says("a part may be missing"));
  const auto on_a_full_disk = [](std::ostream& to) {
    const test::full_disk full(1000);
    to << std::istringstream(std::string(1 << 20, 'x')).rdbuf();
  };
  EXPECT_THAT(write(on_a_full_disk), says("a write has failed"));
}

TEST_F(snapshot_files, an_empty_state_can_be_read_into_a_buffer) {
  snapshot_file file(path, snapshot_file::use::draft);
  file.write({{}, {}, "a"}, [](std::ostream&) {});
  std::stringbuf all;
  EXPECT_NO_THROW(file.read_state(file.read_head(), [&](std::istream& from) { from >> &all; }));
}

TEST_F(snapshot_files, a_state_that_the_program_cannot_parse_is_an_error) {
  put(stored);
  const snapshot_file file(path, snapshot_file::use::read);
  int number = 0;
  EXPECT_THROW(file.read_state(file.read_head(), [&](std::istream& from) { from >> number; }),
               std::runtime_error);
}

}  // namespace
}  // namespace hauberk::machine
