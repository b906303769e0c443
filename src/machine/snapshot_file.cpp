#include "machine/snapshot_file.hpp"

#include <fcntl.h>
#include <openssl/evp.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <locale>
#include <memory>
#include <random>
#include <stdexcept>
#include <streambuf>
#include <system_error>
#include <utility>
#include <vector>

#include "base/assert.hpp"
#include "machine/encoding.hpp"
#include "machine/sessions.hpp"
#include "tls/files/folder.hpp"
#include "tls/files/whole_io.hpp"

namespace hauberk::machine {
namespace {

constexpr std::string_view file_mark = "hauberk snapshot";
constexpr std::uint64_t file_format = 1, format_with_annex = 2;
constexpr std::size_t head_bytes = file_mark.size() + sizeof(uuid::bytes) + 3 * number_bytes;
constexpr std::size_t block_bytes = std::size_t{256} << 10U;

struct damaged_block : std::runtime_error {
  using runtime_error::runtime_error;
};

std::size_t stored_bytes_of(std::string_view annex) {
  return annex.empty() ? 0 : number_bytes + annex.size();
}

void check_call(bool is_done, const char* what, const std::string& path) {
  if (!is_done) throw std::system_error(errno, std::generic_category(), what + (' ' + path));
}

class checksum {
 public:
  using value = std::array<char, 32>;

  checksum() { check(context_ && EVP_DigestInit_ex(context_.get(), EVP_sha256(), nullptr) == 1); }
  void add(std::span<const char> bytes) {
    check(EVP_DigestUpdate(context_.get(), bytes.data(), bytes.size()) == 1);
  }
  value finish() {
    value made{};
    check(EVP_DigestFinal_ex(context_.get(), reinterpret_cast<unsigned char*>(made.data()), nullptr) == 1);
    return made;
  }

 private:
  static void check(bool is_done) {
    if (!is_done) throw std::runtime_error("OpenSSL cannot compute SHA-256");
  }
  std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context_{EVP_MD_CTX_new(), &EVP_MD_CTX_free};
};
constexpr std::size_t checksum_bytes = sizeof(checksum::value);

class appending_buffer : public std::streambuf {
 public:
  explicit appending_buffer(snapshot_file& to) : to_(to) { setp(block_.data(), block_.data() + block_bytes); }

  /// Throws if any write has failed, also if the program has caught that.
  void finish() {
    drain();
    to_.append(sum_.finish());
  }

 private:
  int_type overflow(int_type next) override {
    drain();
    return next == traits_type::eof() ? 0 : sputc(traits_type::to_char_type(next));
  }
  void drain() {
    if (std::exchange(has_failed_, true)) throw std::runtime_error("a write has failed");
    const std::span<const char> filled(pbase(), pptr());
    to_.append(filled);
    sum_.add(filled);
    setp(pbase(), epptr());
    has_failed_ = false;
  }

  snapshot_file& to_;
  checksum sum_;
  std::vector<char> block_ = std::vector<char>(block_bytes);
  bool has_failed_ = false;
};

/// A stream that has failed drops the rest, in which states may differ. With `unitbuf` libstdc++ calls `sync`
/// after each output, and that lets the stream go on.
class summing_buffer : public std::streambuf {
 public:
  summing_buffer() { stream.setf(std::ios::unitbuf); }

  std::string finish(bool has_thrown) {
    const checksum::value made = sum_.finish();
    return std::string(made.begin(), made.end()) + (has_thrown || has_failed_ || !stream.good() ? '1' : '0');
  }

  std::ostream stream{this};

 private:
  int_type overflow(int_type next) override {
    if (next != traits_type::eof()) sum_.add(std::array{traits_type::to_char_type(next)});
    return 0;
  }
  std::streamsize xsputn(const char* bytes, std::streamsize count) override {
    sum_.add({bytes, static_cast<std::size_t>(count)});
    return count;
  }
  int sync() override {
    has_failed_ = has_failed_ || !stream.good();
    stream.clear();
    return 0;
  }

  checksum sum_;
  bool has_failed_ = false;
};

class reading_buffer : public std::streambuf {
 public:
  reading_buffer(const snapshot_file& from, std::uint64_t begin) : from_(from), next_(begin) {}

  /// The next bytes before the checksum; none at the end.
  std::span<char> next_block() {
    has_failed_ = true;
    const std::uint64_t left = from_.size() - checksum_bytes - next_;
    const auto got = from_.read(next_, std::span(block_).first(std::min<std::uint64_t>(left, block_bytes)));
    next_ += got.size();
    has_failed_ = false;
    return got;
  }
  [[nodiscard]] bool has_failed() const { return has_failed_; }

