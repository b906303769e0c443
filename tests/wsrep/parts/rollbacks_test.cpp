// Which parts of its own transactions a server may drop behind a change of the schema.
#include "wsrep/commit/rollbacks.hpp"

#include <gmock/gmock.h>

namespace hauberk::wsrep {
namespace {

TEST(Rollbacks, keep_the_parts_of_a_transaction_that_may_be_committed_elsewhere) {
  const server_exports names([](const char* /*name*/) -> void* { return nullptr; });
  const gate committed;
  const std::atomic<server_life> life;
  counters counted;
  const uuid server;
  sender out(server, names, committed, life, counted, [](os::instant) { return true; });
  rollbacks voided(out, {});
  voided.add(1, true);
  voided.note_unknown_end(2);
  voided.add(2, true);
  EXPECT_FALSE(voided.may_commit(1));
  EXPECT_TRUE(voided.may_commit(2));
  voided.note_applied(2);
  EXPECT_FALSE(voided.may_commit(2));
  EXPECT_THAT(voided.unapplied(), testing::ElementsAre(1));
}

}  // namespace
}  // namespace hauberk::wsrep
