"""The in-toto Statement of a claimed job."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping

from agwp._canonical_json import canonical_json
from agwp._message import json_of, literals_of
from agwp._typed_json import encode_typed
from agwp._worker.claim import ClaimedJob


def job_statement(job: ClaimedJob, *, passed: bool, extra: Mapping[str, object] | None = None) -> bytes:
    """Returns an in-toto Statement with the predicate ``https://agwp.dev/attestation/job/v1``, as JSON. :mod:`agwp.signing` signs it.

    The payload digest covers the job's whole payload, with its exact decimals, so do not modify ``job.payload``.

    Args:
        job: supplies the subjects, the claim, the check name, the type and the payload.
        passed: whether the predicate's ``result`` is ``PASSED`` or ``FAILED``.
        extra: additional predicate fields, such as ``{"exit_code": 0}``. A model or dataclass among them is encoded as in a result.

    Raises ``ValueError`` if the job has neither ``subject`` nor ``subject_digest``, or if ``extra`` is not JSON or replaces a standard field.
    """
    subjects = [subject.partition(":") for subject in dict.fromkeys((job.job.subject, job.job.subject_digest)) if subject]
    if not subjects:
        raise ValueError(f"job {job.id} has nothing to attest: enqueue it with a subject or subject_digest")
    # A worker's label cannot contain a bar, but a principal can.
    principal, _, worker = (job.job.claimed_by or "").rpartition("|")
    predicate: dict[str, object] = {
        "job_id": job.id,
        "queue": job.job.queue,
        "check": job.job.name,
        "fencing_token": job.fencing_token,
        "principal": principal,
        "worker": worker,
        "result": "PASSED" if passed else "FAILED",
        "payload_digest": {"sha256": hashlib.sha256(canonical_json(job.payload, literals_of(job.job)).encode()).hexdigest()},
    }
    if job.job.type is not None:
        predicate["job_type"] = job.job.type
    extra = {name: encode_typed(value) for name, value in (extra or {}).items()}
    if replaced := sorted(predicate.keys() & extra.keys()):
        raise ValueError(f"extra must not replace standard predicate fields: {', '.join(replaced)}")
    statement = {
        "_type": "https://in-toto.io/Statement/v1",
        "subject": [{"name": job.id, "digest": {algorithm: digest}} for algorithm, _, digest in subjects],
        "predicateType": "https://agwp.dev/attestation/job/v1",
        "predicate": {**{name: value for name, value in predicate.items() if value is not None}, **extra},
    }
    return json_of(statement).encode()
