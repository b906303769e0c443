// One function for each kind of trouble. All names are a stranger's: escaped, and cut at 255 bytes.
#include "tls/diagnosis/cause.hpp"

#include <openssl/x509v3.h>

#include <algorithm>
#include <array>

#include "tls/context.hpp"
#include "tls/trust/validity.hpp"

namespace hauberk::tls {
namespace {

constexpr int tried_max = 8;  // anchors of one name whose key is tried

struct stack_freer {
  void operator()(STACK_OF(X509) * all) const { sk_X509_pop_free(all, X509_free); }
};
using x509_stack = std::unique_ptr<STACK_OF(X509), stack_freer>;

bool has_signed(X509* ca, X509* one) {
  const bool yes = X509_verify(one, X509_get0_pubkey(ca)) == 1;
  ERR_clear_error();
  return yes;
}

/// What OpenSSL asks for with X509_V_FLAG_X509_STRICT alone.
bool is_of_strict(int code) {
  return code >= X509_V_ERR_PATHLEN_INVALID_FOR_NON_CA && code <= X509_V_ERR_EXTENSIONS_REQUIRE_VERSION_3;
}

class cause {
 public:
  cause(X509_STORE_CTX* about, const scene& in)
      : about_(about),
        in_(in),
        code_(X509_STORE_CTX_get_error(about)),
        depth_(X509_STORE_CTX_get_error_depth(about)),
        at_(X509_STORE_CTX_get_current_cert(about)),
        subject_(at_ == nullptr ? "(none)" : short_name(X509_get_subject_name(at_))),
        issuer_(at_ == nullptr ? "(none)" : short_name(X509_get_issuer_name(at_))),
        is_anchor_(depth_ >= X509_STORE_CTX_get_num_untrusted(about)) {}

  /// The leaf first: what is wrong may be a CA of ours.
  [[nodiscard]] std::string words() const {
    const X509* const leaf = X509_STORE_CTX_get0_cert(about_);
    const bool is_led_in = depth_ > 0 && !in_.is_own && leaf != nullptr;
    return (is_led_in ? "certificate " + short_name(X509_get_subject_name(leaf)) + " cannot be used: " : "") +
           verdict_words();
  }

 private:
  [[nodiscard]] std::string which() const {
    return (depth_ > 0 ? "CA certificate " : "certificate ") + subject_;
  }
  /// The file of the node whose chain it is.
  [[nodiscard]] std::string its_file() const {
    return in_.is_own ? "socket.ssl_cert" : "socket.ssl_cert at that node";
  }
  [[nodiscard]] std::string our_anchors() const {
    return in_.is_own ? "socket.ssl_ca" : "socket.ssl_ca here";
  }
  /// Where the certificate that we stand at lies.
  [[nodiscard]] std::string its_place() const {
    return depth_ == 0 ? "" : " in " + (is_anchor_ ? our_anchors() : its_file());
  }

  // ---- no way to an anchor ----

  [[nodiscard]] std::string no_way_words() const {
    if (at_ == nullptr) return "its issuer is not known";
    if (has_name_of_its_ca(at_)) return std::string(words_name_of_its_ca);
    if (has_wrong_issuer())
      return "the CA certificate " + issuer_ + " after it in " + its_file() +
             " has the right name and another key: put the one there that has signed it";
    const x509_stack named(X509_STORE_CTX_get1_certs(about_, X509_get_issuer_name(at_)));
    bool is_name_known = false;
    for (int i = 0; i < std::min(sk_X509_num(named.get()), tried_max); ++i) {
      X509* const ca = sk_X509_value(named.get(), i);
      if (X509_cmp(ca, at_) == 0) continue;
      if (has_signed(ca, at_)) return unfit_issuer_words(ca);
      is_name_known = true;
    }
    if (is_name_known) return other_key_words();
    if (issuer_ == subject_) return self_signed_words();
    if (is_anchor_)
      return subject_ + " in " + our_anchors() + " is an intermediate CA, and its root " + issuer_ +
             " is not there: put the root into socket.ssl_ca, and the intermediate after each node's own "
             "certificate in socket.ssl_cert";
    return unknown_issuer_words();
  }

  [[nodiscard]] std::string unknown_issuer_words() const {
    const auto is_it = [&](const certificate& one) { return one.subject == issuer_; };
    if (std::ranges::any_of(in_.issuers, is_it))
      return "the intermediate CA " + issuer_ + " did not come with it: append its certificate to " +
             its_file();
    return std::string("the certificate of that CA ") +
           (in_.is_own ? "is neither in socket.ssl_cert nor in socket.ssl_ca"
                       : "did not come with it, and is not in socket.ssl_ca here") +
           ". If it is an intermediate CA, append its certificate to " + its_file() + "; if not, " +
           (in_.is_own ? "give the certificate and the CA file that go together"
                       : "that node's certificate is of another CA: have it made by ours");
  }

