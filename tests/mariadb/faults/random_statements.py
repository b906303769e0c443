# Random DDL and account statements on a few objects, so that about half of them are mistakes.
import dataclasses

DATABASES = ("d0", "d1")
ACCOUNTS = ("root",) * 5 + ("app",) * 4 + ("reader",)
SETUP = (
    "CREATE DATABASE d0",
    "CREATE DATABASE d1",
    "CREATE DATABASE local",
    "CREATE USER app@localhost",
    "CREATE USER reader@localhost",
    "GRANT ALL ON `d_`.* TO app@localhost WITH GRANT OPTION",
    "GRANT ALL ON local.* TO app@localhost",
    "GRANT SELECT, CREATE, CREATE VIEW, CREATE ROUTINE ON `d_`.* TO reader@localhost",
    "CREATE TABLE local.pages (id INT PRIMARY KEY, page INT) ENGINE=MyISAM",
    "CREATE TABLE local.other (id INT PRIMARY KEY)",
)
SETTINGS = (
    "time_zone = '+05:45'",
    "time_zone = '-08:00'",
    "sql_mode = ''",
    "sql_mode = 'ANSI_QUOTES'",
    "sql_mode = 'NO_BACKSLASH_ESCAPES,STRICT_ALL_TABLES'",
    "innodb_strict_mode = 0",
    "foreign_key_checks = 0",
    "old_passwords = 1",
    "system_versioning_alter_history = KEEP",
    "explicit_defaults_for_timestamp = 0",
    "innodb_compression_default = 1",
    "div_precision_increment = 9",
    "default_week_format = 3",
    "old_mode = ''",
    "check_constraint_checks = 0",
    "sql_if_exists = 1",
    "NAMES latin1",
    "lc_messages = 'de_DE'",
    "lock_wait_timeout = 0",
    "timestamp = 1600000000.25",
    "max_error_count = 0",
    "max_statement_time = 60",
)
TYPES = (
    "INT",
    "BIGINT",
    "TINYINT",
    "CHAR(2)",
    "VARCHAR(40)",
    "VARCHAR(40) CHARSET utf8",
    "DATETIME",
    "TIMESTAMP NULL",
    "DATETIME(6)",
    "DECIMAL(20, 10)",
    "TEXT",
)
DEFAULTS = (
    "",
    "",
    "",
    "NOT NULL",
    "DEFAULT 7",
    "DEFAULT NOW(6)",
    "DEFAULT UUID()",
    "DEFAULT (RAND())",
    "DEFAULT (@mine)",
    "DEFAULT '2020-06-01 12:00:00'",
    "DEFAULT (id / 7)",
    "DEFAULT (WEEK(at))",
    "AS (id + 1) STORED",
    "UNIQUE",
    "COMMENT 'a, b'",
)


@dataclasses.dataclass
class Statement:
    text: str
    before: tuple = ()  # in the same session
    is_large_key: bool = False  # it fails at a server with an old row format


