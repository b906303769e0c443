/* Read leases (src/replica/leases.md), with a clock. L leads, H asks for leases, and F follows.
 * F is the member that a quorum of pledges shares with the quorum of a later election.
 * Every message that was ever sent may arrive at any later time, or never. README.md says what is left out. */

#ifndef TICKS
#define TICKS 3
#endif
#ifndef ENTRIES
#define ENTRIES 2
#endif
#ifndef REQUESTS
#define REQUESTS 3
#endif
#define PLEDGE 2  /* ticks */
#define LATER 9   /* a position of a later epoch */
#define FORGET(time) time = (time > now -> time : 0)  /* all past times are alike */
#define MAX(a, b) ((a) > (b) -> (a) : (b))

byte now
byte released  /* the most that any application has */

/* L */
bool leads = true
bool has_waived
byte end              /* of its log */
byte asks_end         /* when the pledge that it has asked for last is of no use any more */
byte relies_until
byte heard_request
byte granted_until
#define NAMES_H (now < granted_until)

/* Messages. The orders that end at position i: bit 0 without H's name, bit 1 with it. */
byte orders[ENTRIES + 1]
byte sent_at[REQUESTS + 1]
bool is_giving_back[REQUESTS + 1]
byte floor_of[REQUESTS + 1]
byte span_of[REQUESTS + 1]  /* 0 = no grant */

/* F */
byte f_held
bool f_waits
byte f_pledged_until

/* H */
byte h_held
byte h_shown  /* to its callers' threads */
byte h_said
byte requests
byte given_back
byte h_until
byte h_floor

#ifdef BUG_SAID_FIRST
#define MAY_SAY h_held
#else
#define MAY_SAY h_shown
#endif
#ifdef BUG_NO_ABSTAINING
#define L_MAY_VOTE (!leads)
#else
#define L_MAY_VOTE (!leads && !NAMES_H)
#endif

#define ORDER_TO_F(i, names) \
  :: d_step { orders[i] & (1 << names) -> take_order(i, names) }
#define ENTRY(i) \
  ORDER_TO_F(i, 0) \
  ORDER_TO_F(i, 1) \
  :: d_step { orders[i] && i > h_held -> h_held = i } \
  :: d_step { i > released && i <= end && (f_held >= i || h_said >= i) && (!NAMES_H || h_said >= i) -> released = i } \
  :: d_step { i > released && i <= f_held && (!f_waits || h_said >= i) -> released = i } \
  :: d_step { i > released && i <= h_shown -> released = i }
#define REQUEST(k) \
  :: d_step { leads && k <= requests && k > heard_request -> take_request(k) } \
  :: d_step { span_of[k] != 0 -> take_grant(k) }

inline take_order(i, names) {
#ifdef BUG_OLD_ORDER
  f_waits = names
#endif
  if
  :: i > f_held ->
     f_held = i
#ifndef BUG_FOLLOWER_ALONE
     f_waits = names
#endif
  :: else
  fi
}

inline take_request(k) {
  heard_request = k
  if
  :: is_giving_back[k] -> granted_until = 0
  :: !is_giving_back[k] && !has_waived && now < relies_until ->
#ifdef BUG_BEYOND_PLEDGE
     granted_until = now + PLEDGE
#else
     granted_until = relies_until
#endif
     span_of[k] = granted_until - now
#ifndef BUG_NO_FLOOR
     floor_of[k] = end
#endif
  :: else
  fi
}

inline take_grant(k) {
#ifndef BUG_LATE_GRANT
  if
  :: k > given_back ->
#endif
#ifdef BUG_FROM_ARRIVAL
     h_until = MAX(h_until, now + span_of[k])
#else
     h_until = MAX(h_until, sent_at[k] + span_of[k])
#endif
     h_floor = MAX(h_floor, floor_of[k])
#ifndef BUG_LATE_GRANT
  :: else
  fi
#endif
}

/* From here on only the time of a lease matters. */
inline later_epoch() {
  released = LATER
  end = 0; f_held = 0; f_waits = false; h_held = 0; h_shown = 0; h_said = 0; h_floor = 0
  orders[1] = 0; orders[ENTRIES] = 0
}

inline send_request(gives_back) {
  requests++
  sent_at[requests] = now
  is_giving_back[requests] = gives_back
}

active proctype group() {
  do
  :: d_step {
       now < TICKS -> now++
       FORGET(asks_end); FORGET(relies_until); FORGET(granted_until); FORGET(f_pledged_until); FORGET(h_until)
     }

  /* Pledges, which F gives only in its own epoch. The answer is taken at once, since a later one only allows less. */
  :: d_step { leads -> asks_end = now + PLEDGE }
  :: d_step { released != LATER && asks_end > relies_until -> f_pledged_until = now + PLEDGE; relies_until = asks_end }

  /* The log */
  :: d_step { leads && released != LATER && end < ENTRIES -> end++ }
  :: d_step { leads && end > 0 -> orders[end] = orders[end] | (1 << NAMES_H) }
  ENTRY(1)
#if ENTRIES > 1
  ENTRY(2)
#endif
  :: d_step { h_shown = h_held }
  :: d_step { h_said = MAY_SAY }

  /* Leases */
  :: d_step { requests < REQUESTS -> send_request(false) }
  :: d_step { requests < REQUESTS -> h_until = 0; send_request(true); given_back = requests }
  REQUEST(1)
#if REQUESTS > 1
  REQUEST(2)
#endif
#if REQUESTS > 2
  REQUEST(3)
#endif

  /* A later epoch, of which H hears nothing. */
  :: d_step {
       leads -> leads = false
       asks_end = 0; relies_until = 0; heard_request = 0
#ifdef BUG_FORGOTTEN
       granted_until = 0
#endif
     }
  :: d_step { L_MAY_VOTE -> later_epoch() }  /* L stands again, and a pledge does not keep F from voting for it */
  :: d_step { now >= f_pledged_until -> later_epoch() }

  /* A handover, or a view with other quorums: pledges hinder no election any more. */
#ifdef BUG_NO_RECALL
  :: d_step { leads -> has_waived = true }
#else
  :: d_step { leads && !NAMES_H -> has_waived = true }
#endif
  :: d_step { has_waived -> later_epoch() }

  :: now < h_until && MAX(h_floor, h_shown) < released ->
     assert(false)  /* a stale fence */
  od
}
