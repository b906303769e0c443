// What is to be said about options that were accepted: few lines, however many options there are.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "api/options/values.hpp"

namespace hauberk::options {

class remarks {
 public:
  /// An option of Galera's, or of the server that shares the text.
  void add_unneeded(const std::string& key) { unneeded_.add(key); }
  /// Neither ours nor Galera's, though it begins like one.
  void add_unknown(const std::string& key) { unknown_.add(key); }
  /// About the value in force of `key`: one that comes later makes it void.
  void set_note(std::string_view key, std::string line) { notes_[std::string(key)] = std::move(line); }
  void set_warning(std::string_view key, std::string line) { warnings_[std::string(key)] = std::move(line); }
  /// A warning about a value that is no mistake.
  void set_caution(std::string_view key, std::string line) { cautions_[std::string(key)] = std::move(line); }
  void forget(std::string_view key);

  /// Puts the lines into `to`, the warnings first.
  void write(config::values& to) const;

 private:
  /// The first keys by name, and how many there are.
  struct named {
    std::vector<std::string> first;
    std::unordered_set<std::string> all;
    void add(const std::string& key);
  };
  named unneeded_, unknown_;
  std::map<std::string, std::string, std::less<>> notes_, warnings_, cautions_;
};

}  // namespace hauberk::options
