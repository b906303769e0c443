// One function a point. A file that cannot be read fails its own point; the others go on with what is left.
#include "inspection/examine.hpp"

#include <openssl/x509v3.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <optional>
#include <system_error>

#include "base/format.hpp"
#include "inspection/cards.hpp"
#include "tls/algorithms.hpp"
#include "tls/diagnosis/cause.hpp"
#include "tls/files/material.hpp"
#include "tls/trust/anchors.hpp"
#include "tls/trust/revocation.hpp"
#include "tls/trust/validity.hpp"
#include "tls/trust/verify.hpp"

namespace hauberk::tls {
namespace {

constexpr std::int64_t day = 86400;
constexpr std::int64_t soon_days = 7;             // a revocation list wants a successor
constexpr int security_bits_min = 112;            // what the node itself asks for: RSA 2048, no SHA-1
constexpr std::size_t counted_serial_digits = 4;  // shorter ones were not drawn at random
constexpr std::size_t anchors_shown_max = 8;      // of trust anchors that are no news

bool has(const std::vector<certificate_card>& all, const certificate_card& one) {
  return std::ranges::any_of(
      all, [&](const certificate_card& each) { return each.is.fingerprint == one.is.fingerprint; });
}

/// Those of `names` that this OpenSSL does not take, tried one by one.
template <typename Try>
std::vector<std::string> missing(const std::vector<std::string>& names, Try take) {
  std::vector<std::string> made;
  const ssl_ctx_ptr probe(SSL_CTX_new(TLS_method()));
  for (const std::string& one : names)
    if (probe == nullptr || take(probe.get(), one.c_str()) != 1) made.push_back(one);
  ERR_clear_error();
  return made;
}

class examination {
 public:
  examination(const settings& from, std::string name, std::int64_t now)
      : from_(from), name_(std::move(name)), now_(now) {}

  std::vector<finding> run() {
    if (const auto library = check_library(); !library)
      return {{grade::bad, "start", "an OpenSSL that encrypts", library.error().text, "correct that file"}};
    examine_files();
    examine_material();
    if (!own_.empty()) {
      examine_chain();
      examine_usage();
      examine_name();
      examine_strength();
      examine_life();
      examine_serial();
    }
    examine_lists();
    examine_algorithms();
    examine_start();
    return std::move(all_);
  }

 private:
  void add(finding one) { all_.push_back(std::move(one)); }
  [[nodiscard]] bool is_strict() const { return from_.rules == profile::strict; }
  [[nodiscard]] const std::vector<certificate_card>& in_use() const { return chain_.empty() ? own_ : chain_; }

  // ---- files and key ----

  void examine_files() {
    examine_mode("socket.ssl_cert", from_.cert_file, false);
    if (!is_store_uri(from_.key_file)) examine_mode("socket.ssl_key", from_.key_file, true);
    if (!from_.ca_file.empty()) examine_mode("socket.ssl_ca", from_.ca_file, false);
    if (!from_.password_file.empty()) examine_mode("socket.ssl_password_file", from_.password_file, true);
    if (!from_.crl_file.empty()) examine_mode("socket.ssl_crl", from_.crl_file, false);
  }

  void examine_mode(const char* option, const std::string& path, bool is_secret) {
    const std::string what = std::string(option) + " " + path;
    struct stat about {};
    if (path.empty())
      return add({grade::bad, "file", "a PEM file", "nothing is set", "set it to the path of a PEM file",
                  std::string(option) + " is not set"});
    const std::string file = fmt::format("{} ({})", path, option);
    if (::stat(path.c_str(), &about) != 0) {
      const std::string why = std::generic_category().message(errno);
      return add({grade::bad, "file", what, why, "check the path, and that this user may read it",
                  file + " cannot be opened: " + why});
    }
    const std::string mode = "mode " + octal(about.st_mode);
    if ((about.st_mode & (is_secret ? 0077U : 0002U)) == 0) return add(good("file", what + ", " + mode));
    if (!is_secret)
      return add({grade::warning, "file", what + " that only its owner can write", mode,
                  "run `chmod o-w " + path + "`",
                  "every user can write " + file + ", and so choose whom this node trusts"});
    const bool is_open = (about.st_mode & 0007U) != 0 && path == from_.key_file && !from_.allows_open_key;
    add({is_open ? grade::bad : grade::warning, "file", what + " with mode 0600 or less", mode,
         "run `chmod 600 " + path + "`",
         fmt::format("{} has {}, so {}", file, mode,
                     is_open ? "it is open to all users, and the node does not start"
                             : "its owner is not the only one with access")});
  }

