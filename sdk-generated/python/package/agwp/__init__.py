"""AGWP: enqueue jobs, claim them under leases with fencing tokens, and lease files.

:class:`Client` and :class:`AsyncClient` have a method for each operation of the contract, :class:`Worker` and :class:`AsyncWorker` run a
handler for each job. The messages of the contract are classes of this package, too. :class:`JobType` and :class:`Router` add typed payloads.
"""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any, List

if TYPE_CHECKING:
    from agwp._async_client import AsyncClient as AsyncClient
    from agwp._async_file_lease import AsyncFileLease as AsyncFileLease
    from agwp._async_pages import AsyncPages as AsyncPages
    from agwp._client import Client as Client
    from agwp._errors import (
        AbandonedHandlerError as AbandonedHandlerError,
        AccessRefused as AccessRefused,
        AgwpError as AgwpError,
        FieldError as FieldError,
        IgnoredFieldsError as IgnoredFieldsError,
        InvalidStepError as InvalidStepError,
        LostClaim as LostClaim,
        NoAnswer as NoAnswer,
        UnfencedServer as UnfencedServer,
    )
    from agwp._fencing_guard import FencingGuard as FencingGuard
    from agwp._file_lease import FileLease as FileLease
    from agwp._generated.messages import *
    from agwp._job_type import JobOptions as JobOptions, JobType as JobType, JobTypeWithResult as JobTypeWithResult
    from agwp._outcome import Outcome as Outcome
    from agwp._portable import Bytes as Bytes, Duration as Duration
    from agwp._results import JobResult as JobResult, JobResults as JobResults
    from agwp._router import (
        AsyncHandler as AsyncHandler,
        AsyncMiddleware as AsyncMiddleware,
        AsyncRouter as AsyncRouter,
        Handler as Handler,
        JobFailed as JobFailed,
        Middleware as Middleware,
        Router as Router,
    )
    from agwp._signals import InvalidSignal as InvalidSignal, SignalError as SignalError, SignalTimeout as SignalTimeout
    from agwp._statement import job_statement as job_statement
    from agwp._states import JobState as JobState
    from agwp._typed_result import (
        InvalidResult as InvalidResult,
        JobNotFinished as JobNotFinished,
        JobNotPassed as JobNotPassed,
        ResultError as ResultError,
    )
    from agwp._worker.asynchronous import AsyncWorker as AsyncWorker
    from agwp._worker.claim import ClaimedJob as ClaimedJob
    from agwp._worker.log import LogWriter as LogWriter
    from agwp._worker.steps import JobWaiting as JobWaiting, WaitingForChildren as WaitingForChildren
    from agwp._worker.threaded import Worker as Worker, WorkerListener as WorkerListener

__version__: str = "2.0.0.dev0"
"""The version of this SDK, in PEP 440 form."""

# What is not here is a message. A name is imported when it is first used: a program that reports an error need not wait for a worker.
_HOMES = {
    "AbandonedHandlerError": "_errors",
    "AccessRefused": "_errors",
    "AgwpError": "_errors",
    "AsyncClient": "_async_client",
    "AsyncFileLease": "_async_file_lease",
    "AsyncHandler": "_router",
    "AsyncMiddleware": "_router",
    "AsyncPages": "_async_pages",
    "AsyncRouter": "_router",
    "AsyncWorker": "_worker.asynchronous",
    "Bytes": "_portable",
    "ClaimedJob": "_worker.claim",
    "Client": "_client",
    "Duration": "_portable",
    "FencingGuard": "_fencing_guard",
    "FieldError": "_errors",
    "FileLease": "_file_lease",
    "Handler": "_router",
    "IgnoredFieldsError": "_errors",
    "InvalidResult": "_typed_result",
    "InvalidSignal": "_signals",
    "InvalidStepError": "_errors",
    "JobFailed": "_router",
    "JobNotFinished": "_typed_result",
    "JobNotPassed": "_typed_result",
    "JobOptions": "_job_type",
    "JobResult": "_results",
    "JobResults": "_results",
    "JobState": "_states",
    "JobType": "_job_type",
    "JobTypeWithResult": "_job_type",
    "JobWaiting": "_worker.steps",
    "LogWriter": "_worker.log",
    "LostClaim": "_errors",
    "Middleware": "_router",
    "NoAnswer": "_errors",
    "Outcome": "_outcome",
    "ResultError": "_typed_result",
    "Router": "_router",
    "SignalError": "_signals",
    "SignalTimeout": "_signals",
    "UnfencedServer": "_errors",
    "WaitingForChildren": "_worker.steps",
    "Worker": "_worker.threaded",
    "WorkerListener": "_worker.threaded",
    "job_statement": "_statement",
}


def _named(name: str) -> Any:
    if name == "__all__":
        return sorted([*_HOMES, *_messages().__all__])
    if name in _HOMES:
        value = getattr(import_module(f"agwp.{_HOMES[name]}"), name)
    elif name[0].isupper() and name in _messages().__all__:
        value = getattr(_messages(), name)
    else:
        raise AttributeError(f"module 'agwp' has no attribute {name!r}")
    globals()[name] = value
    return value


# A type checker that saw it would take every mistyped name for one that is there.
if not TYPE_CHECKING:
    __getattr__ = _named


def __dir__() -> List[str]:
    return [*globals(), *_named("__all__")]


def _messages() -> Any:
    return import_module("agwp._generated.messages")
