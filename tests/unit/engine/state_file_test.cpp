#include "engine/state_file/state_file.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <functional>
#include <set>
#include <sstream>

#include "base/limits.hpp"
#include "engine/state_file/state_text.hpp"
#include "support/full_disk.hpp"
#include "tls/context.hpp"

namespace {

std::set<ino_t> synced;  // files and folders

}  // namespace

/// In the place of the system's, which it calls.
extern "C" int fsync(int file) {
  struct stat about {};
  if (::fstat(file, &about) == 0) synced.insert(about.st_ino);
  return static_cast<int>(::syscall(SYS_fsync, file));
}

namespace hauberk::engine {
namespace {

void let_go(state_file /*closed here*/) {}

class StateFile : public testing::Test {
 protected:
  StateFile() {
    std::string name = testing::TempDir() + "hauberk-state-XXXXXX";
    folder_ = mkdtemp(name.data());
  }
  ~StateFile() override { std::filesystem::remove_all(folder_); }

  [[nodiscard]] std::string path() const { return folder_ + "/hauberk.state"; }
  [[nodiscard]] result<state_file> open() { return state_file::open(path(), words_); }
  static saved_state state(std::uint64_t view) {
    saved_state made;
    made.known.seats = {seat(0xab, 3), seat(0xaa, 1)};
    made.known.epoch = view + 7;
    made.known.decided = members(view, 2);
    if (view % 2 == 1) {
      made.known.pending = members(view + 1, 3);
      made.known.pending_epoch = view + 5;
      made.known.pending_at = view * 100;
    }
    made.known.messages_upto = view * 100 - 1;
    made.known.departures = {{"gone = 1", view - 1, {id(0xcd), view * 90}},
                             {"b", view, {id(0xce), replica::departure::unbounded}}};
    made.known.line = {{{id(0xa1), 0}, {id(0xa2), view}}, {id(0xcd), view * 100}};
    made.known.rivals = {{id(0xe1), 1}, {id(0xe2), view}};
    if (view % 2 == 0) made.known.given_up = view - 2;
    made.is_safe = view % 3 == 0;
    made.left_at = {id(0xcd), view * 100 + 1};
    made.last_message = view * 100;
    made.applied = view * 99;
    made.anchors = {{std::string(64, 'a'), std::string(64, 'b'), {}},
                    {std::string(64, 'c'), std::string(64, 'd'), {}}};
    if (view % 2 == 0) made.dropped = {made.anchors[1]};
    made.name = "db = 1";
    made.secret = std::string(64, 'e');
    made.roster = {{"db = 2", std::string(64, 'f'), std::string(64, '0'), "", true},
                   {"older", "", "", "fe80::1%eth0"}};
    return made;
  }
  static uuid id(std::uint8_t fill) {
    uuid made;
    made.bytes.fill(fill);
    return made;
  }
  static base::seat_id seat(std::uint8_t fill, std::uint32_t number) { return {id(fill), number}; }
  static replica::view_ptr members(std::uint64_t number, std::size_t count) {
    replica::view made;
    made.history = id(0xcd);
    made.root = id(0xce);
    made.forks = {{id(0xce), 12}, {id(0xcf), 34}};
    made.number = number;
    made.policy.number = number + 3;
    made.policy.text = "a=1\nb= 2%\n";
    if (number % 3 == 0) {
      made.policy.prepared = "a=2\n";
      made.policy.prepared_in = number - 1;
      made.policy.is_trial = number % 2 == 0;
      made.policy.by = "n 1";
    }
    if (number % 2 == 0) made.bans = {{"bad one", "n 1", "it lied"}, {"b", "", ""}};
    for (std::size_t i = 0; i < count; ++i) {
      replica::member one;
      one.seat = seat(static_cast<std::uint8_t>(i), 4);
      one.name = i == 0 ? std::string("a b%\n=\0\xff", 8) : std::string(base::limits::name_bytes_max, '\t');
      one.weight = static_cast<std::uint8_t>(i);
      one.weight_wanted = 200;
      one.catching_up = i == 1;
      made.members.push_back(one);
    }
    return std::make_shared<const replica::view>(std::move(made));
  }
  static replica::view_ptr largest(std::uint64_t number) {
    replica::view made = *members(number, base::limits::members_max);
    const std::string name(base::limits::name_bytes_max, '\t');
    made.bans.assign(base::limits::bans_max,
                     {name, name, std::string(base::limits::ban_text_bytes_max, ' ')});
    made.policy.text = made.policy.prepared = std::string(base::limits::policy_bytes_max, '\n');
    made.policy.by = name;
    return std::make_shared<const replica::view>(std::move(made));
  }
  void scribble(std::streamoff at) {
    std::fstream file(path(), std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(at);
    file << "garbage";
  }

  static constexpr std::streamoff slot_bytes = 768 * 1024;
  std::string folder_, said_;
  const base::logger words_{[this](base::level, std::string_view line) { said_ += std::string(line) + "\n"; },
                            base::level::debug};
};

TEST_F(StateFile, KeepsTheNewest) {
  {
    auto file = open();
    ASSERT_TRUE(file) << file.error().text;
    EXPECT_FALSE(file->found());
    for (std::uint64_t view = 1; view <= 5; ++view) ASSERT_TRUE(file->save(state(view)));
  }
  auto again = open();
  ASSERT_TRUE(again);
  EXPECT_EQ(again->found(), state(5));
  ASSERT_TRUE(again->save(state(6)));
  let_go(std::move(*again));
  said_.clear();
  EXPECT_EQ(open()->found(), state(6));
  EXPECT_EQ(said_, "");
}

TEST_F(StateFile, SaysThatThereWasNone) {
  ASSERT_TRUE(open());
  EXPECT_NE(said_.find(path() + " is new"), std::string::npos) << said_;
}

// What was in it is gone, or is nothing that this version can read: the node starts, says so, and destroys
// nothing.
TEST_F(StateFile, WhatCannotBeReadIsNamedAndKept) {
  struct spoilt {
    const char* words;
    std::function<void()> how;
    bool is_kept;
  };
  const auto write = [&](const std::string& text) {
    std::ofstream(path(), std::ios::binary | std::ios::trunc) << text;
  };
  const std::vector<spoilt> all{
      {"is empty", [&] { write(""); }, false},
      {"is empty", [&] { write(std::string(2 * slot_bytes, '\0')); }, false},
      {"is cut off", [&] { std::filesystem::resize_file(path(), 100); }, true},
      {"has format 5", [&] { write("hauberk state, version 5\nnumber=1\n"); }, true},
      {"is cut off", [&] { write("something else"); }, true},
      {"is damaged", [&] { write(std::string(2 * slot_bytes, '?')); }, true},
  };
  for (const spoilt& each : all) {
    SCOPED_TRACE(each.words);
    ASSERT_TRUE(open()->save(state(2)));
    each.how();
    std::filesystem::remove(path() + ".old");
    const auto size = std::filesystem::file_size(path());
    said_.clear();
    {
      auto file = open();
      ASSERT_TRUE(file) << file.error().text;
      EXPECT_FALSE(file->found());
      EXPECT_NE(said_.find("the state file " + path() + " " + each.words), std::string::npos) << said_;
      EXPECT_FALSE(open()) << "it is locked";
      ASSERT_TRUE(file->save(state(4)));
    }
    EXPECT_EQ(open()->found(), state(4));
    EXPECT_EQ(std::filesystem::exists(path() + ".old"), each.is_kept);
    if (each.is_kept) {
      EXPECT_EQ(std::filesystem::file_size(path() + ".old"), size);
    }
  }
}

TEST_F(StateFile, OnlyTheOlderHalfIsLeftOfOneThatWasCutOff) {
  for (std::uint64_t view = 1; view <= 3; ++view) ASSERT_TRUE(open()->save(state(view)));
  std::filesystem::resize_file(path(), slot_bytes);  // the third save lies in the second slot
  said_.clear();
  EXPECT_EQ(open()->found(), state(2));
  EXPECT_NE(said_.find("is cut off: its older half is used"), std::string::npos) << said_;
}

TEST_F(StateFile, IsLookedAtWhileItsNodeRuns) {
  EXPECT_EQ(state_file::look(path(), "db1").value(), std::nullopt);
  EXPECT_FALSE(std::filesystem::exists(path())) << "who looks makes nothing";
  saved_state kept = state(2);
  kept.known.seats = {seat(0, 4)};
  auto node = open();
  ASSERT_TRUE(node->save(kept));
  EXPECT_EQ(state_file::look(path(), kept.known.decided->members[0].name).value(), kept);
  EXPECT_EQ(state_file::look(path(), kept.known.decided->members[1].name).value(), std::nullopt)
      << "it is not that node's";
  std::filesystem::create_symlink(path(), path() + ".link");
  EXPECT_FALSE(state_file::look(path() + ".link", "db1"));
}

// `state` is that of the seat (0, 4), which its view calls "a b%…"; the other member's name is all tabs.
TEST_F(StateFile, AnotherNodesStateIsSetAside) {
  saved_state kept = state(2);
  kept.known.seats = {seat(0, 4)};
  kept.group = "g";
  const std::string owner = kept.known.decided->members[0].name, other = kept.known.decided->members[1].name;
  for (const std::string& name : {owner, std::string("renamed")}) {
    ASSERT_TRUE(open()->save(kept));
    auto file = open();
    said_.clear();
    const auto past = file->past_of(name, "g", words_);
    ASSERT_TRUE(past);
    EXPECT_EQ(past->known, kept.known) << name;
    EXPECT_EQ(said_, "");
    EXPECT_EQ(file->past_of(name, "h", words_)->known, kept.known);
    EXPECT_NE(said_.find("is of the group g, and this node is of h"), std::string::npos) << said_;
  }
  auto file = open();
  const auto past = file->past_of(other, "g", words_);
  ASSERT_TRUE(past);
  EXPECT_TRUE(past->known.is_empty());
  EXPECT_NE(said_.find("is that of the node " + owner), std::string::npos) << said_;
  EXPECT_TRUE(std::filesystem::exists(path() + ".old"));
  let_go(std::move(*file));
  EXPECT_FALSE(open()->found());
}

TEST_F(StateFile, SaysWhatIsInItsPlace) {
  std::filesystem::create_directory(path());
  const auto wrong = open();
  ASSERT_FALSE(wrong);
  EXPECT_NE(wrong.error().text.find("a folder is in its place"), std::string::npos) << wrong.error().text;
  std::filesystem::remove(path());
  std::filesystem::create_symlink("/dev/null", path());
  const auto linked = open();
  ASSERT_FALSE(linked);
  EXPECT_NE(linked.error().text.find("symbolic link"), std::string::npos) << linked.error().text;
}

TEST_F(StateFile, AWriteThatFailsIsAnErrorAndCostsNothingOlder) {
  auto file = open();
  ASSERT_TRUE(file);
  ASSERT_TRUE(file->save(state(1)));
  for (const std::size_t room : {std::size_t{0}, std::size_t{10}, std::size_t{slot_bytes} + 10}) {
    const test::full_disk full(room);  // both slots come in turn where one can be written
    auto failed = file->save(state(room == 0 ? 2 : 3));
    if (failed) failed = file->save(state(4));
    ASSERT_FALSE(failed) << room;
    EXPECT_EQ(failed.error().code, errc::bad_file);
    EXPECT_NE(failed.error().text.find(path()), std::string::npos) << failed.error().text;
    EXPECT_NE(failed.error().text.find("File too large"), std::string::npos) << failed.error().text;
  }
  let_go(std::move(*file));
  const auto found = open()->found();
  EXPECT_TRUE(found == state(1) || found == state(3));
  EXPECT_TRUE(open()->save(state(5)));
  EXPECT_EQ(open()->found(), state(5));
}

TEST_F(StateFile, WhatALaterVersionAddsIsPassedOver) {
  state_slot kept{7, state(3)};
  std::string text = state_text(kept);
  text.resize(text.rfind("sha256="));
  text += "moon=new and full\n";
  const auto read = parse_state(text + "sha256=" + tls::sha256_hex(text) + "\n");
  ASSERT_TRUE(read);
  EXPECT_EQ(read->number, 7U);
  EXPECT_EQ(read->what, kept.what);
}

// Version 4 as it was first written, without the lines that came later: by a node that was alone and has
// left.
constexpr std::string_view first_of_version_4 =
    "hauberk state, version 4\n"
    "number=3\n"
    "name=db1\n"
    "configured=gcs.fc_policy=throttle%0asocket.ssl=yes%0asocket.ssl_cipher=TLS_AES_128_G"
    "CM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256%0asocket.ssl_compressi"
    "on=none%0asocket.ssl_groups=X25519MLKEM768:X25519:P-256:P-384%0asocket.ssl_identity="
    "name%0asocket.ssl_profile=standard%0asocket.ssl_versions=1.3-1.3%0a\n"
    "seat=a1c7cf55-a48b-4469-8562-8f0d2db6d75c 1\n"
    "epoch=1\n"
    "decided=93a21874-268c-47b7-890f-045ab08ad386 1\n"
    "decided.root=93a21874-268c-47b7-890f-045ab08ad386\n"
    "decided.member=a1c7cf55-a48b-4469-8562-8f0d2db6d75c 1 1 1 0 0 db1\n"
    "decided.policy=1 gcs.fc_policy=throttle%0asocket.ssl=yes%0asocket.ssl_anchors=659414"
    "691c3e6534d76b3206859be9977e083a2c3d8e4236c48e486ca5fa8b95%0asocket.ssl_cipher=TLS_A"
    "ES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256%0asocket.ssl_c"
    "ompression=none%0asocket.ssl_groups=X25519MLKEM768:X25519:P-256:P-384%0asocket.ssl_i"
    "dentity=name%0asocket.ssl_profile=standard%0asocket.ssl_versions=1.3-1.3%0a\n"
    "pending_epoch=0\n"
    "pending_at=0\n"
    "messages_upto=0\n"
    "safe_to_bootstrap=1\n"
    "left_at=93a21874-268c-47b7-890f-045ab08ad386 3\n"
    "last_message=3\n"
    "sha256=c05e2e6b2a57ffd9a711653789d014997eb77e7fd5f0c10427e001d5a863d2bb\n";

TEST_F(StateFile, OpensWhatTheFirstOfThisVersionWrote) {
  std::ofstream(path(), std::ios::binary) << first_of_version_4;
  const auto opened = open();
  ASSERT_TRUE(opened) << opened.error().text;
  ASSERT_TRUE(opened->found()) << said_;
  const saved_state& was = *opened->found();
  EXPECT_EQ(was.name, "db1");
  EXPECT_TRUE(was.is_safe);
  EXPECT_EQ(was.last_message, 3U);
  EXPECT_EQ(was.known.policy().number, 1U);
  EXPECT_NE(was.known.policy().text.find("socket.ssl_anchors=659414691c3e6534"), std::string::npos);
  EXPECT_TRUE(was.anchors.empty() && was.dropped.empty());
}

// By a member of three, of another build: a view is pending that evicts the third, and the policy is the
// second. It has no lines on the group's name and on trust anchors.
constexpr std::string_view beside_a_pending_view =
    "hauberk state, version 4\n"
    "number=9\n"
    "name=db3\n"
    "configured=evs.suspect_timeout=PT5S%0agcs.fc_policy=throttle%0asocket.ssl=yes%0asock"
    "et.ssl_cipher=TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SH"
    "A256%0asocket.ssl_compression=none%0asocket.ssl_groups=X25519MLKEM768:X25519:P-256:P"
    "-384%0asocket.ssl_identity=name%0asocket.ssl_profile=standard%0asocket.ssl_versions="
    "1.3-1.3%0a\n"
    "seat=a54b6981-6b37-46cc-ab39-a713b5a6a32e 1\n"
    "epoch=1\n"
    "decided=e9a7df20-dd9f-465b-a190-9323fe664c29 7\n"
    "decided.root=e9a7df20-dd9f-465b-a190-9323fe664c29\n"
    "decided.member=3b0747f9-9c27-41e2-b4c6-25a72a159290 1 2 2 0 0 db2\n"
    "decided.member=7433afd0-96bf-4d86-9335-d12ef8c84a6d 1 3 3 0 0 db1\n"
    "decided.member=a54b6981-6b37-46cc-ab39-a713b5a6a32e 1 1 1 0 0 db3\n"
    "decided.policy=2 evs.suspect_timeout=PT5S%0agcs.fc_policy=demote%0asocket.ssl=yes%0a"
    "socket.ssl_anchors=4152d5c2ca9d23b4309fe80ac53c7a8aa10aebd4272e21fb463d0e44d4dca3e7%"
    "0asocket.ssl_cipher=TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1"
    "305_SHA256%0asocket.ssl_compression=none%0asocket.ssl_groups=X25519MLKEM768:X25519:P"
    "-256:P-384%0asocket.ssl_identity=name%0asocket.ssl_profile=standard%0asocket.ssl_ver"
    "sions=1.3-1.3%0a\n"
    "pending=e9a7df20-dd9f-465b-a190-9323fe664c29 8\n"
    "pending.root=e9a7df20-dd9f-465b-a190-9323fe664c29\n"
    "pending.member=7433afd0-96bf-4d86-9335-d12ef8c84a6d 1 3 3 0 0 db1\n"
    "pending.member=a54b6981-6b37-46cc-ab39-a713b5a6a32e 1 1 1 0 0 db3\n"
    "pending.policy=2 evs.suspect_timeout=PT5S%0agcs.fc_policy=demote%0asocket.ssl=yes%0a"
    "socket.ssl_anchors=4152d5c2ca9d23b4309fe80ac53c7a8aa10aebd4272e21fb463d0e44d4dca3e7%"
    "0asocket.ssl_cipher=TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1"
    "305_SHA256%0asocket.ssl_compression=none%0asocket.ssl_groups=X25519MLKEM768:X25519:P"
    "-256:P-384%0asocket.ssl_identity=name%0asocket.ssl_profile=standard%0asocket.ssl_ver"
    "sions=1.3-1.3%0a\n"
    "pending.ban=db2 db3 its%20disk%20=%20100%25%20full\n"
    "pending_epoch=1\n"
    "pending_at=10\n"
    "messages_upto=7\n"
    "safe_to_bootstrap=0\n"
    "left_at=00000000-0000-0000-0000-000000000000 0\n"
    "last_message=0\n"
    "sha256=5682d9d3bd066668d5f41bf925dfe5b6b8f6dc7b4b8da169a300c4a897befd08\n";

TEST_F(StateFile, ReadsEveryLineOfAMemberOfAnotherBuild) {
  const auto read = parse_state(beside_a_pending_view);
  ASSERT_TRUE(read);
  const std::string again = state_text(*read);
  std::istringstream lines{std::string(beside_a_pending_view)};
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("sha256=")) {
      EXPECT_NE(again.find(line + "\n"), std::string::npos) << line;
    }
  }
  std::ofstream(path(), std::ios::binary) << beside_a_pending_view;
  const auto opened = open();
  ASSERT_TRUE(opened) << opened.error().text;
  ASSERT_TRUE(opened->found()) << said_;
  EXPECT_EQ(*opened->found(), read->what);
  const replica::view& last = *opened->found()->known.newest();
  EXPECT_EQ(last.members.size(), 2U);
  ASSERT_EQ(last.bans.size(), 1U);
  EXPECT_EQ(last.bans[0].text, "its disk = 100% full");
}

TEST_F(StateFile, IsLockedForLife) {
  auto file = open();
  ASSERT_TRUE(file);
  auto second = open();
  ASSERT_FALSE(second);
  EXPECT_EQ(second.error().code, errc::bad_file);
  EXPECT_NE(second.error().text.find("locked by another process"), std::string::npos);
  state_file moved = std::move(file.value());
  EXPECT_FALSE(open());
}

TEST_F(StateFile, ATornSlotCostsOnlyTheNewest) {
  {
    auto file = open();
    for (std::uint64_t view = 1; view <= 4; ++view) ASSERT_TRUE(file->save(state(view)));
  }
  scribble(40);  // the fourth save lies in the first slot
  EXPECT_EQ(open()->found(), state(3));
  EXPECT_NE(said_.find("its older half is used"), std::string::npos);
  {
    auto file = open();
    ASSERT_TRUE(file->save(state(7)));
  }
  EXPECT_EQ(open()->found(), state(7));
}

TEST_F(StateFile, DamageInBothIsLikeANewNode) {
  {
    auto file = open();
    for (std::uint64_t view = 1; view <= 4; ++view) ASSERT_TRUE(file->save(state(view)));
  }
  scribble(40);
  scribble(slot_bytes + 40);
  auto file = open();
  ASSERT_TRUE(file);
  EXPECT_FALSE(file->found());
  EXPECT_NE(said_.find("ignored"), std::string::npos);
}

TEST_F(StateFile, OutlivesAPowerFailureByName) {
  struct stat file {
  }, folder{};
  for (int i = 0; i < 2; ++i) {  // the second time it is there, and yet may never have been synced
    synced.clear();
    ASSERT_TRUE(open());
    ASSERT_EQ(::stat(path().c_str(), &file), 0);
    ASSERT_EQ(::stat(folder_.c_str(), &folder), 0);
    EXPECT_EQ(synced.contains(file.st_ino), i == 0);
    EXPECT_TRUE(synced.contains(folder.st_ino));
  }
  EXPECT_EQ(said_.find("cannot be synced"), std::string::npos) << said_;
}

TEST_F(StateFile, IsPrivateAndNeverGrows) {
  auto file = open();
  struct stat about {};
  ASSERT_EQ(::stat(path().c_str(), &about), 0);
  EXPECT_EQ(about.st_mode & 0777, 0600U);
  EXPECT_EQ(about.st_size, 2 * slot_bytes);
  for (std::uint64_t view = 1; view <= 100; ++view) ASSERT_TRUE(file->save(state(view)));
  EXPECT_EQ(std::filesystem::file_size(path()), std::uintmax_t{2 * slot_bytes});
}

TEST_F(StateFile, ShortensARosterForWhichTheViewsLeaveNoRoom) {
  saved_state most = state(1);
  most.known.decided = largest(8);
  most.known.pending = largest(9);
  const std::string name(base::limits::name_bytes_max, '\t');
  most.roster.assign(base::limits::roster_max, {name, most.secret, most.secret, name});
  ASSERT_TRUE(open()->save(most));
  const auto again = open();
  ASSERT_TRUE(again && again->found());
  EXPECT_EQ(again->found()->known, most.known);
  EXPECT_LT(again->found()->roster.size(), most.roster.size());
}

TEST_F(StateFile, TakesTheLargestViews) {
  saved_state most = state(1);
  most.known.decided = largest(8);
  most.known.pending = largest(9);
  most.known.departures.assign(
      base::limits::departures_max,
      {std::string(base::limits::name_bytes_max, '\t'), 7, {id(1), replica::departure::unbounded}});
  most.known.rivals.assign(base::limits::rivals_max, {id(2), replica::numbers_end});
  most.anchors.assign(base::limits::anchors_max, most.anchors.front());
  most.dropped = most.anchors;
  {
    auto file = open();
    ASSERT_TRUE(file->save(state(1)));
    ASSERT_TRUE(file->save(most));
    ASSERT_TRUE(file->save(most));
    ASSERT_TRUE(file->save(state(2)));  // shorter than what the slot had
  }
  EXPECT_EQ(open()->found(), state(2));
  scribble(40);
  EXPECT_EQ(open()->found(), most);
}

TEST_F(StateFile, SaysWhatIsWrongWithTheFolder) {
  auto missing = state_file::open(folder_ + "/none/hauberk.state", {});
  ASSERT_FALSE(missing);
  EXPECT_EQ(missing.error().code, errc::bad_file);
  EXPECT_NE(missing.error().text.find("node.state_dir"), std::string::npos);
}

}  // namespace
}  // namespace hauberk::engine
