"""Connections to the lab's databases, with the same methods for each product.

`write(number)` returns when the server has acknowledged the number, `numbers()` returns all that the server holds, and
`is_writable()` says whether it accepts writes of clients. Each method raises an exception if the server does not answer.
"""
import contextlib
import importlib
import socket

USER, PASSWORD, DATABASE = "app", "secret", "app"  # as in the manual's pages
NETWORK_TIMEOUT_MS = 1000  # ends a connection whose packets are not acknowledged, but not one with a slow server


class Sql:
    def query(self, statement):
        with self.connection.cursor() as cursor:
            cursor.execute(statement)
            return cursor.fetchall() if cursor.description else None

    def create(self):
        self.query("CREATE TABLE IF NOT EXISTS writes (number bigint PRIMARY KEY)")

    def write(self, number):
        self.query(f"INSERT INTO writes VALUES ({number})")

    def numbers(self):
        return {number for number, in self.query("SELECT number FROM writes")}


class Postgresql(Sql):
    def __init__(self, host):
        self.connection = importlib.import_module("psycopg2").connect(
            host=host, user=USER, password=PASSWORD, dbname=DATABASE, sslmode="disable", gssencmode="disable",
            tcp_user_timeout=NETWORK_TIMEOUT_MS, keepalives_idle=1, keepalives_interval=1)
        self.connection.autocommit = True

    def write(self, number):
        super().write(number)
        # A commit that is cancelled while it waits for a standby succeeds with a warning.
        if self.connection.notices and self.connection.notices.pop().startswith("WARNING"):
            raise OSError("the commit was not replicated")

    def is_writable(self):
        return not self.query("SELECT pg_is_in_recovery()")[0][0]


def limit(connection):
    """Gives a socket the timeouts that libpq sets for PostgreSQL."""
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option, value in ((socket.TCP_USER_TIMEOUT, NETWORK_TIMEOUT_MS), (socket.TCP_KEEPIDLE, 1), (socket.TCP_KEEPINTVL, 1)):
        connection.setsockopt(socket.IPPROTO_TCP, option, value)
    return connection


class Mariadb(Sql):
    def __init__(self, host):
        self.connection = importlib.import_module("pymysql").connect(
            host=host, user=USER, password=PASSWORD, database=DATABASE, autocommit=True, defer_connect=True)
        self.connection.connect(limit(socket.create_connection((host, 3306), NETWORK_TIMEOUT_MS / 1000)))

    def is_writable(self):
        return not self.query("SELECT @@read_only")[0][0]


class Galera(Mariadb):
    def is_writable(self):
        return self.query("SHOW STATUS LIKE 'wsrep_ready'")[0][1] == "ON"

    def node(self):
        return self.query("SELECT @@hostname")[0][0]


class Redis:
    def __init__(self, host):
        self.connection = limit(socket.create_connection((host, 6379), NETWORK_TIMEOUT_MS / 1000))
        self.connection.settimeout(None)
        self.replies = self.connection.makefile("rb")
        self.command(f"AUTH {PASSWORD}")

    def command(self, text):
        self.connection.sendall(f"{text}\r\n".encode())
        return self.reply()

    def reply(self):
        line = self.replies.readline().decode().strip()
        if not line or line[0] == "-":
            raise OSError(line or "the connection was closed")
        if line[0] == "*":
            return [self.reply() for _ in range(int(line[1:]))]
        return self.replies.read(int(line[1:]) + 2).decode().strip() if line[0] == "$" else line[1:]

    def create(self):
        pass

    def write(self, number):
        self.command(f"SADD writes {number}")

    def numbers(self):
        return set(map(int, self.command("SMEMBERS writes")))

    def is_writable(self):
        return self.command("ROLE")[0] == "master"


DRIVERS = {"postgresql": Postgresql, "mariadb": Mariadb, "galera": Galera, "redis": Redis}


def close(server):
    """Closes a connection, which may be broken or None."""
    with contextlib.suppress(Exception):
        server.connection.close()