class Statements:
    def __init__(self, chance):
        self.chance = chance

    def any(self, *choices):
        return self.chance.choice(choices)

    def maybe(self, words, percent=25):
        return words if self.chance.randrange(100) < percent else ""

    def name(self, letter, count=3):
        return f"{self.maybe(self.any(*DATABASES) + '.', 15)}{letter}{self.chance.randrange(count)}"

    def table(self):
        return self.name("t", 4)

    def user(self):
        return f"u{self.chance.randrange(4)}"

    def several(self, one):
        return ", ".join(one() for _ in range(self.any(1, 1, 1, 1, 2, 3)))

    def column(self):
        return self.any("n", "at", "c0", "c1", "c2")

    def definer(self):
        return self.maybe(
            self.any("DEFINER=root@localhost", "DEFINER=CURRENT_USER", "DEFINER=nobody@nowhere")
        )

    def create(self, what, name):
        return f"CREATE {self.maybe('OR REPLACE', 40)} {what} {self.maybe('IF NOT EXISTS', 10)} {name}"

    def drop(self, what, names):
        return f"DROP {what} {self.maybe('IF EXISTS')} {names}"

    def clause(self):
        return self.any(
            *[f"ADD {self.column()} {self.any(*TYPES)} {self.any(*DEFAULTS)}"] * 4,
            *[f"MODIFY {self.column()} {self.any(*TYPES)} {self.maybe('NOT NULL', 10)}"] * 2,
            f"DROP {self.any('c0', 'c1', 'c2')}",
            f"ADD {self.maybe('UNIQUE')} KEY k0 ({self.column()})",
            "DROP KEY k0",
            f"ADD CONSTRAINT f{self.chance.randrange(2)} FOREIGN KEY (n) REFERENCES {self.table()} (id)",
            "DROP FOREIGN KEY f0",
            "ADD CHECK (n < 5)",
            "FORCE",
            "ALGORITHM=COPY",
            "ALGORITHM=INSTANT",
            f"RENAME TO {self.table()}",
            "KEY_BLOCK_SIZE=3",
            f"ALTER {self.column()} SET DEFAULT (UUID())",
            self.maybe("ADD SYSTEM VERSIONING") or "DROP SYSTEM VERSIONING",
        )

    def of_tables(self):
        columns = self.any(
            *["(id INT PRIMARY KEY, n INT, at DATETIME)"] * 5,
            "(id INT, id INT)",
            f"LIKE {self.table()}",
            "(id INT PRIMARY KEY, n INT, at TIMESTAMP DEFAULT '2020-06-01 12:00:00')",
            "(id INT PRIMARY KEY, n INT, at DATETIME) PARTITION BY HASH (id) PARTITIONS 2",
        )
        partitions = self.any(
            "PARTITION BY HASH (id) PARTITIONS 2",
            "REMOVE PARTITIONING",
            "ADD PARTITION PARTITIONS 1",
            "TRUNCATE PARTITION p0",
            "COALESCE PARTITION 1",
            "REBUILD PARTITION p1",
            f"EXCHANGE PARTITION p0 WITH TABLE {self.table()}",
        )
        wait = self.maybe(self.any("NOWAIT", "WAIT 1"), 10)
        return self.any(
            *[f"{self.create('TABLE', self.table())} {columns}"] * 3,
            *[f"ALTER TABLE {self.table()} {wait} {self.several(self.clause)}"] * 7,
            self.drop("TABLE", self.several(self.table)),
            f"TRUNCATE {self.table()} {wait}",
            f"RENAME TABLE {self.several(lambda: self.table() + ' TO ' + self.table())}",
            f"{self.create('INDEX', 'k0')} ON {self.table()} ({self.column()}) {wait}",
            f"ALTER TABLE {self.table()} {partitions}",
            f"{self.any('OPTIMIZE', 'ANALYZE', 'REPAIR')} TABLE {self.several(self.table)}",
        )

    def of_programs(self):
        at = self.any(
            "EVERY 1 DAY STARTS '2035-01-01 10:00'", "AT NOW() + INTERVAL 9 YEAR", "AT @later", "EVERY 0 DAY"
        )
        database = self.any(*DATABASES)
        return self.any(
            (
                f"{self.create(self.definer() + ' VIEW', self.name('v'))} AS SELECT id, n / 3 AS third FROM"
                f" {self.table()}"
            ),
            f"ALTER VIEW {self.name('v')} AS SELECT 1 AS one",
            self.drop("VIEW", self.several(lambda: self.name("v"))),
            (
                f"{self.create(self.definer() + ' FUNCTION', self.name('f'))}() RETURNS INT"
                f" {self.maybe('DETERMINISTIC', 50)} RETURN {self.chance.randrange(9)}"
            ),
            f"{self.create(self.definer() + ' PROCEDURE', self.name('p'))}() DO {self.chance.randrange(9)}",
            self.drop("FUNCTION", self.name("f")),
            self.drop("PROCEDURE", self.name("p")),
            (
                f"{self.create(self.definer() + ' TRIGGER', self.name('g'))} BEFORE UPDATE ON"
                f" {self.table()} FOR EACH ROW DO 1"
            ),
            self.drop("TRIGGER", self.name("g")),
            f"{self.create(self.definer() + ' EVENT', self.name('e'))} ON SCHEDULE {at} DO DO 1",
            self.drop("EVENT", self.name("e")),
            f"{self.create('SEQUENCE', self.name('s'))} START WITH {self.any(1, 5, -1)}",
            self.drop("SEQUENCE", self.several(lambda: self.name("s"))),
            f"ALTER DATABASE {database} COLLATE {self.any('latin1_bin', 'utf8mb4_bin', 'nonsense')}",
            self.any(
                f"{self.create('SERVER', 'far')} FOREIGN DATA WRAPPER mysql OPTIONS (HOST 'far')",
                "DROP SERVER far",
                "INSTALL SONAME 'simple_password_check'",
                "UNINSTALL SONAME 'simple_password_check'",
                "FLUSH PRIVILEGES",
            ),
            self.any(
                "DROP DATABASE d1",
                "CREATE OR REPLACE DATABASE d1",
                "CREATE DATABASE d1",
                "CREATE DATABASE d1",
            ),
        )

    def of_accounts(self):
        def grantee():
            return self.any(*[self.user()] * 4, self.user() + " IDENTIFIED BY 'secret'", "r0", "CURRENT_USER")

        rights = self.any(
            "SELECT ON d0.*",
            "INSERT, UPDATE ON d0.*",
            f"SELECT ON {self.table()}",
            "EXECUTE ON FUNCTION f0",
            f"UPDATE (n), SELECT (id, c0) ON {self.table()}",
        )
        password = self.maybe(
            self.any("IDENTIFIED BY 'secret'", "IDENTIFIED BY PASSWORD 'short'", "IDENTIFIED VIA nonsense"),
            50,
        )
        role, proxied = self.any("r0", "r1"), self.any(
            "''@''", "``@`%`", "app@localhost", "u0", "'u1'@10.0.0.1", "CURRENT_USER"
        )
        return self.any(
            *[self.create("USER", self.several(lambda: f"{self.user()} {password}"))] * 2,
            self.drop("USER", self.several(self.user)),
            f"RENAME USER {self.several(lambda: self.user() + ' TO ' + self.user())}",
            (
                f"ALTER USER {self.any(self.several(self.user), 'CURRENT_USER()')} WITH MAX_USER_CONNECTIONS"
                f" {self.any(0, 99)}"
            ),
            f"SET PASSWORD FOR {self.user()} = PASSWORD('{self.chance.randrange(9)}')",
            self.create("ROLE", role),
            self.drop("ROLE", role),
            f"SET DEFAULT ROLE {role} FOR {self.user()}",
            *[f"GRANT {rights} TO {self.several(grantee).replace('CURRENT_USER', self.user())}"] * 2,
            f"GRANT PROXY ON {proxied} TO {self.several(self.user)}",
            f"REVOKE PROXY ON {proxied} FROM {self.user()}",
            f"GRANT {role} TO {self.several(grantee)}",
            f"REVOKE {role} FROM {self.several(self.user)}",
            f"REVOKE {rights} FROM {self.several(self.user)}",
            f"REVOKE ALL, GRANT OPTION FROM {self.several(self.user)}",
        )

    def of_one_server(self):
        temporary = ("CREATE TEMPORARY TABLE mine (id INT)",)
        return self.any(
            Statement(f"RENAME TABLE mine TO {self.table()}", temporary),
            Statement(self.drop("TABLE", f"mine, {self.table()}"), temporary),
            Statement(f"RENAME TABLE t0 TO {self.table()}", ("CREATE TEMPORARY TABLE t0 (id INT)",)),
            Statement(f"RENAME TABLE mine TO yours, {self.table()} TO {self.table()}", temporary),
            Statement(
                self.any("ALTER TABLE local.pages ADD UNIQUE u (page)", "ALTER TABLE local.pages DROP KEY u")
            ),
            Statement(self.any("TRUNCATE mysql.slow_log", "ALTER TABLE mysql.general_log FORCE")),
            Statement(
                "CREATE OR REPLACE TABLE d0.engines (id INT PRIMARY KEY)",
                ("SET default_storage_engine = Aria",),
            ),
            Statement(
                f"ALTER TABLE {self.table()} FORCE, ALGORITHM=COPY", ("SET max_statement_time = 0.003",)
            ),
            Statement(
                "EXECUTE prepared USING 5",
                (f"PREPARE prepared FROM 'ALTER TABLE {self.table()} ADD c1 INT DEFAULT ?'",),
            ),
        )

    def next(self):
        if self.chance.randrange(700) == 0:
            return Statement(
                "CREATE OR REPLACE TABLE d0.mails (a VARCHAR(255) CHARSET utf8mb4 PRIMARY KEY)",
                is_large_key=True,
            )
        if self.chance.randrange(6) == 0:  # else hardly anything would exist
            return Statement(
                self.any(
                    *[f"CREATE TABLE IF NOT EXISTS {self.table()} (id INT PRIMARY KEY, n INT, at DATETIME)"]
                    * 3,
                    f"CREATE USER IF NOT EXISTS {self.several(self.user)}",
                )
            )
        if self.chance.randrange(14) == 0:
            return self.of_one_server()
        text = self.any(self.of_tables, self.of_tables, self.of_programs, self.of_accounts)()
        before = [f"SET {self.any(*SETTINGS)}" for _ in range(self.any(0, 0, 1, 3))]
        if self.chance.randrange(12) == 0:
            before.append(f"LOCK TABLES {self.any('local.other', self.table())} {self.any('WRITE', 'READ')}")
        prefix = self.maybe(
            f"SET STATEMENT {self.any('lock_wait_timeout = 0', 'innodb_strict_mode = 0')} FOR ", 5
        )
        return Statement(prefix + text, ("SET @mine = 3, @later = '2036-01-01'", *before))
