/* The durable layer of the replica, for spin: history files as acceptors, eras as ballots, and each living group
 * as one proposer. README.md says what is modelled and what is not; check.sh says which bounds.
 *
 *   ERAS      the last era                      MESSAGES  how many are ordered, in all histories together
 *   FIRST     the keepers of the first view     CHANGES   how many changes of keepers begin, to NEXT or to OTHER
 *   ANEW      mask of the nodes whose file may begin anew
 *   RENEWED   the node whose file may take a new id, once (NODES = none)
 *   UNSYNCED  1 = a write and its sync are two steps, and nodes crash
 *   SWITCHES  1 = state files count, and the members may re-form the group as in memory;
 *             2 = durability may also be switched off, and on again
 *   BUG_…     one line wrong; spin has to find a violation */

#define NODES 3
#define IDS 4 /* node n begins with id n, and id 3 is the new one */
#ifndef FIRST
#define FIRST 7
#endif
#ifndef CHANGES
#define CHANGES 0
#endif
#ifndef NEXT
#define NEXT 1
#endif
#ifndef ANEW
#define ANEW 0
#endif
#ifndef RENEWED
#define RENEWED NODES
#endif
#ifndef UNSYNCED
#define UNSYNCED 0
#endif
#ifndef SWITCHES
#define SWITCHES 0
#endif
#define LENGTH (ERAS + MESSAGES + 2 * CHANGES + 2 * SWITCHES) /* it never fills */

/* ---- keeper_set: the mask of the ids in `now`, and 16 times that of `next` ---- */
#define BIT(n) (1 << (n))
#define OFF 0
#define ENDING 256 /* from `now` to none */
#define NOW_OF(k) ((k) & 15)
#define NEXT_OF(k) (((k) >> 4) & 15)
#define IS_BINDING(k) (NOW_OF(k) != 0)
#define IS_CHANGING(k) ((k) > 15)
#define WEIGHT(m) (((m) & 1) + (((m) >> 1) & 1) + (((m) >> 2) & 1) + (((m) >> 3) & 1))
#define MAJORITY(who, side) ((side) == 0 || 2 * WEIGHT((who) & (side)) > WEIGHT(side))
#define QUORUM(who, k) ((k) != OFF && MAJORITY(who, NOW_OF(k)) && MAJORITY(who, NEXT_OF(k)))

/* ---- histories, by era: the committed log of a living group ---- */
#define ROW (LENGTH + 1)
byte owners[(ERAS + 1) * ROW];   /* the history in which the entry was ordered */
short keepers[(ERAS + 1) * ROW]; /* in force behind the entry */
byte length[ERAS + 1];           /* 0 = not founded */
byte base[ERAS + 1];             /* the position of its first view */
byte view_at[ERAS + 1];          /* the position of its newest view */
byte counted[ERAS + 1];          /* stored by its own count */
byte said[(ERAS + 1) * IDS];     /* `synced`, which stays true; 0 once that position is counted */
byte ended;                      /* mask of the histories that have no member any more */
byte due;                        /* within a step: the history that counts at its end */
byte picked;                     /* within a step: any position */
#define OWNER(h, p) owners[(h) * ROW + (p)]
#define KEEPERS(h, p) keepers[(h) * ROW + (p)]
#define SAID(h, id) said[(h) * IDS + (id)]
#define NEWEST(h) KEEPERS(h, length[h])
#define LIVES(h) (length[h] != 0 && !(ended & BIT(h)))
#define IS_VIEW(h, p) (OWNER(h, p) != OWNER(h, (p) - 1) || KEEPERS(h, p) != KEEPERS(h, (p) - 1))
/* History h has the entry at position p of history g, and so all before it. */
#define HAS(h, g, p) (OWNER(h, p) == OWNER(g, p))

