// What a running server writes, and what the next start makes of that.
#include "wsrep/folder/folder_state.hpp"

#include <gmock/gmock.h>

#include <filesystem>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "support/certificates.hpp"
#include "wsrep/folder/folder_facts.hpp"
#include "wsrep/folder/record_file.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

class FolderState : public testing::Test, protected folder_disk {
 protected:
  bool write(const node_record& next) override {
    calls.emplace_back("write");
    return !refuses && record.save(next);
  }
  bool write(const grastate& next) override {
    calls.emplace_back("write grastate.dat");
    return !refuses && file.save(next);
  }
  bool sync() override {
    calls.emplace_back("sync");
    return !refuses;
  }
  bool sync_tables() override {
    calls.emplace_back("sync tables");
    return !refuses;
  }
  bool sync_changes() override {
    calls.emplace_back("sync changes");
    return !refuses;
  }
  folder_state start(std::optional<position_t> tables) {
    folder_facts facts =
        read_folder_facts(folder.path(), "", tables ? std::optional(at(*tables)) : std::nullopt);
    facts.has_statement = true;
    const std::vector<std::string> earlier_calls = calls;
    folder_state state(*this);
    EXPECT_TRUE(state.start(facts, judge_data(facts), facts.record ? facts.record->generation : 1));
    calls = earlier_calls;
    return state;
  }
  void crash(const std::vector<uuid>& servers = {}) {
    EXPECT_TRUE(record.save({.history = line, .servers = servers}) && file.save({line}));
  }
  folder_state run() {
    crash();
    folder_state state = start(5);
    EXPECT_TRUE(state.open() && state.show(line, {}));
    calls.clear();
    return state;
  }
  [[nodiscard]] std::string text() const { return os::read_file(file.path()).value_or(""); }
  [[nodiscard]] recovered_position at(position_t position) const { return {line, position}; }

  const uuid line = parse_uuid("5e4a500e-8129-44fa-be7f-46bd86e5d2ab").value_or(uuid());
  test::temp_dir folder;
  record_file record{folder.path()};
  grastate_file file{folder.path()};
  std::vector<std::string> calls;
  bool refuses = false;
};

TEST_F(FolderState, a_stop_names_its_position_only_once_the_tables_are_on_the_disk) {
  ASSERT_TRUE(run().stop(22, 20, false));
  EXPECT_THAT(calls, testing::ElementsAre("sync", "write", "write grastate.dat"));
  EXPECT_EQ(start({}).here(), at(20));
  EXPECT_EQ(start(22).here(), at(20)) << "only views came after it";
}

TEST_F(FolderState, non_blocking_ddl_that_commits_have_passed_is_no_doubt) {
  folder_state state = run();
  ASSERT_TRUE(state.begin_open_change(8, table_before{.tables = 7, .path = "d/t"}) && state.may_be_passed());
  EXPECT_TRUE(start(7).is_apart()) << "until the files of its table are looked at";
  calls.clear();
  ASSERT_TRUE(state.reach(20));
  EXPECT_THAT(calls, testing::ElementsAre("sync changes", "write"));
  EXPECT_FALSE(start(20).is_apart());
  const open_change open = start(20).change_to_finish().value_or(open_change());
  EXPECT_EQ(open.correct(8), 20U);
  EXPECT_EQ(open.correct(21), 21U);
  EXPECT_EQ(open.correct(6), 6U) << "tables from before the statement";
  EXPECT_EQ(start(6).change_to_finish(), std::nullopt);

  ASSERT_TRUE(state.set_outcome(ddl_outcome{true, 1062}));
  EXPECT_EQ(start(20).change_to_finish().value_or(open_change()).outcome, (ddl_outcome{true, 1062}));
  ASSERT_TRUE(state.begin_closing(25));
  EXPECT_EQ(start(25).change_to_finish(), std::nullopt);
  ASSERT_TRUE(state.end_closing());
  EXPECT_EQ(start(25).open_one(), std::nullopt);
}

