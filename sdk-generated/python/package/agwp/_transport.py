"""Carries calls: typed errors, and repeats where they are safe."""

from __future__ import annotations

import errno
import os
import random
import ssl
import sys
import threading
from typing import TYPE_CHECKING, Any, Callable, Dict, NamedTuple, Optional, Protocol, Type, TypeVar, cast
from urllib.parse import quote, urlencode

import urllib3
from urllib3.exceptions import ConnectTimeoutError, HTTPError, NewConnectionError, TimeoutError as Urllib3Timeout

from agwp import __version__
from agwp._call import Call, positive
from agwp._connection import Alarms, Breaker, call_within
from agwp._enqueueing import jobs_in, prepare_enqueue
from agwp._errors import AccessRefused, AgwpError, LostClaim, NoAnswer, field_errors_in, is_loss, is_page_of_proxy, retry_after, with_retry_after
from agwp._ignored_fields import CONTRACT_VERSION, ignored_fields_error
from agwp._pools import pools_for
from agwp._server_version import Response, ServerVersionCheck
from agwp._throttle import ThrottledWarning
from agwp._token import Bearer, NoToken, forget_variables

if TYPE_CHECKING:
    from agwp._message import Page

_NOT_TRUSTED = "its certificate is not trusted, or is for another host; check the URL, or configure the client with the CA file"
_BROKE = "the connection failed; if this persists, check whether the URL needs http or https, and check any proxy in front of the server"
_CHECK_THE_URL = "; check that the URL points to an AGWP server, and check any proxy in front of it"
_CONNECT_SECONDS_MIN = 2.0
_FIRST_PAUSE_SECONDS = 0.1
_PAUSE_SECONDS_MAX = 10.0

A = TypeVar("A")
A_co = TypeVar("A_co", covariant=True)


class _Readable(Protocol[A_co]):
    """The class of an answer."""

    def from_dict(self, fields: Any, /) -> A_co: ...


class _Failed(Exception):
    """A try that had no result: ``error`` for the caller, and what is known of whether the server did it."""

    def __init__(self, error: AgwpError, *, not_done: bool = False, maybe_done: bool = False) -> None:
        super().__init__(str(error))
        self.error = error
        self.not_done = not_done
        self.maybe_done = maybe_done


class _OfProcess(NamedTuple):
    pid: int
    alarms: Alarms
    connections: urllib3.PoolManager


