// Certificates, anchors and revocation lists change while the group works: nothing is lost, no view changes,
// bad files change nothing, and who is revoked is out at once.
#include <gmock/gmock.h>

#include <future>

#include "loopback/group_load.hpp"
#include "tls/connection/pipe.hpp"
#include "unit/tls/authority.hpp"

namespace hauberk::test {
namespace {

class GroupReload : public LoadedGroup {};

TEST_F(GroupReload, ANewCertificateIsTakenUpByAllLinksUnderLoad) {
  begin([&](const std::string& name) { return ca_.node(name); });
  const node_files fresh = ca_.node("db1");
  at_[0].install(fresh);
  const auto done = reload(0);
  ASSERT_TRUE(done) << done.error().text;
  EXPECT_TRUE(saw("db2", "db1", fresh)) << words_.said();
  EXPECT_TRUE(saw("db3", "db1", fresh)) << words_.said();
  EXPECT_TRUE(eventually([&] { return (*nodes_[0])->metrics().links_up == 2; }));
  expect_undisturbed();
  EXPECT_EQ((*nodes_[0])->metrics().reloads, 1U);
  EXPECT_TRUE(said("certificates were loaded again, as number 2: certificate CN=db1 (db1), serial"));
}

// All nodes often have the same list of peers. That refusal says nothing about certificates.
TEST_F(GroupReload, ANodeThatDialsItselfLoadsNothing) {
  begin([&](const std::string& name) { return ca_.node(name); });
  at_[0].install(ca_.node("db1"));
  node& db1 = *nodes_[0];
  const std::uint64_t refused = db1->metrics().links_refused;
  ASSERT_TRUE(db1->set_option("gmcast.peers", "127.0.0.1:" + std::to_string(db1->port())));
  ASSERT_TRUE(eventually([&] { return db1->metrics().links_refused > refused; }));
  ASSERT_TRUE(reload(0));  // it waits for a look at the files that has begun
  EXPECT_THAT(words_.said(), testing::Not(testing::HasSubstr("do not trust each other's CA")));
  EXPECT_EQ(db1->metrics().reloads, 1U);
}

// One node after the other, as a runbook has it: in the end every cell of the link matrix has a new
// certificate.
TEST_F(GroupReload, AllCertificatesAreRenewedInTurnUnderLoad) {
  begin([&](const std::string& name) { return ca_.node(name); });
  std::map<std::string, std::string> prints;
  for (std::size_t i = 0; i < 3; ++i) {
    const std::string name = "db" + std::to_string(i + 1);
    const node_files fresh = ca_.node(name);
    prints[name] = print_of(fresh);
    at_[i].install(fresh);
    ASSERT_TRUE(reload(i));
  }
  EXPECT_TRUE(eventually(
      [&] {
        const auto rows = (*nodes_[0])->links();
        return rows.size() == 6 && std::ranges::all_of(rows, [&](const link_row& row) {
                 return row.word == link_row::check::agreed && row.fingerprint == prints[row.to];
               });
      },
      30s))
      << words_.said();
  expect_undisturbed();
}

// One self-signed certificate for all, without an authority: a group like any other, but for the names.
TEST_F(GroupReload, ASharedPairIsAGroupToo) {
  const temp_dir folder;
  const auto made = run("openssl req -new -x509 -nodes -days 30 -subj /CN=all -newkey rsa:2048 -keyout " +
                        folder / "key.pem" + " -out " + folder / "cert.pem");
  ASSERT_EQ(made.status, 0) << made.text;
  const node_files shared{folder / "cert.pem", folder / "key.pem", folder / "cert.pem"};
  begin([&](const std::string&) { return shared; });
  EXPECT_THAT((*nodes_[0])->current_view()->policy, testing::HasSubstr("socket.ssl_identity=ca"));
  for (std::size_t i = 0; i < 3; ++i) ASSERT_TRUE(reload(i));
  const auto stranger = join(options("db4", "pc.wait_prim_timeout=PT2S"));
  EXPECT_FALSE(stranger) << "its certificate is of an authority";
  expect_undisturbed();
}

// Links are made anew once they are 11 s old. So the reloads come at a pace, each with a certificate that
// nobody has seen before: who sees one has a new link. Nightly a thousand of them: HAUBERK_RELOADS.
TEST_F(GroupReload, ReloadsOneAfterTheOtherRenewLinksChangeNoViewAndLoseNothing) {
  constexpr std::chrono::milliseconds pace = 250ms, turn = 16s;
  const char* wanted = std::getenv("HAUBERK_RELOADS");
  const int count = wanted == nullptr ? 66 : std::atoi(wanted);
  begin([&](const std::string& name) { return ca_.node(name); });
  const auto sightings = [&] {
    const std::lock_guard hold(mutex_);
    return seen_.size();
  };
  const std::size_t before = sightings();
  const auto began = clock::now();
  std::array<node_files, 3> last;
  for (int i = 0; i < count; ++i) {
    std::this_thread::sleep_until(began + i * pace);  // the pace: nothing is waited for
    const auto at = static_cast<std::size_t>(i) % 3;
    last[at] = ca_.node("db" + std::to_string(at + 1));
    at_[at].install(last[at]);
    const auto done = reload(at);
    ASSERT_TRUE(done) << done.error().text;
  }
  const auto turns = static_cast<std::size_t>((clock::now() - began) / turn);
  for (std::size_t i = 0; i < 3; ++i)
    for (const std::size_t other : {(i + 1) % 3, (i + 2) % 3})
      EXPECT_TRUE(saw("db" + std::to_string(other + 1), "db" + std::to_string(i + 1), last[i]))
          << words_.said();
  const std::size_t renewed = (sightings() - before) / 2;  // a link is seen by both ends
  std::printf("%d reloads in %.0f s, %zu links made anew\n", count,
              std::chrono::duration<double>(clock::now() - began).count(), renewed);
  EXPECT_GE(renewed, 3 * (turns + 1)) << "three links, each at least every 16 s";
  expect_undisturbed();
  std::uint64_t reloads = 0;
  for (auto& one : nodes_) reloads += (*one)->metrics().reloads;
  EXPECT_EQ(reloads, static_cast<std::uint64_t>(count));
}

/// What a TLS handshake takes of the processors, both sides together, in ms.
double handshake_time(const node_files& one, const node_files& other) {
  const auto load = [](const node_files& of) {
    return tls::context::load(of.settings(), std::time(nullptr), {}).value();
  };
  tls::pipe ends[] = {tls::pipe(load(one), tls::role::client), tls::pipe(load(other), tls::role::server)};
  const auto began = clock::now();
  while (!ends[0].is_ready() || !ends[1].is_ready()) {
    for (std::size_t i = 0; i < 2; ++i) {
      if (!ends[i].is_ready() && !ends[i].handshake()) return 0;
      const auto out = ends[i].output();
      std::ranges::copy(out, ends[1 - i].input_space().begin());
      ends[1 - i].input_filled(out.size());
      ends[i].output_consumed(out.size());
    }
  }
  return std::chrono::duration<double, std::milli>(clock::now() - began).count();
}

/// From a broadcast to its delivery, one after the other, beside the load of the others.
struct timed {
  clock::time_point began, ended;
  [[nodiscard]] double ms() const { return std::chrono::duration<double, std::milli>(ended - began).count(); }
};

/// Whether it was under way in the tenth of a second around this moment.
bool is_around(const timed& one, clock::time_point at) {
  return one.began < at + 50ms && one.ended > at - 50ms;
}

/// The longest around each of these moments, the least of them first.
std::vector<double> worst_around(const std::vector<timed>& all,
                                 const std::vector<clock::time_point>& moments) {
  std::vector<double> worst;
  for (const auto at : moments) {
    double most = 0;
    for (const timed& one : all)
      if (is_around(one, at)) most = std::max(most, one.ms());
    worst.push_back(most);
  }
  std::ranges::sort(worst);
  return worst;
}

/// Broadcasts while all links were made anew, when that was, and when certificates were loaded for it.
struct renewal {
  std::vector<timed> all;
  std::vector<clock::time_point> links, reloads;
};

/// What is seen around new links is compared with all other moments of the same renewal. The handshakes of
/// all three nodes take this one machine's processors, so that much is allowed. Empty = no spike.
std::string spikes_in(const renewal& what, double handshake) {
  std::vector<clock::time_point> moments = what.reloads;
  moments.insert(moments.end(), what.links.begin(), what.links.end());
  std::vector<timed> rest = what.all;
  std::erase_if(rest, [&](const timed& one) {
    return std::ranges::any_of(moments, [&](auto at) { return is_around(one, at); });
  });
  std::vector<clock::time_point> others;
  for (auto at = rest.front().began + 50ms; at < rest.back().ended; at += 100ms) others.push_back(at);
  const std::vector<double> around = worst_around(what.all, moments),
                            at_links = worst_around(what.all, what.links),
                            elsewhere = worst_around(rest, others);
  std::vector<double> each;
  for (const timed& one : what.all) each.push_back(one.ms());
  std::ranges::sort(each);
  const double p99 = each[each.size() * 99 / 100], limit = std::max(5 * p99, 3 * handshake);
  std::printf(
      "p99 %.3f ms, a handshake %.3f; the longest in a tenth of a second: around new links %.3f to %.3f, "
      "around reloads, too, at most %.3f, elsewhere %.3f, in nine of ten %.3f\n",
      p99, handshake, at_links.front(), at_links.back(), around.back(), elsewhere.back(),
      elsewhere[elsewhere.size() * 9 / 10]);
  std::string found;
  if (around.back() > std::max(limit, 3 * elsewhere.back()))
    found += "a spike such as there is none elsewhere; ";
  if (at_links.front() > std::max(limit, elsewhere[elsewhere.size() * 9 / 10]))
    found += "a spike at each new link; ";
  return found;
}

// Whatever else the machine does shows, too, but it does not know when links are made: a spike that they
// cause is there each time that they are made, one of the machine's is not.
TEST_F(GroupReload, NoCommitWaitsLongWhileAllLinksAreMadeAnew) {
  if (is_slow) GTEST_SKIP() << "a sanitizer is what would be measured";
  constexpr int renewals = 3;
  begin([&](const std::string& name) { return ca_.node(name); });
  for (auto& one : nodes_) one->log().make_room(renewals << 20U);  // or it is the test that stops to grow
  std::size_t own = 0;
  const auto renew = [&] {
    renewal made;
    const std::size_t links = words_.times_of("mesh: linked to").size();
    const std::size_t loaded = words_.times_of("certificates were loaded again").size();
    for (const std::size_t i : {0U, 1U, 2U}) at_[i].install(ca_.node("db" + std::to_string(i + 1)));
    std::thread reloading([&] {
      for (const std::size_t i : {0U, 1U, 2U}) EXPECT_TRUE(reload(i));
    });
    const auto last = clock::now() + renewal_patience;
    for (auto looked = clock::now(); clock::now() < last;) {
      const auto began = clock::now();
      nodes_[2]->send("timed");
      ++sent_;
      EXPECT_TRUE(nodes_[2]->log().wait_own(++own));
      made.all.push_back({began, clock::now()});
      if (made.all.back().ended - looked < 250ms) continue;
      looked = made.all.back().ended;
      if (words_.times_of("mesh: linked to").size() >= links + 6) break;  // three links have two ends each
    }
    reloading.join();
    const auto since = [&](const std::string& part, std::size_t before) {
      auto times = words_.times_of(part);
      times.erase(times.begin(), times.begin() + static_cast<std::ptrdiff_t>(before));
      return times;
    };
    made.links = since("mesh: linked to", links);
    made.reloads = since("certificates were loaded again", loaded);
    return made;
  };
  std::string found = "nothing measured";
  for (int i = 0; i < renewals && !found.empty(); ++i) {
    const renewal made = renew();
    ASSERT_GE(made.links.size(), 6U) << words_.said();
    double handshake = 1e9;  // the least of some is what it takes, not what it waits for
    for (int k = 0; k < 10; ++k) handshake = std::min(handshake, handshake_time(at_[0].now, at_[1].now));
    EXPECT_GT(handshake, 0);
    found = spikes_in(made, handshake);
  }
  EXPECT_EQ(found, "") << "in each of " << renewals << " renewals";
  expect_undisturbed();
}

TEST_F(GroupReload, BadFilesChangeNothingAndSayWhy) {
  begin([&](const std::string& name) { return ca_.node(name); });
  const auto refused = [&](const std::string& part) {
    const auto done = reload(0);
    ASSERT_FALSE(done) << part;
    EXPECT_NE(done.error().text.find(part), std::string::npos) << done.error().text;
  };
  files::copy(ca_.node("db1").cert, at_[0].now.cert);
  refused("does not belong to the certificate");
  at_[0].install(ca_.node("db7"));
  refused("this node calls itself \"db1\" but its certificate CN=db7 names \"db7\"");
  at_[0].install(test_ca("late", std::time(nullptr) - 900 * 86400).node("db1"));
  refused("expired on");
  std::filesystem::remove(at_[0].now.cert);
  refused("cannot open the file");
  EXPECT_TRUE(said("certificates were not loaded again, the old ones stay in force: socket.ssl_cert"))
      << words_.said();
  EXPECT_EQ((*nodes_[0])->metrics().reloads_failed, 4U);
  EXPECT_EQ((*nodes_[0])->metrics().reloads, 0U);
  expect_undisturbed();
  for (const auto& [key, value, part] :
       {std::tuple{"socket.ssl_relod", "1", "did you mean 'socket.ssl_reload'"},
        std::tuple{"socket.ssl_reload", "maybe", "expected yes"},
        std::tuple{"gcache.size", "64M", "cannot be changed while the node runs"},
        std::tuple{"socket.ssl_min_version", "1.1", "expected 1.2 or 1.3"},
        std::tuple{"socket.ssl_cipher", "RC4-SHA", "socket.ssl_cipher: \"RC4-SHA\" is not allowed"}}) {
    const auto done = (*nodes_[0])->set_option(key, value);
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().code, errc::bad_option);
    EXPECT_NE(done.error().text.find(part), std::string::npos) << done.error().text;
  }
  EXPECT_TRUE((*nodes_[0])->set_option("socket.ssl_reload", "0"));
}

// A clock that is a little behind the CA's: what could not be loaded is loaded when its time has come, and
// nobody has to ask again.
TEST_F(GroupReload, ACertificateThatIsNotValidYetIsTakenUpWhenItIs) {
  begin([&](const std::string& name) { return ca_.node(name); });
  constexpr std::int64_t early = 300;  // by which certificates begin before they are made
  const temp_dir folder;
  const node_files fresh{folder / "cert.pem", folder / "key.pem", ca_.files().cert};
  const auto made = tls::make_node({.name = "db1", .days = 10}, ca_.files(), {fresh.cert, fresh.key},
                                   std::time(nullptr) + early + 6);
  ASSERT_TRUE(made) << made.error().text;
  at_[0].install(fresh);
  const auto done = reload(0);
  ASSERT_FALSE(done) << "the machine took longer than the certificate's time to come";
  EXPECT_NE(done.error().text.find("is not valid before"), std::string::npos) << done.error().text;
  EXPECT_TRUE(eventually([&] { return (*nodes_[0])->metrics().reloads == 1; }, 30s)) << words_.said();
  EXPECT_TRUE(saw("db2", "db1", fresh)) << words_.said();
  EXPECT_EQ((*nodes_[0])->metrics().reloads_failed, 1U);
  expect_undisturbed();
}

// What was put on file before the watch began is loaded, too.
TEST_F(GroupReload, AWatchThatBeginsLateLoadsWhatHasChanged) {
  begin([&](const std::string& name) { return ca_.node(name); });
  const node_files fresh = ca_.node("db1");
  at_[0].install(fresh);
  ASSERT_TRUE((*nodes_[0])->set_option("socket.ssl_watch", "yes"));
  EXPECT_TRUE(saw("db2", "db1", fresh)) << words_.said();
  expect_undisturbed();
}

TEST_F(GroupReload, ARevokedMembersLiveLinksAreDroppedAtOnce) {
  revoker authority(ca_);
  const std::string list = dir_ / "crl.pem";
  files::copy(authority.list(), list);
  begin([&](const std::string& name) { return ca_.node(name); }, "socket.ssl_crl=" + list);
  authority.revoke(at_[2].now.cert);
  files::copy(authority.list(), list);
  const auto start = clock::now();
  for (const std::size_t i : {0U, 1U}) ASSERT_TRUE(reload(i));
  for (const std::size_t i : {0U, 1U})
    EXPECT_TRUE(eventually([&] { return (*nodes_[i])->metrics().links_up == 1; })) << words_.said();
  EXPECT_LT(clock::now() - start, 5s);
  EXPECT_TRUE(said("dropped a link ")) << words_.said();
  EXPECT_EQ((*nodes_[0])->metrics().links_dropped, 1U);
  EXPECT_TRUE(said("certificate CN=db3 with issuer CN=test-ca was revoked")) << words_.said();
  for (const std::size_t i : {0U, 1U})
    ASSERT_TRUE(nodes_[i]->log().wait_members({"db1", "db2"})) << words_.said();
  ASSERT_TRUE(nodes_[2]->log().wait_not_primary());
  const auto own = reload(2);
  ASSERT_FALSE(own) << "its own certificate is on the list";
  EXPECT_NE(own.error().text.find("was revoked"), std::string::npos) << own.error().text;
  end_load();
  for (const std::size_t i : {0U, 1U}) ASSERT_TRUE(nodes_[i]->log().wait_messages(sent_));
  EXPECT_TRUE(nodes_[0]->log().messages() == nodes_[1]->log().messages());
}

TEST_F(GroupReload, AnAnchorThatIsGoneDropsWhomItVouchedFor) {
  test_ca second("second-ca");
  const std::string both = dir_ / "both.pem";
  ASSERT_EQ(run("cat " + ca_.files().cert + " " + second.files().cert + " > " + both).status, 0);
  begin([&](const std::string& name) {
    node_files made = name == "db3" ? second.node(name) : ca_.node(name);
    made.ca = both;
    return made;
  });
  for (const std::size_t i : {0U, 1U}) files::copy(ca_.files().cert, at_[i].now.ca);
  clock::duration taken{};  // without what the group takes to answer the first: that rests on its timeouts
  const auto expect_dropped = [&](std::size_t by, clock::time_point since) {
    EXPECT_TRUE(eventually([&] { return (*nodes_[by])->metrics().links_up == 1; })) << words_.said();
    taken += clock::now() - since;
  };
  auto began = clock::now();
  auto answer = std::async(std::launch::async, [&] { return reload(0); });
  expect_dropped(0, began);
  const auto done = answer.get();
  ASSERT_FALSE(done) << "db3 is still a member, and cannot do without that anchor";
  EXPECT_NE(done.error().text.find("db3"), std::string::npos) << done.error().text;
  began = clock::now();
  (void)(*nodes_[1])->set_option("socket.ssl_reload", "1", 0ms);
  expect_dropped(1, began);
  EXPECT_LT(taken, 5s);
  for (const std::size_t i : {0U, 1U})
    ASSERT_TRUE(nodes_[i]->log().wait_members({"db1", "db2"})) << words_.said();
  const auto last = reload(0);
  EXPECT_TRUE(last) << last.error().text << words_.said();
  for (const std::size_t i : {0U, 1U})
    EXPECT_TRUE(eventually([&] { return (*nodes_[i])->current_view()->policy_number == 2; }))
        << words_.said();
  end_load();
}

TEST_F(GroupReload, APeersLinksEndWithItsCertificate) {
  const std::int64_t end = std::time(nullptr) + 12;
  test_ca yesterday("test-ca", end - 86400);
  begin([&](const std::string& name) { return yesterday.node(name, name == "db3" ? 1 : 30); });
  EXPECT_TRUE(eventually([&] { return (*nodes_[0])->metrics().peer_certificates_end == end; }));
  EXPECT_EQ((*nodes_[2])->metrics().certificate_ends, end);
  EXPECT_TRUE(said("the certificate of db3, CN=db3, expires in ")) << words_.said();
  for (const std::size_t i : {0U, 1U})
    EXPECT_TRUE(eventually([&] { return (*nodes_[i])->metrics().links_up == 1; })) << words_.said();
  EXPECT_GE(std::time(nullptr), end);
  const auto heard = [&](std::size_t which, expiry_of what, unsigned days) {
    const auto all = nodes_[which]->log().expiries();
    return std::ranges::count_if(all, [&](const expiry& one) {
      return one.what == what && one.days == days && one.not_after == end &&
             (what == expiry_of::quorum || (one.member == "db3" && one.subject == "CN=db3"));
    });
  };
  for (const std::size_t i : {0U, 1U}) {
    EXPECT_EQ(heard(i, expiry_of::peer, 1), 1);
    EXPECT_TRUE(eventually([&] { return heard(i, expiry_of::peer, 0) == 1; })) << words_.said();
  }
  EXPECT_EQ(heard(2, expiry_of::own, 1), 1);
  for (const std::size_t i : {0U, 1U})
    ASSERT_TRUE(nodes_[i]->log().wait_members({"db1", "db2"})) << words_.said();
  EXPECT_TRUE(said("certificate CN=db3 expired on")) << words_.said();
  at_[2].install(yesterday.node("db3", 30));
  ASSERT_TRUE(reload(2));
  for (auto& one : nodes_) EXPECT_TRUE(one->log().wait_members({"db1", "db2", "db3"})) << words_.said();
}

TEST_F(GroupReload, MetricsSayWhenWhichCertificatesEnd) {
  constexpr std::int64_t day = 86400;
  const std::int64_t now = std::time(nullptr) - day;
  test_ca authority("test-ca", now);
  const std::map<std::string, int> days{{"db1", 40}, {"db2", 50}, {"db3", 60}};
  begin([&](const std::string& name) { return authority.node(name, days.at(name)); });
  for (std::size_t i = 0; i < 3; ++i) {
    hauberk::metrics seen;
    EXPECT_TRUE(eventually([&] {
      seen = (*nodes_[i])->metrics();
      return seen.peer_certificates_end == now + (i == 0 ? 50 : 40) * day &&
             seen.quorum_ends == now + 50 * day;
    })) << seen.peer_certificates_end
        << " and " << seen.quorum_ends << ", made at " << now;
    EXPECT_EQ(seen.certificate_ends, now + days.at("db" + std::to_string(i + 1)) * day);
    EXPECT_EQ(seen.anchors_end, now + tls::ca_request().days * day);
  }
  expect_undisturbed();
}

TEST_F(GroupReload, FilesThatAreWatchedAreLoadedWhenTheyChange) {
  begin([&](const std::string& name) { return ca_.node(name); }, "socket.ssl_watch=yes");
  const node_files fresh = ca_.node("db2");
  at_[1].install(fresh);
  EXPECT_TRUE(eventually([&] { return (*nodes_[1])->metrics().reloads > 0; }));
  EXPECT_TRUE(saw("db1", "db2", fresh)) << words_.said();
  EXPECT_EQ((*nodes_[0])->metrics().reloads, 0U);
  ASSERT_TRUE((*nodes_[0])->set_option("socket.ssl_watch", "no"));
  at_[0].install(ca_.node("db1"));
  expect_undisturbed();
  EXPECT_EQ((*nodes_[0])->metrics().reloads, 0U);
}

TEST_F(GroupReload, KeysChangeAllTheTimeUnderLoad) {
  begin([&](const std::string& name) { return ca_.node(name); }, "socket.ssl_rekey=20,1s");
  ASSERT_TRUE(eventually([&] { return sent_ > 20000; }));
  expect_undisturbed();
}

TEST_F(GroupReload, TlsTwelveTakesNewLinksInsteadOfNewKeys) {
  begin([&](const std::string& name) { return ca_.node(name); },
        "socket.ssl_min_version=1.2; socket.ssl_max_version=1.2; socket.ssl_rekey=20");
  const auto links = [&] {
    std::size_t count = 0;
    const std::string text = words_.said();
    for (auto at = text.find("mesh: linked to"); at != std::string::npos;
         at = text.find("mesh: linked to", at + 1))
      ++count;
    return count;
  };
  EXPECT_TRUE(eventually([&] { return links() >= 12; }, renewal_patience)) << words_.said();
  expect_undisturbed();
}

TEST_F(GroupReload, APlaintextGroupHasNothingToLoad) {
  is_plain_ = true;
  auto first = start("db1", "socket.ssl_watch=yes");
  for (const char* key : {"socket.ssl_reload", "socket.ssl_watch"}) {
    const auto done = (*first)->set_option(key, "yes");
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().code, errc::refused) << done.error().text;
  }
  EXPECT_EQ((*first)->reload().error().code, errc::refused);
}

}  // namespace
}  // namespace hauberk::test
