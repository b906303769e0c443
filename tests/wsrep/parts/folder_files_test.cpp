// The record and grastate.dat as files: as they are written, as people edit them, and as each earlier release
// has left them.
#include <gmock/gmock.h>

#include <boost/algorithm/hex.hpp>
#include <fstream>

#include "support/certificates.hpp"
#include "wsrep/folder/folder_facts.hpp"
#include "wsrep/folder/record_file.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

using data_kind = data_verdict::kind;
using testing::ElementsAre;

class FolderFiles : public testing::Test {
 protected:
  void put(const std::string& name, const std::string& text) { std::ofstream(folder / name) << text; }
  void put_old_grastate(const std::string& seqno, const std::string& comments) {
    put("grastate.dat", "# GALERA saved state\nversion: 2.1\nuuid:    " + to_string(history) + "\nseqno:   " +
                            seqno + "\nsafe_to_bootstrap: 0\n# written by Hauberk\n" + comments);
  }
  folder_facts facts(position_t tables) { return read_folder_facts(folder.path(), "", {{history, tables}}); }
  node_record migrated() { return facts(1).record.value_or(node_record()); }
  [[nodiscard]] node_record full_record() const {
    return {.generation = 0x1234567800000009,
            .history = history,
            .lowest = 3,
            .rest = rest_point{22, 20, true},
            .abandoned = abandonment::outvoted,
            .is_in_doubt = true,
            .is_unverified = true,
            .is_backup = true,
            .is_restoring = true,
            .change = 0,
            .is_change_of_source = true,
            .before = table_before{9, 7, ~std::uint64_t{0}, 4, 5, "d/t. ", 6},
            .open = open_change{8, 7, 20, ddl_outcome{}, true},
            .servers = {history},
            .aborted = {{history, 77}},
            .void_streams = {{history, 78}},
            .members = {"b\xc3\xa4r", "\xff"},
            .whole = {{"a b", 2}},
            .has_lone_commits = true};
  }

  const uuid history = parse_uuid("5e4a500e-8129-44fa-be7f-46bd86e5d2ab").value_or(uuid());
  test::temp_dir folder;
  record_file record{folder.path()};
  grastate_file file{folder.path()};
};

TEST_F(FolderFiles, a_record_of_any_size_is_read_as_it_was_written) {
  node_record large = full_record();
  large.aborted.resize(4096, {history, 5});
  for (const node_record& written : {full_record(), large, node_record(), full_record()}) {
    ASSERT_TRUE(record.save(written));
    EXPECT_EQ(record.load(), written);
  }
}

TEST_F(FolderFiles, each_damaged_byte_of_a_record_is_noticed) {
  ASSERT_TRUE(record.save(full_record()));
  const std::string whole = os::read_file(record.path()).value_or("");
  for (std::size_t at = 0; at < whole.size(); ++at) {
    std::string damaged = whole;
    damaged[at] ^= 1;
    std::ofstream(record.path()) << damaged;
    EXPECT_TRUE(facts(22).is_record_damaged) << at;
  }
}

TEST_F(FolderFiles, a_record_of_format_1_opens) {
  const std::string message = boost::algorithm::unhex(std::string(
      "090900000078563412122435653461353030652d383132392d343466612d626537662d34366264383665356432616218"
      "032206081610141801280230013801400148015000580162280809100719ffffffffffffffff21040000000000000028"
      "053205642f742e203906000000000000006a0a08081007181420013000722435653461353030652d383132392d343466"
      "612d626537662d3436626438366535643261627a280a2435653461353030652d383132392d343466612d626537662d34"
      "3662643836653564326162104d8201280a2435653461353030652d383132392d343466612d626537662d343662643836"
      "653564326162104e8a010462c3a4728a0101ff9201070a0361206210029801012e"));
  const std::string head = "hauberk record 1 78669828af03ec58\n";
  put("hauberk.record.gvwstate.dat", head + message + std::string(512 - head.size() - message.size(), ' '));
  EXPECT_EQ(record.load(), full_record());
}

TEST_F(FolderFiles, grastate_dat_has_galeras_lines_and_one_comment) {
  ASSERT_TRUE(file.save({history, 123'456'789, false}) && file.save({history, 7, true}));
  EXPECT_EQ(os::read_file(file.path()), "# GALERA saved state\nversion: 2.1\nuuid:    " + to_string(history) +
                                            "\nseqno:   7\nsafe_to_bootstrap: 1\n# written by Hauberk\n");
  EXPECT_EQ(file.load(), (grastate{history, 7, true}));
}

