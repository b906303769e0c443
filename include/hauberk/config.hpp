// Options, written as `key=value; key=value`. An option that Galera has, too, has Galera's key.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "hauberk/export.hpp"
#include "hauberk/result.hpp"
#include "hauberk/version.h"

namespace hauberk {

/// The kind of value that an option takes.
enum class option_type {
  text,      ///< anything that is none of the others
  boolean,   ///< such as `yes` or `0`
  integer,   ///< a number, or a size such as `16M`
  duration,  ///< such as `500ms` or `PT5S`
};

/// Describes an option, for a program that offers the options among its own settings.
struct option_info {
  std::string_view key;                  ///< valid until the program ends
  option_type type = option_type::text;  ///< the kind of its value
  bool is_dynamic = false;               ///< `group::set_option` can change it while the node runs
};

/// A checked set of options. Cheap to copy.
class HAUBERK_API config {
 public:
  /// Parses and checks `text`. `hauberk options` lists all options. It does not read the certificates and
  /// other files that the options name. Errors: bad_option (the text names the key, the value and what is
  /// allowed, or the nearest known key).
  static result<config> parse(std::string_view text);
  /// Reads and checks an option file or a MariaDB server's my.cnf, with the files that it includes, as
  /// `hauberk --config` does. Errors: bad_file, bad_option (the text names file and line).
  static result<config> load(std::string_view file);
  /// All options that this version has, without the other names that some of them have.
  [[nodiscard]] static std::vector<option_info> known_options();

  /// The value of `key`, or its default if it was not given. Errors: bad_option (unknown key).
  [[nodiscard]] result<std::string> get(std::string_view key) const;
  /// All options with their values, in the form that `group::options` has.
  [[nodiscard]] std::string text() const;
  /// Only the options that were given, in the same form. To replace one of a loaded file:
  /// `parse(loaded.given() + "node.name=db2")`.
  [[nodiscard]] const std::string& given() const;
  /// Lines for the log about options that were accepted but have no effect.
  [[nodiscard]] const std::vector<std::string>& notes() const;

  struct values;
  /// For the library only.
  [[nodiscard]] const values& inside() const { return *values_; }

 private:
  explicit config(std::shared_ptr<const values> checked) : values_(std::move(checked)) {}
  std::shared_ptr<const values> values_;
};

}  // namespace hauberk