  void examine_material() {
    auto read = read_material(from_, {});
    if (read) {
      read_ = std::move(*read);
      own_ = {card_of(read_->own.get())};
      for (const x509_ptr& one : read_->intermediates) own_.push_back(card_of(one.get()));
      for (const x509_ptr& one : read_->anchors) anchors_.push_back(card_of(one.get()));
      for (const std::string& remark : read_->remarks)
        add({grade::warning, "file", "files that every program reads", remark,
             "correct that block, since other programs may read it differently"});
      return add(good("key", "belongs to the certificate"));
    }
    if (auto cards = inspect_file(from_.cert_file)) own_ = std::move(cards->certificates);
    if (auto cards = inspect_file(from_.ca_file)) anchors_ = std::move(cards->certificates);
    if (from_.ca_file.empty() && !own_.empty()) anchors_ = {own_.front()};
    add({grade::bad, "key", "a certificate, its key and trust anchors", read.error().text,
         "correct that file", "the key and the certificates cannot be loaded: " + read.error().text});
  }

  // ---- the certificate ----

  /// Why there is none for this purpose; else it is in `chain_`.
  [[nodiscard]] std::string find_chain(int purpose, bool is_by_our_rules) {
    const x509_store_ptr store(X509_STORE_new());
    for (const x509_ptr& anchor : read_->anchors) X509_STORE_add_cert(store.get(), anchor.get());
    find_issuers_by_signature(store.get());
    STACK_OF(X509)* untrusted = sk_X509_new_null();
    for (const x509_ptr& each : read_->intermediates) sk_X509_push(untrusted, each.get());
    const std::unique_ptr<X509_STORE_CTX, freer<X509_STORE_CTX_free>> about(X509_STORE_CTX_new());
    std::string trouble = "out of memory";
    if (X509_STORE_CTX_init(about.get(), store.get(), read_->own.get(), untrusted) == 1) {
      X509_VERIFY_PARAM* rules = X509_STORE_CTX_get0_param(about.get());
      X509_VERIFY_PARAM_set_purpose(rules, purpose);
      X509_VERIFY_PARAM_set_depth(rules, chain_depth_max);
      X509_VERIFY_PARAM_set_auth_level(rules, is_by_our_rules ? security_level : 0);
      if (is_by_our_rules)
        X509_VERIFY_PARAM_set_time(rules, now_);
      else
        X509_VERIFY_PARAM_set_flags(rules, X509_V_FLAG_NO_CHECK_TIME);
      if (is_strict()) X509_VERIFY_PARAM_set_flags(rules, X509_V_FLAG_X509_STRICT);
      const std::string anchors =
          anchors_.empty() ? "(none)"
                           : anchors_.front().is.subject + (anchors_.size() > 1 ? " or another" : "");
      trouble = X509_verify_cert(about.get()) == 1
                    ? std::string()
                    : cause_words(about.get(), {.is_own = true, .anchors = anchors});
    }
    if (trouble.empty()) {
      chain_.clear();
      const STACK_OF(X509)* const found = X509_STORE_CTX_get0_chain(about.get());
      for (int i = 0; i < sk_X509_num(found); ++i) chain_.push_back(card_of(sk_X509_value(found, i)));
    }
    sk_X509_free(untrusted);
    ERR_clear_error();
    return trouble;
  }

  // Dates, strength and revocation have points of their own: a chain that only they spoil is one.
  void examine_chain() {
    if (!read_) return;
    std::string trouble;
    for (const int purpose : {X509_PURPOSE_SSL_SERVER, X509_PURPOSE_SSL_CLIENT})
      if (trouble.empty() && !find_chain(purpose, true).empty()) trouble = find_chain(purpose, false);
    const std::string to = read_->shared_pair ? "itself (a shared pair)" : own_.front().is.issuer;
    if (trouble.empty()) return add(good("chain", own_.front().is.subject + " chains to " + to));
    add({grade::bad, "chain", "a certificate that chains to socket.ssl_ca", trouble,
         "correct the certificate or socket.ssl_ca"});
  }

