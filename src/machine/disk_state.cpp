#include "machine/disk_state.hpp"

#include <algorithm>
#include <span>
#include <stdexcept>

#include "machine/encoding.hpp"
#include "machine/surroundings.hpp"
#include "wire/checksum.hpp"

namespace hauberk::machine {
namespace {

constexpr char record_format = 1, whole_record = 'w', later_record = 'c';
constexpr std::uint64_t later_bytes_min = 256U << 10U;

template <typename Call>
auto call_program(const char* name, Call call) {
  try {
    return call();
  } catch (...) {
    throw std::runtime_error(std::string("`") + name + "` has failed: " + exception_text());
  }
}

}  // namespace

bool disk_state::load() {
  const std::vector<std::string> records = call_program("records", [this] { return program_.records(); });
  for (std::size_t i = 0; i < records.size(); ++i) {
    try {
      take_record(records[i]);
    } catch (const std::runtime_error& why) {
      throw std::runtime_error("record " + std::to_string(i + 1) + " of " + std::to_string(records.size()) +
                               " cannot be used: " + why.what());
    }
  }
  committed_ = books_.at;
  return !records.empty();
}

void disk_state::take_record(std::string_view record) {
  const bool is_whole = record.size() > 1 && record[1] == whole_record;
  if (is_whole) begin_anew();
  (is_whole ? whole_bytes_ : later_bytes_) += record.size();
  std::string_view content = take_bytes(record, record.size() - std::min(record.size(), number_bytes));
  checksum_ = wire::crc32c(std::as_bytes(std::span(content)), checksum_);
  if (record.size() != number_bytes || take_number(record) != checksum_ || whole_bytes_ == 0)
    throw std::runtime_error(
        "it is damaged, or does not follow the one before. `records` has to return each one whole, zero "
        "bytes included, and the oldest first");
  if (take_bytes(content, 2).front() != record_format)
    throw std::runtime_error("it has the format of a later version: upgrade this node");
  books_.at = take_position(content);
  books_.decode_annex(take_text(content));
  if (is_whole)
    books_.known.decode(content);
  else
    replay(content);
}

// The sessions decide as they did the first time, so a record needs no more than their input.
void disk_state::replay(std::string_view commands) {
  while (!commands.empty()) {
    const envelope head{take_number(commands), take_number(commands), take_number(commands),
                        take_number(commands)};
    const std::uint64_t bytes = take_number(commands);
    const bool is_kept = bytes <= sessions::result_bytes_max;
    books_.known.replay(head, is_kept ? std::optional(take_bytes(commands, bytes)) : std::nullopt);
  }
}

void disk_state::note_command(const envelope& head, std::string_view result) {
  for (const std::uint64_t one : {head.session, head.number, head.follows, head.oldest})
    append_number(commands_, one);
  append_number(commands_, result.size());
  if (result.size() <= sessions::result_bytes_max) commands_ += result;
}

void disk_state::begin_anew() {
  whole_bytes_ = later_bytes_ = 0;
  checksum_ = 0;
}

// Whole records then cost no more than the others, however many sessions there are.
void disk_state::commit() {
  if (later_bytes_ + commands_.size() > std::max(whole_bytes_, later_bytes_min)) begin_anew();
  const bool is_whole = whole_bytes_ == 0;
  std::string record{record_format, is_whole ? whole_record : later_record};
  append_position(record, books_.at);
  append_text(record, books_.encode_annex());
  record += is_whole ? books_.known.encode() : commands_;
  checksum_ = wire::crc32c(std::as_bytes(std::span(record)), checksum_);
  append_number(record, checksum_);
  (is_whole ? whole_bytes_ : later_bytes_) += record.size();
  commands_.clear();
  call_program("commit", [&] { program_.commit(record, is_whole); });
  committed_ = books_.at;
}

void disk_state::commit_position() {
  if (whole_bytes_ == 0 || committed_ != books_.at) commit();
}

void disk_state::sync() const {
  call_program("sync", [this] { program_.sync(); });
}

}  // namespace hauberk::machine