 private:
  int_type underflow() override {
    if (has_failed_) throw std::runtime_error("a read has failed");
    const std::span<char> got = next_block();
    setg(got.data(), got.data(), got.data() + got.size());
    return got.empty() ? traits_type::eof() : traits_type::to_int_type(got.front());
  }

  const snapshot_file& from_;
  std::uint64_t next_;
  std::vector<char> block_ = std::vector<char>(block_bytes);
  bool has_failed_ = false;
};

// Members may have different locales.
void prepare_stream(std::ios& one) {
  one.imbue(std::locale::classic());
  one.exceptions(std::ios::badbit);
}

void sync_folder_of(const std::string& path) {
  check_call(tls::sync_folder_of(path), "cannot sync the folder of", path);
}

}  // namespace

std::string fingerprint_of(const std::function<void(std::ostream&)>& write_state) {
  summing_buffer buffer;
  prepare_stream(buffer.stream);
  bool has_thrown = false;
  try {
    write_state(buffer.stream);
  } catch (...) {
    has_thrown = true;
  }
  return buffer.finish(has_thrown);
}

void remove_mark(const std::string& path) {
  if (::unlink(path.c_str()) == 0) return sync_folder_of(path);
  check_call(errno == ENOENT, "cannot remove", path);
}

void rename_file(const std::string& from, const std::string& to) {
  check_call(std::rename(from.c_str(), to.c_str()) == 0, "cannot replace", to);
  sync_folder_of(to);
}

// It delegates, so that the destructor runs if this throws.
snapshot_file::snapshot_file(std::string path, use purpose, const snapshot_keys& keys)
    : snapshot_file(std::move(path)) {
  if (purpose == use::draft || purpose == use::scratch)
    create(purpose, keys);
  else
    open(purpose, keys);
}

void snapshot_file::create(use purpose, const snapshot_keys& keys) {
  const std::string name = path_.empty() ? "a file in memory" : path_ + ".new";
  file_ = path_.empty() ? ::memfd_create("hauberk snapshot", MFD_CLOEXEC)
                        : ::open(name.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  check_call(file_ >= 0, "cannot create", name);
  if (path_.empty()) return;
  if (purpose == use::scratch)
    ::unlink(name.c_str());
  else
    draft_ = name;
  if (!keys.wanted) return;
  std::random_device source;
  const std::uint64_t file_id = std::uniform_int_distribution<std::uint64_t>()(source);
  cipher_ = std::make_unique<snapshot_cipher>(*keys.wanted, file_id);
  append_stored(cipher_->header());
}

void snapshot_file::open(use purpose, const snapshot_keys& keys) {
  struct stat about {};
  check_call(::stat(path_.c_str(), &about) == 0, "cannot open", path_);
  if (!S_ISREG(about.st_mode)) throw std::runtime_error(path_ + " is no regular file");
  if (purpose == use::read) sync_folder_of(path_);  // its writer may have been killed before that
  file_ = ::open(path_.c_str(), O_RDONLY | O_CLOEXEC);
  check_call(file_ >= 0, "cannot open", path_);
  if (purpose == use::read) check_call(::fsync(file_) == 0, "cannot sync", path_);  // an operator's copy
  size_ = static_cast<std::uint64_t>(about.st_size);
  std::array<char, snapshot_cipher::header_bytes> header{};
  cipher_ = snapshot_cipher::for_header({header.data(), read(0, header).size()}, keys);
  if (!cipher_) return;
  size_ -= header.size();
  const std::uint64_t blocks = (size_ + snapshot_cipher::sealed_bytes - 1) / snapshot_cipher::sealed_bytes;
  size_ -= std::min(size_, blocks * snapshot_cipher::added_bytes);
}

snapshot_file::~snapshot_file() {
  if (!draft_.empty()) ::unlink(draft_.c_str());
  if (file_ >= 0) ::close(file_);
}

void snapshot_file::write(const head& front, const std::function<void(std::ostream&)>& write_state) {
  HAUBERK_ASSERT(!front.annex.empty(), "only format 1 has no annex");
  std::string first(file_mark);
  append_number(first, format_with_annex);
  append_position(first, front.at);
  append_number(first, stored_bytes_of(front.annex) + front.sessions.size());
  append_text(first, front.annex);
  appending_buffer buffer(*this);
  std::ostream to(&buffer);
  prepare_stream(to);
  to << first << front.sessions;
  write_state(to);
  if (to.bad()) throw std::runtime_error("its stream has failed");
  buffer.finish();  // `<< rdbuf()` turns a failure of the disk into failbit, so that is looked at first
  // Such a stream has dropped all that was written to it since.
  if (!to.good())
    throw std::runtime_error(
        "its stream has failed, so a part may be missing. The usual cause is `<< rdbuf()` of something "
        "empty: write its `str()` instead");
}

void snapshot_file::append(std::span<const char> bytes) {
  if (!cipher_) {
    append_stored(bytes);
    size_ += bytes.size();
    return;
  }
  while (!bytes.empty()) {
    const std::uint64_t number = size_ / snapshot_cipher::clear_bytes;
    const std::size_t count = std::min(bytes.size(), snapshot_cipher::clear_bytes - unsealed_.size());
    unsealed_.append(bytes.data(), count);
    bytes = bytes.subspan(count);
    size_ += count;
    if (unsealed_.size() < snapshot_cipher::clear_bytes) return;
    append_stored(cipher_->seal(number, unsealed_));
    unsealed_.clear();
  }
}

void snapshot_file::append_stored(std::span<const char> bytes) {
  check_call(tls::write_all(file_, std::as_bytes(bytes)), "cannot write", draft_.empty() ? path_ : draft_);
}

void snapshot_file::replace() {
  if (draft_.empty()) return;
  if (!unsealed_.empty()) append_stored(cipher_->seal(size_ / snapshot_cipher::clear_bytes, unsealed_));
  check_call(::fsync(file_) == 0, "cannot sync", draft_);
  rename_file(draft_, path_);
  draft_.clear();
}

void snapshot_file::read_stored(std::uint64_t offset, std::span<char> into) const {
  const auto count = tls::read_all(file_, std::as_writable_bytes(into), static_cast<off_t>(offset));
  check_call(count == into.size(), "cannot read", path_);
}

const std::string& snapshot_file::clear_block(std::uint64_t number) const {
  const std::uint64_t left = size_ - number * snapshot_cipher::clear_bytes;
  if (left == unsealed_.size()) return unsealed_;
  if (block_number_ == number) return block_;
  block_number_.reset();
  block_.resize(std::min<std::uint64_t>(left, snapshot_cipher::clear_bytes) + snapshot_cipher::added_bytes);
  read_stored(snapshot_cipher::header_bytes + number * snapshot_cipher::sealed_bytes, block_);
  if (!cipher_->unseal(number, block_)) throw damaged_block(path_ + " is damaged");
  block_number_ = number;
  return block_;
}

std::span<char> snapshot_file::read(std::uint64_t offset, std::span<char> into) const {
  into = into.first(std::min<std::uint64_t>(into.size(), size_ - std::min(offset, size_)));
  bytes_read_ += into.size();
  if (!cipher_) read_stored(offset, into);
  for (std::size_t filled = 0; cipher_ && filled < into.size();) {
    const std::uint64_t at = offset + filled;
    filled += clear_block(at / snapshot_cipher::clear_bytes)
                  .copy(into.data() + filled, into.size() - filled, at % snapshot_cipher::clear_bytes);
  }
  return into;
}

bool snapshot_file::is_sound() const {
  if (size_ < head_bytes + checksum_bytes) return false;
  checksum sum;
  checksum::value stored{};
  try {
    reading_buffer all(*this, 0);
    for (auto block = all.next_block(); !block.empty(); block = all.next_block()) sum.add(block);
    read(size_ - checksum_bytes, stored);
  } catch (const damaged_block&) {
    return false;
  }
  return sum.finish() == stored;
}

snapshot_file::head snapshot_file::read_head() const {
  std::array<char, head_bytes> first{};
  std::string_view from(first.data(), read(0, first).size());
  const std::uint64_t format = take_bytes(from, file_mark.size()) == file_mark ? take_number(from) : 0;
  if (format != file_format && format != format_with_annex)
    throw std::runtime_error("it has the format of a later version: upgrade this node");
  head made;
  made.at = take_position(from);
  const std::uint64_t bytes = take_number(from);
  if (bytes > 2 * sessions::bytes_max || bytes > size_ - head_bytes - checksum_bytes)
    throw std::runtime_error("its list of sessions is too long");
  made.sessions.resize(bytes);
  read(head_bytes, made.sessions);
  if (format == format_with_annex) {
    std::string_view both = made.sessions;
    made.annex = take_text(both);
    made.sessions.erase(0, stored_bytes_of(made.annex));
  }
  return made;
}

void snapshot_file::read_state(const head& behind, const std::function<void(std::istream&)>& take) const {
  reading_buffer buffer(*this, head_bytes + stored_bytes_of(behind.annex) + behind.sessions.size());
  std::istream from(&buffer);
  prepare_stream(from);
  take(from);
  if (buffer.has_failed() || (from.fail() && !from.eof()))
    throw std::runtime_error("its stream has failed before the end: does it read what `snapshot` writes?");
}

}  // namespace hauberk::machine
