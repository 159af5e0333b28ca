"""Enqueues a job, runs it and prints its result."""

# tag::quickstart
import os
import threading
from dataclasses import dataclass

import agwp


@dataclass
class Greeting:
    name: str


GREET = agwp.JobType("greetings", Greeting, type_name="greet", max_attempts=3).with_result(str)
router = agwp.Router()


@router.handler(GREET)
def greet(greeting: Greeting, job: agwp.ClaimedJob) -> str:
    return f"Hello, {greeting.name}"


with agwp.Client(os.environ.get("AGWP_SERVER", "http://127.0.0.1:8080")) as client:
    job = client.enqueue(GREET, Greeting("Ada"))
    with agwp.Worker(client, "greeter-1", router.queues, router) as worker:
        threading.Thread(target=worker.run).start()
        print(client.await_result(GREET, job.job_id, timeout=30))
# end::quickstart