  [[nodiscard]] std::string self_signed_words() const {
    if (depth_ > 0)
      return "the root " + subject_ + " is not in " + our_anchors() + ": " +
             (in_.is_own ? "give the certificate and the CA file that go together"
                         : "that node's certificate is of another CA: have it made by ours");
    return std::string("it is self-signed, and is no trust anchor ") + (in_.is_own ? "" : "here") +
           ": have it made by the group's CA, or, in a group without one, give all nodes the same pair";
  }

  /// A CA was made twice under one name; the certificate is of the other one.
  [[nodiscard]] std::string other_key_words() const {
    return "the CA certificate " + issuer_ + " in " + our_anchors() +
           " has the same name and another key, so there are two such CAs: " +
           (in_.is_own
                ? "give the certificate and the CA file that go together"
                : "let one of them sign for all nodes, and have its certificate in socket.ssl_ca everywhere");
  }

  /// The chain has a certificate of the issuer's name, which came along, and the signature is another's.
  [[nodiscard]] bool has_wrong_issuer() const {
    const int above = depth_ + 1;
    return code_ == X509_V_ERR_CERT_SIGNATURE_FAILURE && above < X509_STORE_CTX_get_num_untrusted(about_);
  }

  /// The key is the right one, but the certificate of that CA does not let it count.
  [[nodiscard]] std::string unfit_issuer_words(X509* ca) const {
    const std::string whose = "the CA certificate " + issuer_ + " in " + our_anchors();
    switch (X509_check_issued(ca, at_)) {
      case X509_V_ERR_AKID_SKID_MISMATCH:
        return whose +
               " has the key that signed it, but another key identifier than it names: the CA's certificate "
               "was made anew. Have the node's made anew, too, or keep the CA's former certificate beside "
               "the new one in socket.ssl_ca";
      case X509_V_ERR_AKID_ISSUER_SERIAL_MISMATCH:
        return whose +
               " has the key that signed it, but another serial than it names: the CA's certificate was "
               "renewed. Have the node's made anew, too (with authorityKeyIdentifier=keyid alone), or keep "
               "the CA's former certificate beside the new one in socket.ssl_ca";
      case X509_V_ERR_KEYUSAGE_NO_CERTSIGN:
        return whose +
               " may not sign certificates: its key usage lacks keyCertSign; have it made anew with that";
      case X509_V_OK:
        return our_anchors() + " has two CA certificates of the same name, " + issuer_ +
               ", and the other one was tried: have only one of that name there";
      default:
        return whose + " has signed it, but does not count as its issuer: have both made anew";
    }
  }

  // ---- the other kinds ----

  [[nodiscard]] std::string validity_words() const {
    const std::string today = " (it is " + date_words(judged_at(about_)) + " here)";
    const bool is_ours = in_.is_own || is_anchor_;
    if (code_ == X509_V_ERR_CERT_HAS_EXPIRED)
      return which() + " expired on " + date_words(seconds_of(X509_get0_notAfter(at_))) + today +
             ": renew it" + its_place() + (is_ours ? "" : ", or correct the clock that is wrong");
    return which() + " is not valid before " + date_words(seconds_of(X509_get0_notBefore(at_))) + today +
           ": " +
           (is_ours ? "check the clock, or wait"
                    : "the clocks of the two nodes differ; correct the wrong one");
  }

  [[nodiscard]] std::string list_words() const {
    switch (code_) {
      case X509_V_ERR_CERT_REVOKED:
        return "was revoked by its CA (on a list in force here): have a new one made with a new key";
      case X509_V_ERR_UNABLE_TO_GET_CRL:
        return "was not looked up: socket.ssl_crl here has no list of its issuer, and "
               "socket.ssl_profile=strict "
               "wants one";
      case X509_V_ERR_CRL_HAS_EXPIRED:
      case X509_V_ERR_CRL_NOT_YET_VALID:
        return "cannot be looked up: its issuer's list in socket.ssl_crl here is not in date, and "
               "socket.ssl_profile=strict wants one that is";
      case X509_V_ERR_CRL_SIGNATURE_FAILURE:
      case X509_V_ERR_KEYUSAGE_NO_CRL_SIGN:
      case X509_V_ERR_UNABLE_TO_GET_CRL_ISSUER:
        return "cannot be looked up: its issuer's list in socket.ssl_crl here is not signed by that CA";
      default:
        return {};
    }
  }

