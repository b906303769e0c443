/* A replicated service from three functions, for C. The first comment of hauberk.h holds here, too, and
   `service.hpp` says more about each call. Since HAUBERK_ABI 12. */
#ifndef HAUBERK_SERVICE_H
#define HAUBERK_SERVICE_H

#include "hauberk.h"

#ifdef __cplusplus
extern "C" {
#endif

/** Takes a result or a snapshot. It is valid during the call that gets it, on that thread. */
typedef struct hauberk_writer hauberk_writer;
/** Gives a snapshot; likewise. */
typedef struct hauberk_reader hauberk_reader;

/** Appends `size` bytes. After an error the snapshot is not used, whatever its function returns. */
HAUBERK_C_API int hauberk_write(hauberk_writer* to, const void* data, size_t size);
/** Reads `size` bytes, or fewer at the end of the snapshot. `count` gets how many. If `count` is NULL, fewer
   is an error: BAD_FILE. */
HAUBERK_C_API int hauberk_read(hauberk_reader* from, void* into, size_t size, size_t* count);

/** The state of a service. Begin with a struct of zeros. All members begin from the state of the one
   that founds the group. The service calls these functions from one thread of its own. Each returns 0,
   or another value if it has failed. */
typedef struct hauberk_state_machine {
  size_t struct_size; /**< sizeof(hauberk_state_machine) */
  void* context;      /**< passed to each function */
  /** Carries out a command, and writes its result. Both may depend only on the state, the command, and its
     position and time. Answer a bad command with a result: a failure ends the service, at all members and at
     each restart. */
  int (*apply)(void* context, const void* command, size_t size, hauberk_writer* result);
  /** Writes the whole state. No command is applied meanwhile. After a failure it is called again later. */
  int (*snapshot)(void* context, hauberk_writer* to);
  /** Replaces the whole state by one that `snapshot` wrote. A failure ends the service. */
  int (*restore)(void* context, hauberk_reader* from);
  /** Optional, with the next two: returns a cheap copy of the state as it is now. NULL: use `snapshot`. */
  void* (*freeze)(void* context);
  /** Like `snapshot` for such a copy. It runs on another thread, while commands are applied. */
  int (*snapshot_frozen)(void* context, void* frozen, hauberk_writer* to);
  /** Frees the copy, on either thread. */
  void (*thaw)(void* context, void* frozen);

  /* The rest is optional, and exists since HAUBERK_ABI 13. */
  /** For hauberk_service_get_time: how often each member tells its clock, 10 to 1000 milliseconds. */
  int64_t group_time_step;
  /** Members compare this, beside the results. */
  uint64_t (*hash_of_state)(void* context);
  /** `now` is valid during the call. Neither this function nor the next may change the state. */
  void (*view_changed)(void* context, const hauberk_view* now);
  /** This member has gained (1) or lost (0) the lead. */
  void (*leadership_changed)(void* context, int leads);
  /** With the next two, for a state on disk: see `disk_state_machine`. Adds `record` to a list, which it
     empties first with `replaces_all`, and commits that with all changes since the last call. */
  int (*commit)(void* context, const void* record, size_t size, int replaces_all);
  /** Returns once all commits are on the disk. */
  int (*sync)(void* context);
  /** Gives that list, the oldest first, with one hauberk_write for each record. */
  int (*records)(void* context, hauberk_writer* to);
  /** Set it to 1 if `sync` may run on another thread, beside `apply` and `commit`. Since HAUBERK_ABI 15. */
  int64_t syncs_beside_commands;
} hauberk_state_machine;

/** See hauberk_service_read_with. This struct never grows. */
typedef struct hauberk_read_mode {
  int32_t is_shared; /**< other such reads may run at the same time */
  int32_t is_local;  /**< it needs no quorum, and may see an old state */
} hauberk_read_mode;

/** Names a command that a client may repeat, at any member. This struct never grows. */
typedef struct hauberk_command_id {
  uint64_t session; /**< from hauberk_service_open_session */
  uint64_t number;  /**< from 1, and higher for each new command. Send one command at a time */
} hauberk_command_id;

/** One member of a service. Like hauberk_group it is a number, not a pointer to memory. Calls that block
   return REFUSED in a function that this service has called. */
typedef struct hauberk_service hauberk_service;

/** Restores the state from its snapshot in `node.state_dir`, and joins the group. `host` may be NULL. Both
   structs are copied. hauberk_interrupt ends the waiting, and later stops the service. Call
   hauberk_service_close in the end. */
HAUBERK_C_API int hauberk_service_start(const char* options, const hauberk_state_machine* state,
                                        const hauberk_host* host, hauberk_service** service,
                                        hauberk_error* error);
/** Has all members apply the command once. `id` and `result` may be NULL. hauberk_free the result; a 0 byte
   follows its data. After TIMED_OUT the command may have taken effect, or may still. After any other error
   this call has had no effect. */
HAUBERK_C_API int hauberk_service_submit(hauberk_service* service, const hauberk_command_id* id,
                                         const void* command, size_t size, int64_t timeout,
                                         const hauberk_bytes** result, hauberk_error* error);
/** The same, but it returns at once, and has no time limit. Unless it returns an error, it calls `then` once,
   on the service's thread. `result` is NULL if `why` has an error, and is valid during the call. `then` may
   make this call again. The commands of one member take effect in the order of these calls. */
HAUBERK_C_API int hauberk_service_submit_async(hauberk_service* service, const hauberk_command_id* id,
                                               const void* command, size_t size,
                                               void (*then)(void* context, const hauberk_bytes* result,
                                                            const hauberk_error* why),
                                               void* context, hauberk_error* error);
/** Gets the session for a new client. */
HAUBERK_C_API int hauberk_service_open_session(hauberk_service* service, int64_t timeout, uint64_t* session,
                                               hauberk_error* error);
/** A linearizable read: calls `look(context)` on this thread, once the state has every command that was
   answered anywhere before this call. No command is applied meanwhile. */
HAUBERK_C_API int hauberk_service_read(hauberk_service* service, void (*look)(void* context), void* context,
                                       int64_t timeout, hauberk_error* error);
/** The same in another mode. Since HAUBERK_ABI 13, as the next four. */
HAUBERK_C_API int hauberk_service_read_with(hauberk_service* service, const hauberk_read_mode* how,
                                            void (*look)(void* context), void* context, int64_t timeout,
                                            hauberk_error* error);
/** Like hauberk_service_read with 10 seconds, but it returns at once. Unless it returns an error, a thread of
   the service calls `look` if it can, and then `then` once. */
HAUBERK_C_API int hauberk_service_read_async(hauberk_service* service, void (*look)(void* context),
                                             void (*then)(void* context, const hauberk_error* why),
                                             void* context, hauberk_error* error);
/** In `apply`: the position of the command in the group's log. In `look`: that of the state. Elsewhere 0. */
HAUBERK_C_API uint64_t hauberk_service_get_position(void);
/** Likewise the group's time, in milliseconds since 1970. It stays at 0 without `group_time_step`. */
HAUBERK_C_API int64_t hauberk_service_get_time(void);
/** Writes a snapshot with every command that was answered before this call to the file `path`. `position`
   may be NULL. */
HAUBERK_C_API int hauberk_service_back_up(hauberk_service* service, const char* path, int64_t timeout,
                                          uint64_t* position, hauberk_error* error);
/** Blocks until the service has ended. Returns HAUBERK_OK if it was told to stop, else the reason. */
HAUBERK_C_API int hauberk_service_wait(hauberk_service* service, hauberk_error* error);
/** Leaves the group within `timeout`, writes a snapshot, and returns like hauberk_service_wait. */
HAUBERK_C_API int hauberk_service_stop(hauberk_service* service, int64_t timeout, hauberk_error* error);
/** Stops the service if it runs, and closes the handle. No function of the state is called afterwards. */
HAUBERK_C_API int hauberk_service_close(hauberk_service* service);

/** See hauberk_get_view. Errors: NOT_PRIMARY (this member is in no group now). */
HAUBERK_C_API int hauberk_service_get_view(hauberk_service* service, const hauberk_view** view,
                                           hauberk_error* error);
/** See hauberk_get_prometheus. The text is empty while this member is in no group. */
HAUBERK_C_API int hauberk_service_get_prometheus(hauberk_service* service, const char** text,
                                                 hauberk_error* error);
/** See hauberk_set_options. */
HAUBERK_C_API int hauberk_service_set_options(hauberk_service* service, const char* options, int64_t timeout,
                                              hauberk_error* error);

/* The rest exists since HAUBERK_ABI 15. */

/** Like hauberk_service_start, but returns at once. HAUBERK_UNTIL_STARTED tells how the start ends. */
HAUBERK_C_API int hauberk_service_launch(const char* options, const hauberk_state_machine* state,
                                         const hauberk_host* host, hauberk_service** service,
                                         hauberk_error* error);
/** Like hauberk_service_stop, but returns at once. After the end hauberk_service_close does not block. */
HAUBERK_C_API int hauberk_service_begin_stopping(hauberk_service* service, int64_t timeout,
                                                 hauberk_error* error);
/** What hauberk_service_wait_until waits for: the start, room for a command, or the end. */
enum { HAUBERK_UNTIL_STARTED = 0, HAUBERK_UNTIL_WRITABLE = 1, HAUBERK_UNTIL_ENDED = 2 };
/** Blocks until `what` is so. TIMED_OUT: it may still come. Other errors say why the service has ended. */
HAUBERK_C_API int hauberk_service_wait_until(hauberk_service* service, int what, int64_t timeout,
                                             hauberk_error* error);
/** The same, but it returns at once. Unless it returns an error, it calls `then` once, perhaps before it
   returns. */
HAUBERK_C_API int hauberk_service_wait_async(hauberk_service* service, int what, int64_t timeout,
                                             void (*then)(void* context, const hauberk_error* why),
                                             void* context, hauberk_error* error);
/** hauberk_service_submit_async with a time limit. When that is over, another thread calls `then`. */
HAUBERK_C_API int hauberk_service_submit_async_within(hauberk_service* service, const hauberk_command_id* id,
                                                      const void* command, size_t size, int64_t timeout,
                                                      void (*then)(void* context, const hauberk_bytes* result,
                                                                   const hauberk_error* why),
                                                      void* context, hauberk_error* error);
/** hauberk_service_read_async with another time limit. */
HAUBERK_C_API int hauberk_service_read_async_within(hauberk_service* service, void (*look)(void* context),
                                                    int64_t timeout,
                                                    void (*then)(void* context, const hauberk_error* why),
                                                    void* context, hauberk_error* error);
/** hauberk_service_open_session in the manner of hauberk_service_submit_async_within. */
HAUBERK_C_API int hauberk_service_open_session_async(hauberk_service* service, int64_t timeout,
                                                     void (*then)(void* context, uint64_t session,
                                                                  const hauberk_error* why),
                                                     void* context, hauberk_error* error);
/** See hauberk_evict. */
HAUBERK_C_API int hauberk_service_evict(hauberk_service* service, const char* name, const char* why,
                                        int64_t timeout, hauberk_error* error);
/** See hauberk_allow. */
HAUBERK_C_API int hauberk_service_allow(hauberk_service* service, const char* name, int64_t timeout,
                                        hauberk_error* error);
/** See hauberk_transfer_leadership. */
HAUBERK_C_API int hauberk_service_transfer_leadership(hauberk_service* service, const char* name,
                                                      int64_t timeout, hauberk_error* error);
/** See hauberk_report_problem. The text stays when this member joins again. */
HAUBERK_C_API int hauberk_service_report_problem(hauberk_service* service, const char* problem,
                                                 hauberk_error* error);
/** Likewise hauberk_report_task. */
HAUBERK_C_API int hauberk_service_report_task(hauberk_service* service, const char* task, int is_finished,
                                              hauberk_error* error);

#ifdef __cplusplus
}
#endif

#endif
