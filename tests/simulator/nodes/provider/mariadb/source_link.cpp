#include "simulator/nodes/provider/mariadb/source_link.hpp"

#include <array>
#include <map>
#include <utility>

#include "simulator/nodes/provider/mariadb/session.hpp"
#include "simulator/nodes/provider/server.hpp"

namespace hauberk::simulator::nodes {
namespace {

source_link& own_link() { return this_server().database()->source(); }

}  // namespace

void source_link::load() {
  store_.threads.sleep_below(100ms);
  published_ = store_.data.source_position;
  loaded_ = this;
  if (!skips_start_) start();
  store_.threads.sleep_below(100ms);
  has_started_ = 1;
}

// After an error its thread tries the same again, as with `wsrep_restart_slave`, or an operator starts both.
void source_link::follow() {
  if (!is_replica_ || next_ == 0 || working_ != nullptr) return;
  working_ = &process::this_thread();
  if (session(store_, statement::rows).run_from_source(next_)) {
    published_ = next_++;
    store_.home.reach(moment::followed);
  } else if (store_.threads.chance.percent(30)) {
    store_.wait([this] { return store_.is_ready; }, store_.threads.now() + 10ms);
    if (store_.is_ready) start();
  }
  working_ = nullptr;
}

void* source_link::own_session() const { return working_ == &process::this_thread() ? working_ : nullptr; }

void* source_link::find_variable(std::string_view name) {
  if (name == "gtid_domain_id") return &domain_;
  if (name == "server_id") return &server_;
  return name == "gtid_seq_no" ? &next_ : nullptr;
}

int source_link::query(std::string_view text) {
  store_.work();
  has_row_ = is_replica_ && text == "SHOW ALL SLAVES STATUS";
  if (text.find("wsrep_streaming_log") != text.npos) has_row_ = !store_.data.parts.empty();
  if (text == "START ALL SLAVES" && next_ == 0) start();
  if (text.starts_with("INSERT INTO mysql.gtid_slave_pos"))
    store_.data.source_position = std::stoull(std::string(text.substr(text.rfind(' '))));
  return 0;
}

void* source_link::find_symbol(const std::string& name) {
  using wsrep::binlog_gtid;
  const std::map<std::string, void*> exported{
      {"thd_is_slave",
       address_of(+[](const void* /*session*/) { return own_link().own_session() != nullptr; })},
      {"opt_skip_slave_start", &skips_start_},
      {"mysqld_server_started", &has_started_},
      {"master_info_index", static_cast<void*>(&loaded_)},
      {"rpl_global_gtid_slave_state", static_cast<void*>(&loaded_)},
      {"_ZN15rpl_slave_state14domain_to_gtidEjP8rpl_gtid",
       address_of(+[](void* /*state*/, std::uint32_t domain, binlog_gtid* into) {
         *into = {{domain, static_cast<std::uint32_t>(own_link().server_)}, own_link().published_};
         return true;
       })},
      {"_ZN15rpl_slave_state11next_sub_idEj",
       address_of(+[](void* /*state*/, std::uint32_t /*domain*/) { return std::uint64_t{1}; })},
      {"_ZN15rpl_slave_state11record_gtidEP3THDPK8rpl_gtidybbPPv",
       address_of(+[](void* state, void* /*session*/, const binlog_gtid* one, std::uint64_t /*row*/,
                      bool /*is_in_transaction*/, bool /*is_in_statement*/, void** engine) {
         *engine = state;
         if (state == nullptr) return 0;
         storage& store = own_link().store_;
         store.data.source_position = one->number;
         if (store.threads.chance.percent(20)) store.home.innodb.sync_redo_log();
         store.home.reach(moment::source_recorded);
         store.work();
         return 0;
       })},
      {"_ZN15rpl_slave_state17update_state_hashEyP8rpl_gtidPvP14rpl_group_info",
       address_of(+[](void* /*state*/, std::uint64_t /*row*/, const binlog_gtid* one, void* /*engine*/,
                      void* /*group*/) { own_link().published_ = one->number; })},
      {"_Z12trans_commitP3THD", address_of(+[](void* /*session*/) { return false; })},
      {"_Z18close_mysql_tablesP3THD", address_of(+[](void* /*session*/) {})},
      {"my_thread_init", address_of(+[] { return false; })},
      {"my_thread_end", address_of(+[] {})},
      {"server_mysql_init", address_of(+[](void* /*client*/) -> void* { return &own_link(); })},
      {"mysql_real_connect_local", address_of(+[](void* client) { return client; })},
      {"server_mysql_real_query", address_of(+[](void* /*client*/, const char* text, std::size_t size) {
         return own_link().query({text, size});
       })},
      {"server_mysql_error", address_of(+[](void* /*client*/) { return ""; })},
      {"server_mysql_store_result", address_of(+[](void* client) { return client; })},
      {"server_mysql_num_fields", address_of(+[](void* /*rows*/) { return 2U; })},
      {"server_mysql_fetch_row", address_of(+[](void* /*rows*/) -> const char* const* {
         static constexpr std::array connection{"", "Slave_Pos"};
         return std::exchange(own_link().has_row_, false) ? connection.data() : nullptr;
       })},
      {"server_mysql_free_result", address_of(+[](void* /*rows*/) {})},
      {"server_mysql_close", address_of(+[](void* /*client*/) {})}};
  const auto found = exported.find(name);
  return found == exported.end() ? nullptr : found->second;
}

}  // namespace hauberk::simulator::nodes
