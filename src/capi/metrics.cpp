// The metrics: in a struct of whatever size the caller was built with, or one by its name.
#include <algorithm>
#include <cstddef>
#include <cstring>
#include <string>

#include "capi/barrier.hpp"
#include "capi/ledger.hpp"
#include "hauberk/hauberk.h"

int hauberk_get_metrics(hauberk_group* group, hauberk_metrics* metrics, hauberk_error* error) {
  using namespace hauberk::capi;
  return guarded(error, [&] {
    constexpr std::size_t least = sizeof(std::size_t), most = 65536;
    const std::size_t size = metrics == nullptr ? 0 : metrics->struct_size;
    if (size < least || size > most)
      throw misuse{metrics == nullptr ? "metrics is NULL: say where to write it"
                                      : "struct_size of hauberk_metrics is " + std::to_string(size) +
                                            ": set it to sizeof(hauberk_metrics)"};
    std::memset(reinterpret_cast<char*>(metrics) + least, 0, size - least);
    hauberk_metrics now{};
    hauberk::fill_c_struct((*ledger::here().find(group))->metrics(), now);
    now.struct_size = size;
    std::memcpy(metrics, &now, std::min(size, sizeof now));
  });
}

int hauberk_get_metric(hauberk_group* group, const char* name, double* value, hauberk_error* error) {
  namespace capi = hauberk::capi;
  return capi::guarded(error, [&] {
    double& to = capi::place(value, "value");
    return capi::report(error, (*capi::ledger::here().find(group))->metric(capi::text(name, "name")), &to);
  });
}
