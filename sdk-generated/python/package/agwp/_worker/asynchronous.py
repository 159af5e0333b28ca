"""The worker runtime for asyncio."""

from __future__ import annotations

import asyncio
import concurrent.futures
import contextlib
import contextvars
import threading
import time
from types import TracebackType
from typing import Awaitable, Callable, Coroutine, Optional, Sequence, Type, TypeVar, Union

from agwp._async_client import AsyncClient, blocking_client
from agwp._client import Client
from agwp._outcome import Outcome
from agwp._worker.claim import ClaimedJob, claim_of
from agwp._worker.last_words import TELL_WITHIN_SECONDS
from agwp._worker.signals import on_shutdown_signal
from agwp._worker.threaded import HandBack, Worker, WorkerListener, end_grace, log_left_running, require_none_abandoned, tell_unanswered

_HAND_BACK_SECONDS = 5.0
_LOOP_LOOK_SECONDS = 0.5

_T = TypeVar("_T")


class AsyncWorker:
    """As :class:`Worker`, with handlers that are coroutines on the event loop :meth:`run` is awaited on.

    A handler is cancelled (``asyncio.CancelledError`` is raised in it) when its claim is lost, when its job times out and when the grace of
    :meth:`close` is over.
    When all tasks are cancelled, as at the end of ``asyncio.run``, the worker stops and hands the claims of its handlers back.
    Claims, heartbeats and reports run on threads, so a handler that blocks the loop does not lose its claim. Use it in an ``async with``
    statement, which closes it. The listener is called on the worker's threads, not on the loop. Arguments and errors as for
    :class:`Worker`, except that the client can also be an :class:`AsyncClient`.
    """

    def __init__(
        self,
        client: Union[AsyncClient, Client],
        label: str,
        queues: Sequence[str],
        handler: Callable[[ClaimedJob], Awaitable[Outcome]],
        *,
        lease_seconds: int = 60,
        wait_seconds: int = 20,
        concurrency: int = 1,
        prefetch: Optional[int] = None,
        max_pending_reports: Optional[int] = None,
        grace: float = 10.0,
        require_fencing: bool = False,
        listener: Optional[WorkerListener] = None,
        log_stack_traces: bool = True,
        max_abandoned_handlers: int = 0,
    ) -> None:
        self._handler = handler
        self._loop: Optional[asyncio.AbstractEventLoop] = None
        self._worker = Worker(
            blocking_client(client),
            label,
            queues,
            self._handle,
            lease_seconds=lease_seconds,
            wait_seconds=wait_seconds,
            concurrency=concurrency,
            prefetch=prefetch,
            max_pending_reports=max_pending_reports,
            grace=grace,
            require_fencing=require_fencing,
            listener=listener,
            log_stack_traces=log_stack_traces,
            max_abandoned_handlers=max_abandoned_handlers,
        )

    async def run(self) -> None:
        """Claims and works until :meth:`stop` or :meth:`close`, or until it is cancelled. Raises as :meth:`Worker.run` does."""
        self._loop = asyncio.get_running_loop()
        try:
            await on_a_thread(self._worker.run)
        except asyncio.CancelledError:
            self._worker.stop()
            raise

    async def run_until_signal(self) -> None:
        """See :meth:`Worker.run_until_signal`. The event loop must run on the main thread."""
        with on_shutdown_signal(self.stop):
            async with self:
                await self.run()
        require_none_abandoned(self._worker)

    def stop(self) -> None:
        """Claims no more, so that :meth:`run` returns. Does not wait: a signal handler may call it."""
        self._worker.stop()

    async def close(self) -> None:
        """Claims no more; waits for running handlers for the grace time, then cancels them and hands their claims back.

        To cancel it ends the grace time, and leaves 5 seconds to hand the claims back. Awaited by a handler it does not wait.
        """
        context = contextvars.copy_context()
        try:
            closed = on_a_thread(lambda: context.run(self._worker.close))
        except RuntimeError:  # The system gives no thread to wait on.
            self.stop()
            end_grace(self._worker)
            raise
        try:
            await asyncio.shield(closed)
        except asyncio.CancelledError:
            end_grace(self._worker)
            # The program may end next.
            await _despite_cancels(closed, _HAND_BACK_SECONDS)
            log_left_running(self._worker)
            with contextlib.suppress(RuntimeError):  # The system gives no thread.
                await _despite_cancels(on_a_thread(lambda: tell_unanswered(self._worker)), TELL_WITHIN_SECONDS)
            raise

    async def __aenter__(self) -> "AsyncWorker":
        return self

    async def __aexit__(self, kind: Optional[Type[BaseException]], error: Optional[BaseException], trace: Optional[TracebackType]) -> None:
        await self.close()

    def _handle(self, job: ClaimedJob) -> Outcome:
        loop = self._loop
        assert loop is not None
        try:
            ended = _on_the_loop(self._watch(job, loop), loop)
        except concurrent.futures.CancelledError:
            # All tasks were cancelled, as when asyncio.run() ends. That is no fault of the job.
            self.stop()
            raise HandBack() from None
        if isinstance(ended, BaseException):
            raise ended
        return ended

    async def _watch(self, job: ClaimedJob, loop: asyncio.AbstractEventLoop) -> Union[Outcome, BaseException]:
        """Apart from the task of the handler, which is also cancelled by what the handler awaits."""
        task = loop.create_task(self._task(job))

        def cancel_task() -> None:
            # A task that is not done yet receives a CancelledError.
            if task.cancel():
                claim_of(job).stopped.observed = True

        def cancel() -> None:
            try:
                loop.call_soon_threadsafe(cancel_task)
            except RuntimeError:
                # The loop is closed, and the task with it.
                pass

        claim_of(job).on_stop(cancel)
        try:
            await asyncio.wait([task])
        except asyncio.CancelledError:
            claim_of(job).stopped.observed = True
            await asyncio.wait([task])
            # Before Python 3.11 Ctrl-C ends the loop by way of the task that it finds at work.
            if task.cancelled() or isinstance(task.exception(), KeyboardInterrupt):
                raise
        # Not raised here: a KeyboardInterrupt would end the loop for a second time, while other handlers clean up.
        return asyncio.CancelledError() if task.cancelled() else task.exception() or task.result()

    async def _task(self, job: ClaimedJob) -> Union[Outcome, SystemExit]:
        try:
            returned: Union[Awaitable[Outcome], Outcome] = self._handler(job)
            # A plain function has done its work by now: that is not to be done again.
            return returned if isinstance(returned, Outcome) else await returned
        except SystemExit as ended:
            # As argparse raises it. Out of a task it would end the loop, and all other jobs with it.
            return ended