TEST_F(FolderState, a_void_stream_is_named_until_the_disk_lacks_its_parts) {
  folder_state state = run();
  ASSERT_TRUE(state.set_void_streams({{line, 104}}));
  EXPECT_FALSE(start(9).is_apart());
  EXPECT_THAT(start(9).take_aborted(), testing::ElementsAre(aborted_stream{line, 104}));
  folder_state with_last_part = start(9);
  EXPECT_TRUE(with_last_part.spare({line, 104}));
  EXPECT_THAT(with_last_part.take_aborted(), testing::IsEmpty());
  calls.clear();
  ASSERT_TRUE(state.set_void_streams({}));
  EXPECT_THAT(calls, testing::ElementsAre("sync tables", "write"));
}

// Its joiners skip all that is not behind their tables.
TEST_F(FolderState, galera_reads_the_position_of_the_tables) {
  ASSERT_TRUE(run().stop(22, 20, true));
  EXPECT_THAT(text(), testing::HasSubstr("\nseqno:   22\n"));
  folder_state again = start({});
  ASSERT_TRUE(again.open() && again.show(line, {}) && again.stop(21, 20, false));
  EXPECT_THAT(text(), testing::HasSubstr("\nseqno:   22\n")) << "tables do not go back";
  EXPECT_EQ(start(22).here(), at(20));

  ASSERT_TRUE(again.begin_sst());
  again.end_sst(at(9));
  ASSERT_TRUE(again.show(line, {}) && again.stop(9, 9, false));
  EXPECT_THAT(text(), testing::HasSubstr("\nseqno:   9\n"));
}

TEST_F(FolderState, a_crash_in_a_change_of_the_schema_leaves_the_position_and_a_doubt) {
  folder_state state = run();
  ASSERT_TRUE(state.begin_change(10));
  EXPECT_EQ(start(9).here(), at(9));
  EXPECT_TRUE(start(9).is_apart());
  calls.clear();
  ASSERT_TRUE(state.end_change());
  EXPECT_THAT(calls, testing::ElementsAre("sync changes", "write"));
  EXPECT_FALSE(start(10).is_apart());
}

TEST_F(FolderState, in_a_durable_group_a_crash_leaves_the_change_and_who_may_have_finished_it) {
  const std::vector<std::string> members{"seqno: 7 uuid", "b\xc3\xa4r"};
  folder_state state = run();
  ASSERT_TRUE(state.set_members(members) && state.begin_change(10));
  const cut_change cause = start(9).cut_in().value_or(cut_change());
  EXPECT_EQ(cause.at, 10U);
  EXPECT_EQ(cause.servers, members);
  ASSERT_TRUE(state.begin_vote(10));
  EXPECT_TRUE(start(10).cut_in());
}

class CutChange : public FolderState {
 protected:
  folder_state begin() {
    folder_state state = run();
    EXPECT_TRUE(state.set_members({"a", "b"}) && state.begin_change(9, false, before));
    return state;
  }
  table_before before{.at = 9,
                      .tables = 7,
                      .definition = ~std::uint64_t{0},
                      .binary_log = 0,
                      .milliseconds = 5,
                      .path = "d/seqno",
                      .writer = 6};
};

TEST_F(CutChange, without_an_effect_leaves_whole_data_but_the_file_doubts_until_that_is_sure) {
  begin();
  for (int crashes = 0; crashes < 2; ++crashes) {
    folder_state again = start(7);
    EXPECT_EQ(again.cut_table().value_or(table_before()).definition, before.definition);
    EXPECT_EQ(again.cut_table().value_or(table_before()).writer, before.writer);
    again.presume(table_effect::none);
    EXPECT_FALSE(again.is_apart());
    ASSERT_TRUE(again.open());
    EXPECT_TRUE(record.load().value_or(node_record()).is_in_doubt);
  }
  folder_state last = start(7);
  last.presume(table_effect::none);
  ASSERT_TRUE(last.open() && last.confirm(true));
  EXPECT_FALSE(start(7).is_apart());
}

