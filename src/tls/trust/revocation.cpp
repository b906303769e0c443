#include "tls/trust/revocation.hpp"

#include <openssl/x509v3.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "base/assert.hpp"
#include "base/limits.hpp"
#include "tls/trust/validity.hpp"

namespace hauberk::tls {
namespace {

constexpr std::size_t file_lists_max = 256;

struct reading {
  const settings& from;
  const material& read;
  std::int64_t now;
  const base::logger& words;

  [[nodiscard]] std::string line(const std::string& what) const {
    return from.crl_file.empty() ? what : "socket.ssl_crl: " + from.crl_file + ": " + what;
  }
  [[nodiscard]] error wrong(errc why, const std::string& what) const { return {why, line(what)}; }
};

/// The one that did, or nothing; without a known issuer there is nobody to ask, and no error.
result<X509*> signer_of(X509_CRL* list, const reading& about) {
  const std::vector<X509*> candidates = issuers_of(list, about.read);
  if (candidates.empty()) return static_cast<X509*>(nullptr);
  const std::string issuer = name_text(X509_CRL_get_issuer(list));
  for (X509* const one : candidates) {
    const bool is_good = X509_CRL_verify(list, X509_get0_pubkey(one)) == 1;
    ERR_clear_error();
    if (!is_good) continue;
    if ((X509_get_key_usage(one) & KU_CRL_SIGN) == 0)
      return about.wrong(errc::bad_certificate,
                         "the certificate of " + issuer +
                             " in socket.ssl_ca may not sign revocation lists: its key "
                             "usage lacks cRLSign; have the CA's certificate renewed with it");
    return one;
  }
  return about.wrong(errc::bad_certificate,
                     "the revocation list of " + issuer +
                         " is not signed by the certificate of that name in socket.ssl_ca: "
                         "expected the list of that very CA; get it again");
}

result<void> check_dates(const list_in_force& one, const reading& about) {
  const X509_CRL* const list = one.list.get();
  const std::int64_t begin = seconds_of(X509_CRL_get0_lastUpdate(list));
  const ASN1_TIME* until = X509_CRL_get0_nextUpdate(list);
  std::string what = "the revocation list of " + short_name(X509_CRL_get_issuer(list)) +
                     (one.is_on_file ? "" : ", which came from peers (node.state_dir keeps it),");
  if (begin > about.now + clock_tolerance) {
    what += " is from the future, " + date_words(begin) + " (it is " + date_words(about.now) +
            " here): check the clocks";
  } else if (until != nullptr && seconds_of(until) < about.now) {
    what += " is out of date since " + date_words(seconds_of(until)) + ": get a new one";
  } else {
    return {};
  }
  const std::string line = one.is_on_file ? about.line(what) : what;
  if (needs_lists(about.from))
    return error(errc::bad_certificate, line + "; socket.ssl_profile=strict takes no such list");
  about.words(base::level::warning,
              line + "; until then only the certificates on it are refused, and none that was revoked later");
  return {};
}

/// Each anchor that signs for others should have a list.
result<void> check_coverage(const std::vector<list_in_force>& lists, const reading& about) {
  if (about.read.shared_pair || about.from.crl_file.empty()) return {};
  for (const x509_ptr& anchor : about.read.anchors) {
    const X509_NAME* name = X509_get_subject_name(anchor.get());
    const bool is_covered = std::any_of(lists.begin(), lists.end(), [&](const list_in_force& one) {
      return X509_NAME_cmp(X509_CRL_get_issuer(one.list.get()), name) == 0;
    });
    if (is_covered) continue;
    const std::string what =
        "holds no revocation list of our trust anchor " + name_text(name) + ": what it signed is not checked";
    if (about.from.rules == profile::strict)
      return about.wrong(errc::bad_certificate,
                         what + ", and socket.ssl_profile=strict expects that it is: add one");
    about.words(base::level::warning, about.line(what));
  }
  return {};
}

crl_ptr shared(X509_CRL* list) {
  HAUBERK_ASSERT(X509_CRL_up_ref(list) == 1, "a count does not overflow");
  return crl_ptr(list);
}

told_list filed(const signed_list& one, const material& read) {
  auto taken = take_told(der_of(one.list.get()), read);
  told_list made = taken ? std::move(*taken)
                         : told_list{nullptr, describe(one.list.get(), one.signer), taken.error().text};
  made.list = shared(one.list.get());
  made.is.is_on_file = true;
  return made;
}

/// What a node tells and keeps is bounded, and what peers have told it comes first: that is nowhere else
/// here.
void keep_bounds(std::map<std::string, told_list>& all) {
  std::size_t count = 0, bytes = 0;
  for (const bool is_on_file : {false, true}) {
    for (auto& [issuer, one] : all) {
      const std::size_t size = one.is.der.size();
      if (size == 0 || one.is.is_on_file != is_on_file) continue;
      if (count + 1 > base::limits::lists_max || bytes + size > base::limits::lists_bytes_max) {
        one.obstacle = "is beyond what a node tells others: " + std::to_string(base::limits::lists_max) +
                       " lists with " + std::to_string(base::limits::lists_bytes_max) + " bytes";
        one.is.der = {};
        continue;
      }
      ++count;
      bytes += size;
    }
  }
}

}  // namespace

result<std::vector<signed_list>> read_revocations(const settings& from, const material& read,
                                                  const base::logger& words) {
  std::vector<signed_list> kept;
  if (from.crl_file.empty()) return kept;
  const reading about{from, read, 0, words};
  auto file = read_text("socket.ssl_crl", from.crl_file, words);
  if (!file) return file.error();
  auto all = lists_of(*file);
  if (!all) return about.wrong(errc::bad_file, all.error().text);
  if (all->empty())
    return about.wrong(errc::bad_file, words_for_none(*file, from.crl_file, "a revocation list", "X509 CRL"));
  if (all->size() > file_lists_max)
    return about.wrong(errc::bad_file, "more than 256 lists: is it the right file?");
  for (crl_ptr& list : *all) {
    auto signer = signer_of(list.get(), about);
    if (!signer) return signer.error();
    const std::string issuer = name_text(X509_CRL_get_issuer(list.get()));
    if (scope_of(list.get()) == scope::needs_others)
      return about.wrong(errc::bad_file, "a CRL of " + issuer +
                                             " is a delta CRL, an indirect one or one for some reasons only, "
                                             "whose entries would not count: use the CA's full CRL");
    if (scope_of(list.get()) == scope::part)
      words(base::level::warning, about.line("the CRL of " + issuer +
                                             " has an issuing distribution point, so it is in force only at "
                                             "this node: put it into socket.ssl_crl of every node"));
    if (*signer == nullptr)
      words(base::level::warning,
            about.line("the revocation list of " + issuer +
                       " is of no CA in socket.ssl_ca or socket.ssl_cert here: it counts only where a peer's "
                       "chain has that CA, and does not spread: put it into socket.ssl_crl of every node"));
    kept.push_back({std::move(list), *signer});
  }
  return kept;
}

chosen_lists choose_lists(const std::vector<signed_list>& on_file, const std::vector<base::buffer>& told,
                          const material& read) {
  chosen_lists made;
  std::map<std::string, told_list> newest;  // by issuer
  const auto compete = [&](told_list one) {
    const auto [at, is_first] = newest.try_emplace(one.is.id.issuer);
    if (is_first || is_newer(one.is.id, at->second.is.id)) at->second = std::move(one);
  };
  // Of an issuer's lists OpenSSL would prefer an older one that is not out of date to the newest.
  for (const signed_list& one : on_file) {
    if (one.signer == nullptr || scope_of(one.list.get()) != scope::all)
      made.all.push_back({shared(one.list.get())});
    else
      compete(filed(one, read));
  }
  for (const base::buffer& one : told) {
    auto taken = take_told(one, read);
    if (!taken || !taken->obstacle.empty()) continue;
    const auto known = newest.find(taken->is.id.issuer);
    if (known != newest.end() && known->second.is.is_on_file && is_newer(taken->is.id, known->second.is.id))
      made.remarks.push_back("the revocation list of " + known->second.is.issuer + " in it, " +
                             list_words(known->second.is.id) + ", is older than the group's, " +
                             list_words(taken->is.id) + ", which is in force: put that one into the file");
    compete(std::move(*taken));
  }
  keep_bounds(newest);
  for (auto& [issuer, one] : newest) {
    made.all.push_back({std::move(one.list), one.is.is_on_file});
    if (read.shared_pair) continue;
    if (!one.obstacle.empty())
      made.remarks.push_back("the revocation list " + list_words(one.is) +
                             " is in force only at this node: it " + one.obstacle);
    made.known.push_back(std::move(one.is));
  }
  return made;
}

result<void> check_lists(const chosen_lists& chosen, const settings& from, const material& read,
                         std::int64_t now, const base::logger& words) {
  const reading about{from, read, now, words};
  for (const std::string& one : chosen.remarks) words(base::level::warning, about.line(one));
  for (const list_in_force& one : chosen.all)
    if (auto good = check_dates(one, about); !good) return good;
  return check_coverage(chosen.all, about);
}

bool is_forgiven(X509_STORE_CTX* about, bool is_needed) {
  const int code = X509_STORE_CTX_get_error(about);
  if (!is_needed && (code == X509_V_ERR_UNABLE_TO_GET_CRL || code == X509_V_ERR_CRL_HAS_EXPIRED)) return true;
  if (code != X509_V_ERR_CRL_NOT_YET_VALID) return false;
  if (!is_needed) return true;
  const X509_CRL* const list = X509_STORE_CTX_get0_current_crl(about);
  return list != nullptr && seconds_of(X509_CRL_get0_lastUpdate(list)) <= judged_at(about) + clock_tolerance;
}

bool needs_lists(const settings& from) { return from.rules == profile::strict && !from.crl_file.empty(); }

}  // namespace hauberk::tls
