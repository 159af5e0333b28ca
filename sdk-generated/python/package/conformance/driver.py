"""Lets the conformance tests work this SDK: one JSON object a line on standard input, one a line on standard output.

``--asyncio`` runs the handlers on an event loop instead of threads.
"""

from __future__ import annotations

import asyncio
import base64
import importlib
import json
import logging
import os
import queue
import re
import sys
import threading
import time
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta, timezone
from typing import Any, Callable, Dict, List, Optional

import agwp

_LOOK_SECONDS = 0.05
_STEP_COMMANDS = ("step", "children", "step_beside_children", "sleep", "wait_for_signal")
_EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
_MILLISECOND = timedelta(milliseconds=1)

_out = threading.Lock()


def tell(event: str, **fields: Any) -> None:
    # The value of a step can be null.
    given = {name: value for name, value in fields.items() if value is not None or name == "value"}
    with _out:
        print(json.dumps({"event": event, **given}, default=str), flush=True)


class Listener(agwp.WorkerListener):
    def reported(self, job: agwp.Job, outcome: agwp.Outcome) -> None:
        tell("reported", job_id=job.job_id, outcome=outcome.verdict)

    def released(self, job: agwp.Job) -> None:
        tell("released", job_id=job.job_id)

    def lost(self, job: agwp.Job, why: str) -> None:
        tell("lost", job_id=job.job_id, why=why)

    def unknown(self, job: agwp.Job, outcome: agwp.Outcome) -> None:
        tell("unknown", job_id=job.job_id)

    def unavailable(self, problem: agwp.AgwpError) -> None:
        tell("unavailable")


@dataclass
class Quotient:
    quotient: int
    remainder: int


class StepCommand:
    """Emits the events of a command that uses a step. As a context manager, it handles the exceptions of the call."""

    def __init__(self, order: Dict[str, Any]) -> None:
        self.outcome: Optional[agwp.Outcome] = None
        self._order = order
        self._ran = False
        self.value_type: Any = Quotient if order.get("typed") else None
        self.started = threading.Event()

    def function(self) -> Any:
        self._ran = True
        if self._order.get("nan"):
            return float("nan")
        return Quotient(**self._order["value"]) if self.value_type else self._order.get("value")

    def slow_function(self) -> int:
        tell("step_started", job_id=self._order["job_id"])
        self.started.set()
        while not os.path.exists(self._order["until"]):
            time.sleep(_LOOK_SECONDS)
        return 1

    def jobs(self) -> List[agwp.EnqueueJobRequest]:
        return [agwp.EnqueueJobRequest(**fields) for fields in self._order["jobs"]]

    def stepped(self, value: Any) -> None:
        self._tell("stepped", ran=self._ran, value=asdict(value) if self.value_type else value)

    def collected(self, children: List[agwp.Job]) -> None:
        self._tell("collected", children=[child.model_dump(include={"job_id", "state", "outcome"}, exclude_none=True) for child in children])

    def duration(self) -> timedelta:
        return timedelta(milliseconds=self._order["milliseconds"])

    def wake_time(self) -> datetime:
        return _EPOCH + timedelta(milliseconds=self._order["until_ms"])

    def slept(self) -> None:
        self._tell("slept")

    def signalled(self, value: Quotient) -> None:
        self._tell("signalled", value=asdict(value))

    def __enter__(self) -> StepCommand:
        return self

    def __exit__(self, kind: object, error: Optional[BaseException], trace: object) -> bool:
        if isinstance(error, agwp.JobWaiting):
            self.outcome = agwp.Outcome.passed()
            return bool(self._order.get("swallow"))
        if isinstance(error, agwp.SignalError) and self._order.get("uncaught"):
            return False
        if isinstance(error, agwp.SignalTimeout):
            self._tell("signal_timeout")
        elif error is not None:
            self._tell("step_error", message=str(error) or type(error).__name__)
        # A cancellation propagates.
        return isinstance(error, Exception)

    def _tell(self, event: str, **fields: Any) -> None:
        tell(event, job_id=self._order["job_id"], name=self._order["name"], **fields)


