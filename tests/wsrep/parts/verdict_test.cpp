// Each row of the table in src/wsrep/recovery.md.
#include "wsrep/folder/verdict.hpp"

#include <gmock/gmock.h>

namespace hauberk::wsrep::verdict_test {
namespace {

using data_kind = data_verdict::kind;
using data_cause = data_verdict::cause;

const uuid history{{1}}, other_history{{2}};
constexpr std::uint64_t generation = (std::uint64_t{7} << 32U) + 50;

recovered_position tables_at(position_t position) { return {history, position}; }

folder_facts crashed() {
  return {.tables = tables_at(30),
          .record = node_record{.generation = generation, .history = history, .lowest = 20},
          .state = grastate{history},
          .noted_generation = generation - 3,
          .has_history_file = true};
}

folder_facts stopped() {
  folder_facts facts = crashed();
  facts.record->rest = {.tables = 30, .last_message = 28, .is_stop = true};
  facts.state->seqno = 30;
  return facts;
}

folder_facts backup() { return {.tables = tables_at(30), .state = grastate{history, 30, false, false}}; }

template <typename Change>
std::pair<data_kind, data_cause> verdict_of(folder_facts facts, Change change) {
  change(facts);
  const data_verdict verdict = judge_data(facts);
  return {verdict.is, verdict.because};
}

const std::pair verified{data_kind::verified, data_cause::none},
    like_backup{data_kind::verified, data_cause::backup};
std::pair<data_kind, data_cause> unverified(data_cause because) { return {data_kind::unverified, because}; }

TEST(Verdict, a_crash_and_a_stop_leave_verified_tables) {
  EXPECT_EQ(judge_data(crashed()),
            (data_verdict{data_kind::verified, data_cause::none, tables_at(30), true}));
  EXPECT_EQ(judge_data(stopped()),
            (data_verdict{data_kind::verified, data_cause::none, tables_at(28), true}));
  EXPECT_EQ(judge_data({}), data_verdict());
}

TEST(Verdict, tables_that_cannot_be_read_have_a_position_only_after_a_stop) {
  folder_facts after_crash = crashed(), after_stop = stopped();
  after_crash.tables = after_stop.tables = std::nullopt;
  EXPECT_EQ(judge_data(after_crash),
            (data_verdict{data_kind::verified, data_cause::none, std::nullopt, true}));
  EXPECT_EQ(judge_data(after_stop).position, tables_at(28));
}

TEST(Verdict, other_tables_are_unverified) {
  for (const recovered_position tables : {tables_at(19), recovered_position{other_history, 30}})
    EXPECT_EQ(verdict_of(crashed(), [&](auto& facts) { facts.tables = tables; }),
              unverified(data_cause::other_tables));
  for (const position_t tables : {27U, 31U})
    EXPECT_EQ(verdict_of(stopped(), [&](auto& facts) { facts.tables = tables_at(tables); }),
              unverified(data_cause::other_tables));
  EXPECT_EQ(verdict_of(stopped(), [](auto& facts) { facts.tables.emplace(); }),
            std::pair(data_kind::empty, data_cause::tables_removed));
}

TEST(Verdict, a_record_from_before_the_note_or_of_another_folder_is_unverified) {
  for (const std::uint64_t noted : {generation + 1, generation - (std::uint64_t{1} << 32U)})
    EXPECT_EQ(verdict_of(stopped(), [&](auto& facts) { facts.noted_generation = noted; }),
              unverified(data_cause::record_outdated));
  for (const std::uint64_t noted : {generation, std::uint64_t{0}})
    EXPECT_EQ(verdict_of(stopped(), [&](auto& facts) { facts.noted_generation = noted; }), verified);
}

TEST(Verdict, without_grastate_dat_or_its_uuid_the_tables_are_unverified) {
  for (const std::optional<grastate>& state : {std::optional<grastate>(), {grastate()}, {grastate{uuid()}}})
    EXPECT_EQ(verdict_of(stopped(), [&](auto& facts) { facts.state = state; }),
              unverified(data_cause::grastate_missing));
  EXPECT_EQ(verdict_of(backup(), [](auto& facts) { facts.state.reset(); }),
            unverified(data_cause::grastate_missing));
}

TEST(Verdict, beside_a_record_the_seqno_does_not_count) {
  EXPECT_EQ(verdict_of(stopped(), [](auto& facts) { facts.state = {history, 99, false, false}; }), verified);
  EXPECT_EQ(verdict_of(crashed(), [](auto& facts) { facts.state->seqno = 5; }), verified);
}

TEST(Verdict, the_last_servers_grastate_dat_has_to_be_of_the_same_stop) {
  folder_facts last = stopped();
  last.state = {history, 30, true, true, true};
  EXPECT_EQ(verdict_of(last, [](auto&) {}), verified);
  const auto of_other_stop = unverified(data_cause::grastate_of_other_stop);
  EXPECT_EQ(verdict_of(last, [](auto& facts) { facts.state->seqno = 70; }), of_other_stop);
  EXPECT_EQ(verdict_of(last, [](auto& facts) { facts.state->history = other_history; }), of_other_stop);
  EXPECT_EQ(verdict_of(last, [](auto& facts) { facts.record->rest.reset(); }), of_other_stop);
}

TEST(Verdict, galera_may_have_run_where_grastate_dat_is_not_ours) {
  folder_facts replaced = crashed();
  replaced.state = {history, 30, true, false};
  EXPECT_EQ(verdict_of(replaced, [](auto&) {}), unverified(data_cause::foreign_commits));
  EXPECT_EQ(verdict_of(replaced, [](auto& facts) { facts.is_bootstrap = true; }), verified);
  EXPECT_EQ(
      verdict_of(stopped(), [](auto& facts) { facts.tables = tables_at(40), facts.state->is_own = false; }),
      unverified(data_cause::foreign_commits));
}

TEST(Verdict, a_doubt_in_the_record_is_an_interruption) {
  EXPECT_EQ(verdict_of(crashed(), [](auto& facts) { facts.record->is_in_doubt = true; }),
            std::pair(data_kind::interrupted, data_cause::none));
  EXPECT_EQ(verdict_of(crashed(), [](auto& facts) { facts.is_binary_log_ahead = true; }),
            std::pair(data_kind::interrupted, data_cause::binary_log_ahead));
}

TEST(Verdict, non_blocking_ddl_corrects_the_position_and_needs_its_statement) {
  folder_facts facts = crashed();
  facts.record->open = {.at = 25, .tables = 24, .reached = 40};
  EXPECT_EQ(verdict_of(facts, [](auto&) {}), unverified(data_cause::statement_missing));
  facts.has_statement = true;
  EXPECT_EQ(judge_data(facts), (data_verdict{data_kind::verified, data_cause::none, tables_at(40), true}));
}

TEST(Verdict, without_a_record_tables_that_match_grastate_dat_are_a_backup) {
  EXPECT_EQ(verdict_of(backup(), [](auto&) {}), like_backup);
  EXPECT_EQ(verdict_of(stopped(), [](auto& facts) { facts.record.reset(); }), like_backup);
  EXPECT_EQ(verdict_of(crashed(), [](auto& facts) { facts.record.reset(); }),
            unverified(data_cause::record_missing));
  EXPECT_EQ(verdict_of(backup(), [](auto& facts) { facts.state->history = other_history; }),
            unverified(data_cause::record_missing));
  EXPECT_EQ(verdict_of(backup(), [](auto& facts) { facts.has_history_file = true; }),
            unverified(data_cause::foreign_commits));
  EXPECT_EQ(verdict_of(backup(), [](auto& facts) { facts.is_record_damaged = true; }),
            unverified(data_cause::record_damaged));
}

TEST(Verdict, half_an_sst_is_no_data) {
  const std::pair incomplete{data_kind::empty, data_cause::incomplete_sst};
  EXPECT_EQ(verdict_of(stopped(), [](auto& facts) { facts.has_sst_mark = true; }), incomplete);
  EXPECT_EQ(verdict_of(stopped(), [](auto& facts) { facts.record->abandoned = abandonment::incomplete_sst; }),
            incomplete);
  EXPECT_EQ(verdict_of(backup(), [](auto& facts) { facts.has_script_mark = true; }), incomplete);
  EXPECT_EQ(verdict_of(stopped(), [](auto& facts) { facts.has_script_mark = true; }), verified);
}

TEST(Verdict, galeras_seqno_counts_if_only_views_follow_the_tables) {
  folder_facts facts = backup();
  facts.tables = tables_at(27);
  facts.galera_last_transaction = 27;
  EXPECT_EQ(judge_data(facts), (data_verdict{data_kind::verified, data_cause::from_galera, tables_at(30)}));
  facts.galera_last_transaction = 28;
  EXPECT_EQ(judge_data(facts).position, tables_at(27));
}

}  // namespace
}  // namespace hauberk::wsrep::verdict_test
