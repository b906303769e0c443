/* Three nodes in C99 alone: they join over TLS, pass messages, change things, look at them, and leave.
     group OPTIONS_OF_DB1 OPTIONS_OF_DB2 OPTIONS_OF_DB3       names, certificates and what else is tested */
#include <hauberk/hauberk.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { nodes = 3, patience = 30000 };

static hauberk_group* group[nodes];
static hauberk_error why;
static int lines_logged = 0;

static void check(int is_good, const char* what, int line) {
  if (is_good) return;
  fprintf(stderr, "group.c:%d: %s\n  %s\n", line, what, why.text);
  exit(1);
}
#define CHECK(is_good) check(is_good, #is_good, __LINE__)
#define OK(call) check((call) == HAUBERK_OK, #call, __LINE__)

static void count_line(void* context, int level, const char* line) {
  if (level <= HAUBERK_LOG_WARNING) fprintf(stderr, "%s\n", line);
  ++*(int*)context;
}

/* Bootstraps the first; each other one has those before it as peers. Log lines of the first are counted. */
static void join(int i, const char* options, char* peers, size_t peers_size) {
  char text[4096];
  hauberk_host host = {0};
  uint16_t port = 0;
  size_t end = strlen(peers);
  host.struct_size = sizeof host;
  host.context = &lines_logged;
  host.log = count_line;
  snprintf(text, sizeof text, "%s; gmcast.listen_addr=127.0.0.1:0; gmcast.peers=%s; pc.bootstrap=%s", options,
           peers, i == 0 ? "yes" : "no");
  OK(hauberk_join(text, NULL, i == 0 ? &host : NULL, &group[i], &why));
  OK(hauberk_get_port(group[i], &port, &why));
  snprintf(peers + end, peers_size - end, "%s127.0.0.1:%u", end == 0 ? "" : ",", (unsigned)port);
}

/* The next event of this kind. */
static const hauberk_event* next(int i, int kind) {
  const hauberk_event* event = NULL;
  do OK(hauberk_receive(group[i], patience, &event, &why));
  while (event->kind != kind);
  return event;
}

static const hauberk_member* member(const hauberk_view* of, const char* name) {
  size_t i = 0;
  while (i < of->members_count && strcmp(of->members[i]->name, name) != 0) ++i;
  CHECK(i < of->members_count);
  return of->members[i];
}

static void await_all_members(int i) {
  const hauberk_view* view;
  do view = next(i, HAUBERK_EVENT_VIEW)->view;
  while (!view->is_primary || view->members_count != nodes);
  CHECK(strlen(view->history) == 36 && view->number > 0);
  CHECK(member(view, "db1")->weight == 1 && !member(view, "db1")->is_arbitrator);
  CHECK(strlen(member(view, "db3")->certificate->fingerprint) == 64);
}

static void pass_messages(void) {
  const hauberk_bytes two[] = {{"b", 1}, {"", 0}};
  uint64_t ticket[nodes], position = 0, order[nodes] = {0};
  int i, k;
  OK(hauberk_broadcast(group[0], "a", 1, &ticket[0], &why));
  OK(hauberk_broadcast_all(group[1], two, 2, &ticket[1], &why));
  OK(hauberk_broadcast(group[2], "c", 1, &ticket[2], &why));
  OK(hauberk_wait_writable(group[0], 1000, patience, &why));
  for (i = 0; i < nodes; ++i) {
    for (k = 0; k < 4; ++k) {
      const hauberk_message* one = next(i, HAUBERK_EVENT_MESSAGE)->message;
      const int sender = one->sender[2] - '1';
      CHECK(sender >= 0 && sender < nodes);
      CHECK((one->ticket != 0) == (sender == i));
      if (one->size == 0) continue;
      CHECK(one->size == 1 && *(const char*)one->payload == 'a' + sender);
      if (one->ticket != 0) CHECK(one->ticket == ticket[i]);
      if (i == 0) order[sender] = one->position;
      CHECK(one->position == order[sender]); /* the same at all */
      position = one->position;
    }
  }
  OK(hauberk_fence(group[0], patience, &order[0], &why));
  CHECK(order[0] >= position);
}

