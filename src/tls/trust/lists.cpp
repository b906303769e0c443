#include "tls/trust/lists.hpp"

#include <openssl/bn.h>
#include <sys/stat.h>

#include "base/limits.hpp"
#include "tls/files/pem_blocks.hpp"
#include "tls/files/pem_file.hpp"
#include "tls/trust/told_list.hpp"
#include "tls/trust/validity.hpp"

namespace hauberk::tls {
namespace {

std::string decimal(const std::string& number) {
  if (number.size() > base::limits::list_number_bytes_max)
    return "(of " + std::to_string(number.size()) + " bytes)";
  BIGNUM* value = BN_bin2bn(reinterpret_cast<const unsigned char*>(number.data()),
                            static_cast<int>(number.size()), nullptr);
  char* digits = value == nullptr ? nullptr : BN_bn2dec(value);
  std::string made = digits == nullptr ? "?" : digits;
  OPENSSL_free(digits);
  BN_free(value);
  return made;
}

}  // namespace

const revocation_list* find_list(const std::vector<revocation_list>& all, const std::string& issuer) {
  for (const revocation_list& one : all)
    if (one.id.issuer == issuer) return &one;
  return nullptr;
}

std::string list_words(const base::list_id& of) {
  return of.number.empty() ? "of " + date_words(of.this_update) : "number " + decimal(of.number);
}

std::string list_words(const revocation_list& of) {
  return list_words(of.id) + " of " + of.issuer + " (" + date_words(of.id.this_update) + ", revokes " +
         std::to_string(of.revoked) + ")";
}

std::string pem_of(const std::vector<revocation_list>& all) {
  std::string text;
  for (const revocation_list& one : all) {
    if (!one.may_be_told()) continue;
    const auto list = decode<crl_ptr, d2i_X509_CRL>(one.der.text());
    if (list != nullptr) text += pem_of(list.get());
  }
  ERR_clear_error();
  return text;
}

result<std::vector<base::buffer>> load_lists(const std::string& path, const base::logger& words) {
  std::vector<base::buffer> made;
  struct stat about {};
  if (::stat(path.c_str(), &about) != 0 && errno == ENOENT) return made;
  const auto text = read_text(path);
  if (!text) return text.error();
  for (const pem_block& one : read_blocks(*text)) {
    const auto read = lists_of(one.text.text);
    if (read && !read->empty())
      made.push_back(der_of(read->front().get()));
    else
      words(base::level::warning, path + ": a revocation list in it cannot be read and is left out: " +
                                      (one.fault.empty() ? "it is damaged" : "the block " + one.fault));
  }
  return made;
}

result<void> save_lists(const std::string& path, const std::vector<revocation_list>& all) {
  return replace_file(path, pem_of(all), 0644);
}

}  // namespace hauberk::tls
