// Bugs made on purpose: one wrong turn each, to prove that the tests would notice it. They stand in
// mutants.patch, which tests/mutants/run.sh applies to a copy of the sources; there one of them can be chosen
// when a test program starts (`hauberk_sim --mutant NAME`). The sources themselves know nothing of them.
#pragma once

#include <array>
#include <string_view>

// One that might be looked for is missing: "honours a stale suspicion". No message says whom its sender
// suspects, so none can be stale; each member judges by its own beats, and `remove_at_once` and
// `hold_removal_at_once` trust them too early.

// A name, and what its replica does wrong; the last ones are in what the simulator does in the engine's
// place.
#define HAUBERK_MUTANT_LIST(M)                                                                              \
  /* elections */                                                                                           \
  M(elect_by_new_view, "a pending view elects without the one before it")                                   \
  M(elect_by_old_view, "a pending view has no say in elections")                                            \
  M(vote_twice, "votes for whoever asks, many times in one epoch")                                          \
  M(vote_for_anyone, "votes for candidates whose log is behind")                                            \
  M(vote_by_length, "compares logs by their length, not by the epoch of the last entry")                    \
  M(pre_votes_count, "takes a pre-vote for a vote")                                                         \
  M(votes_mixed, "takes a pre-vote for the next epoch for a vote for this one")                             \
  M(split_vote_waits, "tries a split vote again only after a suspect timeout and more")                     \
  M(never_gives_way, "asks for votes beside another who asks")                                              \
  M(half_quorum, "half of the weight is a quorum")                                                          \
  M(few_and_dead, "fewer than half elect when all others are proven dead")                                  \
  M(half_in_old_epochs, "counts half and proven deaths in epochs that did not name them")                   \
  M(catching_up_counts, "counts the weight that a member is still catching up for")                         \
  M(catching_up_stands, "lets members stand that are still catching up")                                    \
  M(steps_down_in_its_epoch, "who steps down seems to lead on to the others")                               \
  M(weightless_never_stands, "a pending view that takes its weight keeps it from standing")                 \
  M(unknown_candidate_ignored, "votes only for members of the views that it knows")                         \
  M(pledge_forgotten, "elects another though it gave the leader a lease on fences")                         \
  /* matching of logs */                                                                                    \
  M(match_by_length, "keeps its own tail when it follows a new leader")                                     \
  M(match_one_more, "keeps one entry more than it has in common with a new leader")                         \
  M(foreign_window_kept, "an arbitrator keeps its log when it follows another history")                     \
  M(tail_kept_by_winner, "a winner keeps what was ordered but is not here")                                 \
  M(cut_dropped, "payloads of cut entries are dropped")                                                     \
  M(cut_still_ordered, "broadcasts of cut entries count as ordered")                                        \
  M(old_epoch_start, "follows the leader of an earlier epoch")                                              \
  M(no_own_entry, "a new leader starts without an entry of its own")                                        \
  /* holding and commit */                                                                                  \
  M(held_before_payload, "says that it holds what it has only heard of")                                    \
  M(commit_by_two, "two holders are enough to commit")                                                      \
  M(commit_by_new_view, "a pending view commits without the one before it")                                 \
  M(commit_by_old_view, "a pending view commits by the one before it alone")                                \
  M(arbitrator_by_new_view, "a view that admits an arbitrator commits without the one before it")           \
  M(tail_goes_with_the_seat, "delivers what it only holds when its seat ends")                              \
  M(commit_old_epoch, "commits entries of earlier epochs by count")                                         \
  M(epochs_mixed, "counts holdings of any epoch")                                                           \
  M(commit_hearsay, "believes what is committed in an epoch that it has not matched")                       \
  M(trim_by_quorum, "trims what a quorum holds, not what all hold")                                         \
  M(stable_by_new_view, "trims what a member lacks that a pending view removes")                            \
  M(weight_unpins, "trims what a member lacks that got its weight while it lagged")                         \
  M(brought_is_stable, "says that all hold what its application brought")                                   \
  M(arbitrator_forgets, "an arbitrator keeps nothing for who catches up")                                   \
  M(arbitrator_hoards, "an arbitrator keeps a window as if somebody caught up")                             \
  M(trim_undelivered, "trims what its own application has not taken")                                       \
  /* views */                                                                                               \
  M(no_barrier, "a view is appended before everything else is committed")                                   \
  M(two_views, "a second view is appended while the first is pending")                                      \
  M(weight_at_admission, "gives a joiner its weight at once")                                               \
  M(weight_unproven, "gives a joiner its weight before it holds the view that admitted it")                 \
  M(begins_without_view, "an arbitrator begins where the window does, without a view")                      \
  M(weight_above_the_lacked, "gives weight to a joiner whose state covers what another lacks")              \
  M(weight_beyond_the_window, "gives weight to who lacks more than the others keep")                        \
  M(weight_over_a_slow_link, "gives weight to who will not have what it lacks for long")                    \
  M(weight_while_applying, "gives weight to who has yet to apply more than others would wait for")          \
  M(served_in_vain, "a joiner starts over while it is brought something large")                             \
  M(patience_before_weight, "evicts for what an application was behind before it counted")                  \
  M(overtaken_founds, "takes what a later epoch wrote over for what all share")                             \
  M(waits_for_the_slow, "gives no weight to who applies slower than the others send")                       \
  M(every_beat_noted, "notes every beat, and forgets those that come back from far away")                   \
  M(weight_rests_on_a_leaver, "takes the last weight while who has the data besides leaves")                \
  M(large_pushes_out, "keeps a payload larger than a window no longer than others")                         \
  M(last_forgotten, "a view does not say how far its members' broadcasts were ordered")                     \
  M(removed_forgotten, "a view forgets who was removed before")                                             \
  M(removed_too_early, "tells a member that it is removed before that is committed")                        \
  M(removed_at_own_commit, "the same, before the others could do without it")                               \
  M(purge_at_append, "forgets a removed member's broadcasts before the removal is committed")               \
  M(senders_of_delivered_view, "orders the senders of the committed view, not of the newest")               \
  M(view_told_before_file, "says that it holds a view that is not on its disk yet")                         \
  M(voter_keeps_its_tail, "holds, after it has voted, what it had not vouched for by then")                 \
  M(leaver_gone_before_file, "lets a leaver go before the view without it is on disk as decided")           \
  M(slow_disk_leads, "goes on leading while others wait for its disk")                                      \
  M(rests_on_a_hung_disk, "a view that moves weight rests on a member whose disk hangs")                    \
  M(view_kept_after_held, "writes a view to the state file only when it is committed")                      \
  M(mesh_unchecked, "admits a joiner without links to all")                                                 \
  M(admission_awaited, "waits for ever for an admission that was lost")                                     \
  M(awaits_the_dead, "a newcomer waits for those who died before they brought it all")                      \
  M(copy_succeeds, "takes the state file of a copied machine for proof that the original is dead")          \
  M(old_seat_awaited, "waits for the seat that a process gave up for a new one")                            \
  M(goes_on_without_data, "an arbitrator removes the last one that has all data")                           \
  M(demote_down_to_one, "demotes until one with weight is left")                                            \
  M(demote_before_losses, "demotes before it is known who else goes")                                       \
  M(dead_unnamed, "a view does not name the lost ones that are proven dead")                                \
  M(evict_unasked, "removes an evicted member before it has given up to be primary")                        \
  M(evicted_stays_primary, "goes on as primary after it consented to be evicted")                           \
  M(consent_ends_with_its_epoch, "who consented to go is primary again as soon as it leads")                \
  /* policy */                                                                                              \
  M(proved_by_most, "activates a policy that most members have proved")                                     \
  M(proof_of_another, "counts proofs of an earlier proposal")                                               \
  M(admitted_while_prepared, "admits joiners while a policy is prepared")                                   \
  M(goes_unproved, "lets a member go that has not proved what is prepared, and goes on")                    \
  M(base_ignored, "takes a policy that was made from an older one than is in force")                        \
  M(founder_keeps_its_own, "a founder takes only the policy that it started with")                          \
  /* re-forming and force */                                                                                \
  M(founder_at_once, "a founder commits before the others are in")                                          \
  M(old_view_ends_the_wait, "a founder takes a view of the old history to say that the others are in")      \
  M(founder_with_nothing, "founds without its state beside one who has it")                                 \
  M(few_files_do, "takes who lost its file for proof that its predecessor is dead")                         \
  M(lost_file_silent, "who has lost its file keeps its group from re-forming")                              \
  M(founder_replaced, "re-forms without a founder that it promised to follow, and that may live")           \
  M(departed_forgotten, "re-forms databases without a former member that may have more")                    \
  M(departed_always_awaited, "waits for a former member that cannot have more")                             \
  M(weightless_forgotten, "re-forms databases without a member that has data and no weight")                \
  M(outsider_never_founds, "lets only members with weight found, though another has more")                  \
  M(outsider_not_on_file, "promises to follow an outsider that its file does not name")                     \
  M(unplaced_is_nothing, "takes data without a position for no data")                                       \
  M(founds_without_position, "re-forms databases from position 0")                                          \
  M(any_line_joins, "admits a joiner that has followed another line of the history")                        \
  M(other_line_forgotten, "joins with the state of another line when it is started again")                  \
  M(reform_drops_launches, "forgets the line of its history when it re-forms the group")                    \
  M(rivals_counted, "takes a view of another line for the newest of its own")                               \
  M(restored_file_awaited, "waits for a member that is back with a restored file")                          \
  M(strays_counted, "takes a view of another group for the newest of its own")                              \
  M(founder_in_haste, "founds without its state before the others can be heard of")                         \
  M(founder_gives_up, "re-forms without a needed member that it has waited for in vain")                    \
  M(left_branch_founds, "takes the highest position for the newest, also beyond a fork")                    \
  M(fork_has_nothing, "counts data that go beyond a fork as none")                                          \
  M(founder_doubted, "waits for a founder that is back with its file and its data")                         \
  M(follows_nobody, "promises to follow where no node can found")                                           \
  M(barred_unheard, "half of a group waits for one that can vote for nobody")                               \
  M(decided_unheard, "only those count as barred whose view is decided for all")                            \
  M(founder_waits, "who was to found waits for ever when others have gone on")                              \
  M(cut_view_kept, "leaves a view in the state file that was cut from its log")                             \
  M(missing_view_forgotten, "forgets a view that it has yet to catch up on, as if it were cut")             \
  M(seat_forgotten, "forgets its predecessor before it knows which view came before its own")               \
  M(reforms_foreign_state, "re-forms by its file although its state came from another history")             \
  M(reform_keeps_tail, "re-forms with a tail in whose place others delivered something else")               \
  M(force_unmarked, "a forced view is numbered like any other")                                             \
  M(force_keeps_tail, "says that all of a forced history up to its tail is shared")                         \
  /* history files */                                                                                       \
  M(claims_what_it_lacks, "founds before its file has brought what it claimed")                             \
  M(void_history_kept, "keeps in its file, and brings others, what the group went on without")              \
  /* primary */                                                                                             \
  M(lease_from_receipt, "its lease counts from when an echo came, not from when its beat left")             \
  M(lease_long, "its lease lasts 1.2 suspect timeouts")                                                     \
  M(lease_ignored, "believes to be primary for as long as it leads or follows")                             \
  M(lease_by_new_view, "a pending view's lease needs no echo from the one before")                          \
  M(echo_removed, "echoes a member that a view in its log removes")                                         \
  M(echo_from_ahead, "an echo from a later view renews the lease")                                          \
  M(hold_removal_at_once, "holds a removal while the removed one may believe to be primary")                \
  M(remove_at_once, "proposes a removal while the removed one may believe to be primary")                   \
  M(lease_by_the_longer, "its old leases go on after it has proved a shorter suspect timeout")              \
  M(alive_by_hearing, "takes a member for alive that does not hear us")                                     \
  M(deliver_cut_off, "goes on delivering after it told that it is not primary")                             \
  /* leaving, seats, tickets */                                                                             \
  M(leave_at_own_commit, "a leaver is gone as soon as it knows itself that it may go")                      \
  M(leaver_is_primary, "goes on as primary after it asked to be let go")                                    \
  M(leave_without_handover, "a leader that leaves hands over to nobody")                                    \
  M(heir_without_data, "a leaver hands over to an arbitrator while a data member catches up")               \
  M(heir_unfit, "a leader that leaves stops for an heir that has no weight yet")                            \
  M(leaver_left_alone, "a new leader does not tell a leaver that it may go")                                \
  M(leave_all_at_once, "lets several leave by one view")                                                    \
  M(leaver_awaited, "waits for the last broadcasts of a leaver that is dead")                               \
  M(rests_on_the_silent, "makes views that need who has just frozen")                                       \
  M(data_leaves_first, "lets the last one go that has the data, and only arbitrators stay")                 \
  M(hearsay_removes, "who is behind tells members that it does not know that they are out")                 \
  M(seat_reused, "comes back with the seat that was removed")                                               \
  M(never_one_too_many, "tells never for the last broadcast that was ordered")                              \
  M(ticket_base_lost, "a new seat's tickets begin anew")                                                    \
  M(unknown_at_once, "tells unknown when its seat ends, not when it is in again")                           \
  M(never_starts_over, "waits for ever when its application keeps it from the newest view")                 \
  /* senders */                                                                                             \
  M(order_forgets_log, "a new leader knows of the senders only what its newest view says")                  \
  M(order_forgets_view, "forgets what the newest view says about the senders' last broadcasts")             \
  M(resume_one_further, "goes on one broadcast after the one that the receiver lacks")                      \
  /* relay */                                                                                               \
  M(match_again, "cuts its log once more when a leader's first words come twice")                           \
  M(order_gap_kept, "never asks again for an order that was lost on its way by relay")                      \
  M(spread_over_dead_link, "large payloads wait for links that carry nothing")                              \
  M(relay_once, "says nothing twice to whom it reaches by relay")                                           \
  M(relay_no_payload, "relays no payloads to the leader")                                                   \
  M(relay_never_back, "never goes back to a payload that was lost by relay")                                \
  M(own_first, "relays payloads and answers fetches only while its own broadcasts leave room")              \
  M(beats_renumbered, "the numbers of its beats start anew with every link")                                \
  M(way_not_repeated, "says nothing again when a link of its own works again")                              \
  /* fences */                                                                                              \
  M(fence_at_commit, "answers a fence with what it knows to be committed")                                  \
  M(fence_without_quorum, "answers a fence without asking a quorum")                                        \
  M(fence_beyond_commit, "answers a fence before what it covers is committed")                              \
  M(fence_lease_outlasts, "answers fences by a lease that lasts longer than its pledges")                   \
  M(fence_by_old_echo, "counts echoes of beats that left before the question")                              \
  /* the provider for MariaDB: hauberk_node_sim looks for these */                                          \
  M(provider_spoils_who_lacks,                                                                              \
    "drops its certifier without a quorum, and who lacks a verdict gives its data up")                      \
  M(provider_forgets_alone, "forgets what it has certified at a view that admits only its own quorum back") \
  M(provider_past_view_ignored, "does not forget at a view that it was not in")                             \
  M(provider_guesses_verdict, "lets a transaction pass whose verdict nobody has told")                      \
  M(provider_lapse_ignored, "trusts a server's locks after they were lost")                                 \
  M(provider_judges_after_answer, "certifies by itself what it has said it cannot")                         \
  M(provider_skips_without_absent, "skips while a server is away that may have more")                       \
  M(provider_skips_before_answers, "skips before all members have answered")                                \
  M(provider_newest_takes_copy, "takes a copy of a member that has less")                                   \
  M(provider_all_skip, "every server that lacks a verdict sends a skip")                                    \
  M(provider_waits_for_empty, "waits for the answer of a server that asks for a copy")                      \
  M(provider_stale_skip_counts, "follows a skip from before a server came in")                              \
  M(provider_skip_unnoticed, "goes on with data that have what the group has skipped")                      \
  M(provider_alone_not_told, "lets others go on beside data that were in doubt")                            \
  M(provider_doubt_ignored, "continues data that were left in a change of the schema")                      \
  M(provider_change_unsynced, "ends its note of a change before the disk has that")                         \
  M(provider_alter_claimed_late, "claims a cut ALTER after it has joined without it")                       \
  M(provider_durable_alter_logged, "takes the position of a cut ALTER in spite of a binary log")            \
  M(provider_durable_alter_unchecked, "does not look at a cut ALTER again after the recovery")              \
  M(provider_alter_goes_back, "believes the position that non-blocking DDL has written at its end")         \
  M(provider_alter_unheld, "lets commits pass while non-blocking DDL ends")                                 \
  M(provider_alter_table_open, "sends transactions on a closed table")                                      \
  M(provider_alter_maps_ignored, "overlooks a closed table that an applier only locks")                     \
  M(provider_alter_answered_early, "answers non-blocking DDL before its END")                               \
  M(provider_alter_forgotten, "does not run non-blocking DDL again after a crash")                          \
  M(provider_void_stream_kept, "keeps the first parts of a void transaction after a crash")                 \
  M(provider_stop_unsynced, "names its position at a stop before the disk has the tables")                  \
  M(provider_position_left, "leaves a position in grastate.dat while it applies")                           \
  M(provider_position_erased, "keeps no position while the server erases its own")                          \
  M(provider_copy_unmarked, "takes a copy without marking its data")                                        \
  M(provider_copy_unsynced, "counts on a copy before the disk has it")                                      \
  M(provider_fork_ignored, "keeps verdicts on positions that a new history uses again")                     \
  M(provider_arbitrator_stays, "an arbitrator keeps its seat when all databases have ended")                \
  M(provider_outvoted_unmarked, "tables that were outvoted keep the group's history")                       \
  M(provider_start_unsynced, "names its recovered position before the disk has the tables")                 \
  M(provider_forgets_vote, "believes a position that was written after a lost vote")                        \
  M(provider_asker_is_empty, "takes a server that asks for a copy for one without data")                    \
  M(provider_errors_together, "lets servers with different errors outvote one that had none")               \
  M(provider_orphan_runs, "runs a refused statement if its origin is gone")                                 \
  M(provider_verdict_anew, "decides DDL anew although a server has passed it")                              \
  M(provider_skip_keeps_streams, "has the others skip DDL that has aborted a streamed transaction")         \
  M(provider_ddl_error_ignored, "lets its appliers ignore errors of DDL")                                   \
  M(provider_file_unclaimed, "a server that has rebuilt its index does not claim its history file")         \
  M(provider_replay_passes_all, "remembers refused transactions from before its checkpoint")                \
  M(provider_replay_too_short, "judges by an index that lacks what the transaction had not seen")           \
  M(durable_small_era_step, "a new era begins just above the highest one that was promised")                \
  M(durable_evictee_kept_out, "a keeper that is to be evicted stays out, although the quorum needs it")     \
  M(provider_durable_skips_all, "a server that was cut in DDL skips all that its tables lack")              \
  M(provider_durable_change_again, "applies the change that it was cut in once more")                       \
  M(provider_durable_no_members, "does not wait for the servers that grastate.dat names")                   \
  M(provider_durable_earlier_skip, "applies what follows an earlier skip of a server that was cut in DDL")  \
  M(provider_durable_no_paths, "a checkpoint for a short history file lists no paths")                      \
  M(provider_replay_few_paths, "begins a generation by the paths that its short file has")                  \
  M(provider_replay_generation, "rebuilds both generations as one")                                         \
  M(provider_replay_no_view, "does not forget at a view while it rebuilds its index")                       \
  M(provider_replay_other_line, "takes a checkpoint of another line of the history")                        \
  M(provider_replay_into_skip, "goes on through a file in which the group has skipped")                     \
  M(provider_replay_void_skip, "forgets at a void skip while it rebuilds its index")                        \
  M(provider_id_is_other, "takes the id and the name of a member for two senders")                          \
  M(provider_durable_source_lost, "appliers do not record the GTID of a source")                            \
  M(provider_durable_source_again, "takes a transaction from its source that it has")                       \
  M(provider_durable_logged_twice, "syncs its binary log, and not its prepares")                            \
  M(provider_durable_early_save, "saves a checkpoint before the disk has the tables")                       \
  M(provider_view_unsynced, "names the members of a view before the disk has that view")                    \
  M(provider_late_vote_blind, "excuses an error in what another server has in its tables")                  \
  M(provider_same_members, "shows two views with the same members, which ends all fragments")               \
  M(provider_leaver_goes_on, "takes its tables beyond the view that has let it go")                         \
  M(provider_past_view_hidden, "does not show a server with fragments the views that it has missed")        \
  M(provider_rollback_lost, "does not send again the rollbacks that have gone with the quorum")             \
  M(provider_void_parts_stay, "keeps its own fragments that DDL has ended at the others")                   \
  M(provider_abort_untold, "tells nobody that DDL has aborted a streamed transaction")                      \
  M(provider_ballot_by_id, "does not count the ballots of a sender that it knew by its id")                 \
  M(provider_ballot_lost, "does not send again the ballots that have gone with the quorum")                 \
  M(provider_lone_success_stays, "a server stays at which alone a change has succeeded")                    \
  M(provider_outvoted_keeps_data, "an outvoted server goes on from its data at its next start")             \
  M(provider_gtid_forgotten, "keeps no GTID while the server erases its position")                          \
  M(provider_gtid_domain_unset, "does not tell a server that starts the domain of its data")                \
  M(provider_change_turn_early, "lets others commit before DDL is on the disk")                             \
  M(provider_creation_unmarked, "does not mark its data during its own CREATE TABLE … SELECT")              \
  M(provider_copy_of_new_history, "fails if its donor has come into another history meanwhile")             \
  M(provider_donor_answers_early, "gives a copy before it has applied what came before the request")        \
  M(provider_dump_not_paused, "commits while it gives a dump")                                              \
  M(provider_unplaced_rejoins, "joins again after a failure, without the position of its data")             \
  M(provider_durable_one_try, "waits for ever if no member can certify what follows")                       \
  M(provider_desync_outlasts, "stays desynced after the server has forgotten it with the quorum")           \
  M(provider_resync_unseen, "does not look whether it has caught up after a desync")                        \
  M(provider_synced_in_doubt, "says Synced while it waits for verdicts")                                    \
  M(forgets_the_removed, "a founder goes on from less than a live member has that it had removed")          \
  M(fork_voids_donor, "a founder takes no copy from a node whose state lies beyond a fork")                 \
  /* the start of a node: hauberk_node_sim --operator looks for these */                                    \
  M(start_backup_replayed, "delivers what the history file has behind a backup, in spite of pc.restored")   \
  M(start_apart_replayed, "delivers what a history file in another folder has behind a backup")             \
  M(start_forks_foreign, "begins a new history when it takes over from Galera")                             \
  M(start_trusts_file, "believes the seqno of grastate.dat without asking the tables")                      \
  M(start_without_position, "bootstraps although its tables could not be read")                             \
  M(start_leaves_file_out, "a bootstrap with data in doubt leaves out its history file")                    \
  M(start_with_empty_tables, "believes grastate.dat beside tables without a position")                      \
  M(start_taken_over_in_memory, "a durable group with Galera's history re-forms as in memory")              \
  M(start_beyond_take_over, "joins with what Galera wrote after the take-over")                             \
  M(start_restored_joins, "joins a running member with a restored backup")                                  \
  M(start_unread_file, "bootstraps although its history file cannot be opened")                             \
  M(start_reforms_unread, "re-forms its group although its history file cannot be opened")                  \
  M(start_reforms_empty, "re-forms its group alone although its application has lost its state")            \
  M(start_drops_in_silence, "a node in memory drops messages that its group lacks, and says nothing")       \
  M(start_forces_from_snapshot, "a service in memory that is forced leaves out its history file")           \
  M(start_without_peers_at_once, "a server with gcomm:// does not wait for its former members")             \
  M(start_passes_failed_recovery, "goes on after a transaction has failed in its recovery")                 \
  M(start_after_lost_file, "bootstraps after a crash although its history file is gone")                    \
  M(start_from_older_files, "re-forms from history files that its state file shows to be old")              \
  M(start_undoes_restore, "re-forms although a restored keeper could go on, too")                           \
  M(start_claims_damage, "claims a history file that is damaged after its state")                           \
  M(start_overlooks_backup, "re-forms beside a group that has begun from its backup")                       \
  M(start_hangs_at_term, "lets a server hang that got TERM while it opened its tables")                     \
  M(start_expects_nobody, "begins a group without the expected members")                                    \
  M(start_beside_group, "bootstraps beside a group that lives")                                             \
  M(start_beside_newer_peer, "bootstraps beside a waiting peer that has more")                              \
  M(start_without_state, "bootstraps although its application has lost its state")                          \
  M(start_not_last, "bootstraps although it was not the last to leave")                                     \
  M(start_before_former_member, "bootstraps although a former member may have more")                        \
  M(start_behind_itself, "bootstraps with less than it had when it left")                                   \
  M(start_choice_ignored, "waits for other keepers although it was chosen")                                 \
  M(start_waits_for_old_name, "a renamed keeper waits for itself")                                          \
  M(start_continues_any_state, "continues its history from another state than it left with")                \
  M(start_keeps_uuid, "keeps the UUID of its history after a stop of all")                                  \
  M(start_hides_rivals, "asks for keepers that are there, and does not name the other line")                \
  M(start_forgets_witness, "re-forms from older files once the node that showed it is stopped")             \
  M(start_forgets_rival, "joins the other side of a split brain after a restart")                           \
  M(start_takes_first_answer, "lets the other side of a split brain end its start")                         \
  M(start_service_goes_on, "a service goes on without a former member that has more")                       \
  M(start_restored_is_same, "takes a restored backup for the data that others have at its position")        \
  M(start_forgets_last_data, "re-forms although the last node to leave has lost data")                      \
  M(start_trusts_option, "believes a wsrep_start_position that is left over")                               \
  M(start_from_half_copy, "bootstraps after an interrupted copy")                                           \
  M(start_trusts_older_file, "believes any grastate.dat once the record is lost")                           \
  M(start_forgets_doubt, "believes a grastate.dat that was written by hand after a crash during DDL")       \
  M(start_unproven_joins, "data from behind a take-over count without a state file")                        \
  M(start_joins_empty_group, "a node in memory gives up its data for an empty group")                       \
  M(start_voids_at_once, "a chosen server voids transactions before others can join")                       \
  M(start_cuts_later_run, "an older state file cuts the history file")                                      \
  M(start_beside_other_policy, "bootstraps beside a group that refuses its options")                        \
  M(start_foreign_founds, "a server on which Galera has run re-forms the group")                            \
  M(start_trusts_waiting, "does not notice tables that are restored while it waits")                        \
  M(start_doubt_spreads, "a server in doubt goes on before those with sound data can join")                 \
  M(start_unplaced_in_silence, "a server without a position gives way to a forced group in silence")        \
  M(start_overlooks_last_tables, "re-forms although the last server has crashed and lost its tables")       \
  M(start_overlooks_file_names, "a service begins from its snapshot after node.state_file was edited")      \
  M(start_first_never_again, "does not go on after an interrupted first start")                             \
  M(start_service_replays, "a service without a snapshot applies the history from its beginning")           \
  M(start_service_unsaved, "a founder applies commands before its first snapshot")                          \
  M(start_position_unknown, "a server does not look for the position of its tables")                        \
  M(start_ignores_term, "a server that waits ignores TERM")                                                 \
  M(start_overlooks_lost_parts, "goes on after an older grastate.dat has cost it fragments")                \
  M(start_commits_unloaded, "commits a streamed transaction whose fragments it could not load")             \
  M(start_view_is_no_change, "claims a position before a view that has dropped fragments")                  \
  /* services */                                                                                            \
  M(service_trusts_half_copy, "believes the records of a state that was half restored")                     \
  M(service_forgets_commands, "leaves the sessions' changes out of a record")                               \
  M(service_skips_sync, "takes a state on disk for saved without a sync")                                   \
  M(service_forgets_hash, "begins its hash anew after a start, and does not say so")                        \
  M(service_trusts_one_clock, "takes the highest clock for the time")                                       \
  /* durable groups */                                                                                      \
  M(durable_tail_unbounded, "writes more messages ahead than a padding covers")                             \
  M(durable_acknowledges_twice, "a follower says what it holds before it has synced that")                  \
  M(durable_no_padding, "a new leader begins with one no-op, although files may have tails")                \
  M(durable_open_padding, "takes a part of a padding for stored")                                           \
  M(durable_tail_not_compared, "appends to a file whose last entries are not those of the log")             \
  M(durable_early_denial, "denies a broadcast before the view that removed its sender is stored")           \
  M(ahead_state_not_compared, "a joiner does not compare the epoch of its state with the group's")          \
  M(ahead_version_kept, "a file with a tail stays of version 2")                                            \
  M(ahead_compared_in_batches, "compares the same entries for ever if they fill a batch")                   \
  M(start_arbitrator_silent, "an arbitrator says nothing when its group comes back with less")              \
  M(start_half_copy_by_old_file, "believes the grastate.dat from before a copy that was interrupted")       \
  M(start_older_tables_unnoticed, "a crashed server does not notice tables from before its last run")       \
  M(start_clone_keeps_seat, "a copy of a running node's state file goes on to prove that node dead")        \
  M(start_ignores_later_file, "re-forms from old state files beside a history file of a later run")         \
  M(start_gives_up_forced_line, "a node of a forced group joins one that has missed the force")             \
  M(start_gives_up_restored_data, "the same after a bootstrap from a backup without a state file")          \
  M(start_gives_up_restored_folder, "the same after a bootstrap from a restored folder")                    \
  M(start_refusal_cuts_file, "a bootstrap with pc.restored cuts the history file, and is then refused")     \
  M(start_gives_up_stored_data, "a durable node joins a group that has gone on from an old copy")           \
  M(start_force_outlasts_stop, "a forced group that has resumed by itself still overrules newer data")      \
  M(start_repeats_failed_ddl, "a server that catches up runs DDL that has failed at all others")            \
  M(start_trusts_typed_change, "runs the DDL that follows a typed position without a copy")                 \
  M(start_first_force_forgotten, "a pc.bootstrap=force that has begun a service counts as new later")       \
  M(start_fetched_launch_refused, "a joiner is refused for its view number once it has fetched a launch")   \
  M(start_repeated_force_counts, "a pc.bootstrap=force that was left in overrules newer data")              \
  M(provider_rebuilt_is_altered, "takes a table that an operator has rebuilt for an altered one")           \
  M(provider_cut_stop_unmarked, "tables that have lost power in a stop pass for restored ones")             \
  M(provider_half_copy_awaited, "the group waits for what a server with half a copy has on file")           \
  M(start_empty_address_counts, "gcomm:// at a server without grastate.dat overrules newer data")           \
  M(start_missing_file_overrules, "a durable server without grastate.dat overrules newer data")             \
  M(start_half_copy_hidden, "goes on with half a copy once hauberk.* is removed")                           \
  M(start_unchosen_serves, "bootstraps with safe_to_bootstrap: 0 once its state file is gone")              \
  M(start_wiped_in_silence, "re-forms without the data of a member, and says nothing")                      \
  M(start_replays_into_restore, "keeps the commands before a restored state, which may be changed")         \
  M(start_needs_state_file, "a node without its state file gives newer data up for a resumed group")        \
  M(start_overrules_history_file, "a resumed group overrules commits that only history files have")         \
  M(start_overrules_unplaced, "a resumed group overrules tables whose position is not known")               \
  M(start_skip_overrules, "a server with pc.overrule=no voids what it cannot apply")                        \
  M(start_short_file_trusted, "a server without tables believes a history file that ends before its view")  \
  M(start_server_drops_in_silence, "a server in memory drops what it could not apply, and says nothing")    \
  M(start_tables_unchecked, "never compares a position that it could not read before the start")            \
  M(start_snapshot_in_change, "runs DDL again over tables that were restored from within it")               \
  M(start_own_consent_counts, "forces with older tables, by the safe_to_bootstrap that it has written")     \
  M(start_first_attempt_joins, "takes tables of an abandoned take-over for those of this cluster")          \
  M(start_put_back_after_crash, "the same after a crash, if they come with their record")                   \
  M(durable_follower_counts, "a follower concludes that the leader's messages are stored")                  \
  M(durable_fence_at_stored, "a fence passes over what a follower may have counted")                        \
  M(durable_arbitrator_enough, "takes for stored what only arbitrators have")                               \
  M(durable_seat_comes_back, "keeps a seat that an earlier history had admitted")                           \
  M(durable_removal_overlooked, "keeps a seat that an earlier history had removed")                         \
  M(durable_only_keepers_know, "believes only a keeper that durability has begun")                          \
  M(durable_arbitrator_repeats, "an arbitrator that joins again delivers positions once more")              \
  M(durable_fence_at_seat_end, "answers its fences with what is committed when its seat ends")              \
  M(durable_last_stays, "the last member with data waits for a view to leave")                              \
  M(durable_batch_needed, "a keeper gets batches although the leader's disk hangs")                         \
  M(durable_slow_sender_counted, "a keeper is spare although the sender's disk hangs")                      \
  M(durable_spare_syncs_at_once, "a spare keeper syncs each commit")                                        \
  M(durable_serves_dropped, "serves from a log that it has dropped with its seat")                          \
  M(guest_never_stands_in, "a keeper that needs a copy does not make the quorum")                           \
  M(durable_dropped_for_good, "a keeper that was dropped while it was away stays dropped")                  \
  M(durable_arbitrator_overwrites, "an arbitrator overwrites what only one other file has")                 \
  M(durable_other_state_counts, "counts a keeper whose state the files do not include")                     \
  M(durable_old_era_counts, "counts what a file has of an earlier history")                                 \
  M(durable_own_disk_enough, "takes what its own disk has for stored")                                      \
  M(durable_delivers_at_once, "delivers what is committed in memory")                                       \
  M(durable_keeps_unstored, "keeps what is not stored when it gives up its seat")                           \
  M(durable_always_backed, "is primary without a quorum of keepers")                                        \
  M(durable_new_keepers_alone, "a change of keepers needs only the new ones")                               \
  M(durable_old_keepers_alone, "a change of keepers needs only the old ones")                               \
  M(durable_half_is_quorum, "half of the keepers are a quorum")                                             \
  M(durable_finishes_at_once, "ends a change of keepers before its first view is stored")                   \
  M(durable_crash_drops, "drops a keeper that has crashed")                                                 \
  M(durable_longest_file, "ranks files by their length, not by their era")                                  \
  M(durable_promise_ignored, "counts for an era below the one that it has promised")                        \
  M(durable_founds_unpromised, "founds without the promises of a quorum")                                   \
  M(durable_founds_without_copy, "founds from its own file, though another is higher")                      \
  M(durable_damage_ignored, "counts a damaged file for what it has now")                                    \
  M(durable_no_proof, "writes no proof of a sync")                                                          \
  M(durable_alone_unrecorded, "counts by the new keepers before they have the end of the change")           \
  M(durable_never_alone, "passes over a damaged keeper that may have gone on alone")                        \
  M(durable_any_file_counts, "takes a new file under an old name for the keeper")                           \
  M(durable_told_committed, "calls a broadcast committed that may not be stored")                           \
  M(durable_orders_unbounded, "orders on while nothing is stored")                                          \
  M(durable_stored_elsewhere, "ends a change of keepers on news from a later era")                          \
  M(durable_leaves_early, "lets a member leave before the keepers have changed")                            \
  M(durable_promises_at_once, "promises while a lease of its last seat may hold")                           \
  M(durable_write_unpromised, "writes for a group without promising its era")                               \
  M(durable_cut_for_lower, "cuts its file for a history of a lower era")                                    \
  M(durable_old_mark, "a file that began anew takes its first mark from an earlier era")                    \
  M(durable_overwrites_unsaved, "the ring overwrites what the application has not saved")                   \
  M(durable_sync_repeated, "tries a failed sync again")                                                     \
  M(durable_log_outruns_file, "an arbitrator trims its log while its file fills a gap")                     \
  M(durable_policy_told_early, "says that a policy is in force before that is stored")                      \
  M(durable_policy_unrecorded, "counts for a view that its state file lacks")                               \
  M(durable_empty_keeper, "names a file as keeper that cannot claim yet")                                   \
  M(durable_backed_without_data, "an arbitrator stays backed when all members with data are gone")          \
  M(durable_force_unnoticed, "a member without a quorum does not know that it was overruled")               \
  /* read leases */                                                                                         \
  M(unstored_file_claimed, "claims what a file without an id has in a durable group")                       \
  M(pending_ban_forgotten, "re-forms without the bans of a view that may have committed")                   \
  M(stored_ban_forgotten, "keepers re-form without the bans of a view that is only stored")                 \
  M(read_lease_commit_unwaited, "commits what a holder lacks")                                              \
  M(read_lease_stored_unwaited, "stores what a holder lacks")                                               \
  M(read_lease_follower_alone, "only the leader waits for the holders")                                     \
  M(read_lease_old_order, "takes the holders from an order that came late")                                 \
  M(read_lease_no_floor, "a new lease covers only what the holder has")                                     \
  M(read_lease_covers_released, "a holder answers with what it has released")                               \
  M(read_lease_beyond_pledge, "a grant outlasts the pledges")                                               \
  M(read_lease_short_pledge, "gives the usual pledge, whatever it was asked for")                           \
  M(read_lease_from_arrival, "a holder counts from when the grant came")                                    \
  M(read_lease_view_unrecalled, "proposes a view while a lease runs")                                       \
  M(read_lease_heir_unrecalled, "hands over while a lease runs")                                            \
  M(read_lease_late_offer, "an heir stands by an offer that is void")                                       \
  M(read_lease_offer_ignored, "a leader has its lease while its offer is valid")                            \
  M(read_lease_no_abstaining, "a leader that has stepped down elects while its grants run")                 \
  M(read_lease_late_grant, "a grant revives a lease that was given back")                                   \
  M(read_lease_never_leased, "answers from its lease although it trusts no clock")                          \
  M(read_lease_never_unconfirmed, "trusts no clock, but the answer of its leader")                          \
  M(read_lease_never_old_echo, "an echo from before the question confirms a fence")                         \
  M(read_lease_never_any_epoch, "an echo from a later epoch confirms a fence")                              \
  M(read_lease_never_any_view, "an echo from a later view confirms a fence")                                \
  M(read_lease_never_no_keepers, "confirms a fence without the keepers")                                    \
  M(read_lease_slow_stays, "renews the lease of a holder that stalls the commits")                          \
  /* segments */                                                                                            \
  M(segment_sent_to_all, "a sender also serves members that have a forwarder")                              \
  M(segment_not_passed_on, "a forwarder passes nothing on")                                                 \
  M(segment_wrong_origin, "forwarded payloads count as the forwarder's own")                                \
  M(segment_no_resume, "a new forwarder does not say what it has")                                          \
  M(segment_nothing_kept, "a sender keeps nothing for the next forwarder")                                  \
  M(segment_leader_passed_over, "another member forwards in the leader's segment")                          \
  M(segment_one_forwards_all, "one member forwards for all senders")                                        \
  M(segment_frozen_stays, "a frozen forwarder stays chosen")                                                \
  M(segment_never_rests, "a forwarder that has fallen behind goes on")                                      \
  M(segment_chain, "a forwarder takes a forwarder itself")                                                  \
  M(segment_fetches_early, "fetches across the line what is on its way")                                    \
  M(segment_forwarder_batched, "a forwarder gets batches although a writer waits behind it")                \
  M(segment_each_commit_told, "a member that gets batches hears of each commit at once")                    \
  M(segment_commit_untold, "a commit that waited for a batch is not told")                                  \
  M(segment_forwarded_uncounted, "a large payload waits for a quorum of direct receivers")                  \
  M(segment_far_file, "a founder copies from another segment what the own one has")                         \
  M(segment_far_donor, "fetches from another segment what the own one has")                                 \
  M(segment_arbitrator_awaited, "all wait for an arbitrator behind a thin line")                            \
  /* around the replica */                                                                                  \
  M(restarts_as_itself, "a restarted process has the id of the one before, whose votes count")              \
  M(copy_too_old, "the copy of a state is from before the position that is said with it")

namespace hauberk::base {

enum class mutant : unsigned short {
  none,
#define HAUBERK_MUTANT_NAME(name, words) name,
  HAUBERK_MUTANT_LIST(HAUBERK_MUTANT_NAME)
#undef HAUBERK_MUTANT_NAME
};

struct mutant_words {
  mutant which;
  std::string_view name, words;
};
inline constexpr auto all_mutants = std::to_array<mutant_words>({
#define HAUBERK_MUTANT_WORDS(name, words) {mutant::name, #name, words},
    HAUBERK_MUTANT_LIST(HAUBERK_MUTANT_WORDS)
#undef HAUBERK_MUTANT_WORDS
});

/// Set once, before the first thread starts.
inline mutant chosen_mutant = mutant::none;
[[nodiscard]] inline bool is_mutant(mutant which) { return chosen_mutant == which; }

}  // namespace hauberk::base

#define HAUBERK_MUTANT(name) (::hauberk::base::is_mutant(::hauberk::base::mutant::name))
