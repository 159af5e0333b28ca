"""What all rows share: a server, a directory, and the clock."""

from __future__ import annotations

import http.client
import itertools
import json
import os
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import urlencode, urlsplit

TIMEOUT_SECONDS = 120
Json = dict[str, Any]


class Failed(Exception):
    """The product did not do what the row measures."""


class Skipped(Exception):
    """A program that the row needs is missing."""


@dataclass(frozen=True)
class Row:
    """`measure` prepares an input of the specified size, and uses `Site.timed` once. It can return the actual size. Without sizes, it gets 1."""

    feature: str
    interface: str
    measure: Callable[[Site, int], int | None]
    unit: str = ""
    sizes: tuple[int, ...] = (1,)


@dataclass(frozen=True)
class Timing:
    seconds: float
    client_cpu: float
    server_cpu: float


def require(condition: object, problem: str) -> None:
    if not condition:
        raise Failed(problem)


def wait_until(condition: Callable[[], object], problem: str) -> None:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        require(time.monotonic() < deadline, f"timeout: {problem}")
        time.sleep(0.01)


def cpu_seconds(*roots: int) -> list[float]:
    """Returns the CPU time of each process with its descendants, running or finished."""
    own: dict[int, int] = {}
    children: dict[int, list[int]] = {}
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with suppress(FileNotFoundError, ProcessLookupError):
            fields = stat.read_text().rpartition(")")[2].split()
            own[int(stat.parent.name)] = sum(map(int, fields[11:15]))
            children.setdefault(int(fields[1]), []).append(int(stat.parent.name))

    def ticks(process: int) -> int:
        return own.get(process, 0) + sum(map(ticks, children.get(process, [])))

    return [ticks(root) / os.sysconf("SC_CLK_TCK") for root in roots]


class Http:
    """A JSON client on one connection."""

    def __init__(self, url: str) -> None:
        self.connection = http.client.HTTPConnection(urlsplit(url).netloc, timeout=TIMEOUT_SECONDS)

    def call(self, method: str, path: str, body: Json | None = None) -> Json:
        self.connection.request(method, path, None if body is None else json.dumps(body).encode(), {"Content-Type": "application/json"})
        response = self.connection.getresponse()
        content = response.read()
        if response.status >= 300:
            raise Failed(f"{method} {path} returned {response.status}: {content[:500]!r}")
        return dict(json.loads(content))

    def get(self, path: str, **query: object) -> Json:
        return self.call("GET", f"{path}?{urlencode(query)}")

    def post(self, path: str, **body: object) -> Json:
        return self.call("POST", path, body)

    def patch(self, path: str, **body: object) -> Json:
        return self.call("PATCH", path, body)

    def pages(self, path: str, field: str, **query: object) -> list[Json]:
        page = self.get(path, **query)
        items = list(page[field])
        while "next_page_token" in page:
            page = self.get(path, **query, page_token=page["next_page_token"])
            items += page[field]
        return items


class Site:
    """A server with default options on a new SQLite database, and a directory in which commands run."""

    def __init__(self, resources: ExitStack, checkout: Path, distribution: Path) -> None:
        self.resources = resources
        self.checkout = checkout
        self.directory = Path(resources.enter_context(tempfile.TemporaryDirectory(prefix="agwp-bench-")))
        self.database = self.directory / "agwp.db"
        self.timing: Timing | None = None
        self.numbers = itertools.count(1)
        # The caller's variables could select a real server, database or repository.
        excluded = ("AGWP_", "OTEL_", "GIT", "JAVA_OPTS", "BUILDKITE", "CI_")
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(excluded)}
        self.environment.update(PATH=f"{distribution}/bin:{os.environ['PATH']}", GIT_CONFIG_GLOBAL=os.devnull)
        options = [f"--db=jdbc:sqlite:{self.database}", "--port=0", "--webhook-host=127.0.0.1", "--webhook-network=127.0.0.1/32"]
        self.server, line = resources.enter_context(self.started("Dashboard: ", "agwp-server", "serve", *options))
        self.url = self.environment["AGWP_SERVER"] = line.partition("Dashboard: ")[2].partition("/ui")[0]
        self.api = Http(self.url)
        resources.enter_context(closing(self.api.connection))

    def name(self, prefix: str = "q") -> str:
        return f"{prefix}{next(self.numbers)}"

    def run(self, *command: str, cwd: Path | None = None, stdin: bytes = b"", statuses: tuple[int, ...] = (0,)) -> bytes:
        done = subprocess.run(
            command, cwd=cwd or self.directory, env=self.environment, input=stdin, capture_output=True, timeout=TIMEOUT_SECONDS, check=False
        )
        require(done.returncode in statuses, f"{' '.join(command[:4])} exited with {done.returncode}: {(done.stdout + done.stderr)[-800:]!r}")
        return done.stdout

    def time(self, *command: str, cwd: Path | None = None, statuses: tuple[int, ...] = (0,), prints: str = "") -> None:
        with self.timed():
            output = self.run(*command, cwd=cwd, statuses=statuses)
        require(prints.encode() in output, f"{command[0]} did not print {prints}: {output[-500:]!r}")

    @contextmanager
    def timed(self) -> Iterator[None]:
        total, server = cpu_seconds(os.getpid(), self.server)
        start = time.perf_counter()
        yield
        seconds = time.perf_counter() - start
        total_after, server_after = cpu_seconds(os.getpid(), self.server)
        self.timing = Timing(seconds, max(0, total_after - total - (server_after - server)), server_after - server)

    @contextmanager
    def started(self, ready: str, *command: str, cwd: Path | None = None) -> Iterator[tuple[int, str]]:
        """Runs a program in the background. Yields its process ID, and the first line of its output that contains `ready`."""
        log = self.directory / self.name("log")
        with (
            log.open("w") as output,
            subprocess.Popen(
                command,
                cwd=cwd or self.directory,
                env=self.environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                start_new_session=True,
            ) as process,
        ):
            try:
                wait_until(lambda: ready in log.read_text().rpartition("\n")[0] or process.poll() is not None, f"{command[0]} did not start")
                require(process.poll() is None, f"{command[0]} exited: {log.read_text()[-800:]}")
                yield process.pid, next(line for line in log.read_text().splitlines() if ready in line)
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGTERM)