class Transport:
    """The way to one server. Threads share it, and processes that are forked may."""

    def __init__(
        self,
        server: str,
        bearer: Bearer,
        *,
        connect_timeout: float,
        request_timeout: float,
        tries_max: int,
        authorities: Optional[str],
        direct: bool,
        idempotent_enqueue: bool,
    ) -> None:
        self._server = server
        self._bearer = bearer
        self._connect_timeout = connect_timeout
        self._request_timeout = request_timeout
        self._tries_max = tries_max
        self._idempotent_enqueue = idempotent_enqueue
        self._version = ServerVersionCheck()
        self._closed = threading.Event()
        self._pools: Callable[[], urllib3.PoolManager] = lambda: pools_for(server, authorities, direct)
        self._of_process = _OfProcess(os.getpid(), Alarms(), self._pools())
        self._headers = {"User-Agent": f"agwp-python/{__version__}", "Agwp-Contract": CONTRACT_VERSION}

    def _own(self) -> _OfProcess:
        """After a fork the sockets are the parent's too, so that each would read answers of the other, and the thread of the alarms is gone."""
        if self._of_process.pid != os.getpid():
            self._of_process = _OfProcess(os.getpid(), Alarms(), self._pools())
        return self._of_process

    @property
    def alarms(self) -> Alarms:
        return self._own().alarms

    @property
    def token(self) -> Optional[str]:
        return self._bearer.current

    def close(self) -> None:
        self._closed.set()
        self._own().connections.clear()

    def carry(self, call: Call[A], breaker: Optional[Breaker] = None, ignored_fields_warning: Optional[ThrottledWarning] = None) -> A:
        """Tries the call until it is answered, or may not be repeated, or is broken off.

        With ``ignored_fields_warning``, an :class:`IgnoredFieldsError` is logged instead of raised.
        """
        # Not at the top: it brings pydantic, which takes longer than all the rest, and a client may be made and never called.
        from agwp._message import Page, follow_by, in_json, json_of, to_send

        # Before the first try: what cannot be written is the caller's error, and no answer that did not come.
        parameters = {} if call.parameters is None else in_json(call.parameters)
        sent = None if call.body is None else to_send(call.body)
        jobs = jobs_in(call, sent)
        repeat = prepare_enqueue(jobs, self._idempotent_enqueue) or call.may_repeat(sent)
        body = None if sent is None else json_of(sent).encode()
        within = self._request_timeout if call.timeout is None else positive("timeout", call.timeout)
        if call.waits is not None:
            within += (sent or parameters).get(call.waits, 0)
        tries_max = self._tries_max if call.tries_max is None else call.tries_max
        tries = 0
        of_caller = sys.exc_info()[1]
        while True:
            tries += 1
            try:
                response = self._try(call, _target(call.path, parameters), body, within, breaker)
                answer = self._read(call.answer, response.body)
                if isinstance(answer, Page):
                    follow_by(answer, lambda following: self._page_after(call, following, breaker))
                if ignored := ignored_fields_error(call.operation, response, answer, self._idempotent_enqueue or not jobs):
                    if ignored_fields_warning is None:
                        raise ignored
                    ignored_fields_warning.log(ignored)
                return answer
            except _Failed as failed:
                forget_variables(failed, of_caller)
                may_repeat = failed.not_done or (failed.maybe_done and repeat)
                if tries < tries_max and may_repeat and self._pause(tries, retry_after(failed.error), breaker):
                    continue
                raise (_lost_claim(failed.error) if call.of_holder else failed.error) from failed.__cause__
            except BaseException as foreign:
                # As a time limit of Celery or gevent, or Ctrl-C.
                forget_variables(foreign, of_caller)
                raise

    def _page_after(self, call: Call[Any], following: Dict[str, Any], breaker: Optional[Breaker]) -> Page:
        from agwp._message import following_of

        page: Page = self.carry(call.asking_for(following), breaker)
        if following_of(page) == following:
            raise NoAnswer("the same page came again; see that no cache or proxy before the server ignores the query")
        return page

    def _try(self, call: Call[Any], target: str, body: Optional[bytes], within: float, breaker: Optional[Breaker]) -> Response:
        def probe() -> Optional[Response]:
            try:
                return self._send("GET", "/", "application/json", None, min(within, self._request_timeout), breaker)
            except _Failed:
                return None

        self._version.before(call, probe)
        response = self._send(call.method, target, "*/*" if call.answer is bytes else "application/json", body, within, breaker)
        self._version.after(call, response, probe)
        if 200 <= response.status < 300:
            return response
        if response.status < 400:
            raise _Failed(NoAnswer(f"{self._server} returned an invalid API response: status {response.status}{_CHECK_THE_URL}"))
        problem = with_retry_after(self._problem(response), _seconds_asked(response))
        # With 429 the server says that it did nothing; before a 503, or the 502 or 504 of a proxy, its database may have committed.
        raise _Failed(problem, not_done=response.status == 429, maybe_done=response.status in (502, 503, 504))

    def _send(self, method: str, target: str, accept: str, body: Optional[bytes], within: float, breaker: Optional[Breaker]) -> Response:
        # Each address of a name gets that time, and one that is dead must leave some for the next.
        timeout = urllib3.Timeout(connect=min(self._connect_timeout, within, max(within / 2, _CONNECT_SECONDS_MIN)), read=within)
        headers = {**self._headers, "Accept": accept}
        if body is not None:
            headers["Content-Type"] = "application/json"
        try:
            headers.update(self._bearer.headers())
        except NoToken as none:
            raise _Failed(NoAnswer(f"not sent to {self._server}: {none}")) from none
        with call_within(within, self.alarms, breaker) as underway:
            try:
                response = self._own().connections.request(method, self._server + target, body=body, headers=headers, timeout=timeout, redirect=False)
                content: bytes = response.data
            except (HTTPError, OSError) as failure:
                # A connection that never was carried nothing to the server.
                not_done = isinstance(failure, (NewConnectionError, ConnectTimeoutError))
                error = NoAnswer(f"no response from {self._server}: {underway.ended or _why(failure)}")
                raise _Failed(error, not_done=not_done, maybe_done=True) from failure
            if underway.ended:
                # An answer without a length looks whole when its connection is shut.
                raise _Failed(NoAnswer(f"no response from {self._server}: {underway.ended}"), maybe_done=True)
        if response.status < 300 and not content and not _says_it_is_empty(response):
            # To http.client the end of the connection is an end of the headers too.
            raise _Failed(NoAnswer(f"no response from {self._server}: {_BROKE}"), maybe_done=True)
        return Response(response.status, response.headers, content)

    def _read(self, answer: Type[A], body: bytes) -> A:
        from agwp._message import read_json

        if answer is bytes:
            return cast(A, body)
        try:
            return read_json(body, cast("_Readable[A]", answer).from_dict)
        except (ValueError, TypeError, AttributeError, RecursionError) as unreadable:
            error = NoAnswer(f"{self._server} returned an invalid API response: {unreadable}{_CHECK_THE_URL}")
            raise _Failed(error) from unreadable

    def _problem(self, response: Response) -> AgwpError:
        problem = response.json_object()
        code, reason = problem.get("code"), problem.get("reason")
        kind = AccessRefused if response.status in (401, 403) else AgwpError
        return kind(
            str(problem.get("detail") or f"{self._server} returned HTTP {response.status}{_CHECK_THE_URL}"),
            code=code if code and isinstance(code, str) else "internal",
            reason=None if reason is None else str(reason),
            status=response.status,
            field_errors=field_errors_in(problem),
            request_id=response.headers.get("X-Request-Id"),
        )

    def _pause(self, tries: int, asked: float, breaker: Optional[Breaker]) -> bool:
        """Full jitter: anything up to a bound that doubles, so that many clients do not come back at once. False when closed."""
        most = min(_PAUSE_SECONDS_MAX, _FIRST_PAUSE_SECONDS * 2 ** (tries - 1))
        return self.sleep(asked + random.uniform(0.0, most), breaker)

    def sleep(self, seconds: float, breaker: Optional[Breaker] = None) -> bool:
        """Returns False if the client was closed or the call was aborted."""
        ended = self._closed if breaker is None else breaker.broken
        return not ended.wait(seconds) and not self._closed.is_set()


