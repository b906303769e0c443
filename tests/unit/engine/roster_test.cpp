// Who may join, and who may change the group.
#include "engine/links/roster.hpp"

#include <gmock/gmock.h>

#include "base/limits.hpp"
#include "engine/draw_uuid.hpp"
#include "support/certificates.hpp"

namespace hauberk::engine {
namespace {

using testing::EndsWith;

struct caller {
  explicit caller(const std::string& name, std::string from = "192.0.2.9") : host(std::move(from)) {
    hello.name = name;
    hello.process = draw_uuid();
    hello.secret = tls::sha256_hex(to_string(hello.process));
    hello.secret_digest = tls::sha256_hex(hello.secret);
  }
  /// With a new key.
  caller& certified_as(const std::string& name) {
    certificate = {.subject = "CN=" + name, .issuer = {}, .names = {name}, .serial = {}, .fingerprint = {}};
    certificate->key_digest = tls::sha256_hex(to_string(draw_uuid()));
    return *this;
  }

  mesh::hello hello;
  std::string host;
  std::optional<tls::certificate> certificate;
};

class Roster : public testing::Test {
 protected:
  void SetUp() override {
    options_.name = "db1";
    options_.meshing.seeds = {"db1:4567", "DB2:4567", "192.0.2.3:4567"};
    ASSERT_TRUE(roster_.begin("", {}));
  }
  void use_tls(const std::string& identity) {
    tls::settings files = authority_.node("db1").settings();
    files.identity = identity;
    security_ = tls::context::load(files, std::time(nullptr), {}).value();
  }
  void use_peers(std::vector<std::string> peers) {
    options_.meshing.seeds = std::move(peers);
    roster_.use(options_);
  }
  [[nodiscard]] applicant applicant_of(const caller& peer) const {
    return {peer.hello, peer.host, peer.certificate ? &*peer.certificate : nullptr,
            security_ ? &*security_ : nullptr};
  }
  [[nodiscard]] bool admits(const caller& peer) const {
    return roster_.refusal_of(applicant_of(peer)).empty();
  }
  [[nodiscard]] bool obeys(const caller& peer) const {
    return roster_.change_refusal_of(applicant_of(peer)).empty();
  }
  void link_with(const caller& peer) { roster_.add(peer.hello, peer.host, peer.certificate); }