TEST_F(CutChange, that_the_recovery_completes_is_a_doubt_like_any_other) {
  begin();
  folder_state again = start(7);
  again.presume(table_effect::none);
  ASSERT_TRUE(again.open() && again.confirm(false));
  const folder_state last = start(7);
  EXPECT_FALSE(last.cut_table());
  EXPECT_EQ(last.cut_in().value_or(cut_change()).at, 9U);
}

TEST_F(CutChange, that_has_taken_effect_gives_the_data_its_position) {
  begin();
  for (const position_t tables : {7U, 7U, 9U}) {
    folder_state again = start(tables);
    EXPECT_EQ(again.cut_table(), before);
    again.presume(table_effect::whole);
    EXPECT_FALSE(again.is_apart());
    EXPECT_EQ(again.here(), at(9));
    ASSERT_TRUE(again.open());
  }
}

TEST_F(CutChange, that_the_recovery_may_have_logged_stays_in_doubt) {
  before.binary_log = 3;
  begin();
  for (const position_t tables : {7U, 9U}) {
    folder_state again = start(tables);
    again.presume(table_effect::whole);
    EXPECT_EQ(again.is_apart(), tables == 7);
  }
}

TEST_F(CutChange, is_not_claimed_once_the_group_may_have_heard_that_it_is_lacking) {
  begin();
  start(7).presume(table_effect::none);
  folder_state again = start(7);
  again.presume(table_effect::whole);
  EXPECT_TRUE(again.is_apart());
  EXPECT_EQ(again.here(), at(7));
}

TEST_F(CutChange, is_judged_only_with_the_tables_that_it_began_with) {
  begin();
  for (const position_t other : {6U, 8U, 9U}) {
    folder_state again = start(other);
    again.presume(table_effect::none);
    EXPECT_TRUE(again.is_apart()) << other;
  }
}

TEST_F(CutChange, is_not_judged_once_the_doubt_has_another_cause) {
  const std::vector<std::function<bool(folder_state&)>> causes{
      [](folder_state& data) { return data.begin_vote(9); },
      [&](folder_state& data) {
        return data.note_abort({line, 1});
      },
      [](folder_state& data) { return data.set_apart(true); },
      [](folder_state& data) { return data.mark_in_doubt(); },
      [&](folder_state& data) { return data.end_change() && data.begin_change(10, true, before); },
      [&](folder_state& data) {
        return data.end_change() && data.add_part_sender(line) && data.begin_change(10, false, before);
      }};
  for (const auto& cause : causes) {
    folder_state state = begin();
    ASSERT_TRUE(cause(state));
    EXPECT_TRUE(start(7).is_apart());
    EXPECT_FALSE(start(7).cut_table());
  }
}

TEST_F(FolderState, an_older_file_does_not_end_a_doubt) {
  folder_state state = run();
  const std::string older = text();
  ASSERT_TRUE(state.begin_change(10));
  ASSERT_TRUE(os::write_file(file.path(), older));
  EXPECT_TRUE(start(9).is_apart());
  ASSERT_TRUE(state.end_change());
  ASSERT_TRUE(os::write_file(file.path(), older));
  EXPECT_FALSE(start(10).is_apart());
}

TEST_F(FolderState, the_cleanup_after_ddl_names_the_streams_that_the_change_has_aborted) {
  const aborted_stream victim{line, 77};
  folder_state state = run();
  ASSERT_TRUE(state.set_members({"a"}) && state.begin_change(10));
  state.begin_ddl_cleanup();
  ASSERT_TRUE(state.note_abort(victim) && state.note_abort({line, 78}) && state.end_change());
  folder_state crashed = start(12);
  EXPECT_TRUE(crashed.spare({line, 78}));
  EXPECT_EQ(crashed.take_aborted(), std::vector{victim});
  EXPECT_FALSE(crashed.spare(victim)) << "too late";
  ASSERT_TRUE(state.end_ddl_cleanup());
  EXPECT_TRUE(start(19).take_aborted().empty());
}

