# The checker against small histories, one for each anomaly.
#
#     cd tests/mariadb && python3 -B -m unittest chaos.checker_test
import unittest

from .alters import marks_in, mislogged
from .checker import check, check_turns
from .compare import State, differences, unlogged
from .history import Append, Lists, Outcome, Read, Transaction, outcome_of
from .logs import COPY_BEGINS, SIGNS

OK, REFUSED, UNKNOWN = Outcome.ACKNOWLEDGED, Outcome.REFUSED, Outcome.UNKNOWN
A1, A2, B1, B2 = (Append(key, element) for key in "ab" for element in (1, 2))


def at(began: float, outcome: Outcome, *steps: Append | Read,
       waits: bool = False) -> Transaction:
    """It lasts a second."""
    return Transaction("n1", began, began + 1, outcome, list(steps), waits)


def kinds(final: Lists, *history: Transaction) -> list[str]:
    return [one.kind for one in check(list(history), final)]


class Outcomes(unittest.TestCase):
    def test_each_as_it_was_told(self) -> None:
        self.assertEqual([], kinds(
            {"a": (1,), "b": (1,)}, at(0, OK, A1, B1), at(0, REFUSED, A2, B2)))

    def test_an_unknown_one_may_be_there_or_not(self) -> None:
        self.assertEqual([], kinds({"a": (1,)}, at(0, UNKNOWN, A1)))
        self.assertEqual([], kinds({}, at(0, UNKNOWN, A1)))

    def test_lost(self) -> None:
        self.assertEqual(["lost"], kinds({}, at(0, OK, A1)))

    def test_lost_in_part(self) -> None:
        self.assertEqual(["lost"], kinds({"a": (1,)}, at(0, OK, A1, B1)))

    def test_refused_but_kept(self) -> None:
        self.assertEqual(["refused-but-visible"],
                         kinds({"a": (1,)}, at(0, REFUSED, A1)))

    def test_refused_but_read(self) -> None:
        self.assertEqual(["refused-but-visible"], kinds(
            {}, at(0, REFUSED, A1), at(2, OK, Read("a", (1,)))))

    def test_torn(self) -> None:
        self.assertEqual(["torn"], kinds({"a": (1,)}, at(0, UNKNOWN, A1, B1)))

    def test_read_but_never_acknowledged(self) -> None:
        self.assertEqual(["vanished"], kinds(
            {}, at(0, UNKNOWN, A1), at(2, OK, Read("a", (1,)))))

    def test_duplicate(self) -> None:
        self.assertEqual(["duplicate"], kinds({"a": (1, 1)}, at(0, OK, A1)))

    def test_invented(self) -> None:
        self.assertEqual(["invented"], kinds({"a": (1, 9)}, at(0, OK, A1)))
        self.assertEqual(["invented"], kinds({}, at(0, OK, Read("a", (9,)))))

    def test_what_errors_mean(self) -> None:
        self.assertIs(REFUSED, outcome_of(1213, was_commit_sent=True))
        for error in (None, 1180, 1317, 1927):
            self.assertIs(UNKNOWN, outcome_of(error, was_commit_sent=True))
            self.assertIs(REFUSED, outcome_of(error, was_commit_sent=False))


class Orders(unittest.TestCase):
    def test_a_read_in_another_order(self) -> None:
        self.assertEqual(["incompatible-order"], kinds(
            {"a": (1, 2)}, at(0, OK, A1), at(0, OK, A2),
            at(2, OK, Read("a", (2, 1)))))

    def test_an_element_has_left_the_middle(self) -> None:
        self.assertIn("incompatible-order", kinds(
            {"a": (2,)}, at(0, UNKNOWN, A1), at(0, OK, A2),
            at(2, OK, Read("a", (1, 2)))))

    def test_two_keys_in_opposite_orders(self) -> None:
        both = at(0, OK, A1, B1), at(0, OK, A2, B2)
        self.assertEqual([], kinds({"a": (2, 1), "b": (2, 1)}, *both))
        self.assertEqual(["incompatible-order"],
                         kinds({"a": (1, 2), "b": (2, 1)}, *both))

    def test_each_has_read_the_other(self) -> None:
        self.assertEqual(["incompatible-order"], kinds(
            {"a": (1,), "b": (1,)}, at(0, OK, A1, Read("b", (1,))),
            at(0, OK, B1, Read("a", (1,)))))

    def test_a_read_of_its_own_write(self) -> None:
        self.assertEqual([], kinds(
            {"a": (1,)}, at(0, OK, A1, Read("a", (1,)), waits=True)))

    def test_a_read_of_half_a_transaction(self) -> None:
        self.assertEqual(["torn"], kinds(
            {"a": (1,), "b": (1,)}, at(0, OK, A1, B1),
            at(0, OK, Read("a", (1,)), Read("b", ()))))


