"""Requires AGWP_SERVER, the PG variables of an empty database, and a working directory for the SQLite file."""

import os

INSTALLED_APPS = ["agwp.django", "agwp.django.outbox", "testapp"]
TIME_ZONE = "Asia/Tokyo"
DATABASES = {
    # Django would keep this connection for ever, even after it has broken.
    "default": {"ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"], "CONN_MAX_AGE": None},
    "sqlite": {"ENGINE": "django.db.backends.sqlite3", "NAME": "application.db", "OPTIONS": {"transaction_mode": "IMMEDIATE"}},
}


def backend(**options):
    return {"BACKEND": "agwp.django.backend.AgwpBackend", "QUEUES": ["default", "other"], "OPTIONS": {"OUTBOX_DATABASE": None, **options}}


TASKS = {
    "default": backend(TASK_MODULES=["testapp.orders", "testapp.sizes"]),
    "retrying": backend(JOB_DEFAULTS={"max_attempts": 2, "non_retryable_reasons": "builtins.KeyError", "labels": ["shop"]}),
    "outbox-default": backend(OUTBOX_DATABASE="default"),
    "outbox-sqlite": backend(OUTBOX_DATABASE="sqlite"),
    # The shared worker does not claim from these queues.
    "any-queue": {**backend(), "QUEUES": []},
}
