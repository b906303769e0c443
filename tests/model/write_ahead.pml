/* History files that take entries before these are committed, for spin. README.md has the rules, and says what is
 * modelled and what is not; check.sh says which bounds.
 *
 * A term is a leader. The first EPOCHS terms are the epochs of era 1, and each later one is an era of its own.
 *
 *   EPOCHS    of era 1                          TERMS     the last term
 *   MESSAGES  how many are ordered, in all terms together
 *   TAIL      how many of them a file takes ahead
 *   BUG_…     one line wrong; spin has to find a violation */

#define NODES 3
#define LENGTH (TERMS + MESSAGES + (EPOCHS - 1) * TAIL) /* it never fills */
#define ERA_OF(t) ((t) <= EPOCHS -> 1 : (t))
#define BIT(n) (1 << (n))
#define IS_QUORUM(who) ((who) == 3 || (who) >= 5)

/* ---- the leaders' logs. Each begins its term with a padding, or with the view that founds an era ---- */
#define ROW (LENGTH + 1)
byte owners[(TERMS + 1) * ROW]; /* the term in which the entry was ordered */
byte length[TERMS + 1];         /* 0 = it has not begun */
byte base[TERMS + 1];           /* the position of its first own entry */
byte committed[TERMS + 1];      /* in memory, as far as this leader knows */
byte counted[TERMS + 1];        /* stored by its own count */
byte said[(TERMS + 1) * NODES]; /* the highest `synced` of a file in an era, whoever has led */
#define OWNER(t, p) owners[(t) * ROW + (p)]
#define SAID(t, f) said[ERA_OF(t) * NODES + (f)]
#ifdef BUG_SHORT_PADDING
#define MORE_NOOPS (TAIL - 1)
#else
#define MORE_NOOPS TAIL
#endif
#define IS_ELECTED(t) ((t) > 1 && (t) <= EPOCHS)
#define OPENED(t) (base[t] + (IS_ELECTED(t) -> MORE_NOOPS : 0)) /* where its messages begin */
#define IS_MESSAGE(t, p) ((p) > OPENED(OWNER(t, p)))
#define IS_NOOP(t, p) (IS_ELECTED(OWNER(t, p)) && !IS_MESSAGE(t, p))
/* The log of t has the entry at position p of the log of s, and so all before it. */
#define HAS(t, s, p) (OWNER(t, p) == OWNER(s, p))

/* ---- files: each is a prefix of one log ---- */
byte term[NODES], last[NODES]; /* of its last entry */
byte promised[NODES];          /* an era */
#define IS_PART_OF(f, t) HAS(t, term[f], last[f])
#define RANK(t, p) (ERA_OF(t) * 32 + (p))
#define WRITES_FOR(f, t) (length[t] && promised[f] == ERA_OF(t))

/* ---- foundings ---- */
byte claimed[TERMS + 1];                             /* mask of the files that have promised this era */
byte highest_term[TERMS + 1], highest_at[TERMS + 1]; /* the end of the highest of them */

/* ---- the witnesses: the last entry that was delivered, and one that its sender was told is not committed ---- */
byte chosen_in, chosen_length;
byte denied_in, denied_at;
byte messages;
byte picked; /* within a step: any position */

hidden byte i, p, who, most;

inline deliver(t, upto) {
  printf("  term %d has stored %d\n", t, upto);
  if
  :: upto <= chosen_length -> assert(HAS(t, chosen_in, upto))
  :: else -> assert(HAS(t, chosen_in, chosen_length)); chosen_in = OWNER(t, upto); chosen_length = upto
  fi;
  assert(!denied_in || denied_at > chosen_length || !HAS(chosen_in, denied_in, denied_at))
}

