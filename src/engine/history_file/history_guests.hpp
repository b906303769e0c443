// Sends what other members and joiners lack, from this node's history file. The file keeps it for them
// until they have caught up or are gone.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/history_file/history_file.hpp"
#include "engine/strand.hpp"
#include "engine/streams/stream_links.hpp"

namespace hauberk::engine {

class history_guests : engine_part {
 public:
  history_guests(strand& strand, history_file& file) : engine_part(strand), file_(file) {}

  /// The strand: brings what follows `behind`, or refuses the stream with the reason.
  void serve(stream_links::stream_ptr to, const recovered_position& behind);
  /// This node's application is asked for a copy of its state.
  void keep_for_copy(const stream_links::stream_ptr& to);
  /// Call it now and then.
  void handle_time();

 private:
  struct guest {
    guest(stream_links::stream_ptr stream, position_t first, position_t last, base::time_point now)
        : to(std::move(stream)), moved_at(now), from(first, last) {}
    const stream_links::stream_ptr to;
    std::atomic<base::time_point> moved_at;
    // The file's thread's.
    history_range from;
    std::vector<std::shared_ptr<const wire::encoded>> frames{};  ///< the record on its way
    std::vector<std::span<const std::byte>> left{};              ///< of it, the last piece first
    std::vector<std::byte> chunk{};                              ///< gathered for the next write
    std::optional<error> failure{};                              ///< why no more records can be read
  };

  /// A node for which the file keeps entries.
  struct claim {
    position_t first = 0;
    std::weak_ptr<byte_stream> copy;                       ///< of the state, on its way to that node
    std::shared_ptr<const std::atomic<bool>> is_accepted;  ///< that copy; null = there is none
    base::time_point seen_at;
  };

  void serve_copy(stream_links::stream_ptr to, const recovered_position& behind);
  void begin(stream_links::stream_ptr to, position_t first, const recovered_position& upto);
  void refuse(const byte_stream& whom, errc code, const std::string& why);
  void keep_for(const std::string& name, position_t first, const stream_links::stream_ptr& copy);
  void keep_for_all();
  [[nodiscard]] bool is_served(const std::string& name, const claim& of) const;
  [[nodiscard]] bool has_caught_up(const uuid& process) const;
  [[nodiscard]] bool has_place_for(const std::string& name);
  void serve_some(const std::shared_ptr<guest>& one, const history::ring* all);
  static void fill_chunk(guest& one, const history::ring* all);
  [[nodiscard]] static bool take_record(guest& one, const history::ring* all);
  static void end_stream(guest& one);

  history_file& file_;
  std::vector<std::weak_ptr<guest>> guests_;
  std::map<std::string, claim> claims_;
  base::time_point looks_at_{};
};

}  // namespace hauberk::engine
