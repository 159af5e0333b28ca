"""A module that no worker imports."""

from pathlib import Path

from django.tasks import task

Path("unlisted-was-imported").touch()


@task
def hidden():
    pass