  static constexpr base::time_point now{std::chrono::hours(1)};
  test::test_ca authority_;
  std::optional<tls::context> security_;
  node_options options_;
  roster roster_{options_};
};

TEST_F(Roster, RefusesAStrangerWithACommandThatIsSafeToPaste) {
  EXPECT_THAT(roster_.refusal_of(applicant_of(caller("db4"))), EndsWith("hauberk member allow db4"));
  for (const char* name : {"x;reboot", "$(id)", "--peer"})
    EXPECT_THAT(roster_.refusal_of(applicant_of(caller(name))), EndsWith("hauberk member allow NAME"));
  EXPECT_FALSE(obeys(caller("db4")));
}

TEST_F(Roster, AdmitsAListedAddressAndAProvenNameButNoOtherName) {
  EXPECT_TRUE(admits(caller("db3", "192.0.2.3")));
  EXPECT_FALSE(admits(caller("db2")));
  EXPECT_THAT(roster_.listed_hosts(), testing::ElementsAre("db1", "db2"));
  use_tls("ca");
  EXPECT_FALSE(admits(caller("db2").certified_as("client")));
  EXPECT_TRUE(admits(caller("db2").certified_as("db2")));
  use_peers({"localhost:4567"});
  EXPECT_FALSE(admits(caller("db2").certified_as("localhost")));
}

TEST_F(Roster, AdmitsAMarkedCertificateAndItsOwnKey) {
  use_tls("ca");
  caller peer = caller("db4").certified_as("other");
  peer.certificate->has_member_mark = true;
  EXPECT_TRUE(admits(peer) && obeys(peer));
  peer.certificate->has_member_mark = false;
  EXPECT_FALSE(admits(peer) || obeys(peer));
  peer.certificate->key_digest = security_->own().key_digest;
  EXPECT_TRUE(admits(peer) && obeys(peer));
}

TEST_F(Roster, CountsAnIdentityRuleThatListsThePeers) {
  use_tls("list:db1,db4");
  EXPECT_TRUE(admits(caller("db4").certified_as("db4")));
}

TEST_F(Roster, AdmitsLoopbackUnlessItListsProvenNames) {
  const caller local = caller("db4", "127.0.0.1").certified_as("db4");
  use_tls("ca");
  EXPECT_TRUE(admits(local));
  use_tls("name");
  EXPECT_FALSE(admits(local));
  use_peers({"192.0.2.3:4567"});
  EXPECT_TRUE(admits(local));
}

TEST_F(Roster, TakesChangesFromAnAddressOnlyInPlaintext) {
  EXPECT_TRUE(obeys(caller("tool", "192.0.2.3")) && obeys(caller("tool", "127.0.0.1")));
  use_tls("ca");
  for (const char* host : {"192.0.2.3", "127.0.0.1"})
    EXPECT_FALSE(obeys(caller("db1", host).certified_as("client")));
}

TEST_F(Roster, KnowsAFormerMemberByItsSecretAndNotByItsName) {
  caller member("db4");
  link_with(member);
  EXPECT_FALSE(admits(caller("db4", member.host)));
  caller thief("db4");
  thief.hello.secret = thief.hello.secret_digest = member.hello.secret_digest;  // monitors see that
  EXPECT_FALSE(admits(thief));
  member.host = "192.0.2.77";
  member.hello.name = "renamed";
  EXPECT_TRUE(admits(member) && obeys(member));

  roster restarted(options_);
  ASSERT_TRUE(restarted.begin(roster_.secret(), roster_.admitted()));
  EXPECT_EQ(restarted.refusal_of(applicant_of(member)), "");
}

TEST_F(Roster, KnowsAMemberThatHasANewKeyOrANewDisk) {
  use_tls("ca");
  caller member = caller("db4").certified_as("server");
  link_with(member);
  caller emptied("db4");
  emptied.certificate = member.certificate;
  EXPECT_TRUE(admits(emptied));
  EXPECT_TRUE(admits(member.certified_as("server")));
  link_with(member);
  EXPECT_FALSE(admits(emptied)) << "the old key is forgotten";
}

TEST_F(Roster, KnowsAnOlderPlaintextMemberByNameAndHostUntilItIsUpgraded) {
  caller older("arb");
  older.hello.secret = older.hello.secret_digest = "";
  link_with(older);
  EXPECT_FALSE(admits(caller("arb", "192.0.2.77")) || admits(caller("other")));
  const caller upgraded("arb");
  EXPECT_TRUE(admits(upgraded));
  link_with(upgraded);
  EXPECT_FALSE(admits(caller("arb")));
}

TEST_F(Roster, ForgetsAnEvictedMember) {
  const caller member("db4");
  link_with(member);
  replica::view view;
  view.bans = {{"db4", "db1", "its disk fails"}};
  roster_.follow(std::make_shared<const replica::view>(view));
  EXPECT_FALSE(admits(member) || obeys(member));
}

TEST_F(Roster, HonoursAnInvitationOnceAndForAnHour) {
  roster_.invite(now, "db4");
  EXPECT_TRUE(roster_.has_news(now));
  EXPECT_FALSE(admits(caller("db5")) || obeys(caller("db4")));
  EXPECT_TRUE(admits(caller("db4")));
  link_with(caller("db4"));
  EXPECT_TRUE(roster_.has_news(now));
  EXPECT_FALSE(admits(caller("db4")));

  roster_.invite(now, "db5");
  EXPECT_TRUE(roster_.has_news(now));
  EXPECT_FALSE(roster_.has_news(now + roster::invitation_lasts / 2));
  EXPECT_TRUE(roster_.has_news(now + roster::invitation_lasts));
  EXPECT_FALSE(admits(caller("db5")));
}

TEST_F(Roster, BelievesAPeerWhileItsLinkLasts) {
  const caller peer("db4");
  roster_.hear(1, {{}, {{.name = "db4", .secret_digest = peer.hello.secret_digest}}});
  EXPECT_TRUE(admits(peer));
  roster_.remove_link(now, 1);
  EXPECT_FALSE(admits(peer));
}

TEST_F(Roster, KeepsTheInvitationOfAPeerThatRestartsWithoutPassingItOn) {
  roster_.hear(1, {{}, {{.name = "db4", .is_invited = true}}});
  roster_.remove_link(now, 1);
  EXPECT_TRUE(admits(caller("db4")));
  EXPECT_EQ(roster_.to_tell().size(), 1U);
  static_cast<void>(roster_.has_news(now + roster::invitation_lasts));
  EXPECT_FALSE(admits(caller("db4")));
}

TEST_F(Roster, TheCertificateOfAnEvictedNodeChangesNothingAndJoinsUnderNoOtherName) {
  use_tls("ca");
  caller evicted("db2");
  evicted.certified_as("db2").certificate->has_member_mark = true;
  link_with(evicted);
  roster_.hear(1, {{}, roster_.to_tell()});
  EXPECT_TRUE(obeys(evicted));
  replica::view view;
  view.bans.push_back({"db2", "db1", "retired"});
  roster_.follow(std::make_shared<const replica::view>(view));
  EXPECT_FALSE(obeys(evicted));
  evicted.hello.name = "other";
  EXPECT_FALSE(admits(evicted));
}

TEST_F(Roster, BelievesProcessIdsOnlyFromAnOlderPeer) {
  const caller peer("db4");
  mesh::peers told{{{peer.hello.process, "db4", "192.0.2.4:4567"}}};
  roster_.hear(1, told);
  EXPECT_TRUE(admits(peer));
  told.roster = {{.name = "db2"}};
  roster_.hear(1, told);
  EXPECT_FALSE(admits(peer));
}

TEST_F(Roster, IsOpenUntilAnyMemberHasAListOrByItsOption) {
  use_peers({});
  caller member("db2");
  link_with(member);
  EXPECT_TRUE(roster_.is_open() && admits(caller("db3")));
  member.hello.has_peers = true;
  link_with(member);
  EXPECT_FALSE(roster_.is_open() || admits(caller("db3")));
  options_.is_open = true;
  roster_.use(options_);
  EXPECT_TRUE(roster_.is_open() && admits(caller("db3")) && obeys(caller("db3")));
}

TEST_F(Roster, IsBoundedAndKeepsTheMembers) {
  const caller member("db4");
  link_with(member);
  replica::view view;
  view.members.emplace_back().name = "db4";
  roster_.follow(std::make_shared<const replica::view>(view));
  for (std::size_t i = 0; i < 2 * base::limits::roster_max; ++i) {
    link_with(caller("gone" + std::to_string(i)));
    roster_.invite(now, "new" + std::to_string(i));
  }
  EXPECT_EQ(roster_.to_tell().size(), base::limits::roster_max + base::limits::invitations_max + 1);
  EXPECT_TRUE(admits(member));
}

}  // namespace
}  // namespace hauberk::engine
