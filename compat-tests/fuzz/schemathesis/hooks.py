"""What schemathesis cannot read from the contract: its words, and how to come by a job that is held. See ../README.md."""

import hashlib
import itertools
import os
import uuid

import requests
import schemathesis

import narrowed

PROTOBUF = "application/x-protobuf"
# The contract names them once, at the answer Problem.
OF_EVERY_OPERATION = ["not_acceptable", "unsupported_media_type"]
WAIT_SECONDS = [str(seconds) for seconds in range(1, 61)]
# Of so many calls about a job or a lease, one goes as it was made up, to what there is not.
MADE_UP_EVERY = 4
SETUP_SECONDS_MAX = 30
SCHEDULE = {"cron": "0 0 1 1 *", "job": {"queue": "q"}}
WAITING_STEP = {"worker": "w", "fencing_token": 1, "name": "a", "value": {"n": 1}, "jobs": [{"queue": "q"}], "wait": True}
# The server takes webhooks for it and sends nothing, since its network is not allowed.
WEBHOOK_HOST = "127.0.0.1"
WEBHOOK = {"url": f"https://{WEBHOOK_HOST}/", "secret": "whsec_" + "A" * 32, "paused": True}

calls = {}
setup = requests.Session()
setup.headers["Authorization"] = "Bearer " + os.environ["AGWP_TOKEN"]


@schemathesis.hook
def before_load_schema(context, contract):
    narrowed.check_against(contract)
    operations = [operation for path in contract["paths"].values() for operation in path.values()]
    bodies = [operation["requestBody"] for operation in operations if "requestBody" in operation]
    answers = [answer for holder in [*operations, contract["components"]] for answer in holder["responses"].values()]
    for message in bodies + answers:
        # It can neither write nor read Protobuf. Jazzer and MutatedRequestsTest send that.
        message.get("content", {}).pop(PROTOBUF, None)
        # Any bytes of any type: an attestation. Where that type is JSON, it would parse them and ask for a string.
        message.get("content", {}).get("*/*", {}).pop("schema", None)
    for body in bodies:
        json = body["content"]["application/json"]
        json["schema"] = as_sent(json["schema"], contract)


def as_sent(schema, contract):
    """A copy in which what may be left out may be null, as the contract says of requests alone: answers are still held to having none."""
    if "$ref" in schema:
        return as_sent(contract["components"]["schemas"][schema["$ref"].rpartition("/")[2]], contract)
    if len(schema.get("allOf", [])) == 1:
        return as_sent(schema["allOf"][0], contract)
    copy = dict(schema)
    if "items" in schema:
        copy["items"] = as_sent(schema["items"], contract)
    if "properties" in schema:
        # The server rejects unknown fields, which the contract says in words.
        copy["additionalProperties"] = False
        copy["properties"] = {name: as_sent(field, contract) for name, field in schema["properties"].items()}
        for name, field in copy["properties"].items():
            if name not in schema.get("required", []):
                field["nullable"] = True
                if "enum" in field:
                    field["enum"] = [*field["enum"], None]
    return copy


@schemathesis.hook
def before_call(context, case, kwargs):
    for part in (case.query, case.body):
        # Nothing comes that it could wait for. What is out of range is sent as it is.
        if isinstance(part, dict) and str(part.get("wait_seconds")) in WAIT_SECONDS:
            part["wait_seconds"] = 0
    name = operation_id(case)
    if name in PREPARED and case.meta.generation.mode.is_positive and next(calls.setdefault(name, itertools.count(1))) % MADE_UP_EVERY:
        PREPARED[name](case)


def operation_id(case):
    return case.operation.definition.raw["operationId"]


def call(path, body, method="POST"):
    answer = setup.request(method, os.environ["AGWP_URL"] + "/v1/" + path, json=body, timeout=SETUP_SECONDS_MAX)
    answer.raise_for_status()
    return answer.json()


def a_job_held_by(holder_call, **fields):
    queue = uuid.uuid4().hex
    call("jobs", {"queue": queue, **fields})
    job = call("jobs/claim", {"queues": [queue], "worker": holder_call["worker"]})["jobs"][0]
    if holder_call.get("fencing_token"):
        holder_call["fencing_token"] = job["attempts"]
    return job["job_id"]


def hold_job(case):
    case.path_parameters["job_id"] = a_job_held_by(case.body)


def hold_first_job(member):
    def hold(case):
        first = case.body[member + "s"][0]
        first["job_id"] = a_job_held_by(first[member])

    return hold


def job_after(verb, body, **fields):
    def prepare(case):
        case.path_parameters["job_id"] = a_job_held_by(body, **fields)
        call(f"jobs/{case.path_parameters['job_id']}/{verb}", body)

    return prepare


def read_first_attempt(case):
    job_after("log", {"worker": "w", "offset": 0, "data": "YQ=="})(case)
    if (case.query or {}).get("attempt"):
        case.query["attempt"] = 1


def upload_first_chunk(case):
    hold_job(case)
    case.body["offset"] = 0


def a_job_with_an_artifact():
    job_id = a_job_held_by({"worker": "w"})
    digest = "sha256:" + hashlib.sha256(b"a").hexdigest()
    call(f"jobs/{job_id}/artifacts", {"worker": "w", "fencing_token": 1, "name": "a", "offset": 0, "data": "YQ==", "digest": digest})
    return job_id


def read_artifact(case):
    case.path_parameters["job_id"] = a_job_with_an_artifact()
    if "name" in (case.query or {}):
        case.query["name"] = "a"


