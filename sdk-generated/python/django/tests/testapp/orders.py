"""Tasks that use their job."""

import contextlib
from dataclasses import dataclass
from datetime import timedelta

import agwp
from agwp.django.shortcuts import job_of, job_request, with_keys
from django.db import transaction
from django.tasks import task

from testapp.models import Invoice
from testapp.tasks import echo


# tag::task
@dataclass
class Payment:
    cents: int


@task(takes_context=True)
def fulfil(context, order_id):
    job = job_of(context)
    invoice_id = job.step("invoice", lambda: Invoice.objects.get_or_create(order_id=order_id)[0].pk)
    payment = job.wait_for_signal("payment", timedelta(days=3), Payment)
    job.sleep("settle", timedelta(seconds=1))
    return {"invoice": invoice_id, "cents": payment.cents}


# end::task


def place(order_id):
    # tag::keys
    result = with_keys(fulfil, unique_key=f"order-{order_id}").enqueue(order_id)
    # end::keys
    return result


@task(takes_context=True)
async def gather(context, values):
    job = job_of(context)
    await job.async_sleep("pause", 0.5)
    children = await job.async_children("echo", [job_request(echo, value) for value in values])
    return [(await echo.aget_result(child.job_id)).return_value for child in children]


@task(takes_context=True)
def swallow_wait(context):
    with contextlib.suppress(agwp.JobWaiting):
        job_of(context).sleep("pause", 0.5)


@task(backend="retrying", takes_context=True)
def fail_in_step(context, how):
    job = job_of(context)
    if how == "signal_timeout":
        job.wait_for_signal("approval", 0)
    with contextlib.suppress(agwp.InvalidStepError):
        job.step("nan", lambda: float("nan"))


@task(takes_context=True)
def sleep_in_transaction(context):
    with transaction.atomic():
        job_of(context).sleep("pause", 60)
