/* clang-format off */
/* Hauberk for C, and for every language that calls C. It offers what <hauberk/hauberk.hpp> offers.

     hauberk_error why;
     hauberk_group* group;
     if (hauberk_join(options, NULL, NULL, &group, &why) != HAUBERK_OK) return puts(why.text);
     while (hauberk_receive(group, HAUBERK_FOREVER, &event, &why) == HAUBERK_OK) …
     hauberk_close(group);

   This comment says what holds for every call. `group.hpp`, `events.hpp`, `stream.hpp` and `metrics.hpp` in the
   same folder say more about each call, and about fields that have no comment here.

   Errors     A call returns HAUBERK_OK (0) or another code. It also writes the code and a sentence for people to
              `error`, which may be NULL. After an error, the call's results are 0 or NULL. A mistake in the
              program gets HAUBERK_MISUSE or HAUBERK_CLOSED and does no harm: a NULL, a group that was closed or
              never existed, an impossible size, a call at a wrong time.
   Threads    Every call may come from any thread, also while other threads use the same group. Only
              hauberk_receive has to come from one thread at a time. Hauberk calls the functions of hauberk_host
              from its own threads; they must not call Hauberk. (take_state may, see there.)
   Memory     Structs from a call are read-only, and each call says how long they live. Do not copy them: later
              versions append members. Strings end with a 0 byte and are never NULL. Names are UTF-8 if they were
              given as UTF-8.
   Versions   A program works with every later libhauberk.so.1, without being compiled again. Later versions may
              add functions, members at the end of structs, codes and kinds of events: skip those that you do not
              know. HAUBERK_ABI counts these additions. A program that needs one checks that hauberk_abi() returns
              at least its number.
   Processes  exec closes Hauberk's sockets and files. Hauberk's threads handle no signals and cause no SIGPIPE.
              After fork, groups and streams stay with the parent process, and in the child their handles are
              closed. dlclose does not unload the library, and is harmless even while a group is open. */
/* clang-format on */
#ifndef HAUBERK_HAUBERK_H
#define HAUBERK_HAUBERK_H

#include <stddef.h>
#include <stdint.h>

#include "events.h"
#include "host.h"
#include "version.h"

/** Marks the functions that the shared library exports. */
#if defined(__GNUC__)
#define HAUBERK_C_API __attribute__((visibility("default")))
#else
#define HAUBERK_C_API
#endif

