#include "tool/doctor/sentences.hpp"

#include <cctype>

namespace hauberk::tool {
namespace {

std::string with_full_stop(std::string text) {
  while (text.ends_with(' ')) text.pop_back();
  if (!text.ends_with('.') && !text.ends_with('?')) text += '.';
  return text;
}

std::string with_capital(std::string text) {
  text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  return text;
}

}  // namespace

std::string sentences_of(const tls::finding& one) {
  if (one.how == tls::grade::good) return one.change.empty() ? one.got : one.got + " (" + one.change + ")";
  const std::string problem = with_full_stop(one.problem.empty() ? one.got : one.problem);
  return one.change.empty() ? problem : problem + ' ' + with_full_stop(with_capital(one.change));
}

}  // namespace hauberk::tool
