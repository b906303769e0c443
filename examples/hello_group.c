/* hello_group.cpp in C: joins with the options given, says hello, prints what the group tells, and leaves
   once it has heard three hellos or is told to end (Ctrl-C).   hello_group_c 'group.name=…; node.name=…; …'
 */
#include <hauberk/hauberk.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

static volatile sig_atomic_t is_time_to_go = 0;

static void go(int signal) { is_time_to_go = signal; }

static int failed(const hauberk_error* why) {
  fprintf(stderr, "%s\n", why->text);
  return 1;
}

int main(int count, char** arguments) {
  const char* options = count == 2 ? arguments[1] : "";
  const char* name;
  char hello[300];
  hauberk_group* group;
  const hauberk_event* event;
  hauberk_error why;
  int heard = 0;

  if (hauberk_get_option(options, "node.name", &name, &why) != HAUBERK_OK) return failed(&why);
  snprintf(hello, sizeof hello, "hello from %s", name);
  hauberk_free(name);

  /* Blocks until this node is a member of a group that has a quorum. */
  if (hauberk_join(options, NULL, NULL, &group, &why) != HAUBERK_OK) return failed(&why);
  signal(SIGINT, go);
  signal(SIGTERM, go);
  /* The quorum may be out of reach for a moment, as when others join whose links are not made yet. */
  int sent = hauberk_broadcast(group, hello, strlen(hello), NULL, &why);
  while (sent == HAUBERK_NOT_PRIMARY && hauberk_wait_primary(group, 30000, &why) == HAUBERK_OK)
    sent = hauberk_broadcast(group, hello, strlen(hello), NULL, &why);
  if (sent != HAUBERK_OK) failed(&why);

  /* An event lives until the next one is asked for. After the farewell there is none. */
  while (hauberk_receive(group, 100, &event, &why) != HAUBERK_CLOSED) {
    if (event == NULL) {
      /* nothing new */
    } else if (event->view != NULL) {
      size_t i;
      printf(event->view->is_primary ? "members:" : "no quorum:");
      for (i = 0; i < event->view->members_count; ++i) printf(" %s", event->view->members[i]->name);
      printf("\n");
    } else if (event->message != NULL) {
      printf("%llu %.*s\n", (unsigned long long)event->position, (int)event->message->size,
             (const char*)event->message->payload);
      if (++heard == 3) is_time_to_go = 1;
    } else if (event->farewell != NULL) {
      printf("%s\n", event->farewell->code == HAUBERK_OK ? "left the group" : event->farewell->text);
    }
    fflush(stdout);
    if (is_time_to_go) hauberk_leave(group, 5000, &why); /* the farewell says how that went */
  }
  hauberk_close(group);
  return 0;
}
