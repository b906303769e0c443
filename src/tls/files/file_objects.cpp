#include "tls/files/file_objects.hpp"

#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/store.h>
#include <openssl/ui.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "tls/files/containers.hpp"
#include "tls/files/pem_blocks.hpp"

namespace hauberk::tls {
namespace {

constexpr std::array<std::string_view, 3> certificate_labels{"CERTIFICATE", "X509 CERTIFICATE",
                                                             "TRUSTED CERTIFICATE"};
constexpr std::array<std::string_view, 2> pkcs7_labels{"PKCS7", "CMS"};
constexpr std::string_view list_label = "X509 CRL";

template <typename Labels>
bool is_one_of(const std::string& label, const Labels& labels) {
  return std::ranges::find(labels, label) != labels.end();
}

std::string on_line(const pem_block& one) { return "line " + std::to_string(one.line) + ": "; }

bool is_der(std::string_view file) { return file.starts_with('\x30'); }

bool rejects_nodes(X509* one) {
  const STACK_OF(ASN1_OBJECT)* all = X509_get0_reject_objects(one);
  for (int i = 0; i < sk_ASN1_OBJECT_num(all); ++i) {
    const int what = OBJ_obj2nid(sk_ASN1_OBJECT_value(all, i));
    if (what == NID_server_auth || what == NID_client_auth || what == NID_anyExtendedKeyUsage) return true;
  }
  return false;
}

/// Adds what is in a block.
template <auto Decode, typename Pointer>
result<void> take(const pem_block& one, const char* kind, std::vector<Pointer>& into) {
  ERR_clear_error();
  Pointer made = decode<Pointer, Decode>(one.der.text);
  const std::string reason = take_openssl_reason();
  if (made == nullptr)
    return error(errc::bad_file, std::string(kind) + " " + std::to_string(into.size() + 1) +
                                     " in the file cannot be read (" + on_line(one) +
                                     (one.fault.empty() ? reason : "the block " + one.fault) +
                                     "): copy the file again");
  into.push_back(std::move(made));
  return {};
}

void take_pkcs7(std::vector<x509_ptr>&& all, found_certificates& into) {
  std::move(all.begin(), all.end(), std::back_inserter(into.all));
  into.has_order = false;
}

result<found_certificates> certificates_in_der(std::string_view file, const std::string& path,
                                               const passphrase_source& passphrase) {
  found_certificates made;
  const auto* at = reinterpret_cast<const unsigned char*>(file.data());
  const auto* const end = at + file.size();
  while (at != end) {
    x509_ptr one(d2i_X509(nullptr, &at, end - at));
    if (one == nullptr) break;
    made.all.push_back(std::move(one));
  }
  ERR_clear_error();
  if (!made.all.empty()) return made;
  take_pkcs7(read_pkcs7(file), made);
  if (!made.all.empty() || !is_pkcs12(file)) return made;
  auto store = read_pkcs12(file, path, passphrase);
  if (!store) return store.error();
  take_pkcs7(std::move(store->certificates), made);
  return made;
}

// ---- keys ----

using sealed_ptr = std::unique_ptr<X509_SIG, freer<X509_SIG_free>>;

/// The old cipher that a key is locked with, where this OpenSSL lacks it; else nothing.
std::string lacking_cipher(const pem_block& one) {
  std::string name, scheme;
  if (const std::size_t at = one.text.text.find("DEK-Info: "); at != std::string::npos) {
    name = one.text.text.substr(at + 10, one.text.text.find_first_of(",\n", at) - at - 10);
  } else if (one.label == "ENCRYPTED PRIVATE KEY") {
    const sealed_ptr sealed = decode<sealed_ptr, d2i_X509_SIG>(one.der.text);
    const X509_ALGOR* how = nullptr;
    if (sealed != nullptr) X509_SIG_get0(sealed.get(), &how, nullptr);
    const int by = how == nullptr ? NID_undef : OBJ_obj2nid(how->algorithm);
    int cipher = NID_undef;
    if (by != NID_pbes2 && EVP_PBE_find(EVP_PBE_TYPE_OUTER, by, &cipher, nullptr, nullptr) == 1 &&
        cipher > 0) {
      name = OBJ_nid2sn(cipher);
      scheme = std::string(" (") + OBJ_nid2ln(by) + ")";
    }
  }
  if (name.empty()) return {};
  const std::unique_ptr<EVP_CIPHER, freer<EVP_CIPHER_free>> here(
      EVP_CIPHER_fetch(nullptr, name.c_str(), nullptr));
  ERR_clear_error();
  return here == nullptr ? name + scheme : std::string();
}

struct question {
  const passphrase_source& source;
  secret_text answer{};
  bool is_asked = false;
};

/// OpenSSL's own answer to a missing callback is to ask on the terminal; ours never does.
int answer_question(char* into, int room, int, void* about) {
  auto* const asked = static_cast<question*>(about);
  if (!std::exchange(asked->is_asked, true) && asked->source.ask) asked->answer = asked->source.ask();
  const std::string& text = asked->answer.text;
  if (text.empty() || static_cast<int>(text.size()) > room) return -1;
  std::copy(text.begin(), text.end(), into);
  return static_cast<int>(text.size());
}

/// "ML-DSA-65" for kinds that this OpenSSL has no name for.
std::string kind_words(const ASN1_OBJECT* kind) {
  std::array<char, 80> text{};
  OBJ_obj2txt(text.data(), text.size(), kind, 0);
  constexpr std::array<std::array<std::string_view, 2>, 3> names{{{"2.16.840.1.101.3.4.3.17", "ML-DSA-44"},
                                                                  {"2.16.840.1.101.3.4.3.18", "ML-DSA-65"},
                                                                  {"2.16.840.1.101.3.4.3.19", "ML-DSA-87"}}};
  for (const auto& [number, name] : names)
    if (number == text.data()) return std::string(name);
  return text.data();
}

/// Of an unlocked key that cannot be read: that its kind is not known here; else nothing.
std::string unknown_kind(std::string_view der) {
  using plain_ptr = std::unique_ptr<PKCS8_PRIV_KEY_INFO, freer<PKCS8_PRIV_KEY_INFO_free>>;
  const plain_ptr plain = decode<plain_ptr, d2i_PKCS8_PRIV_KEY_INFO>(der);
  const ASN1_OBJECT* kind = nullptr;
  if (plain != nullptr) PKCS8_pkey_get0(&kind, nullptr, nullptr, nullptr, plain.get());
  ERR_clear_error();
  if (kind == nullptr) return {};
  return "the private key is of a kind that " + std::string(OpenSSL_version(OPENSSL_VERSION)) +
         " cannot use, " + kind_words(kind) +
         ": have a certificate made with a key on P-256 (hauberk certs makes such)";
}

/// A DER key as a PEM block; no text for what is none.
pem_block block_of(std::string_view der) {
  pem_block made;
  const key_ptr open = decode<key_ptr, d2i_AutoPrivateKey>(der);
  const bool is_sealed = open == nullptr && decode<sealed_ptr, d2i_X509_SIG>(der) != nullptr;
  const bio_ptr into(BIO_new(BIO_s_secmem()));
  if (open != nullptr)
    PEM_write_bio_PKCS8PrivateKey(into.get(), open.get(), nullptr, nullptr, 0, nullptr, nullptr);
  else if (is_sealed)
    PEM_write_bio(into.get(), "ENCRYPTED PRIVATE KEY", "", reinterpret_cast<const unsigned char*>(der.data()),
                  static_cast<long>(der.size()));
  made.text.text = text_in(into.get());
  made.der.text = der;
  made.label = is_sealed ? "ENCRYPTED PRIVATE KEY" : "PRIVATE KEY";
  ERR_clear_error();
  return made;
}

result<found_key> open_key(const pem_block& one, const std::string& path,
                           const passphrase_source& passphrase) {
  const auto wrong = [](const std::string& what) { return error(errc::bad_file, what); };
  if (!one.fault.empty())
    return wrong("the private key cannot be read (" + on_line(one) + "the block " + one.fault +
                 "): copy the file again");
  question about{passphrase};
  const bio_ptr from(BIO_new_mem_buf(one.text.text.data(), static_cast<int>(one.text.text.size())));
  ERR_clear_error();
  found_key made{key_ptr(PEM_read_bio_PrivateKey(from.get(), nullptr, answer_question, &about))};
  const std::string reason = take_openssl_reason();
  if (made.is != nullptr) return made;
  if (const std::string cipher = lacking_cipher(one); !cipher.empty())
    return wrong("the key is locked with an old cipher that this OpenSSL does not have, " + cipher +
                 ": take that lock away with " +
                 conversion("openssl pkey -provider legacy -provider default", path, ".new", passphrase));
  if (about.is_asked) {
    made.by = about.answer.text.empty() ? lock::no_passphrase : lock::wrong_passphrase;
    return made;
  }
  const std::string kind = unknown_kind(one.der.text);
  return wrong(kind.empty() ? "the private key cannot be read (" + reason + "): copy the file again" : kind);
}

/// What a block holds, as one says it; nothing for what is of no interest here.
std::string block_words(const std::string& label) {
  if (is_one_of(label, certificate_labels) || is_one_of(label, pkcs7_labels)) return "a certificate";
  if (label.ends_with("PRIVATE KEY")) return "a private key";
  if (label.ends_with("CERTIFICATE REQUEST")) return "a certificate request";
  if (label.ends_with("PUBLIC KEY")) return "a public key";
  return label == list_label ? "a revocation list" : "";
}

std::string der_words(std::string_view file) {
  using request_ptr = std::unique_ptr<X509_REQ, freer<X509_REQ_free>>;
  if (decode<x509_ptr, d2i_X509>(file) != nullptr || !read_pkcs7(file).empty()) return "a certificate";
  if (decode<crl_ptr, d2i_X509_CRL>(file) != nullptr) return "a revocation list";
  if (decode<request_ptr, d2i_X509_REQ>(file) != nullptr) return "a certificate request";
  if (is_pkcs12(file)) return "PKCS #12 (.p12, .pfx)";
  return block_of(file).text.text.empty() ? "" : "a private key";
}

/// What other programs' files begin with, or have in them.
std::string foreign_words(const std::string& file, const std::string& path) {
  const auto has = [&](std::string_view part) { return file.find(part) != std::string::npos; };
  if (has("BEGIN OPENSSH PRIVATE KEY"))
    return "is an OpenSSH key, which is not for TLS: give the key that the certificate was made with";
  if (has(std::string_view("B\0E\0G\0I\0N", 9)))
    return "is in UTF-16, as PowerShell writes text: save it as ASCII or UTF-8";
  if (file.starts_with("PuTTY-User-Key-File"))
    return "is a PuTTY key, which is not for TLS: give the key that the certificate was made with";
  if (file.starts_with("\xfe\xed\xfe\xed"))
    return "is a Java keystore: convert it with keytool -importkeystore -deststoretype PKCS12 -srckeystore " +
           shell_word(path) + " -destkeystore " + shell_word(path + ".p12") + ", which can be given here";
  if (file.starts_with("LS0tLS1CRUdJTi"))
    return "is PEM in base64 once more, as in a Kubernetes secret: decode it with base64 -d " +
           shell_word(path) + " > " + shell_word(path + ".pem");
  return {};
}

}  // namespace

std::string conversion(const std::string& program, const std::string& path, const std::string& suffix,
                       const passphrase_source& passphrase) {
  return program + (passphrase.file.empty() ? "" : " -passin " + shell_word("file:" + passphrase.file)) +
         " -in " + shell_word(path) + " -out " + shell_word(path + suffix);
}

result<found_certificates> certificates_of(const std::string& file, const std::string& path,
                                           const passphrase_source& passphrase) {
  if (is_der(file)) return certificates_in_der(file, path, passphrase);
  found_certificates made;
  for (const pem_block& one : read_blocks(file)) {
    const bool is_pkcs7 = is_one_of(one.label, pkcs7_labels);
    if (!is_pkcs7 && !is_one_of(one.label, certificate_labels)) continue;
    if (is_pkcs7 && one.fault.empty()) {
      take_pkcs7(read_pkcs7(one.der.text), made);
      continue;
    }
    const auto done = one.label == "TRUSTED CERTIFICATE" ? take<d2i_X509_AUX>(one, "certificate", made.all)
                                                         : take<d2i_X509>(one, "certificate", made.all);
    if (!done) return done.error();
    X509* const last = made.all.back().get();
    if (rejects_nodes(last)) {
      made.all.pop_back();
      made.remarks.push_back(on_line(one) +
                             "the certificate is marked as not to be trusted for TLS, and left out");
    } else {
      X509_trust_clear(last);
    }
  }
  return made;
}

result<std::vector<crl_ptr>> lists_of(const std::string& file) {
  std::vector<crl_ptr> all;
  if (is_der(file)) {
    if (auto one = decode<crl_ptr, d2i_X509_CRL>(file); one != nullptr) all.push_back(std::move(one));
    ERR_clear_error();
    return all;
  }
  for (const pem_block& one : read_blocks(file))
    if (one.label == list_label)
      if (auto done = take<d2i_X509_CRL>(one, "revocation list", all); !done) return done.error();
  return all;
}

result<found_key> key_of(const std::string& file, const std::string& path,
                         const passphrase_source& passphrase) {
  if (is_der(file) && is_pkcs12(file)) {
    auto store = read_pkcs12(file, path, passphrase);
    if (!store) return store.error();
    if (store->key == nullptr)
      return error(errc::bad_file, "is PKCS #12 (.p12, .pfx) without a private key: export it with its key");
    return found_key{std::move(store->key)};
  }
  if (is_der(file)) {
    if (const pem_block one = block_of(file); !one.text.text.empty()) return open_key(one, path, passphrase);
  } else {
    for (const pem_block& one : read_blocks(file))
      if (one.label.ends_with("PRIVATE KEY") && !one.label.starts_with("OPENSSH"))
        return open_key(one, path, passphrase);
  }
  return error(errc::bad_file, words_for_none(file, path, "a private key", "PRIVATE KEY"));
}

std::string words_for_none(const std::string& file, const std::string& path, const std::string& expected,
                           const std::string& label) {
  if (std::string foreign = foreign_words(file, path); !foreign.empty()) return foreign;
  std::vector<std::string> seen;
  if (is_der(file)) seen.push_back(der_words(file));
  ERR_clear_error();
  for (const pem_block& one : read_blocks(file)) {
    seen.push_back(block_words(one.label));
    if (seen.back() == expected)
      return on_line(one) + "the block " + (one.fault.empty() ? "is damaged" : one.fault);
  }
  const auto other = std::ranges::find_if(seen, [](const std::string& what) { return !what.empty(); });
  if (other == seen.end())
    return "is not PEM: expected a block that starts with -----BEGIN " + label + "-----";
  return "holds " + *other + ", expected " + expected +
         (*other == "a certificate request" ? ": have the CA sign it first" : ": are the files swapped?");
}

bool is_store_uri(const std::string& text) {
  const std::size_t end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789+-.");
  return end != 0 && end != text.npos && text[end] == ':' && ::access(text.c_str(), F_OK) != 0;
}

result<found_key> stored_key(const std::string& uri, const passphrase_source& passphrase) {
  const std::string scheme = uri.substr(0, uri.find(':'));
  const std::unique_ptr<OSSL_STORE_LOADER, freer<OSSL_STORE_LOADER_free>> loader(
      OSSL_STORE_LOADER_fetch(nullptr, scheme.c_str(), nullptr));
  ERR_clear_error();
  if (loader == nullptr)
    return error(errc::bad_file, "there is no such file, and no provider of OpenSSL reads '" + scheme +
                                     ":' here: activate one in " + openssl_configuration());
  question about{passphrase};
  const std::unique_ptr<UI_METHOD, freer<UI_destroy_method>> asks(
      UI_UTIL_wrap_read_pem_callback(answer_question, 0));
  const std::unique_ptr<OSSL_STORE_CTX, freer<OSSL_STORE_close>> store(
      OSSL_STORE_open(uri.c_str(), asks.get(), &about, nullptr, nullptr));
  if (store != nullptr) OSSL_STORE_expect(store.get(), OSSL_STORE_INFO_PKEY);
  found_key made;
  while (store != nullptr && made.is == nullptr && OSSL_STORE_eof(store.get()) == 0) {
    const std::unique_ptr<OSSL_STORE_INFO, freer<OSSL_STORE_INFO_free>> one(OSSL_STORE_load(store.get()));
    if (one == nullptr) break;  // a token counts each wrong PIN
    if (OSSL_STORE_INFO_get_type(one.get()) == OSSL_STORE_INFO_PKEY)
      made.is.reset(OSSL_STORE_INFO_get1_PKEY(one.get()));
  }
  const bool has_reason = ERR_peek_error() != 0;
  const std::string reason = take_openssl_reason();
  if (made.is != nullptr) return made;
  if (about.is_asked && about.answer.text.empty()) return found_key{nullptr, lock::no_passphrase};
  return error(errc::bad_file, "OpenSSL finds no private key there" +
                                   (has_reason ? " (" + reason + ")" : "") + ": check the URI" +
                                   (about.is_asked ? ", and the PIN or passphrase" : ""));
}

}  // namespace hauberk::tls
