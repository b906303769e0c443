// Trust anchors of a policy and of this node's files: renewed, added, taken out, and dropped by the group.
#include <gmock/gmock.h>

#include <filesystem>

#include "engine/certificates/guard.hpp"
#include "support/certificates.hpp"
#include "unit/tls/shell.hpp"

namespace hauberk::engine {
namespace {

using testing::AllOf;
using testing::HasSubstr;

class GuardAnchors : public testing::Test {
 protected:
  GuardAnchors() {
    how_.name = "db1";
    how_.common.is_encrypted = true;
    how_.common.security = ca_.node("db1").settings();
    how_.common.security.ca_file = dir_ / "anchors.pem";
  }
  /// socket.ssl_ca from now on.
  void put(const std::vector<std::string>& files) {
    std::string command = "cat";
    for (const std::string& one : files) command += " " + one;
    EXPECT_EQ(test::run(command + " > " + (dir_ / "new.pem")).status, 0);
    std::filesystem::rename(dir_ / "new.pem", dir_ / "anchors.pem");
  }
  /// A node that starts now, and what it makes of its files.
  guard& start() {
    guard& made = made_.emplace(how_);
    const auto loaded = made.load();
    EXPECT_TRUE(loaded) << loaded.error().text;
    return made;
  }
  std::string policy_of(const std::vector<std::string>& files) {
    put(files);
    return start().current()->policy_text;
  }

  test::temp_dir dir_;
  test::test_ca ca_, next_{"next-ca"};
  const std::string old_ = ca_.files().cert, new_ = next_.files().cert;
  settings how_;
  std::optional<guard> made_;
};

TEST_F(GuardAnchors, ARestartWithARenewedOneGoesOnByThePolicy) {
  const std::string text = policy_of({old_});
  const auto known = made_->anchors();
  const std::string fresh = dir_ / "fresh.pem";
  const auto renewed =
      test::run("openssl req -x509 -key " + ca_.files().key + " -days 3000 -subj /CN=test-ca -out " + fresh);
  ASSERT_EQ(renewed.status, 0) << renewed.text;
  put({fresh});
  EXPECT_FALSE(start().load(text)) << "nothing says that it is the same one";
  made_->know_anchors(known, {});
  ASSERT_TRUE(made_->load(text));
  EXPECT_EQ(made_->current()->policy_text, text);
  const std::string wanted = made_->with_file_anchors(false);
  EXPECT_NE(wanted, text);
  EXPECT_EQ(wanted, made_->with_file_anchors(true)) << "the renewed one in the place of the old one";
  ASSERT_TRUE(made_->prepare(wanted));
  made_->activate();
  made_->drop_anchors(text);
  EXPECT_TRUE(made_->dropped_anchors().empty()) << "it is the same anchor";
}

TEST_F(GuardAnchors, WhatIsNotOnFileIsNotTrustedAndNothingNewComesWithoutIt) {
  const std::string both = policy_of({old_, new_}), narrow = policy_of({old_});
  EXPECT_FALSE(made_->prepare(both)) << "an anchor that is new to the group has to be on file";
  ASSERT_TRUE(made_->load(both)) << "one that it had need not be";
  EXPECT_EQ(made_->current()->policy_text, both);
  EXPECT_EQ(made_->current()->security->anchors().size(), 1U);
  EXPECT_EQ(made_->with_file_anchors(false), both) << "who has fewer proposes nothing";
  EXPECT_EQ(made_->with_file_anchors(true), narrow);
  EXPECT_EQ(made_->in_force().security.anchors.size(), 2U);
}

TEST_F(GuardAnchors, WhatTheGroupHasDroppedComesBackByNoFileAlone) {
  const std::string both = policy_of({old_, new_}), narrow = policy_of({old_});
  put({old_, new_});
  ASSERT_TRUE(start().load(both));
  ASSERT_TRUE(made_->prepare(narrow));
  made_->activate();
  made_->drop_anchors(both);
  ASSERT_EQ(made_->dropped_anchors().size(), 1U);
  EXPECT_THAT(made_->dropped_anchors().front().words, HasSubstr("CN=next-ca (key identifier "));
  EXPECT_EQ(made_->with_file_anchors(false), narrow);
  const auto refused = made_->prepare(both);
  ASSERT_FALSE(refused);
  EXPECT_THAT(refused.error().text, AllOf(HasSubstr("CN=next-ca"), HasSubstr("HUP")));

  const auto dropped = made_->dropped_anchors();  // and after a restart
  ASSERT_TRUE(start().load(narrow));
  made_->know_anchors({}, dropped);
  EXPECT_FALSE(made_->prepare(both));
  const auto watched = made_->reload(false);
  ASSERT_TRUE(watched) << watched.error().text;
  EXPECT_EQ(watched->proposal, "");
  EXPECT_FALSE(made_->prepare(both));
  const auto asked = made_->reload();
  ASSERT_TRUE(asked) << asked.error().text;
  EXPECT_EQ(asked->proposal, both);
  EXPECT_TRUE(made_->prepare(both)) << "a person has asked for it";
}

TEST_F(GuardAnchors, NewFilesAreNewOnce) {
  policy_of({old_});
  EXPECT_FALSE(made_->has_new_files());
  put({old_, new_});
  EXPECT_TRUE(made_->has_new_files());
  EXPECT_FALSE(made_->has_new_files());
  put({old_});
  EXPECT_TRUE(made_->has_new_files());
  ASSERT_TRUE(made_->reload());
  EXPECT_FALSE(made_->has_new_files());
}

}  // namespace
}  // namespace hauberk::engine
