// Preloaded into a server: the clock that leases go by does not show the time for which the test has paused
// it. The file `paused` in the server's folder has that time in nanoseconds. Its own threads are stopped
// while it grows.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static const volatile int64_t* paused;

__attribute__((constructor)) static void map_file(void) {
  const int file = open("paused", O_RDONLY | O_CLOEXEC);
  if (file < 0) return;
  void* mapped = mmap(NULL, sizeof *paused, PROT_READ, MAP_SHARED, file, 0);
  if (mapped != MAP_FAILED) paused = mapped;
  close(file);
}

int clock_gettime(clockid_t clock, struct timespec* now) {
  if (clock != CLOCK_BOOTTIME || paused == NULL) return (int)syscall(SYS_clock_gettime, clock, now);
  const int64_t second = 1000000000;
  int64_t hidden = 0;
  do {  // a pause may come between the two readings
    hidden = *paused;
    if (syscall(SYS_clock_gettime, clock, now) != 0) return -1;
  } while (hidden != *paused);
  const int64_t shown = now->tv_sec * second + now->tv_nsec - hidden;
  now->tv_sec = shown / second;
  now->tv_nsec = shown % second;
  return 0;
}
