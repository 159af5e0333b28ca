"""Enqueues a job unless an unfinished job has the same key: ``python producer.py http://127.0.0.1:8080 FILE``."""

# tag::producer
import sys
from pathlib import Path

import agwp
from worker import CHECK, Check

server, path = sys.argv[1:]
with agwp.Client(server) as client:
    try:
        job = client.enqueue(CHECK, Check(path=Path(path)), unique_key=f"validate:{path}")
        print(job.job_id, job.state)
    except agwp.NoAnswer as error:
        sys.exit(f"the job may or may not have been stored; run this program again: {error}")
    except agwp.AgwpError as error:
        sys.exit(f"{error.code}: {error} {error.field_errors}")
# end::producer