class Handler:
    """The handler of one claim, which waits for what the tests say."""

    latest: Dict[str, "Handler"] = {}

    def __init__(self, job: agwp.ClaimedJob, start: Dict[str, Any]) -> None:
        self.job = job
        self.orders: "queue.Queue[Dict[str, Any]]" = queue.Queue()
        self._stubborn = start.get("stubborn", False)
        self._ignores_cancellation = start.get("blocking", False) and not self._stubborn
        self._is_quick = start.get("quick", False) and job.payload.get("hold") is not True
        Handler.latest[job.id] = self
        scheduled_for_ms = None if job.scheduled_for is None else (job.scheduled_for - _EPOCH) // _MILLISECOND
        tell("claimed", job_id=job.id, attempts=job.attempts, fencing_token=job.fencing_token, scheduled_for_ms=scheduled_for_ms)

    def run(self) -> agwp.Outcome:
        outcome = agwp.Outcome.passed() if self._is_quick else None
        while outcome is None and (self._ignores_cancellation or not self.job.stopped.is_set()):
            outcome = self._obey(_LOOK_SECONDS)
        if outcome is None:
            tell("stopped", job_id=self.job.id)
        while outcome is None and self._stubborn:
            outcome = self._obey(_LOOK_SECONDS)
        return outcome or agwp.Outcome.retry("stopped")

    async def run_async(self) -> agwp.Outcome:
        outcome = agwp.Outcome.passed() if self._is_quick else None
        while outcome is None:
            try:
                order = self._next(0)
                if order is None:
                    await asyncio.sleep(_LOOK_SECONDS)
                else:
                    outcome = await self._async_step(order) if order["do"] in _STEP_COMMANDS else self._execute(order)
            except asyncio.CancelledError:
                tell("stopped", job_id=self.job.id)
                if not self._stubborn:
                    raise
        return outcome

    def _next(self, within: float) -> Optional[Dict[str, Any]]:
        try:
            return self.orders.get(timeout=within)
        except queue.Empty:
            return None

    def _obey(self, within: float) -> Optional[agwp.Outcome]:
        order = self._next(within)
        if order is None:
            return None
        return self._step(order) if order["do"] in _STEP_COMMANDS else self._execute(order)

    def _step(self, order: Dict[str, Any]) -> Optional[agwp.Outcome]:
        with StepCommand(order) as command:
            if order["do"] == "step":
                command.stepped(self.job.step(order["name"], command.function, command.value_type))
            elif order["do"] == "step_beside_children":
                threading.Thread(target=self.job.step, args=(order["name"], command.slow_function), daemon=True).start()
                command.started.wait()
                command.collected(self.job.children("parts", command.jobs()))
            elif order["do"] == "sleep":
                if "until_ms" in order:
                    self.job.sleep_until(order["name"], command.wake_time())
                else:
                    self.job.sleep(order["name"], command.duration())
                command.slept()
            elif order["do"] == "wait_for_signal":
                command.signalled(self.job.wait_for_signal(order["name"], command.duration(), Quotient))
            else:
                command.collected(self.job.children(order["name"], command.jobs()))
        return command.outcome

    async def _async_step(self, order: Dict[str, Any]) -> Optional[agwp.Outcome]:
        with StepCommand(order) as command:
            if order["do"] == "step":
                command.stepped(await self.job.async_step(order["name"], command.function, command.value_type))
            elif order["do"] == "step_beside_children":
                step = asyncio.ensure_future(self.job.async_step(order["name"], lambda: asyncio.to_thread(command.slow_function)))
                await asyncio.to_thread(command.started.wait)
                command.collected(await self.job.async_children("parts", command.jobs()))
                await step
            elif order["do"] == "sleep":
                if "until_ms" in order:
                    await self.job.async_sleep_until(order["name"], command.wake_time())
                else:
                    await self.job.async_sleep(order["name"], command.duration())
                command.slept()
            elif order["do"] == "wait_for_signal":
                command.signalled(await self.job.async_wait_for_signal(order["name"], command.duration(), Quotient))
            else:
                command.collected(await self.job.async_children(order["name"], command.jobs()))
        return command.outcome

    def _execute(self, order: Dict[str, Any]) -> Optional[agwp.Outcome]:
        if order["do"] == "finish":
            return _outcome(order)
        if order["do"] == "postpone":
            return agwp.Outcome.postpone(order["delay_seconds"])
        for _ in range(1, os.cpu_count() or 1):
            threading.Thread(target=_spin, args=(order["until"],), daemon=True).start()
        tell("burning", job_id=self.job.id)
        _spin(order["until"])
        return None


def _spin(until: str) -> None:
    while not os.path.exists(until):
        # Long enough that the interpreter's lock must be taken away, and is not given up by the look at the file.
        for _ in range(1_000_000):
            pass


def _outcome(order: Dict[str, Any]) -> agwp.Outcome:
    summary = order.get("summary")
    if order["outcome"] in ("throw", "panic"):
        raise RuntimeError(summary) from OSError("disk full")
    if order["outcome"] == "retry":
        return agwp.Outcome.retry("asked", summary, delay_seconds=order.get("retry_delay_seconds"))
    attestation = None
    if order.get("attestation") is not None:
        attestation = agwp.Attestation(media_type="text/plain", body=order["attestation"].encode())
    verdict: Callable[..., agwp.Outcome] = {"passed": agwp.Outcome.passed, "failed": agwp.Outcome.failed}[order["outcome"]]
    return verdict(summary, attestation=attestation)


