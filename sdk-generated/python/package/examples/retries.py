"""Sets retries and timeouts for a client and for one call: ``python retries.py http://127.0.0.1:8080``."""

import sys

import agwp

server = sys.argv[1]
# tag::retries
with agwp.Client(server, tries_max=10) as client:
    # With your own request_id, running this program again creates no second job.
    job = client.enqueue_job(queue="reports", request_id="report:2026-12")
    print(client.get_job(job.job_id, timeout=5, tries_max=1).state)
# end::retries
