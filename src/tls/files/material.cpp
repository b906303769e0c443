#include "tls/files/material.hpp"

#include <openssl/pem.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <iterator>
#include <string>
#include <system_error>

#include "tls/trust/anchors.hpp"

namespace hauberk::tls {
namespace {

constexpr std::size_t certificates_max = 4096;

struct source {
  const char* option;
  const std::string& path;

  [[nodiscard]] error wrong(const std::string& what, errc why = errc::bad_file) const {
    return {why, std::string(option) + ": " + path + ": " + what};
  }
};

enum class guard { open, warned, closed };

/// Who else may read a secret: anybody is too many for a key, a group is worth a word.
result<void> check_mode(const source& from, mode_t mode_bits, guard how, const base::logger& words) {
  if (how == guard::open) return {};
  const std::string mode = "mode " + octal(mode_bits);
  if ((mode_bits & 0007U) != 0 && how == guard::closed) {
    return from.wrong("the private key is open to all users of this machine (" + mode +
                      "): run chmod 600 on it");
  }
  if ((mode_bits & 0077U) != 0) {
    words(base::level::warning, std::string(from.option) + ": " + from.path +
                                    ": other users can read this secret (" + mode +
                                    "): better run chmod 600 on it");
  }
  return {};
}

result<secret_text> read_file(const source& from, guard how, const base::logger& words) {
  if (from.path.empty())
    return error(errc::bad_option, std::string(from.option) + ": no file given: set it to a PEM file");
  auto read = read_whole(from.path);
  if (!read) return from.wrong(read.error().text);
  if (auto good = check_mode(from, read->mode, how, words); !good) return good.error();
  if (read->is.text.empty()) return from.wrong("the file is empty");
  return std::move(read->is);
}

result<found_certificates> read_certificates(const source& from, const passphrase_source& passphrase,
                                             const base::logger& words, material& into) {
  auto file = read_file(from, guard::open, words);
  if (!file) return file.error();
  auto found = certificates_of(file->text, from.path, passphrase);
  if (!found) return from.wrong(found.error().text);
  if (found->all.empty())
    return from.wrong(words_for_none(file->text, from.path, "a certificate", "CERTIFICATE"));
  if (found->all.size() >= certificates_max)
    return from.wrong("more than 4096 certificates: is it the right file?");
  for (const std::string& remark : found->remarks)
    words(base::level::warning, into.remarks.emplace_back(from.wrong(remark).text));
  return found;
}

/// First line of the file, without its end.
result<secret_text> read_password(const settings& from, const base::logger& words) {
  const source where{"socket.ssl_password_file", from.password_file};
  auto file = read_file(where, guard::warned, words);
  if (!file) return file.error();
  secret_text line(file->text.substr(0, file->text.find('\n')));
  if (!line.text.empty() && line.text.back() == '\r') line.text.pop_back();
  if (line.text.empty())
    return where.wrong("the first line is empty: expected the passphrase of socket.ssl_key");
  if (line.text.size() >= PEM_BUFSIZE) return where.wrong("the first line is longer than 1023 bytes");
  return line;
}

/// The host's answer; whatever goes wrong with it, it is none.
secret_text ask_host(const settings& from) {
  try {
    return from.passphrase ? secret_text(from.passphrase(from.key_file)) : secret_text();
  } catch (...) {
    return {};
  }
}

result<key_ptr> read_stored_key(const source& where, guard how, const passphrase_source& passphrase,
                                const base::logger& words) {
  if (where.path.find("pin-value=") != std::string::npos)
    return error(
        errc::bad_option,
        "socket.ssl_key: the URI has a pin-value, which logs and status would show: put the PIN into "
        "socket.ssl_password_file");
  if (where.path.starts_with("file:")) {
    const std::size_t host = where.path.starts_with("file://") ? 7 : 5;
    struct stat about {};
    if (::stat(where.path.substr(std::min(where.path.find('/', host), where.path.size())).c_str(), &about) !=
        0)
      return where.wrong(std::generic_category().message(errno) + ": check the path");
    if (auto good = check_mode(where, about.st_mode, how, words); !good) return good.error();
  }
  auto key = stored_key(where.path, passphrase);
  if (!key) return where.wrong(key.error().text);
  if (key->is == nullptr)
    return where.wrong("the key needs a PIN or passphrase: put it into socket.ssl_password_file");
  return std::move(key->is);
}

result<key_ptr> read_key(const settings& from, const passphrase_source& passphrase,
                         const base::logger& words) {
  const source where{"socket.ssl_key", from.key_file};
  const guard how = from.allows_open_key ? guard::warned : guard::closed;
  if (is_store_uri(from.key_file)) return read_stored_key(where, how, passphrase, words);
  auto file = read_file(where, how, words);
  if (!file) return file.error();
  auto key = key_of(file->text, from.key_file, passphrase);
  if (!key) return where.wrong(key.error().text);
  if (key->is != nullptr) return std::move(key->is);
  if (key->by == lock::no_passphrase) {
    return where.wrong(
        from.passphrase ? "the key is encrypted and the host's passphrase function gave nothing"
                        : "the key is encrypted and no passphrase is given: set socket.ssl_password_file, or "
                          "remove the passphrase with openssl pkey");
  }
  if (from.password_file.empty())
    return where.wrong("the passphrase that the host's function gave does not open this key");
  return where.wrong("the passphrase in socket.ssl_password_file (" + from.password_file +
                     ") does not open this key");
}

auto belongs_to(const EVP_PKEY* key) {
  return [key](const x509_ptr& certificate) {
    const bool yes = X509_check_private_key(certificate.get(), key) == 1;
    ERR_clear_error();
    return yes;
  };
}

result<void> match(const settings& from, const material& read) {
  const auto belongs = belongs_to(read.key.get());
  if (belongs(read.own)) return {};
  if (std::any_of(read.intermediates.begin(), read.intermediates.end(), belongs)) {
    return source{"socket.ssl_cert", from.cert_file}.wrong(
        "the key in socket.ssl_key belongs to a later certificate in the file: put the node's own one first",
        errc::bad_certificate);
  }
  return source{"socket.ssl_key", from.key_file}.wrong("the key does not belong to the certificate " +
                                                       from.cert_file + " (" +
                                                       name_text(X509_get_subject_name(read.own.get())) +
                                                       "): give the key that the certificate was made with");
}

}  // namespace

result<std::string> read_text(const char* option, const std::string& path, const base::logger& words) {
  auto read = read_file({option, path}, guard::open, words);
  if (!read) return read.error();
  return std::move(read->text);
}

result<material> read_material(const settings& from, const base::logger& words) {
  if (auto good = check_library(); !good) return good.error();
  material read;
  secret_text on_file;
  if (!from.password_file.empty()) {
    auto line = read_password(from, words);
    if (!line) return line.error();
    on_file = std::move(*line);
  }
  const passphrase_source passphrase{
      [&] { return on_file.text.empty() ? ask_host(from) : secret_text(on_file.text); }, from.password_file};
  auto chain = read_certificates({"socket.ssl_cert", from.cert_file}, passphrase, words, read);
  if (!chain) return chain.error();
  auto key = read_key(from, passphrase, words);
  if (!key) return key.error();
  read.key = std::move(*key);
  if (!chain->has_order) {
    const auto own = std::find_if(chain->all.begin(), chain->all.end(), belongs_to(read.key.get()));
    if (own != chain->all.end()) std::rotate(chain->all.begin(), own, own + 1);
  }
  read.own = std::move(chain->all.front());
  read.intermediates.assign(std::make_move_iterator(chain->all.begin() + 1),
                            std::make_move_iterator(chain->all.end()));
  if (auto good = match(from, read); !good) return good.error();

  if (from.ca_file.empty()) {
    X509_up_ref(read.own.get());
    read.anchors.emplace_back(read.own.get());
  } else {
    auto anchors = read_certificates({"socket.ssl_ca", from.ca_file}, {}, words, read);
    if (!anchors) return anchors.error();
    read.anchors = std::move(anchors->all);
  }
  if (auto good = choose_anchors(from, read); !good) return good.error();
  read.shared_pair = std::all_of(read.anchors.begin(), read.anchors.end(), [&](const x509_ptr& anchor) {
    return X509_cmp(anchor.get(), read.own.get()) == 0;
  });
  return read;
}

}  // namespace hauberk::tls