TEST_F(FolderState, a_doubt_with_another_cause_names_no_change) {
  folder_state state = run();
  ASSERT_TRUE(state.set_members({"a"}) && state.begin_change(10) && state.end_change() &&
              state.begin_vote(11));
  EXPECT_TRUE(start(11).is_apart());
  EXPECT_FALSE(start(11).cut_in());
  ASSERT_TRUE(state.end_change() && state.begin_change(12) && state.end_change() && state.mark_in_doubt());
  EXPECT_FALSE(start(12).cut_in());
  ASSERT_TRUE(state.set_apart(true));
  EXPECT_FALSE(start(12).cut_in());
}

TEST_F(FolderState, data_that_were_to_give_way_to_a_copy_can_still_be_continued) {
  folder_state state = run();
  ASSERT_TRUE(state.set_members({"a", "b"}) && state.begin_change(10, true) && state.end_change() &&
              state.set_apart(true));
  const cut_change cause = start(12).cut_in().value_or(cut_change{7, {}});
  EXPECT_EQ(cause.at, cut_change::none);
  EXPECT_EQ(cause.servers.size(), 2U);
  ASSERT_TRUE(state.begin_change(13) && state.set_apart(true)) << "its appliers go on";
  EXPECT_EQ(start(12).cut_in().value_or(cut_change()).at, 13U);
}

TEST_F(FolderState, a_change_that_runs_while_the_data_are_set_apart_is_still_named) {
  folder_state state = run();
  ASSERT_TRUE(state.set_members({"a"}) && state.begin_change(10) && state.set_apart(true));
  EXPECT_EQ(start(9).cut_in().value_or(cut_change()).at, 10U);
}

TEST_F(FolderState, a_copy_counts_once_it_is_on_the_disk_and_was_shown_a_view) {
  folder_state state = run();
  ASSERT_TRUE(state.begin_sst());
  state.end_sst(at(40));
  ASSERT_TRUE(state.run());
  EXPECT_EQ(start(40).here(), std::nullopt);
  EXPECT_FALSE(start(40).is_unplaced());
  calls.clear();
  ASSERT_TRUE(state.show(line, {}));
  EXPECT_THAT(calls, testing::ElementsAre("sync", "write grastate.dat", "write"));
  EXPECT_EQ(start(41).here(), at(41));
  EXPECT_TRUE(start({}).is_unplaced());
}

TEST_F(FolderState, nothing_may_be_applied_while_the_file_names_a_position) {
  ASSERT_TRUE(run().stop(22, 20, false));
  folder_state state = start({});
  refuses = true;
  EXPECT_FALSE(state.run());
  EXPECT_FALSE(state.run());
}

TEST_F(FolderState, a_recovered_position_is_written_only_once_the_tables_are_on_the_disk) {
  crash();
  ASSERT_TRUE(start(5).open());
  EXPECT_THAT(calls, testing::ElementsAre("sync", "write"));
}

// Else a power cut would leave fragments of a server that the file no longer names.
TEST_F(FolderState, the_members_of_a_view_are_written_only_once_the_tables_have_that_view) {
  crash({uuid{{1}}, uuid{{2}}});
  folder_state state = start(5);
  ASSERT_TRUE(state.show(line, {uuid{{1}}}));
  EXPECT_THAT(calls, testing::ElementsAre("sync tables", "write"));
}

TEST_F(FolderState, commits_of_a_half_are_remembered_until_most_of_the_weight_is_back) {
  folder_state state = run();
  ASSERT_TRUE(state.split({{"a", 1}, {"b", 1}, {"c c", 2}}));
  EXPECT_TRUE(start(5).is_half());
  EXPECT_FALSE(start(5).has_lone_commits());
  ASSERT_TRUE(state.commit_in_half() && state.meet({{"a", 5}, {"b", 1}, {"new", 1}}) &&
              state.stop(9, 9, true));
  EXPECT_TRUE(start(9).has_lone_commits());
  ASSERT_TRUE(start(9).meet({{"a", 1}, {"c c", 0}}));
  EXPECT_FALSE(start(9).is_half() || start(9).has_lone_commits());
}

