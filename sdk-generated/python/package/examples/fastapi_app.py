"""A producer and a worker that start and stop with a FastAPI application: ``uvicorn fastapi_app:app``."""

# tag::fastapi_app
import asyncio
import os
import uuid
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager
from decimal import Decimal

import agwp
from fastapi import FastAPI, HTTPException
from pydantic import BaseModel


class Order(BaseModel):
    price: Decimal
    quantity: int


INVOICE = agwp.JobType("invoices", Order, type_name="invoice")
router = agwp.AsyncRouter()


@router.handler(INVOICE)
async def invoice(order: Order, job: agwp.ClaimedJob) -> dict[str, Decimal]:
    return {"total": order.price * order.quantity}


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncGenerator[None, None]:
    async with agwp.AsyncClient(os.environ.get("AGWP_SERVER", "http://127.0.0.1:8080")) as app.state.client:
        # Each process of the application needs its own label.
        async with agwp.AsyncWorker(app.state.client, f"web-{uuid.uuid4()}", router.queues, router) as worker:
            app.state.running = asyncio.create_task(worker.run())
            yield
        await app.state.running  # Raises the error that stopped the worker, if any.


app = FastAPI(lifespan=lifespan)


@app.post("/orders", status_code=202)
async def place_order(order: Order) -> dict[str, str]:
    job = await app.state.client.enqueue(INVOICE, order)
    return {"job_id": job.job_id}


@app.get("/health")
async def health() -> None:
    if app.state.running.done():
        raise HTTPException(503, "the worker has stopped")


# end::fastapi_app