  void examine_usage() {
    const certificate_card& own = own_.front();
    const std::string why = read_ ? objection(read_->own.get(), read_->shared_pair, from_.rules) : "";
    if (!why.empty())
      return add({grade::bad, "usage", "a node's certificate", why,
                  "move its two files away, and make a new one with `hauberk certs --node NAME`",
                  "a node cannot use this certificate: " + why});
    if (read_ && (X509_get_key_usage(read_->own.get()) & (KU_DIGITAL_SIGNATURE | KU_KEY_AGREEMENT)) == 0)
      return add(
          {grade::bad, "usage", "a key usage with digitalSignature, or none at all", "one without it",
           "get a new certificate with that usage",
           "the certificate lacks the key usage digitalSignature, so the node cannot prove that it has "
           "the key"});
    if (own.serves && own.dials)
      return add(good("usage", own.has_usages ? "serverAuth and clientAuth" : "any (no extended key usage)"));
    const char* const got = own.serves  ? "serverAuth alone"
                            : own.dials ? "clientAuth alone"
                                        : "neither of the two";
    add({grade::bad, "usage", "serverAuth and clientAuth, or no extended key usage at all", got,
         "get a new certificate with both usages",
         std::string("a node needs the usages serverAuth and clientAuth, but the certificate has ") + got});
  }

  void examine_name() {
    const certificate& own = own_.front().is;
    const bool by_chain = from_.identity == "ca" || (from_.identity.empty() && read_ && read_->shared_pair);
    if (by_chain)
      return add(good("name", "'" + name_ + "'; the chain alone decides (socket.ssl_identity=ca)"));
    if (is_name_of(own, name_)) return add(good("name", "'" + name_ + "' is in the certificate"));
    const std::string names = own.names.empty() ? "no name" : "'" + base::join(own.names, "', '") + "'";
    add({grade::bad, "name", "node.name '" + name_ + "' in the certificate " + own.subject, names,
         name_advice(own, name_),
         fmt::format("this node is called '{}', but its certificate {} is for {}", name_, own.subject,
                     names)});
  }

  void examine_strength() {
    std::vector<std::string> weak;
    for (const certificate_card& one : in_use()) {
      if (one.security_bits < security_bits_min) weak.push_back(one.is.subject + ": " + one.key);
      const bool is_old = one.signature.find("sha1") != std::string::npos ||
                          one.signature.find("SHA1") != std::string::npos ||
                          one.signature.find("md5") != std::string::npos;
      if (is_old && !one.is_self_signed)  // nobody checks an anchor's own signature
        weak.push_back(one.is.subject + ": " + one.signature);
    }
    if (weak.empty())
      return add(good("strength", own_.front().key + ", signed with " + own_.front().signature));
    add({grade::bad, "strength", "keys of 112 bits of security (RSA 2048, EC 224) and SHA-256 or better",
         base::join(weak, "; "),
         "make a new one with `hauberk certs renew`; it needs at least RSA 2048 or EC 224, and SHA-256",
         "a certificate's key or signature is too weak (" + base::join(weak, "; ") + ")"});
  }

  void examine_life() {
    const certificate_card* first = &in_use().front();
    for (const certificate_card& one : in_use()) {
      const bool is_own = &one == &in_use().front();
      const bool is_anchor = !is_own && has(anchors_, one);
      const char* const kind = is_own ? "certificate " : is_anchor ? "trust anchor " : "CA certificate ";
      finding about = examine_dates(kind + one.is.subject, one.is, now_);
      if (is_anchor && about.how != grade::good)
        about.change = "replace the CA with `hauberk certs rotate-ca begin`";
      add(std::move(about));
      if (one.is.not_after < first->is.not_after) first = &one;
    }
    examine_unused();
    if (first->is.not_after > now_)
      add(good("forecast", "this node can join until " + date_words(first->is.not_after) + ": then " +
                               first->is.subject + " expires, in " + span_words(first->is.not_after - now_)));
  }

  /// What is on file and not in our chain: other members' certificates may need it, or nobody does.
  void examine_unused() {
    std::size_t others = 0;
    for (const auto& [all, option] :
         {std::pair{&own_, "socket.ssl_cert"}, std::pair{&anchors_, "socket.ssl_ca"}}) {
      for (const certificate_card& one : *all) {
        if (has(in_use(), one)) continue;
        const bool is_anchor = all == &anchors_;
        const std::string whose = (is_anchor ? "trust anchor " : "CA certificate ") + one.is.subject;
        finding about = examine_dates(whose, one.is, now_);
        if (about.how != grade::good) {
          about.how = grade::warning;
          about.got += ", and our certificate does not need it";
          about.problem += ", but this node's certificate does not need it";
          about.change = now_ > one.is.not_after ? std::string("take it out of ") + option
                                                 : "renew it if another member has a certificate from it";
        } else if (!is_anchor || ++others > anchors_shown_max) {
          continue;
        }
        add(std::move(about));
      }
    }
    if (others > anchors_shown_max)
      add(good("dates", std::to_string(others - anchors_shown_max) + " more trust anchors are valid"));
  }