TEST_F(FolderState, names_servers_only_while_the_tables_may_have_their_parts) {
  const uuid other = parse_uuid("00000000-0000-0000-0000-000000000001").value_or(uuid());
  folder_state first = run();
  ASSERT_TRUE(first.show(line, {line}));
  EXPECT_TRUE(start(5).servers_with_parts().empty());
  ASSERT_TRUE(first.add_part_sender(other) && first.show(line, {line}) && first.forget_earlier_parts());

  folder_state second = start(5);
  EXPECT_THAT(second.servers_with_parts(), testing::ElementsAre(other));
  ASSERT_TRUE(second.show(line, {line, other}));
  EXPECT_THAT(start(5).servers_with_parts(), testing::ElementsAre(line, other));
  ASSERT_TRUE(second.forget_earlier_parts());
  EXPECT_TRUE(start(5).servers_with_parts().empty());

  ASSERT_TRUE(second.begin_sst());
  second.end_sst(at(9));
  ASSERT_TRUE(second.show(line, {other}));
  EXPECT_THAT(start(9).servers_with_parts(), testing::ElementsAre(other)) << "a copy may bring some";
}

TEST_F(FolderState, ddl_costs_two_writes_of_the_record_in_place) {
  folder_state state = run();
  const std::string file_before = os::stamp_of(file.path());
  ASSERT_TRUE(state.begin_change(10));
  const std::uint64_t size = os::size_of(record.path());
  ASSERT_TRUE(state.end_change());
  EXPECT_THAT(calls, testing::ElementsAre("write", "sync changes", "write"));
  EXPECT_EQ(os::size_of(record.path()), size);
  EXPECT_EQ(os::stamp_of(file.path()), file_before);
}

TEST_F(FolderState, a_start_and_a_departure_raise_the_generation) {
  const auto generation = [this] { return record.load().value_or(node_record()).generation; };
  folder_state state = run();
  const std::uint64_t running = generation();
  state.begin_leaving();
  EXPECT_GT(generation(), running);
  ASSERT_TRUE(state.stop(9, 9, false));
  const std::uint64_t stopped = generation();
  start(9);
  EXPECT_GT(generation(), stopped);
}

TEST_F(FolderState, unverified_tables_change_no_file_until_they_are_opened) {
  ASSERT_TRUE(run().stop(22, 20, false));
  ASSERT_TRUE(start(10).is_unverified());
  EXPECT_FALSE(start(22).is_apart()) << "the right tables are back";
  ASSERT_TRUE(start(10).open());
  EXPECT_TRUE(start(10).is_unverified());
  EXPECT_TRUE(start(22).is_unverified());
}

TEST_F(FolderState, the_last_servers_grastate_dat_goes_before_its_record_moves_on) {
  ASSERT_TRUE(run().stop(22, 20, true));
  EXPECT_EQ(file.load(), (grastate{line, 22, true, true, true}));
  folder_state founder = start(22);
  calls.clear();
  ASSERT_TRUE(founder.rest(20));
  EXPECT_THAT(calls, testing::ElementsAre("sync", "write grastate.dat", "write"));
}

TEST_F(FolderState, a_stop_in_doubt_gives_galera_no_position) {
  folder_state state = run();
  ASSERT_TRUE(state.set_apart(true) && state.stop(9, 9, false));
  EXPECT_EQ(file.load(), grastate{uuid()});
  EXPECT_EQ(start(9).verdict().is, data_verdict::kind::interrupted);
}

TEST_F(FolderState, a_backup_may_hide_ddl_also_after_a_start_that_fails) {
  ASSERT_TRUE(file.save({line, 9}));
  folder_state failing = start(9);
  ASSERT_TRUE(failing.open() && failing.run());
  folder_state next = start(9);
  EXPECT_TRUE(next.may_hide_ddl());
  EXPECT_FALSE(next.has_been_member());
  ASSERT_TRUE(next.rule_out_ddl());
  EXPECT_FALSE(start(9).may_hide_ddl());
}

}  // namespace
}  // namespace hauberk::wsrep