class StaleReads(unittest.TestCase):
    def after_a_write(self, began: float, waits: bool) -> list[str]:
        return kinds({"a": (1,)}, at(0, OK, A1),
                     at(began, OK, Read("a", ()), waits=waits))

    def test_after_the_acknowledgement(self) -> None:
        self.assertEqual(["stale"], self.after_a_write(2, waits=True))

    def test_at_the_same_time(self) -> None:
        self.assertEqual([], self.after_a_write(0.5, waits=True))

    def test_without_sync_wait(self) -> None:
        self.assertEqual([], self.after_a_write(2, waits=False))

    def test_after_another_read(self) -> None:
        self.assertEqual(["stale"], kinds(
            {"a": (1,)}, at(0, UNKNOWN, A1), at(2, OK, Read("a", (1,))),
            at(4, OK, Read("a", ()), waits=True)))


class Ring(unittest.TestCase):
    def test_only_the_counts_that_are_possible(self) -> None:
        outcomes = [OK, OK, UNKNOWN, REFUSED]
        self.assertEqual([2, 3], [turned for turned in range(5)
                                  if not check_turns(turned, 5, outcomes)])

    def test_more_than_once_around(self) -> None:
        self.assertEqual([], check_turns(-3, 5, 7 * [OK]))


class Servers(unittest.TestCase):
    STATE = State({"t": ("CREATE", "1")}, ["77-1-5"], {"a": (1,)}, 0, [])

    def third_with(self, **changes: object) -> list[str]:
        states = {"n1": self.STATE, "n2": self.STATE,
                  "n3": self.STATE._replace(**changes)}
        return [one.kind for one in differences(states, has_log_bin=True)]

    def test_equal(self) -> None:
        self.assertEqual([], self.third_with())

    def test_rows_definitions_and_tables(self) -> None:
        for changes in ({"lists": {"a": (1, 1)}}, {"contents": {}},
                        {"contents": {"t": ("CREATE", "2")}},
                        {"contents": {"t": ("CREATE other", "1")}}):
            self.assertEqual(["different-data"], self.third_with(**changes))

    def test_gtids(self) -> None:
        self.assertEqual(["different-gtids"], self.third_with(gtid=["77-1-4"]))

    def test_no_server_has_the_domain(self) -> None:
        states = dict.fromkeys(["n1", "n2"], self.STATE._replace(gtid=[]))
        self.assertTrue(differences(states, has_log_bin=True))
        self.assertFalse(differences(states, has_log_bin=False))

    def test_orphans(self) -> None:
        self.assertEqual(["orphans"], self.third_with(orphans=[("4",)]))


class BinaryLogs(unittest.TestCase):
    LOG = ("### UPDATE `chaos`.`lists_0`\n### WHERE\n###   @1=4\n"
           "###   @2='7 11'\n### SET\n###   @1=4\n###   @2='7 11 12'\n")

    def lacks(self, outcome: Outcome, element: int) -> bool:
        return bool(unlogged("n1", self.LOG, [
            at(0, outcome, Append("lists_0/4", element))]))

    def test_only_the_event_that_appends_a_number_counts(self) -> None:
        self.assertEqual([False, True, True, True],
                         [self.lacks(OK, one) for one in (12, 11, 4, 2)])

    def test_what_was_not_acknowledged_may_be_missing(self) -> None:
        self.assertFalse(self.lacks(UNKNOWN, 11))


class LongAlters(unittest.TestCase):
    MARK = Append("marks/7", 7)
    INDEX = "  KEY `slow` (`slow`) COMMENT 'mark 7',\n"

    def test_a_statement_leaves_one_mark(self) -> None:
        self.assertEqual([["lost"], [], ["duplicate"]],
                         [kinds(marks_in(self.INDEX * count), at(0, OK, self.MARK))
                          for count in range(3)])

    def test_one_that_failed_leaves_none(self) -> None:
        self.assertEqual(["refused-but-visible"],
                         kinds(marks_in(self.INDEX), at(0, REFUSED, self.MARK)))

    def test_a_binary_log_has_each_once(self) -> None:
        for step, text in ((self.MARK, self.INDEX), (Append("lists_0/4", 12), BinaryLogs.LOG)):
            self.assertEqual(
                [["incomplete-log"], [], ["surplus-in-log"]],
                [[one.kind for one in mislogged("n1", text * count, [at(0, OK, step)],
                                                {step.key: (step.element,)})]
                 for count in range(3)])


class LogLines(unittest.TestCase):
    def test_a_script_that_sends_nothing_is_no_copy(self) -> None:
        for words in ("Running: '", "Initiating SST/IST transfer on DONOR side ("):
            line = f"WSREP: {words}wsrep_sst_rsync --role 'donor' --address 'a'"
            self.assertTrue(COPY_BEGINS.search(line))
            self.assertFalse(COPY_BEGINS.search(line + " --bypass"))

    def test_signs(self) -> None:
        self.assertTrue(SIGNS["crash"].match(
            "260101 12:00:00 [ERROR] mariadbd got signal 11 ;"))
        self.assertTrue(SIGNS["apply-failed"].match(
            "[ERROR] Slave SQL: Could not execute Write_rows_v1 event on t"))