TEST_F(FolderFiles, a_typed_file_may_have_a_byte_order_mark_and_a_line_appended_to_an_open_one) {
  put("grastate.dat", "\xef\xbb\xbfuuid: " + to_string(history) + "\r\nseqno: 30safe_to_bootstrap: 1\n");
  EXPECT_EQ(file.load(), (grastate{history, 30, true, false}));
}

TEST_F(FolderFiles, of_two_lines_of_consent_the_last_counts_and_an_overruled_one_is_noticed) {
  put("grastate.dat", "safe_to_bootstrap: 1\r\nsafe_to_bootstrap: 0\n");
  EXPECT_TRUE(file.has_overruled_consent());
  put("grastate.dat", "safe_to_bootstrap: 0\nsafe_to_bootstrap: 1\n");
  EXPECT_TRUE(file.load().value_or(grastate()).is_safe_to_bootstrap);
  EXPECT_FALSE(file.has_overruled_consent());
  put("grastate.dat", "# safe_to_bootstrap: 1\nsafe_to_bootstrap: 0\n");
  EXPECT_FALSE(file.has_overruled_consent());
}

// Its tables took no note of refused transactions, so they may have less.
TEST_F(FolderFiles, the_files_of_the_first_release_open) {
  put_old_grastate("20", "# servers: " + to_string(history) + "\n");
  for (const position_t tables : {18U, 20U, 25U})
    EXPECT_EQ(judge_data(facts(tables)),
              (data_verdict{data_kind::verified, data_verdict::cause::backup, {{history, tables}}, true}));
  EXPECT_THAT(migrated().servers, ElementsAre(history));
  put_old_grastate("-1", "# servers: " + to_string(history) + "\n");
  EXPECT_EQ(judge_data(facts(18)).is, data_kind::verified);
}

TEST_F(FolderFiles, a_stop_and_a_crash_of_release_0_3_migrate_as_verified) {
  put("hauberk.doubt.gvwstate.dat", "# no doubt\n");
  put("hauberk.leaving.gvwstate.dat", "");
  put_old_grastate("22", "# has a copy\n# stopped\n# before the split: 2 a b\n# void: 104 " +
                             to_string(history) +
                             "\n# the other half may lack transactions that these data have\n# tables: 22\n"
                             "# last message: 20\n# members: 646231 646232.\n");
  EXPECT_EQ(migrated(), (node_record{.history = history,
                                     .rest = rest_point{22, 20, true},
                                     .void_streams = {{history, 104}},
                                     .members = {"db1", "db2"},
                                     .whole = {{"a b", 2}},
                                     .has_lone_commits = true}));
  EXPECT_EQ(judge_data(facts(22)).is, data_kind::verified);
  put_old_grastate("-1", "# has a copy\n# joined at: 12\n      \n");
  EXPECT_EQ(judge_data(facts(22)).is, data_kind::verified);
  EXPECT_EQ(judge_data(facts(11)).is, data_kind::unverified);
}

TEST_F(FolderFiles, a_doubt_of_release_0_3_migrates_as_unverified) {
  const std::string doubt = "# in doubt: these data are replaced by a copy, unless they are the newest\n";
  put_old_grastate("-1", doubt + "# in the change at: 21\n# members: 646231 646232.\n");
  EXPECT_EQ(judge_data(facts(20)).is, data_kind::unverified);
  put_old_grastate("-1", "# has a copy\n");
  put("hauberk.doubt.gvwstate.dat", doubt);
  EXPECT_EQ(judge_data(facts(20)).is, data_kind::unverified);
}

TEST_F(FolderFiles, the_marks_of_release_0_3_count) {
  put_old_grastate("22", "# has a copy\n# stopped\n# tables: 22\n");
  put("hauberk.restoring.gvwstate.dat", "");
  EXPECT_TRUE(migrated().is_restoring);
  put("hauberk.outvoted.gvwstate.dat", "");
  EXPECT_EQ(judge_data(facts(22)).because, data_verdict::cause::outvoted);
  put("hauberk.copying.gvwstate.dat", "");
  EXPECT_EQ(judge_data(facts(22)).because, data_verdict::cause::incomplete_sst);
}

// As after an interrupted migration, or after going back for a while.
TEST_F(FolderFiles, old_comments_overrule_a_record_that_no_state_file_notes) {
  ASSERT_TRUE(record.save({.history = history, .rest = rest_point{9, 9, true}}));
  put_old_grastate("22", "# has a copy\n# stopped\n# tables: 22\n");
  EXPECT_TRUE(facts(22).is_migrated);
  EXPECT_EQ(judge_data(facts(22)).is, data_kind::verified);
}

}  // namespace
}  // namespace hauberk::wsrep