/* ---- files: each is a piece of one history ---- */
byte history[NODES], last[NODES]; /* its last entry; 0 = it is empty */
byte marked[NODES];               /* the position of its oldest mark; 0 = it has none */
byte promised[NODES];
byte unsynced[NODES];             /* so many entries at its end */
bit renewed;
#define ID(f) (f == RENEWED && renewed -> 3 : f)
#define FILE_KEEPERS(f) KEEPERS(history[f], last[f])
#define ERA(f) (marked[f] && FILE_KEEPERS(f) != OFF -> history[f] : 0)
#define IS_PART_OF(f, h) HAS(h, history[f], last[f])
#ifdef BUG_LONGEST
#define RANK(f) (last[f] * 16 + ERA(f))
#else
#define RANK(f) (ERA(f) * 16 + last[f])
#endif
#if defined(BUG_UNMARKED_CLAIM)
#define CAN_CLAIM(f) (!unsynced[f])
#elif defined(BUG_OFF_CLAIM)
#define CAN_CLAIM(f) (marked[f] && !unsynced[f])
#else
#define CAN_CLAIM(f) (ERA(f) != 0 && !unsynced[f])
#endif
#ifdef BUG_BROKEN_PROMISE
#define FOLLOWS(f, h) (ERA(f) <= h)
#else
#define FOLLOWS(f, h) (ERA(f) <= h && promised[f] <= h)
#endif
#ifdef BUG_WRITE_UNPROMISED
#define WRITES_FOR(f, h) (LIVES(h) && FOLLOWS(f, h))
#else
#define WRITES_FOR(f, h) (LIVES(h) && FOLLOWS(f, h) && promised[f] >= h)
#endif

/* ---- foundings ---- */
byte promised_to[NODES]; /* mask of that node, while it may still found and has not heard of the promise */
byte votes[NODES];       /* as founder: the ids whose claims have shown the promise, however long ago */
byte highest[NODES];     /* and the highest rank in these claims */
#define STANDS(c) (promised_to[c] == BIT(c))

/* ---- switching ---- */
short recorded[ERAS + 1]; /* mask of the positions of the views that some member's state file has */
byte switched;            /* mask of the histories that began without promises; no founder picks their numbers */
byte went_off;            /* the newest history with a view without keepers */

/* ---- the witness: the last entry that was delivered anywhere ---- */
byte chosen_in, chosen_length;
byte messages, changes;
#define IS_STORED(h, p) ((p) <= chosen_length && HAS(h, chosen_in, p))

hidden byte i, p, q, who, from;
hidden short these;

inline deliver(h, upto) {
  printf("  history %d has stored %d\n", h, upto);
  if
  :: upto <= chosen_length -> assert(HAS(h, chosen_in, upto))
  :: else -> assert(HAS(h, chosen_in, chosen_length)); chosen_in = OWNER(h, upto); chosen_length = upto
  fi
}

/* storing::advance. A member may count by any view from the one in force at that position to the newest. */
inline count(h) {
  from = counted[h];
  for (p : from + 1 .. length[h]) {
    who = 0;
    for (i : 0 .. IDS - 1) { who = who | (SAID(h, i) >= p -> BIT(i) : 0) }
    for (q : (p < base[h] -> base[h] : p) .. length[h]) {
#ifdef BUG_STORE_BY_NEW
      if :: QUORUM(who, (NEXT_OF(KEEPERS(h, q)) -> NEXT_OF(KEEPERS(h, q)) : KEEPERS(h, q))) -> counted[h] = p :: else fi
#else
      if :: QUORUM(who, KEEPERS(h, q)) -> counted[h] = p :: else fi
#endif
    }
  }
  if :: counted[h] > from -> deliver(h, counted[h]) :: else fi;
  for (i : 0 .. IDS - 1) { if :: SAID(h, i) <= counted[h] -> SAID(h, i) = 0 :: else fi }
}

/* storing::mine. It is said and counted at once, since that only allows more steps. */
#ifdef BUG_OLD_ENTRIES
#define COUNTS_IN(f) (IS_PART_OF(f, promised[f]) && base[promised[f]] -> promised[f] : history[f])
#else
#define COUNTS_IN(f) history[f]
#endif
inline say_synced(f) {
  if
  :: LIVES(COUNTS_IN(f)) && FOLLOWS(f, COUNTS_IN(f)) && SAID(COUNTS_IN(f), ID(f)) < last[f] ->
     SAID(COUNTS_IN(f), ID(f)) = last[f]; due = COUNTS_IN(f)
  :: else
  fi
}

inline append(h, k) {
  length[h]++; OWNER(h, length[h]) = h; NEWEST(h) = k
}

inline append_view(h, k) {
  append(h, k); view_at[h] = length[h];
  printf("history %d: view at %d, keepers %d to %d\n", h, length[h], NOW_OF(NEWEST(h)), NEXT_OF(NEWEST(h)));
  if
  :: NEWEST(h) == OFF -> /* what is committed is delivered, so a state file has this view before */
     went_off = h; recorded[h] = recorded[h] | BIT(length[h]); deliver(h, length[h])
  :: else -> due = h
  fi
}

