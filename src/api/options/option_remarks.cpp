#include "api/options/option_remarks.hpp"

#include "api/options/galera_keys.hpp"
#include "base/format.hpp"

namespace hauberk::options {
namespace {

constexpr std::size_t named_max = 100;   // Galera's own list has some 60 that are not needed
constexpr std::size_t unknown_max = 16;  // a line for each of them

}  // namespace

void remarks::named::add(const std::string& key) {
  if (all.insert(key).second && first.size() < named_max) first.push_back(key.substr(0, 64));
}

void remarks::forget(std::string_view key) {
  for (auto* lines : {&notes_, &warnings_, &cautions_}) lines->erase(std::string(key));
}

void remarks::write(config::values& to) const {
  for (std::size_t i = 0; i < unknown_.first.size() && i < unknown_max; ++i)
    to.notes.push_back("unknown option '" + unknown_.first[i] + "', ignored: did you mean '" +
                       std::string(nearest_of_all(unknown_.first[i])) + "'?");
  if (unknown_.all.size() > unknown_max)
    to.notes.push_back(std::to_string(unknown_.all.size() - unknown_max) + " more unknown options, ignored");
  for (const auto& [key, line] : warnings_) to.notes.push_back(line);
  to.mistakes = to.notes.size();
  for (const auto& [key, line] : cautions_) to.notes.push_back(line);
  to.warnings = to.notes.size();
  for (const auto& [key, line] : notes_) to.notes.push_back(line);
  if (unneeded_.first.empty()) return;
  to.notes.push_back("options not needed here, ignored: " + base::join(unneeded_.first, ", "));
  if (const std::size_t more = unneeded_.all.size() - unneeded_.first.size(); more != 0)
    to.notes.back() += " and " + std::to_string(more) + " more";
}

}  // namespace hauberk::options