def read_dependency_artifact(case):
    dependency = a_job_with_an_artifact()
    call(f"jobs/{dependency}/complete", {"worker": "w", "outcome": "passed"})
    queue = uuid.uuid4().hex
    call("jobs", {"queue": queue, "after": [dependency]})
    job = call("jobs/claim", {"queues": [queue], "worker": case.body["worker"], "wait_seconds": 20})["jobs"][0]
    case.path_parameters["job_id"] = job["job_id"]
    case.body.update(fencing_token=job["attempts"], dependency_id=dependency, name="a")


def find_saved_step(case):
    hold_job(case)
    step = {name: case.body[name] for name in ("worker", "fencing_token", "name")}
    call(f"jobs/{case.path_parameters['job_id']}/steps", {**step, "jobs": [{"queue": "q"}]})


def create_new_gate(case):
    case.body["gate_id"] = uuid.uuid4().hex


def read_gate(case):
    gate = {"gate_id": uuid.uuid4().hex, "commit": "0" * 40, "checks": [{"name": "unit", "queue": "q"}]}
    case.path_parameters["gate_id"] = call("gates", gate)["gate_id"]


def watch_from_the_start(case):
    case.query = {**(case.query or {}), "job_id": a_job_held_by({"worker": "w"}), "after": 0}


def hold_lease(case):
    lease = call("leases", {"repo": uuid.uuid4().hex, "paths": ["a"], "holder": case.body["holder"]})
    case.path_parameters["lease_id"] = lease["lease_id"]
    case.body["fencing_token"] = lease["fencing_token"]


def lease_paths(case):
    change = case.body
    change["repo"] = uuid.uuid4().hex
    try:
        change["fencing_tokens"] = [call("leases", {name: change[name] for name in ("repo", "paths", "holder")})["fencing_token"]]
    except requests.HTTPError as refused:
        # Paths that are none: integrate is to say so itself.
        if refused.response.status_code != 400:
            raise


def integrate_one(case):
    lease = {"repo": uuid.uuid4().hex, "paths": ["a"], "holder": "h"}
    change = {**lease, "change_digest": "sha256:" + "0" * 64, "fencing_tokens": [call("leases", lease)["fencing_token"]]}
    case.path_parameters["integration_id"] = call("integrations", change)["integration_id"]


def change_jobs(case):
    case.path_parameters["job_change_id"] = call("job-changes", {"change": "cancel", "queue": uuid.uuid4().hex})["job_change_id"]


def make(kind, body):
    def named(case):
        case.path_parameters[kind] = uuid.uuid4().hex
        call(f"{kind}s/{case.path_parameters[kind]}", body, "PATCH")

    return named


def make_webhook_to_change(case):
    make("webhook", WEBHOOK)(case)
    if case.body.get("url"):
        case.body["url"] = case.body["url"].replace("ci.example", WEBHOOK_HOST)


PREPARED = {
    "heartbeatJob": hold_job,
    "completeJob": hold_job,
    "failJob": hold_job,
    "releaseJob": hold_job,
    "appendJobLog": hold_job,
    "appendJobArtifact": upload_first_chunk,
    "listJobArtifacts": read_artifact,
    "getJobArtifact": read_artifact,
    "listDependencyArtifacts": hold_job,
    "getDependencyArtifact": read_dependency_artifact,
    "saveStep": hold_job,
    "findStep": find_saved_step,
    "listJobSteps": job_after("steps", WAITING_STEP),
    "listDependencies": job_after("steps", WAITING_STEP),
    "createGate": create_new_gate,
    "getGate": read_gate,
    "heartbeatJobs": hold_first_job("heartbeat"),
    "completeJobs": hold_first_job("completion"),
    "failJobs": hold_first_job("failure"),
    "getJob": job_after("heartbeat", {"worker": "w"}),
    "listDependents": job_after("heartbeat", {"worker": "w"}),
    "cancelJob": job_after("heartbeat", {"worker": "w"}),
    "retryJob": job_after("fail", {"worker": "w", "terminal": True}),
    "rerunJob": job_after("fail", {"worker": "w", "terminal": True}),
    "skipJob": job_after("fail", {"worker": "w", "terminal": True}, sequence_key="k"),
    "getJobLog": read_first_attempt,
    "getAttestation": job_after("complete", {"worker": "w", "outcome": "passed", "attestation": {"media_type": "a/b", "body": "YQ=="}}),
    "watchEvents": watch_from_the_start,
    "renewLease": hold_lease,
    "releaseLease": hold_lease,
    "integrate": lease_paths,
    "getIntegration": integrate_one,
    "getJobChange": change_jobs,
    "stopJobChange": change_jobs,
    "getQueue": make("queue", {"require_fencing": True}),
    "getSchedule": make("schedule", SCHEDULE),
    "updateSchedule": make("schedule", SCHEDULE),
    "runSchedule": make("schedule", SCHEDULE),
    "removeSchedule": make("schedule", SCHEDULE),
    "getWebhook": make("webhook", WEBHOOK),
    "updateWebhook": make_webhook_to_change,
    "removeWebhook": make("webhook", WEBHOOK),
}


@schemathesis.hook
def after_call(context, case, response):
    if response.status_code < 300:
        with open("served", "a") as served:
            print(operation_id(case), file=served)


@schemathesis.check
def error_code_conformance(context, response, case):
    """Every operation has a default answer, so that status_code_conformance takes any status: x-error-codes says which there are."""
    if response.status_code >= 400 and response.request.method == case.operation.method.upper():
        code = response.json()["code"]
        assert code in [*case.operation.definition.raw["x-error-codes"], *OF_EVERY_OPERATION], f"{code} is not among its x-error-codes"


@schemathesis.hook
def filter_failure(context, failure, case, response):
    return not narrowed.excuses(failure, case, response)