inline begin_history(h, g, upto, k) {
  assert(length[h] == 0); /* one history in an era */
  for (p : 1 .. upto) { OWNER(h, p) = OWNER(g, p); KEEPERS(h, p) = KEEPERS(g, p) }
  length[h] = upto; base[h] = upto + 1;
  append_view(h, k)
}

inline end_all_histories() {
  for (i : 1 .. ERAS) { ended = ended | (length[i] -> BIT(i) : 0) }
}

inline stand_down(c) {
  for (i : 0 .. NODES - 1) { promised_to[i] = promised_to[i] & ~BIT(c) }
  votes[c] = 0; highest[c] = 0
}

inline promise(f, era, to) { /* keeper::relabel; it syncs the entries, too */
  stand_down(f); promised[f] = era; promised_to[f] = to; unsynced[f] = 0
}

inline end_at(f, at) { /* marks behind the end are void */
  last[f] = at; history[f] = OWNER(history[f], last[f]); unsynced[f] = 0;
  if :: marked[f] > last[f] -> marked[f] = 0 :: else fi
}

inline write(f, h, at) { /* an empty file skips to `at`, and is empty again if that entry is lost */
  unsynced[f] = UNSYNCED * (unsynced[f] + at - last[f]);
  last[f] = at; history[f] = OWNER(h, last[f]);
  printf("%d writes position %d of history %d\n", f, last[f], history[f]);
#ifdef BUG_COUNT_UNSYNCED
  say_synced(f)
#else
  if :: !unsynced[f] -> say_synced(f) :: else fi
#endif
}

/* keeper::keep. A view makes a mark. Any other entry may: it stands for a view with other members, too, and for
 * an entry behind the view that the writer has. A file's first mark is of the history for which it is written. */
inline keep(f, h, at, marks) {
  write(f, h, at);
  if
  :: !marked[f] && history[f] == h && IS_VIEW(h, last[f]) -> marked[f] = last[f]
  :: !marked[f] && history[f] == h && !IS_VIEW(h, last[f]) && marks -> marked[f] = base[h]
#ifdef BUG_OLD_MARK
  :: !marked[f] && history[f] != h && marks -> marked[f] = last[f]
#endif
  :: else
  fi
}

inline found(c, k) { /* refounding::plan_for */
  printf("%d founds history %d\n", c, promised[c]);
  if :: k & ENDING -> end_all_histories() :: else fi;
  begin_history(promised[c], history[c], last[c], k);
  recorded[promised[c]] = (SWITCHES != 0) * BIT(base[promised[c]]);
  stand_down(c)
}

/* ---- steps of a group. It may take them whatever the files do, and so also while it is cut off ---- */
#define ORDER(h) \
  :: d_step { LIVES(h) && messages < MESSAGES && (IS_BINDING(NEWEST(h)) || NEWEST(h) == OFF) -> \
       messages++; these = NEWEST(h); append(h, these); printf("history %d: message at %d\n", h, length[h]); \
       if :: NEWEST(h) == OFF -> deliver(h, length[h]) :: else fi }
#ifdef BUG_ONE_VIEW
#define TOWARDS(now, next) (next)
#else
#define TOWARDS(now, next) ((now) + 16 * (next))
#endif
#define EXISTS(ids) (renewed || !((ids) & BIT(3)))
/* keeper_changes::next_step. While durability is being switched on, the next keepers are replaced. */
#define CHANGE_TO(h, next) \
  :: d_step { LIVES(h) && changes < CHANGES && EXISTS(next) && NEWEST(h) != OFF && \
       (!IS_CHANGING(NEWEST(h)) || !IS_BINDING(NEWEST(h))) && NEWEST(h) != next && NEWEST(h) != 16 * next -> \
       changes++; these = TOWARDS(NOW_OF(NEWEST(h)), next); append_view(h, these) }