def _says_it_is_empty(response: Any) -> bool:
    """Of an answer of which no body was read."""
    return bool(response.status == 204 or response.chunked or response.headers.get("Content-Length") == "0")


def _target(path: str, parameters: Dict[str, Any]) -> str:
    """The path with its parameters in it, and the others as its query."""
    query = {name: value for name, value in parameters.items() if "{" + name + "}" not in path}
    for name, value in parameters.items():
        if name not in query and value in (".", ".."):
            raise ValueError(f"{name} must not be {value!r}, which in a path names another resource")
    path = path.format_map({name: quote(str(value), safe="") for name, value in parameters.items()})
    return f"{path}?{urlencode(query)}" if query else path


def _lost_claim(error: AgwpError) -> AgwpError:
    """The error for a holder: a claim that is gone, or as it was."""
    if error.status not in (404, 409) or is_page_of_proxy(error) or not is_loss(error.reason):
        return error
    return LostClaim(
        str(error),
        code=error.code,
        reason=error.reason,
        status=error.status,
        field_errors=error.field_errors,
        request_id=error.request_id,
    )


def _seconds_asked(response: Response) -> float:
    asked = response.headers.get("Retry-After", "")
    return min(float(asked), _PAUSE_SECONDS_MAX) if asked.isascii() and asked.isdigit() else 0.0


def _why(failure: BaseException) -> str:
    cause = failure.__context__
    if isinstance(cause, OSError) and cause.errno in (errno.EMFILE, errno.ENFILE):
        return "this process has no file descriptor left for a connection; close files, or raise its limit (ulimit -n)"
    # Before the next: in some releases of urllib3 it is a ConnectTimeoutError, too.
    if isinstance(failure, NewConnectionError):
        return "the connection was refused, or the host is unknown; check the URL and that the server is running"
    if isinstance(failure, ConnectTimeoutError):
        return "the connection timed out"
    if isinstance(failure, Urllib3Timeout):
        return "the request timed out"
    if any(isinstance(cause, ssl.SSLCertVerificationError) for cause in (failure, *failure.args)):
        return f"{_NOT_TRUSTED} ({failure})"
    return f"{_BROKE} ({str(failure) or type(failure).__name__})"
