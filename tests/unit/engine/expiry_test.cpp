// The forecast: each end is told of 30, 7 and 1 day ahead and once it is there, whoever has the certificate.
#include "engine/certificates/expiry.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace hauberk::engine {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

constexpr std::int64_t day = 86400;
constexpr std::int64_t today = 20000 * day;

/// Of a long life, unless `made.not_before` is set.
tls::certificate ending(std::int64_t at, const std::string& fingerprint, const std::string& serial = "") {
  tls::certificate made;
  made.subject = "CN=" + fingerprint;
  made.issuer = "CN=ca";
  made.fingerprint = fingerprint;
  made.serial = serial.empty() ? fingerprint : serial;
  made.not_after = at;
  return made;
}

replica::view members(const std::vector<std::pair<std::string, std::uint8_t>>& all) {
  replica::view made;
  for (const auto& [name, weight] : all) {
    replica::member one;
    one.name = name;
    one.weight = weight;
    made.members.push_back(one);
  }
  return made;
}

TEST(Expiry, EachStageIsToldOnce) {
  expiry watch;
  watch.set_own("db1", ending(today + 400 * day, "own"));
  watch.add(1, "db2", ending(today + 40 * day, "b"));
  std::vector<std::string> said;
  for (std::int64_t now = today; now < today + 50 * day; now += day / 4)
    for (const auto& one : watch.check(now, nullptr).lines) said.push_back(one.text);
  ASSERT_THAT(said, SizeIs(4));
  EXPECT_THAT(said[0], HasSubstr("the certificate of db2, CN=b, expires in 30 days, on "));
  EXPECT_THAT(said[1], HasSubstr("expires in 7 days"));
  EXPECT_THAT(said[2], HasSubstr("expires in 24 hours,"));
  EXPECT_THAT(said[3], HasSubstr("expired on"));
}

TEST(Expiry, TheApplicationHearsOfEachWithItsDays) {
  expiry watch;
  watch.set_own("db1", ending(today + 5 * day, "own"));
  watch.add(1, "db2", ending(today - 1, "b", "01"));
  watch.add(2, "db3", ending(today + 400 * day, "c", "01"));
  tls::certificate ca = ending(today + 20 * day, "anchor");
  ca.subject = "CN=ca";
  watch.set_anchors({ca});
  const auto all = members({{"db1", 1}, {"db2", 1}, {"db3", 1}});
  std::vector<std::string> heard;
  for (const auto& one : watch.check(today, &all).lines)
    heard.push_back(one.about ? std::to_string(static_cast<int>(one.about->of)) + one.about->member + ' ' +
                                    one.about->shown + ' ' + std::to_string(one.about->days) + ' ' +
                                    std::to_string((one.about->at - today) / day)
                              : "only the log");
  EXPECT_THAT(heard, testing::UnorderedElementsAre("0db1 CN=own 7 5", "1db2 CN=b 0 0", "2 CN=ca 30 20",
                                                   "3  7 5", "only the log"));
}

TEST(Expiry, OurOwnCountsAndANewOneIsNewNews) {
  expiry watch;
  watch.set_own("db1", ending(today + 5 * day, "old"));
  const auto first = watch.check(today, nullptr);
  ASSERT_THAT(first.lines, SizeIs(1));
  EXPECT_THAT(first.lines[0].text, HasSubstr("our own certificate CN=old, expires in 5 days"));
  EXPECT_EQ(first.own, today + 5 * day);
  watch.set_own("db1", ending(today + 20 * day, "new"));
  EXPECT_THAT(watch.check(today, nullptr).lines, SizeIs(1));
  EXPECT_THAT(watch.check(today, nullptr).lines, IsEmpty());
}

