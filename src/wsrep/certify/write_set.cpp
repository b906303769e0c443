#include "wsrep/certify/write_set.hpp"

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>
#include <array>
#include <climits>

namespace hauberk::wsrep {
namespace {

namespace io = google::protobuf::io;

constexpr std::uint8_t data_tag = 0x0a;  // field 1, with a length
constexpr std::size_t length_bytes = 5;  // of the length, however small: the data stands before it is known
constexpr std::size_t head_bytes = 1 + length_bytes;

}  // namespace

write_set::write_set() : bytes_(head_bytes, '\0') {}

// One large piece would else be in memory as a whole.
void write_set::add(const void* data, std::size_t size) {
  constexpr std::size_t piece_bytes = 1U << 20U;
  const std::string_view bytes(static_cast<const char*>(data), size);
  for (std::size_t at = 0; at < size; at += piece_bytes) {
    bytes_.append(bytes.substr(at, piece_bytes));
    flush();
    if (file_) file_->page_out();
  }
}

void write_set::move_to_file(const std::string& folder) {
  if (!file_) file_ = os::scratch_file::make_in(folder);
  flush();
  bytes_.shrink_to_fit();
}

void write_set::flush() {
  if (!file_) return;
  if (file_->append(bytes_)) return bytes_.clear();
  bytes_.insert(0, file_->bytes());
  file_.reset();
}

void write_set::seal(wire::Message& rest) {
  data_ends_ = all().size();
  std::array<char, head_bytes> head{static_cast<char>(data_tag)};
  std::size_t size = data_ends_ - head_bytes;
  for (std::size_t i = 1; i <= length_bytes; ++i, size >>= 7U)
    head.at(i) = static_cast<char>((size & 0x7fU) | (i < length_bytes ? 0x80U : 0U));
  std::ranges::copy(head, file_ ? file_->data() : bytes_.data());
  // By `abi::key_type`.
  const std::array lists{rest.mutable_shared(), rest.mutable_reference(), rest.mutable_update(),
                         rest.mutable_exclusive()};
  for (const touched& one : keys.merged()) lists.at(static_cast<std::size_t>(one.how))->Add(one.path);
  rest.AppendToString(&bytes_);
  flush();
  sealed_ = all().size();
}

std::span<const std::byte> write_set::payload(const wire::Message& last) {
  file_ ? file_->cut(sealed_) : bytes_.resize(sealed_);
  last.AppendToString(&bytes_);
  flush();
  return std::as_bytes(std::span(all()));
}

abi::buffer write_set::data() const noexcept {
  return {all().data() + head_bytes, (sealed_ == 0 ? size() : data_ends_) - head_bytes};
}

lasting_bytes lasting_bytes::of(const received_set& set, std::span<const std::byte> bytes) {
  if (set.owner || bytes.empty()) return {bytes, set.owner};
  auto copy = std::make_shared_for_overwrite<std::byte[]>(bytes.size());  // NOLINT(*-avoid-c-arrays)
  std::ranges::copy(bytes, copy.get());
  return {{copy.get(), bytes.size()}, std::move(copy)};
}

bool read(std::span<const std::byte> payload, received_set& into) {
  into.data = {};
  into.said.Clear();
  if (payload.size() > INT_MAX) return false;
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(payload.data());
  std::size_t begin = 0;
  if (!payload.empty() && bytes[0] == data_tag) {
    io::CodedInputStream from(bytes, static_cast<int>(payload.size()));
    std::uint32_t size = 0;
    from.Skip(1);
    if (!from.ReadVarint32(&size)) return false;
    begin = static_cast<std::size_t>(from.CurrentPosition());
    if (size > payload.size() - begin) return false;
    into.data = payload.subspan(begin, size);
    begin += size;
  }
  return into.said.MergeFromString({reinterpret_cast<const char*>(bytes) + begin, payload.size() - begin});
}

}  // namespace hauberk::wsrep
