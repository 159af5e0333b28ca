"""The SDK's worker for Python with a handler that does nothing. Says how long a queue took it, then works until it is ended."""

import platform
import sys
import threading
import time

import agwp

server, queue, callers, warm_up_jobs, jobs = sys.argv[1:]


class Stopwatch(agwp.WorkerListener):
    """Starts after the jobs that warm up and stops after the last one."""

    def __init__(self, start_after: int, count: int) -> None:
        self._start_after = start_after
        self._count = count
        self._reported = 0
        self._start = 0.0
        self._lock = threading.Lock()

    def reported(self, job: agwp.Job, outcome: agwp.Outcome) -> None:
        with self._lock:
            self._reported += 1
            if self._reported == self._start_after:
                self._start = time.perf_counter()
            elif self._reported == self._start_after + self._count:
                seconds = time.perf_counter() - self._start
                print(f"RESULT Python {platform.python_version()}: {self._count} {seconds}", flush=True)


def pass_at_once(job: agwp.ClaimedJob) -> agwp.Outcome:
    return agwp.Outcome.passed()


with agwp.Client(server) as client:
    stopwatch = Stopwatch(int(warm_up_jobs), int(jobs))
    with agwp.Worker(client, "w1", [queue], pass_at_once, concurrency=int(callers), listener=stopwatch) as worker:
        worker.run()
