// A machine's history file: the real rules for what is kept, over memory that outlives the process. A crash
// may cost it the newest entries.
#pragma once

#include <deque>
#include <optional>
#include <string>

#include "base/random.hpp"
#include "history/durable_store.hpp"

namespace hauberk::simulator {

class archive final : public history::durable_store {
 public:
  explicit archive(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  [[nodiscard]] position_t first() const override { return all_.empty() ? 0 : all_.front().what.first(); }
  [[nodiscard]] position_t last() const override { return last_; }
  [[nodiscard]] const uuid& history() const override { return history_; }
  [[nodiscard]] base::epoch_t last_epoch() const override {
    return all_.empty() ? 0 : all_.back().what.what.entry_epoch;
  }
  [[nodiscard]] result<std::vector<replica::boundary>> epochs_from(position_t first) const override;
  [[nodiscard]] result<replica::past> entry_at(position_t position) const override {
    return at(position).from(position).until(position);
  }
  [[nodiscard]] bool may_have_tail() const override { return may_have_tail_; }
  result<void> allow_tail(bool is_allowed) override;
  result<void> append(replica::past what) override;
  result<void> cut(position_t upto) override;
  void clear(const uuid& history) override;
  result<void> sync() override;
  [[nodiscard]] const std::string& label() const override { return label_; }
  [[nodiscard]] position_t lost_upto() const override { return lost_upto_; }
  result<void> relabel(std::string_view bytes) override;
  void retain_from(position_t first) override { retained_from_ = first; }

  /// Of a file with a label: what was not synced is lost, all or in part.
  void cut_power(base::random& chance);
  /// Of a file that no process has open: its end is lost, or its beginning, as a ring finds it.
  void damage(base::random& chance);
  void damage_behind(position_t kept);
  /// The call after so many more fails, and all behind it until `mend`.
  void fail_after(std::size_t calls) { calls_left_ = calls; }
  void mend() { calls_left_.reset(); }

  void resize(std::size_t bytes_max) { bytes_max_ = bytes_max; }
  [[nodiscard]] position_t last_message() const;
  [[nodiscard]] bool covers(position_t position) const {
    return !all_.empty() && first() <= position && position <= last_;
  }
  /// The record that has this position.
  [[nodiscard]] const replica::past& at(position_t position) const;

 private:
  struct kept {
    uuid before;  ///< the history in which the entry before it stands
    replica::past what;
  };

  [[nodiscard]] result<void> call();
  void drop_behind(position_t upto);
  void remember();

  std::size_t bytes_max_;
  std::size_t bytes_ = 0;
  std::deque<kept> all_;
  position_t last_ = 0;
  uuid history_;

  std::string label_, synced_label_;
  position_t synced_last_ = 0, retained_from_ = 0, lost_upto_ = 0;
  bool is_relabelled_ = false, may_have_tail_ = false;
  std::optional<std::deque<kept>> uncut_;  ///< before a cut that is not synced
  std::optional<std::size_t> calls_left_;
};

}  // namespace hauberk::simulator