  void examine_serial() {
    const certificate_card& own = own_.front();
    if ((read_ && read_->shared_pair) || own.is.serial.size() > counted_serial_digits)
      return add(good("serial", own.is.serial));
    add({grade::warning, "serial", "a serial of its own, drawn at random", own.is.serial,
         "renew it with `hauberk certs renew`, or set socket.ssl_identity=pin:… or list:… in the whole group",
         "the certificate's serial number " + own.is.serial +
             " is not random. If other nodes have the same, none can be revoked without the others"});
  }

  // ---- revocation lists ----

  void examine_lists() {
    if (from_.crl_file.empty())
      return add(good("crl", "no socket.ssl_crl: this node has only the lists that its peers pass on",
                      "to be ready: hauberk certs revoke makes one"));
    const auto lists = lists_in_force();
    if (!lists || lists->empty())
      return add({grade::bad, "crl", "revocation lists",
                  lists ? from_.crl_file + " holds no revocation list" : lists.error().text,
                  "copy the file from the CA again"});
    for (const crl_card& list : *lists) examine_list(list);
    if (read_ && read_->shared_pair) return;
    for (const certificate_card& anchor : anchors_) {
      const bool is_covered = std::ranges::count(*lists, anchor.is.subject, &crl_card::issuer) != 0;
      if (is_covered || !anchor.is_ca) continue;
      add({is_strict() ? grade::bad : grade::warning, "crl", "a list of each trust anchor",
           "none of " + anchor.is.subject, "add that CA's list to " + from_.crl_file,
           "there is no revocation list of the CA " + anchor.is.subject +
               ", so its certificates are not checked for revocation"});
    }
  }

  /// Those that count here, as the node chooses them; what it says of the others is repeated.
  [[nodiscard]] result<std::vector<crl_card>> lists_in_force() {
    if (!read_) {
      auto cards = inspect_file(from_.crl_file);
      if (!cards) return cards.error();
      return std::move(cards->crls);
    }
    const auto repeat = [&](const std::string& line) {
      add({grade::warning, "crl", "lists that count in the whole group", line,
           "check the lists in socket.ssl_crl"});
    };
    const base::logger log([&](base::level, std::string_view line) { repeat(std::string(line)); },
                           base::level::warning);
    const auto on_file = read_revocations(from_, *read_, log);
    if (!on_file) return on_file.error();
    const chosen_lists chosen = choose_lists(*on_file, {}, *read_);
    for (const std::string& one : chosen.remarks) repeat(one);
    std::vector<crl_card> made;
    for (const list_in_force& one : chosen.all) made.push_back(card_of(one.list.get()));
    return made;
  }

  void examine_list(const crl_card& list) {
    const std::string whose = "the list of " + list.issuer, in_full = "the revocation list of " + list.issuer;
    const grade late = is_strict() ? grade::bad : grade::warning;
    if (const auto* found = own_.empty() ? nullptr : find_revoked(list, own_.front()))
      return add({grade::bad, "crl", "a certificate that is not revoked",
                  own_.front().is.subject + " is, since " + date_words(found->when),
                  "get a new one with `hauberk certs renew`",
                  "this node's certificate " + own_.front().is.subject + " was revoked on " +
                      date_words(found->when)});
    if (list.this_update > now_ + clock_tolerance)
      return add({late, "crl", whose + " to be of the past", date_words(list.this_update),
                  "check the clocks here and at the CA",
                  in_full + " has a date in the future, " + date_words(list.this_update)});
    const std::int64_t left = list.next_update - now_;
    if (list.next_update != 0 && left < soon_days * day)
      return add({left < 0 ? late : grade::warning, "crl", whose + " to be fresh",
                  left < 0 ? "out of date for " + span_words(-left) : "out of date in " + span_words(left),
                  "make the next one with `hauberk certs revoke`, without a name",
                  in_full + (left < 0 ? " expired " + span_words(-left) + " ago"
                                      : " expires in " + span_words(left))});
    add(good("crl", whose + " of " + date_words(list.this_update) + " revokes " +
                        std::to_string(list.revoked.size()) +
                        (list.next_update == 0 ? "" : "; the next is due in " + span_words(left))));
  }

  // ---- what is spoken ----

