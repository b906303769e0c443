/* History files that take entries before these are committed, for spin. README.md has the rules, and says what is
 * modelled and what is not; check.sh says which bounds.
 *
 * A term is a leader. The first EPOCHS terms are the epochs of era 1, and each later one is an era of its own. So
 * the number of a term orders it as (era, epoch) does.
 *
 *   EPOCHS    of era 1                          TERMS     the last term
 *   MESSAGES  how many are ordered, in all terms together
 *   BUG_…     one line wrong; spin has to find a violation */

#define NODES 3
#define LENGTH (TERMS + MESSAGES) /* it never fills */
#define ERA_OF(t) ((t) <= EPOCHS -> 1 : (t))
#define BIT(n) (1 << (n))
#define IS_QUORUM(who) ((who) == 3 || (who) >= 5)

/* ---- the leaders' logs. Each begins its term with a no-op, or with the view that founds an era ---- */
#define ROW (LENGTH + 1)
byte owners[(TERMS + 1) * ROW]; /* the term in which the entry was ordered */
byte length[TERMS + 1];         /* 0 = it has not begun */
byte base[TERMS + 1];           /* the position of its first own entry */
byte committed[TERMS + 1];      /* in memory, as far as this leader knows */
byte counted[TERMS + 1];        /* stored by its own count */
byte said[(TERMS + 1) * NODES]; /* `synced`, which stays true; 0 once that position is counted */
#define OWNER(t, p) owners[(t) * ROW + (p)]
#define SAID(t, f) said[(t) * NODES + (f)]
/* The log of t has the entry at position p of the log of s, and so all before it. */
#define HAS(t, s, p) (OWNER(t, p) == OWNER(s, p))

/* ---- files: each is a prefix of one log ---- */
byte term[NODES], last[NODES]; /* of its last entry */
byte promised[NODES];          /* an era */
#define IS_PART_OF(f, t) HAS(t, term[f], last[f])
#ifdef BUG_NO_EPOCH_IN_RANK
#define RANK(t, p) (ERA_OF(t) * 16 + (p))
#else
#define RANK(t, p) ((t) * 16 + (p))
#endif
#ifdef BUG_CUT_FOR_OLD_LEADER
#define WRITES_FOR(f, t) (length[t] && promised[f] == ERA_OF(t))
#else
#define WRITES_FOR(f, t) (length[t] && promised[f] == ERA_OF(t) && term[f] <= t)
#endif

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
inline count(t) {
  most = counted[t];
  for (p : counted[t] + 1 .. COUNTABLE(t)) {
    who = 0;
    for (i : 0 .. NODES - 1) { who = who | (SAID(t, i) >= p -> BIT(i) : 0) }
    if :: IS_QUORUM(who) -> most = p :: else fi
  }
  if :: most > counted[t] -> counted[t] = most; deliver(t, most) :: else fi;
  for (i : 0 .. NODES - 1) { if :: SAID(t, i) <= counted[t] -> SAID(t, i) = 0 :: else fi }
}

inline begin_term(t, s, upto) {
  for (p : 1 .. upto) { OWNER(t, p) = OWNER(s, p) }
  base[t] = upto + 1; length[t] = upto + 1; OWNER(t, length[t]) = t;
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
     begin_term(t, s, picked); committed[t] = most;
#ifdef BUG_WORDS_ADDED_UP
     for (i : 0 .. NODES - 1) { SAID(t, i) = SAID(t - 1, i) }
#endif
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
#define CUT(f, t) \
  :: d_step { WRITES_FOR(f, t) && !IS_PART_OF(f, t) -> \
       p = last[f]; do :: !HAS(t, term[f], p) -> p-- :: else -> break od; end_at(f, p) }
#ifdef BUG_OLD_ENTRIES
#define COUNTS_FOR(f, t) 1
#else
#define COUNTS_FOR(f, t) (term[f] == t)
#endif
#define WRITE(f, t) \
  :: d_step { WRITES_FOR(f, t) && IS_PART_OF(f, t) && last[f] < length[t] -> \
       last[f]++; term[f] = OWNER(t, last[f]); printf("%d syncs position %d of term %d\n", f, last[f], term[f]); \
       if :: COUNTS_FOR(f, t) && SAID(t, f) < last[f] -> SAID(t, f) = last[f]; count(t) :: else fi }
#ifdef BUG_TAIL_DROPPED /* on opening, or with the seat: the file need not have heard of the commit */
#define DROP_TAIL(f) :: d_step { last[f] > base[term[f]] -> most = last[f] - 1; end_at(f, most) }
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
