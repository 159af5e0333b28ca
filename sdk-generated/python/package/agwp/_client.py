"""The client: a method for each operation of the contract."""

from __future__ import annotations

import copy
import os
import re
import ssl
from types import TracebackType
from typing import Any, Optional, Type, TypeVar, Union
from urllib.parse import urlsplit

from typing_extensions import Unpack

import agwp
from agwp._call import Call, checked_tries, positive
from agwp._connection import Breaker
from agwp._errors import AgwpError
from agwp._generated.operations import Operations
from agwp._polling import PollSchedule
from agwp._throttle import ThrottledWarning
from agwp._token import Bearer, Token, is_safe_at
from agwp._transport import Transport

A = TypeVar("A")
P = TypeVar("P")
R = TypeVar("R")


def _authorities(ca_file: Union[str, os.PathLike[str]]) -> str:
    path = os.fspath(ca_file)
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(path)
    except OSError as unusable:
        raise ValueError(f"ca_file must be a PEM file with certificates, got {path!r}: {unusable}") from unusable
    return path


class Client(Operations):
    """A client of one server. Threads may share it.

    Every method takes the contract's request and gives its answer; it raises :class:`AgwpError` when the server refuses,
    :class:`NoAnswer` when no answer came, and ``ValueError`` (of pydantic) for an argument that is none or is out of range. A call is
    repeated by itself, with growing random pauses, only where that can do no harm: when no connection came about, when the server answered
    429, and, for operations that are safe to repeat, when it answered 502 to 504 or the answer was lost. Each method states its rule.

    Args:
        server: where it is reached, for example ``http://127.0.0.1:8080``.
        connect_timeout: seconds to wait for a connection to one address; at most half the time of the call, or 2 if that is more.
            More than 0. Defaults to 10.
        request_timeout: seconds to wait for a whole answer, beside what a claim asks the server to wait. More than 0. Defaults to 30.
        tries_max: how often a call is tried in all, where it may be repeated. 1..100; 1 never repeats. Defaults to 5.
        token: the bearer token that says who calls, or a function that gives it, asked before each request by any thread, so that a changed
            token is used from then on. Defaults to none.
        allow_insecure_token: send the token over plain http to another machine too, where whoever stands between can read it. Defaults to
            False, and ``ValueError`` for such a server.
        ca_file: a PEM file with the certificates of the authorities to trust for https, and no others. Defaults to those of the system.
        idempotent_enqueue: give each enqueued job a random ``request_id``, unless the job has one, and therefore retry an enqueue after a lost
            response. Defaults to True.
    """

    _passes_proxies_by = False
    _ignored_fields_warning: Optional[ThrottledWarning] = None

    def __init__(
        self,
        server: str,
        *,
        connect_timeout: float = 10.0,
        request_timeout: float = 30.0,
        tries_max: int = 5,
        token: Optional[Token] = None,
        allow_insecure_token: bool = False,
        ca_file: Optional[Union[str, os.PathLike[str]]] = None,
        idempotent_enqueue: bool = True,
    ) -> None:
        # A user and a password were never sent, and errors would show them.
        server = re.sub(r"^([^/]*//)?[^/]*@", r"\1", server)
        url = urlsplit(server)
        if url.scheme not in ("http", "https") or not url.hostname:
            raise ValueError(f"the server must be an http or https URL such as http://127.0.0.1:8080, got {server!r}")
        if token is not None and not allow_insecure_token and not is_safe_at(url):
            raise ValueError(f"a token would be sent readable to {server!r}; use https, or allow_insecure_token=True")
        self._transport = Transport(
            server.rstrip("/"),
            Bearer(token),
            connect_timeout=positive("connect_timeout", connect_timeout),
            request_timeout=positive("request_timeout", request_timeout),
            tries_max=checked_tries(tries_max),
            authorities=None if ca_file is None else _authorities(ca_file),
            # Plain HTTP is safe for a token only as long as it stays on this machine.
            direct=self._passes_proxies_by or (token is not None and not allow_insecure_token and url.scheme == "http"),
            idempotent_enqueue=idempotent_enqueue,
        )

    def enqueue(self, job_type: agwp.JobType[P], payload: P, **overrides: Unpack[agwp.JobOptions]) -> agwp.Job:
        """Enqueues a typed job. ``overrides`` replace the type's defaults. Raises as :meth:`JobType.request` and :meth:`enqueue_job` do."""
        return self.enqueue_job(job_type.request(payload, **overrides))

    def await_job(self, job_id: str, timeout: float) -> agwp.Job:
        """Returns the job when it has finished, or after ``timeout`` seconds (0 or more, or ``math.inf``) without a ``finished_at``.

        Raises as :meth:`get_job` does if the server rejects the request, or is still unreachable after ``timeout``.
        """
        return self._poll(job_id, PollSchedule(timeout), until_finished=True)

    def await_result(self, job_type: agwp.JobTypeWithResult[P, R], job_id: str, timeout: float) -> R:
        """Waits as :meth:`await_job` does, and returns the job's decoded result. Also raises as :meth:`JobTypeWithResult.result_of` does.

        If a later job in the ``sequence_mode`` ``replace`` has cancelled the job, waits for that successor instead, within the same timeout.
        """
        schedule = PollSchedule(timeout)
        job = self._poll(job_id, schedule, until_finished=True)
        while successor_id := successor_of(job, job_type.type_name):
            successor = self._poll(successor_id, schedule, until_finished=False)
            if successor.sequence_mode != "replace":
                break
            job = successor if successor.finished_at else self._poll(successor_id, schedule, until_finished=True)
        return job_type.result_of(job)

    def send_signal(
        self,
        name: str,
        value: object = None,
        *,
        job_id: Optional[str] = None,
        queue: Optional[str] = None,
        unique_key: Optional[str] = None,
        value_type: Any = None,
        request_id: Optional[str] = None,
    ) -> agwp.Signal:
        """Sends a value to :meth:`ClaimedJob.wait_for_signal`. Raises as :meth:`signal_job` does.

        Args:
            name: the name of the signal.
            value: a model, a dataclass or any JSON value, encoded like a typed result. Omit it for a plain approval.
            job_id: the job, unless ``queue`` and ``unique_key`` specify it.
            value_type: the handler's type, which encodes and validates the value. Needed for an annotated type, such as ``agwp.Bytes``.
            request_id: an idempotency key. Defaults to a random one, so that the client can retry the request.
        """
        # Imported here, so that importing the client does not load every message.
        from agwp._signals import encode_signal

        encoded = encode_signal(value, value_type, queue)
        return self.signal_job(name=name, value=encoded, job_id=job_id, queue=queue, unique_key=unique_key, request_id=request_id)

    def close(self) -> None:
        """Ends the pauses between tries and the kept connections; calls that pause then raise what the last try did."""
        self._transport.close()

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, kind: Optional[Type[BaseException]], error: Optional[BaseException], trace: Optional[TracebackType]) -> None:
        self.close()

    def _poll(self, job_id: str, schedule: PollSchedule, *, until_finished: bool) -> agwp.Job:
        while True:
            wait_seconds = schedule.start_poll()
            try:
                job = self.get_job(job_id, wait_seconds=wait_seconds if until_finished else 0)
            except AgwpError as error:
                if (pause := schedule.pause_after(error)) is None or not self._transport.sleep(pause):
                    raise
                continue
            if not until_finished or job.finished_at is not None or (pause := schedule.pause()) is None or not self._transport.sleep(pause):
                return job

    def _call(self, call: Call[A]) -> A:
        return self._transport.carry(call, None, self._ignored_fields_warning)


