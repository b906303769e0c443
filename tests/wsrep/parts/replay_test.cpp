// Rules for rebuilding the index that the simulator reaches too rarely, and the file of the checkpoint.
#include "wsrep/certify/replay.hpp"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "support/certificates.hpp"
#include "wsrep/folder/checkpoint_file.hpp"

namespace hauberk::wsrep {
namespace {

wire::Message update_of(std::uint64_t row, position_t seen) {
  wire::Message said;
  said.set_flags(abi::begins | abi::ends);
  said.set_seen(seen);
  said.add_exclusive(row);
  return said;
}

wire::Message skip_of(position_t from, std::uint64_t view) {
  wire::Message said;
  said.mutable_skip()->set_from(from);
  said.mutable_skip()->set_view(view);
  return said;
}

/// The history file begins at position 11. The newest view that admitted a server is number 3, at
/// position 10.
class Replay : public testing::Test {
 protected:
  void add(const std::string& sender, const wire::Message& said) { log_.push_back({sender, said}); }
  /// At position 11, which is the first that is added.
  [[nodiscard]] wire::Checkpoint checkpoint() const {
    wire::Checkpoint made;
    made.set_position(11);
    made.set_message(fingerprint_of(log_.front().sender, log_.front().said));
    made.set_after(10);
    made.set_old_after(10);
    made.set_young_after(10);
    made.set_admitting_view(3);
    return made;
  }
  [[nodiscard]] result<rebuilt_index> rebuild(position_t tables,
                                              const std::optional<wire::Checkpoint>& from) const {
    const history_reader read = [&](position_t /*first*/, const std::function<void(const event&)>& take) {
      position_t at = 10;
      for (const entry& one : log_) {
        const std::string payload = one.said.SerializeAsString();
        take(message{++at, one.sender, 0, std::as_bytes(std::span(payload))});
      }
      return result<void>();
    };
    return rebuild_index(read, tables, from);
  }