static void look(void) {
  const hauberk_view* view = NULL;
  const hauberk_links* links = NULL;
  hauberk_metrics metrics = {0};
  const char* text = NULL;
  uint64_t commits = 0;
  double value = 0;
  size_t i;
  OK(hauberk_get_view(group[0], &view, &why));
  CHECK(view->is_primary && view->members_count == nodes && view->banned_count == 0);
  CHECK(strstr(view->policy, "socket.ssl=yes") != NULL);
  OK(hauberk_free(view));
  OK(hauberk_get_links(group[0], &links, &why));
  CHECK(links->count == nodes * (nodes - 1));
  for (i = 0; i < links->count; ++i) CHECK(strcmp(links->rows[i]->from, links->rows[i]->to) != 0);
  OK(hauberk_free(links));
  metrics.struct_size = sizeof metrics;
  OK(hauberk_get_metrics(group[0], &metrics, &why));
  CHECK(metrics.is_primary && metrics.members == nodes && metrics.broadcast_messages == 1);
  CHECK(metrics.delivered_messages == 4 && metrics.certificate_ends > 0);
  for (i = 0; i < 21; ++i) commits += metrics.commit_time.counts[i];
  CHECK(commits == 1 && metrics.commit_time.sum_ns > 0);
  OK(hauberk_get_metric(group[0], "hauberk_delivered_messages_total", &value, &why));
  CHECK(value == 4);
  CHECK(hauberk_get_metric(group[0], "hauberk_nothing", &value, &why) == HAUBERK_BAD_OPTION && value == 0);
  CHECK(hauberk_get_metric(group[0], NULL, &value, &why) == HAUBERK_MISUSE);
  OK(hauberk_get_prometheus(group[0], &text, &why));
  CHECK(strstr(text, "hauberk_primary{group=\"test\",node=\"db1\"} 1\n") != NULL);
  OK(hauberk_free(text));
}

static void change(void) {
  const char* answer = NULL;
  const hauberk_policy* policy;
  const hauberk_view* view;
  OK(hauberk_set_weight(group[0], "db3", 2, patience, &why));
  do view = next(1, HAUBERK_EVENT_VIEW)->view;
  while (member(view, "db3")->weight != 2);
  OK(hauberk_set_option(group[0], "gcs.fc_policy", "demote", patience, &why));
  OK(hauberk_change_policy(group[0], "gcs.fc_policy=throttle", 1, patience, &answer, &why));
  CHECK(answer != NULL);
  OK(hauberk_free(answer));
  do policy = next(1, HAUBERK_EVENT_POLICY)->policy;
  while (policy->step != HAUBERK_ABORTED);
  CHECK(policy->is_trial && strcmp(policy->by, "db1") == 0);
  CHECK(hauberk_force_primary(group[0], patience, &why) == HAUBERK_REFUSED); /* it is */
}

static void evict_and_leave(void) {
  const hauberk_event* event;
  int i;
  OK(hauberk_transfer_leadership(group[0], "db2", patience, &why));
  OK(hauberk_evict(group[0], "db3", "it was only a test", patience, &why));
  event = next(2, HAUBERK_EVENT_FAREWELL);
  CHECK(event->farewell->code == HAUBERK_EVICTED);
  CHECK(strstr(event->farewell->text, "it was only a test") != NULL);
  OK(hauberk_allow(group[0], "db3", patience, &why));
  for (i = 1; i >= 0; --i) {
    OK(hauberk_leave(group[i], patience, &why));
    CHECK(next(i, HAUBERK_EVENT_FAREWELL)->farewell->code == HAUBERK_OK);
    CHECK(hauberk_receive(group[i], HAUBERK_FOREVER, &event, &why) == HAUBERK_CLOSED);
  }
  for (i = 0; i < nodes; ++i) OK(hauberk_close(group[i]));
}

int main(int count, char** arguments) {
  char peers[200] = "";
  const char* value = NULL;
  int i;
  if (count != 1 + nodes) return 2;
  CHECK(hauberk_abi() >= HAUBERK_ABI);
  OK(hauberk_get_option(arguments[1], "pc.weight", &value, &why));
  CHECK(strcmp(value, "1") == 0);
  OK(hauberk_free(value));
  for (i = 0; i < nodes; ++i) join(i, arguments[i + 1], peers, sizeof peers);
  for (i = 0; i < nodes; ++i) await_all_members(i);
  pass_messages();
  look();
  change();
  evict_and_leave();
  CHECK(lines_logged > 0);
  printf("hauberk %s: three nodes in C agree\n", hauberk_version());
  return 0;
}