def successor_of(job: agwp.Job, type_name: Optional[str]) -> Optional[str]:
    """Returns the ID of the job that superseded a cancelled job of the expected type."""
    return job.superseded_by if job.state == "cancelled" and job.type == type_name else None


def transport_of(client: Client) -> Transport:
    return client._transport  # pyright: ignore[reportPrivateUsage]  # Hidden from users, not from its own module.


def lenient(client: Client) -> Client:
    """Returns a client that logs ignored fields instead of raising, because a worker or a file lease must act on every applied request."""
    return _with_warning(client, ThrottledWarning("%s"))


def strict(client: Client) -> Client:
    """Reverses :func:`lenient`, for the calls that a handler makes."""
    return _with_warning(client, None)


def _with_warning(client: Client, warning: Optional[ThrottledWarning]) -> Client:
    derived = copy.copy(client)
    derived._ignored_fields_warning = warning  # pyright: ignore[reportPrivateUsage]  # Private only to users.
    return derived


class BreakableCalls(Operations):
    """The operations of a client, in calls that another thread can break off."""

    def __init__(self, client: Client, breaker: Breaker) -> None:
        self._transport = transport_of(client)
        self._breaker = breaker
        self._ignored_fields_warning = client._ignored_fields_warning  # pyright: ignore[reportPrivateUsage]  # Private only to users.

    def _call(self, call: Call[A]) -> A:
        return self._transport.carry(call, self._breaker, self._ignored_fields_warning)
