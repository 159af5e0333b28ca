"""A job from its producer to its end, in one program."""

# tag::quickstart
import os
import threading

import agwp


def greet(job: agwp.ClaimedJob) -> agwp.Outcome:
    return agwp.Outcome.passed(f"Hello, {job.payload['name']}")


with agwp.Client(os.environ.get("AGWP_SERVER", "http://127.0.0.1:8080")) as client:
    job = client.enqueue_job(queue="greetings", payload={"name": "Ada"})
    with agwp.Worker(client, "greeter-1", ["greetings"], greet) as worker:
        threading.Thread(target=worker.run).start()
        job = client.get_job(job.job_id, wait_seconds=30)
    print(job.state, job.summary)
# end::quickstart
