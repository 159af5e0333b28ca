"""Runs a command for each job and kills it when the job is cancelled or the claim is lost."""

# tag::async_worker
import asyncio
import contextlib
import os
import signal
import sys

import agwp
from worker import CHECK, Check

router = agwp.AsyncRouter()


@router.handler(CHECK)
async def check(payload: Check, job: agwp.ClaimedJob) -> int:
    process = await asyncio.create_subprocess_exec("grep", "-c", "", "--", payload.path, stdout=asyncio.subprocess.PIPE, start_new_session=True)
    try:
        output, _ = await process.communicate()
    except asyncio.CancelledError:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        raise
    if process.returncode != 0:
        raise agwp.JobFailed("the file is empty or unreadable")
    return int(output)


async def main() -> None:
    async with agwp.AsyncClient(sys.argv[1]) as client:
        await agwp.AsyncWorker(client, "checker-2", router.queues, router, concurrency=2).run_until_signal()


asyncio.run(main())
# end::async_worker
