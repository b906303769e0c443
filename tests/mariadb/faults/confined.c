// Preloaded into a server: mariadbd may not open /proc/net/tcp, as under its AppArmor profile. Its scripts
// may.
#define _GNU_SOURCE  // NOLINT(*-reserved-identifier,cert-dcl*)
#include <dlfcn.h>
#include <errno.h>
#include <stddef.h>
#include <string.h>

void* fopen64(const char* path, const char* mode) {
  if (strcmp(program_invocation_short_name, "mariadbd") == 0 && strstr(path, "/proc/net/tcp") == path) {
    errno = EACCES;
    return NULL;
  }
  void* (*real)(const char*, const char*) = NULL;
  *(void**)&real = dlsym(RTLD_NEXT, "fopen64");
  return real(path, mode);
}
