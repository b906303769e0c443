# Parts of the fault change-over: data that a dump would alter, differences that a move must name, and events.
from steps import demand, wait

HARD_DATA = (
    "CREATE TABLE hauberk.places (id INT PRIMARY KEY, latitude FLOAT, v DOUBLE AS (latitude), at POINT)",
    "INSERT INTO hauberk.places (id, latitude, at) VALUES (1, 48.858372, POINT(1, 2)), (2, 1234567, NULL)",
    "CREATE TABLE hauberk.prices (id INT PRIMARY KEY, cents INT) WITH SYSTEM VERSIONING",
    "INSERT INTO hauberk.prices VALUES (1, 100)",
    "UPDATE hauberk.prices SET cents = 200",
    "CREATE TABLE hauberk.Prices (`it's` VARCHAR(9) PRIMARY KEY, `a``b` TEXT, hidden INT INVISIBLE)",
    "INSERT INTO hauberk.Prices VALUES ('a', '')",
    "CREATE VIEW hauberk.cheap AS SELECT id FROM hauberk.prices WHERE cents < 150",
    "CREATE SEQUENCE hauberk.numbers INCREMENT BY 0 NOCACHE",
    "CREATE TABLE hauberk.fees (id UUID DEFAULT UUID() PRIMARY KEY, event TEXT, provider TEXT DEFAULT '')",
    "CREATE DATABASE Sys",
    "CREATE TABLE Sys.t (id INT PRIMARY KEY) SELECT 1 AS id",
    "CREATE DATABASE MySQL",
    "CREATE TABLE MySQL.access_log (id INT PRIMARY KEY) SELECT 2 AS id",
    "CREATE TABLE MySQL.`two\nlines` (id INT PRIMARY KEY) SELECT 3 AS id",
    r"CREATE USER 'two\nlines\\' IDENTIFIED BY 'two\nlines\\'",
)
ODD_USER = "two\nlines\\"
# These tables are not replicated, so each server gets the statements.
TIME_ZONE = (
    "INSERT INTO mysql.time_zone VALUES (1, 'N')",
    "INSERT INTO mysql.time_zone_name VALUES ('Test/East', 1)",
    "INSERT INTO mysql.time_zone_transition_type VALUES (1, 0, 7200, 0, 'TE')",
)
LATER_DATA = (
    "UPDATE hauberk.prices SET cents = 300",
    "DELETE FROM hauberk.prices",
    "DO NEXTVAL(hauberk.numbers)",
    "CREATE USER late IDENTIFIED BY 'late'",
    "GRANT SELECT (id) ON hauberk.places TO late",
)
ANSWERS = {
    "SELECT ROUND(latitude, 6) FROM hauberk.places ORDER BY id": ["48.858372", "1234567.000000"],
    "SELECT cents FROM hauberk.prices FOR SYSTEM_TIME ALL ORDER BY 1": ["100", "200", "300"],
    "SELECT next_not_cached_value > 3 FROM hauberk.numbers": ["1"],
    "SELECT HOUR(CONVERT_TZ('2026-07-01 12:00', '+00:00', 'Test/East'))": ["14"],
    "SELECT (SELECT id FROM Sys.t) + (SELECT id FROM MySQL.access_log) + id FROM MySQL.`two\nlines`": ["6"],
}
# A statement at one server, and the name by which a move reports its effect.
DIFFERENCES = {
    "UPDATE hauberk.places SET latitude = 48.8584 WHERE id = 1": "rows of `hauberk`.`places`",
    "DELETE HISTORY FROM hauberk.prices": "rows of `hauberk`.`prices`",
    "UPDATE hauberk.Prices SET `a``b` = NULL": "rows of `hauberk`.`Prices`",
    "UPDATE Sys.t SET id = 0": "rows of `Sys`.`t`",
    "DELETE FROM MySQL.access_log": "rows of `MySQL`.`access_log`",
    "UPDATE mysql.time_zone_transition_type SET `Offset` = 0": "rows of `mysql`.`time_zone_transition_type`",
    "CREATE DATABASE extra": "database extra",
    "ALTER TABLE MySQL.`two\nlines` ADD KEY more (id)": r"definition of `MySQL`.`two\nlines`",
    "ALTER VIEW hauberk.cheap AS SELECT 1 AS id": "definition of `hauberk`.`cheap`",
    "ALTER SEQUENCE hauberk.numbers MAXVALUE 99": "rows of `hauberk`.`numbers`",
    "DROP TRIGGER hauberk.more": "trigger more of `hauberk`.`items`",
    "ALTER PROCEDURE hauberk.add_item SQL SECURITY INVOKER": "rows of `mysql`.`proc` for hauberk.add_item",
    "DROP EVENT hauberk.off": "rows of `mysql`.`event` for hauberk.off",
    "ALTER USER app IDENTIFIED BY 'other'": "rows of `mysql`.`global_priv` for app@%",
    "GRANT RELOAD ON *.* TO retired": "privileges of 'retired'@'%'",
    "REVOKE DELETE ON hauberk.* FROM writing": "rows of `mysql`.`db` for writing@",
}
BOOK = "INSERT INTO hauberk.fees (event, provider) VALUES ('{}', @@wsrep_provider)"


