// How each stay in the group begins and ends: with which data the server joins, whether it takes a copy, and
// what becomes of it once it is out.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "hauberk/host.hpp"
#include "hauberk/result.hpp"
#include "wsrep/core/failures.hpp"
#include "wsrep/core/views.hpp"
#include "wsrep/core/votes.hpp"

namespace hauberk::wsrep {

/// What the shell has looked up of the server's data.
struct found_data {
  std::optional<recovered_position> here;  ///< see `folder_state`, as the next ones
  uuid history{};
  bool is_apart = false, is_cut_in_change = false, has_lone_commits = false, is_unplaced = false;
  data_verdict verdict{};
  bool tries_again = false, is_restoring = false;
  std::optional<grastate> state{};  ///< nothing if grastate.dat is missing
  std::string sst_method{};
  std::string link_to_table{};  ///< see `data_folder`
  bool follows_source = false;  ///< this process has been a replica of a server outside
};

/// Why that method cannot give this server its tables. A server without tables learns that only from its
/// copy.
[[nodiscard]] std::optional<std::string> obstacle_to_copy(std::string_view method,
                                                          const std::string& link_to_table);

class stays {
 public:
  stays(common& shared, failures& failed, votes& errors, views& shown, std::string position_path)
      : common_(shared), failures_(failed), votes_(errors), views_(shown), path_(std::move(position_path)) {}

  /// It waits in `connect`. `founds`: --wsrep-new-cluster.
  void connect(bool founds);
  /// It disconnects, or is told to stop.
  void leave();

  /// For `group::join`.
  struct plan {
    bool may_found = false;      ///< an operator has chosen these data
    bool asks_for_copy = false;  ///< then `pc.bootstrap` does not count
    bool has_unplaced_state = false;
    state_verdict state = state_verdict::lost;
    bool takes_over = false;  ///< from Galera: its group goes on, and what this provider knew of one is over
  };
  /// Nothing: it does not join.
  [[nodiscard]] std::optional<plan> begin(const found_data& data);
  /// Whether it rebuilds the certifier's index from its history file.
  [[nodiscard]] bool replays(const found_data& data) const;
  /// With that index: whether the group may go on from the end of that file. `may_skip`: the index may not do
  /// for all of it, and the group would then give up what another server has in its tables.
  [[nodiscard]] bool claims_file(const found_data& data, bool may_skip) const {
    return stay_.may_found || ((!data.is_apart || data.tries_again) && !may_skip);
  }

  /// Once a stay is over: the next one is to begin with a copy.
  [[nodiscard]] bool comes_back_by_copy() const {
    return way_ == way::by_copy && !common_.life().is_leaving();
  }

  // A copy, while it joins.
  /// A donor offers one from that position. Why this server keeps its data; mostly nothing.
  [[nodiscard]] std::optional<std::string> objection_to_copy(const recovered_position& at,
                                                             const found_data& data) const;
  void accept_copy() { answer_connect(abi::ok); }  ///< the server starts its script from an applier
  void refuse_copy(const std::string& why);
  /// The server is about to be asked for its request. True: it needs a last view first.
  [[nodiscard]] bool begin_copy();
  /// `upto`: as the server's script names it. Returns the position of the data.
  recovered_position end_copy(const recovered_position& at, const recovered_position& upto,
                              const std::string& method);
  void lose_copy(const std::string& why);

  /// True: it tries again, with the position of its copy.
  [[nodiscard]] bool fail_to_join(const error& why);
  /// It has joined. Returns whether with a copy.
  bool enter(const std::optional<recovered_position>& here, bool may_have_parts,
             std::vector<std::string> members);

  /// See `sequence_taker::tries_again`. Its history file may have reached its tables by now.
  [[nodiscard]] bool try_again() {
    return common_.life().is_holding() && !std::exchange(has_tried_again_, true);
  }
  /// The sequence cannot go on without a copy.
  void need_copy(const std::string& why, const found_data& data);
  /// True: another stay follows, for a copy. `last_message`: see `views::end`.
  [[nodiscard]] bool end(const farewell& last, position_t last_message, const found_data& data);

 private:
  /// Whether its method fills a server whose tables are open.
  [[nodiscard]] bool can_refill(const found_data& data) const;
  [[nodiscard]] bool is_chosen(const found_data& data);
  [[nodiscard]] std::optional<std::string> obstacle_to_start(const found_data& data) const;
  void answer_connect(abi::status with);
  void give_up(const std::string& why);
  void restart(const std::string& why);

  enum class way : std::uint8_t { joining, founding, by_copy };
  enum class copy : std::uint8_t {
    none,
    refused,  ///< by this server
    broken,
    taken,
    unforeseen,  ///< taken, and not from the position that the group has offered
  };
  struct stay {
    bool may_found = false;
    copy has = copy::none;
    std::string why{};  // it was refused, or has broken off
    bool leaves_for_copy = false;
  };

  common& common_;
  failures& failures_;
  votes& votes_;
  views& views_;
  const std::string path_;
  way way_ = way::joining;
  stay stay_;
  bool is_connecting_ = false;
  bool has_been_in_ = false, has_tried_again_ = false;
  bool has_dump_ = false;  // the server has taken one, and has had no last view since
};

}  // namespace hauberk::wsrep
