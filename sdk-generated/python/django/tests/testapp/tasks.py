import sys
import time
from pathlib import Path

from asgiref.sync import sync_to_async
from django.db import connection
from django.dispatch import receiver
from django.tasks import task
from django.tasks.signals import task_finished, task_started


def query(sql, *parameters):
    with connection.cursor() as cursor:
        cursor.execute(sql, parameters)
        return cursor.fetchone()[0]


@receiver([task_started, task_finished])
def record_signal(sender, task_result, **kwargs):
    query("select 1")
    with Path(f"signals-{task_result.id}").open("a") as file:
        file.write(f"{sender.__name__} {task_result.status} {task_result.attempts}\n")


@task
def echo(value=None):
    return value


@task(takes_context=True)
async def describe(context, suffix):
    return [context.task_result.id + suffix, context.attempt, await sync_to_async(query)("select 42")]


@task
def fail(text):
    raise ValueError(text)


@task(backend="retrying", takes_context=True)
def fail_first(context, permanently):
    if context.attempt == 1:
        raise KeyError("gone") if permanently else OSError("busy")
    return context.attempt


@task(backend="retrying")
def return_invalid(kind):
    return {"object": object(), "bytes": b"\xffsecret", "nan": float("nan"), "large": "x" * 300_000, "nul": "\0"}[kind]


@task
def exit_process():
    sys.exit()


@task
def backend_pid():
    return query("select pg_backend_pid()")


@task
def break_connection():
    query("select pg_terminate_backend(pg_backend_pid())")


@task
def wait_for_file(name, then_fail=False):
    while not Path(name).exists():
        time.sleep(0.02)
    if then_fail:
        raise ValueError("too late")


def not_a_task():
    Path("function-was-called").touch()
