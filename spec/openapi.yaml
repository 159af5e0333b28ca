openapi: 3.0.3
info:
  title: AGWP
  version: 1.9.0-dev.0
  description: |
    An execution plane runs validation jobs. A producer **enqueues** a job on a queue. A worker **claims** it with a
    lease, keeps the claim with **heartbeats**, and ends it with **complete**, which can carry an attestation of what was
    validated, or with **fail**, which can ask for a retry after a delay. A claim whose lease ran out goes to the next
    claimer.

    **Holder.** The holder of a claim is `<principal>|<worker label>`: the principal comes from the caller's identity, the
    label from the request. Only the holder may heartbeat, complete, fail or release.

    **Fencing token.** Since 1.1.0. A worker that was paused, lost its claim to its own restart and wakes up has the name of the
    holder, but an older claim. Each claim has a number, the job's `attempts` as the claim answered it; a call that carries it as
    `fencing_token` is applied only while that claim is the job's current one. Without it the name alone is checked, as before,
    unless the server or the queue requires the token (since 1.2.0).

    **Attestations.** A completion can carry evidence, which is stored and served as it came, whatever it is. Since 1.4.0 an in-toto Statement,
    bare (`application/vnd.in-toto+json`) or in a DSSE envelope (`application/vnd.dsse.envelope.v1+json`), is read, and a queue can require
    one, or one that is signed by a key of the caller (`attestation`): it must then be what its media type says, name the job's `subject_digest` where
    the job has one, and name no other job, attempt or principal. A queue that requires nothing takes any, and `attestation_faults` tells whose
    would be refused (since 1.6.0; 1.4.0 and 1.5.0 refused them on every queue).

    **File leases.** Since 1.5.0. Who changes files leases their paths exclusively first; a change is *integrated* only while every lease it
    relies on is still its author's, and asks for its validation, a job, in the same step.

    **Formats.** Every operation takes and gives `application/json` and `application/x-protobuf`. The request is read by
    its `Content-Type`; the answer is chosen by `Accept`, else it is in the format of the request, else JSON. Both carry
    the same messages. The Protobuf field numbers are pinned here (`x-protobuf-index`) and never change or get reused;
    `agwp.proto` is produced from this document, and served at `/agwp.proto`.

    **Compatibility.** Receivers ignore fields they do not know, in both formats, except changeJobs in JSON. Value sets that only the server sends
    (`x-extensible-enum`) may grow: a client keeps a value it does not know. Optional fields that have no value are left
    out, never sent as null; a request may send null for "not given".

    **Parameters.** A query parameter that an operation has comes at most once; twice it is refused with `invalid_argument` (since 1.6.0). Others
    are ignored.

    **Deprecation.** Since 1.6.0. An operation that will end is marked `deprecated` first, and each of its answers carries `Deprecation`
    (RFC 9745), `Sunset` (RFC 8594) when the day is set, 12 months later or more, and a `Link` when there is a page on it. None is today.

    **Time.** The database's clock alone decides leases, delays and order. Times are RFC 3339 in UTC with milliseconds in
    JSON and `google.protobuf.Timestamp` in Protobuf; durations are whole seconds in fields named `*_seconds`.

    **Errors.** An error is a `Problem` (RFC 9457, `application/problem+json`), or an `Error` message where Protobuf was
    asked for. Decide by `code`, and for a refused call on a job, a lease or an integration by `reason` (since 1.2.0). A request that
    cannot be read at all (body over 4 MiB, nesting too deep, duplicate JSON keys, bytes after the JSON value, text that is not UTF-8) is
    refused whole; nothing is half done.

    **Access.** Since 1.4.0. A server that asks for credentials takes a bearer token, `Authorization: Bearer <token>`; the caller's principal
    comes from it alone. A credential has scopes, `enqueue`, `work`, `read` and `operate`; each operation names the one it needs as
    `x-scopes`. It can be for some queues only: a call that names another queue is refused with `permission_denied`, and a job of another
    queue is answered as if there were none. A server that was set up without credentials serves everybody as the principal `local`. A
    server may limit the requests of a principal, and the bad credentials of an address; what is above the limit is refused with
    `resource_exhausted` and `Retry-After`.

    **Request id.** Every answer carries `X-Request-Id`: the one of the request if that is 1 to 128 characters of
    `A-Z a-z 0-9 . _ : -`, else a new one. It names the request in the server's log.

    **Limits.** Request body 4 MiB; `payload` and `result` 256 KiB each as UTF-8 JSON and nested at most 64 deep;
    attestation 1 MiB; texts 4,096 characters. No text and no name of a member holds U+0000 or half a surrogate pair.
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0
  contact:
    name: AGWP maintainers
    url: https://agwp.dev
servers:
  - url: http://127.0.0.1:8080
    description: A server started as the README says.
  - url: /
    description: The server that served this document.
tags:
  - name: Jobs
    description: What producers and workers do with jobs.
  - name: Queues
    description: What operators see and change of queues.
  - name: JobChanges
    description: What operators do to many jobs at once.
  - name: Schedules
    description: Jobs that are enqueued at set times.
  - name: Events
    description: What happens, as it happens.
  - name: Webhooks
    description: Addresses to which the server sends events.
  - name: Audit
    description: The record of every change, which shows when it was tampered with.
  - name: Leases
    description: Exclusive leases on the files and folders of a repo.
  - name: Integrations
    description: Changes that were taken in while their leases held.
security:
  - {}
  - bearer: []
x-protobuf-package: agwp.v1
x-protobuf-options:
  java_multiple_files: true
  java_package: dev.agwp.v1
  go_package: agwp.dev/agwpv1;agwpv1