def run_locally(server, *statements):
    """Neither its cluster nor its replica learns of them."""
    with server.connect() as client:
        for statement in ("SET sql_log_bin=0, wsrep_on=OFF", *statements):
            client.query(statement)


def check_answers(cluster):
    for one in cluster.servers:
        for query, wanted in ANSWERS.items():
            answer = [value for value, in one.query(query, sync=True)]
            demand(f"{one.name} answers {query} with {wanted}, not {answer}", answer == wanted)


def make_events(first, second):
    """Two recurring events at different servers, one that is disabled, and one that has had its only run."""
    create = "CREATE OR REPLACE DEFINER=boss EVENT hauberk."
    first.query(f"{create}fee ON SCHEDULE EVERY 1 SECOND DO {BOOK.format('fee')}")
    first.query(f"{create}off ON SCHEDULE EVERY 1 SECOND DISABLE DO {BOOK.format('off')}")
    first.query("DELETE FROM hauberk.fees WHERE event = 'once'")
    first.query(f"{create}once ON SCHEDULE AT NOW() ON COMPLETION PRESERVE DO {BOOK.format('once')}")
    wait("the single run is over", lambda: fees(first, "once"))
    with second.connect() as client:
        client.query("SET NAMES latin1")
        client.query("CREATE OR REPLACE DEFINER=writing EVENT hauberk.`é's` ON SCHEDULE EVERY 1 DAY DO DO 0")


def fees(server, event):
    return server.query(f"SELECT provider FROM hauberk.fees WHERE event = '{event}'", sync=True)


def check_events(change, first, second):
    """Only these servers run the two recurring events, which have kept their definers and character sets."""
    for name, one in change.names.items():
        enabled = one.query("SELECT definer, character_set_client FROM mysql.event WHERE status = 'ENABLED'"
                            " AND name != 'slow' ORDER BY 1", sync=True)
        wanted = [("boss@%", "utf8mb4")] * (one is first) + [("writing@", "latin1")] * (one is second)
        demand(f"{name} has enabled {wanted}, not {enabled}", enabled == wanted)
    booking = (str(first.provider),)
    before = fees(first, "fee").count(booking)
    wait("the fee is booked again", lambda: fees(first, "fee").count(booking) > before)
    demand("no other event has run", len(fees(first, "once")) == 1 and not fees(first, "off"))


def start_slow_event(server):
    """Some run of it is always under way."""
    server.query(f"CREATE EVENT hauberk.slow ON SCHEDULE EVERY 1 SECOND DO BEGIN {BOOK.format('begun')};"
                 f" DO SLEEP(4); {BOOK.format('ended')}; END")
    wait("the slow event runs", lambda: fees(server, "begun"))


def end_slow_event(former, server):
    """At `former` no run was cut short."""
    server.query("DROP EVENT hauberk.slow")
    begun, ended = (fees(server, one).count((str(former.provider),)) for one in ("begun", "ended"))
    demand(f"all {begun} runs have ended, not {ended}", begun == ended)
