#include "engine/certificates/file_record.hpp"

#include <utility>

namespace hauberk::engine {

void file_record::note_loaded(std::string look) {
  const std::lock_guard hold(mutex_);
  look_ = std::move(look);
  trouble_.clear();
  is_owed_ = false;
}

bool file_record::note_failed(const std::string& why, bool is_asked) {
  std::string trouble = why;
  std::erase_if(trouble, [](char one) { return one >= '0' && one <= '9'; });
  const std::lock_guard hold(mutex_);
  is_owed_ = true;
  return std::exchange(trouble_, trouble) != trouble || is_asked;
}

bool file_record::is_owed() const {
  const std::lock_guard hold(mutex_);
  return is_owed_;
}

std::string file_record::look() const {
  const std::lock_guard hold(mutex_);
  return look_;
}

}  // namespace hauberk::engine