  /// Both roles ask for a signature with the key; what a role asks for besides is in the extended key usage.
  [[nodiscard]] std::string purpose_words() const {
    if (depth_ > 0)
      return ": a CA between node and root must not be limited to other uses than serverAuth and clientAuth";
    const std::uint32_t usage = at_ == nullptr ? UINT32_MAX : X509_get_key_usage(at_);
    if ((usage & (KU_DIGITAL_SIGNATURE | KU_KEY_AGREEMENT)) == 0)
      return std::string(": its key usage lacks digitalSignature") +
             ((usage & KU_KEY_ENCIPHERMENT) != 0 ? " (keyEncipherment alone is of the time before TLS 1.3)"
                                                 : "") +
             ", and a node proves by a signature that it has the key: have it made anew with "
             "digitalSignature";
    return ": nodes dial and listen, so its extended key usage must be absent or have serverAuth and "
           "clientAuth";
  }

  [[nodiscard]] std::string unfit_ca_words() const {
    const bool may_sign = at_ == nullptr || (X509_get_key_usage(at_) & KU_KEY_CERT_SIGN) != 0;
    return may_sign ? "its basicConstraints lack CA:TRUE; have the node's certificate made by a CA"
                    : "its key usage lacks keyCertSign; have it made anew with that";
  }

  [[nodiscard]] std::string verdict_words() const {
    const std::string said = std::string(" (") + X509_verify_cert_error_string(code_) + ")";
    if (is_issuer_trouble(code_))
      return which() + " with issuer " + issuer_ + " does not chain to our trust anchor " + in_.anchors +
             said + ": " + no_way_words();
    if (at_ != nullptr && (code_ == X509_V_ERR_CERT_HAS_EXPIRED || code_ == X509_V_ERR_CERT_NOT_YET_VALID))
      return validity_words();
    if (const std::string words = list_words(); !words.empty())
      return which() + " with issuer " + issuer_ + " " + words + said;
    const std::string whose = which() + its_place();
    switch (code_) {
      case X509_V_ERR_INVALID_PURPOSE:
        return whose + " may not be used for this role" + said + purpose_words();
      case X509_V_ERR_EE_KEY_TOO_SMALL:
      case X509_V_ERR_CA_KEY_TOO_SMALL:
        return whose + " has too short a key" + said +
               ": expected RSA of 2048 bits or more, or EC of 224 or more";
      case X509_V_ERR_CA_MD_TOO_WEAK:
        return whose + " is signed with too weak a digest" + said + ": expected SHA-256 or better";
      case X509_V_ERR_INVALID_CA:
        return whose + " may not sign certificates" + said + ": " + unfit_ca_words();
      case X509_V_ERR_PATH_LENGTH_EXCEEDED:
        return whose + " has more CAs below it than it allows" + said +
               ": have it made anew with a larger pathlen, or the node's certificate by a CA above";
      default:
        if (is_of_strict(code_))
          return whose + " does not meet socket.ssl_profile=strict" + said +
                 ": have it made anew (hauberk certs makes such)";
        return whose + " with issuer " + issuer_ + " was refused" + said;
    }
  }

  X509_STORE_CTX* const about_;
  const scene& in_;
  const int code_, depth_;
  X509* const at_;
  const std::string subject_, issuer_;
  const bool is_anchor_;
};

}  // namespace

bool has_name_of_its_ca(X509* one) {
  const bool is_named_so = X509_NAME_cmp(X509_get_subject_name(one), X509_get_issuer_name(one)) == 0;
  return is_named_so && !has_signed(one, one);
}

bool is_issuer_trouble(int code) {
  constexpr std::array<int, 13> codes{
      X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT,       X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY,
      X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE, X509_V_ERR_UNABLE_TO_DECRYPT_CERT_SIGNATURE,
      X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN,       X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT,
      X509_V_ERR_CERT_SIGNATURE_FAILURE,          X509_V_ERR_CERT_UNTRUSTED,
      X509_V_ERR_SUBJECT_ISSUER_MISMATCH,         X509_V_ERR_AKID_SKID_MISMATCH,
      X509_V_ERR_AKID_ISSUER_SERIAL_MISMATCH,     X509_V_ERR_KEYUSAGE_NO_CERTSIGN,
      X509_V_ERR_SIGNATURE_ALGORITHM_MISMATCH};
  return std::find(codes.begin(), codes.end(), code) != codes.end();
}

int code_to_tell(int code) {
  if (is_issuer_trouble(code)) return X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY;  // unknown_ca
  switch (code) {
    case X509_V_ERR_CERT_NOT_YET_VALID:  // certificate_expired is "expired or not currently valid"
      return X509_V_ERR_CERT_HAS_EXPIRED;
    case X509_V_ERR_CRL_HAS_EXPIRED:  // ours, and no fault of the peer's: certificate_unknown
    case X509_V_ERR_CRL_NOT_YET_VALID:
    case X509_V_ERR_CRL_SIGNATURE_FAILURE:
      return X509_V_ERR_UNABLE_TO_GET_CRL;
    default:
      return code;
  }
}

std::string cause_words(X509_STORE_CTX* about, const scene& in) { return cause(about, in).words(); }

}  // namespace hauberk::tls
