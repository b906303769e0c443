// A revocation list on any bytes, as a peer may tell one: as it is, and signed by a CA of ours, so that what
// lies behind the signature is reached, too. What is taken can be told on and shut nobody out but by serial.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <memory>
#include <optional>
#include <random>
#include <string>

#include "authority/signing.hpp"
#include "tls/context.hpp"
#include "tls/trust/lists.hpp"
#include "tls/trust/told_list.hpp"

namespace {

namespace tls = hauberk::tls;
namespace fs = std::filesystem;
using hauberk::base::buffer;

void require(bool condition) {
  if (!condition) std::abort();
}

struct authority {
  std::int64_t now = static_cast<std::int64_t>(std::time(nullptr));
  tls::signer by;
  std::optional<tls::context> ours;

  authority() {
    const fs::path dir =
        fs::temp_directory_path() / ("hauberk-fuzz-" + std::to_string(std::random_device()()));
    fs::create_directories(dir);
    const tls::pair_files ca{(dir / "ca.pem").string(), (dir / "ca-key.pem").string()};
    const tls::pair_files own{(dir / "own.pem").string(), (dir / "own-key.pem").string()};
    require(tls::make_ca({.name = "fuzz-ca"}, ca, now).has_value());
    require(tls::make_node({.name = "db1"}, ca, own, now).has_value());
    tls::settings from;
    from.cert_file = own.cert;
    from.key_file = own.key;
    from.ca_file = ca.cert;
    ours = tls::context::load(from, now, {}).value();
    by = tls::read_signer(ca, now).value();
    fs::remove_all(dir);
  }
};

void judge(const authority& of, const buffer& der) {
  const auto one = of.ours->judge_list(der, of.now);
  if (!one) return require(!one.error().text.empty() && one.error().text.find('\n') == std::string::npos);
  require(one->may_be_told() && one->id.issuer.size() == 32 && one->id.number.size() <= 20);
  require(tls::list_words(*one).find('\n') == std::string::npos);
  const tls::context with = of.ours->with_lists({one->der});
  require(with.judge_list(one->der, of.now).has_value() && with.policy_text() == of.ours->policy_text());
  (void)with.is_revoked(with.own());
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const authority of;
  judge(of, buffer::copy(std::string_view(reinterpret_cast<const char*>(data), size)));
  const unsigned char* at = data;
  const tls::crl_ptr list(d2i_X509_CRL(nullptr, &at, static_cast<long>(size)));
  if (!list) return 0;
  X509_CRL_set_issuer_name(list.get(), X509_get_subject_name(of.by.certificate.get()));
  // The corpus is of some day, and of other authorities.
  if (data[size - 1] % 4 != 0) {
    const std::unique_ptr<ASN1_TIME, tls::freer<ASN1_TIME_free>> today(ASN1_TIME_set(nullptr, of.now));
    X509_CRL_set1_lastUpdate(list.get(), today.get());
    X509_CRL_set1_nextUpdate(list.get(), today.get());
  }
  const int key = X509_CRL_get_ext_by_NID(list.get(), NID_authority_key_identifier, -1);
  if (key >= 0 && data[size - 1] % 3 != 0) X509_EXTENSION_free(X509_CRL_delete_ext(list.get(), key));
  if (X509_CRL_sign(list.get(), of.by.key.get(), EVP_sha256()) > 0) judge(of, tls::der_of(list.get()));
  ERR_clear_error();
  return 0;
}