TEST(Expiry, TheLinkOfAPeerWhoseCertificateIsOverIsNamedOnce) {
  expiry watch;
  watch.set_own("db1", ending(today + 400 * day, "own"));
  watch.add(7, "db2", ending(today, "b"));
  watch.add(8, "db3", ending(today + 100 * day, "c"));
  EXPECT_THAT(watch.check(today, nullptr).over, IsEmpty()) << "the last second counts";
  const auto over = watch.check(today + 1, nullptr);
  ASSERT_THAT(over.over, SizeIs(1));
  EXPECT_EQ(over.over[0].id, 7U);
  EXPECT_THAT(over.over[0].text, HasSubstr("certificate CN=b expired on"));
  EXPECT_EQ(over.peers, today);
  EXPECT_THAT(watch.check(today + 2, nullptr).over, IsEmpty());
  watch.remove(7);
  EXPECT_EQ(watch.check(today + 3, nullptr).peers, today + 100 * day);
}

TEST(Expiry, TheDayOnWhichTheQuorumIsLost) {
  expiry watch;
  watch.set_own("db1", ending(today + 10 * day, "a"));
  watch.add(1, "db2", ending(today + 20 * day, "b"));
  watch.add(2, "db3", ending(today + 300 * day, "c"));
  const auto even = members({{"db1", 1}, {"db2", 1}, {"db3", 1}});
  const auto found = watch.check(today, &even);
  EXPECT_EQ(found.quorum, today + 20 * day);
  EXPECT_THAT(found.lines.back().text, HasSubstr("the group loses its quorum on"));
  const auto heavy = members({{"db1", 3}, {"db2", 1}, {"db3", 1}, {"db4", 0}});
  EXPECT_EQ(watch.check(today, &heavy).quorum, today + 10 * day);
  const auto safe = members({{"db1", 1}, {"db2", 1}, {"db4", 2}, {"db5", 1}});
  EXPECT_EQ(watch.check(today, &safe).quorum, 0) << "those that are not known are taken to stay";
}

TEST(Expiry, CertificatesOfOneSerialCannotBeRevokedAlone) {
  expiry watch;
  watch.set_own("db1", ending(today + 400 * day, "a", "01"));
  watch.add(1, "db2", ending(today + 400 * day, "b", "01"));
  watch.add(2, "db3", ending(today + 400 * day, "c", "01"));
  watch.add(3, "db1", ending(today + 400 * day, "a", "01"));  // a second link is no second certificate
  const auto found = watch.check(today, nullptr);
  ASSERT_THAT(found.lines, SizeIs(1));
  EXPECT_THAT(
      found.lines[0].text,
      HasSubstr("the certificates of db1 and db2 have the same serial, 01 of CN=ca: neither can be revoked"));
  EXPECT_THAT(watch.check(today, nullptr).lines, IsEmpty());
}

TEST(Expiry, APlaintextGroupHasNothingToTell) {
  expiry watch;
  EXPECT_THAT(watch.check(today, nullptr).lines, IsEmpty());
}

TEST(Expiry, TheAnchorThatSignedCountsToo) {
  expiry watch;
  watch.set_own("db1", ending(today + 400 * day, "own"));
  watch.add(1, "db2", ending(today + 400 * day, "b"));
  tls::certificate ca = ending(today + 40 * day, "anchor"), unused = ending(today + 2 * day, "old");
  ca.subject = "CN=ca";
  unused.subject = "CN=old-ca";
  watch.set_anchors({unused, ca});
  const replica::view all = members({{"db1", 1}, {"db2", 1}});
  auto found = watch.check(today, &all);
  EXPECT_THAT(found.lines, IsEmpty());
  EXPECT_EQ(found.anchors, today + 40 * day);
  EXPECT_EQ(found.quorum, today + 40 * day) << "by then no certificate chains to anything";
  found = watch.check(today + 15 * day, &all);
  ASSERT_THAT(found.lines, SizeIs(2));
  EXPECT_THAT(found.lines[0].text, HasSubstr("the trust anchor CN=ca in socket.ssl_ca expires in 25 days"));
  EXPECT_THAT(found.lines[1].text, HasSubstr("loses its quorum"));
  EXPECT_THAT(watch.check(today + 41 * day, nullptr).lines[0].text,
              HasSubstr("CN=ca in socket.ssl_ca expired on"));
  tls::certificate next = ca;  // the same name, made anew: what the old one signed goes on to be good
  next.fingerprint = "next";
  next.not_after = today + 4000 * day;
  watch.set_anchors({unused, ca, next});
  EXPECT_THAT(watch.check(today + 41 * day, &all).lines, IsEmpty());
  EXPECT_EQ(watch.check(today, &all).anchors, today + 4000 * day);
}