  void examine_algorithms() {
    const auto spoken = read_algorithms(from_, read_ ? key_words(read_->key.get()) : std::string());
    if (!spoken)
      return add({grade::bad, "versions", "versions, ciphers and groups that go together",
                  spoken.error().text, "correct that option"});
    if (spoken->version_min < 13) {
      add({grade::warning, "versions", "TLS 1.3", "TLS " + spoken->versions_text(),
           "in the whole group, remove socket.ssl_min_version, and the TLS 1.2 names in socket.ssl_cipher",
           "the options allow TLS 1.2, which is weaker than TLS 1.3"});
    } else {
      add(good("versions", "TLS 1.3"));
    }
    const std::string here = OpenSSL_version(OPENSSL_VERSION);
    auto lacking = missing(spoken->suites, SSL_CTX_set_ciphersuites);
    const auto lacking_12 = missing(spoken->ciphers, SSL_CTX_set_cipher_list);
    lacking.insert(lacking.end(), lacking_12.begin(), lacking_12.end());
    if (lacking.empty()) {
      add(good("ciphers", base::join(spoken->written, ":")));
    } else {
      add({grade::warning, "ciphers", base::join(spoken->written, ":"),
           here + " lacks the ciphers " + base::join(lacking, ":"),
           "take them out of socket.ssl_cipher in the whole group, or use another OpenSSL here"});
    }
    const auto no_groups = missing(
        spoken->groups, [](SSL_CTX* on, const char* name) { return SSL_CTX_set1_groups_list(on, name); });
    const std::string groups = base::join(spoken->groups, ":"), absent = base::join(no_groups, ":");
    if (no_groups.size() == spoken->groups.size()) {
      add({grade::bad, "groups", groups, here + " has none of them",
           "add P-256 to socket.ssl_groups in the whole group",
           here + " has none of the key exchange groups " + groups});
    } else if (no_groups.empty() || !spoken->groups_written) {
      add(good("groups", groups + (no_groups.empty() ? "" : "; " + here + " does without " + absent)));
    } else {
      add({grade::warning, "groups", groups, here + " lacks the key exchange groups " + absent,
           "take them out of socket.ssl_groups in the whole group, or use another OpenSSL here"});
    }
  }

  void examine_start() {
    const auto loaded = context::load(from_, now_, {});
    const std::string why =
        loaded ? identity_mismatch(*loaded, loaded->own(), name_, "this node") : loaded.error().text;
    if (loaded && why.empty()) return add(good("start", "a node starts with these options"));
    add({grade::bad, "start",
         loaded ? "a certificate by which this node may be a member"
                : "a node that starts with these options",
         why, "correct that, and run this command again", "the node would not start: " + why});
  }

  const settings& from_;
  const std::string name_;
  const std::int64_t now_;
  std::vector<finding> all_;
  std::vector<certificate_card> own_,
      anchors_;                          ///< as far as they can be read; own first, then the intermediates
  std::vector<certificate_card> chain_;  ///< what peers will make of them: own first, the anchor last
  std::optional<material> read_;
};

}  // namespace

finding examine_dates(const std::string& whose, const certificate& of, std::int64_t now) {
  const auto ahead = warnings_before_end(of);
  const std::string expected = whose + " to be valid, and for " + span_words(ahead.back()) + " more";
  const auto fault = [&](grade how, const char* verb, const std::string& got, std::string change) {
    const char* const article = whose.starts_with("the ") ? "" : "the ";
    return finding{how, "dates", expected, got, std::move(change), article + whose + verb + got};
  };
  if (now < of.not_before)
    return fault(grade::bad, " is ",
                 "not valid before " + date_words(of.not_before) + ", in " + span_words(of.not_before - now),
                 "check the clock here (it says " + date_words(now) + "), or wait");
  const std::int64_t left = of.not_after - now;
  if (left <= 0)
    return fault(grade::bad, " ",
                 "expired on " + date_words(of.not_after) + ", " + span_words(-left) + " ago",
                 "renew it with `hauberk certs renew`");
  if (left < ahead.back())
    return fault(
        grade::warning, " ", "expires on " + date_words(of.not_after) + ", in " + span_words(left),
        left < ahead[1] ? "renew it now with `hauberk certs renew`" : "renew it with `hauberk certs renew`");
  return good("dates", whose + " is valid until " + date_words(of.not_after) + ", for " + span_words(left));
}

std::vector<finding> examine(const settings& from, const std::string& name, std::int64_t now) {
  return examination(from, name, now).run();
}

}  // namespace hauberk::tls
