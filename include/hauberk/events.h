/* What hauberk_receive returns: the events of a group, for C. Include <hauberk/hauberk.h>, whose first
   comment says how long these structs live, and that later versions append members. */
#ifndef HAUBERK_EVENTS_H
#define HAUBERK_EVENTS_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/** A stream of bytes to and from one other member: see hauberk_open_stream. Like hauberk_group it is a
   number, not a pointer to memory. */
typedef struct hauberk_stream hauberk_stream;

/** Says which events are in an application's state: all of `history` up to `position`. */
typedef struct hauberk_position {
  const char* history; /**< as in hauberk_view */
  uint64_t position;
} hauberk_position;

/** Bytes of any kind, such as a payload. */
typedef struct hauberk_bytes { /* NOLINT(modernize-use-using): this is C */
  const void* data;
  size_t size;
} hauberk_bytes;

/** A member's certificate. All fields are empty in a plaintext group, and if the certificate is not known. */
typedef struct hauberk_certificate {
  const char* subject;      /**< RFC 2253 */
  const char* const* names; /**< SAN DNS and URI names; the common name if it has none of these */
  size_t names_count;
  const char* fingerprint; /**< SHA-256, lower-case hex */
  int64_t not_after;       /**< the last second of its validity, in seconds since 1970 (UTC) */
} hauberk_certificate;

/** A member of a view. */
typedef struct hauberk_member {
  const char* name;
  const char* id;        /**< a uuid, new with each call of hauberk_join */
  const char* address;   /**< host:port that others connect to */
  uint32_t weight;       /**< its votes; 0 while it catches up, and for observers */
  int32_t is_arbitrator; /**< it has a vote, and delivers no messages */
  const hauberk_certificate* certificate;
  int32_t is_catching_up; /**< it gets its weight later; since HAUBERK_ABI 3 */
  hauberk_bytes card;     /**< what its program says of itself; since HAUBERK_ABI 4 */
} hauberk_member;

/** The members have changed, or this node has lost or regained the quorum.

   A new view is an entry of the ordered stream, like a message: its position is `start`. A program that
   counts positions itself has to count it. If `is_primary` is 0 this node has lost the quorum. It then gets
   no messages until the next view that is primary, or a farewell. These two views may repeat the last one,
   and `start` is then a position already counted. hauberk_get_applied does this counting for you. */
typedef struct hauberk_view {
  const char* history; /**< a uuid: the history that all positions belong to */
  uint64_t number;     /**< only rises within a history: use it as a fencing token */
  uint64_t epoch;      /**< the term of the leader */
  int32_t is_primary;  /**< this node has a quorum */
  uint32_t protocol;   /**< the protocol version in use: the newest that all members know */
  uint64_t start;      /**< the position of this view */
  const hauberk_member* const* members;
  size_t members_count;
  const char* const* joined; /**< names of members, as in the next four */
  size_t joined_count;
  const char* const* left; /**< they left in an orderly way */
  size_t left_count;
  const char* const* lost; /**< they crashed, or do not answer */
  size_t lost_count;
  const char* const* evicted; /**< removed because a member asked for it */
  size_t evicted_count;
  const char* const* banned; /**< names that may not join: see hauberk_evict */
  size_t banned_count;
  uint64_t policy_number; /**< number of the group's policy in force */
  const char* policy;     /**< text of that policy */
  const char* leader;     /**< name of the leader of `epoch`; empty: not known; since HAUBERK_ABI 6 */
} hauberk_view;

/** Which part of a large payload a message has: see hauberk_broadcast_from. */
enum { HAUBERK_WHOLE = 0, HAUBERK_FRAGMENT = 1, HAUBERK_LAST_FRAGMENT = 2, HAUBERK_CANCELLED = 3 };
/** A committed message. */
typedef struct hauberk_message {
  uint64_t position;
  uint64_t ticket; /**< the ticket that hauberk_broadcast gave; 0: another member sent it */
  const char* sender;
  const void* payload;
  size_t size;
  int32_t part;    /**< HAUBERK_WHOLE: an ordinary message. `part` and `offset` exist since HAUBERK_ABI 6 */
  uint64_t offset; /**< where a fragment begins in the payload; in the last, empty one: the payload's size */
  uint64_t cookie; /**< as it was given to hauberk_broadcast_gathered here; else 0; since HAUBERK_ABI 7 */
} hauberk_message;

