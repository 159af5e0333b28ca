import os
import subprocess
import sys
import time
from pathlib import Path

import django
from django.core.management import call_command
from django.tasks import default_task_backend

os.environ["DJANGO_SETTINGS_MODULE"] = "settings"
os.environ["PYTHONPATH"] = str(Path(__file__).parent)
django.setup()
for database in ("default", "sqlite"):
    call_command("migrate", database=database, run_syncdb=True, verbosity=0)

client = default_task_backend.client


def until(condition):
    deadline = time.monotonic() + 120
    while not (value := condition()):
        assert time.monotonic() < deadline, "the condition did not become true"
        time.sleep(0.05)
    return value


def finished(result):
    until(lambda: result.refresh() or result.is_finished)
    return result


def jobs_of(result):
    return list(client.list_jobs(labels=f"django-task={result.id}"))


def signals_of(result):
    return Path(f"signals-{result.id}").read_text().splitlines()


def start_worker(add_cleanup, *options, **process):
    worker = subprocess.Popen([sys.executable, "-m", "django", "agwp_worker", *options], **process)
    add_cleanup(worker.wait)
    add_cleanup(worker.kill)
    return worker
