"""The client for asyncio."""

from __future__ import annotations

import asyncio
import contextvars
import os
from concurrent.futures import ThreadPoolExecutor
from types import TracebackType
from typing import Any, Callable, Optional, Type, TypeVar, Union

from typing_extensions import Unpack

import agwp
from agwp._client import BreakableCalls, Client, successor_of, transport_of
from agwp._connection import Breaker
from agwp._errors import AgwpError
from agwp._generated.async_operations import AsyncOperations
from agwp._generated.operations import Operations
from agwp._polling import PollSchedule
from agwp._token import Token

_CONCURRENCY_MAX = 1000

A = TypeVar("A")
P = TypeVar("P")
R = TypeVar("R")


class AsyncClient(AsyncOperations):
    """As :class:`Client`, for asyncio: a call that is cancelled is broken off, and whether the server did it is not known then.

    Args:
        concurrency: how many calls run at once; others wait for their turn. Each has a thread while it runs. 1..1000. Defaults to 64.
    """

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
        concurrency: int = 64,
    ) -> None:
        if not 1 <= concurrency <= _CONCURRENCY_MAX:
            raise ValueError(f"concurrency must be 1..{_CONCURRENCY_MAX}, got {concurrency}")
        self._client = Client(
            server,
            connect_timeout=connect_timeout,
            request_timeout=request_timeout,
            tries_max=tries_max,
            token=token,
            allow_insecure_token=allow_insecure_token,
            ca_file=ca_file,
            idempotent_enqueue=idempotent_enqueue,
        )
        self._concurrency = concurrency
        self._pid = os.getpid()
        self._threads = ThreadPoolExecutor(concurrency, "agwp-call")

    async def enqueue(self, job_type: agwp.JobType[P], payload: P, **overrides: Unpack[agwp.JobOptions]) -> agwp.Job:
        """See :meth:`Client.enqueue`."""
        return await self.enqueue_job(job_type.request(payload, **overrides))

    async def await_job(self, job_id: str, timeout: float) -> agwp.Job:
        """See :meth:`Client.await_job`."""
        return await self._poll(job_id, PollSchedule(timeout), until_finished=True)

    async def await_result(self, job_type: agwp.JobTypeWithResult[P, R], job_id: str, timeout: float) -> R:
        """See :meth:`Client.await_result`."""
        schedule = PollSchedule(timeout)
        job = await self._poll(job_id, schedule, until_finished=True)
        while successor_id := successor_of(job, job_type.type_name):
            successor = await self._poll(successor_id, schedule, until_finished=False)
            if successor.sequence_mode != "replace":
                break
            job = successor if successor.finished_at else await self._poll(successor_id, schedule, until_finished=True)
        return job_type.result_of(job)

    async def send_signal(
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
        """See :meth:`Client.send_signal`."""
        # Imported here, so that importing the client does not load every message.
        from agwp._signals import encode_signal

        encoded = encode_signal(value, value_type, queue)
        return await self.signal_job(name=name, value=encoded, job_id=job_id, queue=queue, unique_key=unique_key, request_id=request_id)

    async def close(self) -> None:
        """As :meth:`Client.close`."""
        self._client.close()
        self._threads.shutdown(wait=False)

    async def __aenter__(self) -> "AsyncClient":
        return self

    async def __aexit__(self, kind: Optional[Type[BaseException]], error: Optional[BaseException], trace: Optional[TracebackType]) -> None:
        await self.close()

    async def _poll(self, job_id: str, schedule: PollSchedule, *, until_finished: bool) -> agwp.Job:
        while True:
            wait_seconds = schedule.start_poll()
            try:
                job = await self.get_job(job_id, wait_seconds=wait_seconds if until_finished else 0)
            except AgwpError as error:
                # Sleeping on a closed client returns False.
                if not transport_of(self._client).sleep(0) or (pause := schedule.pause_after(error)) is None:
                    raise
            else:
                if not until_finished or job.finished_at is not None or (pause := schedule.pause()) is None:
                    return job
            await asyncio.sleep(pause)

    async def _run(self, work: Callable[[Operations], A], breaker: Optional[Breaker] = None) -> A:
        if self._pid != os.getpid():
            # After a fork the pool counts on threads that are gone.
            self._pid = os.getpid()
            self._threads = ThreadPoolExecutor(self._concurrency, "agwp-call")
        breaker = breaker or Breaker()
        try:
            # As asyncio.to_thread: the source of the token, and what traces the call, see the context of who calls.
            context, calls = contextvars.copy_context(), BreakableCalls(self._client, breaker)
            return await asyncio.get_running_loop().run_in_executor(self._threads, lambda: context.run(work, calls))
        except (asyncio.CancelledError, RuntimeError):
            # The second where the system gives no thread: the pool keeps the call, and would make it later.
            breaker.break_off()
            raise


def blocking_client(client: Union[AsyncClient, Client]) -> Client:
    """The client for the SDK's own threads, whose requests must not wait for the event loop or for a free slot."""
    return client._client if isinstance(client, AsyncClient) else client  # pyright: ignore[reportPrivateUsage]  # Private only to users.