class Driven:
    """The worker of one ``start``."""

    def __init__(self, order: Dict[str, Any], client: agwp.Client, on_asyncio: bool) -> None:
        # A handler that blocks the event loop would also block the worker's close.
        self._loop = asyncio.new_event_loop() if on_asyncio and not order.get("blocking") else None
        options = {
            "lease_seconds": order.get("lease_seconds", 60),
            "wait_seconds": order.get("wait_seconds", 20),
            "concurrency": order.get("concurrency", 1),
            "prefetch": order.get("prefetch"),
            "max_pending_reports": order.get("max_pending_reports"),
            "grace": order.get("grace_seconds", 10),
            "require_fencing": order.get("require_fencing", False),
            "listener": Listener(),
            "log_stack_traces": order.get("log_stack_traces", True),
            "max_abandoned_handlers": order.get("max_abandoned_handlers", 0),
        }
        about = (client, order["label"], order["queues"])
        if self._loop is None:
            worker = agwp.Worker(*about, lambda job: Handler(job, order).run(), **options)
            self._run: Callable[[], None] = worker.run
            self._close: Callable[[], None] = worker.close
        else:
            loop = self._loop
            threading.Thread(target=loop.run_forever, daemon=True).start()

            async def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
                return await Handler(job, order).run_async()

            async_worker = agwp.AsyncWorker(*about, handle, **options)
            self._run = lambda: asyncio.run_coroutine_threadsafe(async_worker.run(), loop).result()
            self._close = lambda: asyncio.run_coroutine_threadsafe(async_worker.close(), loop).result()
        self._thread = threading.Thread(target=self._work, daemon=True)
        self._thread.start()
        tell("started")

    def _work(self) -> None:
        try:
            self._run()
        except Exception as error:
            tell("ended", error=str(error), type=type(error).__name__)
        else:
            tell("ended")

    def close(self) -> None:
        self._close()
        self._thread.join()


def call(order: Dict[str, Any]) -> None:
    number = order.get("id")
    arguments = list(order["path"])
    try:
        if "request" in order:
            # As keyword arguments, the way users write it.
            arguments.append(getattr(agwp, order["request_message"])(**order["request"]))
        with agwp.Client(order["server"], token=order.get("token")) as client:
            answer = getattr(client, re.sub("([A-Z])", r"_\1", order["operation"]).lower())(*arguments, **order["query"])
    except agwp.AgwpError as refused:
        kind = "Agwp" if type(refused) is agwp.AgwpError else type(refused).__name__
        tell("refused", id=number, type=kind, code=refused.code, reason=refused.reason, status=refused.status, detail=str(refused))
    except (ValueError, TypeError) as mistaken:
        tell("invalid", id=number, message=str(mistaken))
    else:
        if isinstance(answer, bytes):
            tell("answer", id=number, body={"body": base64.b64encode(answer).decode("ascii")})
        else:
            tell("answer", id=number, body=plain(answer))


def plain(answer: Any) -> Any:
    if isinstance(answer, agwp.JobResults):
        return {"results": [plain(each) for each in answer.results]}
    if isinstance(answer, agwp.JobResult):
        return {"error": str(answer.error)} if answer.error else {} if answer.job is None else {"job": plain(answer.job)}
    return json.loads(answer.to_json())


def close(workers: List[Driven], clients: Dict[str, agwp.Client]) -> None:
    for worker in workers:
        worker.close()
    for client in clients.values():
        client.close()
    tell("closed")


def typed_jobs() -> Any:
    """Imported on demand, because most scenarios need neither extra. ``python -I`` leaves this directory out of the path."""
    sys.path.append(os.path.dirname(__file__))
    return importlib.import_module("typed_jobs")


def main() -> None:
    logging.basicConfig(stream=sys.stderr, level=logging.INFO)
    workers: List[Driven] = []
    clients: Dict[str, agwp.Client] = {}
    tell("ready")
    for line in sys.stdin:
        order = json.loads(line)
        do = order["do"]
        handler = Handler.latest.get(order.get("job_id"))
        if do == "start":
            if order["server"] not in clients:
                clients[order["server"]] = agwp.Client(order["server"])
            workers.append(Driven(order, clients[order["server"]], "--asyncio" in sys.argv[1:]))
        elif do in ("finish", "postpone", "burn", *_STEP_COMMANDS) and handler is not None:
            handler.orders.put(order)
        elif do == "progress" and handler is not None:
            handler.job.progress(order["percent"], order.get("message"))
        elif do == "log" and handler is not None:
            handler.job.log.write(order["text"])
        elif do == "close":
            # Beside the reading of orders: a handler may be told to finish within the grace.
            threading.Thread(target=close, args=(workers, clients)).start()
            workers, clients = [], {}
        elif do == "clock":
            tell("clock", id=order["id"], now_ms=int(time.time() * 1000))
        elif do == "call":
            # Several may run at once; a claim can wait for a minute.
            threading.Thread(target=call, args=(order,), daemon=True).start()
        elif do == "serve":
            typed_jobs().serve(order, tell, "--asyncio" in sys.argv[1:])
            break
        elif do in ("enqueue_sum", "enqueue_sample", "enqueue_named", "await_job", "await_result", "send_signal", "schedule_sum", "sign", "verify"):
            try:
                tell("answer", id=order["id"], body=getattr(typed_jobs(), do)(order))
            except agwp.AgwpError as error:
                tell("invalid", id=order["id"], message=str(error))
    if workers:
        close(workers, clients)


if __name__ == "__main__":
    main()
