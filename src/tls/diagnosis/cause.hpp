// Why the chain of a certificate was refused, in one sentence: what is wrong, in whose files, and the next
// step. It is made of OpenSSL's verdict, the chain as it was shown, the anchors in the store, and the clock
// here.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tls/context.hpp"
#include "tls/openssl.hpp"

namespace hauberk::tls {

/// What the sentence is made of beside the verdict.
struct scene {
  bool is_own = false;                    ///< our own chain, looked at before anybody else sees it
  std::string anchors;                    ///< what the chain should lead to
  std::vector<certificate> issuers = {};  ///< the intermediate CAs that our own certificate came with
};

/// For the error and the certificate that `about` stands at.
[[nodiscard]] std::string cause_words(X509_STORE_CTX* about, const scene& in);

/// True for a certificate that has the name of the CA that signed it, and so seems to have signed itself;
/// what to say of it.
[[nodiscard]] bool has_name_of_its_ca(X509* one);
inline constexpr std::string_view words_name_of_its_ca =
    "it has the name of its CA, and is taken for one that has signed itself: have it made with another "
    "subject "
    "than the CA's";

/// True when there is no way from the chain to an anchor.
[[nodiscard]] bool is_issuer_trouble(int code);

/// The verdict by which OpenSSL sends the peer the alert that means this cause. The peer has nothing else to
/// go by, and OpenSSL's own choice is about another one now and then.
[[nodiscard]] int code_to_tell(int code);

}  // namespace hauberk::tls
