// A revocation list that counts without being in the file: one rule, `take_told`, for what peers tell, for
// what was kept over a restart, and for what of the file is told to others. It asks more than OpenSSL does:
// a list that is in force at all nodes must shut out whom it revokes, and nobody else.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tls/files/material.hpp"
#include "tls/trust/lists.hpp"

namespace hauberk::tls {

struct told_list {
  crl_ptr list;
  revocation_list is;
  std::string obstacle;  ///< why it counts nowhere but where its file is, in words that follow its name
};

/// The list, if a CA of ours that may sign lists has signed it. Errors: refused, in words that follow "the
/// list ".
[[nodiscard]] result<told_list> take_told(const base::buffer& der, const material& read);

/// The certificates of ours that may have signed `list`, by their subject.
[[nodiscard]] std::vector<X509*> issuers_of(const X509_CRL* list, const material& read);

/// As plain data, without `der`.
[[nodiscard]] revocation_list describe(X509_CRL* list, X509* signer);
[[nodiscard]] base::buffer der_of(const X509_CRL* list);

/// A list that lacks some of its issuer's certificates on purpose says nothing of the others. OpenSSL
/// passes over one that needs other lists: a delta list, an indirect one, or one for some reasons only.
enum class scope { all, part, needs_others };
[[nodiscard]] scope scope_of(const X509_CRL* list);

/// Names a CA: 32 bytes, the same for all its certificates with one name and one key.
[[nodiscard]] std::string issuer_id(const X509* signer);
/// The issuers whose lists `take_told` takes: as in `base::list_id`, each with its name.
[[nodiscard]] std::map<std::string, std::string> list_issuers(const material& read);

}  // namespace hauberk::tls