paths:
  /v1/jobs:
    post:
      operationId: enqueueJob
      tags: [Jobs]
      x-scopes: [enqueue]
      x-repeat: {with: unique_key}
      summary: Put a job on a queue
      description: |
        Stores the job; it can be claimed as soon as its `run_at` has come. A queue exists from its first job, or from when updateQueue says what calls for its jobs must carry.

        With `unique_key` the call is safe to repeat: while a job of the same queue and key has not ended, that job is
        answered with status 200, whatever else the request says, and nothing is stored.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `enqueue`, or is not for a queue that the call names (since 1.4.0).
        invalid_argument: A field is missing, malformed or out of range; `errors` names it.
        payload_too_large: The payload is larger than 256 KiB, or the body than 4 MiB.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EnqueueJobRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/EnqueueJobRequest'
      responses:
        '200':
          description: A job with this `unique_key` is alive already; this is it.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Job'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/Job'
        '201':
          description: The job was stored.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Job'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/Job'
        default:
          $ref: '#/components/responses/Problem'
    get:
      operationId: listJobs
      tags: [Jobs]
      x-scopes: [read]
      summary: List jobs, newest first
      description: |
        Answers one page, newest first. Jobs that are enqueued while one pages do not move the pages: follow
        `next_page_token` until it is absent. A credential for some queues only must name one of them as `queue`.

        A job is listed when all parameters that are given say so. `queue` with `state`, `labels` and the times are looked up, and so are
        `worker`, `outcome`, `error_reason` and a `text` of 3 characters or more where the operator has had them indexed. Among what the rarest of
        these leaves, a page looks for the others in 10,000 jobs at most: it may hold few jobs, or none, and still have a `next_page_token`.
        For a credential that is not for all queues `text` counts all the same, but no index is asked for it (since 1.8.0).
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `read`, or is not for a queue that the call names (since 1.4.0).
        invalid_argument: A parameter is malformed or out of range, or the page token was not made by this operation.
      parameters:
        - name: queue
          in: query
          description: 'Only jobs of this queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. An unknown queue has no jobs.'
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          example: validate
        - name: state
          in: query
          description: Only jobs in this state, one of `queued`, `claimed`, `succeeded`, `dead`, `cancelled`.
          schema:
            type: string
            x-extensible-enum: [queued, claimed, succeeded, dead, cancelled]
          example: queued
        - name: page_size
          in: query
          description: How many jobs a page holds at most, 1 to 1000; fewer when their payloads, results or other texts are large. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` of the page before, 1 to 256 characters. Without it the first page is answered.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: MTA0
        - name: labels
          in: query
          description: 'Only jobs with all of these labels, 1 to 2063 characters: up to 16, separated by commas, each as EnqueueJobRequest has it.'
          x-since: 1.7.0
          schema:
            type: string
            minLength: 1
            maxLength: 2063
            pattern: '^[A-Za-z0-9._:/@=+-]+(,[A-Za-z0-9._:/@=+-]+){0,15}$'
          example: commit=9f86d08,nightly
        - name: worker
          in: query
          description: |
            Only jobs whose `claimed_by` is this worker, so none that was queued again or cancelled since. By the label that it gave, 1 to 128
            characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-since: 1.7.0
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:/@-]+$'
          example: runner-1
        - name: outcome
          in: query
          description: Only jobs that were completed with this outcome, `passed` or `failed`.
          x-since: 1.7.0
          schema:
            type: string
            x-extensible-enum: [passed, failed]
          example: failed
        - name: error_reason
          in: query
          description: Only jobs whose `last_error` has this reason, 1 to 256 characters.
          x-since: 1.7.0
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: lease_expired
        - name: text
          in: query
          description: 'Only jobs whose summary or last error contains this text, 1 to 256 characters; A to Z in either case.'
          x-since: 1.7.0
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: timed out
        - name: created_after
          in: query
          description: Only jobs that were enqueued at this time or later.
          x-since: 1.7.0
          schema:
            type: string
            format: date-time
          example: '2026-12-01T00:00:00Z'
        - name: created_before
          in: query
          description: Only jobs that were enqueued before this time.
          x-since: 1.7.0
          schema:
            type: string
            format: date-time
          example: '2026-12-02T00:00:00Z'
      responses:
        '200':
          description: A page of jobs.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListJobsResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ListJobsResponse'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/batch:
    post:
      operationId: enqueueJobs
      tags: [Jobs]
      x-scopes: [enqueue]
      x-repeat: {with: jobs.unique_key}
      summary: Put up to 1,000 jobs on their queues, all or none
      description: |
        Stores all jobs in one transaction, or none of them. The answer holds one job for each request, in the order of
        the request. A `unique_key` works as for enqueueJob, also between the jobs of one call. With `name` and `after` the jobs are a
        graph, in any order and with 10,000 entries of `after` at most (since 1.7.0).
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `enqueue`, or is not for a queue that the call names (since 1.4.0).
        invalid_argument: A field of one of the jobs is malformed; `errors` names it as `jobs[3].queue`. Nothing was stored.
        payload_too_large: A payload is larger than 256 KiB, or the body than 4 MiB. Nothing was stored.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EnqueueJobsRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/EnqueueJobsRequest'
      responses:
        '201':
          description: All jobs are stored.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EnqueueJobsResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/EnqueueJobsResponse'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/claim:
    post:
      operationId: claimJob
      tags: [Jobs]
      x-scopes: [work]
      x-repeat: {always: true}
      summary: Claim jobs for a worker
      description: |
        Takes up to `max_jobs` claimable jobs of the queues asked for: highest `priority` first, then oldest `run_at`. A job
        is claimable when it is queued and its `run_at` has come, or when it is claimed and its lease ran out. Each job
        claimed gets `attempts` raised by one, its holder and a lease; `attempts` is the claim's fencing token. No job is ever given to
        two claims at once, however many servers share the database. Since 1.8.0 an operator can relax the order while the database is under a
        backup or the like: a job that has just become claimable with an old `run_at` may then be passed over for three seconds.

        With `wait_seconds` the call waits (long poll) until a job comes; it is answered with an empty list when none came. Set the
        client's own time-out above that. A paused queue and a queue that does not exist give no jobs.

        With `request_id` the call is safe to repeat: while jobs claimed by the same holder under the same id are still
        held, they are answered again, unchanged.

        `fencing_enforced` in the answer tells a server that checks fencing tokens from an older one that ignores them.
      x-long-poll: wait_seconds
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `work`, or is not for a queue that the call names (since 1.4.0).
        invalid_argument: A field is missing, malformed or out of range; `errors` names it.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ClaimJobRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/ClaimJobRequest'
      responses:
        '200':
          description: The claimed jobs; none when nothing was claimable within `wait_seconds`.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ClaimJobResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ClaimJobResponse'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/heartbeat:
    post:
      operationId: heartbeatJobs
      tags: [Jobs]
      x-scopes: [work]
      x-since: 1.3.0
      x-repeat: {always: true}
      summary: Keep up to 100 claims in one call
      description: |
        Each heartbeat is applied or refused by itself, as heartbeatJob would; the answer holds one result for each, in their order. A
        refused one changes nothing and leaves the others alone. Where one of them is malformed, or two name one job, all are refused and
        none is applied.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `work` (since 1.4.0).
        invalid_argument: |
          A field of one of the calls is missing, malformed or out of range, or two of them name one job; `errors` names it as
          `heartbeats[3].heartbeat.worker`. None was applied.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/HeartbeatJobsRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/HeartbeatJobsRequest'
      responses:
        '200':
          $ref: '#/components/responses/JobResults'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/complete:
    post:
      operationId: completeJobs
      tags: [Jobs]
      x-scopes: [work]
      x-since: 1.3.0
      x-repeat: {with: completions.completion.fencing_token}
      summary: End up to 100 jobs with an outcome in one call
      description: |
        Each completion is applied or refused by itself, as completeJob would; the answer holds one result for each, in their order. A
        refused one changes nothing and leaves the others alone. Where one of them is malformed, or two name one job, all are refused and
        none is applied; so too where the queue of one requires an attestation and this one is not what its media type says, or names another
        job or principal. With a `fencing_token` each is safe to repeat.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `work`, or is not for a queue that the call names (since 1.4.0).
        invalid_argument: |
          A field of one of the calls is missing, malformed or out of range, or two of them name one job; `errors` names it as
          `completions[3].completion.outcome`. None was applied.
        payload_too_large: A result is larger than 256 KiB, an attestation than 1 MiB, or the body than 4 MiB. None was applied.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CompleteJobsRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/CompleteJobsRequest'
      responses:
        '200':
          $ref: '#/components/responses/JobResults'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/fail:
    post:
      operationId: failJobs
      tags: [Jobs]
      x-scopes: [work]
      x-since: 1.3.0
      x-repeat: {never: true}
      summary: Give up up to 100 attempts in one call
      description: |
        Each failure is applied or refused by itself, as failJob would; the answer holds one result for each, in their order. A refused
        one changes nothing and leaves the others alone. Where one of them is malformed, or two name one job, all are refused and none is
        applied.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `work`, or is not for a queue that the call names (since 1.4.0).
        invalid_argument: |
          A field of one of the calls is missing, malformed or out of range, or two of them name one job; `errors` names it as
          `failures[3].failure.worker`. None was applied.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/FailJobsRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/FailJobsRequest'
      responses:
        '200':
          $ref: '#/components/responses/JobResults'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}:
    get:
      operationId: getJob
      tags: [Jobs]
      x-scopes: [read]
      summary: Read a job
      description: |
        Answers the job as it stands. With `wait_seconds` the call waits (long poll) until the job has ended, and is answered with the job as it stands
        then when it has not. Set the client's own time-out above that.
      x-long-poll: wait_seconds
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `read` (since 1.4.0).
        invalid_argument: The `job_id` in the path is malformed, or `wait_seconds` is out of range (since 1.7.0).
        not_found: No job has this id.
        resource_exhausted: 10,000 calls wait for jobs already (since 1.7.0).
      parameters:
        - $ref: '#/components/parameters/JobId'
        - name: wait_seconds
          in: query
          description: Seconds to wait for the job to end, 0 to 60. Defaults to 0, which does not wait.
          x-since: 1.7.0
          x-server-default: 0
          schema:
            type: integer
            format: int32
            minimum: 0
            maximum: 60
          example: 20
      responses:
        '200':
          $ref: '#/components/responses/Job'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/heartbeat:
    post:
      operationId: heartbeatJob
      tags: [Jobs]
      x-scopes: [work]
      x-repeat: {always: true}
      x-of-holder: true
      summary: Keep a claim
      description: |
        Gives the claim a new lease, counted from the moment this call is applied, and stores progress for whoever watches
        the job. A claim whose lease ran out, but which nobody else took, is still its holder's and is kept; but not
        that of the last attempt, nor where the job or its queue has a `retry_delay_seconds`: these end with their lease.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `work` (since 1.4.0).
        invalid_argument: A field is missing, malformed or out of range; `errors` names it.
        not_found: No job has this id, or the caller does not hold it (any more). Stop working on it.
        failed_precondition: The call carries no `fencing_token` and the server or the queue requires one.
      parameters:
        - $ref: '#/components/parameters/JobId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/HeartbeatJobRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/HeartbeatJobRequest'
      responses:
        '200':
          $ref: '#/components/responses/Job'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/complete:
    post:
      operationId: completeJob
      tags: [Jobs]
      x-scopes: [work]
      x-repeat: {with: fencing_token}
      x-of-holder: true
      summary: End a job with an outcome
      description: |
        Ends the job as `succeeded`: the validation ran to its end, whatever it found, and `outcome` says what that was.
        The attestation is stored in the same transaction, so a refused completion leaves nothing behind. A queue can require one (since
        1.4.0), which is refused when it is not what its media type says, or is about something else (`attestation_mismatch`). A queue that
        requires none takes any, as servers did before 1.4.0 and do again since 1.6.0; `attestation_faults` of the queue tells of it.

        With `fencing_token` the call is safe to repeat (since 1.1.0): when this very completion won before, with the same worker, token,
        outcome and attestation, it is answered with the stored job and changes nothing.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `work`, or is not for a queue that the call names (since 1.4.0).
        invalid_argument: A field is missing, malformed or out of range; `errors` names it.
        not_found: No job has this id.
        failed_precondition: |
          The caller does not hold the job (any more), it has ended, the call carries no `fencing_token` and the server or the queue
          requires one, or it carries no attestation of the kind the queue requires. Nothing was stored.
        payload_too_large: The result is larger than 256 KiB, the attestation than 1 MiB, or the body than 4 MiB.
      parameters:
        - $ref: '#/components/parameters/JobId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CompleteJobRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/CompleteJobRequest'
      responses:
        '200':
          $ref: '#/components/responses/Job'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/fail:
    post:
      operationId: failJob
      tags: [Jobs]
      x-scopes: [work]
      x-repeat: {never: true}
      x-of-holder: true
      summary: Give up an attempt
      description: |
        Ends the attempt without a verdict. The job is queued again with `run_at` = now + `retry_delay_seconds`, or, when
        that is not given, after an exponential backoff with jitter. It ends as `dead` when `terminal` is true or
        `max_attempts` is used up.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `work`, or is not for a queue that the call names (since 1.4.0).
        invalid_argument: A field is missing, malformed or out of range; `errors` names it.
        not_found: No job has this id, or the caller does not hold it (any more).
        failed_precondition: The call carries no `fencing_token` and the server or the queue requires one.
      parameters:
        - $ref: '#/components/parameters/JobId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/FailJobRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/FailJobRequest'
      responses:
        '200':
          $ref: '#/components/responses/Job'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/release:
    post:
      operationId: releaseJob
      tags: [Jobs]
      x-scopes: [work]
      x-repeat: {never: true}
      x-of-holder: true
      summary: Hand a claim back unused
      description: |
        Queues the job again at once, for a worker that drains. The attempt does not count against `max_attempts`;
        `attempts` keeps its value all the same, since it never goes back.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `work` (since 1.4.0).
        invalid_argument: A field is missing, malformed or out of range; `errors` names it.
        not_found: No job has this id, or the caller does not hold it (any more).
        failed_precondition: The call carries no `fencing_token` and the server or the queue requires one.
      parameters:
        - $ref: '#/components/parameters/JobId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ReleaseJobRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/ReleaseJobRequest'
      responses:
        '200':
          $ref: '#/components/responses/Job'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/cancel:
    post:
      operationId: cancelJob
      tags: [Jobs]
      x-scopes: [operate]
      x-repeat: {always: true}
      summary: End a job without running it
      description: |
        Ends a queued or claimed job at once as `cancelled`; the next call of its holder is refused as a lost claim.
        Cancelling a cancelled job changes nothing and is answered with the job, so the call is safe to repeat.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `operate` (since 1.4.0).
        invalid_argument: The `job_id` in the path is malformed.
        not_found: No job has this id.
        failed_precondition: The job has ended as `succeeded` or `dead`.
      parameters:
        - $ref: '#/components/parameters/JobId'
      responses:
        '200':
          $ref: '#/components/responses/Job'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/retry:
    post:
      operationId: retryJob
      tags: [Jobs]
      x-scopes: [operate]
      x-repeat: {never: true}
      summary: Put a dead or cancelled job back on its queue
      description: |
        Queues the job again at once with at least one more attempt allowed: where `max_attempts` is used up it is raised by
        one. `attempts` keeps counting.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `operate` (since 1.4.0).
        invalid_argument: The `job_id` in the path is malformed.
        not_found: No job has this id.
        failed_precondition: |
          The job is not `dead` or `cancelled`. Or, since 1.5.0, it validates an integration whose paths were changed by a later one with
          an older `base` than it, or by one between its own `base` and itself (`stale_base`); integrate the change anew.
        already_exists: Another job with the same `unique_key` is alive on this queue.
      parameters:
        - $ref: '#/components/parameters/JobId'
      responses:
        '200':
          $ref: '#/components/responses/Job'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/attestation:
    get:
      operationId: getAttestation
      tags: [Jobs]
      x-scopes: [read]
      summary: Read the attestation of a job
      description: |
        Answers the attestation of the completion that ended the job, byte for byte as it was received, with the media type
        it was sent with. Its SHA-256 is the job's `attestation_digest`. It may be kept longer than the job, or less long (since 1.7.0).
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `read` (since 1.4.0).
        invalid_argument: The `job_id` in the path is malformed.
        not_found: No job has this id, or it has no attestation, or the attestation is no longer kept.
      parameters:
        - $ref: '#/components/parameters/JobId'
      responses:
        '200':
          description: The stored bytes.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            '*/*':
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'

  /v1/queues:
    get:
      operationId: listQueues
      tags: [Queues]
      x-scopes: [read]
      summary: List queues by name
      description: |
        Answers one page of queues with their depth, in the order of their names; of a credential for some queues only, those.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `read` (since 1.4.0).
        invalid_argument: A parameter is malformed or out of range, or the page token was not made by this operation.
      parameters:
        - name: page_size
          in: query
          description: How many queues a page holds at most, 1 to 1000. Defaults to 1000.
          x-server-default: 1000
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` of the page before, 1 to 256 characters. Without it the first page is answered.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: dmFsaWRhdGU
      responses:
        '200':
          description: A page of queues.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListQueuesResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ListQueuesResponse'
        default:
          $ref: '#/components/responses/Problem'

  /v1/queues/{queue}:
    get:
      operationId: getQueue
      tags: [Queues]
      x-scopes: [read]
      summary: Read a queue
      description: |
        Answers the queue with its depth by state, the age of its oldest claimable job and, since 1.2.0, who called for its jobs without a
        fencing token.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `read`, or is not for a queue that the call names (since 1.4.0).
        invalid_argument: The `queue` in the path is malformed.
        not_found: No job was ever put on a queue of this name.
      parameters:
        - $ref: '#/components/parameters/QueueName'
      responses:
        '200':
          $ref: '#/components/responses/Queue'
        default:
          $ref: '#/components/responses/Problem'
    patch:
      operationId: updateQueue
      tags: [Queues]
      x-scopes: [operate]
      x-repeat: {always: true}
      summary: Pause or resume a queue, require fencing tokens or attestations
      description: |
        Changes what the request names and leaves the rest, all of it or nothing. A paused queue takes new jobs and gives none; claims that are
        held go on. A queue that requires fencing tokens refuses calls of holders without one from then on; `unfenced_calls` tells before
        whom that would hit. What a queue requires of attestations holds for the completions that come from then on; `attestation_faults` tells
        before whose would be refused (since 1.6.0). What calls must carry can be said before the first job of a queue, which it makes (since 1.4.0).

        A pause or a limit is answered once the claims that were under way have ended, so that `depth` counts their jobs. That wait takes
        3 seconds at most, and a claim that outlasts it may still be given jobs (since 1.8.0).
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid (since 1.4.0).
        permission_denied: The credential is without the scope `operate`, or is not for a queue that the call names (since 1.4.0).
        invalid_argument: A field is malformed; `errors` names it.
        not_found: No job was ever put on a queue of this name, and the request sets nothing, or `paused` alone.
      parameters:
        - $ref: '#/components/parameters/QueueName'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/UpdateQueueRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/UpdateQueueRequest'
      responses:
        '200':
          $ref: '#/components/responses/Queue'
        default:
          $ref: '#/components/responses/Problem'

  /v1/job-counts:
    get:
      operationId: countJobs
      tags: [Jobs]
      x-scopes: [read]
      x-since: 1.7.0
      summary: Count jobs by group
      description: |
        Counts the jobs that listJobs would list, by what `group_by` says. A page looks at about 10,000 jobs, the newest first: follow
        `next_page_token` and add up the pages to count all. It looks at fewer where they have more than 10,000 different labels. How many
        jobs a whole queue has in each state getQueue tells at once.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `read`, or is not for a queue that the call names.
        invalid_argument: A parameter is malformed or out of range, or the page token was not made by this operation.
      parameters:
        - name: group_by
          in: query
          description: |
            One of `state`, `queue`, `outcome`, `error_reason`, `worker` and `label`, by which a job counts once for each of its labels.
            Defaults to state.
          x-server-default: state
          schema:
            type: string
            x-extensible-enum: [state, queue, outcome, error_reason, worker, label]
          example: error_reason
        - name: queue
          in: query
          description: 'Only jobs of this queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. An unknown queue has no jobs.'
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          example: validate
        - name: state
          in: query
          description: Only jobs in this state, one of `queued`, `claimed`, `succeeded`, `dead`, `cancelled`.
          schema:
            type: string
            x-extensible-enum: [queued, claimed, succeeded, dead, cancelled]
          example: queued
        - name: page_token
          in: query
          description: The `next_page_token` of the page before, 1 to 256 characters. Without it the first page is answered.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: Y291bnRzOjEwNA
        - name: labels
          in: query
          description: 'Only jobs with all of these labels, 1 to 2063 characters: up to 16, separated by commas, each as EnqueueJobRequest has it.'
          schema:
            type: string
            minLength: 1
            maxLength: 2063
            pattern: '^[A-Za-z0-9._:/@=+-]+(,[A-Za-z0-9._:/@=+-]+){0,15}$'
          example: commit=9f86d08,nightly
        - name: worker
          in: query
          description: |
            Only jobs whose `claimed_by` is this worker, so none that was queued again or cancelled since. By the label that it gave, 1 to 128
            characters of `A-Z a-z 0-9 . _ : / @ -`.
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:/@-]+$'
          example: runner-1
        - name: outcome
          in: query
          description: Only jobs that were completed with this outcome, `passed` or `failed`.
          schema:
            type: string
            x-extensible-enum: [passed, failed]
          example: failed
        - name: error_reason
          in: query
          description: Only jobs whose `last_error` has this reason, 1 to 256 characters.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: lease_expired
        - name: text
          in: query
          description: 'Only jobs whose summary or last error contains this text, 1 to 256 characters; A to Z in either case.'
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: timed out
        - name: created_after
          in: query
          description: Only jobs that were enqueued at this time or later.
          schema:
            type: string
            format: date-time
          example: '2026-12-01T00:00:00Z'
        - name: created_before
          in: query
          description: Only jobs that were enqueued before this time.
          schema:
            type: string
            format: date-time
          example: '2026-12-02T00:00:00Z'
      responses:
        '200':
          description: A page of counts.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CountJobsResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/CountJobsResponse'
        default:
          $ref: '#/components/responses/Problem'

  /v1/job-changes:
    post:
      operationId: changeJobs
      tags: [JobChanges]
      x-scopes: [operate]
      x-since: 1.7.0
      x-repeat: {with: request_id}
      summary: Cancel, retry, release or move many jobs
      description: |
        Does the same to all jobs that the request describes and that were there when it came, in the background: the answer comes at once, and
        getJobChange tells how far it is. With `dry_run` it only counts them. It goes on when its server stops. Several changes run
        side by side: wait for the end of one before you begin another of the same jobs.

        Unlike other operations it refuses a JSON field that it does not know: a filter that is ignored would change more jobs than were meant.

        With `request_id` the call is safe to repeat: the change that the same principal began under this id is answered.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `operate`, or is not for a queue that the call names.
        invalid_argument: A field is malformed, or nothing says which jobs; `errors` names it.
        already_exists: The principal has asked for something else under this `request_id`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChangeJobsRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/ChangeJobsRequest'
      responses:
        '200':
          $ref: '#/components/responses/JobChange'
        default:
          $ref: '#/components/responses/Problem'

  /v1/job-changes/{job_change_id}:
    get:
      operationId: getJobChange
      tags: [JobChanges]
      x-scopes: [read]
      x-since: 1.7.0
      summary: Read how far a change of many jobs is
      description: |
        Answers how many jobs were found and changed so far.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `read`.
        invalid_argument: The `job_change_id` in the path is malformed.
        not_found: No change has this id, or it ended more than 30 days ago.
      parameters:
        - $ref: '#/components/parameters/JobChangeId'
      responses:
        '200':
          $ref: '#/components/responses/JobChange'
        default:
          $ref: '#/components/responses/Problem'

  /v1/job-changes/{job_change_id}/stop:
    post:
      operationId: stopJobChange
      tags: [JobChanges]
      x-scopes: [operate]
      x-since: 1.7.0
      x-repeat: {always: true}
      summary: Stop a change of many jobs
      description: |
        No more jobs are changed; those that were stay as they are.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `operate`.
        invalid_argument: The `job_change_id` in the path is malformed.
        not_found: No change has this id, or it ended more than 30 days ago.
      parameters:
        - $ref: '#/components/parameters/JobChangeId'
      responses:
        '200':
          $ref: '#/components/responses/JobChange'
        default:
          $ref: '#/components/responses/Problem'

  /v1/schedules:
    get:
      operationId: listSchedules
      tags: [Schedules]
      x-scopes: [read]
      x-since: 1.7.0
      summary: List schedules by name
      description: Answers one page of schedules, in the order of their names; of a credential for some queues only, those of these queues.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `read`.
        invalid_argument: A parameter is malformed or out of range, or the page token was not made by this operation.
      parameters:
        - name: page_size
          in: query
          description: How many schedules a page holds at most, 1 to 1000; fewer when their payloads are large. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` of the page before, 1 to 256 characters. Without it the first page is answered.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: c2NoZWR1bGVzOm5pZ2h0bHk
      responses:
        '200':
          description: A page of schedules.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListSchedulesResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ListSchedulesResponse'
        default:
          $ref: '#/components/responses/Problem'

  /v1/schedules/{schedule}:
    get:
      operationId: getSchedule
      tags: [Schedules]
      x-scopes: [read]
      x-since: 1.7.0
      summary: Read a schedule
      description: Answers the schedule with its next runs.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `read`.
        invalid_argument: The `schedule` in the path is malformed.
        not_found: There is no schedule of this name, or none for a queue of the credential.
      parameters:
        - $ref: '#/components/parameters/ScheduleName'
      responses:
        '200':
          $ref: '#/components/responses/Schedule'
        default:
          $ref: '#/components/responses/Problem'
    patch:
      operationId: updateSchedule
      tags: [Schedules]
      x-scopes: [enqueue]
      x-since: 1.7.0
      x-repeat: {always: true}
      summary: Enqueue a job at set times
      description: |
        Makes a schedule, or changes what the request names of one and leaves the rest. At each time of `cron` one job like `job` is enqueued, once
        however many servers share the database; its `run_at` is that time. With a `unique_key` in it no job is enqueued while the one before has not ended.
        A run that is due and not enqueued yet is left out where `job` is changed and the new times do not have it (since 1.8.0).
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `enqueue`, or is not for a queue that the call names.
        invalid_argument: A field is malformed, or `cron` or `job` is missing for a new schedule; `errors` names it.
        payload_too_large: The payload is larger than 256 KiB, or the body than 4 MiB.
      parameters:
        - $ref: '#/components/parameters/ScheduleName'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/UpdateScheduleRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/UpdateScheduleRequest'
      responses:
        '200':
          $ref: '#/components/responses/Schedule'
        default:
          $ref: '#/components/responses/Problem'

  /v1/schedules/{schedule}/remove:
    post:
      operationId: removeSchedule
      tags: [Schedules]
      x-scopes: [enqueue]
      x-since: 1.7.0
      x-repeat: {never: true}
      summary: Remove a schedule
      description: No job is enqueued by it any more; those that were stay. Answers the schedule as it was.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `enqueue`.
        invalid_argument: The `schedule` in the path is malformed.
        not_found: There is no schedule of this name, or none for a queue of the credential.
      parameters:
        - $ref: '#/components/parameters/ScheduleName'
      responses:
        '200':
          $ref: '#/components/responses/Schedule'
        default:
          $ref: '#/components/responses/Problem'

  /v1/events:
    get:
      operationId: watchEvents
      tags: [Events]
      x-scopes: [read]
      x-since: 1.7.0
      x-long-poll: wait_seconds
      summary: Follow what happens to a job or a queue
      description: |
        Answers the next events of the audit log that the parameters ask for, in their order, as soon as there are some (long poll). Send `last_seq`
        of the answer as `after` of the next call, to whichever replica, and none is missed or told twice. A credential for some queues only is told
        of those. A database that was restored from a backup gives the places since then to other events: its operator says from where to go on.

        With `Accept: text/event-stream` the answer is a stream of server-sent events that stays open: each has its `seq` as `id` and an AuditEvent in
        JSON as `data`. The header `Last-Event-ID` goes before `after`. A comment is sent whenever nothing else was for `wait_seconds`, or for 15
        seconds where that is 0. A reader gets no more until it has taken what it was sent, and is cut off when that takes a minute. The stream ends
        with its credential, and when the server stops or loses its database: connect again. Give an EventSource `after` from the start: some, as
        that of Firefox, keep no id before their first event, and would miss what happens while they are away.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `read`, or is not for a queue that the call names.
        invalid_argument: A parameter is malformed, or `after` is beyond the last event, as after a restore.
        not_found: Without `after` no job has this id, or the events behind `after` are no longer kept (`removed`).
        resource_exhausted: 1,000 calls wait for events already.
      parameters:
        - name: queue
          in: query
          description: 'Only events of this queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          example: validate
        - name: job_id
          in: query
          description: Only events of this job, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          schema:
            type: string
            minLength: 1
            maxLength: 64
            pattern: '^[A-Za-z0-9_-]+$'
          example: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        - name: kinds
          in: query
          description: Only events of these kinds (AuditEvent), separated by commas, 1 to 1024 characters. Without it all but `job_heartbeat`.
          schema:
            type: string
            minLength: 1
            maxLength: 1024
          example: job_completed,job_failed
        - name: after
          in: query
          description: |
            The `seq` after which to begin, 0 to 9007199254740991; 0 is before the oldest that is kept. Without it a job is told of from when it was
            enqueued, as far as that is kept, and all else from now on. A call that is repeated has a later now: to miss nothing, begin with one
            that does not wait, and go on from its `last_seq`. Without `after` the first event of a job is looked for by its time, which can miss
            where the clock of the database was set back or many commits were slow.
          schema:
            type: integer
            format: int64
            minimum: 0
            maximum: 9007199254740991
          example: 41
        - name: wait_seconds
          in: query
          description: Seconds to wait for an event, 0 to 60. Defaults to 0, which does not wait.
          x-server-default: 0
          schema:
            type: integer
            format: int32
            minimum: 0
            maximum: 60
          example: 20
      responses:
        '200':
          description: The next events; none when the time was over before one was found.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WatchEventsResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/WatchEventsResponse'
            text/event-stream:
              schema:
                type: string
        default:
          $ref: '#/components/responses/Problem'

  /v1/webhooks:
    get:
      operationId: listWebhooks
      tags: [Webhooks]
      x-scopes: [operate]
      x-since: 1.7.0
      summary: List webhooks by name
      description: |
        Answers one page of webhooks; of a credential for some queues only, those of these queues. An address can be a secret, so `read` is not
        enough.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `operate`.
        invalid_argument: A parameter is malformed or out of range, or the page token was not made by this operation.
      parameters:
        - name: page_size
          in: query
          description: How many webhooks a page holds at most, 1 to 1000. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` of the page before, 1 to 256 characters. Without it the first page is answered.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: d2ViaG9va3M6cmVsZWFzZXM
      responses:
        '200':
          description: A page of webhooks.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListWebhooksResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ListWebhooksResponse'
        default:
          $ref: '#/components/responses/Problem'

  /v1/webhooks/{webhook}:
    get:
      operationId: getWebhook
      tags: [Webhooks]
      x-scopes: [operate]
      x-since: 1.7.0
      summary: Read a webhook
      description: Answers how far its deliveries have come, and why the last one failed.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `operate`.
        invalid_argument: The `webhook` in the path is malformed.
        not_found: There is no webhook of this name, or none for a queue of the credential.
      parameters:
        - $ref: '#/components/parameters/WebhookName'
      responses:
        '200':
          $ref: '#/components/responses/Webhook'
        default:
          $ref: '#/components/responses/Problem'
    patch:
      operationId: updateWebhook
      tags: [Webhooks]
      x-scopes: [operate]
      x-since: 1.7.0
      x-repeat: {always: true}
      summary: Have events sent to an address
      description: |
        Makes a webhook, or changes what the request names of one and leaves the rest. Each event is sent as a POST of JSON, `{"type": kind,
        "timestamp": at, "data": AuditEvent}`, signed as Standard Webhooks says: in their order, one at a time, at least once, and always with the
        same `webhook-id`.

        An event that is not answered with 2xx within 10 seconds is sent again after a second, then after twice as long each time up to an hour, and
        those behind it wait; for longer where `Retry-After` asks for that, an hour at most. 410 pauses the webhook. A redirect is not
        followed. Any call of this operation ends the wait.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `operate` or not for the queue, or the server may not send to this address.
        invalid_argument: A field is malformed, or `url` or `secret` is missing for a new webhook; `errors` names it.
      parameters:
        - $ref: '#/components/parameters/WebhookName'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/UpdateWebhookRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/UpdateWebhookRequest'
      responses:
        '200':
          $ref: '#/components/responses/Webhook'
        default:
          $ref: '#/components/responses/Problem'

  /v1/webhooks/{webhook}/remove:
    post:
      operationId: removeWebhook
      tags: [Webhooks]
      x-scopes: [operate]
      x-since: 1.7.0
      x-repeat: {never: true}
      summary: Remove a webhook
      description: Nothing more is sent by it, but for an event that is on its way. Answers the webhook as it was.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `operate`.
        invalid_argument: The `webhook` in the path is malformed.
        not_found: There is no webhook of this name, or none for a queue of the credential.
      parameters:
        - $ref: '#/components/parameters/WebhookName'
      responses:
        '200':
          $ref: '#/components/responses/Webhook'
        default:
          $ref: '#/components/responses/Problem'

  /v1/audit/events:
    get:
      operationId: listAuditEvents
      tags: [Audit]
      x-scopes: [read]
      summary: Read the audit log in its order
      description: |
        Answers sealed events in the order of their `seq`, from the one after `after` on. `seq` has no gap and an event never changes, so a reader
        goes on with the last `seq` it has, and an empty list means that nothing more is sealed yet. Every accepted change and every refused
        completion is sealed within 5 seconds. Since 1.7.0 an operator can have old events taken from the log: then the first one that is answered
        is the oldest there is, and who finds its `seq` further on than the next one asks the operator for the archive.

        To check what was read: `leaf_hash` is SHA-256 of a byte 0 and `preimage`; `chain_hash` is SHA-256 of a byte 1, the `chain_hash` before
        (32 bytes of 0 before the first event), `seq` in 8 bytes, the highest first, and `leaf_hash`. All other fields are read from `preimage`.
      x-since: 1.4.0
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `read`, or is for some queues only, and the log tells of all.
        invalid_argument: A parameter is malformed or out of range.
      parameters:
        - name: after
          in: query
          description: The `seq` after which to begin, 0 to 9007199254740991. Defaults to 0, the beginning.
          x-server-default: 0
          schema:
            type: integer
            format: int64
            minimum: 0
            maximum: 9007199254740991
          example: 41
        - name: limit
          in: query
          description: How many events to answer at most, 1 to 1000. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 500
      responses:
        '200':
          description: The events, none when nothing more is sealed yet.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListAuditEventsResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ListAuditEventsResponse'
        default:
          $ref: '#/components/responses/Problem'

  /v1/audit/head:
    get:
      operationId: getAuditHead
      tags: [Audit]
      x-scopes: [read]
      summary: Read how far the audit log is sealed
      description: |
        Answers the last sealed `seq` with its hash, which stands for the whole log up to there, and, where the server has a key for it, a signed
        checkpoint of the same. Who keeps a checkpoint elsewhere can show that the log was cut or written anew since.
      x-since: 1.4.0
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `read`, or is for some queues only, and the log tells of all.
        unavailable: The database cannot be reached.
      responses:
        '200':
          description: The head of the log.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuditHead'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/AuditHead'
        default:
          $ref: '#/components/responses/Problem'

  /v1/leases:
    post:
      operationId: acquireLease
      tags: [Leases]
      x-scopes: [work]
      x-since: 1.5.0
      x-repeat: {always: true}
      summary: Lease paths exclusively
      description: |
        Leases all of the paths or none. Two leases of one repo overlap when they name the same path, or one names a folder that the other's
        path is in. While a lease is held and has not expired no overlapping one is given, not even to its own holder.

        With `wait_seconds` the call waits for what stands in its way. Waiting calls are served in the order in which they came: nobody, waiting
        or not, gets a path that an earlier one still waits for. Set the client's own time-out above `wait_seconds`. A client that closes its
        connection waits no longer.

        With `request_id` the call is safe to repeat: while the lease that this holder got under the same id is held, it is answered again,
        unchanged, with status 200.
      x-long-poll: wait_seconds
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `work`.
        invalid_argument: |
          A field is missing, malformed or out of range, a path is none or comes twice, the paths are too much together, or the `request_id`
          was used for other paths whose lease is held; `errors` names the field.
        failed_precondition: |
          An overlapping lease is held, or is waited for since before this call; the detail says by whom and until when. Nothing was leased.
        resource_exhausted: As many paths are waited for already as the server keeps in mind.
        unavailable: The database cannot be reached, or the server stops while the call waits. With `request_id` the call is safe to repeat.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AcquireLeaseRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/AcquireLeaseRequest'
      responses:
        '200':
          description: This holder has the lease of this `request_id` already; this is it.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Lease'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/Lease'
        '201':
          description: The paths are leased.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Lease'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/Lease'
        default:
          $ref: '#/components/responses/Problem'
    get:
      operationId: listLeases
      tags: [Leases]
      x-scopes: [read]
      x-since: 1.5.0
      summary: List the leases of a repo, newest first
      description: |
        Answers one page, newest first: those that are held and those that ended. A page may hold fewer than `page_size`, where their paths
        are long. Leases that are given while one pages do not move the pages: follow `next_page_token` until it is absent.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `read`.
        invalid_argument: A parameter is missing, malformed or out of range, or the page token was not made by this operation.
      parameters:
        - name: repo
          in: query
          required: true
          description: 'Only leases of this repo, 1 to 256 characters of `A-Z a-z 0-9 . _ : / @ -`. An unknown repo has none.'
          schema:
            type: string
            minLength: 1
            maxLength: 256
            pattern: '^[A-Za-z0-9._:/@-]+$'
          example: acme/site
        - name: page_size
          in: query
          description: How many leases a page holds at most, 1 to 1000; fewer when they have many paths. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` of the page before, 1 to 256 characters. Without it the first page is answered.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: bGVhc2VzOjc
      responses:
        '200':
          description: A page of leases.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListLeasesResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ListLeasesResponse'
        default:
          $ref: '#/components/responses/Problem'

  /v1/leases/{lease_id}/renew:
    post:
      operationId: renewLease
      tags: [Leases]
      x-scopes: [work]
      x-since: 1.5.0
      x-repeat: {always: true}
      summary: Keep a lease
      description: |
        Lets the lease expire later, counted from the moment this call is applied. A lease that has expired, but that no overlapping one was
        given since, is still its holder's and is kept; unless it was among so many in the way of an acquire that they were ended in steps.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `work`.
        invalid_argument: A field is missing, malformed or out of range; `errors` names it.
        not_found: No lease has this id.
        failed_precondition: The caller does not hold the lease (any more). Stop changing its files.
      parameters:
        - $ref: '#/components/parameters/LeaseId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RenewLeaseRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/RenewLeaseRequest'
      responses:
        '200':
          $ref: '#/components/responses/Lease'
        default:
          $ref: '#/components/responses/Problem'

  /v1/leases/{lease_id}/release:
    post:
      operationId: releaseLease
      tags: [Leases]
      x-scopes: [work]
      x-since: 1.5.0
      x-repeat: {always: true}
      summary: Give a lease back
      description: |
        Ends the lease; its paths can be leased again at once. A lease that its holder has released before is answered as it is, so the call is
        safe to repeat.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `work`.
        invalid_argument: A field is missing, malformed or out of range; `errors` names it.
        not_found: No lease has this id.
        failed_precondition: The caller does not hold the lease (any more).
      parameters:
        - $ref: '#/components/parameters/LeaseId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ReleaseLeaseRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/ReleaseLeaseRequest'
      responses:
        '200':
          $ref: '#/components/responses/Lease'
        default:
          $ref: '#/components/responses/Problem'

  /v1/integrations:
    post:
      operationId: integrate
      tags: [Integrations]
      x-scopes: [work]
      x-since: 1.5.0
      x-repeat: {always: true}
      summary: Take a change in while its leases hold
      description: |
        Records that a change of these paths is part of the repo from now on, as the next number of its `sequence`; all of it or nothing. It
        is taken in only if each path is covered by a lease whose token is listed: a lease that the caller holds, that has not expired by the
        database's clock, and since which no overlapping one was given. The repo remembers the token of each path it took in: a smaller one is
        refused for ever for whatever overlaps that path.

        With `base` the change is refused when another integration, newer than that one and not rejected, touched an overlapping path.

        With `validation` a job is put on its queue in the same step, with the change's digest as its `subject_digest`; what becomes of the job
        is the integration's `state`. The credential must then have the scope `enqueue` as well, and be for that queue, as enqueueJob asks.

        With `request_id` the call is safe to repeat: the integration that this holder made under the same id is answered again, with status
        200, whatever became of its leases and of the `max_attempts` and `fencing_tokens` it was asked with. That holds for as long as the
        server keeps the integration.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: |
          The credential is without the scope `work`, or a `validation` is asked for and it is without the scope `enqueue` or not for the
          validation's queue.
        invalid_argument: |
          A field is missing, malformed or out of range, a path is none or comes twice, the paths are too much together, or the `request_id`
          was used for another change; `errors` names the field.
        failed_precondition: |
          A path is not covered by a current lease of the caller, or was changed since `base`; `errors` names the first such path and `reason`
          says why. Or no integration of the repo has the id `base`. Nothing was stored.
        payload_too_large: The validation's payload is larger than 256 KiB, or the body than 4 MiB.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/IntegrateRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/IntegrateRequest'
      responses:
        '200':
          description: This holder has integrated under this `request_id` already; this is what came of it.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Integration'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/Integration'
        '201':
          description: The change is integrated.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Integration'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/Integration'
        default:
          $ref: '#/components/responses/Problem'
    get:
      operationId: listIntegrations
      tags: [Integrations]
      x-scopes: [read]
      x-since: 1.5.0
      summary: List the integrations of a repo, newest first
      description: |
        Answers one page, newest first. A page may hold fewer than `page_size`, where their paths are long. Integrations that come while one
        pages do not move the pages: follow `next_page_token` until it is absent.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `read`.
        invalid_argument: A parameter is missing, malformed or out of range, or the page token was not made by this operation.
      parameters:
        - name: repo
          in: query
          required: true
          description: 'Only integrations of this repo, 1 to 256 characters of `A-Z a-z 0-9 . _ : / @ -`. An unknown repo has none.'
          schema:
            type: string
            minLength: 1
            maxLength: 256
            pattern: '^[A-Za-z0-9._:/@-]+$'
          example: acme/site
        - name: page_size
          in: query
          description: How many integrations a page holds at most, 1 to 1000; fewer when they have many paths. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` of the page before, 1 to 256 characters. Without it the first page is answered.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: aW50ZWdyYXRpb25zOjEy
      responses:
        '200':
          description: A page of integrations.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListIntegrationsResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ListIntegrationsResponse'
        default:
          $ref: '#/components/responses/Problem'

  /v1/integrations/{integration_id}:
    get:
      operationId: getIntegration
      tags: [Integrations]
      x-scopes: [read]
      x-since: 1.5.0
      summary: Read an integration
      description: Answers the integration with the state that its job gives it now.
      x-error-codes:
        unauthenticated: The call carries no credential where one is required, or one that is not valid.
        permission_denied: The credential is without the scope `read`.
        invalid_argument: The `integration_id` in the path is malformed.
        not_found: No integration has this id.
      parameters:
        - $ref: '#/components/parameters/IntegrationId'
      responses:
        '200':
          description: The integration as it stands.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Integration'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/Integration'
        default:
          $ref: '#/components/responses/Problem'

