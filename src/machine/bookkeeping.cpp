#include "machine/bookkeeping.hpp"

#include "machine/encoding.hpp"

namespace hauberk::machine {

std::string bookkeeping::encode_annex() const {
  std::string made;
  for (const std::uint64_t one : {results.since, results.value, results.agreed_upto, results.outvoted_at,
                                  time.now, time.foremost_reading, time.notes_since_foremost})
    append_number(made, one);
  append_number(made, time.was_confirmed ? 1 : 0);
  append_text(made, time.foremost);
  return made;
}

void bookkeeping::decode_annex(std::string_view from) {
  for (std::uint64_t* one : {&results.since, &results.value, &results.agreed_upto, &results.outvoted_at,
                             &time.now, &time.foremost_reading, &time.notes_since_foremost})
    *one = take_number(from);
  time.was_confirmed = take_number(from) != 0;
  time.foremost = take_text(from);
}

snapshot_file::head bookkeeping::head_of_snapshot() const { return {at, known.encode(), encode_annex()}; }

void bookkeeping::restore(const snapshot_file::head& from) {
  at = from.at;
  const std::string carried = known.decode(from.sessions);
  results = {.since = known.may_have_had_commands() ? at.position : 0};
  time = {};
  if (const std::string& annex = from.annex.empty() ? carried : from.annex; !annex.empty())
    decode_annex(annex);
}

}  // namespace hauberk::machine
