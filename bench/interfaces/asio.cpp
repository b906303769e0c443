// The interface for Boost.Asio, with functions as handlers. Each member has an event loop on one thread.
#include "hauberk/asio.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <thread>

#include "interfaces/work.hpp"

namespace hauberk::bench {
namespace {

class asio_group_member {
 public:
  explicit asio_group_member(const std::string& options)
      : handle_(loop_.get_executor(), must(group::join(must(config::parse(options)), {}, quiet_host()))) {
    follow();
    running_ = std::jthread([this] { loop_.run(); });
  }
  ~asio_group_member() { loop_.stop(); }

  [[nodiscard]] std::string address_if_formed(std::size_t count) const {
    return bench::address_if_formed(handle_->current_view(), count);
  }
  [[nodiscard]] const tally& applied() const { return applied_; }
  void write(writes& these) {
    boost::asio::post(loop_, [this, &these] { send(these); });
    these.await_end();
  }

 private:
  void follow() {
    handle_.async_receive([this](std::optional<event> next) {
      if (!next) return;
      if (const auto* got = std::get_if<message>(&*next)) applied_.add(got->text());
      follow();
    });
  }
  void send(writes& these) {
    handle_.async_broadcast(std::as_bytes(std::span(these.next())), [this, &these](result<outcome> end) {
      demand(must(std::move(end)).result == outcome_kind::committed, "a write was not committed");
      these.answered();
      these.go_on([&] { send(these); });
    });
  }

  boost::asio::io_context loop_;
  async_group handle_;
  tally applied_;
  std::jthread running_;
};

/// Its loop runs on the thread that writes, since nothing else needs it.
class asio_service_member {
 public:
  explicit asio_service_member(const std::string& options)
      : handle_(loop_.get_executor(),
                must(service::start(must(config::parse(options)), state_, quiet_host()))) {}

  [[nodiscard]] std::string address_if_formed(std::size_t count) const {
    return bench::address_if_formed(handle_->current_view(), count);
  }
  [[nodiscard]] const tally& applied() const { return state_.applied; }
  void write(writes& these) {
    send(these);
    loop_.restart();
    loop_.run();
    these.await_end();
  }

 private:
  void send(writes& these) {
    handle_.async_submit(these.next(), [this, &these](result<std::string> answer) {
      these.answered(number_of_answer(must(std::move(answer))));
      these.go_on([&] { send(these); });
    });
  }

  boost::asio::io_context loop_;
  counter state_;
  async_service handle_;
};

}  // namespace

void asio_group_writes(const job& what) { measure_writes<asio_group_member>(what); }
void asio_service_writes(const job& what) { measure_writes<asio_service_member>(what); }

}  // namespace hauberk::bench
