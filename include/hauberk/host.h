/* What a program in C gives to hauberk_join, and its errors. Include <hauberk/hauberk.h>, whose first comment
 * holds here, too. */
#ifndef HAUBERK_HOST_H
#define HAUBERK_HOST_H

#include <stddef.h>
#include <stdint.h>

#include "events.h"

#ifdef __cplusplus
extern "C" {
#endif

/** Why a call failed. This struct, hauberk_bytes and hauberk_position never grow. */
typedef struct hauberk_error {
  int32_t code;
  char text[2044]; /**< one line; the end is cut off if it is longer */
} hauberk_error;

/** Whether a database's state can be trusted. `verdict.hpp` explains each value. */
enum {
  HAUBERK_STATE_UNCHECKED = 0,
  HAUBERK_STATE_VERIFIED = 1,
  HAUBERK_STATE_BACKUP = 2,
  HAUBERK_STATE_LOST = 3,
  HAUBERK_STATE_UNVERIFIED = 4,
  HAUBERK_STATE_FOREIGN = 5
};

/** A node that is about to get a link with this one. It has passed every check that the options ask for. The
   fields about its certificate are empty in a plaintext group. */
typedef struct hauberk_peer {
  const char* name;    /**< `node.name` */
  const char* address; /**< host:port of the connection, as this node sees it */
  const char* subject; /**< of its certificate, RFC 2253 */
  const char* issuer;
  const char* const* names; /**< SAN DNS and URI names; the common name if it has none of these */
  size_t names_count;
  const char* serial;      /**< hex */
  const char* fingerprint; /**< SHA-256, lower-case hex */
  int64_t expires;         /**< end of the certificate, in seconds since 1970 (UTC) */
  int32_t is_called;       /**< this node has opened the connection; since HAUBERK_ABI 12 */
} hauberk_peer;

/** One request for a copy of the state: see choose_donors. This struct never grows. */
typedef struct hauberk_donor_request {
  const char* member;
  const char* purpose; /**< NULL: "state" */
  int32_t is_notice;
} hauberk_donor_request;

/** This node's history file, during a call of `replay`. */
typedef struct hauberk_history hauberk_history;

enum { HAUBERK_LOG_ERROR = 0, HAUBERK_LOG_WARNING = 1, HAUBERK_LOG_INFO = 2, HAUBERK_LOG_DEBUG = 3 };

/** What a line of the log is about: `log.hpp` lists the keys. This struct never grows. */
typedef struct hauberk_log_field {
  const char* key;
  const char* value;
} hauberk_log_field;
/** A line of the log. Later versions append members. */
typedef struct hauberk_log_line {
  int32_t level;
  const char* text;
  const hauberk_log_field* fields;
  size_t fields_count;
} hauberk_log_line;

/** What a program gives to hauberk_join; all members are optional. Begin with a struct of zeros. Hauberk
   calls the functions from its own threads, several at the same time, until hauberk_close has returned. They
   must not block. */
typedef struct hauberk_host {
  size_t struct_size; /**< sizeof(hauberk_host) */
  void* context;      /**< passed to each function */
  /** Gets each line of the log. Default: lines go to standard error. */
  void (*log)(void* context, int level, const char* line);
  /** An allow list of the program's own. It is asked before a link comes up, and again when certificates are
     reloaded. Return 0 to admit the peer. To refuse it return another value, and write the reason to `why`
     (at most `why_size` bytes with the final 0). Both sides log the reason. */
  int (*admit)(void* context, const hauberk_peer* peer, char* why, size_t why_size);
  /** Writes the passphrase of the encrypted private key in this file to `into` (at most `into_size` bytes
     with the final 0) and returns 0. Any other value means that it is not known. Not called if
     `socket.ssl_password_file` is set. */
  int (*passphrase)(void* context, const char* key_file, char* into, size_t into_size);
  /** Takes a copy of the state from another member. hauberk_join calls it if no member's history goes back
     far enough for this node. Without it, hauberk_join then returns STATE_TRANSFER_NEEDED.

     It runs on the thread that called hauberk_join, may block, and may use the stream calls on `from`.
     Hauberk closes `from` afterwards. Read until hauberk_stream_read gives a `count` of 0, and only then
     replace the old state. `at` is the position of the copy; raise it if the copy itself names a later one.

     Return HAUBERK_OK if the copy is complete, else an error, also in `why`. If the stream has failed, it is
     called again with another member. Any other error ends hauberk_join. */
  int (*take_state)(void* context, hauberk_stream* from, hauberk_position* at, hauberk_error* why);
  /** Names of the members that take_state should copy from, the best first. If none of them can, another
     member is asked. */
  const char* const* donors;
  size_t donors_count;
  /** Like `log`, and gets the fields of each line, too. If it is set, `log` is not called. */
  void (*write)(void* context, const hauberk_log_line* line);
  /** Called first and last on each thread that Hauberk starts. A database registers the thread here. */
  void (*thread_begins)(void* context);
  void (*thread_ends)(void* context);
  /** What this program says of itself to all members, at most 512 bytes. Since HAUBERK_ABI 4, as the next. */
  hauberk_bytes card;
  /** Set it to 1 if the application's state did not begin empty, such as a database that had data before. A
     join without `recovered` then takes a copy first. */
  int64_t needs_copy;
  /** Called before each take_state, with the view at the position of the copy and the id with which this node
     joins after it. Both are valid during the call. The view has no members if the copy comes from an older
     version. Since HAUBERK_ABI 7. */
  void (*before_copy)(void* context, const hauberk_view* group, const char* own_id);
  /** With `needs_copy`, for a join without `recovered`: set it to 1 if the application has data all the same,
     and only their position is not known. A group that died then waits until this node is started with its
     position, unless it was the only member with data. Since HAUBERK_ABI 8. */
  int64_t has_unplaced_state;
  /** Set it to 1 if an operator has made sure that no other node has newer data. Since HAUBERK_ABI 12, as all
     that follow. `host.hpp` says more about each. */
  int64_t may_found;
  /** Set it to 1 to ask for a copy first, although there is a recovered position. */
  int64_t asks_for_copy;
  /** Takes over a history from another replication system: the position of the last message there. */
  const uint64_t* last_message;
  /** Lets the group run on the program's threads. It has to have a free thread call `work(job)` once, and
     return at once. */
  void (*execute)(void* context, void (*work)(void* job), void* job);
  /** hauberk_join has begun to wait for the group. From now on hauberk_force_waiting works. */
  void (*waits)(void* context);
  /** Decides which `members` are asked for a copy of the state. It writes at most `into_count` requests, and
     returns how many. Their strings have to outlive the call, as those of `members` do. */
  size_t (*choose_donors)(void* context, const char* const* members, size_t members_count,
                          hauberk_donor_request* into, size_t into_count);
  /** Runs on the thread that called hauberk_join, and may call hauberk_read_history. Return 1 if the program
     can apply the events behind `recovered` without help from other members: see `group::join`. */
  int (*replay)(void* context, hauberk_history* history);
  /** With `needs_copy`: one of HAUBERK_STATE_…. Since HAUBERK_ABI 15, as the next two. */
  int64_t state;
  /** Returns a number above 0 that the program raises each time it has saved its own records. */
  uint64_t (*generation)(void* context);
  /** Writes to `into` (at most `into_size` bytes with the final 0) what the program does during
     hauberk_prepare or `take_state`, such as "loads its tables: 12 of 40". Operators see it. */
  void (*activity)(void* context, char* into, size_t into_size);
} hauberk_host;

#ifdef __cplusplus
}
#endif

#endif
