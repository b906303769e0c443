// The wsrep provider interface, version 26, in our own words: what a server hands over, and the table of
// functions that it calls. Every size and offset that the two sides have to agree on is checked here.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

namespace hauberk::wsrep::abi {

struct alignas(8) id {
  std::array<std::uint8_t, 16> bytes;
};
using seqno = std::int64_t;
inline constexpr seqno no_seqno = -1;

struct gtid {
  id history;
  seqno position;
};
/// Who began a transaction: server, its number there, and the client.
struct origin {
  id server;
  std::uint64_t transaction;
  std::uint64_t client;
};
struct meta {
  gtid at;
  origin from;
  seqno depends_on;
};
struct buffer {
  const void* bytes;
  std::size_t size;
};
struct key {
  const buffer* parts;
  std::size_t count;
};
struct handle {
  std::uint64_t transaction;
  void* ours;  ///< null until the first call for a transaction
};

enum status : int {
  ok,
  warning,
  unknown_transaction,
  transaction_failed,
  aborted,  ///< by force, after it was sent: the server rolls back and replays
  too_large,
  connection_failed,
  node_failed,
  fatal,
  not_implemented,
  not_allowed,
};
enum key_type : int { shared, reference, update, exclusive };
enum flag : std::uint32_t {
  ends = 1,
  rolls_back = 2,
  isolated = 4,
  runs_alone = 8,  ///< not beside its neighbours (PA_UNSAFE)
  begins = 64,
  follows_all_seen = 512,  ///< it depends on more than its keys say (IMPLICIT_DEPS)
};
enum view_status : int { primary, non_primary, disconnected };
enum log_level : int { log_fatal, log_error, log_warning, log_info, log_debug };

/// What this provider can do: several writers, certification, parallel applying, replay, isolated changes,
/// pause, causal reads and marks, incremental sets, and transactions in parts.
inline constexpr std::uint32_t own_capabilities = 0x807f;

struct member {
  id server;
  std::array<char, 32> name;
  std::array<char, 256> incoming;  ///< where its clients connect
};
/// `member_count` members follow.
struct view {
  gtid at;
  seqno number;
  view_status status;
  std::uint32_t capabilities;
  int own_index;
  int member_count;
  int protocol;
};

enum stat_type : int { text, whole, real };
struct stat {
  const char* name;
  stat_type type;
  union {
    const char* text;
    std::int64_t whole;
    double real;
  };
};

using log_call = void (*)(log_level, const char*);

struct start {
  void* server;
  const char *name, *address, *incoming, *folder, *options;
  int protocol;
  const gtid* recovered;
  const buffer* state;
  log_call log;
  int (*connected)(void* server, const abi::view*);
  int (*view)(void* server, void* applier, const abi::view*, const char* state, std::size_t);
  int (*request_copy)(void* server, void** request, std::size_t* size);
  void* encrypt;
  int (*apply)(void* applier, const handle*, std::uint32_t flags, const buffer* data, const meta*,
               bool* is_last);
  void* unordered;
  int (*donate)(void* server, void* applier, const buffer* request, const gtid* at, const buffer* state,
                bool is_bypassed);
  int (*synced)(void* server);
};

/// The server's own list of who may connect.
struct allow_list {
  status (*ask)(void* ours, int what, const buffer*);  ///< what: 0 = an address, 1 = a certificate's subject
  void* ours;
};

/// Types and properties of an option; none: a text that can be set at any time.
enum parameter_flag : int { is_fixed = 2, is_truth = 4, is_whole = 8, is_real = 16 };
/// One of our options, for servers that make a variable of each.
struct parameter {
  int flags;
  const char* name;
  union {
    const char* text;
    std::int64_t whole;
    double real;
    bool truth;
  };
};
using parameter_call = status (*)(const parameter*, void* context);

struct provider {
  const char* version;
  status (*init)(provider*, const start*);
  std::uint32_t (*capabilities)(provider*);
  status (*options_set)(provider*, const char*);
  char* (*options_get)(provider*);
  status (*enc_set_key)(provider*, const void*);
  status (*connect)(provider*, const char* group, const char* address, const char* donors, bool founds);
  status (*disconnect)(provider*);
  status (*recv)(provider*, void* applier);
  status (*assign_read_view)(provider*, handle*, const gtid*);
  status (*certify)(provider*, std::uint64_t client, handle*, std::uint32_t flags, meta*);
  status (*commit_order_enter)(provider*, const handle*, const meta*);
  status (*commit_order_leave)(provider*, const handle*, const meta*, const buffer* error);
  status (*release)(provider*, handle*);
  status (*replay_trx)(provider*, const handle*, void* applier);
  status (*abort_certification)(provider*, seqno by, std::uint64_t victim, seqno* victim_at);
  status (*rollback)(provider*, std::uint64_t transaction, const buffer*);
  status (*append_key)(provider*, handle*, const key*, std::size_t, key_type, bool copy);
  status (*append_data)(provider*, handle*, const buffer*, std::size_t, int type, bool copy);
  status (*sync_wait)(provider*, gtid* upto, int seconds, gtid* at);
  status (*last_committed_id)(provider*, gtid*);
  status (*free_connection)(provider*, std::uint64_t client);
  status (*to_execute_start)(provider*, std::uint64_t client, const key*, std::size_t keys, const buffer*,
                             std::size_t buffers, std::uint32_t flags, meta*);
  status (*to_execute_end)(provider*, std::uint64_t client, const buffer* error);
  status (*preordered_collect)(provider*, void*, const buffer*, std::size_t, bool copy);
  status (*preordered_commit)(provider*, void*, const id*, std::uint32_t flags, int range, bool commit);
  status (*sst_sent)(provider*, const gtid*, int code);
  status (*sst_received)(provider*, const gtid*, const buffer* state, int code);
  status (*snapshot)(provider*, const buffer*, const char*);
  stat* (*stats_get)(provider*);
  void (*stats_free)(provider*, stat*);
  void (*stats_reset)(provider*);
  seqno (*pause)(provider*);
  status (*resume)(provider*);
  status (*desync)(provider*);
  status (*resync)(provider*);
  status (*lock)(provider*, const char*, bool shared, std::uint64_t owner, std::int64_t timeout);
  status (*unlock)(provider*, const char*, std::uint64_t owner);
  bool (*is_locked)(provider*, const char*, std::uint64_t* owner, id* server);
  const char *provider_name, *provider_version, *provider_vendor;
  void (*free)(provider*);
  void* library;  ///< the loader's
  void* ours;
};

/// How a server asks for them.
struct parameter_list {
  status (*tell_all)(provider*, parameter_call, void* context);
};

static_assert(sizeof(id) == 16 && alignof(id) == 8);
static_assert(sizeof(meta) == 64 && offsetof(meta, from) == 24 && offsetof(meta, depends_on) == 56);
static_assert(sizeof(handle) == 16 && sizeof(key) == 16 && sizeof(buffer) == 16);
static_assert(sizeof(stat) == 24 && offsetof(stat, text) == 16);
static_assert(sizeof(parameter) == 24 && offsetof(parameter, name) == 8 && offsetof(parameter, text) == 16);
static_assert(sizeof(member) == 304 && offsetof(member, incoming) == 48);
static_assert(offsetof(view, number) == 24 && offsetof(view, status) == 32 &&
              offsetof(view, own_index) == 40 && offsetof(view, member_count) == 44 &&
              offsetof(view, protocol) == 48 && sizeof(view) == 56);
static_assert(sizeof(start) == 144 && offsetof(start, recovered) == 56 && offsetof(start, apply) == 112 &&
              offsetof(start, synced) == 136);
static_assert(sizeof(provider) == 360 && offsetof(provider, certify) == 80 &&
              offsetof(provider, sync_wait) == 152 && offsetof(provider, stats_get) == 232 &&
              offsetof(provider, free) == 336 && offsetof(provider, ours) == 352);

}  // namespace hauberk::wsrep::abi
