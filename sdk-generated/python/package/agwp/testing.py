"""Test support: :func:`run_handler` and :class:`RecordingClient` need no server, and :class:`TestServer` starts a real one."""

from __future__ import annotations

import atexit
import os
import re
import shutil
import subprocess
import tempfile
import threading
from types import TracebackType
from typing import List, Optional, Type

from agwp._client import Client
from agwp._handler_testing import HandlerRun, claimed_job, run_async_handler, run_handler
from agwp._recording import AsyncRecordingClient, RecordingClient

__all__ = ["AsyncRecordingClient", "HandlerRun", "RecordingClient", "TestServer", "claimed_job", "run_async_handler", "run_handler"]

_SERVES = re.compile(r"agwp-server .* serves (https?://\S+)")
_START_SECONDS_MAX = 120
# A server gives the requests in flight 10 seconds.
_STOP_SECONDS_MAX = 15


class TestServer:
    """An ``agwp-server`` with an empty SQLite file in a temporary folder, on a free port of 127.0.0.1. It answers as soon as it is made.

    It is the jar that the environment variable ``AGWP_SERVER_JAR`` names, run by the Java of ``JAVA_HOME`` or the ``PATH``; else the program
    ``agwp-server`` on the ``PATH``. A start takes seconds, so let tests share one, each with queues of its own. Use it in a ``with`` statement,
    which closes it; else it is closed when Python ends. Where Python is killed the server stops by itself, and its folder stays.
    The server inherits no ``AGWP_*`` or ``OTEL_*`` variable.

    Args:
        options: more options of ``agwp-server serve`` but ``--port`` and ``--db``, for example ``"--require-fencing"``.

    Raises ``RuntimeError`` when no server is found, or when it ends or does not answer within 2 minutes; the text says what to do, or what
    the server said.
    """

    # Or pytest would look for tests in it.
    __test__ = False

    url: str
    """Where it is reached, for example ``http://127.0.0.1:41873``."""

    client: Client
    """A client of it, without a token, which asks no proxy."""

    def __init__(self, *options: str) -> None:
        self._process = _Process(list(options))
        try:
            self.url = self._process.await_url()
        except BaseException:
            self._process.stop()
            raise
        self.client = _LocalClient(self.url)
        atexit.register(self.close)

    def log(self) -> str:
        """What the server has written so far; with ``"--log-level", "debug"`` a line for each request."""
        return self._process.output()

    def close(self) -> None:
        """Stops the server and removes its folder. A second call does nothing."""
        atexit.unregister(self.close)
        self.client.close()
        self._process.stop()

    def __enter__(self) -> "TestServer":
        return self

    def __exit__(self, kind: Optional[Type[BaseException]], error: Optional[BaseException], trace: Optional[TracebackType]) -> None:
        self.close()


class _LocalClient(Client):
    """The proxy of a company does not reach this machine."""

    _passes_proxies_by = True


class _Process:
    def __init__(self, options: List[str]) -> None:
        self._parent = os.getpid()
        self._folder = tempfile.mkdtemp(prefix="agwp-")
        try:
            command = [*_program(self._folder), "serve", "--port", "0", "--db", "jdbc:sqlite:" + os.path.join(self._folder, "agwp.db"), *options]
            # These variables configure a real server, whose files and collector a test must not use.
            environment = {name: value for name, value in os.environ.items() if not name.startswith(("AGWP_", "OTEL_"))}
            environment["AGWP_STOP_WITH_PID"] = str(self._parent)
            self._popen = subprocess.Popen(
                command,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                encoding="utf-8",
                errors="replace",
            )
        except BaseException:
            shutil.rmtree(self._folder)
            raise
        self._lines: List[str] = []
        self._serves_or_ended = threading.Event()
        self._reader = threading.Thread(target=self._read, name="agwp-test-server", daemon=True)
        self._reader.start()

    def _read(self) -> None:
        assert self._popen.stdout is not None
        with self._popen.stdout as output:
            for line in output:
                self._lines.append(line)
                if _SERVES.match(line):
                    self._serves_or_ended.set()
        self._serves_or_ended.set()

    def await_url(self) -> str:
        in_time = self._serves_or_ended.wait(_START_SECONDS_MAX)
        serves = _SERVES.search(self.output())
        if serves is None:
            raise RuntimeError(f"agwp-server did not start{'' if in_time else f' within {_START_SECONDS_MAX} s'}; it said:\n{self.output()}")
        return serves.group(1)

    def output(self) -> str:
        return "".join(self._lines)

    def stop(self) -> None:
        if os.getpid() != self._parent:
            # A process that a test has forked runs its hooks of exit too.
            return
        self._popen.terminate()
        try:
            self._popen.wait(_STOP_SECONDS_MAX)
        except subprocess.TimeoutExpired:
            self._popen.kill()
            self._popen.wait()
        self._reader.join(_STOP_SECONDS_MAX)
        shutil.rmtree(self._folder, ignore_errors=True)


def _program(folder: str) -> List[str]:
    jar = os.environ.get("AGWP_SERVER_JAR")
    if not jar:
        program = shutil.which("agwp-server")
        if program is None:
            raise RuntimeError("no server to test with: set AGWP_SERVER_JAR to the path of agwp-server.jar, or put agwp-server on the PATH")
        return [program]
    if not os.path.isfile(jar):
        raise RuntimeError(f"AGWP_SERVER_JAR must be the path of agwp-server.jar, and there is no file {os.path.abspath(jar)}")
    home = os.environ.get("JAVA_HOME")
    java = shutil.which("java", path=os.path.join(home, "bin") if home else None)
    if java is None:
        raise RuntimeError("AGWP_SERVER_JAR needs Java 17 or later: set JAVA_HOME to its folder, or unset that and put java on the PATH")
    # The first two make a short life cheap. The third has what the server unpacks removed with the folder.
    return [java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", f"-Djava.io.tmpdir={folder}", "-jar", jar]
