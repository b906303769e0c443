// The calls on options that need no group.
#include <deque>
#include <string>
#include <vector>

#include "capi/calls.hpp"
#include "hauberk/config.hpp"
#include "hauberk/hauberk.h"

using namespace hauberk::capi;  // NOLINT(google-build-using-namespace): the calls are its face

int hauberk_get_option(const char* options, const char* key, const char** value, hauberk_error* error) {
  return lend_text(value, "value", error, [&] { return must(config_of(options).get(text(key, "key"))); });
}

int hauberk_load_options(const char* file, const char** options, hauberk_error* error) {
  return lend_text(options, "options", error,
                   [&] { return must(hauberk::config::load(text(file, "file"))).given(); });
}

int hauberk_get_notes(const char* options, const char** notes, hauberk_error* error) {
  return lend_text(notes, "notes", error, [&] {
    const hauberk::config parsed = config_of(options);
    std::string lines;
    for (const std::string& one : parsed.notes()) lines += one + '\n';
    return lines;
  });
}

int hauberk_get_options(const char* options, const char** all, hauberk_error* error) {
  return lend_text(all, "all", error, [&] { return config_of(options).text(); });
}

static_assert(static_cast<int>(hauberk::option_type::text) == HAUBERK_TEXT &&
              static_cast<int>(hauberk::option_type::boolean) == HAUBERK_BOOLEAN &&
              static_cast<int>(hauberk::option_type::integer) == HAUBERK_INTEGER &&
              static_cast<int>(hauberk::option_type::duration) == HAUBERK_DURATION);

const hauberk_option_info* hauberk_known_option(size_t index) {
  struct list {
    list() {
      for (const hauberk::option_info& one : hauberk::config::known_options())
        all.push_back({keys.emplace_back(one.key).c_str(), static_cast<int32_t>(one.type), one.is_dynamic});
    }
    std::deque<std::string> keys;
    std::vector<hauberk_option_info> all;
  };
  const hauberk_option_info* found = nullptr;
  guarded(nullptr, [&] {
    static const list& known = *new list;  // never destroyed: calls may come while the process ends
    if (index < known.all.size()) found = &known.all[index];
  });
  return found;
}
