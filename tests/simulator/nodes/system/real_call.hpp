// The simulator defines some functions of the C library itself, and the linker gives these to the production
// code and to libstdc++. Outside of a simulated process they pass the call on.
#pragma once

#include <dlfcn.h>

/// The C library's own function of that name.
#define HAUBERK_REAL(name)                                                                    \
  ([] {                                                                                       \
    static const auto found = reinterpret_cast<decltype(&::name)>(::dlsym(RTLD_NEXT, #name)); \
    return found;                                                                             \
  }())
