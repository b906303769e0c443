/* counter.cpp in C. Type a number to add it, or an empty line to read it.   counter 'OPTION=VALUE; …' */
#include <hauberk/service.h>
#include <stdio.h>
#include <string.h>

static unsigned long long value;

static int apply(void* context, const void* command, size_t size, hauberk_writer* result) {
  const char* digits = command;
  unsigned long long more = 0;
  char sum[32];
  (void)context;
  for (size_t i = 0; i < size && digits[i] >= '0' && digits[i] <= '9'; ++i)
    more = 10 * more + (unsigned)(digits[i] - '0');
  return hauberk_write(result, sum, (size_t)snprintf(sum, sizeof sum, "%llu", value += more));
}
static int snapshot(void* context, hauberk_writer* to) { return hauberk_write(to, context, sizeof value); }
static int restore(void* context, hauberk_reader* from) {
  return hauberk_read(from, context, sizeof value, NULL);
}
static void show(void* context) { printf("%llu\n", *(const unsigned long long*)context); }

int main(int count, char** arguments) {
  const hauberk_state_machine state = {.struct_size = sizeof state,
                                       .context = &value,
                                       .apply = apply,
                                       .snapshot = snapshot,
                                       .restore = restore};
  hauberk_service* service;
  hauberk_error why;
  char line[100];
  if (hauberk_service_start(count == 2 ? arguments[1] : "", &state, NULL, &service, &why) != HAUBERK_OK) {
    fprintf(stderr, "%s\n", why.text);
    return 1;
  }
  while (fflush(stdout) == 0 && fgets(line, sizeof line, stdin) != NULL) {
    const hauberk_bytes* sum;
    if (line[0] == '\n') {
      if (hauberk_service_read(service, show, &value, 10000, &why) != HAUBERK_OK) puts(why.text);
    } else if (hauberk_service_submit(service, NULL, line, strlen(line), 10000, &sum, &why) == HAUBERK_OK) {
      puts(sum->data);
      hauberk_free(sum);
    } else {
      puts(why.text);
    }
  }
  return hauberk_service_close(service);
}