#ifdef BUG_UNCOMMITTED
#define COUNTABLE(t) length[t]
#else
#define COUNTABLE(t) committed[t]
#endif
#ifdef BUG_OPEN_PADDING
#define MAY_END_AT(t, p) 1
#else
#define MAY_END_AT(t, p) (!IS_NOOP(t, p) || (p) >= OPENED(t))
#endif
inline count(t) {
  most = counted[t];
  for (p : counted[t] + 1 .. COUNTABLE(t)) {
    who = 0;
    for (i : 0 .. NODES - 1) { who = who | (SAID(t, i) >= p -> BIT(i) : 0) }
    if :: IS_QUORUM(who) && MAY_END_AT(t, p) -> most = p :: else fi
  }
  if :: most > counted[t] -> counted[t] = most; deliver(t, most) :: else fi
}

inline begin_term(t, s, upto) {
  for (p : 1 .. upto) { OWNER(t, p) = OWNER(s, p) }
  base[t] = upto + 1; length[t] = OPENED(t);
  for (p : base[t] .. length[t]) { OWNER(t, p) = t }
  printf("term %d begins behind position %d of term %d\n", t, upto, s)
}

/* ---- steps of the group in memory. hauberk.pml shows what they take as given: a leader has all that was or will
 * be committed in an earlier epoch. A leader goes on for ever, however many have followed it ---- */
#define ORDER(t) \
  :: d_step { length[t] && messages < MESSAGES -> \
       messages++; length[t]++; OWNER(t, length[t]) = t; printf("term %d: message at %d\n", t, length[t]) }
inline commit(t) {
  who = 1;
  for (i : 1 .. EPOCHS) { who = who && (i <= t || !length[i] || HAS(i, t, picked)) }
  if :: who -> committed[t] = picked; printf("term %d commits %d\n", t, picked); count(t) :: else fi
}
#define COMMIT(t) \
  :: committed[t] < length[t] -> select(picked : (committed[t] < base[t] -> base[t] : committed[t] + 1) .. length[t]); \
     skip; d_step { commit(t) }
inline elect(t, s) {
  who = 1; most = 0;
  for (i : 1 .. t - 1) {
    who = who && committed[i] <= picked && HAS(s, i, committed[i]);
    most = (committed[i] > most -> committed[i] : most)
  }
  if
  :: who ->
     begin_term(t, s, picked); committed[t] = most
  :: else
  fi
}
#define ELECT(t, s) \
  :: s < t && t <= EPOCHS && length[s] && length[t - 1] && !length[t] -> select(picked : base[s] .. length[s]); \
     skip; d_step { elect(t, s) }

/* A sender hears that its message of an earlier epoch is not committed. */
#ifdef BUG_EARLY_DENIAL
#define OUTRANKS_EARLIER(t) (committed[t] >= base[t])
#else
#define OUTRANKS_EARLIER(t) (counted[t] >= base[t])
#endif
#define DENY(t, s) \
  :: d_step { s < t && !denied_in && length[t] && length[s] && OUTRANKS_EARLIER(t) && !HAS(t, s, length[s]) -> \
       denied_in = s; denied_at = length[s]; printf("term %d denies position %d of term %d\n", t, denied_at, s) }

/* ---- steps of a file. Nothing is said or claimed before it is synced, so a crash only looks like a write that did
 * not happen, and a file may follow any leader at any time ---- */
#define JOIN(f, t) \
  :: d_step { length[t] && promised[f] < ERA_OF(t) -> promised[f] = ERA_OF(t); printf("%d follows era %d\n", f, t) }
