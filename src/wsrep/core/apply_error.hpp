// A change has failed at this server: whether that is put to the vote, and with which ballot.
#pragma once

#include <cstdint>
#include <string_view>

#include "wsrep/core/ballot.hpp"
#include "wsrep/server/ddl_kind.hpp"
#include "wsrep/server/statement.hpp"

namespace hauberk::wsrep {

struct apply_error {
  std::string_view words{};  ///< what the server has passed on; empty if it has ignored the error
  bool is_volume_full = false;

  // Of DDL only.
  statement_error error{};
  ddl_kind kind{};
  ignored_errors setting{};
  bool is_compared = false;      ///< no member ignores errors that follow from data
  bool is_origin_first = false;  ///< see `ddl_votes`. Then the kind of the error does not matter
  bool is_of_client = false;     ///< the statement began at this server
  /// MariaDB says "does not exist" of all in a folder that it cannot read, and of names in another case.
  bool may_overlook_tables = false;

  enum class meaning : std::uint8_t {
    harmless,  ///< the schema differs no more than before
    ignored,   ///< other servers may have ignored it, too, and would call it a success
    voted,
  };
  [[nodiscard]] meaning weigh() const;
  /// For `voted`. `random` makes an error of the machine unlike all others.
  [[nodiscard]] ballot to_ballot(std::uint32_t random) const;

 private:
  [[nodiscard]] bool is_of_data() const;
};

}  // namespace hauberk::wsrep
