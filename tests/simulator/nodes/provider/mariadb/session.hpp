// One statement of a client, on the thread of its connection.
#pragma once

#include <memory>
#include <string>

#include "simulator/nodes/provider/mariadb/storage.hpp"

namespace hauberk::simulator::nodes {

class session {
 public:
  session(storage& at, statement kind);
  void run();
  /// As the replica's thread. True: it is committed.
  [[nodiscard]] bool run_from_source(std::uint64_t number);

 private:
  /// What the client is told: OK, an error that asks for another try, or one that leaves the end open.
  enum class answer : std::uint8_t { ok, refused, unknown };

  void read();
  answer alter();
  answer change_rows();
  [[nodiscard]] bool change_row(std::size_t row);
  [[nodiscard]] bool send_part();
  answer commit();
  answer replay();
  answer roll_back(answer with);

  void add_key(const std::string& table, const std::size_t* row, abi::key_type how);
  [[nodiscard]] event_bytes unsent_rows();
  /// False: it was aborted.
  [[nodiscard]] bool begin_certifying();
  [[nodiscard]] bool is_cut_off() const { return closings_ != at_.closings; }

  storage& at_;
  abi::provider& provider_ = at_.provider;
  site& around_;
  base::random& chance_ = at_.threads.chance;
  const int closings_ = at_.closings;
  const std::shared_ptr<holder> me_ = std::make_shared<holder>();
  transaction& plan_;
  abi::handle handle_{};
  abi::meta about_{};
  std::uint32_t sent_ = 0;     // rows
  std::uint32_t content_ = 0;  // of the tables, right behind its commit
};

}  // namespace hauberk::simulator::nodes