#ifdef OTHER
#define CHANGE(h) CHANGE_TO(h, NEXT) CHANGE_TO(h, OTHER)
#else
#define CHANGE(h) CHANGE_TO(h, NEXT)
#endif
#if defined(BUG_EARLY_FINISH)
#define MAY_FINISH(h) 1
#elif defined(BUG_STORED_ELSEWHERE)
#define MAY_FINISH(h) IS_STORED(h, view_at[h]) /* in any era: a joiner may bring that news */
#else
#define MAY_FINISH(h) (counted[h] >= view_at[h])
#endif
#define FINISH(h) \
  :: d_step { LIVES(h) && IS_CHANGING(NEWEST(h)) && MAY_FINISH(h) -> these = NEXT_OF(NEWEST(h)); append_view(h, these) }

/* ---- steps of a file ---- */
/* keeper::settle, for a group or for a copy. The claim behind a copy may be old, so any history will do. */
#ifndef BUG_WRITE_UNPROMISED
#define JOIN(f, h) \
  :: d_step { length[h] && KEEPERS(h, base[h]) != OFF && promised[f] < h && ERA(f) <= h -> \
       printf("%d follows era %d\n", f, h); promise(f, h, 0); say_synced(f) }
#else
#define JOIN(f, h)
#endif
#ifdef BUG_CUT_FOR_LOWER
#define COPIES(f, h) (length[h] && CAN_CLAIM(f))
#else
#define COPIES(f, h) (length[h] && CAN_CLAIM(f) && ERA(f) < h && promised[f] >= h)
#endif
#define MUST_CUT(f, h) (!IS_PART_OF(f, h) && (WRITES_FOR(f, h) || COPIES(f, h)))
#define CUT(f, h) \
  :: d_step { MUST_CUT(f, h) -> \
       p = last[f]; do :: !HAS(h, history[f], p) -> p-- :: else -> break od; \
       end_at(f, p); printf("%d cuts its file to %d\n", f, p) }
#define WRITE_AND(f, h, marks) \
  :: d_step { WRITES_FOR(f, h) && last[f] && IS_PART_OF(f, h) && last[f] < length[h] && (!marks || !marked[f]) -> \
       keep(f, h, last[f] + 1, marks) }
#define WRITE(f, h) WRITE_AND(f, h, 0) WRITE_AND(f, h, 1)
#define COPY(f, g) \
  :: d_step { marked[f] && ERA(g) != 0 && last[f] < last[g] && IS_PART_OF(f, history[g]) -> \
       write(f, history[g], last[f] + 1) }
#define SYNC(f) :: d_step { unsynced[f] -> unsynced[f] = 0; printf("%d syncs\n", f); say_synced(f) }
#ifdef BUG_PROMISE_IN_MEMORY
#define PROMISE_ON_DISK(f) ERA(f)
#else
#define PROMISE_ON_DISK(f) promised[f]
#endif
#define CRASH(f) \
  :: d_step { printf("%d loses power\n", f); stand_down(f); end_at(f, last[f] - unsynced[f]); \
       promised[f] = PROMISE_ON_DISK(f) }

/* keeper::begin_anew, in two steps. The reason is a gap behind the file, or that it shares nothing with the group:
 * the ring may have dropped any entry that is stored. A group may know of all that is stored in any era. */
#ifdef BUG_EARLY_ANEW
#define HAS_GAP(f, h) WRITES_FOR(f, h)
#else
#define HAS_GAP(f, h) (WRITES_FOR(f, h) && last[f] < length[h] && IS_STORED(h, last[f] + 1))
#endif
#define SHARES_ONLY_STORED(f, h) \
  (chosen_length >= last[f] || !HAS(h, history[f], chosen_length + 1))
#define UNMARK(f, h) \
  :: d_step { (ANEW & BIT(f)) && marked[f] && (HAS_GAP(f, h) || (MUST_CUT(f, h) && SHARES_ONLY_STORED(f, h))) -> \
       marked[f] = 0; unsynced[f] = 0; printf("%d drops its marks\n", f) }
#define CLEAR(f, h) \
  :: d_step { ((ANEW & BIT(f)) || f == RENEWED) && !marked[f] && last[f] && (HAS_GAP(f, h) || MUST_CUT(f, h)) -> \
       end_at(f, 0); printf("%d empties its file\n", f) }
/* It goes on where the node's log begins: behind any stored position. */
#define START_AND(f, h, marks) \
  :: !last[f] && WRITES_FOR(f, h) -> select(picked : 1 .. length[h]); skip; \
     d_step { if :: IS_STORED(h, picked - 1) -> keep(f, h, picked, marks) :: else fi }