#ifdef __cplusplus
extern "C" {
#endif

/** The number of this header: see "Versions" above. */
#define HAUBERK_ABI 15
/** The number of the library that the program runs with. */
HAUBERK_C_API uint32_t hauberk_abi(void);
/** Such as "0.4.0". Do not free it. */
HAUBERK_C_API const char* hauberk_version(void);

/* ---- errors ---- */

enum {
  HAUBERK_OK = 0,
  HAUBERK_NOT_PRIMARY = 1,       /**< this node has no quorum; retry after hauberk_wait_primary */
  HAUBERK_WINDOW_FULL = 2,       /**< too many broadcasts on their way; retry after hauberk_wait_writable */
  HAUBERK_PAYLOAD_TOO_LARGE = 3, /**< above `repl.max_ws_size` */
  HAUBERK_TIMED_OUT = 4,         /**< the caller's time limit has passed */
  HAUBERK_BAD_OPTION = 5,        /**< unknown key, or a value that is not allowed */
  HAUBERK_BAD_FILE = 6,          /**< a certificate, key, CA or state file is missing, unreadable or wrong */
  HAUBERK_BAD_CERTIFICATE = 7,   /**< expired, revoked, signed by another CA, or for another name */
  HAUBERK_ADDRESS_IN_USE = 8,    /**< another program listens on this port */
  HAUBERK_BAD_ADDRESS = 9,       /**< the address cannot be parsed, or is not one of this machine */
  HAUBERK_NAME_IN_USE = 10,      /**< a live member of the group has this node's name */
  HAUBERK_REFUSED = 11,          /**< a member or this node refused the request; the text says why */
  HAUBERK_STATE_TRANSFER_NEEDED = 12, /**< this node needs a copy of the state: see take_state */
  HAUBERK_EVICTED = 13,               /**< the group removed this member and banned its name */
  HAUBERK_CLOSED = 14,                /**< this node has left the group, or the handle is closed */
  HAUBERK_SUPERSEDED = 15,            /**< another change of the group's policy came first: look, ask again */
  HAUBERK_INTERNAL = 16,              /**< the operating system or a library failed; the text says how */
  HAUBERK_MISUSE = 17,                /**< a mistake in the calling program; the text says which */
  HAUBERK_INTERRUPTED = 18            /**< the program asked to stop waiting: hauberk_interrupt */
};

/** The meaning of a code in a few words. Do not free it. */
HAUBERK_C_API const char* hauberk_code_text(int code);

/** What a caller can do about a code: call again later, correct an option or file first, or join again. */
enum { HAUBERK_RETRY = 1, HAUBERK_RECONFIGURE = 2, HAUBERK_REJOIN = 3 };
/** Returns one of these. 0: nothing can be done, or nothing is wrong. */
HAUBERK_C_API int hauberk_condition(int code);

/* ---- options: `key=value; key=value` ---- */

/** Before joining: the value of `key` in the text `options`, or its default. (For a group that was joined:
   hauberk_get_option_now.) hauberk_free it. Errors: BAD_OPTION; the text names the key, the value and what is
   allowed. It reads none of the files that the options name. */
HAUBERK_C_API int hauberk_get_option(const char* options, const char* key, const char** value,
                                     hauberk_error* error);
/** Reads and checks an option file or a MariaDB server's my.cnf. `options` gets its options as a text for
   hauberk_join. Append `key=value` to replace one. hauberk_free it. Errors: BAD_FILE, BAD_OPTION (the text
   names file and line). */
HAUBERK_C_API int hauberk_load_options(const char* file, const char** options, hauberk_error* error);
/** Lists the options in `options` that are accepted but have no effect, one a line. hauberk_free it. */
HAUBERK_C_API int hauberk_get_notes(const char* options, const char** notes, hauberk_error* error);
/** Before joining: all options with their values, as hauberk_get_options_now has them. hauberk_free it. Since
   HAUBERK_ABI 12, as the next. */
HAUBERK_C_API int hauberk_get_options(const char* options, const char** all, hauberk_error* error);

enum { HAUBERK_TEXT = 0, HAUBERK_BOOLEAN = 1, HAUBERK_INTEGER = 2, HAUBERK_DURATION = 3 };
/** Describes an option. */
typedef struct hauberk_option_info {
  const char* key;
  int32_t type;       /**< HAUBERK_TEXT or another kind of value */
  int32_t is_dynamic; /**< hauberk_set_option can change it */
} hauberk_option_info;
/** The option with this index, from 0 on; NULL behind the last. Do not free it. */
HAUBERK_C_API const hauberk_option_info* hauberk_known_option(size_t index);

/* ---- joining and leaving ---- */

/** Membership handle. It is a number, not a pointer to memory, and is never used again for another group. */
typedef struct hauberk_group hauberk_group;

/** For `replay`: calls `take` for each position that the file has from `first` on. An event is valid during
   the call. Errors: BAD_FILE, REFUSED (the file is damaged). Since HAUBERK_ABI 12. */
HAUBERK_C_API int hauberk_read_history(hauberk_history* history, uint64_t first,
                                       void (*take)(void* context, const hauberk_event* event), void* context,
                                       hauberk_error* error);

/** For every `timeout`, which is in milliseconds: no limit. A `timeout` of 0 means not to wait. */
#define HAUBERK_FOREVER ((int64_t)-1)

/** Joins the group that `options` name. With `pc.wait_prim=yes` (default) it blocks until the first view, at
   most `pc.wait_prim_timeout`. `recovered` and `host` may be NULL; they are copied. Call hauberk_close in the
   end, also after a farewell. */
HAUBERK_C_API int hauberk_join(const char* options, const hauberk_position* recovered,
                               const hauberk_host* host, hauberk_group** group, hauberk_error* error);
/** For long work before hauberk_join, such as loading a large state. Calls `work(context)` on this thread.
   Meanwhile operators see the host's `activity`, and not a missing node. Since HAUBERK_ABI 15. */
HAUBERK_C_API int hauberk_prepare(const char* options, const hauberk_host* host, void (*work)(void* context),
                                  void* context, hauberk_error* error);
/** For a program that is told to end while it waits. Each hauberk_join whose hauberk_host has this `context`
   ends with HAUBERK_INTERRUPTED, and so does each call that waits for such a group, now and later.
   hauberk_receive goes on, and a hauberk_leave that is called afterwards still waits. It does not affect a
   hauberk_join that begins later: if one may just be beginning, repeat this call until hauberk_join has
   returned. */
HAUBERK_C_API int hauberk_interrupt(const void* context);
/** hauberk_force_primary for the hauberk_join that waits, and whose hauberk_host has `waits` and this
   `context`. Errors: also CLOSED (none waits). Since HAUBERK_ABI 12. */
HAUBERK_C_API int hauberk_force_waiting(const void* context, hauberk_error* error);
/** The hauberk_host.generation that the state file at this path has noted. It is 0 if that has noted none, or
   cannot be read. Call it before hauberk_join. Since HAUBERK_ABI 15. */
HAUBERK_C_API int hauberk_noted_generation(const char* state_file, uint64_t* generation,
                                           hauberk_error* error);
/** Closes all links and the listening port at once. To the other members this node looks dead.
   hauberk_reconnect brings it back. It is the only call that a signal handler may make: call it in the
   handler of a crash. Errors: MISUSE (no such group, or more than 64 groups are open and this is not among
   the first 64). */
HAUBERK_C_API int hauberk_isolate(hauberk_group* group);
/** Ends hauberk_isolate: this node opens its port and its links again, and catches up. */
HAUBERK_C_API int hauberk_reconnect(hauberk_group* group, hauberk_error* error);
/** Call it with 1 before the program stops receiving for a long time, as for a backup, and with 0 afterwards.
   Meanwhile this member keeps its vote and nobody waits for it: its events wait on disk, beside the history
   file, up to gcache.spool_size. Since HAUBERK_ABI 9. */
HAUBERK_C_API int hauberk_set_desynced(hauberk_group* group, int is_desynced, hauberk_error* error);
/** Tells operators why this program cannot work although it is a member. `hauberk status` at this node and
   the monitor show the text as a problem, until a call with an empty one. Since HAUBERK_ABI 13. */
HAUBERK_C_API int hauberk_report_problem(hauberk_group* group, const char* problem, hauberk_error* error);
/** Tells operators of a long piece of work that each member does by itself, until a call with an empty text.
   `hauberk status` and the monitor show who still runs it, and who has finished. Since HAUBERK_ABI 14. */
HAUBERK_C_API int hauberk_report_task(hauberk_group* group, const char* task, int is_finished,
                                      hauberk_error* error);
/** For a program that leaves out all messages from `first` on. The node copies them from
   its history file into a file `lost-…`, and logs an error that names it. Since HAUBERK_ABI 13. */
HAUBERK_C_API int hauberk_save_left_out(hauberk_group* group, uint64_t first, hauberk_error* error);
/** The same for the messages from `first` to `last`. Since HAUBERK_ABI 13. */
HAUBERK_C_API int hauberk_save_left_out_range(hauberk_group* group, uint64_t first, uint64_t last,
                                              hauberk_error* error);
/** In a durable group: says that the program's state up to `position` is on its disk. The history file keeps
   all that follows. Call it after joining, and after each save. Since HAUBERK_ABI 11. */
HAUBERK_C_API int hauberk_saved(hauberk_group* group, uint64_t position, hauberk_error* error);
/** How far a program has come with the events that it has received. Later versions append members. */
typedef struct hauberk_progress {
  uint64_t applied;
  int32_t takes_clients; /**< it is 1 before the call */
  int32_t paces_senders;
} hauberk_progress;
/** For a program that applies events some time after hauberk_receive. Hauberk calls `ask` very often, until
   hauberk_close. It must not block or call Hauberk. Since HAUBERK_ABI 12. */
HAUBERK_C_API int hauberk_watch_progress(hauberk_group* group,
                                         void (*ask)(void* context, hauberk_progress* into), void* context,
                                         hauberk_error* error);
/** Waits until every accepted broadcast is ordered, then leaves. After `timeout` it gives up, and this node
   is out as if it had crashed. The farewell comes through hauberk_receive. */
HAUBERK_C_API int hauberk_leave(hauberk_group* group, int64_t timeout, hauberk_error* error);
/** Begins to leave, without a time limit. Prefer the next call: without a quorum the farewell never comes. */
HAUBERK_C_API int hauberk_begin_leaving(hauberk_group* group, hauberk_error* error);
/** The same, but after `timeout` this node is out as if it had crashed, and the farewell says so. */
HAUBERK_C_API int hauberk_begin_leaving_within(hauberk_group* group, int64_t timeout, hauberk_error* error);
/** Closes the handle. Without hauberk_leave before, this looks like a crash to the other members. Calls that
   wait in other threads return first. Afterwards nothing of this group runs any more, and its events are
   freed. Groups that are still open at exit are closed then, and no function of hauberk_host is called. */
HAUBERK_C_API int hauberk_close(hauberk_group* group);

/* ---- sending ---- */

/** Copies `size` bytes and queues them for total order. Never blocks. `ticket` (may be NULL) names this
   broadcast until it is known how that ended. Errors: NOT_PRIMARY, WINDOW_FULL, PAYLOAD_TOO_LARGE, REFUSED
   (this node is an arbitrator), CLOSED. */
HAUBERK_C_API int hauberk_broadcast(hauberk_group* group, const void* payload, size_t size, uint64_t* ticket,
                                    hauberk_error* error);
/** The same for many payloads: all are accepted, or none. Their tickets are `first_ticket`, that plus 1, and
   so on. */
HAUBERK_C_API int hauberk_broadcast_all(hauberk_group* group, const hauberk_bytes* payloads, size_t count,
                                        uint64_t* first_ticket, hauberk_error* error);
/** The same for one payload that consists of `parts`, one behind the other. `cookie` comes back in its
   message or outcome, and never leaves the process. Since HAUBERK_ABI 7. */
HAUBERK_C_API int hauberk_broadcast_gathered(hauberk_group* group, const hauberk_bytes* parts, size_t count,
                                             uint64_t cookie, uint64_t* ticket, hauberk_error* error);
/** Like hauberk_broadcast, but it does not wait for slow applications. Since HAUBERK_ABI 12. */
HAUBERK_C_API int hauberk_broadcast_urgent(hauberk_group* group, const void* payload, size_t size,
                                           uint64_t cookie, uint64_t* ticket, hauberk_error* error);
/** Broadcasts a payload of any size. No member has to hold all of it in memory. `read` writes the next bytes
   to `into` and returns how many, 0 at the end, or -1 to give up. It must not call Hauberk.

   Blocks until all fragments are committed. Another thread has to call hauberk_receive meanwhile. `timeout`
   limits the wait for each fragment, not for the whole payload. After an error the payload is void, unless
   the text says that it may still come. All members need HAUBERK_ABI 6.

   Members receive messages whose `part` is HAUBERK_FRAGMENT, and other messages between them. Each member
   sends one such payload at a time. Append each fragment to what has come from that sender:
    - `offset` is 0: drop what had come from this sender. A new payload begins.
    - `offset` is the number of bytes that have come so far: append the bytes. With HAUBERK_LAST_FRAGMENT the
      payload is complete.
    - any other `offset`, or HAUBERK_CANCELLED: drop what has come.

   Also drop it when a view lists the sender as joined, left, lost or evicted. */
HAUBERK_C_API int hauberk_broadcast_from(hauberk_group* group,
                                         int64_t (*read)(void* context, void* into, size_t size),
                                         void* context, int64_t timeout, uint64_t* position,
                                         hauberk_error* error);
/** Waits until a broadcast of `size` bytes fits the send window. */
HAUBERK_C_API int hauberk_wait_writable(hauberk_group* group, size_t size, int64_t timeout,
                                        hauberk_error* error);
/** Waits until this node has a quorum. Call it before you retry after NOT_PRIMARY. */
HAUBERK_C_API int hauberk_wait_primary(hauberk_group* group, int64_t timeout, hauberk_error* error);
/** Gets a position that covers everything committed anywhere before this call. Apply all events up to it,
   then read: the read is linearizable. */
HAUBERK_C_API int hauberk_fence(hauberk_group* group, int64_t timeout, uint64_t* position,
                                hauberk_error* error);

/* ---- receiving ---- */

/** Waits for the next event. It is valid until the next call of this function for this group. Errors:
   TIMED_OUT, CLOSED (the farewell was the last event). */
HAUBERK_C_API int hauberk_receive(hauberk_group* group, int64_t timeout, const hauberk_event** event,
                                  hauberk_error* error);
/** Keeps the payload of the message that hauberk_receive gave last valid until hauberk_free(*held), also
   after hauberk_close. Nothing is copied, but its neighbours' memory is kept, too: copy small ones instead.
   After any other event it is MISUSE. Since HAUBERK_ABI 7. */
HAUBERK_C_API int hauberk_hold(hauberk_group* group, const void** held, hauberk_error* error);
/** The position to store with the application's state, once the last event is applied. hauberk_join with that
   position continues with the next event. The next hauberk_receive moves it on, so make this call before
   that, on the same thread. Before the first event it is where hauberk_join started. `applied->history` is
   valid until hauberk_close. */
HAUBERK_C_API int hauberk_get_applied(hauberk_group* group, hauberk_position* applied, hauberk_error* error);

/** For an event loop: calls `then(context)` once, when hauberk_receive would no longer wait, at the latest in
   hauberk_close. It may run on the same or another thread, and must not call Hauberk. Let it wake the loop,
   for example with an eventfd. */
HAUBERK_C_API int hauberk_call_when_receivable(hauberk_group* group, void (*then)(void* context),
                                               void* context, hauberk_error* error);
/** The same for hauberk_wait_writable with `size` bytes. */
HAUBERK_C_API int hauberk_call_when_writable(hauberk_group* group, size_t size, void (*then)(void* context),
                                             void* context, hauberk_error* error);

/** The same for hauberk_wait_primary. */
HAUBERK_C_API int hauberk_call_when_primary(hauberk_group* group, void (*then)(void* context), void* context,
                                            hauberk_error* error);

/** Like hauberk_broadcast. Unless it returns an error, it calls `ended` once, by the rules of `then` above.
   Since HAUBERK_ABI 12, as the next two. */
HAUBERK_C_API int hauberk_broadcast_async(hauberk_group* group, const void* payload, size_t size,
                                          void (*ended)(void* context, const hauberk_outcome* outcome),
                                          void* context, uint64_t* ticket, hauberk_error* error);
/** The same for hauberk_fence. `why->code` is HAUBERK_OK if there is a position. */
HAUBERK_C_API int hauberk_fence_async(hauberk_group* group,
                                      void (*then)(void* context, uint64_t position,
                                                   const hauberk_error* why),
                                      void* context, hauberk_error* error);
/** The same for hauberk_leave. Since HAUBERK_ABI 15. */
HAUBERK_C_API int hauberk_leave_async(hauberk_group* group, int64_t timeout,
                                      void (*then)(void* context, const hauberk_error* why), void* context,
                                      hauberk_error* error);
/** The same for hauberk_open_stream. `stream` is NULL after an error. */
HAUBERK_C_API int hauberk_open_stream_async(hauberk_group* group, const char* member, const char* purpose,
                                            int64_t timeout,
                                            void (*then)(void* context, hauberk_stream* stream,
                                                         const hauberk_error* why),
                                            void* context, hauberk_error* error);

/* ---- streams: bytes between two applications, both ways, in order, encrypted like everything else ---- */

/** Opens a stream to the member called `member`. Its application gets the other end as an event, with
   `purpose` (at most 255 bytes). Blocks until that application has begun to use it. Errors: BAD_OPTION (no
   such member), REFUSED. */
HAUBERK_C_API int hauberk_open_stream(hauberk_group* group, const char* member, const char* purpose,
                                      int64_t timeout, hauberk_stream** stream, hauberk_error* error);
/** Waits for the next bytes, and writes 1 to `size` of them to `into`. A `count` of 0 means that the other
   side has finished, and everything was read. `patience` limits how long a call waits while no byte moves, in
   milliseconds. Errors: TIMED_OUT (nothing is lost: read again) and others (the stream broke off, and the
   rest will not come). */
HAUBERK_C_API int hauberk_stream_read(hauberk_stream* stream, void* into, size_t size, int64_t patience,
                                      size_t* count, hauberk_error* error);
/** Sends all `size` bytes. An error ends the stream, since it is not known how much arrived. */
HAUBERK_C_API int hauberk_stream_write(hauberk_stream* stream, const void* data, size_t size,
                                       int64_t patience, hauberk_error* error);
/** Call it after the last write. It waits until the other application has read everything. */
HAUBERK_C_API int hauberk_stream_finish(hauberk_stream* stream, int64_t patience, hauberk_error* error);
/** Name of the member at the other end; hauberk_free it. */
HAUBERK_C_API int hauberk_stream_get_peer(hauberk_stream* stream, const char** name, hauberk_error* error);
/** The text that it was opened with; hauberk_free it. Since HAUBERK_ABI 12, as the next two. */
HAUBERK_C_API int hauberk_stream_get_purpose(hauberk_stream* stream, const char** purpose,
                                             hauberk_error* error);
/** Sends as much as fits now. `count` may be 0. */
HAUBERK_C_API int hauberk_stream_write_some(hauberk_stream* stream, const void* data, size_t size,
                                            size_t* count, hauberk_error* error);
enum { HAUBERK_WAIT_READ = 0, HAUBERK_WAIT_WRITE = 1, HAUBERK_WAIT_FINISH = 2 };
/** Calls `then(context)` once, when the call that `wait` names would not wait, or when the stream has ended.
   It may run on the same or another thread, and must not call Hauberk. */
HAUBERK_C_API int hauberk_stream_call_when(hauberk_stream* stream, int wait, void (*then)(void* context),
                                           void* context, hauberk_error* error);
/** Limits the rate of writing from now on. 0 = no limit. */
HAUBERK_C_API int hauberk_stream_set_rate(hauberk_stream* stream, uint64_t bytes_per_second);
/** Ends reading and writing at once, and closes the handle. Calls that wait return. The other side gets an
   error with `why`, which may be NULL. */
HAUBERK_C_API int hauberk_stream_close(hauberk_stream* stream, const char* why);

/* ---- members and options: `group.hpp` says more, and when each call is refused ---- */

/** Declares this member and those that it reaches to be the group, although they have no quorum. Use it only
   if the others are gone for good: if they still run there are two primaries. */
HAUBERK_C_API int hauberk_force_primary(hauberk_group* group, int64_t timeout, hauberk_error* error);
/** hauberk_force_primary for a group that has split into equal halves. Since HAUBERK_ABI 12. */
HAUBERK_C_API int hauberk_force_half(hauberk_group* group, int64_t timeout, hauberk_error* error);
/** Changes the weight of the member called `name` to 0 to 255. */
HAUBERK_C_API int hauberk_set_weight(hauberk_group* group, const char* name, uint32_t weight, int64_t timeout,
                                     hauberk_error* error);
/** Makes the member called `name` the leader. Errors: also REFUSED (it cannot lead). Since HAUBERK_ABI 12. */
HAUBERK_C_API int hauberk_transfer_leadership(hauberk_group* group, const char* name, int64_t timeout,
                                              hauberk_error* error);
/** Removes the member called `name` at once, and bans that name until hauberk_allow. */
HAUBERK_C_API int hauberk_evict(hauberk_group* group, const char* name, const char* why, int64_t timeout,
                                hauberk_error* error);
/** Lifts the ban on `name`. */
HAUBERK_C_API int hauberk_allow(hauberk_group* group, const char* name, int64_t timeout,
                                hauberk_error* error);
/** Changes an option while the node runs: one of this node, or of the whole group. */
HAUBERK_C_API int hauberk_set_option(hauberk_group* group, const char* key, const char* value,
                                     int64_t timeout, hauberk_error* error);
/** The same for several: `key=value; key=value`. If one is wrong, none changes. Since HAUBERK_ABI 7. */
HAUBERK_C_API int hauberk_set_options(hauberk_group* group, const char* options, int64_t timeout,
                                      hauberk_error* error);
/** Reads certificate, key, CAs and revocation lists from their files again. */
HAUBERK_C_API int hauberk_reload(hauberk_group* group, int64_t timeout, hauberk_error* error);
/** The value in force now. (For a text with options: hauberk_get_option.) hauberk_free it. */
HAUBERK_C_API int hauberk_get_option_now(hauberk_group* group, const char* key, const char** value,
                                         hauberk_error* error);
/** All options in force, as `key = value; key = value; `, which hauberk_join reads. hauberk_free it. */
HAUBERK_C_API int hauberk_get_options_now(hauberk_group* group, const char** options, hauberk_error* error);
/** hauberk_set_option for several options of the group at once. With `is_trial` every member tries the new
   settings, and nothing changes. `answer` (may be NULL) gets a sentence for people. hauberk_free it. */
HAUBERK_C_API int hauberk_change_policy(hauberk_group* group, const char* options, int is_trial,
                                        int64_t timeout, const char** answer, hauberk_error* error);

/* ---- reading the state of the group ---- */

/** The newest view that was received, with `is_primary` as it is now. hauberk_free it. Errors: NOT_PRIMARY
   (there is none yet). */
HAUBERK_C_API int hauberk_get_view(hauberk_group* group, const hauberk_view** view, hauberk_error* error);

enum { HAUBERK_LINK_MISSING = 0, HAUBERK_LINK_ALONE = 1, HAUBERK_LINK_AGREED = 2, HAUBERK_LINK_DISPUTED = 3 };
/** A cell of the link matrix: the link between two members, as one of them reports it. */
typedef struct hauberk_link {
  const char* from; /**< name of the member that reports the link */
  const char* to;   /**< name of the member at the other end */
  int32_t word;     /**< how the report of `to` compares: HAUBERK_LINK_AGREED or another */
  int32_t is_encrypted;
  const char *version, *cipher; /**< of TLS */
  const char* key_exchange;
  const char* fingerprint;   /**< SHA-256 of the certificate that `to` showed on this link */
  const char* policy_digest; /**< SHA-256 of the policy that the link was made with */
  uint64_t policy_number;    /**< number of that policy if it is in force now, else 0 */
  int64_t since;             /**< when it came up, by the clock of `from`, in seconds since 1970 (UTC) */
} hauberk_link;
/** The link matrix. */
typedef struct hauberk_links {
  const hauberk_link* const* rows;
  size_t count;
} hauberk_links;
/** Gets the link matrix: one cell for each ordered pair of members, row by row. hauberk_free it. */
HAUBERK_C_API int hauberk_get_links(hauberk_group* group, const hauberk_links** links, hauberk_error* error);

/** The port that this node listens on (useful if the option says port 0). */
HAUBERK_C_API int hauberk_get_port(hauberk_group* group, uint16_t* port, hauberk_error* error);

/** A histogram of durations. The upper bounds of its buckets double: 16 us, 32 us, ... 8.4 s. A last bucket
   counts everything longer. This struct never grows. */
typedef struct hauberk_histogram {
  uint64_t counts[21];
  uint64_t sum_ns;
} hauberk_histogram;

/** Counters and gauges since hauberk_join; `metrics.hpp` explains each. */
typedef struct hauberk_metrics {
  size_t struct_size; /**< set it to sizeof(hauberk_metrics). Values that the library does not know stay 0 */
  uint64_t is_primary, is_leader, epoch, view_number, members;
  uint64_t held, committed, delivered, stable; /**< positions */
  uint64_t broadcast_messages, broadcast_bytes, delivered_messages, delivered_bytes, in_flight_bytes,
      window_bytes, backlog_bytes, is_throttled, links_up, links_refused, dials_failed, links_dropped,
      refused_foreign, refused_parameters, refused_no_certificate, refused_chain, refused_date,
      refused_revoked, refused_identity, refused_version, refused_group, refused_policy, refused_not_allowed,
      refused_host, refused_frames, refused_crowded, refused_timed_out, refused_by_peer, refused_other,
      reloads, reloads_failed;
  int64_t certificate_ends, peer_certificates_end, anchors_end, quorum_ends;
  uint64_t elections, refused_messages, fetches, mesh_incomplete;
  hauberk_histogram commit_time, run_time, state_file_time, outage_time;
  uint64_t history_start, throttled_times, throttled_ns, awaited_times;
  uint64_t history_file_start, history_file_seconds; /**< since HAUBERK_ABI 5 */
  uint64_t spooled_bytes, spool_file_bytes;          /**< since HAUBERK_ABI 9 */
} hauberk_metrics;
/** Writes the metrics to `metrics`. Set its `struct_size` first. */
HAUBERK_C_API int hauberk_get_metrics(hauberk_group* group, hauberk_metrics* metrics, hauberk_error* error);
/** One metric by its name for Prometheus, such as "hauberk_members", including those that hauberk_metrics
   does not have. Errors: BAD_OPTION (unknown name). Since HAUBERK_ABI 10. */
HAUBERK_C_API int hauberk_get_metric(hauberk_group* group, const char* name, double* value,
                                     hauberk_error* error);
/** All metrics as text for a Prometheus server (format 0.0.4). hauberk_free it. */
HAUBERK_C_API int hauberk_get_prometheus(hauberk_group* group, const char** text, hauberk_error* error);

/** Frees a result of a call that says "hauberk_free it". NULL is allowed. Errors: MISUSE (not such a result,
   or freed before). */
HAUBERK_C_API int hauberk_free(const void* what);

#ifdef __cplusplus
}
#endif

#endif
