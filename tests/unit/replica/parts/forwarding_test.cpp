// a, b and c are in one segment; the leader d is in another.
#include "replica/ordering/spread.hpp"
#include "unit/replica/parts/one_member.hpp"

namespace hauberk::replica::parts {
namespace {

class forwarders : public one_member {
 protected:
  forwarders() {
    begin("abcde", 'd');
    for (const char name : {'b', 'c'}) peer_of(name).segment = 0;
    for (const char name : {'d', 'e'}) peer_of(name).segment = 1;
    (void)forwarding_.choose();
  }

  uuid chosen_for(char sender) {
    (void)forwarding_.choose();
    return forwarding_.forwarder_of(peer_of(sender));
  }
  void ask_for(char by, char sender) { forwarding_.handle(peer_of(by), {{}, {process_of(sender)}}); }
  static data one_of(const seat_id& origin, std::size_t bytes = 1) {
    return {1, 0, 0, {base::buffer::copy(std::string(bytes, 'x'))}, origin};
  }

  followers its_followers_{my_, out_};
  batching batching_{my_, its_followers_, storing_, forwarding_};
  spread spread_{my_, out_, my_.senders, outbox_, batching_, forwarding_};
};

TEST_F(forwarders, one_that_is_asked_turns_to_the_sender) {
  ASSERT_EQ(chosen_for('e'), process_of('b'));
  ask_for('b', 'e');
  EXPECT_TRUE(chosen_for('e').is_nil());
}

TEST_F(forwarders, a_peer_without_a_known_segment_neither_forwards_nor_is_forwarded) {
  peer_of('b').segment.reset();
  EXPECT_EQ(chosen_for('e'), process_of('c'));
  peer_of('d').segment.reset();
  ask_for('c', 'd');
  forwarding_.pass_on(peer_of('d'), one_of({}));
  EXPECT_TRUE(sent<data>().empty());
}

TEST_F(forwarders, only_the_chosen_one_is_believed) {
  spread_.handle_forwarded(peer_of('c'), one_of(seat_of('e')));
  spread_.handle_forwarded(peer_of('b'), one_of(seat_of('e', 2)));
  spread_.handle_forwarded(peer_of('b'), one_of(seat_of('a')));
  EXPECT_EQ(my_.pooled_bytes(), 0U);
  spread_.handle_forwarded(peer_of('b'), one_of(seat_of('e')));
  EXPECT_EQ(my_.senders.of(seat_of('e')).received.have(), 1U);
}

TEST_F(forwarders, a_process_that_is_no_member_gets_nothing) {
  link('f');
  ask_for('f', 'd');
  forwarding_.pass_on(peer_of('d'), one_of({}));
  EXPECT_TRUE(sent<data>().empty());
}

TEST_F(forwarders, a_link_that_takes_nothing_costs_half_of_its_credit) {
  ask_for('b', 'd');
  const data large = one_of({}, my_.settings.credit_bytes / 8);
  for (int i = 0; i < 20; ++i) forwarding_.pass_on(peer_of('d'), large);
  EXPECT_EQ(sent<data>().size(), 4U);
}

}  // namespace
}  // namespace hauberk::replica::parts