#define START(f, h) START_AND(f, h, 0) START_AND(f, h, 1)
#ifdef BUG_SAME_ID
#define RENEW(f) :: d_step { f == RENEWED && marked[f] -> marked[f] = 0; promise(f, 0, 0) }
#else
#define RENEW(f) \
  :: d_step { f == RENEWED && !renewed -> \
       renewed = 1; marked[f] = 0; promise(f, 0, 0); printf("%d takes a new id\n", f); say_synced(f) }
#endif

/* ---- steps of a founding. It fails by not going on ---- */
#define STAND(c, era) \
  :: d_step { CAN_CLAIM(c) && era > promised[c] && era > ERA(c) && !(switched & BIT(era)) -> \
       promise(c, era, BIT(c)); printf("%d asks for era %d\n", c, era) }
#ifdef BUG_PROMISE_TWICE
#define MAY_PROMISE(f, c) (promised[c] >= promised[f] && !(votes[c] & BIT(ID(f))))
#else
#define MAY_PROMISE(f, c) (promised[c] > promised[f])
#endif
#define PROMISE(f, c) \
  :: d_step { STANDS(c) && CAN_CLAIM(f) && MAY_PROMISE(f, c) -> \
       promise(f, promised[c], BIT(c)); printf("%d promises era %d to %d\n", f, promised[c], c) }
#define HEAR(f, c) \
  :: d_step { promised_to[f] == BIT(c) && CAN_CLAIM(f) -> \
       promised_to[f] = 0; votes[c] = votes[c] | BIT(ID(f)); \
       highest[c] = (RANK(f) > highest[c] -> RANK(f) : highest[c]); printf("%d has the claim of %d\n", c, f) }
#ifdef BUG_NO_COPY
#define IS_HIGHEST(c) 1
#else
#define IS_HIGHEST(c) (RANK(c) >= highest[c])
#endif
#if defined(BUG_FOUND_BY_OLD)
#define HAS_PROMISES(c, k) QUORUM(votes[c] | BIT(ID(c)), NOW_OF(k))
#elif defined(BUG_FOUND_BY_NEW)
#define HAS_PROMISES(c, k) QUORUM(votes[c] | BIT(ID(c)), (NEXT_OF(k) -> NEXT_OF(k) : k))
#else
#define HAS_PROMISES(c, k) QUORUM(votes[c] | BIT(ID(c)), k)
#endif
/* refounding::are_members_back: all have given up their seats, and none has a later view without keepers. */
#ifdef BUG_ENDING_BY_QUORUM
#define MEMBERS_AGREE(h, k) 1
#else
#define MEMBERS_AGREE(h, k) (!((k) & ENDING) || went_off < h)
#endif
#define MAY_FOUND(c, h, k) \
  (STANDS(c) && CAN_CLAIM(c) && IS_HIGHEST(c) && promised[c] > h && IS_BINDING(k) && HAS_PROMISES(c, k) && \
   MEMBERS_AGREE(h, k))
#define FOUND(c) :: d_step { MAY_FOUND(c, history[c], FILE_KEEPERS(c)) -> found(c, FILE_KEEPERS(c)) }

/* ---- switching ---- */
#define NUMBER(h, p) ((h) * 16 + (p))
#define RECORD(h) \
  :: d_step { LIVES(h) && IS_BINDING(NEWEST(h)) && !(recorded[h] & BIT(view_at[h])) -> \
       recorded[h] = recorded[h] | BIT(view_at[h]); printf("a state file has view %d of %d\n", view_at[h], h) }
/* file_assembly::keepers, if the highest file ends while durability was being switched on. */
#ifdef BUG_KEEPERS_OF_MARK
#define FIRST_KEEPERS(c, h, at) FILE_KEEPERS(c)
#else
#define FIRST_KEEPERS(c, h, at) KEEPERS(h, at)
#endif
#ifdef BUG_QUORUM_OF_MARK
#define NEEDED(c, h, at) NEXT_OF(FILE_KEEPERS(c))
#else
#define NEEDED(c, h, at) KEEPERS(h, at)
#endif
#define FOUND_BY_RECORD(c, h) \
  :: STANDS(c) && recorded[h] && !IS_BINDING(FILE_KEEPERS(c)) -> select(picked : 1 .. length[h]); skip; \
     d_step { \
       if \
       :: (recorded[h] & BIT(picked)) && NUMBER(h, picked) > NUMBER(history[c], last[c]) && \
          MAY_FOUND(c, h, NEEDED(c, h, picked)) -> found(c, FIRST_KEEPERS(c, h, picked)) \
       :: else \
       fi }