tls::certificate authority(const std::string& name, std::int64_t end, const std::string& issuer) {
  tls::certificate made = ending(end, name);
  made.issuer = "CN=" + issuer;
  return made;
}

TEST(Expiry, IntermediatesAndTheAnchorBehindThemCount) {
  const tls::certificate root = authority("root", today + 60 * day, "root"),
                         east = authority("east", today + 40 * day, "root"),
                         west = authority("west", today + 50 * day, "root");
  tls::certificate own = ending(today + 400 * day, "own"), peer = ending(today + 400 * day, "b");
  own.issuer = "CN=east";
  own.issuers = {east};
  peer.issuer = "CN=west";
  peer.issuers = {west};
  expiry watch;
  watch.set_own("db1", own);
  watch.add(1, "db2", peer);
  watch.set_anchors({root});
  const replica::view all = members({{"db1", 1}, {"db2", 1}});
  auto found = watch.check(today, &all);
  EXPECT_THAT(found.lines, IsEmpty());
  EXPECT_EQ(found.anchors, east.not_after);
  EXPECT_EQ(found.quorum, east.not_after);
  found = watch.check(today + 15 * day, &all);
  ASSERT_THAT(found.lines, SizeIs(2));
  EXPECT_THAT(found.lines[0].text, HasSubstr("the intermediate CA CN=east expires in 25 days"));
  EXPECT_EQ(found.lines[0].about->of, expiry::subject::anchor);
  EXPECT_THAT(found.lines[1].text, HasSubstr("loses its quorum"));
  found = watch.check(today + 31 * day, &all);
  ASSERT_THAT(found.lines, SizeIs(2));
  EXPECT_THAT(found.lines[0].text, HasSubstr("the trust anchor CN=root in socket.ssl_ca expires in 29 days"));
  EXPECT_THAT(found.lines[1].text, HasSubstr("the intermediate CA CN=west expires in 19 days"));
}

// As step-ca makes them: for a day, renewed when a third of it is left.
TEST(Expiry, RenewalInTimeIsNoNewsHoweverShortTheLife) {
  constexpr std::int64_t hour = 3600;
  expiry watch;
  const replica::view all = members({{"db1", 1}, {"db2", 1}});
  const auto renew = [&](std::int64_t now) {
    for (const char* name : {"db1", "db2"}) {
      tls::certificate made = ending(now + day, name + std::to_string(now));
      made.not_before = now;
      if (name == std::string("db1"))
        watch.set_own(name, made);
      else
        watch.add(1, name, made);
    }
  };
  std::int64_t now = today;
  for (; now < today + 10 * day; now += hour / 2) {
    if ((now - today) % (16 * hour) == 0) renew(now);
    EXPECT_THAT(watch.check(now, &all).lines, IsEmpty()) << (now - today) / hour;
  }
  for (int round = 0; round < 2; ++round) {  // the service is down, twice
    renew(now);
    std::vector<std::string> heard;
    for (const std::int64_t end = now + day; now <= end + 60; now += 60)
      for (const auto& one : watch.check(now, &all).lines)
        if (one.about->of != expiry::subject::peer)
          heard.push_back(std::to_string(static_cast<int>(one.about->of)) + ' ' +
                          std::to_string(one.about->days) + ' ' + std::to_string((end - now) / 60) +
                          (one.at == base::level::error ? " error" : ""));
    EXPECT_THAT(heard, testing::ElementsAre("0 1 360", "3 1 360", "0 1 144", "3 1 144", "0 1 72 error",
                                            "3 1 72", "0 0 -1 error", "3 0 -1"));
  }
}

}  // namespace
}  // namespace hauberk::engine
