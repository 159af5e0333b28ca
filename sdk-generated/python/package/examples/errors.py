"""Prints the state of a job: ``python errors.py http://127.0.0.1:8080 JOB_ID``."""

import sys

import agwp

server, job_id = sys.argv[1:]
with agwp.Client(server) as client:
    # tag::errors
    try:
        print(client.get_job(job_id).state)
    except agwp.NoAnswer as error:
        print("retry later:", error)
    except agwp.AgwpError as error:
        if error.code != "not_found":
            raise
        print("no such job")
    # end::errors