/** The ends that a broadcast can have. */
enum { HAUBERK_COMMITTED = 0, HAUBERK_NEVER = 1, HAUBERK_UNKNOWN = 2 };
/** How a broadcast of this node ended, if it does not come back as a message. */
typedef struct hauberk_outcome {
  uint64_t ticket;
  uint64_t position; /**< committed: it has this position or a lower one; else 0 */
  int32_t result;    /**< HAUBERK_COMMITTED or another end */
  uint64_t cookie;   /**< as it was given to hauberk_broadcast_gathered; else 0; since HAUBERK_ABI 7 */
} hauberk_outcome;

/** The steps of a change of the group's policy. */
enum { HAUBERK_PREPARED = 0, HAUBERK_ACTIVATED = 1, HAUBERK_ABORTED = 2 };
/** A step in a change of the group's policy, that is, of the settings that are the same at all members. */
typedef struct hauberk_policy {
  uint64_t position;
  uint64_t number;     /**< number of the policy in force after this step */
  int32_t step;        /**< HAUBERK_PREPARED or another step */
  int32_t is_trial;    /**< a trial: it always ends aborted, and changes nothing */
  const char* text;    /**< prepared: the new settings; else those in force */
  const char* by;      /**< the member that asked for the change */
  const char* culprit; /**< aborted: the member that could not do it; may be empty */
  const char* words;   /**< aborted: the reason */
} hauberk_policy;

/** Whose certificate ends. */
enum {
  HAUBERK_EXPIRY_OWN = 0,
  HAUBERK_EXPIRY_PEER = 1,
  HAUBERK_EXPIRY_ANCHOR = 2, /**< or an intermediate CA */
  HAUBERK_EXPIRY_QUORUM = 3  /**< from `not_after` on, too few members have a valid certificate */
};
/** A certificate ends soon, or has ended. It comes 30, 7 and 1 day ahead and at the end (for a short-lived
   certificate: a quarter, a tenth and a twentieth of its lifetime ahead). Only this node gets the event, at
   no position. */
typedef struct hauberk_expiry {
  int32_t what;        /**< HAUBERK_EXPIRY_OWN or another */
  uint32_t days;       /**< at most so many days are left; 0: it has ended */
  int64_t not_after;   /**< the last second of its validity, in seconds since 1970 (UTC) */
  const char* member;  /**< own, peer: the member's name */
  const char* subject; /**< of the certificate or the CA */
  const char* words;   /**< for people: what will happen, and what to do */
} hauberk_expiry;

/** The last event. */
typedef struct hauberk_farewell {
  int32_t code; /**< HAUBERK_OK after hauberk_leave */
  const char* text;
  int32_t is_overruled; /**< the others were forced to go on without this node; since HAUBERK_ABI 12 */
} hauberk_farewell;

/** A stream from another member. With HAUBERK_EVENT_STREAM its application has opened it. With
   HAUBERK_EVENT_STATE_REQUEST a joining node needs a copy of this application's state: write a snapshot that
   includes every event received before this one, then call hauberk_stream_finish.

   Accept the stream before the next hauberk_receive, by any call on it (hauberk_stream_read of 0 bytes will
   do). Else it is refused. Then serve it on another thread, and close it. */
typedef struct hauberk_guest {
  hauberk_stream* stream;
  const char* peer;    /**< name of the member at the other end */
  const char* purpose; /**< the text that it was opened with */
  hauberk_position at; /**< state request: the position of the last event that the snapshot includes */
  /** State request: the position of the state that the joining node has. `history` is empty if it has none.
     Since HAUBERK_ABI 7. */
  hauberk_position has;
} hauberk_guest;

/** The kinds of events. */
enum {
  HAUBERK_EVENT_VIEW = 1,
  HAUBERK_EVENT_MESSAGE = 2,
  HAUBERK_EVENT_FILLER = 3, /**< a position without content: only `position` is set */
  HAUBERK_EVENT_OUTCOME = 4,
  HAUBERK_EVENT_POLICY = 5,
  HAUBERK_EVENT_EXPIRY = 6,
  HAUBERK_EVENT_FAREWELL = 7,
  HAUBERK_EVENT_STREAM = 8,
  HAUBERK_EVENT_STATE_REQUEST = 9
};
/** `kind` says which pointer is set; the others are NULL. */
typedef struct hauberk_event {
  int32_t kind;
  uint64_t position; /**< in the ordered stream; 0: this event has none */
  const hauberk_view* view;
  const hauberk_message* message;
  const hauberk_outcome* outcome;
  const hauberk_policy* policy;
  const hauberk_expiry* expiry;
  const hauberk_farewell* farewell;
  const hauberk_guest* guest; /**< for streams and state requests */
  /** A filler: the view at its position, if this node was no member of that. Since HAUBERK_ABI 12. */
  const hauberk_view* past;
} hauberk_event;

#ifdef __cplusplus
}
#endif

#endif