 private:
  struct entry {
    std::string sender;
    wire::Message said;
  };
  std::vector<entry> log_;
};

TEST_F(Replay, needs_a_checkpoint_of_the_same_line_that_the_tables_have_passed) {
  add("a", update_of(1, 10));
  add("b", update_of(1, 10));
  const auto made = rebuild(12, checkpoint());
  ASSERT_TRUE(made);
  EXPECT_THAT(made->verdicts.refused, testing::ElementsAre(12));
  EXPECT_FALSE(rebuild(12, std::nullopt));

  wire::Checkpoint other = checkpoint();
  other.set_message(fingerprint_of("c", update_of(1, 10)));
  EXPECT_FALSE(rebuild(12, other));
  wire::Checkpoint later = checkpoint();
  later.set_position(13);
  EXPECT_FALSE(rebuild(12, later));
}

TEST_F(Replay, a_short_file_serves_for_transactions_that_had_seen_all_before_it) {
  add("a", update_of(1, 10));
  add("b", update_of(2, 10));
  add("b", update_of(3, 9));
  wire::Checkpoint longer = checkpoint();
  longer.set_after(5);
  longer.set_old_after(5);
  EXPECT_TRUE(rebuild(12, longer));
  EXPECT_FALSE(rebuild(13, longer)) << "position 10 may have had row 3";
  EXPECT_TRUE(rebuild(12, longer)->may_fall_short);
}

TEST(ResumedIndex, ends_a_generation_where_the_others_do) {
  wire::Checkpoint from;
  from.set_old_after(2);
  from.set_young_after(8);
  certifier index({10, 1000});
  index.resume(from, 2);
  EXPECT_EQ(index.judge(17, 1, update_of(1, 16)).what, verdict::passed);
  EXPECT_EQ(index.known_after(), 2U);
  EXPECT_EQ(index.judge(18, 1, update_of(2, 17)).what, verdict::passed);
  EXPECT_EQ(index.known_after(), 8U);
}

TEST(ResumedIndex, counts_the_paths_that_its_short_file_lacks) {
  wire::Checkpoint from;
  from.set_old_after(2);
  from.set_young_after(8);
  from.set_young_paths(2);
  from.add_young_hashes(5);
  from.add_young_hashes(6);
  certifier index({1000, 3});
  index.resume(from, 10);
  EXPECT_FALSE(index.falls_short_of(update_of(1, 10), 1));
  from.clear_young_hashes();
  certifier without_hashes({1000, 3});
  without_hashes.resume(from, 10);
  EXPECT_TRUE(without_hashes.falls_short_of(update_of(1, 10), 1));
  EXPECT_EQ(index.judge(11, 1, update_of(1, 10)).what, verdict::passed);
  EXPECT_EQ(index.known_after(), 8U);
}

TEST(ResumedIndex, knows_from_a_checkpoint_which_paths_are_not_new_to_the_generation) {
  const index_limits three_paths{1000, 3};
  certifier running(three_paths);
  running.forget(0);
  ASSERT_EQ(running.judge(1, 1, update_of(5, 0)).what, verdict::passed);
  ASSERT_EQ(running.judge(2, 1, update_of(6, 1)).what, verdict::passed);
  wire::Checkpoint from;
  running.describe(from);
  running.describe_paths(from);
  certifier resumed(three_paths);
  resumed.resume(from, 2);

  position_t at = 2;
  for (const std::uint64_t row : {5U, 6U, 7U, 8U, 9U, 10U}) {
    const wire::Message said = update_of(row, at++);
    ASSERT_FALSE(resumed.falls_short_of(said, 1)) << row;
    EXPECT_EQ(resumed.judge(at, 1, said).what, running.judge(at, 1, said).what) << row;
    EXPECT_EQ(resumed.known_after(), running.known_after()) << row;
  }
  EXPECT_GT(running.known_after(), 2U);
}

TEST_F(Replay, a_sender_is_the_same_by_its_id_and_by_its_name) {
  add("id of a", update_of(1, 10));
  wire::Checkpoint named = checkpoint();
  wire::Checkpoint::Member& member = *named.add_members();
  member.set_name("a");
  member.set_id("id of a");
  auto made = rebuild(11, named);
  ASSERT_TRUE(made);
  EXPECT_EQ(made->index.judge(12, made->senders.number_of("a", 0), update_of(1, 10)).what, verdict::passed);
  EXPECT_EQ(made->index.judge(13, made->senders.number_of("b", 0), update_of(1, 10)).what, verdict::refused);
}

TEST_F(Replay, only_the_first_end_of_a_change_may_have_been_cut) {
  wire::Message end;
  end.mutable_progress()->set_change(9);
  end.mutable_progress()->set_stage(wire::Progress::END);
  add("a", update_of(1, 10));
  add("a", end);
  add("b", end);
  add("b", update_of(2, 13));
  EXPECT_EQ(rebuild(11, checkpoint())->first_possible_change, 12U);
  EXPECT_EQ(rebuild(12, checkpoint())->first_possible_change, 15U);
  end.mutable_progress()->set_change(8);
  add("c", end);
  EXPECT_EQ(rebuild(12, checkpoint())->first_possible_change, 16U) << "it is late, and of an earlier change";
}

TEST_F(Replay, does_not_lead_into_what_was_skipped) {
  add("a", update_of(1, 10));
  add("b", update_of(2, 11));
  add("a", skip_of(12, 3));
  EXPECT_FALSE(rebuild(11, checkpoint()));
}

TEST_F(Replay, forgets_at_a_skip_unless_that_was_void) {
  add("a", update_of(1, 10));
  add("a", skip_of(11, 2));
  EXPECT_EQ(rebuild(12, checkpoint())->index.known_after(), 10U);
  add("a", skip_of(12, 3));
  EXPECT_EQ(rebuild(13, checkpoint())->index.known_after(), 13U);
}

TEST(CheckpointFile, of_version_1_with_paths_opens) {
  const test::temp_dir folder;
  const checkpoint_file file(folder.path());
  std::ofstream(file.path())
      << "hauberk checkpoint 1 2b84d629504912dd\n\x08\x0b\x50\x0a\x5a\x08\x01\x02\x03\x04\x05\x06\x07\x08";
  const wire::Checkpoint kept = file.load().value_or(wire::Checkpoint());
  EXPECT_EQ(kept.needed_after(), 10U);
  ASSERT_EQ(kept.young_hashes_size(), 1);
  EXPECT_EQ(kept.young_hashes(0), 0x0807060504030201U);
}

TEST(CheckpointFile, of_version_1_opens_and_a_damaged_one_does_not) {
  const test::temp_dir folder;
  const checkpoint_file file(folder.path());
  EXPECT_FALSE(file.load());
  std::ofstream(file.path()) << "hauberk checkpoint 1 82c694e3feaeed4a\n\x08\x0b\x18\x09\x40\x03";
  wire::Checkpoint kept = file.load().value_or(wire::Checkpoint());
  EXPECT_EQ(kept.position(), 11U);
  EXPECT_EQ(kept.after(), 9U);
  EXPECT_EQ(kept.admitting_view(), 3U);

  kept.set_position(12);
  ASSERT_TRUE(file.save(kept));
  EXPECT_EQ(file.load().value_or(wire::Checkpoint()).position(), 12U);
  std::filesystem::resize_file(file.path(), std::filesystem::file_size(file.path()) - 2);
  EXPECT_FALSE(file.load());
}

}  // namespace
}  // namespace hauberk::wsrep
