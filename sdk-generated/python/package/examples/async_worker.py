"""Runs a command for each job and kills it when the job is cancelled or the claim is lost."""

# tag::async_worker
import asyncio
import contextlib
import os
import signal
import sys

import agwp


async def check(job: agwp.ClaimedJob) -> agwp.Outcome:
    process = await asyncio.create_subprocess_exec("test", "-s", job.payload["path"], start_new_session=True)
    try:
        status = await process.wait()
    except asyncio.CancelledError:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        raise
    if status not in (0, 1):
        return agwp.Outcome.retry("unexpected_status", f"exit status {status}")
    return agwp.Outcome.passed() if status == 0 else agwp.Outcome.failed("the file is empty or missing")


async def main() -> None:
    async with agwp.AsyncClient(sys.argv[1]) as client:
        await agwp.AsyncWorker(client, "checker-2", ["validate"], check, concurrency=2).run_until_signal()


asyncio.run(main())
# end::async_worker
