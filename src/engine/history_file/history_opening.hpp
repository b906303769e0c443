// A node's history file as its options want it: encrypted or not, and with which key.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "engine/history_file/history_disk.hpp"
#include "engine/settings.hpp"
#include "history/ring.hpp"

namespace hauberk::engine {

/// Whether the key files that are needed can be read, and one of them opens the file `path` if that is
/// encrypted. It changes nothing, and returns warnings. Errors: bad_file, with the name of the key file.
[[nodiscard]] result<std::vector<std::string>> check_history_keys(const std::string& path,
                                                                  const encryption_options& keys);

/// When a node starts. It checks the keys, and writes the file anew if it is to be encrypted, decrypted or
/// given a new key, or if its segments do not suit its size. A power cut leaves the old file or the new one.
/// Errors: bad_file; the node must not start. Other trouble is left to `open_history`.
[[nodiscard]] result<void> prepare_history(const settings& node);

/// The file with its key, after `prepare_history`. Errors: as `history_disk::open`.
[[nodiscard]] result<std::unique_ptr<history_disk>> open_history(const settings& node,
                                                                 const encryption_options& keys);

/// Writes the entries from `first` to `last` to the new history file `path`, encrypted if `keys` say so.
/// Errors: bad_file.
[[nodiscard]] result<void> copy_history(const history::ring& from, position_t first, position_t last,
                                        const std::string& path, const encryption_options& keys,
                                        const base::logger& log);

/// From now on only the key in `key_file` opens it. Null: the node has no history file. Errors: refused (it
/// is not encrypted), bad_file.
[[nodiscard]] result<void> change_history_key(history_disk* file, const std::string& key_file,
                                              const settings& node);

}  // namespace hauberk::engine