inline end_at(f, at) { last[f] = at; term[f] = OWNER(term[f], last[f]); printf("%d cuts its file to %d\n", f, at) }
#ifdef BUG_CUT_FOR_UNCOMMITTED
#define REPLACING(t) length[t]
#else
#define REPLACING(t) committed[t]
#endif
/* Entries of one era differ only within a tail's length, so the code compares no more. */
inline cut(f, t) {
  p = last[f]; do :: !HAS(t, term[f], p) -> p-- :: else -> break od;
  if
  :: p < REPLACING(t) ->
#ifndef BUG_CUT_FOR_UNCOMMITTED
     i = p + TAIL + 1;
     assert(i > last[f] || i > committed[t] || ERA_OF(OWNER(term[f], i)) != ERA_OF(OWNER(t, i)) ||
            ERA_OF(OWNER(t, i)) != ERA_OF(OWNER(t, p + 1)));
#endif
     end_at(f, p)
  :: else
  fi
}
#define CUT(f, t) :: d_step { WRITES_FOR(f, t) && !IS_PART_OF(f, t) -> cut(f, t) }
/* The file's node knows as much of the commits as the leader, or less. */
#ifdef BUG_NOOPS_AHEAD
#define IS_TAIL(t, p) 1
#else
#define IS_TAIL(t, p) (OWNER(t, p) == OWNER(t, committed[t]) && IS_MESSAGE(t, committed[t] + 1))
#endif
#define MAY_WRITE(t, p) ((p) <= committed[t] || ((p) <= committed[t] + TAIL && IS_TAIL(t, p)))
#define WRITE(f, t) \
  :: d_step { WRITES_FOR(f, t) && IS_PART_OF(f, t) && last[f] < length[t] && MAY_WRITE(t, last[f] + 1) -> \
       last[f]++; term[f] = OWNER(t, last[f]); printf("%d syncs position %d of term %d\n", f, last[f], term[f]); \
       if :: ERA_OF(term[f]) == ERA_OF(t) && SAID(t, f) < last[f] -> SAID(t, f) = last[f]; count(t) :: else fi }
#ifdef BUG_TAIL_DROPPED /* on opening, or with the seat: the file need not have heard of the commit */
#define DROP_TAIL(f) :: d_step { IS_MESSAGE(term[f], last[f]) -> most = last[f] - 1; end_at(f, most) }
#else
#define DROP_TAIL(f)
#endif

/* ---- a founding, whose details durable.pml has. It takes the highest file with its tail ---- */
#define PROMISE(f, t) \
  :: d_step { t > EPOCHS && !length[t] && promised[f] < t -> \
       promised[f] = t; claimed[t] = claimed[t] | BIT(f); printf("%d promises era %d\n", f, t); \
       if \
       :: !highest_at[t] || RANK(term[f], last[f]) > RANK(highest_term[t], highest_at[t]) -> \
          highest_term[t] = term[f]; highest_at[t] = last[f] \
       :: else \
       fi }
#define FOUND(t) \
  :: d_step { !length[t] && IS_QUORUM(claimed[t]) -> \
       begin_term(t, highest_term[t], highest_at[t]); claimed[t] = 0; highest_term[t] = 0; highest_at[t] = 0 }

#if TERMS == 2
#define EACH_TERM(step) step(1) step(2)
#define WITH_TERMS(step, x) step(x, 1) step(x, 2)
#define TERM_PAIRS(step) step(2, 1)
#elif TERMS == 3
#define EACH_TERM(step) step(1) step(2) step(3)
#define WITH_TERMS(step, x) step(x, 1) step(x, 2) step(x, 3)
#define TERM_PAIRS(step) step(2, 1) step(3, 1) step(3, 2)
#else
#define EACH_TERM(step) step(1) step(2) step(3) step(4)
#define WITH_TERMS(step, x) step(x, 1) step(x, 2) step(x, 3) step(x, 4)
#define TERM_PAIRS(step) step(2, 1) step(3, 1) step(3, 2) step(4, 1) step(4, 2) step(4, 3)
#endif
#define NODES_AND_TERMS(step) WITH_TERMS(step, 0) WITH_TERMS(step, 1) WITH_TERMS(step, 2)

init {
  d_step { /* all files have the first view of era 1 */
    OWNER(1, 1) = 1; base[1] = 1; length[1] = 1; committed[1] = 1; counted[1] = 1; chosen_in = 1; chosen_length = 1;
    for (i : 0 .. NODES - 1) { term[i] = 1; last[i] = 1; promised[i] = 1 }
  }
  do :: atomic { if
  EACH_TERM(ORDER) EACH_TERM(COMMIT) TERM_PAIRS(ELECT) TERM_PAIRS(DENY)
  NODES_AND_TERMS(JOIN) NODES_AND_TERMS(CUT) NODES_AND_TERMS(WRITE) DROP_TAIL(0)
  NODES_AND_TERMS(PROMISE) EACH_TERM(FOUND)
  fi; picked = 0 } od
}