#define SWITCH_OFF(h) \
  :: d_step { LIVES(h) && !went_off && NEWEST(h) != OFF && (!IS_CHANGING(NEWEST(h)) || !IS_BINDING(NEWEST(h))) -> \
       these = (IS_BINDING(NEWEST(h)) -> NEWEST(h) | ENDING : OFF); append_view(h, these) }
#define IS_FREE(h) (!length[h] && promised[0] != h && promised[1] != h && promised[2] != h)
/* All three nodes become keepers. The group goes on, but in this model each era is a history of its own. */
#define SWITCH_ON(h) \
  :: d_step { went_off && h > went_off && LIVES(went_off) && IS_FREE(h) -> \
       ended = ended | BIT(went_off); switched = switched | BIT(h); \
       begin_history(h, went_off, length[went_off], 16 * 7) }
/* All members re-form the group in one step, if the newest view in any of their files has no binding keepers. */
inline reform(h) {
  from = 0; these = OFF;
  for (q : 1 .. ERAS) {
    for (p : 1 .. length[q]) {
      who = (recorded[q] >> p) & 1;
      for (i : 0 .. NODES - 1) { who = who || (ERA(i) == q && last[i] == p) }
      if :: who -> from = q; these = KEEPERS(q, p) :: else fi
    }
  }
  if
  :: from < h && !IS_BINDING(these) ->
     printf("the members re-form the group\n");
     assert(!IS_BINDING(KEEPERS(chosen_in, chosen_length))); /* they may lose what no application has saved */
     end_all_histories(); switched = switched | BIT(h);
     begin_history(h, chosen_in, chosen_length, OFF)
  :: else
  fi
}
#define REFORM(h) :: d_step { IS_FREE(h) -> reform(h) }

#if ERAS == 2
#define EACH_ERA(step) step(1) step(2)
#define WITH_ERAS(step, f) step(f, 1) step(f, 2)
#elif ERAS == 3
#define EACH_ERA(step) step(1) step(2) step(3)
#define WITH_ERAS(step, f) step(f, 1) step(f, 2) step(f, 3)
#else
#define EACH_ERA(step) step(1) step(2) step(3) step(4)
#define WITH_ERAS(step, f) step(f, 1) step(f, 2) step(f, 3) step(f, 4)
#endif
#define EACH_NODE(step) step(0) step(1) step(2)
#define PAIRS(step) step(0, 1) step(0, 2) step(1, 0) step(1, 2) step(2, 0) step(2, 1)
#define NODES_AND_ERAS(step) WITH_ERAS(step, 0) WITH_ERAS(step, 1) WITH_ERAS(step, 2)

init {
  d_step { /* all files have the first view of era 1 */
    append(1, FIRST); base[1] = 1; view_at[1] = 1; counted[1] = 1; chosen_in = 1; chosen_length = 1;
    for (i : 0 .. NODES - 1) { history[i] = 1; last[i] = 1; marked[i] = 1; promised[i] = 1 }
  }
  do :: atomic { if
  EACH_ERA(ORDER) EACH_ERA(CHANGE) EACH_ERA(FINISH)
  NODES_AND_ERAS(JOIN) NODES_AND_ERAS(CUT) NODES_AND_ERAS(WRITE) PAIRS(COPY)
  NODES_AND_ERAS(STAND) PAIRS(PROMISE) PAIRS(HEAR) EACH_NODE(FOUND)
#if UNSYNCED
  EACH_NODE(SYNC) EACH_NODE(CRASH)
#endif
#if ANEW || RENEWED < NODES
  NODES_AND_ERAS(UNMARK) NODES_AND_ERAS(CLEAR) NODES_AND_ERAS(START) EACH_NODE(RENEW)
#endif
#if SWITCHES
  EACH_ERA(REFORM) EACH_ERA(RECORD) NODES_AND_ERAS(FOUND_BY_RECORD)
#endif
#if SWITCHES == 2
  EACH_ERA(SWITCH_OFF) EACH_ERA(SWITCH_ON)
#endif
  fi; d_step { count(due); due = 0; picked = 0 } } od
}
