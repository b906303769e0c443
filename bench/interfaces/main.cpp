// interface_bench FOLDER SECONDS WORK BYTES:IN_FLIGHT…: times one interface of the library, with three
// durable members over TLS in this process. It prints a line of JSON for each load.
#include <iostream>
#include <map>
#include <sstream>

#include "interfaces/work.hpp"

int main(int count, char** words) try {
  namespace bench = hauberk::bench;
  const std::map<std::string_view, void (*)(const bench::job&)> works{
      {"group", bench::group_writes},
      {"c_group", bench::c_group_writes},
      {"asio_group", bench::asio_group_writes},
      {"service", bench::service_writes},
      {"c_service", bench::c_service_writes},
      {"asio_service", bench::asio_service_writes},
      {"disk_service", bench::disk_service_writes},
      {"fence", bench::fences},
      {"fresh_read", bench::fresh_reads},
      {"local_read", bench::local_reads},
      {"stream", bench::streams},
      {"snapshot", bench::snapshots},
      {"service_copy", bench::service_copies}};
  bench::job what;
  bool is_well = count > 4 && works.contains(words[3]) && std::istringstream(words[2]) >> what.seconds &&
                 what.seconds > 0;
  for (int i = 4; is_well && i < count; ++i) {
    bench::load& one = what.loads.emplace_back();
    char colon = 0;
    is_well = std::istringstream(words[i]) >> one.bytes >> colon >> one.in_flight && colon == ':' &&
              one.in_flight > 0;
  }
  if (!is_well) {
    std::cerr << "usage: interface_bench FOLDER SECONDS WORK BYTES:IN_FLIGHT…\nworks:";
    for (const auto& one : works) std::cerr << ' ' << one.first;
    return std::cerr << '\n', 2;
  }
  what.folder = words[1];
  works.at(words[3])(what);
} catch (const std::exception& why) {
  hauberk::bench::fail(why.what());
}