def threaded_worker(worker: AsyncWorker) -> Worker:
    return worker._worker  # pyright: ignore[reportPrivateUsage]  # Private only to users.


def _on_the_loop(work: Coroutine[None, None, _T], loop: asyncio.AbstractEventLoop) -> _T:
    """What comes after the last tasks of a loop were cancelled is cancelled too: nobody would run it."""
    try:
        future = asyncio.run_coroutine_threadsafe(work, loop)
    except RuntimeError:  # The loop is closed.
        work.close()
        raise concurrent.futures.CancelledError() from None
    while not loop.is_closed():
        with contextlib.suppress(concurrent.futures.TimeoutError):
            return future.result(_LOOP_LOOK_SECONDS)
    # Not sooner: this thread would go on, and hand the claim back, while the handler still cleans up.
    if not future.done():
        raise concurrent.futures.CancelledError()
    return future.result()


async def _despite_cancels(awaited: asyncio.Future[None], seconds: float) -> None:
    """In a loop, since a scope of anyio cancels every wait."""
    until = time.monotonic() + seconds
    while not awaited.done() and time.monotonic() < until:
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.wait([awaited], timeout=until - time.monotonic())


def on_a_thread(work: Callable[[], _T]) -> "asyncio.Future[_T]":
    """A thread of its own: those of the loop's executor are few, and a worker holds its one for as long as it runs."""
    loop = asyncio.get_running_loop()
    done: "asyncio.Future[_T]" = loop.create_future()
    returned: list[_T] = []

    def settle(error: Optional[BaseException]) -> None:
        if done.done():
            return
        if error is None:
            done.set_result(returned[0])
        else:
            done.set_exception(error)

    def run() -> None:
        error: Optional[BaseException] = None
        try:
            returned.append(work())
        except BaseException as raised:  # Raised again where it is awaited.
            error = raised
        try:
            loop.call_soon_threadsafe(settle, error)
        except RuntimeError:
            # The loop was closed: nobody waits any more.
            pass

    threading.Thread(target=run, name="agwp-worker", daemon=True).start()
    return done