components:
  parameters:
    JobId:
      name: job_id
      in: path
      required: true
      description: The `job_id` that enqueueJob answered, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
      schema:
        type: string
        minLength: 1
        maxLength: 64
        pattern: '^[A-Za-z0-9_-]+$'
      example: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
    QueueName:
      name: queue
      in: path
      required: true
      description: 'The name of the queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
      schema:
        type: string
        minLength: 1
        maxLength: 128
        pattern: '^[A-Za-z0-9._:-]+$'
      example: validate
    JobChangeId:
      name: job_change_id
      in: path
      required: true
      description: The `job_change_id` that changeJobs answered, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
      schema:
        type: string
        minLength: 1
        maxLength: 64
        pattern: '^[A-Za-z0-9_-]+$'
      example: 019aeb3c-7c52-7e5a-9b2d-4d8eaf3b5c77
    WebhookName:
      name: webhook
      in: path
      required: true
      description: 'The name of a webhook, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
      schema:
        type: string
        minLength: 1
        maxLength: 128
        pattern: '^[A-Za-z0-9._:-]+$'
      example: releases
    ScheduleName:
      name: schedule
      in: path
      required: true
      description: 'The name of the schedule, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
      schema:
        type: string
        minLength: 1
        maxLength: 128
        pattern: '^[A-Za-z0-9._:-]+$'
      example: nightly

    LeaseId:
      name: lease_id
      in: path
      required: true
      description: The `lease_id` that acquireLease answered, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
      schema:
        type: string
        minLength: 1
        maxLength: 64
        pattern: '^[A-Za-z0-9_-]+$'
      example: 019aeb3c-6b51-7d4f-8a1c-3c7d9e2f4a66
    IntegrationId:
      name: integration_id
      in: path
      required: true
      description: The `integration_id` that integrate answered, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
      schema:
        type: string
        minLength: 1
        maxLength: 64
        pattern: '^[A-Za-z0-9_-]+$'
      example: 019aeb3d-0c62-7e5a-9b2d-4d8eaf305b77

  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: |
        A token of `agwp-server token create`, or a JWT of an issuer that the server was told to trust. Since 1.4.0; older servers ignore it.

  headers:
    X-Request-Id:
      description: Names this request in the server's log; the caller's own where that was sane.
      schema:
        type: string
      example: 7f3f8f0e-5f0c-4a53-8f3b-0d8f7d0b8a11
    Retry-After:
      description: Seconds to wait before the call is repeated. Sent with `resource_exhausted` and `unavailable`.
      schema:
        type: integer
        format: int32
      example: 1
    WWW-Authenticate:
      description: The kind of credential to send, `Bearer`. Sent with `unauthenticated`, since 1.4.0.
      schema:
        type: string
      example: Bearer

  responses:
    Job:
      description: The job as it stands after the call.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Job'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Job'
    JobResults:
      description: What came of each call.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/JobResults'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/JobResults'
    Queue:
      description: The queue as it stands after the call.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Queue'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Queue'
    JobChange:
      description: The change as it stands after the call.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/JobChange'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/JobChange'
    Webhook:
      description: The webhook as it stands after the call, or stood before it was removed.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Webhook'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Webhook'
    Schedule:
      description: The schedule as it stands after the call, or stood before it was removed.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Schedule'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Schedule'
    Lease:
      description: The lease as it stands after the call.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Lease'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Lease'
    Problem:
      description: |
        The call was refused and changed nothing. `code` is one of `invalid_argument` (400), `unauthenticated` (401),
        `permission_denied` (403), `not_found` (404), `method_not_allowed` (405), `not_acceptable` (406), `already_exists`
        (409), `failed_precondition` (409), `payload_too_large` (413), `unsupported_media_type` (415), `resource_exhausted` (429),
        `internal` (500) and `unavailable` (503). After `internal`, `unavailable` and a lost connection it is not known whether
        the call was applied.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Retry-After:
          $ref: '#/components/headers/Retry-After'
        WWW-Authenticate:
          $ref: '#/components/headers/WWW-Authenticate'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Error'

  schemas:
    Job:
      type: object
      additionalProperties: true
      description: A validation job and what became of it.
      required: [job_id, queue, state, priority, attempts, max_attempts, run_at, created_at, updated_at]
      properties:
        job_id:
          type: string
          description: Names the job. Made by the server; unique for ever.
          x-protobuf-index: 1
        queue:
          type: string
          description: The queue the job is on.
          x-protobuf-index: 2
        state:
          type: string
          description: |
            `queued` waits to be claimed, `claimed` has a holder; ended are `succeeded` (a worker completed it, see `outcome`), `dead` (no
            attempt is left, or a worker said so) and `cancelled`. Later releases may add values.
          x-extensible-enum: [queued, claimed, succeeded, dead, cancelled]
          x-protobuf-enum-name: JobState
          x-protobuf-enum: {queued: 1, claimed: 2, succeeded: 3, dead: 4, cancelled: 5}
          x-protobuf-index: 3
        payload:
          type: object
          additionalProperties: true
          description: |
            What the worker is to do, as the producer gave it. In Protobuf the UTF-8 bytes of the JSON object. Absent where a heartbeat said
            `omit_payload`.
          x-protobuf-data-type: bytes
          x-protobuf-index: 4
        priority:
          type: integer
          format: int32
          description: Jobs with a higher priority are claimed first, -2147483648 to 2147483647.
          x-protobuf-index: 5
        attempts:
          type: integer
          format: int64
          description: |
            How many times the job was claimed, 0 to 4294967295. Raised by each claim and never lowered, so each claim of a job
            has a number of its own. After a restore from a backup it goes on above all numbers that were given out, provided that the operator
            has lifted it far enough with `agwp-server restored`.
          x-protobuf-data-type: uint32
          x-protobuf-index: 6
        max_attempts:
          type: integer
          format: int64
          description: |
            How many attempts may be used up before the job ends as `dead`. A claim that was released does not count.
          x-protobuf-data-type: uint32
          x-protobuf-index: 7
        claimed_by:
          type: string
          description: |
            The holder, `<principal>|<worker label>`, while the job is claimed; the last holder once a worker has ended it.
          x-protobuf-index: 8
        lease_expires_at:
          type: string
          format: date-time
          description: When the lease runs out by the database's clock. Present while the job is claimed.
          x-protobuf-index: 9
        run_at:
          type: string
          format: date-time
          description: The job is not claimed before this time. A retry moves it.
          x-protobuf-index: 10
        created_at:
          type: string
          format: date-time
          description: When the job was enqueued.
          x-protobuf-index: 11
        updated_at:
          type: string
          format: date-time
          description: When the job was last changed.
          x-protobuf-index: 12
        finished_at:
          type: string
          format: date-time
          description: When the job ended. Present in the states `succeeded`, `dead` and `cancelled`.
          x-protobuf-index: 13
        outcome:
          type: string
          description: What the validation found, `passed` or `failed`. Present once the job succeeded. Later releases may add values.
          x-extensible-enum: [passed, failed]
          x-protobuf-enum-name: JobOutcome
          x-protobuf-enum: {passed: 1, failed: 2}
          x-protobuf-index: 14
        summary:
          type: string
          description: What the worker says of the outcome, for people.
          x-protobuf-index: 15
        result:
          # Else some generators call it JobResult, which is another schema, and leave out both and the job.
          title: JobResultValue
          type: object
          additionalProperties: true
          description: What the worker found, for programs. In Protobuf the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 16
        last_error:
          allOf:
            - $ref: '#/components/schemas/JobError'
          description: Why the latest failed attempt ended. Kept when the job is retried.
          x-protobuf-index: 17
        progress:
          type: integer
          format: int32
          description: Percent done, 0 to 100, as the holder last said.
          x-protobuf-data-type: uint32
          x-protobuf-index: 18
        status_message:
          type: string
          description: What the holder last said it is doing, for people.
          x-protobuf-index: 19
        unique_key:
          type: string
          description: While this job has not ended, enqueueJob with the same queue and key answers it instead of storing another.
          x-protobuf-index: 20
        subject_digest:
          type: string
          description: What is to be validated, as `sha256:<64 lower-case hex digits>`.
          x-protobuf-index: 21
        attestation_digest:
          type: string
          description: The SHA-256 of the stored attestation, as `sha256:<64 lower-case hex digits>`. Present when there is one.
          x-protobuf-index: 22
        log_url:
          type: string
          description: Where the worker left its log, as it said on completion. The server never opens it.
          x-protobuf-index: 23
        next_job:
          allOf:
            - $ref: '#/components/schemas/Job'
          description: |
            The job that `claim_next` claimed. Only in answers to a call with `claim_next`, and absent from those where nothing was claimable. The
            fields beside it say how the call left the job, before that claim; a failed job that may be tried again at once can be the next one.
          x-protobuf-index: 24
          x-since: 1.3.0
        attestation_key_id:
          type: string
          description: |
            The key that signed the stored attestation, as `sha256:<64 lower-case hex digits>` of its public half (DER SubjectPublicKeyInfo). The
            server verified it when the job was completed, with a key of the holder's principal. Absent when the attestation is not
            signed, or by no such key, or is no Statement about this job, its `subject_digest` and this claim.
          x-protobuf-index: 25
          x-since: 1.4.0
        concurrency_key:
          type: string
          description: Jobs of the queue with the same key are claimed one at a time, or as many as the queue lets.
          x-protobuf-index: 26
          x-since: 1.7.0
        waiting_for:
          type: string
          description: |
            Why no claim is given the job though it is queued: a job of `after` has not passed,
            `run_at` has not come, the queue is `paused`, or as many jobs are claimed, or were of late,
            as the queue's `concurrency_limit`, the job's `concurrency_key` or the queue's `rate_limit` lets. Only in answers of getJob, and absent
            where the next claim may take it. Later releases may add values.
          x-extensible-enum: [run_at, paused, concurrency_limit, concurrency_key, rate_limit, after]
          x-protobuf-enum-name: JobWait
          x-protobuf-enum: {run_at: 1, paused: 2, concurrency_limit: 3, concurrency_key: 4, rate_limit: 5, after: 6}
          x-protobuf-index: 27
          x-since: 1.7.0
        traceparent:
          type: string
          description: |
            The trace in which the job was enqueued, as the header `traceparent` of W3C Trace Context has it. A worker that goes on with it shows
            in the same trace as the producer.
          x-protobuf-index: 28
          x-since: 1.7.0
        claimed_at:
          type: string
          format: date-time
          description: When the latest claim began. Absent before the first, and where a server before 1.7.0 gave that claim.
          x-protobuf-index: 29
          x-since: 1.7.0
        labels:
          type: array
          description: What the producer called the job, to find it by with listJobs.
          items:
            type: string
          x-protobuf-index: 30
          x-since: 1.7.0
        retry_delay_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: How many seconds the job waits for its second attempt. Absent where its queue decides.
          x-protobuf-index: 31
          x-since: 1.7.0
        retry_delay_max_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: To how many seconds that grows at most. Absent where the producer did not say.
          x-protobuf-index: 32
          x-since: 1.7.0
        non_retryable_reasons:
          type: string
          description: For which reasons of a failure the job ends as `dead` at once, separated by commas. Absent where its queue decides.
          x-protobuf-index: 33
          x-since: 1.7.0
        dead_letter_of:
          type: string
          description: The `job_id` of the dead job that this one was enqueued for, by the `dead_letter_queue` of its queue. Absent for all others.
          x-protobuf-index: 34
          x-since: 1.7.0
        name:
          type: string
          description: What the producer called the job in its graph.
          x-protobuf-index: 35
          x-since: 1.7.0
        after:
          type: array
          items:
            type: string
          description: The `job_id` of each job that this one waits for, or has waited for.
          x-protobuf-index: 36
          x-since: 1.7.0
        on_dependency_failure:
          type: string
          x-extensible-enum: [cancel, keep, run]
          x-protobuf-enum-name: DependencyFailure
          x-protobuf-enum: {cancel: 1, keep: 2, run: 3}
          description: What becomes of the job when one of `after` does not pass, as EnqueueJobRequest has it. Later releases may add values.
          x-protobuf-index: 37
          x-since: 1.7.0
        retry_jitter_percent:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: By up to how many percent, at random, the delay after a failure is shorter. Absent where its queue decides.
          x-protobuf-index: 38
          x-since: 1.7.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        queue: validate
        state: claimed
        payload: {path: spec/openapi.yaml}
        priority: 0
        attempts: 1
        max_attempts: 5
        claimed_by: local|w1
        lease_expires_at: '2026-12-01T10:01:00.000Z'
        run_at: '2026-12-01T10:00:00.000Z'
        created_at: '2026-12-01T10:00:00.000Z'
        updated_at: '2026-12-01T10:00:00.120Z'
        subject_digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08

    JobError:
      type: object
      additionalProperties: true
      description: Why an attempt ended without a verdict.
      required: [reason, at]
      properties:
        reason:
          type: string
          description: |
            A word for programs: what the worker gave to failJob (`failed` where it gave none), `lease_expired` when the lease of the
            last allowed attempt ran out. Since 1.7.0 also `no_claims_left` when the job was given the last number that a claim can have, and
            `dependency_failed` when one of its `after` did not pass.
          x-protobuf-index: 1
        message:
          type: string
          description: A sentence for people.
          x-protobuf-index: 2
        at:
          type: string
          format: date-time
          description: When the attempt ended.
          x-protobuf-index: 3
      example:
        reason: checker_crashed
        message: The checker was killed by signal 9.
        at: '2026-12-01T10:00:30.000Z'

    JobOutcome:
      type: string
      description: What a validation found.
      enum: [passed, failed]
      x-protobuf-enum: {passed: 1, failed: 2}
      example: passed

    EnqueueJobRequest:
      type: object
      description: A job to be done.
      required: [queue]
      properties:
        queue:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: 'The queue to put the job on, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
          x-protobuf-index: 1
        payload:
          type: object
          additionalProperties: true
          description: |
            What the worker is to do: a JSON object, at most 256 KiB as UTF-8 JSON, nested at most 64 deep. Defaults to the empty
            object. In Protobuf the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 2
        priority:
          type: integer
          format: int32
          minimum: -2147483648
          maximum: 2147483647
          description: Jobs with a higher priority are claimed first, -2147483648 to 2147483647. Defaults to 0.
          x-server-default: 0
          x-protobuf-index: 3
        run_at:
          type: string
          format: date-time
          description: Not to be claimed before this time, by the database's clock; years 1 to 9999. Defaults to now.
          x-server-default: now
          x-protobuf-index: 4
        max_attempts:
          type: integer
          format: int64
          minimum: 1
          maximum: 1000000
          description: How many attempts may be used up before the job ends as `dead`, 1 to 1000000. Defaults to 5, unless its queue says otherwise.
          x-server-default: 5
          x-protobuf-data-type: uint32
          x-protobuf-index: 5
        unique_key:
          type: string
          minLength: 1
          maxLength: 256
          description: |
            Makes the call safe to repeat: while a job of the same queue and key has not ended, it is answered instead. 1 to 256
            characters.
          x-protobuf-index: 6
        subject_digest:
          type: string
          pattern: '^sha256:[0-9a-f]{64}$'
          description: What is to be validated, as `sha256:` and 64 lower-case hex digits.
          x-protobuf-index: 7
        concurrency_key:
          type: string
          minLength: 1
          maxLength: 256
          description: |
            Of the jobs of a queue with the same key only one is claimed at a time, or as many as the queue's `concurrency_limit_per_key` says. The
            others wait, and hold up no job that stands behind them. 1 to 256 characters.
          x-protobuf-index: 8
          x-since: 1.7.0
        traceparent:
          type: string
          pattern: '^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$'
          description: |
            The trace that the job belongs to, in the form of the header `traceparent` of W3C Trace Context. Left out, it is that header of
            the call, where there is one; else a server that sends traces gives the job that of the call.
          x-protobuf-index: 9
          x-since: 1.7.0
        labels:
          type: array
          maxItems: 16
          description: |
            Names to find the job by with listJobs, such as `commit=9f86d08` or `nightly`: up to 16, each of 1 to 128 characters of
            `A-Z a-z 0-9 . _ : / @ = + -`.
          items:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:/@=+-]+$'
          x-protobuf-index: 10
          x-since: 1.7.0
        retry_delay_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          x-protobuf-data-type: uint32
          description: |
            How many seconds the job waits for its second attempt, 1 to 86400, doubled with each further one. Left out, it is as its queue says
            (UpdateQueueRequest).
          x-protobuf-index: 11
          x-since: 1.7.0
        retry_delay_max_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          x-protobuf-data-type: uint32
          description: |
            To how many seconds `retry_delay_seconds`, which must be given too and not be greater, grows at most: 1 to 86400; the same for both is
            the same delay each time. Left out, it is an hour, or `retry_delay_seconds` where that is more.
          x-protobuf-index: 12
          x-since: 1.7.0
        non_retryable_reasons:
          type: string
          maxLength: 4096
          pattern: '^[A-Za-z0-9._:/,-]*$'
          description: |
            The job ends as `dead` at once when it fails for one of these reasons, separated by commas, at most 4096 characters; empty for none. Left
            out, they are those of its queue.
          x-protobuf-index: 13
          x-since: 1.7.0
        name:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            What the job is called in a graph: other jobs of the same enqueueJobs name it so in `after`, and none of them may have the same. 1 to 128
            characters of `A-Z a-z 0-9 . _ : -`.
          x-protobuf-index: 14
          x-since: 1.7.0
        after:
          type: array
          maxItems: 100
          items:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            The job stays `queued`, and no claim takes it, until all of these have succeeded with the outcome `passed`: up to 100, each the `job_id`
            of a stored job or the `name` of one in the same call, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. One that there is not, or a cycle, is
            refused.

            A server before 1.7.0 ignores this and lets the job be claimed at once: the job that it answers has no `after`.
          x-protobuf-index: 15
          x-since: 1.7.0
        on_dependency_failure:
          allOf:
            - $ref: '#/components/schemas/DependencyFailure'
          x-server-default: cancel
          description: |
            What becomes of the job when one of `after` ends in another way: `cancel` ends it as `cancelled`, with the reason `dependency_failed` in
            `last_error`; `keep` lets it wait, as for a retry of that one; `run` lets it be claimed all the same once all have ended. Defaults to
            cancel.
          x-protobuf-index: 16
          x-since: 1.7.0
        retry_jitter_percent:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          minimum: 0
          maximum: 100
          description: |
            By up to how many percent, at random, the delay after a failure is shorter, so that jobs which failed together do not come back together:
            0 to 100; 0 is the exact delay. Left out, it is as its queue says.
          x-protobuf-index: 17
          x-since: 1.7.0
      example:
        queue: validate
        payload: {path: spec/openapi.yaml}
        subject_digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08

    EnqueueJobsRequest:
      type: object
      description: Jobs that are stored together or not at all.
      required: [jobs]
      properties:
        jobs:
          type: array
          minItems: 1
          maxItems: 1000
          description: The jobs, 1 to 1000.
          items:
            $ref: '#/components/schemas/EnqueueJobRequest'
          x-protobuf-index: 1
      example:
        jobs:
          - queue: validate
            payload: {path: spec/openapi.yaml}
          - queue: validate
            payload: {path: README.md}

    EnqueueJobsResponse:
      type: object
      additionalProperties: true
      description: The stored jobs.
      required: [jobs]
      properties:
        jobs:
          type: array
          description: One job for each request, in its order.
          items:
            $ref: '#/components/schemas/Job'
          x-protobuf-index: 1
      example:
        jobs:
          - job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
            queue: validate
            state: queued
            payload: {path: spec/openapi.yaml}
            priority: 0
            attempts: 0
            max_attempts: 5
            run_at: '2026-12-01T10:00:00.000Z'
            created_at: '2026-12-01T10:00:00.000Z'
            updated_at: '2026-12-01T10:00:00.000Z'

    ListJobsResponse:
      type: object
      additionalProperties: true
      x-page: {items: jobs, of: Job, next: next_page_token, parameter: page_token}
      description: A page of jobs.
      required: [jobs]
      properties:
        jobs:
          type: array
          description: The jobs of this page, newest first.
          items:
            $ref: '#/components/schemas/Job'
          x-protobuf-index: 1
        next_page_token:
          type: string
          description: Send it as `page_token` for the next page. Absent on the last page.
          x-protobuf-index: 2
      example:
        jobs:
          - job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
            queue: validate
            state: queued
            payload: {}
            priority: 0
            attempts: 0
            max_attempts: 5
            run_at: '2026-12-01T10:00:00.000Z'
            created_at: '2026-12-01T10:00:00.000Z'
            updated_at: '2026-12-01T10:00:00.000Z'
        next_page_token: MTA0

    ClaimJobRequest:
      type: object
      description: What a worker is ready to do.
      required: [queues, worker]
      properties:
        queues:
          type: array
          minItems: 1
          maxItems: 32
          description: |
            The queues to claim from: 1 to 32 names, each 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. Their order does not matter.
          items:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          x-protobuf-index: 1
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The worker's label, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`. Two workers of one principal that run at the same
            time need different labels.
          x-protobuf-index: 2
        lease_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          description: Seconds the claim is held unless a heartbeat renews it, 1 to 86400. Defaults to 60.
          x-server-default: 60
          x-protobuf-data-type: uint32
          x-protobuf-index: 3
        wait_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 60
          description: Seconds to wait for a job when none is claimable, 0 to 60. Defaults to 0, which does not wait.
          x-server-default: 0
          x-protobuf-data-type: uint32
          x-protobuf-index: 4
        max_jobs:
          type: integer
          format: int32
          minimum: 1
          maximum: 100
          description: |
            How many jobs to claim at most, 1 to 100; fewer are given once their payloads take 8 MiB together, or less while the server is short of
            memory, and where jobs with one `concurrency_key` follow each other. Defaults to 1.
          x-server-default: 1
          x-protobuf-data-type: uint32
          x-protobuf-index: 5
        request_id:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            Makes the call safe to repeat: while jobs claimed by this holder under this id are held, they are answered again. 1 to
            128 characters of `A-Z a-z 0-9 . _ : -`; use a new one for each new claim. Since 1.8.0 a repeat that says `wait_seconds` 0 also ends
            the wait of the first: send one when you give up a claim that waits, since a proxy may hide that you have hung up. A repeat that
            comes before the first is committed may find no job; those of the first then stay claimed until their leases run out.
          x-made-by-client: true
          x-protobuf-index: 6
      example:
        queues: [validate]
        worker: w1
        lease_seconds: 60
        wait_seconds: 20

    ClaimJobResponse:
      type: object
      additionalProperties: true
      description: What was claimed.
      required: [jobs]
      properties:
        jobs:
          type: array
          description: The claimed jobs in claim order, at most `max_jobs`; empty when nothing was claimable.
          items:
            $ref: '#/components/schemas/Job'
          x-protobuf-index: 1
        fencing_enforced:
          type: boolean
          description: |
            True: this server checks the `fencing_token` of every call that carries one. Absent from servers before 1.2.0; those of 1.0.0
            ignore the token.
          x-protobuf-index: 2
          x-since: 1.2.0
      example:
        fencing_enforced: true
        jobs:
          - job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
            queue: validate
            state: claimed
            payload: {path: spec/openapi.yaml}
            priority: 0
            attempts: 1
            max_attempts: 5
            claimed_by: local|w1
            lease_expires_at: '2026-12-01T10:01:00.000Z'
            run_at: '2026-12-01T10:00:00.000Z'
            created_at: '2026-12-01T10:00:00.000Z'
            updated_at: '2026-12-01T10:00:00.120Z'

    HeartbeatJobRequest:
      type: object
      description: A sign of life of the holder.
      required: [worker]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The label the job was claimed with, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
        lease_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          description: Seconds the claim is held from now on, 1 to 86400. Defaults to 60.
          x-server-default: 60
          x-protobuf-data-type: uint32
          x-protobuf-index: 2
        progress:
          type: integer
          format: int32
          minimum: 0
          maximum: 100
          description: Percent done, 0 to 100. Left as it was when not given.
          x-protobuf-data-type: uint32
          x-protobuf-index: 3
        status_message:
          type: string
          maxLength: 4096
          description: What the worker is doing, for people, at most 4096 characters. Left as it was when not given.
          x-protobuf-index: 4
        fencing_token:
          type: integer
          format: int64
          minimum: 0
          maximum: 4294967295
          description: |
            The claim this call belongs to: the job's `attempts` as claimJob answered it, 1 to 4294967295. The call is applied only
            while that claim is the current one; otherwise it is refused with `not_found`, and changes nothing. Not given, or 0: only
            the worker's name is checked, or the call is refused with `failed_precondition` where the token is required. A decimal
            string of the number is read as the number.
          x-protobuf-data-type: uint64
          x-protobuf-index: 5
          x-since: 1.1.0
        omit_payload:
          type: boolean
          description: |
            True leaves `payload` out of the job that is answered: its holder has it, and it may be 256 KiB. Defaults to false. An older
            server answers it all the same.
          x-server-default: false
          x-protobuf-index: 6
          x-since: 1.8.0
      example:
        worker: w1
        fencing_token: 1
        lease_seconds: 60
        progress: 40
        status_message: 12 of 30 checks

    CompleteJobRequest:
      type: object
      description: The verdict of the holder.
      required: [worker, outcome]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The label the job was claimed with, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
        outcome:
          allOf:
            - $ref: '#/components/schemas/JobOutcome'
          description: What the validation found, `passed` or `failed`.
          x-protobuf-index: 2
        summary:
          type: string
          maxLength: 4096
          description: What to say of it, for people, at most 4096 characters.
          x-protobuf-index: 3
        result:
          type: object
          additionalProperties: true
          description: |
            What was found, for programs: a JSON object, at most 256 KiB as UTF-8 JSON, nested at most 64 deep. In Protobuf the UTF-8
            bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 4
        attestation:
          allOf:
            - $ref: '#/components/schemas/Attestation'
          description: |
            The evidence. Stored byte for byte, in the transaction that ends the job. What it is and says matters only where the queue requires
            attestations.
          x-protobuf-index: 5
        log_url:
          type: string
          maxLength: 2048
          pattern: '^https?://\S+$'
          description: Where the log is, an `http` or `https` URL of at most 2048 characters. The server never opens it.
          x-protobuf-index: 6
        fencing_token:
          type: integer
          format: int64
          minimum: 0
          maximum: 4294967295
          description: |
            The claim this call belongs to: the job's `attempts` as claimJob answered it, 1 to 4294967295. The call is applied only
            while that claim is the current one; otherwise it is refused with `failed_precondition`, and changes nothing. Not given, or
            0: only the worker's name is checked, or the call is refused with `failed_precondition` where the token is required. A
            decimal string of the number is read as the number.
          x-protobuf-data-type: uint64
          x-protobuf-index: 7
          x-since: 1.1.0
        claim_next:
          allOf:
            - $ref: '#/components/schemas/ClaimNext'
          description: |
            Claims a job for the same worker in the same transaction, when this call is applied; the answer holds it as `next_job`. Servers before
            1.3.0 ignore this: where `next_job` is absent, claim with claimJob.
          x-protobuf-index: 8
          x-since: 1.3.0
      example:
        worker: w1
        fencing_token: 1
        outcome: passed
        summary: 30 checks passed
        attestation:
          media_type: application/vnd.in-toto+json
          body: eyJfdHlwZSI6Imh0dHBzOi8vaW4tdG90by5pby9TdGF0ZW1lbnQvdjEiLCJzdWJqZWN0IjpbeyJkaWdlc3QiOnsic2hhMjU2IjoiOWY4NmQwODE4ODRjN2Q2NTlhMmZlYWEwYzU1YWQwMTVhM2JmNGYxYjJiMGI4MjJjZDE1ZDZjMTViMGYwMGEwOCJ9fV0sInByZWRpY2F0ZVR5cGUiOiJodHRwczovL2luLXRvdG8uaW8vYXR0ZXN0YXRpb24vdGVzdC1yZXN1bHQvdjAuMSIsInByZWRpY2F0ZSI6eyJyZXN1bHQiOiJQQVNTRUQifX0=

    Attestation:
      type: object
      description: |
        A signed or bare statement of what was validated. Where the queue requires attestations it must be an in-toto Statement v1, or a DSSE
        envelope around one: strict UTF-8 JSON nested at most 32 deep without duplicate keys, 1 to 64 subjects with a digest each, 1 to 8
        signatures with a `keyid` of at most 256 characters. Elsewhere any bytes are taken (1.4.0 and 1.5.0 refused there what had one of these
        media types and was none). A Statement v0.1 is read as one of v1, and refused where attestations are required.
      required: [media_type, body]
      properties:
        media_type:
          type: string
          minLength: 3
          maxLength: 128
          pattern: '^[A-Za-z0-9!#$&^_.+-]+/[A-Za-z0-9!#$&^_.+-]+$'
          description: |
            What the body is, `application/vnd.in-toto+json` for an in-toto Statement, `application/vnd.dsse.envelope.v1+json` for one that
            is signed, or another `type/subtype` without parameters, which is not read; 3 to 128 characters.
          x-protobuf-index: 1
        body:
          type: string
          format: byte
          description: The bytes, 1 byte to 1 MiB; base64 in JSON.
          x-protobuf-index: 2
      example:
        media_type: application/vnd.in-toto+json
        body: eyJfdHlwZSI6Imh0dHBzOi8vaW4tdG90by5pby9TdGF0ZW1lbnQvdjEiLCJzdWJqZWN0IjpbeyJkaWdlc3QiOnsic2hhMjU2IjoiOWY4NmQwODE4ODRjN2Q2NTlhMmZlYWEwYzU1YWQwMTVhM2JmNGYxYjJiMGI4MjJjZDE1ZDZjMTViMGYwMGEwOCJ9fV0sInByZWRpY2F0ZVR5cGUiOiJodHRwczovL2luLXRvdG8uaW8vYXR0ZXN0YXRpb24vdGVzdC1yZXN1bHQvdjAuMSIsInByZWRpY2F0ZSI6eyJyZXN1bHQiOiJQQVNTRUQifX0=

    FailJobRequest:
      type: object
      description: Why the holder gives the attempt up.
      required: [worker]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The label the job was claimed with, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
        reason:
          type: string
          minLength: 1
          maxLength: 256
          description: A word for programs, 1 to 256 characters, shown in `last_error`. Defaults to `failed`.
          x-server-default: failed
          x-protobuf-index: 2
        message:
          type: string
          maxLength: 4096
          description: A sentence for people, at most 4096 characters, shown in `last_error`.
          x-protobuf-index: 3
        retry_delay_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 31536000
          description: |
            Seconds before the job may be claimed again, 0 to 31536000 (a year). When not given, the server doubles a delay of 1 second with
            each used attempt up to 1 hour and takes a random time between half of it and all of it.
          x-server-default: exponential backoff with jitter
          x-protobuf-data-type: uint32
          x-protobuf-index: 4
        terminal:
          type: boolean
          description: True ends the job as `dead`, whatever attempts are left. Defaults to false.
          x-server-default: false
          x-protobuf-index: 5
        fencing_token:
          type: integer
          format: int64
          minimum: 0
          maximum: 4294967295
          description: |
            The claim this call belongs to: the job's `attempts` as claimJob answered it, 1 to 4294967295. The call is applied only
            while that claim is the current one; otherwise it is refused with `not_found`, and changes nothing. Not given, or 0: only
            the worker's name is checked, or the call is refused with `failed_precondition` where the token is required. A decimal
            string of the number is read as the number.
          x-protobuf-data-type: uint64
          x-protobuf-index: 6
          x-since: 1.1.0
        claim_next:
          allOf:
            - $ref: '#/components/schemas/ClaimNext'
          description: |
            Claims a job for the same worker in the same transaction, when this call is applied; the answer holds it as `next_job`. Servers before
            1.3.0 ignore this: where `next_job` is absent, claim with claimJob.
          x-protobuf-index: 7
          x-since: 1.3.0
      example:
        worker: w1
        fencing_token: 1
        reason: checker_crashed
        message: The checker was killed by signal 9.
        retry_delay_seconds: 30

    ReleaseJobRequest:
      type: object
      description: The holder hands its claim back.
      required: [worker]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The label the job was claimed with, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
        fencing_token:
          type: integer
          format: int64
          minimum: 0
          maximum: 4294967295
          description: |
            The claim this call belongs to: the job's `attempts` as claimJob answered it, 1 to 4294967295. The call is applied only
            while that claim is the current one; otherwise it is refused with `not_found`, and changes nothing. Not given, or 0: only
            the worker's name is checked, or the call is refused with `failed_precondition` where the token is required. A decimal
            string of the number is read as the number.
          x-protobuf-data-type: uint64
          x-protobuf-index: 2
          x-since: 1.1.0
      example:
        worker: w1
        fencing_token: 1

    ClaimNext:
      type: object
      description: What a worker is ready to do next.
      required: [queues]
      properties:
        queues:
          type: array
          minItems: 1
          maxItems: 32
          description: |
            The queues to claim from: 1 to 32 names, each 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. Their order does not matter.
          items:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          x-protobuf-index: 1
          x-since: 1.3.0
        lease_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          description: Seconds the claim is held unless a heartbeat renews it, 1 to 86400. Defaults to 60.
          x-server-default: 60
          x-protobuf-data-type: uint32
          x-protobuf-index: 2
          x-since: 1.3.0
        request_id:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            Names the claim, so that its job is found when the answer was lost: a completion that is repeated is answered with it while it is held,
            and so is claimJob with the same worker and this id, which is the way after a lost answer of failJob. A repeat without an id, or with
            another one, claims nothing. 1 to 128 characters of `A-Z a-z 0-9 . _ : -`; use a new one for each new claim, also within one
            batch: two with the same id are given the same job.
          x-made-by-client: true
          x-protobuf-index: 3
          x-since: 1.3.0
      example:
        queues: [validate]
        lease_seconds: 60

    HeartbeatJobsRequest:
      type: object
      description: Signs of life of holders.
      required: [heartbeats]
      properties:
        heartbeats:
          type: array
          minItems: 1
          maxItems: 100
          description: The calls, 1 to 100, each for another job.
          items:
            $ref: '#/components/schemas/JobHeartbeat'
          x-protobuf-index: 1
          x-since: 1.3.0
      example:
        heartbeats:
          - job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
            heartbeat: {worker: w1, fencing_token: 1, progress: 40}

    JobHeartbeat:
      type: object
      description: A sign of life for one job.
      required: [job_id, heartbeat]
      properties:
        job_id:
          type: string
          minLength: 1
          maxLength: 64
          pattern: '^[A-Za-z0-9_-]+$'
          description: The `job_id` that claimJob answered, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-protobuf-index: 1
          x-since: 1.3.0
        heartbeat:
          allOf:
            - $ref: '#/components/schemas/HeartbeatJobRequest'
          description: What is said of the job.
          x-protobuf-index: 2
          x-since: 1.3.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        heartbeat: {worker: w1, fencing_token: 1, progress: 40}

    CompleteJobsRequest:
      type: object
      description: Verdicts of holders.
      required: [completions]
      properties:
        completions:
          type: array
          minItems: 1
          maxItems: 100
          description: The calls, 1 to 100, each for another job.
          items:
            $ref: '#/components/schemas/JobCompletion'
          x-protobuf-index: 1
          x-since: 1.3.0
      example:
        completions:
          - job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
            completion: {worker: w1, fencing_token: 1, outcome: passed}

    JobCompletion:
      type: object
      description: The verdict on one job.
      required: [job_id, completion]
      properties:
        job_id:
          type: string
          minLength: 1
          maxLength: 64
          pattern: '^[A-Za-z0-9_-]+$'
          description: The `job_id` that claimJob answered, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-protobuf-index: 1
          x-since: 1.3.0
        completion:
          allOf:
            - $ref: '#/components/schemas/CompleteJobRequest'
          description: What is said of the job.
          x-protobuf-index: 2
          x-since: 1.3.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        completion: {worker: w1, fencing_token: 1, outcome: passed}

    FailJobsRequest:
      type: object
      description: Attempts that holders give up.
      required: [failures]
      properties:
        failures:
          type: array
          minItems: 1
          maxItems: 100
          description: The calls, 1 to 100, each for another job.
          items:
            $ref: '#/components/schemas/JobFailure'
          x-protobuf-index: 1
          x-since: 1.3.0
      example:
        failures:
          - job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
            failure: {worker: w1, fencing_token: 1, reason: checker_crashed}

    JobFailure:
      type: object
      description: The end of the attempt at one job.
      required: [job_id, failure]
      properties:
        job_id:
          type: string
          minLength: 1
          maxLength: 64
          pattern: '^[A-Za-z0-9_-]+$'
          description: The `job_id` that claimJob answered, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-protobuf-index: 1
          x-since: 1.3.0
        failure:
          allOf:
            - $ref: '#/components/schemas/FailJobRequest'
          description: What is said of the job.
          x-protobuf-index: 2
          x-since: 1.3.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        failure: {worker: w1, fencing_token: 1, reason: checker_crashed}

    JobResults:
      type: object
      additionalProperties: true
      description: What came of each call.
      required: [results]
      properties:
        results:
          type: array
          description: One result for each call, in their order.
          items:
            $ref: '#/components/schemas/JobResult'
          x-protobuf-index: 1
          x-since: 1.3.0
      example:
        results:
          - error: {code: not_found, detail: no job has the id 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55, reason: unknown_job}

    JobResult:
      type: object
      additionalProperties: true
      description: What came of one call, a `job` or an `error`.
      properties:
        job:
          allOf:
            - $ref: '#/components/schemas/Job'
          description: The job as it stands after the call. Absent when the call was refused.
          x-protobuf-index: 1
          x-since: 1.3.0
        error:
          allOf:
            - $ref: '#/components/schemas/Error'
          description: Why the call was refused and changed nothing. Absent when it was applied.
          x-protobuf-index: 2
          x-since: 1.3.0
      example:
        error: {code: not_found, detail: no job has the id 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55, reason: unknown_job}

    Queue:
      type: object
      additionalProperties: true
      description: A queue and how much is on it.
      required: [queue, paused, depth]
      properties:
        queue:
          type: string
          description: The name of the queue.
          x-protobuf-index: 1
        paused:
          type: boolean
          description: True while no job of the queue is given to claims.
          x-protobuf-index: 2
        depth:
          allOf:
            - $ref: '#/components/schemas/QueueDepth'
          description: How many jobs of the queue are in each state.
          x-protobuf-index: 3
        oldest_claimable_age_seconds:
          type: integer
          format: int64
          description: |
            Whole seconds since the oldest claimable job became claimable. Absent when no job of the queue is claimable. Jobs of a
            paused queue count as claimable here.
          x-protobuf-data-type: uint64
          x-protobuf-index: 4
        require_fencing:
          type: boolean
          description: |
            True while calls of holders for jobs of this queue must carry a `fencing_token`. A server started with `--require-fencing` requires
            it of every queue, whatever is said here.
          x-protobuf-index: 5
          x-since: 1.2.0
        unfenced_calls:
          type: array
          description: |
            Who called heartbeat, complete, fail or release for a job of this queue without a fencing token, and would be refused (or was) where
            it is required: the 1000 latest of the last 30 days, latest first. Absent from listQueues, and when there is none.
          items:
            $ref: '#/components/schemas/UnfencedCalls'
          x-protobuf-index: 6
          x-since: 1.2.0
        attestation:
          type: string
          description: |
            What a completion of a job of this queue must carry: `none` nothing, and any evidence is taken, `required` an in-toto Statement, bare
            or in a DSSE envelope, `signed` one in an envelope with a valid signature by a key of the caller that is not revoked. Later
            releases may add values.
          x-extensible-enum: [none, required, signed]
          x-protobuf-enum-name: AttestationPolicy
          x-protobuf-enum: {none: 1, required: 2, signed: 3}
          x-protobuf-index: 7
          x-since: 1.4.0
        attestation_faults:
          type: array
          description: |
            Whose completions of jobs of this queue were taken with evidence that would be refused where attestations are required, and why:
            the 1000 latest of the last 30 days, latest first. Completions without any evidence are not among them. Absent from listQueues,
            and when there is none.
          items:
            $ref: '#/components/schemas/AttestationFaults'
          x-protobuf-index: 8
          x-since: 1.6.0
        retain_succeeded_seconds:
          type: integer
          format: int32
          description: |
            How many seconds jobs of this queue are kept after they succeeded. Then they are removed with their attestations; one that validates
            an integration stays. Absent where updateQueue did not say it: then the server's `--retain-succeeded` holds, and without that they are
            kept for ever.
          x-protobuf-data-type: uint32
          x-protobuf-index: 9
          x-since: 1.7.0
        retain_dead_seconds:
          type: integer
          format: int32
          description: |
            How many seconds jobs of this queue are kept after they ended as `dead`, as `retain_succeeded_seconds` says it of those that
            succeeded. Absent where updateQueue did not say it: then the server's `--retain-dead` holds.
          x-protobuf-data-type: uint32
          x-protobuf-index: 10
          x-since: 1.7.0
        retain_cancelled_seconds:
          type: integer
          format: int32
          description: |
            How many seconds jobs of this queue are kept after they were cancelled, as `retain_succeeded_seconds` says it of those that
            succeeded. Absent where updateQueue did not say it: then the server's `--retain-cancelled` holds.
          x-protobuf-data-type: uint32
          x-protobuf-index: 11
          x-since: 1.7.0
        retain_attestations_seconds:
          type: integer
          format: int32
          description: |
            How many seconds attestations of this queue are kept after their jobs ended, be the jobs kept longer or not. Absent where updateQueue did
            not say it: then the server's `--retain-attestations` holds, and without that they are kept as long as their jobs.
          x-protobuf-data-type: uint32
          x-protobuf-index: 12
          x-since: 1.7.0
        concurrency_limit:
          type: integer
          format: int32
          description: |
            How many jobs of this queue may be claimed at once; a claim whose lease ran out counts until the job is given to somebody else or has ended.
            Absent for any number.
          x-protobuf-data-type: uint32
          x-protobuf-index: 13
          x-since: 1.7.0
        concurrency_limit_per_key:
          type: integer
          format: int32
          description: How many jobs of this queue with the same `concurrency_key` may be claimed at once. Absent for 1.
          x-protobuf-data-type: uint32
          x-protobuf-index: 14
          x-since: 1.7.0
        rate_limit:
          type: integer
          format: int32
          description: How many jobs of this queue may be claimed in any `rate_limit_period_seconds`. Absent for any number.
          x-protobuf-data-type: uint32
          x-protobuf-index: 15
          x-since: 1.7.0
        rate_limit_period_seconds:
          type: integer
          format: int32
          description: How many seconds `rate_limit` is for. Absent where that is.
          x-protobuf-data-type: uint32
          x-protobuf-index: 16
          x-since: 1.7.0
        retry_delay_seconds:
          type: integer
          format: int32
          description: How many seconds a job waits for its second attempt, doubled with each further one. Absent where that was not set.
          x-protobuf-data-type: uint32
          x-protobuf-index: 17
          x-since: 1.7.0
        retry_delay_max_seconds:
          type: integer
          format: int32
          description: To how many seconds that grows at most. Absent where that was not set.
          x-protobuf-data-type: uint32
          x-protobuf-index: 18
          x-since: 1.7.0
        non_retryable_reasons:
          type: string
          description: For which reasons of a failure a job ends as `dead` at once, separated by commas. Absent for none.
          x-protobuf-index: 19
          x-since: 1.7.0
        max_attempts:
          type: integer
          format: int64
          x-protobuf-data-type: uint32
          description: How many attempts new jobs have that do not say it themselves. Absent where that was not set.
          x-protobuf-index: 20
          x-since: 1.7.0
        dead_letter_queue:
          type: string
          description: Where a job is enqueued for each one that ends as `dead`. Absent for nowhere.
          x-protobuf-index: 21
          x-since: 1.7.0
        retry_jitter_percent:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: By up to how many percent, at random, the delay after a failure is shorter. Absent for 50.
          x-protobuf-index: 22
          x-since: 1.7.0
      example:
        queue: validate
        paused: false
        depth: {queued: 12, claimed: 3, succeeded: 420, dead: 1, cancelled: 0}
        oldest_claimable_age_seconds: 7
        require_fencing: false
        attestation: none
        retain_succeeded_seconds: 2592000
        unfenced_calls:
          - principal: local
            worker: w1
            calls: 12
            last_at: '2026-12-01T10:00:30.000Z'
        attestation_faults:
          - principal: local
            worker: w2
            kind: old_statement
            completions: 3
            last_at: '2026-12-01T10:00:31.000Z'

    UnfencedCalls:
      type: object
      additionalProperties: true
      description: The calls without a fencing token of one worker for the jobs of one queue.
      required: [principal, worker, calls, last_at]
      properties:
        principal:
          type: string
          description: The principal of the caller.
          x-protobuf-index: 1
          x-since: 1.2.0
        worker:
          type: string
          description: The worker label the calls named.
          x-protobuf-index: 2
          x-since: 1.2.0
        calls:
          type: integer
          format: int64
          description: |
            How many there were: those that were applied, and those refused because a token is required. Calls refused for another reason do
            not count.
          x-protobuf-data-type: uint64
          x-protobuf-index: 3
          x-since: 1.2.0
        last_at:
          type: string
          format: date-time
          description: When the latest was, by the database's clock.
          x-protobuf-index: 4
          x-since: 1.2.0
      example:
        principal: local
        worker: w1
        calls: 12
        last_at: '2026-12-01T10:00:30.000Z'

    AttestationFaults:
      type: object
      additionalProperties: true
      description: The completions of one worker for the jobs of one queue that were taken with one kind of fault in their evidence.
      required: [principal, worker, kind, completions, last_at]
      properties:
        principal:
          type: string
          description: The principal of the caller.
          x-protobuf-index: 1
          x-since: 1.6.0
        worker:
          type: string
          description: The worker label the completions named.
          x-protobuf-index: 2
          x-since: 1.6.0
        kind:
          type: string
          description: |
            Why a queue that requires attestations would refuse the evidence: `malformed` (not what its media type says), `over_limit` (more
            or longer than an Attestation is read), `not_a_statement` (another media type, or a DSSE envelope around another payload),
            `old_statement` (a Statement v0.1), `other_job`, `other_principal`, `other_subject`, `other_attempt` (it names another than
            the completion). One completion can have several, and counts with each. Later releases may add values.
          x-extensible-enum:
            - malformed
            - over_limit
            - not_a_statement
            - old_statement
            - other_job
            - other_principal
            - other_subject
            - other_attempt
          x-protobuf-enum-name: AttestationFault
          x-protobuf-enum:
            malformed: 1
            over_limit: 2
            not_a_statement: 3
            old_statement: 4
            other_job: 5
            other_principal: 6
            other_subject: 7
            other_attempt: 8
          x-protobuf-index: 3
          x-since: 1.6.0
        completions:
          type: integer
          format: int64
          description: How many there were. One that was repeated counts once, and one that was refused not at all.
          x-protobuf-data-type: uint64
          x-protobuf-index: 4
          x-since: 1.6.0
        last_at:
          type: string
          format: date-time
          description: When the latest was, by the database's clock.
          x-protobuf-index: 5
          x-since: 1.6.0
      example:
        principal: local
        worker: w2
        kind: old_statement
        completions: 3
        last_at: '2026-12-01T10:00:31.000Z'

    QueueDepth:
      type: object
      additionalProperties: true
      description: Jobs by state.
      required: [queued, claimed, succeeded, dead, cancelled]
      properties:
        queued:
          type: integer
          format: int64
          description: How many jobs wait, those whose `run_at` has not come included.
          x-protobuf-data-type: uint64
          x-protobuf-index: 1
        claimed:
          type: integer
          format: int64
          description: How many jobs have a holder, those whose lease ran out included.
          x-protobuf-data-type: uint64
          x-protobuf-index: 2
        succeeded:
          type: integer
          format: int64
          description: How many jobs were completed.
          x-protobuf-data-type: uint64
          x-protobuf-index: 3
        dead:
          type: integer
          format: int64
          description: How many jobs ended without a verdict.
          x-protobuf-data-type: uint64
          x-protobuf-index: 4
        cancelled:
          type: integer
          format: int64
          description: How many jobs were cancelled.
          x-protobuf-data-type: uint64
          x-protobuf-index: 5
      example: {queued: 12, claimed: 3, succeeded: 420, dead: 1, cancelled: 0}

    ListQueuesResponse:
      type: object
      additionalProperties: true
      x-page: {items: queues, of: Queue, next: next_page_token, parameter: page_token}
      description: A page of queues.
      required: [queues]
      properties:
        queues:
          type: array
          description: The queues of this page, by name.
          items:
            $ref: '#/components/schemas/Queue'
          x-protobuf-index: 1
        next_page_token:
          type: string
          description: Send it as `page_token` for the next page. Absent on the last page.
          x-protobuf-index: 2
      example:
        queues:
          - queue: validate
            paused: false
            depth: {queued: 12, claimed: 3, succeeded: 420, dead: 1, cancelled: 0}

    UpdateQueueRequest:
      type: object
      description: What to change of a queue.
      properties:
        paused:
          type: boolean
          description: True stops giving jobs of this queue to claims, false goes on. Left as it was when not given.
          x-protobuf-index: 1
        require_fencing:
          type: boolean
          description: |
            True refuses calls of holders for jobs of this queue that carry no `fencing_token`, false takes them. Left as it was when not
            given; false for a new queue.
          x-protobuf-index: 2
          x-since: 1.2.0
        attestation:
          allOf:
            - $ref: '#/components/schemas/AttestationPolicy'
          description: |
            What completions of jobs of this queue must carry, `none`, `required` or `signed` as in Queue. Left as it was when not given; `none`
            for a new queue.
          x-protobuf-index: 3
          x-since: 1.4.0
        retain_succeeded_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 315360000
          description: |
            Removes jobs of this queue, with their attestations, so many seconds after they succeeded: 1 to 315360000, or 0 to go back to what the
            server is set to. Left as it was when not given.
          x-protobuf-data-type: uint32
          x-protobuf-index: 4
          x-since: 1.7.0
        retain_dead_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 315360000
          description: |
            Removes jobs of this queue, with their attestations, so many seconds after they ended as `dead`: 1 to 315360000, or 0 to go back to
            what the server is set to. Left as it was when not given.
          x-protobuf-data-type: uint32
          x-protobuf-index: 5
          x-since: 1.7.0
        retain_cancelled_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 315360000
          description: |
            Removes jobs of this queue, with their attestations, so many seconds after they were cancelled: 1 to 315360000, or 0 to go back to
            what the server is set to. Left as it was when not given.
          x-protobuf-data-type: uint32
          x-protobuf-index: 6
          x-since: 1.7.0
        retain_attestations_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 315360000
          description: |
            Removes attestations of this queue so many seconds after their jobs ended, before the jobs or after: 1 to 315360000, or 0 to go back to
            what the server is set to. Left as it was when not given.
          x-protobuf-data-type: uint32
          x-protobuf-index: 7
          x-since: 1.7.0
        concurrency_limit:
          type: integer
          format: int32
          minimum: 0
          maximum: 1000000
          description: |
            Lets at most so many jobs of this queue be claimed at once, by whomever: 1 to 1000000, or 0 for any number. What is claimed already stays
            so, and goes to the next worker when its lease runs out, even above a limit that was lowered. Left as it was when not given.
          x-protobuf-data-type: uint32
          x-protobuf-index: 8
          x-since: 1.7.0
        concurrency_limit_per_key:
          type: integer
          format: int32
          minimum: 0
          maximum: 1000000
          description: |
            Lets at most so many jobs of this queue with the same `concurrency_key` be claimed at once: 1 to 1000000, or 0 to go back to 1. Left as it
            was when not given.
          x-protobuf-data-type: uint32
          x-protobuf-index: 9
          x-since: 1.7.0
        rate_limit:
          type: integer
          format: int32
          minimum: 0
          maximum: 10000
          description: |
            Lets at most so many jobs of this queue be claimed in any `rate_limit_period_seconds`: 1 to 10000, or 0 for any number. Left as it was when
            not given.
          x-protobuf-data-type: uint32
          x-protobuf-index: 10
          x-since: 1.7.0
        rate_limit_period_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          description: How many seconds `rate_limit` is for, 1 to 86400. Left as it was when not given; 1 where it was never given.
          x-protobuf-data-type: uint32
          x-protobuf-index: 11
          x-since: 1.7.0
        retry_delay_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 86400
          description: |
            How many seconds a job of this queue waits for its second attempt when a worker gave the first up without a `retry_delay_seconds`, or let its
            lease run out: 1 to 86400, doubled with each further attempt; after a failure less by `retry_jitter_percent`.
            With it a claim ends when its lease runs out, and not only when another takes the job; not one that had run out before.
            0 goes back to about a second after a failure, and none after a lease.
            Left as it was when not given.
          x-protobuf-data-type: uint32
          x-protobuf-index: 12
          x-since: 1.7.0
        retry_delay_max_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 86400
          description: |
            How many seconds a delay by this queue's `retry_delay_seconds` is at most, the first too: 1 to 86400; the same for both is the same delay
            each time. 0 goes back to 3600, or to `retry_delay_seconds` where that is more. Left as it was when not given.
          x-protobuf-data-type: uint32
          x-protobuf-index: 13
          x-since: 1.7.0
        non_retryable_reasons:
          type: string
          maxLength: 4096
          pattern: '^[A-Za-z0-9._:/,-]*$'
          description: |
            Jobs of this queue that fail for one of these reasons end as `dead` at once: what workers give failJob as `reason`, separated by commas,
            at most 4096 characters; empty for none. Left as it was when not given.
          x-protobuf-index: 14
          x-since: 1.7.0
        max_attempts:
          type: integer
          format: int64
          minimum: 0
          maximum: 1000000
          x-protobuf-data-type: uint32
          description: |
            How many attempts jobs have that are enqueued from now on without a `max_attempts` of their own, 1 to 1000000; 0 goes back to 5. Left as
            it was when not given.
          x-protobuf-index: 15
          x-since: 1.7.0
        dead_letter_queue:
          type: string
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]*$'
          description: |
            For each job of this queue that ends as `dead`, a job with the same payload, priority, subject, labels and trace is enqueued on that other
            queue, and names it as `dead_letter_of`. The dead job stays and can be retried; a dead letter that dies makes no other. At most 128
            characters of `A-Z a-z 0-9 . _ : -`; empty for none. Needs the scope `enqueue` too. Left as it was when not given.
          x-protobuf-index: 16
          x-since: 1.7.0
        retry_jitter_percent:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          minimum: 0
          maximum: 100
          description: |
            By up to how many percent, at random, the delay after a failure is shorter, so that jobs which failed together do not come back together:
            0 to 100; 0 is the exact delay. It is 50 at first, and left as it was when not given.
          x-protobuf-index: 17
          x-since: 1.7.0
      example:
        paused: true

    JobChange:
      type: object
      additionalProperties: true
      description: What is done to many jobs at once, and how far it is.
      required: [job_change_id, change, state, dry_run, found, changed, refused, created_at]
      properties:
        job_change_id:
          type: string
          description: Names the change. Made by the server; unique for ever.
          x-protobuf-index: 1
          x-since: 1.7.0
        change:
          type: string
          description: What is done to each job, as ChangeJobsRequest has it. Later releases may add values.
          x-extensible-enum: [cancel, retry, release, move]
          x-protobuf-enum-name: JobChangeKind
          x-protobuf-enum: {cancel: 1, retry: 2, release: 3, move: 4}
          x-protobuf-index: 2
          x-since: 1.7.0
        state:
          type: string
          description: |
            `running` until all jobs were looked at, then `done`; `stopped` when somebody stopped it before. Later releases may add values.
          x-extensible-enum: [running, done, stopped]
          x-protobuf-enum-name: JobChangeState
          x-protobuf-enum: {running: 1, done: 2, stopped: 3}
          x-protobuf-index: 3
          x-since: 1.7.0
        dry_run:
          type: boolean
          description: Whether jobs are only counted.
          x-protobuf-index: 4
          x-since: 1.7.0
        found:
          type: integer
          format: int64
          description: How many jobs were found so far that the request describes.
          x-protobuf-data-type: uint64
          x-protobuf-index: 5
          x-since: 1.7.0
        changed:
          type: integer
          format: int64
          description: How many of them were changed.
          x-protobuf-data-type: uint64
          x-protobuf-index: 6
          x-since: 1.7.0
        refused:
          type: integer
          format: int64
          description: |
            How many of them could not be changed: they were no longer as described, or retryJob would have refused them.
          x-protobuf-data-type: uint64
          x-protobuf-index: 7
          x-since: 1.7.0
        created_at:
          type: string
          format: date-time
          description: When it began.
          x-protobuf-index: 8
          x-since: 1.7.0
        finished_at:
          type: string
          format: date-time
          description: When it ended. Absent while it is running.
          x-protobuf-index: 9
          x-since: 1.7.0
      example:
        job_change_id: 019aeb3c-7c52-7e5a-9b2d-4d8eaf3b5c77
        change: retry
        state: running
        dry_run: false
        found: 1200
        changed: 1199
        refused: 1
        created_at: '2026-12-01T10:00:00.000Z'

    ChangeJobsRequest:
      type: object
      description: What to do to which jobs. A job is changed when all that is said of it is so; something must be said.
      required: [change]
      properties:
        change:
          allOf:
            - $ref: '#/components/schemas/JobChangeKind'
          description: |
            `cancel` ends queued and claimed jobs, `retry` puts dead and cancelled ones back on their queues, `release` takes claimed ones from their
            holders without using up an attempt, `move` gives queued ones the `priority` and the `run_at` of the request.
          x-protobuf-index: 1
          x-since: 1.7.0
        queue:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: 'Only jobs of this queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
          x-protobuf-index: 2
          x-since: 1.7.0
        labels:
          type: array
          maxItems: 16
          description: 'Only jobs with all of these labels, 16 at most, each 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ = + -`.'
          items:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:/@=+-]+$'
          x-protobuf-index: 3
          x-since: 1.7.0
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            Only jobs whose `claimed_by` is this worker, so none that was queued again or cancelled since. By the label that it gave, 1 to 128
            characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-protobuf-index: 4
          x-since: 1.7.0
        error_reason:
          type: string
          minLength: 1
          maxLength: 256
          description: Only jobs whose `last_error` has this reason, 1 to 256 characters.
          x-protobuf-index: 5
          x-since: 1.7.0
        text:
          type: string
          minLength: 1
          maxLength: 256
          description: 'Only jobs whose summary or last error contains this text, 1 to 256 characters; A to Z in either case.'
          x-protobuf-index: 6
          x-since: 1.7.0
        created_after:
          type: string
          format: date-time
          description: Only jobs that were enqueued at this time or later.
          x-protobuf-index: 7
          x-since: 1.7.0
        created_before:
          type: string
          format: date-time
          description: Only jobs that were enqueued before this time.
          x-protobuf-index: 8
          x-since: 1.7.0
        priority:
          type: integer
          format: int32
          minimum: -2147483648
          maximum: 2147483647
          description: The new priority for `move`, -2147483648 to 2147483647. Left as it was when not given.
          x-protobuf-index: 9
          x-since: 1.7.0
        run_at:
          type: string
          format: date-time
          description: The new time for `move` before which the jobs are not claimed. Left as it was when not given.
          x-protobuf-index: 10
          x-since: 1.7.0
        dry_run:
          type: boolean
          description: True changes nothing and only counts the jobs. Defaults to false.
          x-server-default: false
          x-protobuf-index: 11
          x-since: 1.7.0
        request_id:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: 'Makes the call safe to repeat, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
          x-protobuf-index: 12
          x-made-by-client: true
          x-since: 1.7.0
        state:
          type: string
          minLength: 1
          maxLength: 16
          description: 'Only jobs in this state, 1 to 16 characters: one of the states that `change` is for, such as `dead` for `retry`.'
          x-protobuf-index: 13
          x-since: 1.7.0
      example:
        change: retry
        queue: validate
        error_reason: checker_crashed

    JobChangeKind:
      type: string
      description: What is done to many jobs.
      enum: [cancel, retry, release, move]
      x-protobuf-enum: {cancel: 1, retry: 2, release: 3, move: 4}
      example: retry

    DependencyFailure:
      type: string
      description: What becomes of a job when one that it comes after does not pass.
      enum: [cancel, keep, run]
      x-protobuf-enum: {cancel: 1, keep: 2, run: 3}
      example: keep

    CountJobsResponse:
      type: object
      additionalProperties: true
      x-page: {items: groups, of: JobGroup, next: next_page_token, parameter: page_token}
      required: [groups]
      description: How many of the jobs that one page looked at are in each group.
      properties:
        groups:
          type: array
          items:
            $ref: '#/components/schemas/JobGroup'
          description: The groups, the largest first. The next page may have the same again.
          x-protobuf-index: 1
          x-since: 1.7.0
        next_page_token:
          type: string
          description: Send it as `page_token` to count older jobs. Absent on the last page.
          x-protobuf-index: 2
          x-since: 1.7.0
      example:
        groups:
          - {value: checker_crashed, jobs: 12}

    JobGroup:
      type: object
      additionalProperties: true
      required: [value, jobs]
      description: Jobs that have the same of what they were counted by.
      properties:
        value:
          type: string
          description: What they have in common; empty for those that have none.
          x-protobuf-index: 1
          x-since: 1.7.0
        jobs:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: How many jobs they are.
          x-protobuf-index: 2
          x-since: 1.7.0
      example:
        value: checker_crashed
        jobs: 12

    WatchEventsResponse:
      type: object
      additionalProperties: true
      required: [events, last_seq]
      description: The next events that were asked for.
      properties:
        events:
          type: array
          items:
            $ref: '#/components/schemas/AuditEvent'
          description: The events by `seq`, 1,000 at most.
          x-protobuf-index: 1
          x-since: 1.7.0
        last_seq:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: 'How many events of the log were looked at or passed over: send it as `after` to go on.'
          x-protobuf-index: 2
          x-since: 1.7.0
      example:
        events: []
        last_seq: 42

    Webhook:
      type: object
      additionalProperties: true
      required: [webhook, url, paused, after, failures]
      description: An address to which events are sent. Its secret is never answered.
      properties:
        webhook:
          type: string
          description: The name of the webhook.
          x-protobuf-index: 1
          x-since: 1.7.0
        url:
          type: string
          description: Where events are sent.
          x-protobuf-index: 2
          x-since: 1.7.0
        queue:
          type: string
          description: Whose events are sent. Absent for all events.
          x-protobuf-index: 3
          x-since: 1.7.0
        kinds:
          type: string
          description: Which kinds of events are sent, separated by commas. Absent for all but `job_heartbeat`.
          x-protobuf-index: 4
          x-since: 1.7.0
        paused:
          type: boolean
          description: Whether events wait until it is resumed.
          x-protobuf-index: 5
          x-since: 1.7.0
        after:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: 'How many events of the audit log it is done with: the next is the one behind this `seq`.'
          x-protobuf-index: 6
          x-since: 1.7.0
        failures:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: How many times the next event was tried in vain.
          x-protobuf-index: 7
          x-since: 1.7.0
        last_error:
          type: string
          description: Why that failed last. Absent while all is well.
          x-protobuf-index: 8
          x-since: 1.7.0
        next_attempt_at:
          type: string
          format: date-time
          description: When it is tried again at the latest. Absent while all is well, and while it is paused.
          x-protobuf-index: 9
          x-since: 1.7.0
      example:
        webhook: releases
        url: https://ci.example/agwp
        paused: false
        after: 42
        failures: 0

    UpdateWebhookRequest:
      type: object
      description: What to set of a webhook. What is not given is left as it was.
      properties:
        url:
          type: string
          minLength: 1
          maxLength: 2048
          description: |
            Where to send events, 1 to 2048 characters: an https address without a user, on a host that the server was started with as
            `--webhook-host`. Private addresses, and http, only within its `--webhook-network`.
          x-protobuf-index: 1
          x-since: 1.7.0
        secret:
          type: string
          minLength: 1
          maxLength: 256
          description: |
            What deliveries are signed with, 1 to 256 characters: `whsec_` and 24 to 64 random bytes in base64. After a change they carry the
            signature of the one before too, for 24 hours.
          x-protobuf-index: 2
          x-since: 1.7.0
        queue:
          type: string
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]*$'
          description: 'Only events of this queue, at most 128 characters of `A-Z a-z 0-9 . _ : -`; empty for all events, as a new webhook has it.'
          x-protobuf-index: 3
          x-since: 1.7.0
        kinds:
          type: string
          maxLength: 1024
          description: |
            Only events of these kinds (AuditEvent), separated by commas, at most 1024 characters; empty for all but `job_heartbeat`, as a new webhook
            has it.
          x-protobuf-index: 4
          x-since: 1.7.0
        paused:
          type: boolean
          description: True lets events wait, false sends them from where it had stopped.
          x-protobuf-index: 5
          x-since: 1.7.0
        after:
          type: integer
          format: int64
          minimum: 0
          maximum: 9007199254740991
          x-protobuf-data-type: uint64
          description: |
            The `seq` after which to go on, 0 to 9007199254740991: an earlier one replays events, 0 all that are kept, and a later one skips. A new
            webhook begins now.
          x-protobuf-index: 6
          x-since: 1.7.0
      example:
        url: https://ci.example/agwp
        secret: whsec_YW4gZXhhbXBsZSwgbm90IGEgc2VjcmV0IG9mIHlvdXJz
        queue: validate
        kinds: job_completed,job_failed

    ListWebhooksResponse:
      type: object
      additionalProperties: true
      x-page: {items: webhooks, of: Webhook, next: next_page_token, parameter: page_token}
      required: [webhooks]
      description: A page of webhooks.
      properties:
        webhooks:
          type: array
          items:
            $ref: '#/components/schemas/Webhook'
          description: The webhooks of this page, by name.
          x-protobuf-index: 1
          x-since: 1.7.0
        next_page_token:
          type: string
          description: Send it as `page_token` for the next page. Absent on the last page.
          x-protobuf-index: 2
          x-since: 1.7.0
      example:
        webhooks:
          - webhook: releases
            url: https://ci.example/agwp
            paused: false
            after: 42
            failures: 0

    Schedule:
      type: object
      additionalProperties: true
      description: Jobs that are enqueued at set times.
      required: [schedule, cron, time_zone, job, missed_runs, paused]
      properties:
        schedule:
          type: string
          description: The name of the schedule.
          x-protobuf-index: 1
          x-since: 1.7.0
        cron:
          type: string
          description: When jobs are enqueued, as UpdateScheduleRequest has it.
          x-protobuf-index: 2
          x-since: 1.7.0
        time_zone:
          type: string
          description: The time zone of `cron`.
          x-protobuf-index: 3
          x-since: 1.7.0
        job:
          allOf:
            - $ref: '#/components/schemas/ScheduledJob'
          description: What each of the jobs is.
          x-protobuf-index: 4
          x-since: 1.7.0
        missed_runs:
          type: string
          description: What becomes of runs that no server was there for, as UpdateScheduleRequest has it. Later releases may add values.
          x-extensible-enum: [skip, one, all]
          x-protobuf-enum-name: MissedRuns
          x-protobuf-enum: {skip: 1, one: 2, all: 3}
          x-protobuf-index: 5
          x-since: 1.7.0
        paused:
          type: boolean
          description: Whether no jobs are enqueued for now.
          x-protobuf-index: 6
          x-since: 1.7.0
        next_runs:
          type: array
          description: When the next jobs are enqueued, five at most. Absent while the schedule is paused, and when no time will come any more.
          items:
            type: string
            format: date-time
          x-protobuf-index: 7
          x-since: 1.7.0
        last_run_at:
          type: string
          format: date-time
          description: For which time a job was enqueued last. Absent before the first.
          x-protobuf-index: 8
          x-since: 1.7.0
        last_job_id:
          type: string
          description: The job that was enqueued last, which may no longer be kept. Absent before the first.
          x-protobuf-index: 9
          x-since: 1.7.0
      example:
        schedule: nightly
        cron: '30 2 * * *'
        time_zone: Europe/Berlin
        job: {queue: validate, payload: {path: spec/openapi.yaml}}
        missed_runs: one
        paused: false
        next_runs: ['2026-12-02T01:30:00.000Z', '2026-12-03T01:30:00.000Z']

    ScheduledJob:
      type: object
      additionalProperties: true
      description: What the jobs of a schedule are, as it was said; what is absent is as enqueueJob has it.
      required: [queue]
      properties:
        queue:
          type: string
          description: The queue that they are put on.
          x-protobuf-index: 1
          x-since: 1.7.0
        payload:
          type: object
          additionalProperties: true
          description: What the worker is to do. In Protobuf the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 2
          x-since: 1.7.0
        priority:
          type: integer
          format: int32
          description: Jobs with a higher priority are claimed first, -2147483648 to 2147483647.
          x-protobuf-index: 3
          x-since: 1.7.0
        max_attempts:
          type: integer
          format: int64
          description: How many attempts may be used up before a job ends as `dead`.
          x-protobuf-data-type: uint32
          x-protobuf-index: 4
          x-since: 1.7.0
        unique_key:
          type: string
          description: While a job of the queue with this key has not ended, none is enqueued.
          x-protobuf-index: 5
          x-since: 1.7.0
        subject_digest:
          type: string
          description: What is to be validated, as `sha256:<64 lower-case hex digits>`.
          x-protobuf-index: 6
          x-since: 1.7.0
        concurrency_key:
          type: string
          description: Jobs of the queue with the same key are claimed one at a time, or as many as the queue lets.
          x-protobuf-index: 7
          x-since: 1.7.0
        labels:
          type: array
          description: Names to find the jobs by.
          items:
            type: string
          x-protobuf-index: 8
          x-since: 1.7.0
        retry_delay_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: How many seconds the job waits for its second attempt. Absent where its queue decides.
          x-protobuf-index: 9
          x-since: 1.7.0
        retry_delay_max_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: To how many seconds that grows at most. Absent where the producer did not say.
          x-protobuf-index: 10
          x-since: 1.7.0
        non_retryable_reasons:
          type: string
          description: For which reasons of a failure the job ends as `dead` at once, separated by commas. Absent where its queue decides.
          x-protobuf-index: 11
          x-since: 1.7.0
        retry_jitter_percent:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: By up to how many percent, at random, the delay after a failure is shorter. Absent where its queue decides.
          x-protobuf-index: 12
          x-since: 1.7.0
      example:
        queue: validate
        payload: {path: spec/openapi.yaml}

    ListSchedulesResponse:
      type: object
      additionalProperties: true
      x-page: {items: schedules, of: Schedule, next: next_page_token, parameter: page_token}
      description: A page of schedules.
      required: [schedules]
      properties:
        schedules:
          type: array
          description: The schedules of this page, by name.
          items:
            $ref: '#/components/schemas/Schedule'
          x-protobuf-index: 1
          x-since: 1.7.0
        next_page_token:
          type: string
          description: Send it as `page_token` for the next page. Absent on the last page.
          x-protobuf-index: 2
          x-since: 1.7.0
      example:
        schedules:
          - schedule: nightly
            cron: '30 2 * * *'
            time_zone: UTC
            job: {queue: validate}
            missed_runs: one
            paused: false

    UpdateScheduleRequest:
      type: object
      description: What to make of a schedule.
      properties:
        cron:
          type: string
          minLength: 1
          maxLength: 256
          description: |
            When jobs are enqueued, 1 to 256 characters: minute, hour, day of the month, month and day of the week as cron has them, for example
            `30 2 * * 1-5`. Where neither of the two days is `*`, alone or with the step 1, one that fits is enough, also one with a greater step.
            Needed for a new schedule, else left as it was when not given.
          x-protobuf-index: 1
          x-since: 1.7.0
        time_zone:
          type: string
          minLength: 1
          maxLength: 64
          description: |
            The time zone in which `cron` is meant, 1 to 64 characters, as the IANA names them, for example `Europe/Berlin`. Where a clock is put
            forward over a time, its job is enqueued right after that; where it is put back, the job of a set hour is enqueued once. With `*` for
            the hour, jobs come whenever the clock shows one of their times.
            Defaults to `UTC`; of a schedule that there is it is left as it was when not given.
          x-server-default: UTC
          x-protobuf-index: 2
          x-since: 1.7.0
        job:
          allOf:
            - $ref: '#/components/schemas/EnqueueJobRequest'
          description: What each of the jobs is; `run_at`, `name` and `after` may not be given. Needed for a new schedule, else left as it was when not given.
          x-protobuf-index: 3
          x-since: 1.7.0
        missed_runs:
          allOf:
            - $ref: '#/components/schemas/MissedRuns'
          description: |
            What becomes of runs that are more than a minute late, since no server was there: `skip` leaves them out, `one` enqueues one job for all
            of them, `all` one for each of the last 24 hours, and one at least. With `all` too there is one job for what was missed before a change
            of `cron` or `time_zone`.
            Defaults to `one`; of a schedule that there is it is left as it was when not given.
          x-server-default: one
          x-protobuf-index: 4
          x-since: 1.7.0
        paused:
          type: boolean
          description: |
            True enqueues no jobs for now, false goes on with the next time that comes.
            Defaults to false; of a schedule that there is it is left as it was when not given.
          x-server-default: false
          x-protobuf-index: 5
          x-since: 1.7.0
      example:
        cron: '30 2 * * *'
        time_zone: Europe/Berlin
        job: {queue: validate, payload: {path: spec/openapi.yaml}}

    MissedRuns:
      type: string
      description: What becomes of runs of a schedule that no server was there for.
      enum: [skip, one, all]
      x-protobuf-enum: {skip: 1, one: 2, all: 3}
      example: one

    AttestationPolicy:
      type: string
      description: What a completion of a job of a queue must carry.
      enum: [none, required, signed]
      x-protobuf-enum: {none: 1, required: 2, signed: 3}
      example: required

    AuditEvent:
      type: object
      additionalProperties: true
      description: One sealed event of the audit log.
      required: [seq, preimage, leaf_hash, chain_hash]
      properties:
        seq:
          type: integer
          format: int64
          description: 'Where the event stands in the log: 1 to 9007199254740991, without a gap.'
          x-protobuf-data-type: uint64
          x-protobuf-index: 1
          x-since: 1.4.0
        kind:
          type: string
          description: |
            What happened: `job_enqueued`, `job_claimed`, `job_heartbeat`, `job_completed`, `job_failed`, `job_released`,
            `job_cancelled`, `job_retried`, `job_lease_expired`, `completion_refused`, `queue_updated`, `token_created`,
            `token_revoked`, `key_added`, `key_revoked`; since 1.5.0 also `lease_acquired`, `lease_renewed`, `lease_released`, `lease_expired`
            (an overlapping lease was given after it had run out), `integration_accepted`, `integration_moved` (the job that validates it
            ended, or was put back), `integration_refused`; since 1.7.0 also `database_restored`, `jobs_removed`,
            `records_removed` (attestations, leases or integrations), `log_cut`, `schedule_updated`,
            `schedule_removed`, `jobs_changed` (what changeJobs began), `job_moved`, `webhook_updated` and `webhook_removed`;
            or a word of a later release.
            Absent, as all fields below but `preimage` and the hashes, when the event is of a format this server does not know.
          x-protobuf-index: 2
          x-since: 1.4.0
        at:
          type: string
          format: date-time
          description: When the change was made, by the database's clock. Events of changes at the same time may stand in either order.
          x-protobuf-index: 3
          x-since: 1.4.0
        principal:
          type: string
          description: |
            The principal of who made the change; of `job_lease_expired` of who held the claim. Absent where a command made it beside the
            server.
          x-protobuf-index: 4
          x-since: 1.4.0
        worker:
          type: string
          description: The worker label of the caller; of `job_lease_expired` that of who held the claim. Absent where the call has none.
          x-protobuf-index: 5
          x-since: 1.4.0
        queue:
          type: string
          description: The queue that was changed, or that of the job. Absent when a completion was refused for a job that is not known.
          x-protobuf-index: 6
          x-since: 1.4.0
        job_id:
          type: string
          description: The job that was changed, or that a refused completion was for.
          x-protobuf-index: 7
          x-since: 1.4.0
        attempts:
          type: integer
          format: int64
          description: |
            How many claims the job had at the change: the fencing token. Of `completion_refused` the token that was sent, absent
            when none was.
          x-protobuf-data-type: uint32
          x-protobuf-index: 8
          x-since: 1.4.0
        outcome:
          type: string
          description: |
            Of `job_completed` what the validation found, `passed` or `failed`; else the state the change left the job in. An
            expired lease leaves it `claimed`, which anybody may claim now, or `dead`. Of `completion_refused` the outcome that was
            refused.
          x-protobuf-index: 9
          x-since: 1.4.0
        reason:
          type: string
          description: Of `job_failed` the worker's reason, of `completion_refused` the `reason` or the `code` of the error.
          x-protobuf-index: 10
          x-since: 1.4.0
        subject_digest:
          type: string
          description: Of `job_enqueued` the digest of what is to be validated, as the producer gave it.
          x-protobuf-index: 11
          x-since: 1.4.0
        payload_digest:
          type: string
          description: Of `job_enqueued` the SHA-256 of the stored JSON of the payload, `sha256:<hex>`.
          x-protobuf-index: 12
          x-since: 1.4.0
        result_digest:
          type: string
          description: Of `job_completed` the SHA-256 of the stored JSON of the result, `sha256:<hex>`. Absent without a result.
          x-protobuf-index: 13
          x-since: 1.4.0
        attestation_digest:
          type: string
          description: Of `job_completed` and `completion_refused` the SHA-256 of the attestation, `sha256:<hex>`. Absent without one.
          x-protobuf-index: 14
          x-since: 1.4.0
        subject:
          type: string
          description: What was changed where it is neither a job nor a queue, the id of a token, a key, a lease or an integration.
          x-protobuf-index: 15
          x-since: 1.4.0
        detail:
          type: string
          description: |
            What the change was where no other field says it; of `queue_updated` the settings after it, of a token or key whose it is; since
            1.6.0 of `job_completed` what is wrong with its evidence, as `attestation_faults=old_statement,other_subject` with the kinds of
            AttestationFaults. Absent where nothing is.
          x-protobuf-index: 16
          x-since: 1.4.0
        request_id:
          type: string
          description: The `X-Request-Id` of the call that made the change. Absent when no call did.
          x-protobuf-index: 17
          x-since: 1.4.0
        preimage:
          type: string
          format: byte
          description: 'The bytes that are hashed: all of the above but `seq`, in the audit format of the server''s documentation. Less than 64 KiB.'
          x-protobuf-index: 18
          x-since: 1.4.0
        leaf_hash:
          type: string
          description: The hash of this event alone, `sha256:<hex>`.
          x-protobuf-index: 19
          x-since: 1.4.0
        chain_hash:
          type: string
          description: The hash of this event and all before it, `sha256:<hex>`.
          x-protobuf-index: 20
          x-since: 1.4.0
      example:
        seq: 42
        kind: job_claimed
        at: '2026-12-01T10:00:00.123Z'
        principal: local
        worker: w1
        queue: validate
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        attempts: 1
        outcome: claimed
        request_id: 7f3f8f0e-5f0c-4a53-8f3b-0d8f7d0b8a11
        preimage: AQEABmHVjQ==
        leaf_hash: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
        chain_hash: sha256:60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752

    ListAuditEventsResponse:
      type: object
      additionalProperties: true
      x-page: {items: events, of: AuditEvent, next: events.seq, parameter: after}
      description: Events of the audit log in their order.
      required: [events]
      properties:
        events:
          type: array
          description: The events, by `seq`.
          items:
            $ref: '#/components/schemas/AuditEvent'
          x-protobuf-index: 1
          x-since: 1.4.0
      example:
        events:
          - seq: 42
            kind: job_cancelled
            at: '2026-12-01T10:00:00.123Z'
            principal: local
            queue: validate
            job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
            attempts: 1
            outcome: cancelled
            preimage: AQEABmHVjQ==
            leaf_hash: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
            chain_hash: sha256:60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752

    AuditHead:
      type: object
      additionalProperties: true
      description: How far the audit log is sealed.
      required: [seq, chain_hash]
      properties:
        seq:
          type: integer
          format: int64
          description: How many events are sealed, which is the `seq` of the last, 0 to 9007199254740991.
          x-protobuf-data-type: uint64
          x-protobuf-index: 1
          x-since: 1.4.0
        chain_hash:
          type: string
          description: The `chain_hash` of the last event, `sha256:<hex>`; 32 bytes of 0 while there is none.
          x-protobuf-index: 2
          x-since: 1.4.0
        sealed_at:
          type: string
          format: date-time
          description: When the last event was sealed, by the database's clock. Absent while there is none.
          x-protobuf-index: 3
          x-since: 1.4.0
        unsealed_age_seconds:
          type: integer
          format: int64
          description: Whole seconds since the oldest event that is not sealed yet was written. Absent when every event is sealed.
          x-protobuf-data-type: uint64
          x-protobuf-index: 4
          x-since: 1.4.0
        checkpoint:
          type: string
          description: |
            The head as a checkpoint of C2SP, a note signed with Ed25519: the lines origin, `seq`, hash in base64, none, signature.
            Absent when the server has no key to sign it.
          x-protobuf-index: 5
          x-since: 1.4.0
      example:
        seq: 42
        chain_hash: sha256:60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752
        sealed_at: '2026-12-01T10:00:00.456Z'
        unsealed_age_seconds: 0

    Lease:
      type: object
      additionalProperties: true
      description: An exclusive lease on paths of a repo.
      required: [lease_id, repo, paths, holder, fencing_token, acquired_at, expires_at, state]
      properties:
        lease_id:
          type: string
          description: Names the lease. Made by the server; unique for ever.
          x-protobuf-index: 1
          x-since: 1.5.0
        repo:
          type: string
          description: The repo the paths are in.
          x-protobuf-index: 2
          x-since: 1.5.0
        paths:
          type: array
          description: The leased paths as they were asked for; a folder ends in `/` and stands for all that is in it.
          items:
            type: string
          x-protobuf-index: 3
          x-since: 1.5.0
        holder:
          type: string
          description: Who holds or held it, `<principal>|<label>`.
          x-protobuf-index: 4
          x-since: 1.5.0
        fencing_token:
          type: integer
          format: int64
          description: |
            The number of the lease, 1 to 9007199254740991: larger than that of every lease of the repo before it, and never used again. Send
            it with every call on the lease, and keep it with what you write elsewhere.
          x-protobuf-data-type: uint64
          x-protobuf-index: 5
          x-since: 1.5.0
        acquired_at:
          type: string
          format: date-time
          description: When the lease was given.
          x-protobuf-index: 6
          x-since: 1.5.0
        expires_at:
          type: string
          format: date-time
          description: When the lease expires, or expired, by the database's clock, unless it is renewed or released before.
          x-protobuf-index: 7
          x-since: 1.5.0
        state:
          type: string
          description: |
            `held`; `released` by its holder; `expired`, which its holder may still renew until an overlapping lease is given. Later releases
            may add values.
          x-extensible-enum: [held, released, expired]
          x-protobuf-enum-name: LeaseState
          x-protobuf-enum: {held: 1, released: 2, expired: 3}
          x-protobuf-index: 8
          x-since: 1.5.0
      example:
        lease_id: 019aeb3c-6b51-7d4f-8a1c-3c7d9e2f4a66
        repo: acme/site
        paths: [docs/, src/main.c]
        holder: local|alice
        fencing_token: 7
        acquired_at: '2026-12-01T10:00:00.000Z'
        expires_at: '2026-12-01T10:01:00.000Z'
        state: held

    AcquireLeaseRequest:
      type: object
      description: What is to be leased, by whom and for how long.
      required: [repo, paths, holder]
      properties:
        repo:
          type: string
          minLength: 1
          maxLength: 256
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The repo the paths are in, 1 to 256 characters of `A-Z a-z 0-9 . _ : / @ -`. It exists from its first lease.'
          x-protobuf-index: 1
          x-since: 1.5.0
        paths:
          type: array
          minItems: 1
          maxItems: 1000
          description: |
            The files, and the folders, which end in `/`, to lease: 1 to 1000, none twice. A path is relative, with `/` between its segments,
            in Unicode's form NFC, at most 1024 characters and 1,024 bytes of UTF-8 long and 64 segments deep; no segment is empty, `.` or
            `..`, and it holds no backslash and no control character. Each path, and each folder it is in, counts twice its length and 64
            more, and all together at most 4 MiB; 1000 paths of 150 characters and 14 segments stay below that.
          items:
            type: string
            minLength: 1
            maxLength: 1024
          x-protobuf-index: 2
          x-since: 1.5.0
        holder:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The holder's label, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`. Two programs of one principal that run at the same time need
            different labels.
          x-protobuf-index: 3
          x-since: 1.5.0
        ttl_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          description: Seconds until the lease expires unless it is renewed, 1 to 86400. Defaults to 60.
          x-server-default: 60
          x-protobuf-data-type: uint32
          x-protobuf-index: 4
          x-since: 1.5.0
        wait_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 60
          description: Seconds to wait for what stands in the way, 0 to 60. Defaults to 0, which does not wait.
          x-server-default: 0
          x-protobuf-data-type: uint32
          x-protobuf-index: 5
          x-since: 1.5.0
        request_id:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            Makes the call safe to repeat: while the lease given to this holder under this id is held, it is answered again. 1 to 128
            characters of `A-Z a-z 0-9 . _ : -`; use a new one for each new lease.
          x-made-by-client: true
          x-protobuf-index: 6
          x-since: 1.5.0
      example:
        repo: acme/site
        paths: [docs/, src/main.c]
        holder: alice
        ttl_seconds: 60
        wait_seconds: 20

    RenewLeaseRequest:
      type: object
      description: The holder keeps its lease.
      required: [holder, fencing_token]
      properties:
        holder:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The label the lease was acquired with, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
          x-since: 1.5.0
        fencing_token:
          type: integer
          format: int64
          minimum: 1
          maximum: 9007199254740991
          description: |
            The lease's `fencing_token` as acquireLease answered it, 1 to 9007199254740991. A decimal string of the number is read as the
            number.
          x-protobuf-data-type: uint64
          x-protobuf-index: 2
          x-since: 1.5.0
        ttl_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          description: Seconds until the lease expires, from when this call is applied, 1 to 86400. Defaults to 60.
          x-server-default: 60
          x-protobuf-data-type: uint32
          x-protobuf-index: 3
          x-since: 1.5.0
      example:
        holder: alice
        fencing_token: 7
        ttl_seconds: 60

    ReleaseLeaseRequest:
      type: object
      description: The holder gives its lease back.
      required: [holder, fencing_token]
      properties:
        holder:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The label the lease was acquired with, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
          x-since: 1.5.0
        fencing_token:
          type: integer
          format: int64
          minimum: 1
          maximum: 9007199254740991
          description: |
            The lease's `fencing_token` as acquireLease answered it, 1 to 9007199254740991. A decimal string of the number is read as the
            number.
          x-protobuf-data-type: uint64
          x-protobuf-index: 2
          x-since: 1.5.0
      example:
        holder: alice
        fencing_token: 7

    ListLeasesResponse:
      type: object
      additionalProperties: true
      x-page: {items: leases, of: Lease, next: next_page_token, parameter: page_token}
      description: A page of leases.
      required: [leases]
      properties:
        leases:
          type: array
          description: The leases of this page, newest first.
          items:
            $ref: '#/components/schemas/Lease'
          x-protobuf-index: 1
          x-since: 1.5.0
        next_page_token:
          type: string
          description: Send it as `page_token` for the next page. Absent on the last page.
          x-protobuf-index: 2
          x-since: 1.5.0
      example:
        leases:
          - lease_id: 019aeb3c-6b51-7d4f-8a1c-3c7d9e2f4a66
            repo: acme/site
            paths: [docs/, src/main.c]
            holder: local|alice
            fencing_token: 7
            acquired_at: '2026-12-01T10:00:00.000Z'
            expires_at: '2026-12-01T10:01:00.000Z'
            state: held
        next_page_token: bGVhc2VzOjc

    Validation:
      type: object
      description: The job that is to validate a change.
      required: [queue]
      properties:
        queue:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: 'The queue to put the job on, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
          x-protobuf-index: 1
          x-since: 1.5.0
        payload:
          type: object
          additionalProperties: true
          description: |
            What the worker is to do: a JSON object, at most 256 KiB as UTF-8 JSON, nested at most 64 deep. Defaults to the empty
            object. In Protobuf the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 2
          x-since: 1.5.0
        max_attempts:
          type: integer
          format: int64
          minimum: 1
          maximum: 1000000
          description: How many attempts may be used up before the job ends as `dead`, 1 to 1000000. Defaults to 5, unless its queue says otherwise.
          x-server-default: 5
          x-protobuf-data-type: uint32
          x-protobuf-index: 3
          x-since: 1.5.0
      example:
        queue: validate
        payload: {path: src/main.c}

    IntegrateRequest:
      type: object
      description: A change and the leases it relies on.
      required: [repo, change_digest, paths, fencing_tokens, holder]
      properties:
        repo:
          type: string
          minLength: 1
          maxLength: 256
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The repo the change is of, 1 to 256 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
          x-since: 1.5.0
        change_digest:
          type: string
          pattern: '^sha256:[0-9a-f]{64}$'
          description: The change, as `sha256:` and 64 lower-case hex digits.
          x-protobuf-index: 2
          x-since: 1.5.0
        paths:
          type: array
          minItems: 1
          maxItems: 1000
          description: |
            The files and folders that the change touches, 1 to 1000, each at most 1024 characters, none twice; a folder ends in `/`. The
            rules of acquireLease hold for them.
          items:
            type: string
            minLength: 1
            maxLength: 1024
          x-protobuf-index: 3
          x-since: 1.5.0
        fencing_tokens:
          type: array
          minItems: 1
          maxItems: 1000
          description: |
            The `fencing_token` of each lease the change relies on: 1 to 1000 numbers, each 1 to 9007199254740991; a decimal string of a
            number is read as the number. Together the leases must cover all paths: each by its own name or by that of a folder it is in.
          items:
            type: integer
            format: int64
            minimum: 1
            maximum: 9007199254740991
            x-protobuf-data-type: uint64
          x-protobuf-index: 4
          x-since: 1.5.0
        base:
          type: string
          minLength: 1
          maxLength: 64
          pattern: '^[A-Za-z0-9_-]+$'
          description: |
            The `integration_id` that the change builds on, 1 to 64 characters of `A-Z a-z 0-9 _ -`: the newest that its author has seen, also
            when that one touched other paths. Not given: what came in meanwhile is not looked at.
          x-protobuf-index: 5
          x-since: 1.5.0
        holder:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The label the leases were acquired with, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 6
          x-since: 1.5.0
        validation:
          allOf:
            - $ref: '#/components/schemas/Validation'
          description: The job that is to validate the change. Without it the integration is `accepted` and no job is made.
          x-protobuf-index: 7
          x-since: 1.5.0
        request_id:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            Makes the call safe to repeat: what this holder has integrated under this id is answered again. 1 to 128 characters of
            `A-Z a-z 0-9 . _ : -`; use a new one for each new change.
          x-made-by-client: true
          x-protobuf-index: 8
          x-since: 1.5.0
      example:
        repo: acme/site
        change_digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
        paths: [docs/index.md, src/main.c]
        fencing_tokens: [7]
        holder: alice
        validation: {queue: validate}

    Integration:
      type: object
      additionalProperties: true
      description: A change that was taken in.
      required: [integration_id, sequence, repo, change_digest, paths, fencing_tokens, state, created_at]
      properties:
        integration_id:
          type: string
          description: Names the integration. Made by the server; unique for ever.
          x-protobuf-index: 1
          x-since: 1.5.0
        sequence:
          type: integer
          format: int64
          description: The place of the integration in its repo, 1 to 9007199254740991, without a gap.
          x-protobuf-data-type: uint64
          x-protobuf-index: 2
          x-since: 1.5.0
        repo:
          type: string
          description: The repo the change is of.
          x-protobuf-index: 3
          x-since: 1.5.0
        change_digest:
          type: string
          description: The change, as `sha256:` and 64 lower-case hex digits.
          x-protobuf-index: 4
          x-since: 1.5.0
        paths:
          type: array
          description: What the change touches, as integrate was told.
          items:
            type: string
          x-protobuf-index: 5
          x-since: 1.5.0
        fencing_tokens:
          type: array
          description: The tokens of the leases it relied on, as integrate was told, each 1 to 9007199254740991.
          items:
            type: integer
            format: int64
            x-protobuf-data-type: uint64
          x-protobuf-index: 6
          x-since: 1.5.0
        base:
          type: string
          description: The `integration_id` it builds on. Absent where none was given.
          x-protobuf-index: 7
          x-since: 1.5.0
        state:
          type: string
          description: |
            Without a validation `accepted`. Else what its job says: `validated` (succeeded, outcome passed), `rejected` (succeeded with outcome
            failed, dead or cancelled), and `validating` while the job has not ended; a job that is retried is `validating` again. Later
            releases may add values.
          x-extensible-enum: [validating, validated, rejected, accepted]
          x-protobuf-enum-name: IntegrationState
          x-protobuf-enum: {validating: 1, validated: 2, rejected: 3, accepted: 4}
          x-protobuf-index: 8
          x-since: 1.5.0
        job_id:
          type: string
          description: The job that validates it. Absent where no validation was asked for.
          x-protobuf-index: 9
          x-since: 1.5.0
        created_at:
          type: string
          format: date-time
          description: When the change was integrated.
          x-protobuf-index: 10
          x-since: 1.5.0
      example:
        integration_id: 019aeb3d-0c62-7e5a-9b2d-4d8eaf305b77
        sequence: 12
        repo: acme/site
        change_digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
        paths: [docs/index.md, src/main.c]
        fencing_tokens: [7]
        state: validating
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        created_at: '2026-12-01T10:00:30.000Z'

    ListIntegrationsResponse:
      type: object
      additionalProperties: true
      x-page: {items: integrations, of: Integration, next: next_page_token, parameter: page_token}
      description: A page of integrations.
      required: [integrations]
      properties:
        integrations:
          type: array
          description: The integrations of this page, newest first.
          items:
            $ref: '#/components/schemas/Integration'
          x-protobuf-index: 1
          x-since: 1.5.0
        next_page_token:
          type: string
          description: Send it as `page_token` for the next page. Absent on the last page.
          x-protobuf-index: 2
          x-since: 1.5.0
      example:
        integrations:
          - integration_id: 019aeb3d-0c62-7e5a-9b2d-4d8eaf305b77
            sequence: 12
            repo: acme/site
            change_digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
            paths: [docs/index.md, src/main.c]
            fencing_tokens: [7]
            state: accepted
            created_at: '2026-12-01T10:00:30.000Z'
        next_page_token: aW50ZWdyYXRpb25zOjEy

    Problem:
      type: object
      additionalProperties: true
      description: Why a call was refused, as RFC 9457 has it.
      required: [type, title, status, detail, code]
      x-json-only: true
      properties:
        type:
          type: string
          description: A URI for the kind of problem, `urn:agwp:problem:<code>`.
        title:
          type: string
          description: The kind of problem in a few words.
        status:
          type: integer
          format: int32
          description: The HTTP status, 400 to 599.
        detail:
          type: string
          description: What was wrong this time, and what to send instead.
        code:
          type: string
          description: The kind of problem as a word for programs. Later releases may add values.
          x-extensible-enum:
            - invalid_argument
            - unauthenticated
            - permission_denied
            - not_found
            - method_not_allowed
            - not_acceptable
            - already_exists
            - failed_precondition
            - payload_too_large
            - unsupported_media_type
            - resource_exhausted
            - internal
            - unavailable
        errors:
          type: array
          description: The fields at fault, where a field is; of more than 5,000 the first so many.
          items:
            $ref: '#/components/schemas/FieldError'
        reason:
          type: string
          description: |
            Why a call on a job was refused: `unknown_job` (no job has the id), `not_holder` (the caller does not hold it, or not any more),
            `stale_fencing_token` (the caller's name holds it, by a later claim than the one of the token), `fencing_token_required` (the call
            carries no token and must), `job_ended` (it is `succeeded` or `dead`), `job_cancelled`. Since 1.4.0 why a completion was refused that
            the job's holder sent: `attestation_required` (the queue requires an in-toto Statement and the call carries none),
            `attestation_unsigned` (the queue requires a signed one), `attestation_invalid` (no signature is valid by a key of the caller),
            `attestation_mismatch` (the queue requires one, and this one is about another subject, job, attempt or principal). Of leases and
            integrations (since 1.5.0): `unknown_lease`, `lease_held` (an overlapping one is held, or waited for since before),
            `not_holder` (the caller holds no lease that covers the path), `stale_fencing_token` (the token is not that of the lease, or an
            overlapping lease was given since), `lease_released`, `lease_expired`, `unknown_integration`, `stale_base` (the path was changed
            since `base`, or `base` is no integration of the repo). Of all of them (since 1.7.0): `removed` (there is none any more: it is as old as
            those that were removed some time after they ended). Of any call (since 1.8.0): `slow_body` (its body did not come whole in time; nothing
            was done, and it may be sent again as it is). Absent where none of them is why. It never tells the current token. Later releases may
            add values.
          x-extensible-enum:
            - unknown_job
            - not_holder
            - stale_fencing_token
            - fencing_token_required
            - job_ended
            - job_cancelled
            - attestation_required
            - attestation_unsigned
            - attestation_invalid
            - attestation_mismatch
            - unknown_lease
            - lease_held
            - lease_released
            - lease_expired
            - unknown_integration
            - stale_base
            - removed
            - slow_body
          x-since: 1.2.0
      example:
        type: urn:agwp:problem:invalid_argument
        title: Invalid argument
        status: 400
        detail: lease_seconds must be 1..86400, got 0
        code: invalid_argument
        errors:
          - field: lease_seconds
            message: must be 1..86400, got 0

    FieldError:
      type: object
      additionalProperties: true
      description: A field at fault.
      required: [field, message]
      properties:
        field:
          type: string
          description: The field as the request names it, for example `jobs[3].queue`.
          x-protobuf-index: 1
        message:
          type: string
          description: What it must be.
          x-protobuf-index: 2
      example:
        field: lease_seconds
        message: must be 1..86400, got 0

    Error:
      type: object
      additionalProperties: true
      description: |
        What a `Problem` says, where there is no HTTP answer of its own to say it: in Protobuf, and for one call of many.
      required: [code, detail]
      properties:
        code:
          type: string
          description: As in `Problem`.
          x-protobuf-index: 1
        detail:
          type: string
          description: As in `Problem`.
          x-protobuf-index: 2
        errors:
          type: array
          description: As in `Problem`.
          items:
            $ref: '#/components/schemas/FieldError'
          x-protobuf-index: 3
        reason:
          type: string
          description: As in `Problem`.
          x-protobuf-index: 4
          x-since: 1.2.0
      example:
        code: not_found
        detail: no job has the id 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        reason: unknown_job
