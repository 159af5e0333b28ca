"""A module that only TASK_MODULES names."""

from django.tasks import task


@task
def größe():
    return "XL"
