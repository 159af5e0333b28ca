openapi: 3.0.3
info:
  title: AGWP
  version: 2.0.0-dev.0
  description: |
    AGWP is a job queue for validation jobs. A producer **enqueues** a job. A worker **claims** the job with a lease and extends the lease
    with **heartbeats**. The worker then **completes** the job, optionally with an attestation of what was validated, or **fails** the
    attempt, optionally with a retry delay. If the lease expires, another worker can claim the job, so delivery is at least once.

    **Holder.** The holder of a claim is `<principal>|<worker label>`. The principal comes from the caller's identity and the label from the
    request. Only the holder can heartbeat, complete, fail or release the job.

    **Fencing token.** A paused worker can wake up after its replacement has claimed the same job under the same name. To
    distinguish the two, each claim has a number: the job's `attempts` in the claim response. A call that sends this number as
    `fencing_token` is applied only while that claim is current. Without a token, only the holder's name is checked, unless the server or
    the queue requires tokens.

    **Attestations.** A completion can carry an attestation in any format, which is stored and returned unchanged. The server
    parses in-toto Statements, bare, in a DSSE envelope or in a Sigstore bundle. A queue's `attestation` setting can require
    a Statement, or a Statement signed with one of the caller's keys. A required attestation must match its media type. On every queue, a
    Statement must name the job's `subject` and `subject_digest` where the job has them, must not name another job, attempt or principal,
    and must not have a `result` that contradicts the outcome. Queues without a requirement store an attestation that they cannot read as
    a Statement, and report it in `attestation_faults`.

    **File leases.** A client acquires exclusive leases on paths before it changes the files. The change is *integrated*
    (recorded) only if the client still holds every lease that the change relies on. The same call can enqueue a job to validate the change.

    **Formats.** Every operation supports `application/json` and `application/x-protobuf`, with the same messages. `Content-Type` selects
    the request format. `Accept` selects the response format, which defaults to the request format and then to JSON. Protobuf field numbers
    are pinned here (`x-protobuf-index`) and are never changed or reused. `agwp.proto` is generated from this document and served at
    `/agwp.proto`. A UTF-8 byte order mark before a JSON body is ignored.

    **Compatibility.** Clients ignore unknown response fields in both formats. Enums that only the server sends
    (`x-extensible-enum`) may gain values, and clients preserve unknown values. Responses omit optional fields that have no value and never
    set them to null. In a request, null is the same as omitting the field.

    **Parameters.** Repeating one of an operation's query parameters returns `invalid_argument`.

    **Unknown input.** The server rejects an unknown JSON field or query parameter with `invalid_argument`, unless the request header
    `Agwp-Contract` declares a newer contract version than the server's, such as `2.1.0`; a suffix is not compared. The server then ignores
    the input, as it ignores unknown Protobuf fields, and names it in the response header `Agwp-Ignored-Fields`. changeJobs ignores nothing.

    **Time.** Leases, delays and ordering use only the database clock. Timestamps are RFC 3339 in UTC with milliseconds in JSON, and
    `google.protobuf.Timestamp` in Protobuf. Durations are integer seconds in fields named `*_seconds`. A time in a request
    may have a space instead of `T` and an offset such as `+0200`.

    **Errors.** An error is a `Problem` (RFC 9457, `application/problem+json`), or an `Error` message if the response format is Protobuf.
    Branch on `code`, and on `reason` when it is present. A request that cannot be parsed (a body over 4 MiB, excessive
    nesting, duplicate JSON keys, bytes after the JSON value, invalid UTF-8) is rejected as a whole and changes nothing. Each operation
    lists the statuses of its `x-error-codes`. Its `default` response covers the errors that any call can return, such as 429 and 503.

    **Authentication.** A server that requires credentials accepts `Authorization: Bearer <token>`, and the token alone
    determines the principal. A credential has scopes: `enqueue`, `work`, `read` and `operate`. Each operation lists its required scope in
    `x-scopes`. A credential can be restricted to specific queues. A call that names another queue then returns `permission_denied`, and
    jobs in other queues appear not to exist. A server without authentication treats every caller as the principal `local`. By default
    it returns `permission_denied` for a request that is forwarded or whose `Host` is not local. Every server returns `permission_denied` for
    a foreign `Origin` that it does not allow. A server can
    rate-limit requests per principal and invalid credentials per address. Requests over a limit return `resource_exhausted` with
    `Retry-After`.

    **Request ID.** Every response carries `X-Request-Id`, which identifies the request in the server log. The server echoes the caller's
    value if it is 1 to 128 characters of `A-Z a-z 0-9 . _ : -`, and otherwise generates one.

    **Version.** The response header `Agwp-Version` has the server's version. If the header is absent, read `version` from `GET /`.

    **Limits.** A request body is limited to 4 MiB, an attestation to 1 MiB, and free-text fields to 4,096 characters. `payload` and
    `result` are each limited to 256 KiB of UTF-8 JSON and 64 levels of nesting. Strings and object keys must not contain U+0000 or an
    unpaired surrogate.
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0
  contact:
    name: AGWP maintainers
    url: https://agwp.dev
servers:
  - url: http://127.0.0.1:8080
    description: A local server with the default settings.
  - url: /
    description: The server that served this document.
tags:
  - name: Jobs
    description: Enqueue, claim, finish and search jobs.
  - name: Queues
    description: Inspect and configure queues.
  - name: Contracts
    description: The schemas of the payloads and results of a queue.
  - name: Logs
    description: The output of each attempt of a job.
  - name: Steps
    description: The saved progress, the children, the sleeps and the signals of a job.
  - name: Artifacts
    description: The files that a job produces, for people and for dependent jobs.
  - name: ReusableResults
    description: Signed passes that a gate can reuse for the same inputs.
  - name: Gates
    description: The checks of a commit, and whether the commit may ship.
  - name: Workers
    description: The workers that have recently contacted any replica.
  - name: JobChanges
    description: Bulk operations on jobs.
  - name: Schedules
    description: Cron schedules that enqueue jobs.
  - name: Events
    description: Live events by long poll or Server-Sent Events.
  - name: Webhooks
    description: Event delivery to HTTP endpoints.
  - name: Audit
    description: The tamper-evident log of all changes.
  - name: Leases
    description: Exclusive leases on the files and directories of a repository.
  - name: Integrations
    description: Changes recorded under valid file leases.
  - name: Access
    description: What the caller's credential allows.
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
      x-repeat: {with: unique_key, or: request_id}
      summary: Enqueue a job
      description: |
        Stores a job, which becomes claimable at its `run_at`. A queue is created by its first job, or when updateQueue configures it.

        `request_id` makes the call idempotent for 24 hours. `unique_key` deduplicates only while a job is unfinished: if
        such a job has the same queue and key, the call returns it, regardless of the other fields except `type`. Both return status
        200 and store no job.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `enqueue` scope or access to a queue in the request.
        invalid_argument: |
          A field is missing, malformed or out of range; `errors` identifies the field.
          Also returned with `contract_violation` if the job does not fit the queue's contract.
        payload_too_large: The payload exceeds 256 KiB, or the body exceeds 4 MiB.
        already_exists: |
          A `request_id` was used for another job within 24 hours, or its job has been deleted, with the reason `removed`. Or an
          unfinished job of another `type` has the `unique_key`.
        failed_precondition: |
          A `sequence_version` is outdated, with the reason `superseded`, or a job would cancel more than 100 others.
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
          description: The job of this `request_id`, or the existing unfinished job with this `unique_key`.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'
    get:
      operationId: listJobs
      tags: [Jobs]
      x-scopes: [read]
      summary: List jobs, newest first
      description: |
        Returns one page of jobs, newest first. Follow `next_page_token` until it is absent; new jobs do not shift the pages. A credential
        restricted to specific queues must set `queue` to one of them.

        A job must match all filters. `queue` with `state`, `labels` and the time filters use indexes. So do `worker`, `outcome`,
        `error_reason` and a `text` of at least 3 characters, if the operator has enabled those indexes. Each page scans at most 10,000 jobs
        from the most selective index and applies the other filters to them, so a page can be short or empty and still have a
        `next_page_token`. For a credential restricted to specific queues, `text` is applied without an index.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope or access to a queue in the request.
        invalid_argument: A parameter is malformed or out of range, or the page token was not issued by this operation.
      parameters:
        - name: queue
          in: query
          description: 'Only jobs in this queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. An unknown queue has no jobs.'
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
          description: |
            The maximum number of jobs per page, 1 to 1000. Pages are shorter if payloads, results or other strings are large.
            Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: MTA0
        - name: labels
          in: query
          description: |
            Only jobs with all of these labels: a comma-separated list of up to 16, 1 to 2063 characters in total. See EnqueueJobRequest for
            the label format.
          x-since: 1.7.0
          schema:
            type: string
            minLength: 1
            maxLength: 2063
            pattern: '^[^,\x22\x5c\x00-\x1f\x7f-\x9f]+(,[^,\x22\x5c\x00-\x1f\x7f-\x9f]+){0,15}$'
          example: commit=9f86d08,nightly
        - name: worker
          in: query
          description: |
            Only jobs whose `claimed_by` has this worker label, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`. Jobs that have since been
            requeued or cancelled do not match.
          x-since: 1.7.0
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:/@-]+$'
          example: runner-1
        - name: outcome
          in: query
          description: Only jobs completed with this outcome, `passed` or `failed`.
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
          description: |
            Only jobs whose summary or last error contains this string, 1 to 256 characters. Matching is case-insensitive for ASCII letters.
          x-since: 1.7.0
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: timed out
        - name: created_after
          in: query
          description: Only jobs enqueued at this time or later.
          x-since: 1.7.0
          schema:
            type: string
            format: date-time
          example: '2026-12-01T00:00:00Z'
        - name: created_before
          in: query
          description: Only jobs enqueued before this time.
          x-since: 1.7.0
          schema:
            type: string
            format: date-time
          example: '2026-12-02T00:00:00Z'
        - name: name
          in: query
          description: |
            Only jobs with this `name`, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          example: unit
        - name: unique_key
          in: query
          description: |
            Only jobs with this `unique_key`, 1 to 256 characters.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: order-42
        - name: concurrency_key
          in: query
          description: |
            Only jobs with this `concurrency_key`, 1 to 256 characters.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: order-42
        - name: sequence_key
          in: query
          description: |
            Only jobs with this `sequence_key`, 1 to 256 characters.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: order-42
        - name: id_suffix
          in: query
          description: |
            Only jobs whose `job_id` ends with this string, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 64
            pattern: '^[A-Za-z0-9_-]+$'
          example: 8f1d3c55
        - name: parent_id
          in: query
          description: |
            Only jobs that the steps of this job enqueued: a `job_id` of 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 64
            pattern: '^[A-Za-z0-9_-]+$'
          example: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        - name: name_contains
          in: query
          description: |
            Only jobs whose `name` contains this string in any letter case, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          example: unit
        - name: rerun_of
          in: query
          description: |
            Only the copies that rerunJob made of this job: a `job_id` of 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 64
            pattern: '^[A-Za-z0-9_-]+$'
          example: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        - name: is_rerun
          in: query
          description: If true, only copies that rerunJob made. If false, only other jobs.
          x-since: 1.10.0
          schema:
            type: boolean
          example: true
        - name: type
          in: query
          description: 'Only jobs of this `type`, 1 to 256 characters of `A-Z a-z 0-9 . _ : -`.'
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 256
            pattern: '^[A-Za-z0-9._:-]+$'
          example: mail.welcome
        - name: halts_sequence
          in: query
          description: If true, only dead or failed jobs that halt their sequence. If false, only other jobs.
          x-since: 2.0.0
          schema:
            type: boolean
          example: true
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/batch:
    post:
      operationId: enqueueJobs
      tags: [Jobs]
      x-scopes: [enqueue]
      x-repeat: {with: jobs.unique_key, or: jobs.request_id}
      summary: Enqueue up to 1,000 jobs atomically
      description: |
        Stores all of the jobs in one transaction, or none. Returns one job per entry, in request order. `unique_key` works as in enqueueJob
        and also deduplicates within the batch. Use `name` and `after` to define a dependency graph. The jobs can be in any order, with at
        most 10,000 `after` entries in total. Jobs with one `sequence_key` join their sequence in request order. To make the
        call idempotent, give every job a `request_id`.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `enqueue` scope or access to a queue in the request.
        invalid_argument: |
          A job has a malformed field; `errors` identifies it, for example `jobs[3].queue`. Nothing was stored.
          Also returned with `contract_violation` if a job does not fit the queue's contract.
        payload_too_large: A payload exceeds 256 KiB, or the body exceeds 4 MiB. Nothing was stored.
        already_exists: |
          A `request_id` was used for another job within 24 hours, or its job has been deleted, with the reason `removed`. Or an
          unfinished job of another `type` has the `unique_key`.
        failed_precondition: |
          A `sequence_version` is outdated, with the reason `superseded`, or a job would cancel more than 100 others.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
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
        Claims up to `max_jobs` jobs from the specified queues, by highest `priority` and then oldest `run_at`. A job is claimable if it is
        queued and its `run_at` has passed, or if it is claimed and its lease has expired. A claim sets the holder, starts a lease and
        increments `attempts`, which is the claim's fencing token. A job has only one current claim, however many servers share the
        database.

        With `wait_seconds`, the call long-polls for a job and returns an empty list if none arrives. Set the client timeout higher than
        `wait_seconds`. Paused and unknown queues return no jobs.

        `request_id` makes the call idempotent. A retry by the same holder with the same ID returns the same jobs, unchanged, while they are
        still held.

        `fencing_enforced` in the response declares that the server checks fencing tokens.
      x-long-poll: wait_seconds
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope or access to a queue in the request.
        invalid_argument: A field is missing, malformed or out of range; `errors` identifies the field.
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
          description: The claimed jobs, or an empty list if none was claimable within `wait_seconds`.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/heartbeat:
    post:
      operationId: heartbeatJobs
      tags: [Jobs]
      x-scopes: [work]
      x-since: 1.3.0
      x-repeat: {always: true}
      summary: Extend the leases of up to 100 claims
      description: |
        Applies or rejects each heartbeat independently, as heartbeatJob does. Returns one result per entry, in request order. A rejected
        entry changes nothing and does not affect the others. If any entry is malformed, or two entries name the same job, the whole batch
        is rejected.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: |
          An entry has a missing, malformed or out-of-range field, or two entries name the same job; `errors` identifies the field, for
          example `heartbeats[3].heartbeat.worker`. Nothing was applied.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/complete:
    post:
      operationId: completeJobs
      tags: [Jobs]
      x-scopes: [work]
      x-since: 1.3.0
      x-repeat: {with: completions.completion.fencing_token}
      summary: Complete up to 1000 jobs
      description: |
        Applies or rejects each completion independently, as completeJob does. Returns one result per entry, in request order. A rejected
        entry changes nothing and does not affect the others. If any entry is malformed, or two entries name the same job, the whole batch
        is rejected. The whole batch is also rejected if an attestation that a queue requires does not match its media type, or names
        another job or principal. A completion with a `fencing_token` is idempotent.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope or access to a queue in the request.
        invalid_argument: |
          An entry has a missing, malformed or out-of-range field, or two entries name the same job; `errors` identifies the field, for
          example `completions[3].completion.outcome`. Nothing was applied.
        payload_too_large: A result exceeds 256 KiB, an attestation exceeds 1 MiB, or the body exceeds 4 MiB. Nothing was applied.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/fail:
    post:
      operationId: failJobs
      tags: [Jobs]
      x-scopes: [work]
      x-since: 1.3.0
      x-repeat: {never: true}
      summary: Fail up to 1000 attempts
      description: |
        Applies or rejects each failure independently, as failJob does. Returns one result per entry, in request order. A rejected entry
        changes nothing and does not affect the others. If any entry is malformed, or two entries name the same job, the whole batch is
        rejected.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope or access to a queue in the request.
        invalid_argument: |
          An entry has a missing, malformed or out-of-range field, or two entries name the same job; `errors` identifies the field, for
          example `failures[3].failure.worker`. Nothing was applied.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}:
    get:
      operationId: getJob
      tags: [Jobs]
      x-scopes: [read]
      summary: Get a job
      description: |
        Returns the job. With `wait_seconds`, the call long-polls until the job finishes or the time is up, and returns the job in either
        case. Set the client timeout higher than `wait_seconds`.
      x-long-poll: wait_seconds
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: The `job_id` in the path is malformed, or `wait_seconds` is out of range.
        not_found: No job has this ID.
        resource_exhausted: 10,000 calls are already waiting for jobs.
      parameters:
        - $ref: '#/components/parameters/JobId'
        - name: wait_seconds
          in: query
          description: Seconds to wait for the job to finish, 0 to 60. Defaults to 0, which does not wait.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/heartbeat:
    post:
      operationId: heartbeatJob
      tags: [Jobs]
      x-scopes: [work]
      x-repeat: {always: true}
      x-of-holder: true
      summary: Extend the lease of a claim
      description: |
        Restarts the claim's lease from the moment the call is applied, and stores the job's progress. The holder can still extend an
        expired lease if no other worker has claimed the job. There are two exceptions, in which the claim ends as soon as its lease
        expires: on the last attempt, and when the job or its queue sets `retry_delay_seconds`. If the job has a `timeout_seconds`, the
        lease never extends past the attempt's deadline, and the claim ends there.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: A field is missing, malformed or out of range; `errors` identifies the field.
        not_found: The job does not exist, or the caller does not currently hold it. Stop working on the job.
        failed_precondition: The server or the queue requires a `fencing_token`, and the call has none.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/complete:
    post:
      operationId: completeJob
      tags: [Jobs]
      x-scopes: [work]
      x-repeat: {with: fencing_token}
      x-of-holder: true
      summary: Complete a job with an outcome
      description: |
        Marks the job `succeeded`, which means that the validation ran to completion. `outcome` records whether it passed or failed. The
        attestation is stored in the same transaction, so a rejected completion stores nothing. Every queue rejects an in-toto Statement
        that names another subject, job, attempt or principal, or whose predicate has the `result` `FAILED` for the outcome `passed`, or
        `PASSED` for `failed` (`attestation_mismatch`). An attestation that does not match its media type is rejected if the queue
        requires attestations, and is otherwise stored and reported in `attestation_faults`.

        `fencing_token` makes the call idempotent. Retrying an accepted completion with the same worker, token, outcome and
        attestation returns the stored job and changes nothing.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope or access to a queue in the request.
        invalid_argument: |
          A field is missing, malformed or out of range; `errors` identifies the field.
          Also returned with `contract_violation` if the result does not fit the queue's contract.
        not_found: No job has this ID.
        failed_precondition: |
          The caller does not currently hold the job, the job has finished, a `fencing_token` that the server or the queue requires is
          missing, or the call lacks the kind of attestation that the queue requires. Nothing was stored.
        payload_too_large: The result exceeds 256 KiB, the attestation exceeds 1 MiB, or the body exceeds 4 MiB.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/fail:
    post:
      operationId: failJob
      tags: [Jobs]
      x-scopes: [work]
      x-repeat: {never: true}
      x-of-holder: true
      summary: Fail the current attempt
      description: |
        Ends the attempt without an outcome. The job is requeued with `run_at` set to now plus `retry_delay_seconds`, or plus an exponential
        backoff with jitter if that field is omitted. The job becomes `dead` if `terminal` is true or `max_attempts` is exhausted.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope or access to a queue in the request.
        invalid_argument: A field is missing, malformed or out of range; `errors` identifies the field.
        not_found: The job does not exist, or the caller does not currently hold it.
        failed_precondition: The server or the queue requires a `fencing_token`, and the call has none.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/release:
    post:
      operationId: releaseJob
      tags: [Jobs]
      x-scopes: [work]
      x-repeat: {never: true}
      x-of-holder: true
      summary: Release a claim without using an attempt
      description: |
        Requeues the job, for example when a worker shuts down. With `delay_seconds`, the call postpones the job. The attempt
        does not count against `max_attempts`. `attempts` keeps its value, because it never decreases.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: A field is missing, malformed or out of range; `errors` identifies the field.
        not_found: The job does not exist, or the caller does not currently hold it.
        failed_precondition: The server or the queue requires a `fencing_token`, and the call has none.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/cancel:
    post:
      operationId: cancelJob
      tags: [Jobs]
      x-scopes: [operate]
      x-repeat: {always: true}
      summary: Cancel a job
      description: |
        Immediately marks a queued or claimed job `cancelled`. The holder's next call is rejected as a lost claim. The call is idempotent:
        cancelling a cancelled job returns the job unchanged. A claimed job keeps its `concurrency_key` until its worker stops or its lease
        expires, unless the queue's `keep_key_after_cancel` is false.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope.
        invalid_argument: The `job_id` in the path is malformed.
        not_found: No job has this ID.
        failed_precondition: The job is already `succeeded` or `dead`.
      parameters:
        - $ref: '#/components/parameters/JobId'
      responses:
        '200':
          $ref: '#/components/responses/Job'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/retry:
    post:
      operationId: retryJob
      tags: [Jobs]
      x-scopes: [operate]
      x-repeat: {never: true}
      summary: Retry a dead or cancelled job
      description: |
        Requeues the job immediately and allows at least one more attempt. If `max_attempts` is exhausted, it is increased by one.
        `attempts` is not reset. A job that halts its sequence keeps its place in it.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope.
        invalid_argument: The `job_id` in the path is malformed.
        not_found: No job has this ID.
        failed_precondition: |
          The job is not `dead` or `cancelled`. Also returned with `stale_base` if the job validates an integration whose paths
          have a conflicting change, made either between that integration and its `base`, or later from a `base` older than that
          integration. Integrate the change again.
          Also returned with `contract_violation` if the job does not fit the queue's contract.
        already_exists: Another unfinished job in this queue has the same `unique_key`.
      parameters:
        - $ref: '#/components/parameters/JobId'
      responses:
        '200':
          $ref: '#/components/responses/Job'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/rerun:
    post:
      operationId: rerunJob
      tags: [Jobs]
      x-scopes: [operate]
      x-since: 1.9.0
      x-repeat: {never: true}
      summary: Rerun a finished job
      description: |
        Enqueues a copy of a finished job and returns the copy, whose `rerun_of` names the original. The original and its attestation never
        change.

        Jobs that were blocked or cancelled because the original did not pass, directly or indirectly, keep their IDs and are queued again
        behind the copy. Jobs that a user cancelled stay cancelled. If the original halts its sequence, the copy takes its place in it.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope, or access to the queue of a job that would be queued again.
        invalid_argument: The `job_id` in the path is malformed.
        not_found: No job has this ID.
        failed_precondition: |
          The job has not finished. Also returned with `stale_base` if the job validates an integration whose paths have a conflicting
          change; see retryJob.
          Also returned with `contract_violation` if the job does not fit the queue's contract.
        already_exists: Another unfinished job in this queue has the same `unique_key`.
      parameters:
        - $ref: '#/components/parameters/JobId'
      responses:
        '201':
          description: The copy was stored.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/skip:
    post:
      operationId: skipJob
      tags: [Jobs]
      x-scopes: [operate]
      x-since: 2.0.0
      x-repeat: {never: true}
      summary: Let a sequence continue after a failed job
      description: |
        Ends the halt that a dead or failed job has caused, so that the later jobs of its `sequence_key` run without it. The job itself does
        not change, and retention may delete it afterwards.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope.
        invalid_argument: The `job_id` in the path is malformed.
        not_found: No job has this ID.
        failed_precondition: The job does not halt a sequence.
      parameters:
        - $ref: '#/components/parameters/JobId'
      responses:
        '200':
          $ref: '#/components/responses/Job'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/dependents:
    get:
      operationId: listDependents
      tags: [Jobs]
      x-scopes: [read]
      x-since: 1.9.0
      summary: List the jobs that depend on a job
      description: |
        Returns one page of the jobs that name this job in `after`, newest first. A parent that has waited for this job is included. A
        credential restricted to specific queues sees only the dependents in those queues.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: A parameter is malformed or out of range, or the page token was not issued by this operation.
        not_found: No job has this ID.
      parameters:
        - $ref: '#/components/parameters/JobId'
        - name: page_size
          in: query
          description: |
            The maximum number of jobs per page, 1 to 1000. Pages are shorter if payloads, results or other strings are large.
            Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: ZGVwZW5kZW50czoxMDQ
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/dependencies:
    get:
      operationId: listDependencies
      tags: [Jobs]
      x-scopes: [read]
      x-since: 1.10.0
      summary: List the jobs that a job waits for
      description: |
        Returns one page of the jobs in this job's `after` and of the children that it has waited for, newest first, with their results. A
        credential restricted to specific queues sees only the jobs in those queues.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: A parameter is malformed or out of range, or the page token was not issued by this operation.
        not_found: No job has this ID.
      parameters:
        - $ref: '#/components/parameters/JobId'
        - name: page_size
          in: query
          description: |
            The maximum number of jobs per page, 1 to 1000. Pages are shorter if payloads, results or other strings are large.
            Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: ZGVwZW5kZW5jaWVzOjEwNA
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/steps:
    post:
      operationId: saveStep
      tags: [Steps]
      x-scopes: [work]
      x-since: 1.10.0
      x-repeat: {always: true}
      x-of-holder: true
      summary: Save a step, enqueue its children and wait for them
      description: |
        Stores a named value with a held job, where later attempts can find it. The first call for a name also enqueues `jobs` as children of
        the job. With `wait`, the call releases the claim until those children have finished. These changes commit together, and are fenced like
        a heartbeat.

        The call is idempotent. If the step exists, the call enqueues nothing and returns the stored step; only a higher `revision` overwrites
        the value. A job can have 1,000 steps, 1 MiB of values and 25,000 children.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope, or the request has children and it lacks the `enqueue` scope or access to their queues.
        invalid_argument: |
          A field is missing, malformed or out of range, `wait` differs from that of the stored step, or a child's sequence rejects the child.
          Also returned with `contract_violation` if a child does not fit the queue's contract.
        not_found: The job does not exist, or the caller does not currently hold it.
        payload_too_large: The value exceeds 64 KiB, a payload exceeds 256 KiB, or the job would exceed a limit on its steps.
      parameters:
        - $ref: '#/components/parameters/JobId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SaveStepRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/SaveStepRequest'
      responses:
        '200':
          description: The stored step.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SaveStepResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/SaveStepResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'
    get:
      operationId: listJobSteps
      tags: [Steps]
      x-scopes: [read]
      x-since: 1.10.0
      summary: List the steps of a job
      description: Returns one page of a job's steps, in the order in which they were first saved.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: A parameter is malformed or out of range, or the page token was not issued by this operation.
        not_found: No job has this ID.
      parameters:
        - $ref: '#/components/parameters/JobId'
        - name: page_size
          in: query
          description: The maximum number of steps per page, 1 to 1000. Pages are shorter if values are large. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: c3RlcHM6NTA
      responses:
        '200':
          description: A page of steps.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListJobStepsResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ListJobStepsResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/steps/find:
    post:
      operationId: findStep
      tags: [Steps]
      x-scopes: [work]
      x-since: 1.10.0
      x-repeat: {always: true}
      x-of-holder: true
      summary: Read a step of a held job, with its children
      description: |
        Returns the step with this name, if it exists, and one page of its children with their results. The call changes nothing, and is fenced
        like a heartbeat. The holder needs no access to the queues of the children. An existing job that a child's `unique_key` matched is omitted.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: |
          A field is missing, malformed or out of range, or the page token was not issued by this operation. Also returned with the reason
          `removed` if a child has been deleted.
        not_found: The job does not exist, or the caller does not currently hold it.
      parameters:
        - $ref: '#/components/parameters/JobId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/FindStepRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/FindStepRequest'
      responses:
        '200':
          description: The step and a page of its children.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FindStepResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/FindStepResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/steps/wait:
    post:
      operationId: waitInStep
      tags: [Steps]
      x-scopes: [work]
      x-since: 2.0.0
      x-repeat: {always: true}
      x-of-holder: true
      summary: Sleep, or wait for a signal
      description: |
        Saves a step with a wake time, and releases the claim until then without using an attempt. With `signal`, the job also wakes when
        signalJob sends it a signal of the step's name, and the wake time is the timeout. The call is fenced like a heartbeat.

        Only the first call for a name sets the wake time. A later call, as from a later attempt, returns the stored step, and releases the
        claim again if the wait has not ended. Once `signal` of a step is `received` or `timed_out`, it never changes.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: A field is missing, malformed or out of range, or the job has another kind of step with this name.
        not_found: The job does not exist, or the caller does not currently hold it.
        payload_too_large: The job already has 1,000 steps.
      parameters:
        - $ref: '#/components/parameters/JobId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/WaitInStepRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/WaitInStepRequest'
      responses:
        '200':
          description: The stored step.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
            Agwp-Ignored-Fields:
              $ref: '#/components/headers/Agwp-Ignored-Fields'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SaveStepResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/SaveStepResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'

  /v1/signals:
    post:
      operationId: signalJob
      tags: [Steps]
      x-scopes: [enqueue]
      x-since: 2.0.0
      x-repeat: {with: request_id}
      summary: Send a signal to a job
      description: |
        Stores a named value with an unfinished job, and wakes the job if it waits for that name. A signal that arrives before the job waits
        is kept. Specify the job by `job_id`, or by `queue` and `unique_key`.

        A job receives each name once. Sending the same name and value again returns the stored signal. A job can have 100 signals, with
        1 MiB of values.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `enqueue` scope or access to `queue`.
        invalid_argument: A field is missing, malformed or out of range, or the job has a step of this name that is not a wait for a signal.
        not_found: The job does not exist, or no unfinished job of the queue has the unique key.
        already_exists: The job has a signal of this name with another value, or `request_id` was used for another signal.
        failed_precondition: The job has finished (`job_ended` or `job_cancelled`), or its wait for this signal has timed out (`signal_timed_out`).
        payload_too_large: The value exceeds 64 KiB, or the job would exceed a limit on its signals.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SignalJobRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/SignalJobRequest'
      responses:
        '200':
          description: The stored signal, which an earlier call may have sent.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
            Agwp-Ignored-Fields:
              $ref: '#/components/headers/Agwp-Ignored-Fields'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Signal'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/Signal'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/log:
    post:
      operationId: appendJobLog
      tags: [Logs]
      x-scopes: [work]
      x-since: 1.9.0
      x-repeat: {always: true}
      x-of-holder: true
      summary: Append to the log of the current attempt
      description: |
        Stores bytes in the log of the caller's attempt. The call is fenced like a heartbeat, so a stale worker cannot write into its
        successor's log. It does not extend the lease.

        `offset` makes the call idempotent: bytes before the current end of the log are ignored. An offset beyond the end leaves a gap, so a
        worker can skip output that it cannot upload in time. The server keeps 10 MiB per attempt by default. Beyond that it keeps the start
        and the end, with a gap between them.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: A field is missing, malformed or out of range; `errors` identifies the field.
        not_found: The job does not exist, or the caller does not currently hold it.
        failed_precondition: The server or the queue requires a `fencing_token`, and the call has none.
        payload_too_large: The data exceeds 1 MiB, or the body exceeds 4 MiB.
      parameters:
        - $ref: '#/components/parameters/JobId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AppendJobLogRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/AppendJobLogRequest'
      responses:
        '200':
          description: The bytes are stored.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AppendJobLogResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/AppendJobLogResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'
    get:
      operationId: getJobLog
      tags: [Logs]
      x-scopes: [read]
      x-since: 1.9.0
      x-long-poll: wait_seconds
      summary: Get the log of an attempt
      description: |
        Returns up to 1 MiB of an attempt's log from `offset`, without crossing a gap. To continue, pass the response's `attempt` and
        `next_offset` until `complete` is true. With `wait_seconds`, the call long-polls until there are more bytes or the attempt has
        ended. An attempt without output has an empty log.

        With `Accept: text/plain`, the response is the stored bytes from `offset` to the current end, with a line that marks each gap.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: The `job_id` in the path or a parameter is malformed or out of range.
        not_found: No job has this ID, or the job has no such attempt.
        resource_exhausted: 10,000 calls are already waiting for logs.
      parameters:
        - $ref: '#/components/parameters/JobId'
        - name: attempt
          in: query
          description: The attempt's fencing token, 1 to 4294967295. If omitted, the latest attempt is returned.
          schema:
            type: integer
            format: int64
            minimum: 1
            maximum: 4294967295
          example: 1
        - name: offset
          in: query
          description: How many bytes of output to skip, 0 to 9007199254740991. Defaults to 0.
          x-server-default: 0
          schema:
            type: integer
            format: int64
            minimum: 0
            maximum: 9007199254740991
          example: 4096
        - name: wait_seconds
          in: query
          description: Seconds to wait for more output, 0 to 60. Defaults to 0, which does not wait.
          x-server-default: 0
          schema:
            type: integer
            format: int32
            minimum: 0
            maximum: 60
          example: 20
      responses:
        '200':
          description: A part of the log.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/JobLog'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/JobLog'
            text/plain:
              schema:
                type: string
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/artifacts:
    post:
      operationId: appendJobArtifact
      tags: [Artifacts]
      x-scopes: [work]
      x-since: 1.10.0
      x-repeat: {always: true}
      x-of-holder: true
      summary: Upload part of an artifact
      description: |
        Stores bytes of a file that the caller's attempt has produced. The call is fenced like a heartbeat, so a stale worker cannot add to
        or replace its successor's files. It does not extend the lease.

        Send a file's chunks in order, one at a time. The chunk with `digest` finishes the file, which then never changes. `offset` makes
        the call idempotent: bytes before the current end of the file are ignored. If the digest contradicts the content, the chunk is
        rejected and the file stays unfinished.

        By default, an attempt can store 256 MiB in 1,000 files. The first upload of an attempt deletes the files of earlier attempts.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: A field is invalid, the chunk would leave a gap, or the chunk contradicts the size or digest of the file.
        not_found: The job does not exist, or the caller does not currently hold it.
        payload_too_large: The data exceeds 1 MiB, or the attempt would exceed its limit of bytes or files.
      parameters:
        - $ref: '#/components/parameters/JobId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AppendJobArtifactRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/AppendJobArtifactRequest'
      responses:
        '200':
          description: The bytes are stored.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AppendJobArtifactResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/AppendJobArtifactResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'
    get:
      operationId: listJobArtifacts
      tags: [Artifacts]
      x-scopes: [read]
      x-since: 1.10.0
      summary: List the artifacts of a job
      description: Returns one page of the finished files of the job's latest attempt, sorted by name.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: A parameter is malformed or out of range, or the page token was not issued by this operation.
        not_found: No job has this ID.
      parameters:
        - $ref: '#/components/parameters/JobId'
        - name: page_size
          in: query
          description: The maximum number of artifacts per page, 1 to 1000. Defaults to 1000.
          x-server-default: 1000
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 4096 characters. Omit it to get the first page.
          schema:
            type: string
            minLength: 1
            maxLength: 4096
          example: YXJ0aWZhY3RzOmRpc3Qvc2hvcA
      responses:
        '200':
          description: A page of artifacts.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListJobArtifactsResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ListJobArtifactsResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/artifacts/content:
    get:
      operationId: getJobArtifact
      tags: [Artifacts]
      x-scopes: [read]
      x-since: 1.10.0
      summary: Download part of an artifact
      description: |
        Returns up to 1 MiB of a finished file of the job's latest attempt. To continue, pass `next_offset` until it equals `size`. Then
        compare the SHA-256 of the bytes with the artifact's `digest`.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: The `job_id` in the path or a parameter is missing, malformed or out of range.
        not_found: No job has this ID, or the job has no such artifact.
      parameters:
        - $ref: '#/components/parameters/JobId'
        - name: name
          in: query
          required: true
          description: The artifact's name, 1 to 512 characters.
          schema:
            type: string
            minLength: 1
            maxLength: 512
          example: dist/shop
        - name: offset
          in: query
          description: How many bytes to skip, 0 to 1099511627776. Defaults to 0.
          x-server-default: 0
          schema:
            type: integer
            format: int64
            minimum: 0
            maximum: 1099511627776
          example: 1048576
      responses:
        '200':
          description: A part of the file.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ArtifactChunk'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ArtifactChunk'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/dependency-artifacts:
    post:
      operationId: listDependencyArtifacts
      tags: [Artifacts]
      x-scopes: [work]
      x-since: 1.10.0
      x-repeat: {always: true}
      x-of-holder: true
      summary: List the artifacts of a held job's dependencies
      description: |
        Returns up to 1,000 artifacts of the passed jobs in `after` and the passed children that the job has waited for, sorted by job ID and name.
        The call changes nothing, and is fenced like a heartbeat. The holder needs no access to the queues of the dependencies, because the job's
        producer had that access.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: A field is missing, malformed or out of range, or the page token was not issued by this operation.
        not_found: The job does not exist, or the caller does not currently hold it.
      parameters:
        - $ref: '#/components/parameters/JobId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ListDependencyArtifactsRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/ListDependencyArtifactsRequest'
      responses:
        '200':
          description: A page of artifacts.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DependencyArtifacts'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/DependencyArtifacts'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/dependency-artifacts/content:
    post:
      operationId: getDependencyArtifact
      tags: [Artifacts]
      x-scopes: [work]
      x-since: 1.10.0
      x-repeat: {always: true}
      x-of-holder: true
      summary: Download part of a dependency's artifact
      description: Like getJobArtifact, for a file that listDependencyArtifacts returns. The call changes nothing, and is fenced like a heartbeat.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: A field is missing, malformed or out of range, or no passed dependency has this artifact.
        not_found: The job does not exist, or the caller does not currently hold it.
      parameters:
        - $ref: '#/components/parameters/JobId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/GetDependencyArtifactRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/GetDependencyArtifactRequest'
      responses:
        '200':
          description: A part of the file.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ArtifactChunk'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ArtifactChunk'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/jobs/{job_id}/attestation:
    get:
      operationId: getAttestation
      tags: [Jobs]
      x-scopes: [read]
      summary: Get the attestation of a job
      description: |
        Returns the attestation of the accepted completion, byte for byte, with its original media type. Its SHA-256 is the job's
        `attestation_digest`. An attestation can have a longer or shorter retention period than its job.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: The `job_id` in the path is malformed.
        not_found: The job does not exist or has no attestation, or retention has deleted the attestation.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/reusable-results/find:
    post:
      operationId: findReusableResults
      tags: [ReusableResults]
      x-scopes: [read]
      x-since: 1.10.0
      x-repeat: {always: true}
      summary: Find passed jobs with the same inputs
      description: |
        Returns the most recently finished matching job for each query, and nothing for a query without a match. The call changes nothing.

        A job matches if it is in the queue, has the outcome `passed`, finished within `max_age_seconds` by the database clock, and still
        has its attestation. Its statement must have the `input_digest` and the result `PASSED`, name the sandbox `bubblewrap` or
        `container`, and list only artifacts that are stored. The server must have verified the signature, with a key that has not been
        revoked since. A signed failure with the same queue and `input_digest` ends the reuse of all earlier jobs. A job that was
        completed without a record for reuse never matches.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope or access to a queue.
        invalid_argument: A field is missing, malformed or out of range; `errors` identifies the field.
        payload_too_large: The matching jobs exceed 16 MiB; send fewer queries.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/FindReusableResultsRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/FindReusableResultsRequest'
      responses:
        '200':
          description: The jobs that match.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FindReusableResultsResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/FindReusableResultsResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'

  /v1/gates:
    post:
      operationId: createGate
      tags: [Gates]
      x-scopes: [enqueue]
      x-since: 1.10.0
      x-repeat: {always: true}
      summary: Create a gate, or replace its checks
      description: |
        Stores which checks decide a commit. The call enqueues nothing. A job runs a check if it has the label `gate=` followed by the
        `gate_id`, the `subject` `gitCommit:` followed by the commit, and the check's `name`, `queue`, `payload` and `subject_digest`. The
        newest such job counts.

        The call is idempotent. Another call with the same ID and commit replaces the checks, and those of `repository`, `branch`,
        `subject_line` and `author` that it has.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `enqueue` scope, or access to a queue of the new or the stored checks.
        invalid_argument: A field is invalid, two checks have the same name, `after` names no earlier check, or a reused job has no `input_digest`.
        already_exists: A gate for another commit has this ID.
        payload_too_large: A payload exceeds 256 KiB, or the body exceeds 4 MiB.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CreateGateRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/CreateGateRequest'
      responses:
        '200':
          description: The gate is stored.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CreateGateResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/CreateGateResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'
    get:
      operationId: listGates
      tags: [Gates]
      x-scopes: [read]
      x-since: 1.10.0
      summary: List gates
      description: |
        Returns one page of gates, newest first. A credential restricted to specific queues sees only the gates whose checks are all in those
        queues. A page can be short or empty even if more gates follow, so continue until `next_page_token` is absent.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: A parameter is malformed or out of range, or the page token was not issued by this operation.
      parameters:
        - name: commit
          in: query
          description: Only gates whose commit starts with these 4 to 64 lower-case hex digits.
          schema:
            type: string
            pattern: '^[0-9a-f]{4,64}$'
          example: 1f0c9a7e5b3d
        - name: repository
          in: query
          description: Only gates of this repository, 1 to 1024 characters.
          schema:
            type: string
            minLength: 1
            maxLength: 1024
          example: shop
        - name: branch
          in: query
          description: Only gates of this branch, 1 to 1024 characters.
          schema:
            type: string
            minLength: 1
            maxLength: 1024
          example: main
        - name: author
          in: query
          description: Only gates of this author, 1 to 1024 characters.
          schema:
            type: string
            minLength: 1
            maxLength: 1024
          example: release-bot
        - name: text
          in: query
          description: Only gates whose subject line contains this string in any letter case, 1 to 1024 characters.
          schema:
            type: string
            minLength: 1
            maxLength: 1024
          example: discount
        - name: page_size
          in: query
          description: The maximum number of gates per page, 1 to 100. Defaults to 20.
          x-server-default: 20
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 100
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: Z2F0ZXM6MTowMA
        - name: include_checks
          in: query
          description: Whether each gate has its `checks`. Defaults to false.
          x-server-default: false
          schema:
            type: boolean
          example: true
      responses:
        '200':
          description: A page of gates.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListGatesResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ListGatesResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/gates/{gate_id}:
    get:
      operationId: getGate
      tags: [Gates]
      x-scopes: [read]
      x-since: 1.10.0
      summary: Get a gate and its decision
      description: |
        Returns the state of each check, and the decision that `agwp gate` makes from the same jobs. If jobs have the labels of `agwp gate`
        but no gate was created, the oldest job of each name defines a check.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: The `gate_id` in the path is malformed.
        not_found: No gate has this ID, or the credential lacks access to one of its queues.
      parameters:
        - $ref: '#/components/parameters/GateId'
      responses:
        '200':
          description: The gate and its decision.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Gate'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/Gate'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/queues:
    get:
      operationId: listQueues
      tags: [Queues]
      x-scopes: [read]
      summary: List queues by name
      description: |
        Returns one page of queues with their depths, sorted by name. A credential restricted to specific queues sees only those queues.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: A parameter is malformed or out of range, or the page token was not issued by this operation.
      parameters:
        - name: page_size
          in: query
          description: The maximum number of queues per page, 1 to 1000. Defaults to 1000.
          x-server-default: 1000
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/queues/{queue}:
    get:
      operationId: getQueue
      tags: [Queues]
      x-scopes: [read]
      summary: Get a queue
      description: |
        Returns the queue, its job counts by state and the age of its oldest claimable job. The response also lists the workers
        that made calls without a fencing token.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope or access to a queue in the request.
        invalid_argument: The `queue` in the path is malformed.
        not_found: The queue does not exist.
      parameters:
        - $ref: '#/components/parameters/QueueName'
      responses:
        '200':
          $ref: '#/components/responses/Queue'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'
    patch:
      operationId: updateQueue
      tags: [Queues]
      x-scopes: [operate]
      x-repeat: {always: true}
      summary: Pause, resume or configure a queue
      description: |
        Atomically updates the specified settings and leaves the others unchanged. A paused queue accepts new jobs but allows no new claims;
        existing claims continue. Fencing and attestation requirements apply to all subsequent calls. Before you enable them, check
        `unfenced_calls` and `attestation_faults` to see which workers would be rejected. Setting a requirement creates the
        queue if it does not exist.

        A call that pauses the queue or sets a limit waits for in-flight claim requests, so that `depth` includes their jobs. It waits at
        most 3 seconds, and a claim request that takes longer may still receive jobs.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope or access to a queue in the request.
        invalid_argument: A field is malformed; `errors` identifies the field.
        not_found: The queue does not exist, and the request is empty or sets only `paused`.
        failed_precondition: The queue would have a `rate_limit_per_key` without being `fair`, or the index for `fair` cannot be built.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        default:
          $ref: '#/components/responses/Problem'

  /v1/queues/{queue}/contract:
    get:
      operationId: getQueueContract
      tags: [Contracts]
      x-scopes: []
      x-since: 2.0.0
      summary: Get a queue's contract
      description: |
        Returns the OpenAPI document that describes the queue's job types. Any scope allows this call, so that producers and workers can
        generate their types from the document.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential has no scope, or lacks access to the queue.
        invalid_argument: The `queue` in the path is malformed.
        not_found: The queue has no contract.
      parameters:
        - $ref: '#/components/parameters/QueueName'
      responses:
        '200':
          description: The current contract.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/QueueContract'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/QueueContract'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'
    post:
      operationId: setQueueContract
      tags: [Contracts]
      x-scopes: [operate]
      x-since: 2.0.0
      x-repeat: {always: true}
      summary: Set or replace a queue's contract
      description: |
        Stores the document as a new revision, and creates the queue if it does not exist. From then on, the server validates the payload
        of each job that enters the queue, and the result of each completion with the outcome `passed`. Setting the current document again
        changes nothing.

        The call first runs the check of checkQueueContract. It does not compare the document with the previous one:
        `agwp queues contract set` does that, and reports whom a change breaks.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope or access to the queue.
        invalid_argument: A field is malformed, or the document is not a valid contract; `errors` identifies the place.
        failed_precondition: |
          The current revision is not `expected_revision` (`stale_revision`), or an unfinished job or a schedule does not fit the document
          or could not be checked in time (`contract_violation`).
        payload_too_large: The document exceeds 256 KiB, or the body exceeds 4 MiB.
      parameters:
        - $ref: '#/components/parameters/QueueName'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SetQueueContractRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/SetQueueContractRequest'
      responses:
        '200':
          description: The stored contract.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
            Agwp-Ignored-Fields:
              $ref: '#/components/headers/Agwp-Ignored-Fields'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/QueueContract'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/QueueContract'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'

  /v1/queues/{queue}/contract/check:
    post:
      operationId: checkQueueContract
      tags: [Contracts]
      x-scopes: [read]
      x-since: 2.0.0
      x-repeat: {always: true}
      summary: Check a contract against a queue's jobs
      description: |
        Validates the document, and then the queue's schedules and its queued and claimed jobs against the document. Changes nothing. Jobs
        are checked from the oldest to the newest, for at most 5 seconds. Dead letters are exempt.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope or access to the queue.
        invalid_argument: A field is malformed, or the document is not a valid contract; `errors` identifies the place.
        payload_too_large: The document exceeds 256 KiB, or the body exceeds 4 MiB.
      parameters:
        - $ref: '#/components/parameters/QueueName'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CheckQueueContractRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/CheckQueueContractRequest'
      responses:
        '200':
          description: The jobs and schedules that do not fit the document.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
            Agwp-Ignored-Fields:
              $ref: '#/components/headers/Agwp-Ignored-Fields'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ContractCheck'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ContractCheck'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'

  /v1/queues/{queue}/contract/remove:
    post:
      operationId: removeQueueContract
      tags: [Contracts]
      x-scopes: [operate]
      x-since: 2.0.0
      x-repeat: {never: true}
      summary: Remove a queue's contract
      description: Stops validating the queue's payloads and results, and returns the contract that was removed.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope or access to the queue.
        invalid_argument: The `queue` in the path is malformed.
        not_found: The queue has no contract.
      parameters:
        - $ref: '#/components/parameters/QueueName'
      responses:
        '200':
          description: The contract that was removed.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/QueueContract'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/QueueContract'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/queue-history:
    get:
      operationId: getQueueHistory
      tags: [Queues]
      x-scopes: [read]
      x-since: 1.9.0
      summary: Get the recent throughput, backlog and job duration of queues
      description: |
        Returns statistics for the last hour, day or week, summed over all replicas. They are meant for charts: they can be 10 seconds old,
        and they omit the last 2 seconds of a server that stopped. Retention does not change them.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope or access to a queue in the request.
        invalid_argument: A parameter is missing, malformed or out of range.
      parameters:
        - name: queues
          in: query
          required: true
          description: |
            A comma-separated list of up to 32 queue names, 1 to 4127 characters in total. An unknown queue has no statistics.
          schema:
            type: string
            minLength: 1
            maxLength: 4127
            pattern: '^[A-Za-z0-9._:-]+(,[A-Za-z0-9._:-]+){0,31}$'
          example: validate,release
        - name: period
          in: query
          description: |
            `hour` for intervals of 1 minute, `day` for 30 minutes, or `week` for 3 hours. Defaults to hour.
          x-server-default: hour
          schema:
            type: string
            x-extensible-enum: [hour, day, week]
          example: day
      responses:
        '200':
          description: The statistics of the requested queues.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/QueueHistory'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/QueueHistory'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/workers:
    get:
      operationId: listWorkers
      tags: [Workers]
      x-scopes: [read]
      x-since: 1.9.0
      summary: List recently seen workers
      description: |
        Returns one page of the workers that have contacted any replica in the last 10 minutes or that hold a claim, sorted by holder name.
        Idle workers are included. A credential restricted to specific queues sees only the workers of those queues.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope or access to the queue.
        invalid_argument: A parameter is malformed or out of range, or the page token was not issued by this operation.
      parameters:
        - name: queue
          in: query
          description: |
            Only workers that claim from this queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          example: validate
        - name: page_size
          in: query
          description: The maximum number of workers per page, 1 to 1000. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 1024 characters. Omit it to get the first page.
          schema:
            type: string
            minLength: 1
            maxLength: 1024
          example: d29ya2Vyczpsb2NhbHx3MQ
      responses:
        '200':
          description: A page of workers.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListWorkersResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ListWorkersResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/workers/toolchain:
    post:
      operationId: reportToolchain
      tags: [Workers]
      x-scopes: [work]
      x-since: 2.0.0
      x-repeat: {always: true}
      summary: Report the toolchain of a worker
      description: |
        Records the fingerprint of the tools that a worker runs checks with, and replaces the worker's earlier report for these queues.
        A worker reports before its first claim, when its tools change, and again before `ttl_seconds` have passed. `listWorkers` returns
        a queue's fingerprints, and `agwp gate` reuses only the results that were signed with one of them.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope or access to a queue.
        invalid_argument: A field is missing, malformed or out of range; `errors` identifies the field.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ReportToolchainRequest'
          application/x-protobuf:
            schema:
              $ref: '#/components/schemas/ReportToolchainRequest'
      responses:
        '200':
          description: The report is stored.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReportToolchainResponse'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/ReportToolchainResponse'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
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
        Counts the jobs that listJobs would return, grouped by `group_by`. Each page scans about 10,000 jobs, newest first, or fewer if the
        jobs have more than 10,000 distinct labels. Follow `next_page_token` and sum the pages to get totals. To count a whole queue by
        state in one call, use getQueue.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope or access to a queue in the request.
        invalid_argument: A parameter is malformed or out of range, or the page token was not issued by this operation.
      parameters:
        - name: group_by
          in: query
          description: |
            The field to group by: `state`, `queue`, `outcome`, `error_reason`, `worker`, `label` or `type`. With `label`, a
            job counts once for each of its labels. Defaults to state.
          x-server-default: state
          schema:
            type: string
            x-extensible-enum: [state, queue, outcome, error_reason, worker, label, type]
          example: error_reason
        - name: queue
          in: query
          description: 'Only jobs in this queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. An unknown queue has no jobs.'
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
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: Y291bnRzOjEwNA
        - name: labels
          in: query
          description: |
            Only jobs with all of these labels: a comma-separated list of up to 16, 1 to 2063 characters in total. See EnqueueJobRequest for
            the label format.
          schema:
            type: string
            minLength: 1
            maxLength: 2063
            pattern: '^[^,\x22\x5c\x00-\x1f\x7f-\x9f]+(,[^,\x22\x5c\x00-\x1f\x7f-\x9f]+){0,15}$'
          example: commit=9f86d08,nightly
        - name: worker
          in: query
          description: |
            Only jobs whose `claimed_by` has this worker label, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`. Jobs that have since been
            requeued or cancelled do not match.
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:/@-]+$'
          example: runner-1
        - name: outcome
          in: query
          description: Only jobs completed with this outcome, `passed` or `failed`.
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
          description: |
            Only jobs whose summary or last error contains this string, 1 to 256 characters. Matching is case-insensitive for ASCII letters.
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: timed out
        - name: created_after
          in: query
          description: Only jobs enqueued at this time or later.
          schema:
            type: string
            format: date-time
          example: '2026-12-01T00:00:00Z'
        - name: created_before
          in: query
          description: Only jobs enqueued before this time.
          schema:
            type: string
            format: date-time
          example: '2026-12-02T00:00:00Z'
        - name: name
          in: query
          description: |
            Only jobs with this `name`, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          example: unit
        - name: unique_key
          in: query
          description: |
            Only jobs with this `unique_key`, 1 to 256 characters.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: order-42
        - name: concurrency_key
          in: query
          description: |
            Only jobs with this `concurrency_key`, 1 to 256 characters.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: order-42
        - name: sequence_key
          in: query
          description: |
            Only jobs with this `sequence_key`, 1 to 256 characters.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 256
          example: order-42
        - name: id_suffix
          in: query
          description: |
            Only jobs whose `job_id` ends with this string, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 64
            pattern: '^[A-Za-z0-9_-]+$'
          example: 8f1d3c55
        - name: parent_id
          in: query
          description: |
            Only jobs that the steps of this job enqueued: a `job_id` of 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 64
            pattern: '^[A-Za-z0-9_-]+$'
          example: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        - name: name_contains
          in: query
          description: |
            Only jobs whose `name` contains this string in any letter case, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          example: unit
        - name: rerun_of
          in: query
          description: |
            Only the copies that rerunJob made of this job: a `job_id` of 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 64
            pattern: '^[A-Za-z0-9_-]+$'
          example: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        - name: is_rerun
          in: query
          description: If true, only copies that rerunJob made. If false, only other jobs.
          x-since: 1.10.0
          schema:
            type: boolean
          example: true
        - name: type
          in: query
          description: 'Only jobs of this `type`, 1 to 256 characters of `A-Z a-z 0-9 . _ : -`.'
          x-since: 1.10.0
          schema:
            type: string
            minLength: 1
            maxLength: 256
            pattern: '^[A-Za-z0-9._:-]+$'
          example: mail.welcome
        - name: halts_sequence
          in: query
          description: If true, only dead or failed jobs that halt their sequence. If false, only other jobs.
          x-since: 2.0.0
          schema:
            type: boolean
          example: true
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/job-changes:
    post:
      operationId: changeJobs
      tags: [JobChanges]
      x-scopes: [operate]
      x-since: 1.7.0
      x-repeat: {with: request_id}
      summary: Cancel, retry, release or move jobs in bulk
      description: |
        Starts a background bulk operation on all jobs that match the filters and existed when the request arrived. The call returns
        immediately; use getJobChange to track progress. With `dry_run`, the jobs are only counted. A bulk operation survives the shutdown
        of the server that started it. Bulk operations run concurrently, so wait for one to finish before you start another on the same
        jobs.

        changeJobs rejects unknown fields and query parameters from every client and in both formats, because an ignored filter would change
        more jobs than intended.

        `request_id` makes the call idempotent. A retry by the same principal with the same ID returns the original bulk operation.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope or access to a queue in the request.
        invalid_argument: A field is malformed, or the request has no filter; `errors` identifies the field.
        already_exists: The principal has already used this `request_id` for a different request.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        default:
          $ref: '#/components/responses/Problem'

  /v1/job-changes/{job_change_id}:
    get:
      operationId: getJobChange
      tags: [JobChanges]
      x-scopes: [read]
      x-since: 1.7.0
      summary: Get the progress of a bulk operation
      description: |
        Returns the number of jobs found and changed so far.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: The `job_change_id` in the path is malformed.
        not_found: The bulk operation does not exist, or finished more than 30 days ago.
      parameters:
        - $ref: '#/components/parameters/JobChangeId'
      responses:
        '200':
          $ref: '#/components/responses/JobChange'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/job-changes/{job_change_id}/stop:
    post:
      operationId: stopJobChange
      tags: [JobChanges]
      x-scopes: [operate]
      x-since: 1.7.0
      x-repeat: {always: true}
      summary: Stop a bulk operation
      description: |
        Stops the bulk operation. Changes already made are not rolled back.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope.
        invalid_argument: The `job_change_id` in the path is malformed.
        not_found: The bulk operation does not exist, or finished more than 30 days ago.
      parameters:
        - $ref: '#/components/parameters/JobChangeId'
      responses:
        '200':
          $ref: '#/components/responses/JobChange'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/schedules:
    get:
      operationId: listSchedules
      tags: [Schedules]
      x-scopes: [read]
      x-since: 1.7.0
      summary: List schedules by name
      description: Returns one page of schedules, sorted by name. A credential restricted to specific queues sees only the schedules of those queues.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: A parameter is malformed or out of range, or the page token was not issued by this operation.
      parameters:
        - name: page_size
          in: query
          description: The maximum number of schedules per page, 1 to 1000. Pages are shorter if payloads are large. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/schedules/{schedule}:
    get:
      operationId: getSchedule
      tags: [Schedules]
      x-scopes: [read]
      x-since: 1.7.0
      summary: Get a schedule
      description: Returns the schedule and its next run times.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: The `schedule` in the path is malformed.
        not_found: The schedule does not exist, or the credential has no access to its queue.
      parameters:
        - $ref: '#/components/parameters/ScheduleName'
      responses:
        '200':
          $ref: '#/components/responses/Schedule'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'
    patch:
      operationId: updateSchedule
      tags: [Schedules]
      x-scopes: [enqueue]
      x-since: 1.7.0
      x-repeat: {always: true}
      summary: Create or update a cron schedule
      description: |
        Creates a schedule, or updates the specified fields of an existing one. At each time that matches `cron`, one job is enqueued from
        the `job` template, however many servers share the database. The job's `run_at` is the scheduled time. If the template has a
        `unique_key`, no job is enqueued while the previous one is unfinished. A run that is due but not yet enqueued is skipped if the
        update changes `job` and the new times do not include that run.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `enqueue` scope or access to a queue in the request.
        invalid_argument: |
          A field is malformed, or `cron` or `job` is missing for a new schedule; `errors` identifies the field.
          Also returned with `contract_violation` if the job does not fit the queue's contract.
        payload_too_large: The payload exceeds 256 KiB, or the body exceeds 4 MiB.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'

  /v1/schedules/{schedule}/run:
    post:
      operationId: runSchedule
      tags: [Schedules]
      x-scopes: [enqueue]
      x-since: 1.9.0
      x-repeat: {never: true}
      summary: Run a schedule now
      description: |
        Enqueues the schedule's job immediately in the caller's name, even if the schedule is paused. A stored job becomes the schedule's
        `last_job_id`. The next scheduled time does not change.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `enqueue` scope.
        invalid_argument: The `schedule` in the path is malformed.
        not_found: The schedule does not exist, or the credential has no access to its queue.
        failed_precondition: |
          The stored job template cannot be read and must be set again.
          Also returned with `contract_violation` if the job does not fit the queue's contract.
      parameters:
        - $ref: '#/components/parameters/ScheduleName'
      responses:
        '200':
          description: The existing unfinished job with the template's `unique_key`.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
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
      description: Deletes the schedule and returns its last state. Jobs that were already enqueued are not affected.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `enqueue` scope.
        invalid_argument: The `schedule` in the path is malformed.
        not_found: The schedule does not exist, or the credential has no access to its queue.
      parameters:
        - $ref: '#/components/parameters/ScheduleName'
      responses:
        '200':
          $ref: '#/components/responses/Schedule'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/events:
    get:
      operationId: watchEvents
      tags: [Events]
      x-scopes: [read]
      x-since: 1.7.0
      x-long-poll: wait_seconds
      summary: Watch job and queue events
      description: |
        Long-polls for the next audit log events that match the filters, and returns them in order. Pass `last_seq` from the response as
        `after` in the next call, to any replica, to receive each event exactly once. A credential restricted to specific queues receives
        only their events. After a restore from backup, later sequence numbers are reused for new events, so ask the operator where to
        resume.

        With `Accept: text/event-stream`, the response is an open stream of Server-Sent Events. Each event has its `seq` as `id` and a JSON
        AuditEvent as `data`. The `Last-Event-ID` header overrides `after`. The server sends a keep-alive comment after `wait_seconds` of
        inactivity, or after 15 seconds if that is 0. It sends no more until the client has read the pending data, and disconnects a client
        that takes a minute to do so. The stream also closes when the credential becomes invalid, or the server stops or loses its database;
        reconnect to continue. Always set `after` for an EventSource. Some implementations, including Firefox, store no ID before their
        first event and would miss events while disconnected.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope or access to a queue in the request.
        invalid_argument: A parameter is malformed, or `after` is beyond the last event, for example after a restore.
        not_found: The job does not exist and `after` is omitted, or retention has deleted the events that follow `after` (`removed`).
        resource_exhausted: 1,000 calls are already waiting for events.
      parameters:
        - name: queue
          in: query
          description: 'Only events in this queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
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
          description: |
            Only events of these kinds (see AuditEvent), comma-separated, 1 to 1024 characters. If omitted, all kinds except
            `job_heartbeat`.
          schema:
            type: string
            minLength: 1
            maxLength: 1024
          example: job_completed,job_failed
        - name: after
          in: query
          description: |
            Return events after this `seq`, 0 to 9007199254740991; 0 starts at the oldest retained event. If omitted, a watch on a job
            starts at the job's oldest retained event, and any other watch starts now. A retry would then start later, so to miss nothing,
            first make a call that does not wait and continue from its `last_seq`. Without `after`, a job's first event is located by
            timestamp, which can miss events if the database clock was set back or many commits were slow.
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
          description: The next events, or an empty list if the wait timed out.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '429':
          $ref: '#/components/responses/TooManyRequests'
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
        Returns one page of webhooks. A credential restricted to specific queues sees only the webhooks of those queues. A webhook URL can
        be a secret, so the `read` scope is not sufficient.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope.
        invalid_argument: A parameter is malformed or out of range, or the page token was not issued by this operation.
      parameters:
        - name: page_size
          in: query
          description: The maximum number of webhooks per page, 1 to 1000. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/webhooks/{webhook}:
    get:
      operationId: getWebhook
      tags: [Webhooks]
      x-scopes: [operate]
      x-since: 1.7.0
      summary: Get a webhook
      description: Returns the webhook with its delivery position and last delivery error.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope.
        invalid_argument: The `webhook` in the path is malformed.
        not_found: The webhook does not exist, or the credential has no access to its queue.
      parameters:
        - $ref: '#/components/parameters/WebhookName'
      responses:
        '200':
          $ref: '#/components/responses/Webhook'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'
    patch:
      operationId: updateWebhook
      tags: [Webhooks]
      x-scopes: [operate]
      x-since: 1.7.0
      x-repeat: {always: true}
      summary: Create or update a webhook
      description: |
        Creates a webhook, or updates the specified fields of an existing one. Each event is sent as a JSON POST,
        `{"type": kind, "timestamp": at, "data": AuditEvent}`, signed according to Standard Webhooks. Events are delivered in order, one at
        a time and at least once. Every delivery of an event has the same `webhook-id`.

        If the receiver does not return 2xx within the server's timeout, 10 seconds by default, the event is retried and later events wait.
        The delay starts at one second and doubles up to an hour. `Retry-After` can extend the delay, also up to an hour. Status 410 pauses
        the webhook. Redirects are not followed. Any call to this operation cancels the current delay.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope or access to the queue, or the server is not allowed to send to this URL.
        invalid_argument: A field is malformed, or `url` or `secret` is missing for a new webhook; `errors` identifies the field.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'
      callbacks:
        delivery:
          '{$request.body#/url}':
            post:
              operationId: receiveWebhookDelivery
              x-since: 1.7.0
              summary: Receive an event
              description: |
                The server sends each selected event to the webhook's `url`, in order, one at a time and at least once. Verify the signature
                with a [Standard Webhooks](https://www.standardwebhooks.com) library, and deduplicate by `webhook-id`.

                Respond within the server's timeout, 10 seconds by default, with at most 64 KiB. The server ignores the response body.
              security: []
              parameters:
                - name: webhook-id
                  in: header
                  required: true
                  description: Identifies the event. Every delivery of an event has the same ID, including retries and replays.
                  schema:
                    type: string
                  example: evt_60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752
                - name: webhook-timestamp
                  in: header
                  required: true
                  description: When this delivery was sent, in seconds since the Unix epoch, by the database clock.
                  schema:
                    type: integer
                    format: int64
                  example: 1796119201
                - name: webhook-signature
                  in: header
                  required: true
                  description: |
                    `v1,` followed by the base64 HMAC-SHA256 of `<webhook-id>.<webhook-timestamp>.<body>`. The key is the base64-decoded part
                    of the secret after `whsec_`. For 24 hours after a rotation, a space and a signature with the previous secret follow.
                  schema:
                    type: string
                  example: v1,K5oZfzN95Z9UVu1EsfQmfVNQhnkZ2pj9o9NDN/H/pI4=
              requestBody:
                required: true
                content:
                  application/json:
                    schema:
                      $ref: '#/components/schemas/WebhookDelivery'
              responses:
                '2XX':
                  description: The event is delivered, and the server continues with the next event.
                '410':
                  description: The server pauses the webhook. When the webhook is resumed, the server sends this event again.
                default:
                  description: |
                    The delivery failed, and later events wait. The server retries after one second and doubles the delay up to an hour. Redirects
                    are not followed.
                  headers:
                    Retry-After:
                      description: Extends the delay before the retry to at most an hour. The value is a number of seconds or an HTTP date.
                      schema:
                        type: string
                      example: '120'

  /v1/webhooks/{webhook}/remove:
    post:
      operationId: removeWebhook
      tags: [Webhooks]
      x-scopes: [operate]
      x-since: 1.7.0
      x-repeat: {never: true}
      summary: Remove a webhook
      description: Deletes the webhook and returns its last state. A delivery that is in flight may still arrive.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `operate` scope.
        invalid_argument: The `webhook` in the path is malformed.
        not_found: The webhook does not exist, or the credential has no access to its queue.
      parameters:
        - $ref: '#/components/parameters/WebhookName'
      responses:
        '200':
          $ref: '#/components/responses/Webhook'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

  /v1/audit/events:
    get:
      operationId: listAuditEvents
      tags: [Audit]
      x-scopes: [read]
      summary: List audit log events in order
      description: |
        Returns the sealed events that follow `after`, ordered by `seq`. An event is sealed once it is part of the hash chain. `seq` has no
        gaps and events never change, so resume from the last `seq` that you received. An empty list means that no later event is sealed
        yet. Every accepted change and every rejected completion is sealed within 5 seconds. An operator can truncate the log,
        and the response then starts at the oldest retained event. If its `seq` is higher than you expected, ask the operator for the
        archive.

        To verify an event, check two hashes. `leaf_hash` is the SHA-256 of a 0 byte followed by `preimage`. `chain_hash` is the SHA-256 of
        a 1 byte, the previous `chain_hash` (32 zero bytes for the first event), `seq` as 8 big-endian bytes, and `leaf_hash`. All other
        fields are decoded from `preimage`.
      x-since: 1.4.0
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope or is restricted to specific queues. The audit log covers all queues.
        invalid_argument: A parameter is malformed or out of range.
      parameters:
        - name: after
          in: query
          description: Return events after this `seq`, 0 to 9007199254740991. Defaults to 0, the start of the log.
          x-server-default: 0
          schema:
            type: integer
            format: int64
            minimum: 0
            maximum: 9007199254740991
          example: 41
        - name: limit
          in: query
          description: The maximum number of events to return, 1 to 1000. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 500
      responses:
        '200':
          description: The events, or an empty list if no later event is sealed yet.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/audit/head:
    get:
      operationId: getAuditHead
      tags: [Audit]
      x-scopes: [read]
      summary: Get the head of the audit log
      description: |
        Returns the last sealed `seq` and its hash, which covers the whole log up to that event. If the server has a signing key, the
        response includes a signed checkpoint. A checkpoint stored elsewhere lets you prove that the log was later truncated or rewritten.
      x-since: 1.4.0
      x-error-codes:
        invalid_argument: The request has an unknown query parameter.
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope or is restricted to specific queues. The audit log covers all queues.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '503':
          $ref: '#/components/responses/ServiceUnavailable'
        default:
          $ref: '#/components/responses/Problem'

  /v1/permissions:
    get:
      operationId: getPermissions
      tags: [Access]
      x-scopes: [read]
      x-since: 1.10.0
      summary: Get the caller's permissions
      description: |
        Returns the principal, scopes and queues of the credential in the request, so that a client can offer only the actions that are
        allowed. Without authentication, the caller is `local` and has every permission.
      x-error-codes:
        invalid_argument: The request has an unknown query parameter.
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
      responses:
        '200':
          description: The caller's permissions.
          headers:
            X-Request-Id:
              $ref: '#/components/headers/X-Request-Id'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Permissions'
            application/x-protobuf:
              schema:
                $ref: '#/components/schemas/Permissions'
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/leases:
    post:
      operationId: acquireLease
      tags: [Leases]
      x-scopes: [work]
      x-since: 1.5.0
      x-repeat: {always: true}
      summary: Acquire an exclusive lease on paths
      description: |
        Leases all of the paths, or none. Two leases in a repository overlap if they share a path, or if one has a directory that contains a
        path of the other. While a lease is held and unexpired, no overlapping lease is granted, even to the same holder.

        With `wait_seconds`, the call waits for conflicting leases to end. Waiting calls are served in arrival order: no call is granted a
        path that an earlier call is still waiting for. Set the client timeout higher than `wait_seconds`. Closing the connection cancels
        the wait.

        `request_id` makes the call idempotent. A retry by the same holder with the same ID returns the same lease, unchanged and with
        status 200, while the lease is held.
      x-long-poll: wait_seconds
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: |
          A field is missing, malformed or out of range, a path is invalid or duplicated, the paths exceed the total size limit, or the
          `request_id` belongs to a held lease on different paths; `errors` identifies the field.
        failed_precondition: |
          An overlapping lease is held, or an earlier call is waiting for one. The detail reports the holder and the expiry time. Nothing
          was leased.
        resource_exhausted: The server has reached its limit on the paths that calls can wait for.
        unavailable: The database is unreachable, or the server shut down during the wait. With `request_id`, the call is safe to retry.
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
          description: The lease that this holder already acquired with this `request_id`.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '503':
          $ref: '#/components/responses/ServiceUnavailable'
        default:
          $ref: '#/components/responses/Problem'
    get:
      operationId: listLeases
      tags: [Leases]
      x-scopes: [read]
      x-since: 1.5.0
      summary: List the leases of a repository, newest first
      description: |
        Returns one page of current and past leases, newest first. A page can have fewer than `page_size` leases if their paths are long.
        Follow `next_page_token` until it is absent; new leases do not shift the pages.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: A parameter is missing, malformed or out of range, or the page token was not issued by this operation.
      parameters:
        - name: repo
          in: query
          required: true
          description: 'Only leases in this repository, 1 to 256 characters of `A-Z a-z 0-9 . _ : / @ -`. An unknown repository has none.'
          schema:
            type: string
            minLength: 1
            maxLength: 256
            pattern: '^[A-Za-z0-9._:/@-]+$'
          example: acme/site
        - name: page_size
          in: query
          description: The maximum number of leases per page, 1 to 1000. Pages are shorter if the entries have many paths. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/leases/{lease_id}/renew:
    post:
      operationId: renewLease
      tags: [Leases]
      x-scopes: [work]
      x-since: 1.5.0
      x-repeat: {always: true}
      summary: Renew a file lease
      description: |
        Extends the lease from the moment the call is applied. The holder can still renew an expired lease if no overlapping lease has been
        granted since. The exception is a lease that the server ended while clearing, in batches, a large number of expired leases for an
        acquire call.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: A field is missing, malformed or out of range; `errors` identifies the field.
        not_found: No lease has this ID.
        failed_precondition: The caller does not currently hold the lease. Stop changing its files.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        default:
          $ref: '#/components/responses/Problem'

  /v1/leases/{lease_id}/release:
    post:
      operationId: releaseLease
      tags: [Leases]
      x-scopes: [work]
      x-since: 1.5.0
      x-repeat: {always: true}
      summary: Release a file lease
      description: |
        Ends the lease and makes its paths available immediately. The call is idempotent: if the holder has already released the lease, the
        lease is returned unchanged.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `work` scope.
        invalid_argument: A field is missing, malformed or out of range; `errors` identifies the field.
        not_found: No lease has this ID.
        failed_precondition: The caller does not currently hold the lease.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '409':
          $ref: '#/components/responses/Conflict'
        default:
          $ref: '#/components/responses/Problem'

  /v1/integrations:
    post:
      operationId: integrate
      tags: [Integrations]
      x-scopes: [work]
      x-since: 1.5.0
      x-repeat: {always: true}
      summary: Record a change if the caller still holds its file leases
      description: |
        Atomically records a change to these paths and assigns it the repository's next `sequence` number. Every path must be covered by a
        lease whose token is listed. The caller must hold that lease, the lease must be unexpired by the database clock, and no overlapping
        lease may have been granted since. The repository stores the token of each integrated path and permanently rejects lower tokens for
        overlapping paths.

        With `base`, the call fails if an integration that is newer than `base`, and not rejected, changed an overlapping path.

        With `validation`, the same transaction enqueues a job whose `subject_digest` is the digest of the change. That job determines the
        integration's `state`. As with enqueueJob, the credential then also needs the `enqueue` scope and access to the queue.

        `request_id` makes the call idempotent for as long as the integration is retained. A retry by the same holder with the same ID
        returns the original integration with status 200, even if the leases have ended or `max_attempts` and `fencing_tokens` differ.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: |
          The credential lacks the `work` scope, or the request has a `validation` and the credential lacks the `enqueue` scope or access to
          its queue.
        invalid_argument: |
          A field is missing, malformed or out of range, a path is invalid or duplicated, the paths exceed the total size limit, or the
          `request_id` was used for a different change; `errors` identifies the field.
          Also returned with `contract_violation` if the validation job does not fit the queue's contract.
        failed_precondition: |
          A path is not covered by a current lease of the caller, or has changed since `base`; `errors` identifies the first such path and
          `reason` gives the cause. Also returned if `base` is not an integration in this repository. Nothing was stored.
        payload_too_large: The validation payload exceeds 256 KiB, or the body exceeds 4 MiB.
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
          description: The integration that this holder already recorded with this `request_id`.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/PayloadTooLarge'
        default:
          $ref: '#/components/responses/Problem'
    get:
      operationId: listIntegrations
      tags: [Integrations]
      x-scopes: [read]
      x-since: 1.5.0
      summary: List the integrations of a repository, newest first
      description: |
        Returns one page of integrations, newest first. A page can have fewer than `page_size` integrations if their paths are long. Follow
        `next_page_token` until it is absent; new integrations do not shift the pages.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: A parameter is missing, malformed or out of range, or the page token was not issued by this operation.
      parameters:
        - name: repo
          in: query
          required: true
          description: 'Only integrations in this repository, 1 to 256 characters of `A-Z a-z 0-9 . _ : / @ -`. An unknown repository has none.'
          schema:
            type: string
            minLength: 1
            maxLength: 256
            pattern: '^[A-Za-z0-9._:/@-]+$'
          example: acme/site
        - name: page_size
          in: query
          description: The maximum number of integrations per page, 1 to 1000. Pages are shorter if the entries have many paths. Defaults to 100.
          x-server-default: 100
          schema:
            type: integer
            format: int32
            minimum: 1
            maximum: 1000
          example: 50
        - name: page_token
          in: query
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        default:
          $ref: '#/components/responses/Problem'

  /v1/integrations/{integration_id}:
    get:
      operationId: getIntegration
      tags: [Integrations]
      x-scopes: [read]
      x-since: 1.5.0
      summary: Get an integration
      description: Returns the integration, with a state that reflects its validation job.
      x-error-codes:
        unauthenticated: The credential is invalid, or a required credential is missing.
        permission_denied: The credential lacks the `read` scope.
        invalid_argument: The `integration_id` in the path is malformed.
        not_found: No integration has this ID.
      parameters:
        - $ref: '#/components/parameters/IntegrationId'
      responses:
        '200':
          description: The current state of the integration.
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
        '400':
          $ref: '#/components/responses/BadRequest'
        '401':
          $ref: '#/components/responses/Unauthorized'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        default:
          $ref: '#/components/responses/Problem'

components:
  parameters:
    JobId:
      name: job_id
      in: path
      required: true
      description: The `job_id` returned by enqueueJob, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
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
      description: The `job_change_id` returned by changeJobs, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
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

    GateId:
      name: gate_id
      in: path
      required: true
      description: The ID of the gate, 32 lower-case hex digits.
      schema:
        type: string
        pattern: '^[0-9a-f]{32}$'
      example: 3c5a0e7b9d214f68a1b2c3d4e5f60718
    LeaseId:
      name: lease_id
      in: path
      required: true
      description: The `lease_id` returned by acquireLease, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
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
      description: The `integration_id` returned by integrate, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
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
        A token from `agwp-server token create`, or a JWT from an issuer that the server trusts.

  headers:
    X-Request-Id:
      description: Identifies the request in the server log. Echoes the caller's value if that value is valid.
      schema:
        type: string
      example: 7f3f8f0e-5f0c-4a53-8f3b-0d8f7d0b8a11
    Agwp-Ignored-Fields:
      description: |
        The unknown fields and query parameters that the server ignored, separated by a comma and a space. Every operation can send this
        header; it is absent if nothing was ignored. Protobuf fields are named by number. Null fields and the contents of
        `payload` and `result` are never reported. Names are percent-encoded and truncated to 64 characters. The list ends with `...` if it
        would exceed 20 names or 1024 characters.
      schema:
        type: string
      example: depends_on, jobs[0].timezone
    Retry-After:
      description: Seconds to wait before retrying. Sent with `resource_exhausted` and `unavailable`.
      schema:
        type: integer
        format: int32
      example: 1
    WWW-Authenticate:
      description: The authentication scheme, `Bearer`. Sent with `unauthenticated`.
      schema:
        type: string
      example: Bearer

  responses:
    Job:
      description: The state of the job after the call.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Job'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Job'
    JobResults:
      description: The result of each entry in the batch.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/JobResults'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/JobResults'
    Queue:
      description: The state of the queue after the call.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Queue'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Queue'
    JobChange:
      description: The state of the bulk operation after the call.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/JobChange'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/JobChange'
    Webhook:
      description: The state of the webhook after the call, or before it was removed.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Webhook'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Webhook'
    Schedule:
      description: The state of the schedule after the call, or before it was removed.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Schedule'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Schedule'
    Lease:
      description: The state of the lease after the call.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Lease'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Lease'
    BadRequest:
      description: The request is invalid, with the code `invalid_argument`. `errors` lists the invalid fields, if any.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Error'
    Unauthorized:
      description: The credential is missing or invalid, with the code `unauthenticated`.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
        WWW-Authenticate:
          $ref: '#/components/headers/WWW-Authenticate'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
          example:
            type: urn:agwp:problem:unauthenticated
            title: Unauthenticated
            status: 401
            detail: a bearer token is required
            code: unauthenticated
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Error'
    Forbidden:
      description: The caller is not allowed to make this call, with the code `permission_denied`.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
          example:
            type: urn:agwp:problem:permission_denied
            title: Permission denied
            status: 403
            detail: the credential lacks the required scope
            code: permission_denied
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Error'
    NotFound:
      description: The resource does not exist or is not available to the caller, with the code `not_found`.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
          example:
            type: urn:agwp:problem:not_found
            title: Not found
            status: 404
            detail: the resource does not exist
            code: not_found
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Error'
    Conflict:
      description: The call conflicts with the current state, with the code `already_exists` or `failed_precondition`.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
          example:
            type: urn:agwp:problem:failed_precondition
            title: Failed precondition
            status: 409
            detail: the current state does not allow this call
            code: failed_precondition
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Error'
    PayloadTooLarge:
      description: The body or one of its fields exceeds a size limit, with the code `payload_too_large`.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
          example:
            type: urn:agwp:problem:payload_too_large
            title: Payload too large
            status: 413
            detail: the request body exceeds 4 MiB
            code: payload_too_large
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Error'
    TooManyRequests:
      description: A limit on requests or waiting calls is reached, with the code `resource_exhausted`.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
        Retry-After:
          $ref: '#/components/headers/Retry-After'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
          example:
            type: urn:agwp:problem:resource_exhausted
            title: Resource exhausted
            status: 429
            detail: too many calls are waiting
            code: resource_exhausted
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Error'
    ServiceUnavailable:
      description: The server cannot serve the call now, with the code `unavailable`. The call may or may not have been applied.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
        Retry-After:
          $ref: '#/components/headers/Retry-After'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
          example:
            type: urn:agwp:problem:unavailable
            title: Unavailable
            status: 503
            detail: the server is stopping
            code: unavailable
        application/x-protobuf:
          schema:
            $ref: '#/components/schemas/Error'
    Problem:
      description: |
        The call was rejected and changed nothing. `code` is one of `invalid_argument` (400), `unauthenticated` (401),
        `permission_denied` (403), `not_found` (404), `method_not_allowed` (405), `not_acceptable` (406), `already_exists` (409),
        `failed_precondition` (409), `payload_too_large` (413), `unsupported_media_type` (415), `resource_exhausted` (429), `internal` (500)
        or `unavailable` (503). After `internal`, `unavailable` or a lost connection, the call may or may not have been applied.
      headers:
        X-Request-Id:
          $ref: '#/components/headers/X-Request-Id'
        Agwp-Ignored-Fields:
          $ref: '#/components/headers/Agwp-Ignored-Fields'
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
      description: A validation job and its current state.
      required: [job_id, queue, state, priority, attempts, max_attempts, run_at, created_at, updated_at]
      properties:
        job_id:
          type: string
          description: The job ID, generated by the server and never reused.
          x-protobuf-index: 1
        queue:
          type: string
          description: The queue that contains the job.
          x-protobuf-index: 2
        state:
          type: string
          description: |
            The job state. A `queued` job is waiting to be claimed, and a `claimed` job has a holder. The finished states are `succeeded` (a
            worker completed the job; see `outcome`), `dead` (attempts are exhausted, or a failure was terminal) and `cancelled`.
            Later releases may add values.
          x-extensible-enum: [queued, claimed, succeeded, dead, cancelled]
          x-protobuf-enum-name: JobState
          x-protobuf-enum: {queued: 1, claimed: 2, succeeded: 3, dead: 4, cancelled: 5}
          x-protobuf-index: 3
        payload:
          type: object
          additionalProperties: true
          description: |
            The input for the worker, as the producer sent it. In Protobuf, this field contains the UTF-8 bytes of the JSON object. Absent
            in the response to a heartbeat with `omit_payload`.
          x-protobuf-data-type: bytes
          x-protobuf-index: 4
        priority:
          type: integer
          format: int32
          description: The priority, -2147483648 to 2147483647. Jobs with a higher priority are claimed first.
          x-protobuf-index: 5
        attempts:
          type: integer
          format: int64
          description: |
            How many times the job has been claimed, 0 to 4294967295. Each claim increments the value and it never decreases, so it is the
            claim's fencing token. After a restore from backup, it continues above all previously issued values if the operator has advanced
            it far enough with `agwp-server restored`.
            After a database failover, the next claim can raise it by a million or more.
          x-protobuf-data-type: uint32
          x-protobuf-index: 6
        max_attempts:
          type: integer
          format: int64
          description: |
            How many attempts are allowed before the job becomes `dead`. Released claims do not count.
          x-protobuf-data-type: uint32
          x-protobuf-index: 7
        claimed_by:
          type: string
          description: |
            The current holder, `<principal>|<worker label>`, or the last holder if a worker has finished the job.
          x-protobuf-index: 8
        lease_expires_at:
          type: string
          format: date-time
          description: When the lease expires, by the database clock. Present while the job is claimed.
          x-protobuf-index: 9
        run_at:
          type: string
          format: date-time
          description: The earliest time at which the job can be claimed. A retry updates this time.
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
          description: When the job finished. Present in the states `succeeded`, `dead` and `cancelled`.
          x-protobuf-index: 13
        outcome:
          type: string
          description: The validation outcome, `passed` or `failed`. Present once the job has succeeded. Later releases may add values.
          x-extensible-enum: [passed, failed]
          x-protobuf-enum-name: JobOutcome
          x-protobuf-enum: {passed: 1, failed: 2}
          x-protobuf-index: 14
        summary:
          type: string
          description: The worker's human-readable summary of the outcome.
          x-protobuf-index: 15
        result:
          # Else some generators call it JobResult, which is another schema, and leave out both and the job.
          title: JobResultValue
          type: object
          additionalProperties: true
          description: The worker's machine-readable result. In Protobuf, this field contains the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 16
        last_error:
          allOf:
            - $ref: '#/components/schemas/JobError'
          description: The error from the most recent failed attempt. Preserved when the job is retried.
          x-protobuf-index: 17
        progress:
          type: integer
          format: int32
          description: Percent complete, 0 to 100, as last reported by the holder.
          x-protobuf-data-type: uint32
          x-protobuf-index: 18
        status_message:
          type: string
          description: The human-readable status last reported by the holder.
          x-protobuf-index: 19
        unique_key:
          type: string
          description: |
            The deduplication key. Until this job finishes, enqueueJob with the same queue and key returns this job instead of creating
            another.
          x-protobuf-index: 20
        subject_digest:
          type: string
          description: The digest of the artifact to validate, as `sha256:<64 lower-case hex digits>`.
          x-protobuf-index: 21
        attestation_digest:
          type: string
          description: The SHA-256 of the stored attestation, as `sha256:<64 lower-case hex digits>`. Absent if the job has no attestation.
          x-protobuf-index: 22
        log_url:
          type: string
          description: The log URL that the worker reported on completion. The server never fetches it.
          x-protobuf-index: 23
        next_job:
          allOf:
            - $ref: '#/components/schemas/Job'
          description: |
            The job claimed by `claim_next`. Present only in the response to a call with `claim_next`, and only if a job was claimable. The
            other fields describe the original job before that claim. A failed job with no retry delay can be its own next job.
          x-protobuf-index: 24
          x-since: 1.3.0
        attestation_key_id:
          type: string
          description: |
            The ID of the key that signed the stored attestation: `sha256:<64 lower-case hex digits>` of the public key (DER
            SubjectPublicKeyInfo). The server verified the signature on completion, against the keys of the holder's principal. Absent if
            the attestation is not signed with such a key, or is not a Statement about this job, its subjects and this claim.
          x-protobuf-index: 25
          x-since: 1.4.0
        concurrency_key:
          type: string
          description: Jobs in the queue that share this key are claimed one at a time, or up to the queue's per-key limit.
          x-protobuf-index: 26
          x-since: 1.7.0
        waiting_for:
          type: string
          description: |
            Why a queued job cannot be claimed yet: a dependency in `after` has not passed, `run_at` is in the future, the queue is
            `paused`, or a limit has been reached (the queue's `concurrency_limit` or `rate_limit`, or the limit for the job's
            `concurrency_key`). `sequence` means that an earlier job of the `sequence_key` has not finished, `halted` that
            an earlier job halts it, `children` that a step's children have not finished, and `rate_limit_per_key` that the job's key has reached
            that limit. `sleep` and `signal` mean that the step `waiting_step` waits until `run_at`, or for its signal.
            Returned only by getJob, and absent if the job is claimable. Later releases may add values.
          x-extensible-enum: [run_at, paused, concurrency_limit, concurrency_key, rate_limit, after, sequence, children, rate_limit_per_key, halted, sleep, signal]
          x-protobuf-enum-name: JobWait
          x-protobuf-enum: {run_at: 1, paused: 2, concurrency_limit: 3, concurrency_key: 4, rate_limit: 5, after: 6, sequence: 7, children: 8, rate_limit_per_key: 9, halted: 10, sleep: 11, signal: 12}
          x-protobuf-index: 27
          x-since: 1.7.0
        traceparent:
          type: string
          description: |
            The trace in which the job was enqueued, in W3C Trace Context `traceparent` format. A worker that continues this trace appears
            in the same trace as the producer.
          x-protobuf-index: 28
          x-since: 1.7.0
        claimed_at:
          type: string
          format: date-time
          description: When the most recent claim started. Absent if the job was never claimed, or if the time was not recorded.
          x-protobuf-index: 29
          x-since: 1.7.0
        labels:
          type: array
          description: The labels set by the producer, for filtering with listJobs.
          items:
            type: string
          x-protobuf-index: 30
          x-since: 1.7.0
        retry_delay_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: The delay in seconds before the second attempt. Absent if the queue's setting applies.
          x-protobuf-index: 31
          x-since: 1.7.0
        retry_delay_max_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: The maximum retry delay in seconds. Absent if the producer did not set it.
          x-protobuf-index: 32
          x-since: 1.7.0
        non_retryable_reasons:
          type: string
          description: Comma-separated failure reasons that make the job `dead` immediately. Absent if the queue's setting applies.
          x-protobuf-index: 33
          x-since: 1.7.0
        dead_letter_of:
          type: string
          description: The `job_id` of the original dead job. Present only on jobs created in a `dead_letter_queue`.
          x-protobuf-index: 34
          x-since: 1.7.0
        name:
          type: string
          description: The name of the job in its dependency graph.
          x-protobuf-index: 35
          x-since: 1.7.0
        after:
          type: array
          items:
            type: string
          description: The `job_id` of each dependency, including dependencies that have finished.
          x-protobuf-index: 36
          x-since: 1.7.0
        on_dependency_failure:
          type: string
          x-extensible-enum: [cancel, keep, run]
          x-protobuf-enum-name: DependencyFailure
          x-protobuf-enum: {cancel: 1, keep: 2, run: 3}
          description: The action when a dependency in `after` does not pass; see EnqueueJobRequest. Later releases may add values.
          x-protobuf-index: 37
          x-since: 1.7.0
        retry_jitter_percent:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: The maximum percentage by which the retry delay after a failure is randomly shortened. Absent if the queue's setting applies.
          x-protobuf-index: 38
          x-since: 1.7.0
        timeout_seconds:
          type: integer
          format: int32
          description: |
            How many seconds each attempt may run: the job's own value, or the queue's default when the job was enqueued. The lease never
            extends past `claimed_at` plus this duration. Absent if the job has no timeout.
          x-protobuf-data-type: uint32
          x-protobuf-index: 39
          x-since: 1.9.0
        rerun_of:
          type: string
          description: The `job_id` of the job that rerunJob copied. Present only on such copies.
          x-protobuf-index: 40
          x-since: 1.9.0
        attempts_used:
          type: integer
          format: int64
          description: |
            How many attempts count against `max_attempts`. Unlike `attempts`, this excludes released claims and does not advance after a
            restore.
          x-protobuf-data-type: uint32
          x-protobuf-index: 41
          x-since: 1.9.0
        subject:
          type: string
          description: The git commit or artifact to validate, as `gitCommit:<hex>`, `sha512:<hex>` or `sha256:<hex>`.
          x-protobuf-index: 42
          x-since: 1.9.0
        request_id:
          type: string
          description: |
            The idempotency key of the request that created the job.
          x-protobuf-index: 43
          x-since: 1.10.0
        sequence_key:
          type: string
          description: |
            Jobs in the queue that share this key run one at a time, in the order of their enqueueing.
          x-protobuf-index: 44
          x-since: 1.10.0
        sequence_mode:
          type: string
          x-extensible-enum: [wait, replace, cancel]
          x-protobuf-enum-name: SequenceMode
          x-protobuf-enum: {wait: 1, replace: 2, cancel: 3}
          description: |
            What the job's enqueueing did to the earlier jobs of its sequence; see EnqueueJobRequest. Later releases may add values.
          x-protobuf-index: 45
          x-since: 1.10.0
        sequence_version:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: |
            The version of the job's input within its sequence, 0 to 9007199254740991.
          x-protobuf-index: 46
          x-since: 1.10.0
        max_delay_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: |
            The limit in seconds on how long replacements can postpone `run_at`.
          x-protobuf-index: 47
          x-since: 1.10.0
        superseded_by:
          type: string
          description: |
            The `job_id` of the later job of the sequence that cancelled this job.
          x-protobuf-index: 48
          x-since: 1.10.0
        start_by:
          type: string
          format: date-time
          description: |
            The deadline for the first claim.
          x-protobuf-index: 49
          x-since: 1.10.0
        delay_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: |
            The delay in seconds from which the server computed the first `run_at`.
          x-protobuf-index: 50
          x-since: 1.10.0
        parent_id:
          type: string
          description: The `job_id` of the job whose step enqueued this job.
          x-protobuf-index: 51
          x-since: 1.10.0
        type:
          type: string
          description: The kind of work, by which a worker selects the handler. Absent if the producer did not set it.
          x-protobuf-index: 52
          x-since: 1.10.0
        halt_on_failure:
          type: boolean
          description: Whether the job halts its sequence if it dies or fails. Present only in the `sequence_mode` `wait`.
          x-protobuf-index: 53
          x-since: 2.0.0
        halts_sequence:
          type: boolean
          description: |
            True while this dead or failed job halts its sequence, and absent otherwise. Returned only by getJob. End the halt with retryJob,
            rerunJob or skipJob.
          x-protobuf-index: 54
          x-since: 2.0.0
        waiting_step:
          type: string
          description: The name of the step, and of its signal, if `waiting_for` is `sleep` or `signal`. Returned only by getJob.
          x-protobuf-index: 55
          x-since: 2.0.0
        scheduled_for:
          type: string
          format: date-time
          description: |
            The time for which a schedule enqueued the job, or the time of the call to runSchedule. Retries and reruns keep it. Absent if no
            schedule enqueued the job.
          x-protobuf-index: 56
          x-since: 2.0.0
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
      description: The error that ended an attempt without an outcome.
      required: [reason, at]
      properties:
        reason:
          type: string
          description: |
            A machine-readable reason: the value that the worker sent to failJob (`failed` by default), or `lease_expired` if the lease of
            the last allowed attempt expired. It can also be `no_claims_left` if the job reached the highest possible fencing
            token, or `dependency_failed` if a dependency in `after` did not pass. It is `timeout` if the attempt exceeded
            `timeout_seconds`. It is `superseded` if a later job of the sequence cancelled the job, `not_started` if the job
            was not claimed before `start_by`, or `parent_cancelled` if the parent was cancelled while it waited for the job.
          x-protobuf-index: 1
        message:
          type: string
          description: A human-readable error message.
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
      description: The outcome of a validation.
      enum: [passed, failed]
      x-protobuf-enum: {passed: 1, failed: 2}
      example: passed

    EnqueueJobRequest:
      type: object
      description: A job to enqueue.
      required: [queue]
      properties:
        queue:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: 'The destination queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
          x-protobuf-index: 1
        payload:
          type: object
          additionalProperties: true
          description: |
            The input for the worker: a JSON object of at most 256 KiB in UTF-8, nested at most 64 levels deep. Defaults to the empty
            object. In Protobuf, this field contains the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 2
        priority:
          type: integer
          format: int32
          minimum: -2147483648
          maximum: 2147483647
          description: The priority, -2147483648 to 2147483647. Jobs with a higher priority are claimed first. Defaults to 0.
          x-server-default: 0
          x-protobuf-index: 3
        run_at:
          type: string
          format: date-time
          description: The earliest time at which the job can be claimed, by the database clock, in the years 1 to 9999. Defaults to now.
          x-server-default: now
          x-protobuf-index: 4
        max_attempts:
          type: integer
          format: int64
          minimum: 1
          maximum: 1000000
          description: |
            How many attempts are allowed before the job becomes `dead`, 1 to 1000000. Defaults to 5, or to 14 in the `sequence_mode` `wait`,
            which retries for at least an hour. A scheduled run gets 14 only with `halt_on_failure`. A queue's default overrides both.
          x-server-default: 5
          x-protobuf-data-type: uint32
          x-protobuf-index: 5
        unique_key:
          type: string
          minLength: 1
          maxLength: 256
          description: |
            A deduplication key that makes the call idempotent, 1 to 256 characters. If an unfinished job has the same queue and key, that
            job is returned instead. If both jobs have a `type` and the types differ, the call returns `already_exists`.
          x-protobuf-index: 6
        subject_digest:
          type: string
          pattern: '^sha256:[0-9a-f]{64}$'
          description: The digest of the artifact to validate, as `sha256:` followed by 64 lower-case hex digits.
          x-protobuf-index: 7
        concurrency_key:
          type: string
          minLength: 1
          maxLength: 256
          description: |
            A key that limits concurrency, 1 to 256 characters. Jobs in the queue that share the key are claimed one at a time, or up to the
            queue's `concurrency_limit_per_key`. Jobs that are waiting on their key do not block other jobs.
          x-protobuf-index: 8
          x-since: 1.7.0
        traceparent:
          type: string
          pattern: '^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$'
          description: |
            The job's trace, in W3C Trace Context `traceparent` format. If omitted, the request header of that name is used. If the header
            is also missing, a server that exports traces uses its own trace of the request.
          x-protobuf-index: 9
          x-since: 1.7.0
        labels:
          type: array
          maxItems: 16
          description: |
            Up to 16 labels for filtering with listJobs, such as `commit=9f86d08` or `nightly`. Each is 1 to 128 characters, without commas,
            double quotes, backslashes and control characters.
          items:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[^,\x22\x5c\x00-\x1f\x7f-\x9f]+$'
          x-protobuf-index: 10
          x-since: 1.7.0
        retry_delay_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          x-protobuf-data-type: uint32
          description: |
            The delay in seconds before the second attempt, 1 to 86400. The delay doubles with each further attempt. If omitted, the queue's
            setting applies (see UpdateQueueRequest).
          x-protobuf-index: 11
          x-since: 1.7.0
        retry_delay_max_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          x-protobuf-data-type: uint32
          description: |
            The maximum retry delay in seconds, 1 to 86400. Requires `retry_delay_seconds` and must not be less than it. Set both to the
            same value for a constant delay. If omitted, the maximum is one hour or `retry_delay_seconds`, whichever is greater.
          x-protobuf-index: 12
          x-since: 1.7.0
        non_retryable_reasons:
          type: string
          maxLength: 4096
          pattern: '^[A-Za-z0-9._:/,-]*$'
          description: |
            Comma-separated failure reasons that make the job `dead` immediately, at most 4096 characters. An empty string means none. If
            omitted, the queue's setting applies.
          x-protobuf-index: 13
          x-since: 1.7.0
        name:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            The name by which other jobs in the same enqueueJobs call refer to this job in `after`, 1 to 128 characters of
            `A-Z a-z 0-9 . _ : -`. Must be unique within the call.
          x-protobuf-index: 14
          x-since: 1.7.0
        after:
          type: array
          maxItems: 10000
          items:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            Up to 10000 dependencies. The job stays `queued` and cannot be claimed until all of them have succeeded with
            the outcome `passed`. Each entry is the `job_id` of a stored job or the `name` of a job in the same call, 1 to 128 characters
            of `A-Z a-z 0-9 . _ : -`. Unknown jobs and cycles are rejected.
          x-protobuf-index: 15
          x-since: 1.7.0
        on_dependency_failure:
          allOf:
            - $ref: '#/components/schemas/DependencyFailure'
          x-server-default: cancel
          description: |
            The action when a dependency in `after` finishes without passing. `cancel` marks this job `cancelled`, with the reason
            `dependency_failed` in `last_error`. `keep` leaves it waiting, so that the dependency can be retried. `run` makes it claimable
            once all dependencies have finished. Defaults to cancel.
          x-protobuf-index: 16
          x-since: 1.7.0
        retry_jitter_percent:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          minimum: 0
          maximum: 100
          description: |
            The maximum percentage by which the retry delay after a failure is randomly shortened, 0 to 100. Jitter spreads out the retries
            of jobs that failed together; 0 disables it. If omitted, the queue's setting applies.
          x-protobuf-index: 17
          x-since: 1.7.0
        timeout_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 2592000
          description: |
            How many seconds each attempt may run, 1 to 2592000, counted from its claim. The lease never extends past that deadline. The
            attempt then ends with the reason `timeout`, and the job is retried as after a failure. If omitted, the queue's setting applies,
            and without that setting there is no timeout.
          x-protobuf-data-type: uint32
          x-protobuf-index: 18
          x-since: 1.9.0
        subject:
          type: string
          pattern: '^(gitCommit:[0-9a-f]{40}|gitCommit:[0-9a-f]{64}|sha512:[0-9a-f]{128}|sha256:[0-9a-f]{64})$'
          description: |
            The git commit or artifact to validate, in lower-case hex: `gitCommit:` followed by 40 or 64 digits, `sha512:` followed by 128
            digits, or `sha256:` followed by 64 digits. A required attestation must name this subject, and also the `subject_digest` if the
            job has both.
          x-protobuf-index: 19
          x-since: 1.9.0
        request_id:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            An idempotency key, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`, unique within a batch. For 24 hours, the same principal and ID
            return the original job in its current state, even if it has finished. The other fields, except `traceparent`, must be the same.
          x-protobuf-index: 20
          x-since: 1.10.0
        sequence_key:
          type: string
          minLength: 1
          maxLength: 256
          description: |
            The job's sequence, 1 to 256 characters. Jobs of one queue and key run one at a time, in the order of their enqueueing.
            `sequence_mode` decides what happens to the earlier unfinished jobs. `sequence_mode` and `sequence_version` require this field.
          x-protobuf-index: 21
          x-since: 1.10.0
        sequence_mode:
          allOf:
            - $ref: '#/components/schemas/SequenceMode'
          x-server-default: wait
          description: |
            What happens to the earlier unfinished jobs of the `sequence_key`. With `wait`, they finish first, including their retries;
            see `halt_on_failure`. With `replace`, queued jobs are cancelled and a claimed job finishes first. With `cancel`, all are
            cancelled. One job can cancel at most 100. `after` can be combined only with `cancel`. Defaults to wait.
          x-protobuf-index: 22
          x-since: 1.10.0
        sequence_version:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          minimum: 0
          maximum: 9007199254740991
          description: |
            The version of the job's input, 0 to 9007199254740991. A version below the highest of the `sequence_key` is rejected with the
            reason `superseded`, so a late request cannot cancel newer work. The highest version is kept until all jobs of the sequence have
            finished and retention has deleted the last one.
          x-protobuf-index: 23
          x-since: 1.10.0
        max_delay_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          minimum: 1
          maximum: 31536000
          description: |
            The longest delay in seconds of a series of jobs that replace each other, 1 to 31536000, counted from the first job's
            enqueueing. Limits `run_at`, so that constant updates cannot postpone the work forever. Requires the `sequence_mode` `replace`.
          x-protobuf-index: 24
          x-since: 1.10.0
        start_by:
          type: string
          format: date-time
          description: |
            The deadline for the first claim, by the database clock, in the years 1 to 9999. Within a second after it, a job that was never
            claimed becomes `dead` with the reason `not_started`. Must not be before `run_at`.
          x-protobuf-index: 25
          x-since: 1.10.0
        delay_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          minimum: 0
          maximum: 31536000
          description: |
            How many seconds after its enqueueing the job becomes claimable, 0 to 31536000. Sets `run_at` by the database clock, and cannot
            be combined with it.
          x-protobuf-index: 26
          x-since: 1.10.0
        type:
          type: string
          minLength: 1
          maxLength: 256
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            The kind of work, 1 to 256 characters of `A-Z a-z 0-9 . _ : -`. Workers select the handler by it, so one queue can hold many
            kinds. Claims ignore it: a worker releases a job whose type it does not know. Reruns and dead letters keep the type.
          x-protobuf-index: 27
          x-since: 1.10.0
        halt_on_failure:
          type: boolean
          description: |
            Whether the later jobs of the `sequence_key` wait for an operator if this job dies or completes with the outcome `failed`. The halt
            ends with retryJob, rerunJob or skipJob, or with a later job in the `sequence_mode` `replace` or `cancel`. True requires a
            `sequence_key` and the mode `wait`. Defaults to true in that mode, except in the job of a schedule.
          x-protobuf-index: 28
          x-since: 2.0.0
      example:
        queue: validate
        payload: {path: spec/openapi.yaml}
        subject_digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08

    EnqueueJobsRequest:
      type: object
      description: A batch of jobs to enqueue atomically.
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
          description: One job per entry, in request order.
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
          description: The jobs on this page, newest first.
          items:
            $ref: '#/components/schemas/Job'
          x-protobuf-index: 1
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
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
      description: A worker's request for jobs.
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
            The worker label, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`. Concurrent workers with the same principal need different
            labels.
          x-protobuf-index: 2
        lease_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          description: The lease duration in seconds, 1 to 86400. Heartbeats extend the lease. Defaults to 60.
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
          maximum: 1000
          description: |
            The maximum number of jobs to claim, 1 to 1000. Fewer are returned once their payloads total 8 MiB, or if the
            server is low on memory. Defaults to 1, but a request with a positive `max_jobs_ahead` and no `max_jobs` claims only ahead.
          x-server-default: 1
          x-protobuf-data-type: uint32
          x-protobuf-index: 5
        request_id:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            An idempotency key, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. Use a new ID for each new claim. A retry by the same holder
            returns the same jobs while they are still held. A retry with `wait_seconds` 0 also ends the original call's wait.
            Send one when you abandon a long poll, because a proxy can hide the disconnect. A retry that arrives before the original call
            commits may return no jobs; the original call's jobs then stay claimed until their leases expire.
          x-made-by-client: true
          x-protobuf-index: 6
        max_jobs_ahead:
          type: integer
          format: int32
          minimum: 0
          maximum: 1000
          description: |
            How many jobs to claim beyond `max_jobs`, 0 to 1000, for a worker that will start them later. A response has at most 1000 jobs.
            Jobs are claimed ahead in claim order, up to the first job that must start immediately: one that would be on its last attempt, or
            has a timeout, `start_by`, or a unique, sequence or concurrency key. No job is claimed ahead if any of the queues has limits or
            concurrency keys, or once the call has begun to wait. A request without `max_jobs` does not wait. Defaults to 0.
          x-server-default: 0
          x-protobuf-data-type: uint32
          x-protobuf-index: 7
          x-since: 2.0.0
      example:
        queues: [validate]
        worker: w1
        lease_seconds: 60
        wait_seconds: 20

    ClaimJobResponse:
      type: object
      additionalProperties: true
      description: The result of a claim request.
      required: [jobs]
      properties:
        jobs:
          type: array
          description: The claimed jobs in claim order, at most `max_jobs` plus `max_jobs_ahead`; empty when nothing was claimable.
          items:
            $ref: '#/components/schemas/Job'
          x-protobuf-index: 1
        fencing_enforced:
          type: boolean
          description: |
            True if the server checks every `fencing_token` that it receives. A server that omits this field may ignore the
            token.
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
      description: A heartbeat from the job's holder.
      required: [worker]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The worker label used to claim the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
        lease_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          description: |
            The new lease duration in seconds from now, 1 to 86400. If omitted, the lease keeps the duration that the claim or a later
            heartbeat last specified.
          x-server-default: the last specified duration
          x-protobuf-data-type: uint32
          x-protobuf-index: 2
        progress:
          type: integer
          format: int32
          minimum: 0
          maximum: 100
          description: Percent complete, 0 to 100. Unchanged if omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 3
        status_message:
          type: string
          maxLength: 4096
          description: A human-readable status, at most 4096 characters. Unchanged if omitted.
          x-protobuf-index: 4
        fencing_token:
          type: integer
          format: int64
          minimum: 0
          maximum: 4294967295
          description: |
            The claim's fencing token: the job's `attempts` as returned by claimJob, 1 to 4294967295. If that claim is no longer current,
            the call returns `not_found` and changes nothing. If the token is omitted or 0, only the holder's name is checked, or the call
            returns `failed_precondition` if tokens are required. A decimal string is also accepted.
          x-protobuf-data-type: uint64
          x-protobuf-index: 5
          x-since: 1.1.0
        omit_payload:
          type: boolean
          description: |
            If true, the response omits `payload`, which the holder already has and which can be 256 KiB. Defaults to false.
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
      description: The outcome reported by the job's holder.
      required: [worker, outcome]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The worker label used to claim the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
        outcome:
          allOf:
            - $ref: '#/components/schemas/JobOutcome'
          description: The validation outcome, `passed` or `failed`.
          x-protobuf-index: 2
        summary:
          type: string
          maxLength: 4096
          description: A human-readable summary of the outcome, at most 4096 characters.
          x-protobuf-index: 3
        result:
          type: object
          additionalProperties: true
          description: |
            The machine-readable result: a JSON object of at most 256 KiB in UTF-8, nested at most 64 levels deep. In Protobuf, this field
            contains the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 4
        attestation:
          allOf:
            - $ref: '#/components/schemas/Attestation'
          description: |
            The attestation, stored byte for byte in the transaction that completes the job. An in-toto Statement that contradicts the
            completion is rejected. Other content can cause a rejection only if the queue requires attestations.
          x-protobuf-index: 5
        log_url:
          type: string
          maxLength: 2048
          pattern: '^https?://\S+$'
          description: The `http` or `https` URL of the job's log, at most 2048 characters. The server never fetches it.
          x-protobuf-index: 6
        fencing_token:
          type: integer
          format: int64
          minimum: 0
          maximum: 4294967295
          description: |
            The claim's fencing token: the job's `attempts` as returned by claimJob, 1 to 4294967295. If that claim is no longer current,
            the call returns `failed_precondition` and changes nothing. If the token is omitted or 0, only the holder's name is checked, or
            the call returns `failed_precondition` if tokens are required. A decimal string is also accepted.
          x-protobuf-data-type: uint64
          x-protobuf-index: 7
          x-since: 1.1.0
        claim_next:
          allOf:
            - $ref: '#/components/schemas/ClaimNext'
          description: |
            If the call is applied, also claims a job for the same worker in the same transaction and returns it as `next_job`. If
            `next_job` is absent, call claimJob.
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
        A signed or unsigned statement of what was validated. If the queue requires attestations, it must be an in-toto Statement v1 or
        v0.1: bare, in a DSSE envelope or in a Sigstore bundle. It must then be strict UTF-8 JSON without duplicate keys, nested at most 32
        levels deep, with 1 to 64 subjects that each have a digest. An envelope needs 1 to 8 signatures, with a `keyid` of at most 256
        characters. Other queues accept any bytes, except a Statement that contradicts the completion.
      required: [media_type, body]
      properties:
        media_type:
          type: string
          minLength: 3
          maxLength: 128
          pattern: '^[A-Za-z0-9!#$&^_.+-]+/[A-Za-z0-9!#$&^_.+-]+$'
          description: |
            The media type of the body, 3 to 128 characters: `application/vnd.in-toto+json` for an in-toto Statement,
            `application/vnd.dsse.envelope.v1+json` for a signed Statement, or any other `type/subtype` without parameters. The
            server also parses `application/vnd.in-toto.PREDICATE+dsse` as a DSSE envelope, and `application/vnd.dev.sigstore.bundle+json`
            and `application/vnd.dev.sigstore.bundle.v0.3+json` as a Sigstore bundle. Other types are not parsed.
          x-protobuf-index: 1
        body:
          type: string
          format: byte
          description: The attestation content, 1 byte to 1 MiB. Base64-encoded in JSON.
          x-protobuf-index: 2
      example:
        media_type: application/vnd.in-toto+json
        body: eyJfdHlwZSI6Imh0dHBzOi8vaW4tdG90by5pby9TdGF0ZW1lbnQvdjEiLCJzdWJqZWN0IjpbeyJkaWdlc3QiOnsic2hhMjU2IjoiOWY4NmQwODE4ODRjN2Q2NTlhMmZlYWEwYzU1YWQwMTVhM2JmNGYxYjJiMGI4MjJjZDE1ZDZjMTViMGYwMGEwOCJ9fV0sInByZWRpY2F0ZVR5cGUiOiJodHRwczovL2luLXRvdG8uaW8vYXR0ZXN0YXRpb24vdGVzdC1yZXN1bHQvdjAuMSIsInByZWRpY2F0ZSI6eyJyZXN1bHQiOiJQQVNTRUQifX0=

    FailJobRequest:
      type: object
      description: A failure reported by the job's holder.
      required: [worker]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The worker label used to claim the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
        reason:
          type: string
          minLength: 1
          maxLength: 256
          description: A machine-readable reason, 1 to 256 characters, stored in `last_error`. Defaults to `failed`.
          x-server-default: failed
          x-protobuf-index: 2
        message:
          type: string
          maxLength: 4096
          description: A human-readable message, at most 4096 characters, stored in `last_error`.
          x-protobuf-index: 3
        retry_delay_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 31536000
          description: |
            Seconds before the job can be claimed again, 0 to 31536000 (one year). If omitted, the retry settings of the job or queue apply.
            By default, the backoff starts at 1 second and doubles with each used attempt up to 1 hour, and jitter shortens it by up to
            half.
          x-server-default: exponential backoff with jitter
          x-protobuf-data-type: uint32
          x-protobuf-index: 4
        terminal:
          type: boolean
          description: If true, the job becomes `dead` even if attempts remain. Defaults to false.
          x-server-default: false
          x-protobuf-index: 5
        fencing_token:
          type: integer
          format: int64
          minimum: 0
          maximum: 4294967295
          description: |
            The claim's fencing token: the job's `attempts` as returned by claimJob, 1 to 4294967295. If that claim is no longer current,
            the call returns `not_found` and changes nothing. If the token is omitted or 0, only the holder's name is checked, or the call
            returns `failed_precondition` if tokens are required. A decimal string is also accepted.
          x-protobuf-data-type: uint64
          x-protobuf-index: 6
          x-since: 1.1.0
        claim_next:
          allOf:
            - $ref: '#/components/schemas/ClaimNext'
          description: |
            If the call is applied, also claims a job for the same worker in the same transaction and returns it as `next_job`. If
            `next_job` is absent, call claimJob.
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
      description: A holder's request to release its claim.
      required: [worker]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The worker label used to claim the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
        fencing_token:
          type: integer
          format: int64
          minimum: 0
          maximum: 4294967295
          description: |
            The claim's fencing token: the job's `attempts` as returned by claimJob, 1 to 4294967295. If that claim is no longer current,
            the call returns `not_found` and changes nothing. If the token is omitted or 0, only the holder's name is checked, or the call
            returns `failed_precondition` if tokens are required. A decimal string is also accepted.
          x-protobuf-data-type: uint64
          x-protobuf-index: 2
          x-since: 1.1.0
        delay_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 2592000
          x-server-default: 0
          description: Seconds until the job can be claimed again, 0 to 2592000. Defaults to 0, which keeps the job's place in the queue.
          x-protobuf-data-type: uint32
          x-protobuf-index: 3
          x-since: 1.9.0
      example:
        worker: w1
        fencing_token: 1

    Step:
      type: object
      additionalProperties: true
      description: A unit of a job's progress, which outlasts the attempt that saved it.
      required: [name, revision, wait, attempts, holder, saved_at]
      properties:
        name:
          type: string
          description: The name of the step, unique within the job.
          x-protobuf-index: 1
          x-since: 1.10.0
        revision:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: The revision of the value, 0 to 2147483647.
          x-protobuf-index: 2
          x-since: 1.10.0
        value:
          type: object
          additionalProperties: true
          x-protobuf-data-type: bytes
          description: |
            The value as the holder sent it, or absent if it sent none. In Protobuf, this field contains the UTF-8 bytes of the JSON object.
          x-protobuf-index: 3
          x-since: 1.10.0
        children:
          type: array
          items:
            type: string
          description: The `job_id` of each child, in request order. Absent if the step has no children.
          x-protobuf-index: 4
          x-since: 1.10.0
        wait:
          type: boolean
          description: True if the step was saved with `wait`.
          x-protobuf-index: 5
          x-since: 1.10.0
        attempts:
          type: integer
          format: int64
          x-protobuf-data-type: uint32
          description: The fencing token of the claim that saved this revision, 1 to 4294967295.
          x-protobuf-index: 6
          x-since: 1.10.0
        holder:
          type: string
          description: The holder that saved this revision, as `<principal>|<worker label>`.
          x-protobuf-index: 7
          x-since: 1.10.0
        saved_at:
          type: string
          format: date-time
          description: When this revision was saved.
          x-protobuf-index: 8
          x-since: 1.10.0
        wake_at:
          type: string
          format: date-time
          description: When a sleep ends, or a wait for a signal times out. Present only in a step that waitInStep saved.
          x-protobuf-index: 9
          x-since: 2.0.0
        signal:
          type: string
          description: |
            The state of a wait for a signal, and absent in other steps. If it is `received`, `value` is the signal's value. A wait stays `waiting`
            after `wake_at` until its handler resumes. Later releases may add values.
          x-extensible-enum: [waiting, received, timed_out]
          x-protobuf-enum-name: SignalState
          x-protobuf-enum: {waiting: 1, received: 2, timed_out: 3}
          x-protobuf-index: 10
          x-since: 2.0.0
        signalled_by:
          type: string
          description: The principal that sent the signal, if `signal` is `received`.
          x-protobuf-index: 11
          x-since: 2.0.0
      example:
        name: export
        revision: 0
        value: {rows: 1200}
        wait: false
        attempts: 1
        holder: local|w1
        saved_at: '2026-12-01T10:00:05.000Z'

    SaveStepRequest:
      type: object
      description: A holder's step.
      required: [worker, fencing_token, name]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The worker label used to claim the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-protobuf-index: 1
          x-since: 1.10.0
        fencing_token:
          type: integer
          format: int64
          minimum: 1
          maximum: 4294967295
          x-protobuf-data-type: uint64
          description: |
            The claim's fencing token: the job's `attempts` as returned by claimJob, 1 to 4294967295. If that claim is no longer current,
            the call returns `not_found` and changes nothing. A decimal string is also accepted.
          x-protobuf-index: 2
          x-since: 1.10.0
        name:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The name of the step, unique within the job: 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-protobuf-index: 3
          x-since: 1.10.0
        revision:
          type: integer
          format: int32
          minimum: 0
          maximum: 2147483647
          x-server-default: 0
          x-protobuf-data-type: uint32
          description: |
            The revision of the value, 0 to 2147483647. Only a higher revision overwrites a stored value, so a delayed request cannot rewind
            a cursor. Defaults to 0, which saves the value once.
          x-protobuf-index: 4
          x-since: 1.10.0
        value:
          type: object
          additionalProperties: true
          x-protobuf-data-type: bytes
          description: A JSON object of up to 64 KiB. In Protobuf, this field contains the UTF-8 bytes of the JSON object.
          x-protobuf-index: 5
          x-since: 1.10.0
        jobs:
          type: array
          maxItems: 1000
          items:
            $ref: '#/components/schemas/EnqueueJobRequest'
          description: |
            Up to 1000 children, as in enqueueJobs but without `request_id`. Ignored if the step exists. With `wait`, a child cannot have a
            `unique_key` or `sequence_key`, and its `after` can name only other children of this step, because the parent could otherwise
            wait for itself.
          x-protobuf-index: 6
          x-since: 1.10.0
        wait:
          type: boolean
          description: |
            If true, and a child of this step is unfinished, the call releases the claim without using an attempt. The job becomes claimable
            again when all of those children have finished, with any outcome. Cancelling the job meanwhile cancels them. Defaults to false.
          x-protobuf-index: 7
          x-since: 1.10.0
      example:
        worker: w1
        fencing_token: 1
        name: export
        value: {rows: 1200}

    SaveStepResponse:
      type: object
      additionalProperties: true
      description: The result of saving a step.
      required: [step, waiting]
      properties:
        step:
          allOf:
            - $ref: '#/components/schemas/Step'
          description: The stored step, which an earlier call may have saved.
          x-protobuf-index: 1
          x-since: 1.10.0
        waiting:
          type: boolean
          description: True if the claim has been released to wait. The worker must stop the attempt and report nothing.
          x-protobuf-index: 2
          x-since: 1.10.0
      example:
        waiting: false
        step:
          name: export
          revision: 0
          value: {rows: 1200}
          wait: false
          attempts: 1
          holder: local|w1
          saved_at: '2026-12-01T10:00:05.000Z'

    WaitInStepRequest:
      type: object
      description: A holder's request to sleep, or to wait for a signal. Set exactly one of `duration_milliseconds` and `until`.
      required: [worker, fencing_token, name]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The worker label used to claim the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-protobuf-index: 1
          x-since: 2.0.0
        fencing_token:
          type: integer
          format: int64
          minimum: 1
          maximum: 4294967295
          x-protobuf-data-type: uint64
          description: |
            The claim's fencing token: the job's `attempts` as returned by claimJob, 1 to 4294967295. If that claim is no longer current,
            the call returns `not_found` and changes nothing. A decimal string is also accepted.
          x-protobuf-index: 2
          x-since: 2.0.0
        name:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The name of the step, unique within the job: 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-protobuf-index: 3
          x-since: 2.0.0
        duration_milliseconds:
          type: integer
          format: int64
          minimum: 0
          maximum: 315360000000
          x-protobuf-data-type: uint64
          description: How long to wait, by the database's clock, 0 to 315360000000 milliseconds (3,650 days).
          x-protobuf-index: 4
          x-since: 2.0.0
        until:
          type: string
          format: date-time
          description: When to wake, at most 3,650 days from now. A time in the past ends the wait immediately.
          x-protobuf-index: 5
          x-since: 2.0.0
        signal:
          type: boolean
          description: True waits for a signal with the step's name, and makes the wake time a timeout. Defaults to false.
          x-server-default: false
          x-protobuf-index: 6
          x-since: 2.0.0
      example:
        worker: w1
        fencing_token: 1
        name: payment
        duration_milliseconds: 86400000
        signal: true

    SignalJobRequest:
      type: object
      description: A signal for a job. Set either `job_id`, or `queue` and `unique_key`.
      required: [name]
      properties:
        job_id:
          type: string
          minLength: 1
          maxLength: 64
          pattern: '^[A-Za-z0-9_-]+$'
          description: The ID of the job, 1 to 64 characters.
          x-protobuf-index: 1
          x-since: 2.0.0
        queue:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: 'The queue of the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
          x-protobuf-index: 2
          x-since: 2.0.0
        unique_key:
          type: string
          minLength: 1
          maxLength: 256
          description: The unique key of an unfinished job in `queue`, 1 to 256 characters.
          x-protobuf-index: 3
          x-since: 2.0.0
        name:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The name of the signal, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 4
          x-since: 2.0.0
        value:
          type: object
          additionalProperties: true
          x-protobuf-data-type: bytes
          description: |
            A JSON object of up to 64 KiB, which the handler receives as it is. In Protobuf, this field contains the UTF-8 bytes of the JSON object.
            An omitted value is stored as an empty object.
          x-protobuf-index: 5
          x-since: 2.0.0
        request_id:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            An idempotency key, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. A retry by the same principal returns the stored signal, even if the
            job has finished and another job has its unique key. The key is kept as long as the job.
          x-made-by-client: true
          x-protobuf-index: 6
          x-since: 2.0.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        name: payment
        value: {receipt: r-77}

    Signal:
      type: object
      additionalProperties: true
      description: A signal that was sent to a job. The step that receives the signal has its value.
      required: [job_id, name, principal, sent_at]
      properties:
        job_id:
          type: string
          description: The ID of the job.
          x-protobuf-index: 1
          x-since: 2.0.0
        name:
          type: string
          description: The name of the signal.
          x-protobuf-index: 2
          x-since: 2.0.0
        principal:
          type: string
          description: The principal that sent the signal.
          x-protobuf-index: 3
          x-since: 2.0.0
        sent_at:
          type: string
          format: date-time
          description: When the signal was stored.
          x-protobuf-index: 4
          x-since: 2.0.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        name: payment
        principal: local
        sent_at: '2026-12-01T10:00:05.000Z'

    FindStepRequest:
      type: object
      description: A holder's request for a step of its job.
      required: [worker, fencing_token, name]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The worker label used to claim the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-protobuf-index: 1
          x-since: 1.10.0
        fencing_token:
          type: integer
          format: int64
          minimum: 1
          maximum: 4294967295
          x-protobuf-data-type: uint64
          description: |
            The claim's fencing token: the job's `attempts` as returned by claimJob, 1 to 4294967295. If that claim is no longer current,
            the call returns `not_found` and changes nothing. A decimal string is also accepted.
          x-protobuf-index: 2
          x-since: 1.10.0
        name:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The name of the step, unique within the job: 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-protobuf-index: 3
          x-since: 1.10.0
        page_token:
          type: string
          minLength: 1
          maxLength: 256
          description: The `next_page_token` from the previous page, 1 to 256 characters. Omit it to get the first page.
          x-protobuf-index: 4
          x-since: 1.10.0
      example:
        worker: w1
        fencing_token: 1
        name: export

    FindStepResponse:
      type: object
      additionalProperties: true
      description: A step and a page of its children.
      required: [children]
      properties:
        step:
          allOf:
            - $ref: '#/components/schemas/Step'
          description: The step. Absent if the job has no step with this name.
          x-protobuf-index: 1
          x-since: 1.10.0
        children:
          type: array
          items:
            $ref: '#/components/schemas/Job'
          description: The children on this page, in the order of their request.
          x-protobuf-index: 2
          x-since: 1.10.0
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
          x-protobuf-index: 3
          x-since: 1.10.0
      example:
        children: []
        step:
          name: export
          revision: 0
          value: {rows: 1200}
          wait: false
          attempts: 1
          holder: local|w1
          saved_at: '2026-12-01T10:00:05.000Z'

    ListJobStepsResponse:
      type: object
      additionalProperties: true
      x-page: {items: steps, of: Step, next: next_page_token, parameter: page_token}
      description: A page of a job's steps.
      required: [steps]
      properties:
        steps:
          type: array
          items:
            $ref: '#/components/schemas/Step'
          description: The steps on this page, in the order in which they were first saved.
          x-protobuf-index: 1
          x-since: 1.10.0
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
          x-protobuf-index: 2
          x-since: 1.10.0
        pending_signals:
          type: array
          description: The signals that no step has received yet, oldest first. Present only on the first page, if there are any.
          items:
            $ref: '#/components/schemas/Signal'
          x-protobuf-index: 3
          x-since: 2.0.0
      example:
        steps:
          - name: export
            revision: 0
            value: {rows: 1200}
            wait: false
            attempts: 1
            holder: local|w1
            saved_at: '2026-12-01T10:00:05.000Z'

    AppendJobLogRequest:
      type: object
      description: Output from the job's holder.
      required: [worker, offset, data]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The worker label used to claim the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-protobuf-index: 1
          x-since: 1.9.0
        fencing_token:
          type: integer
          format: int64
          minimum: 0
          maximum: 4294967295
          description: |
            The claim's fencing token: the job's `attempts` as returned by claimJob, 1 to 4294967295. If that claim is no longer current,
            the call returns `not_found` and changes nothing. If the token is omitted or 0, only the holder's name is checked, or the call
            returns `failed_precondition` if tokens are required. A decimal string is also accepted.
          x-protobuf-data-type: uint64
          x-protobuf-index: 2
          x-since: 1.9.0
        offset:
          type: integer
          format: int64
          minimum: 0
          maximum: 1125899906842624
          description: How many bytes of this attempt's output precede `data`, 0 to 1125899906842624.
          x-protobuf-data-type: uint64
          x-protobuf-index: 3
          x-since: 1.9.0
        data:
          type: string
          format: byte
          description: The output, 1 byte to 1 MiB. Base64-encoded in JSON.
          x-protobuf-index: 4
          x-since: 1.9.0
      example:
        worker: w1
        fencing_token: 1
        offset: 0
        data: bWFrZSB0ZXN0Cg==

    AppendJobLogResponse:
      type: object
      additionalProperties: true
      description: The log after an append.
      required: [size]
      properties:
        size:
          type: integer
          format: int64
          description: How many bytes the log has, including gaps. This is the next `offset`.
          x-protobuf-data-type: uint64
          x-protobuf-index: 1
          x-since: 1.9.0
      example:
        size: 10

    JobLog:
      type: object
      additionalProperties: true
      description: A part of one attempt's log.
      required: [job_id, attempt, offset, next_offset, size, complete]
      properties:
        job_id:
          type: string
          description: The ID of the job.
          x-protobuf-index: 1
          x-since: 1.9.0
        attempt:
          type: integer
          format: int64
          description: The attempt's fencing token, 0 to 4294967295. The value is 0 if the job has not been claimed yet.
          x-protobuf-data-type: uint32
          x-protobuf-index: 2
          x-since: 1.9.0
        offset:
          type: integer
          format: int64
          description: How many bytes of output precede `data`. If this exceeds the requested offset, the bytes in between were not kept.
          x-protobuf-data-type: uint64
          x-protobuf-index: 3
          x-since: 1.9.0
        data:
          type: string
          format: byte
          description: The output, which need not be valid UTF-8. Base64-encoded in JSON. Absent if there is none at this offset.
          x-protobuf-index: 4
          x-since: 1.9.0
        next_offset:
          type: integer
          format: int64
          description: How many bytes of output precede the next part. Pass this value as `offset` to continue.
          x-protobuf-data-type: uint64
          x-protobuf-index: 5
          x-since: 1.9.0
        size:
          type: integer
          format: int64
          description: How many bytes the log has so far, including gaps.
          x-protobuf-data-type: uint64
          x-protobuf-index: 6
          x-since: 1.9.0
        complete:
          type: boolean
          description: True if the attempt has ended and no bytes follow `data`. Also true for a job that finished without being claimed.
          x-protobuf-index: 7
          x-since: 1.9.0
        error:
          allOf:
            - $ref: '#/components/schemas/JobError'
          description: The error that ended this attempt. Absent if the attempt is running, completed the job, or was released or cancelled.
          x-protobuf-index: 8
          x-since: 1.9.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        attempt: 1
        offset: 0
        data: bWFrZSB0ZXN0Cg==
        next_offset: 10
        size: 10
        complete: false

    Artifact:
      type: object
      additionalProperties: true
      description: A finished file of a job.
      required: [job_id, name, size, digest, executable, kind]
      properties:
        job_id:
          type: string
          description: The ID of the job that produced the file.
          x-protobuf-index: 1
          x-since: 1.10.0
        job_name:
          type: string
          description: The `name` of that job. Absent if it has none.
          x-protobuf-index: 2
          x-since: 1.10.0
        name:
          type: string
          description: A relative path with `/` between its parts.
          x-protobuf-index: 3
          x-since: 1.10.0
        size:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: How many bytes the file has.
          x-protobuf-index: 4
          x-since: 1.10.0
        digest:
          type: string
          description: The SHA-256 of the file as the worker reported it, as `sha256:<64 lower-case hex digits>`.
          x-protobuf-index: 5
          x-since: 1.10.0
        executable:
          type: boolean
          description: Whether the file is executable.
          x-protobuf-index: 6
          x-since: 1.10.0
        kind:
          type: string
          x-extensible-enum: [file, junit, symlink]
          x-protobuf-enum-name: ArtifactKind
          x-protobuf-enum: {file: 1, junit: 2, symlink: 3}
          description: |
            One of `file`, `junit` for a JUnit XML report, and `symlink` for a symbolic link, whose content is its target.
            Later releases may add values.
          x-protobuf-index: 7
          x-since: 1.10.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        job_name: build
        name: dist/shop
        size: 4
        digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
        executable: true
        kind: file

    ArtifactKind:
      type: string
      description: What an artifact contains.
      enum: [file, junit, symlink]
      x-protobuf-enum: {file: 1, junit: 2, symlink: 3}
      example: junit

    AppendJobArtifactRequest:
      type: object
      description: A chunk of a file from the job's holder.
      required: [worker, fencing_token, name, offset]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The worker label used to claim the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-protobuf-index: 1
          x-since: 1.10.0
        fencing_token:
          type: integer
          format: int64
          minimum: 1
          maximum: 4294967295
          x-protobuf-data-type: uint64
          description: |
            The claim's fencing token: the job's `attempts` as returned by claimJob, 1 to 4294967295. If that claim is no longer current,
            the call returns `not_found` and changes nothing. A decimal string is also accepted.
          x-protobuf-index: 2
          x-since: 1.10.0
        name:
          type: string
          minLength: 1
          maxLength: 512
          description: |
            A relative path of 1 to 512 characters, with `/` between its parts. Backslashes, control characters, a drive letter, and parts
            that are empty, `.`, `..` or `.git` are rejected.
          x-protobuf-index: 3
          x-since: 1.10.0
        offset:
          type: integer
          format: int64
          minimum: 0
          maximum: 1099511627776
          x-protobuf-data-type: uint64
          description: How many bytes of the file precede `data`, 0 to 1099511627776.
          x-protobuf-index: 4
          x-since: 1.10.0
        data:
          type: string
          format: byte
          description: Up to 1 MiB of the file. Base64-encoded in JSON. Omit it for an empty file.
          x-protobuf-index: 5
          x-since: 1.10.0
        executable:
          type: boolean
          x-server-default: false
          description: Whether the file is executable. Any chunk of the file can set this. Defaults to false.
          x-protobuf-index: 6
          x-since: 1.10.0
        kind:
          allOf:
            - $ref: '#/components/schemas/ArtifactKind'
          x-server-default: file
          description: |
            One of `file`, `junit` for a JUnit XML report, and `symlink` (since 2.0.0) for a symbolic link, whose content is its target.
            Any chunk of the file can set this. Defaults to file.
          x-protobuf-index: 7
          x-since: 1.10.0
        digest:
          type: string
          pattern: '^sha256:[0-9a-f]{64}$'
          description: The SHA-256 of the whole file, as `sha256:` followed by 64 lower-case hex digits. Send it with the last chunk only.
          x-protobuf-index: 8
          x-since: 1.10.0
      example:
        worker: w1
        fencing_token: 1
        name: dist/shop
        offset: 0
        data: dGVzdA==
        digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08

    AppendJobArtifactResponse:
      type: object
      additionalProperties: true
      description: The file after an upload.
      required: [size]
      properties:
        size:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: How many bytes the file has so far. This is the next `offset`.
          x-protobuf-index: 1
          x-since: 1.10.0
      example:
        size: 4

    ListJobArtifactsResponse:
      type: object
      additionalProperties: true
      x-page: {items: artifacts, of: Artifact, next: next_page_token, parameter: page_token}
      description: A page of a job's artifacts.
      required: [artifacts]
      properties:
        artifacts:
          type: array
          items:
            $ref: '#/components/schemas/Artifact'
          description: The artifacts on this page, sorted by name.
          x-protobuf-index: 1
          x-since: 1.10.0
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
          x-protobuf-index: 2
          x-since: 1.10.0
      example:
        artifacts:
          - job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
            job_name: build
            name: dist/shop
            size: 4
            digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
            executable: true
            kind: file

    ArtifactChunk:
      type: object
      additionalProperties: true
      description: A part of an artifact.
      required: [next_offset, size]
      properties:
        data:
          type: string
          format: byte
          description: The bytes from the requested offset. Base64-encoded in JSON. Absent at the end of the file.
          x-protobuf-index: 1
          x-since: 1.10.0
        next_offset:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: How many bytes precede the next part. Pass this value as `offset` until it equals `size`.
          x-protobuf-index: 2
          x-since: 1.10.0
        size:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: How many bytes the whole file has.
          x-protobuf-index: 3
          x-since: 1.10.0
      example:
        data: dGVzdA==
        next_offset: 4
        size: 4

    ListDependencyArtifactsRequest:
      type: object
      description: A holder's request for the artifacts of its job's dependencies.
      required: [worker, fencing_token]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The worker label used to claim the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-protobuf-index: 1
          x-since: 1.10.0
        fencing_token:
          type: integer
          format: int64
          minimum: 1
          maximum: 4294967295
          x-protobuf-data-type: uint64
          description: |
            The claim's fencing token: the job's `attempts` as returned by claimJob, 1 to 4294967295. If that claim is no longer current,
            the call returns `not_found` and changes nothing. A decimal string is also accepted.
          x-protobuf-index: 2
          x-since: 1.10.0
        page_token:
          type: string
          minLength: 1
          maxLength: 4096
          description: The `next_page_token` from the previous page, 1 to 4096 characters. Omit it to get the first page.
          x-protobuf-index: 3
          x-since: 1.10.0
      example:
        worker: w1
        fencing_token: 1

    DependencyArtifacts:
      type: object
      additionalProperties: true
      description: A page of the artifacts of a job's dependencies.
      required: [artifacts]
      properties:
        artifacts:
          type: array
          items:
            $ref: '#/components/schemas/Artifact'
          description: The artifacts on this page, sorted by job ID and name.
          x-protobuf-index: 1
          x-since: 1.10.0
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
          x-protobuf-index: 2
          x-since: 1.10.0
      example:
        artifacts:
          - job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
            job_name: build
            name: dist/shop
            size: 4
            digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
            executable: true
            kind: file

    GetDependencyArtifactRequest:
      type: object
      description: A holder's request for a part of a dependency's artifact.
      required: [worker, fencing_token, dependency_id, name]
      properties:
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The worker label used to claim the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.
          x-protobuf-index: 1
          x-since: 1.10.0
        fencing_token:
          type: integer
          format: int64
          minimum: 1
          maximum: 4294967295
          x-protobuf-data-type: uint64
          description: |
            The claim's fencing token: the job's `attempts` as returned by claimJob, 1 to 4294967295. If that claim is no longer current,
            the call returns `not_found` and changes nothing. A decimal string is also accepted.
          x-protobuf-index: 2
          x-since: 1.10.0
        dependency_id:
          type: string
          minLength: 1
          maxLength: 64
          pattern: '^[A-Za-z0-9_-]+$'
          description: The artifact's `job_id`, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-protobuf-index: 3
          x-since: 1.10.0
        name:
          type: string
          minLength: 1
          maxLength: 512
          description: The artifact's name, 1 to 512 characters.
          x-protobuf-index: 4
          x-since: 1.10.0
        offset:
          type: integer
          format: int64
          minimum: 0
          maximum: 1099511627776
          x-protobuf-data-type: uint64
          x-server-default: 0
          description: How many bytes to skip, 0 to 1099511627776. Defaults to 0.
          x-protobuf-index: 5
          x-since: 1.10.0
      example:
        worker: w1
        fencing_token: 1
        dependency_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        name: dist/shop

    FindReusableResultsRequest:
      type: object
      description: The inputs for which to find passed jobs.
      required: [queries]
      properties:
        queries:
          type: array
          minItems: 1
          maxItems: 1000
          items:
            $ref: '#/components/schemas/ReusableResultQuery'
          description: The inputs to look up, 1 to 1000 of them.
          x-protobuf-index: 1
          x-since: 1.10.0
        max_age_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 2147483647
          x-protobuf-data-type: uint32
          x-server-default: 604800
          description: How many seconds ago a job may have finished, 0 to 2147483647. Defaults to 604800, which is 7 days.
          x-protobuf-index: 2
          x-since: 1.10.0
        allow_unsandboxed:
          type: boolean
          x-server-default: false
          description: Whether a job that ran without a sandbox also matches. Defaults to false.
          x-protobuf-index: 3
          x-since: 1.10.0
      example:
        queries:
          - queue: checks
            input_digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08

    ReusableResultQuery:
      type: object
      description: The inputs of one check.
      required: [queue, input_digest]
      properties:
        queue:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            The queue of the check, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.
          x-protobuf-index: 1
          x-since: 1.10.0
        input_digest:
          type: string
          pattern: '^sha256:[0-9a-f]{64}$'
          description: The digest of the check's inputs, as `sha256:` followed by 64 lower-case hex digits.
          x-protobuf-index: 2
          x-since: 1.10.0
      example:
        queue: checks
        input_digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08

    FindReusableResultsResponse:
      type: object
      additionalProperties: true
      description: The passed jobs that were found.
      required: [results]
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ReusableResult'
          description: One entry for each query that has a match, in the order of the queries.
          x-protobuf-index: 1
          x-since: 1.10.0
      example:
        results: []

    ReusableResult:
      type: object
      additionalProperties: true
      description: A query and its match.
      required: [queue, input_digest, job]
      properties:
        queue:
          type: string
          description: The queue of the query.
          x-protobuf-index: 1
          x-since: 1.10.0
        input_digest:
          type: string
          description: The input digest of the query.
          x-protobuf-index: 2
          x-since: 1.10.0
        job:
          allOf:
            - $ref: '#/components/schemas/Job'
          description: The job that passed with these inputs.
          x-protobuf-index: 3
          x-since: 1.10.0
      example:
        queue: checks
        input_digest: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
        job:
          job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
          queue: checks
          state: succeeded
          outcome: passed
          priority: 0
          attempts: 1
          max_attempts: 5
          run_at: '2026-12-01T10:00:00.000Z'
          created_at: '2026-12-01T10:00:00.000Z'
          updated_at: '2026-12-01T10:01:00.000Z'

    CreateGateRequest:
      type: object
      description: The checks that decide a commit.
      required: [gate_id, commit, checks]
      properties:
        gate_id:
          type: string
          pattern: '^[0-9a-f]{32}$'
          description: |
            The ID of the gate, chosen by the client: 32 lower-case hex digits.
          x-protobuf-index: 1
          x-since: 1.10.0
        commit:
          type: string
          pattern: '^([0-9a-f]{40}|[0-9a-f]{64})$'
          description: The full ID of the git commit, 40 or 64 lower-case hex digits.
          x-protobuf-index: 2
          x-since: 1.10.0
        repository:
          type: string
          minLength: 1
          maxLength: 1024
          description: The name of the repository, 1 to 1024 characters.
          x-protobuf-index: 3
          x-since: 1.10.0
        branch:
          type: string
          minLength: 1
          maxLength: 1024
          description: The branch that was checked, 1 to 1024 characters.
          x-protobuf-index: 4
          x-since: 1.10.0
        subject_line:
          type: string
          minLength: 1
          maxLength: 1024
          description: The first line of the commit's message, 1 to 1024 characters.
          x-protobuf-index: 5
          x-since: 1.10.0
        author:
          type: string
          minLength: 1
          maxLength: 1024
          description: The author of the commit, 1 to 1024 characters.
          x-protobuf-index: 6
          x-since: 1.10.0
        require_statements:
          type: boolean
          x-server-default: false
          description: Whether every check needs a matching statement. A `run` check always does. Defaults to false.
          x-protobuf-index: 7
          x-since: 1.10.0
        checks:
          type: array
          minItems: 1
          maxItems: 1000
          items:
            $ref: '#/components/schemas/GateCheckDefinition'
          description: The checks, 1 to 1000 of them. Each follows the checks in its `after`.
          x-protobuf-index: 8
          x-since: 1.10.0
      example:
        gate_id: 3c5a0e7b9d214f68a1b2c3d4e5f60718
        commit: 1f0c9a7e5b3d2c4a6e8f0a1b2c3d4e5f60718293
        repository: shop
        branch: main
        checks:
          - {name: lint, queue: checks}
          - {name: unit, queue: checks, after: [lint]}

    GateCheckDefinition:
      type: object
      description: A check, and the fields that its job must have.
      required: [name, queue]
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            The name of the check and of its job, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. Must be unique within the gate.
          x-protobuf-index: 1
          x-since: 1.10.0
        queue:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            The queue of its job, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.
          x-protobuf-index: 2
          x-since: 1.10.0
        after:
          type: array
          maxItems: 1000
          items:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            The names of up to 1000 earlier checks that this check depends on, each 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.
          x-protobuf-index: 3
          x-since: 1.10.0
        optional:
          type: boolean
          x-server-default: false
          description: Whether the gate can pass without this check. Defaults to false.
          x-protobuf-index: 4
          x-since: 1.10.0
        payload:
          type: object
          additionalProperties: true
          x-protobuf-data-type: bytes
          description: |
            The payload of its job: a JSON object of at most 256 KiB in UTF-8, nested at most 64 levels deep. Key order and the spelling of
            numbers matter. An omitted payload is the empty object. In Protobuf, this field contains the UTF-8 bytes of the JSON object.
          x-protobuf-index: 5
          x-since: 1.10.0
        subject_digest:
          type: string
          pattern: '^sha256:[0-9a-f]{64}$'
          description: The `subject_digest` of its job, as `sha256:` followed by 64 lower-case hex digits.
          x-protobuf-index: 6
          x-since: 1.10.0
        on_dependency_failure:
          allOf:
            - $ref: '#/components/schemas/DependencyFailure'
          description: The `on_dependency_failure` of its job.
          x-protobuf-index: 7
          x-since: 1.10.0
        input_digest:
          type: string
          pattern: '^sha256:[0-9a-f]{64}$'
          description: The digest of the check's inputs for this commit, as `sha256:` followed by 64 lower-case hex digits.
          x-protobuf-index: 8
          x-since: 1.10.0
        reused_job_id:
          type: string
          minLength: 1
          maxLength: 64
          pattern: '^[A-Za-z0-9_-]+$'
          description: |
            A job that findReusableResults returned for the queue and `input_digest`, 1 to 64 characters of `A-Z a-z 0-9 _ -`. It counts
            while the check has no job of its own, and until its inputs fail, its key is revoked or retention deletes it.
          x-protobuf-index: 9
          x-since: 1.10.0
        type:
          type: string
          minLength: 1
          maxLength: 256
          pattern: '^[A-Za-z0-9._:-]+$'
          description: 'The `type` of its job, 1 to 256 characters of `A-Z a-z 0-9 . _ : -`. If omitted, the job must have no type.'
          x-protobuf-index: 10
          x-since: 1.10.0
      example:
        name: unit
        queue: checks
        after: [lint]

    CreateGateResponse:
      type: object
      additionalProperties: true
      description: The stored gate. Reading its state needs the scope `read`.
      required: [gate_id]
      properties:
        gate_id:
          type: string
          description: The ID of the gate.
          x-protobuf-index: 1
          x-since: 1.10.0
      example:
        gate_id: 3c5a0e7b9d214f68a1b2c3d4e5f60718

    Gate:
      type: object
      additionalProperties: true
      description: The checks of a commit, and their decision.
      required: [gate_id, commit, require_statements, created_at, updated_at, decision, summary, check_count, passed_count, failed_count,
        reused_count]
      properties:
        gate_id:
          type: string
          description: The ID of the gate.
          x-protobuf-index: 1
          x-since: 1.10.0
        commit:
          type: string
          description: The full ID of the git commit.
          x-protobuf-index: 2
          x-since: 1.10.0
        repository:
          type: string
          description: The name of the repository, if known.
          x-protobuf-index: 3
          x-since: 1.10.0
        branch:
          type: string
          description: The branch that was checked, if known.
          x-protobuf-index: 4
          x-since: 1.10.0
        subject_line:
          type: string
          description: The first line of the commit's message, if known.
          x-protobuf-index: 5
          x-since: 1.10.0
        author:
          type: string
          description: The author of the commit, if known.
          x-protobuf-index: 6
          x-since: 1.10.0
        require_statements:
          type: boolean
          description: Whether every check needs a matching statement.
          x-protobuf-index: 7
          x-since: 1.10.0
        created_at:
          type: string
          format: date-time
          description: When the gate was created, or its first job was enqueued.
          x-protobuf-index: 8
          x-since: 1.10.0
        updated_at:
          type: string
          format: date-time
          description: When the gate or one of its own jobs last changed.
          x-protobuf-index: 9
          x-since: 1.10.0
        decision:
          type: string
          x-extensible-enum: [passed, failed, undecided, running]
          x-protobuf-enum-name: GateDecision
          x-protobuf-enum: {passed: 1, failed: 2, undecided: 3, running: 4}
          description: |
            The commit may ship only if this is `passed`: every required check has passed. It is `failed` if a required check has failed.
            Otherwise it is `running` while a job can still finish, and then `undecided`. Later releases may add values.
          x-protobuf-index: 10
          x-since: 1.10.0
        summary:
          type: string
          description: The decision and its reasons, for people.
          x-protobuf-index: 11
          x-since: 1.10.0
        check_count:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: How many checks the gate has.
          x-protobuf-index: 12
          x-since: 1.10.0
        passed_count:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: How many checks have passed, with a matching statement if they need one.
          x-protobuf-index: 13
          x-since: 1.10.0
        failed_count:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: How many checks have the status `failed`, including optional checks.
          x-protobuf-index: 14
          x-since: 1.10.0
        reused_count:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: How many of the passed checks have the result of another commit.
          x-protobuf-index: 15
          x-since: 1.10.0
        checks:
          type: array
          items:
            $ref: '#/components/schemas/GateCheck'
          description: The checks in dependency order. In the response to listGates, present only with `include_checks`.
          x-protobuf-index: 16
          x-since: 1.10.0
      example:
        gate_id: 3c5a0e7b9d214f68a1b2c3d4e5f60718
        commit: 1f0c9a7e5b3d2c4a6e8f0a1b2c3d4e5f60718293
        repository: shop
        branch: main
        require_statements: false
        created_at: '2026-12-01T10:00:00.000Z'
        updated_at: '2026-12-01T10:00:00.000Z'
        decision: passed
        summary: 'Gate passed for commit 1f0c9a7e5b3d: 1 check passed.'
        check_count: 1
        passed_count: 1
        failed_count: 0
        reused_count: 0

    GateCheck:
      type: object
      additionalProperties: true
      description: A check and its newest job. The fields of the job are absent if the check has none.
      required: [name, queue, optional, status, flaky]
      properties:
        name:
          type: string
          description: The name of the check.
          x-protobuf-index: 1
          x-since: 1.10.0
        queue:
          type: string
          description: The queue of its job.
          x-protobuf-index: 2
          x-since: 1.10.0
        after:
          type: array
          items:
            type: string
          description: The names of the checks that this check depends on.
          x-protobuf-index: 3
          x-since: 1.10.0
        optional:
          type: boolean
          description: Whether the gate can pass without this check.
          x-protobuf-index: 4
          x-since: 1.10.0
        status:
          type: string
          x-extensible-enum: [not_started, waiting, queued, running, retrying, passed, failed, skipped, dead, cancelled]
          x-protobuf-enum-name: GateCheckStatus
          x-protobuf-enum: {not_started: 1, waiting: 2, queued: 3, running: 4, retrying: 5,
            passed: 6, failed: 7, skipped: 8, dead: 9, cancelled: 10}
          description: |
            The status of the check. A `waiting` check has unfinished dependencies, and a `skipped` check has one that did not pass. A
            `passed` check counts only if it has no `problem`. Later releases may add values.
          x-protobuf-index: 5
          x-since: 1.10.0
        details:
          type: string
          description: One line that explains the status, for people.
          x-protobuf-index: 6
          x-since: 1.10.0
        job_id:
          type: string
          description: The ID of the job that counts, which can be a reused job.
          x-protobuf-index: 7
          x-since: 1.10.0
        attempts:
          type: integer
          format: int64
          x-protobuf-data-type: uint32
          description: How many times that job has been claimed.
          x-protobuf-index: 8
          x-since: 1.10.0
        claimed_by:
          type: string
          description: The current or last holder of the job.
          x-protobuf-index: 9
          x-since: 1.10.0
        enqueued_at:
          type: string
          format: date-time
          description: When the job was enqueued.
          x-protobuf-index: 10
          x-since: 1.10.0
        started_at:
          type: string
          format: date-time
          description: When the current or final attempt started.
          x-protobuf-index: 11
          x-since: 1.10.0
        finished_at:
          type: string
          format: date-time
          description: When the job finished.
          x-protobuf-index: 12
          x-since: 1.10.0
        duration_milliseconds:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: How many milliseconds the current or final attempt has run.
          x-protobuf-index: 13
          x-since: 1.10.0
        flaky:
          type: boolean
          description: Whether the check passed after it had run and failed.
          x-protobuf-index: 14
          x-since: 1.10.0
        earlier_failures:
          type: array
          items:
            $ref: '#/components/schemas/FailedAttempt'
          description: The attempts that failed before the one that counts, oldest first.
          x-protobuf-index: 15
          x-since: 1.10.0
        reused_from:
          type: string
          description: The commit for which the job ran, if its result is reused.
          x-protobuf-index: 16
          x-since: 1.10.0
        problem:
          type: string
          description: |
            Why a passed job does not count: its statement is missing, or does not match the check.
          x-protobuf-index: 17
          x-since: 1.10.0
        attestation_digest:
          type: string
          description: The job's `attestation_digest`.
          x-protobuf-index: 18
          x-since: 1.10.0
        attestation_key_id:
          type: string
          description: The job's `attestation_key_id`.
          x-protobuf-index: 19
          x-since: 1.10.0
        tests:
          allOf:
            - $ref: '#/components/schemas/TestResults'
          description: The tests that the worker reported in the job's `result.tests`.
          x-protobuf-index: 20
          x-since: 1.10.0
      example:
        name: unit
        queue: checks
        optional: false
        status: passed
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        attempts: 1
        flaky: false

    FailedAttempt:
      type: object
      additionalProperties: true
      description: An attempt of a check that did not pass.
      required: [job_id, attempt, reason]
      properties:
        job_id:
          type: string
          description: The ID of the job.
          x-protobuf-index: 1
          x-since: 1.10.0
        attempt:
          type: integer
          format: int64
          x-protobuf-data-type: uint32
          description: The attempt's fencing token, 0 to 4294967295.
          x-protobuf-index: 2
          x-since: 1.10.0
        reason:
          type: string
          description: The reason of the attempt's error, or `failed` if it completed with that outcome.
          x-protobuf-index: 3
          x-since: 1.10.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        attempt: 1
        reason: lease_expired

    TestResults:
      type: object
      additionalProperties: true
      description: The tests of a check.
      required: [total, failed, skipped, failures]
      properties:
        total:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: How many tests there are, including failed and skipped tests.
          x-protobuf-index: 1
          x-since: 1.10.0
        failed:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: How many tests failed.
          x-protobuf-index: 2
          x-since: 1.10.0
        skipped:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: How many tests were skipped.
          x-protobuf-index: 3
          x-since: 1.10.0
        failures:
          type: array
          items:
            $ref: '#/components/schemas/FailedTest'
          description: The first failed tests.
          x-protobuf-index: 4
          x-since: 1.10.0
      example:
        total: 297
        failed: 1
        skipped: 0
        failures:
          - {name: test_total, message: expected 107.10}

    FailedTest:
      type: object
      additionalProperties: true
      description: A test that failed.
      required: [name, message]
      properties:
        name:
          type: string
          description: The name of the test.
          x-protobuf-index: 1
          x-since: 1.10.0
        message:
          type: string
          description: Why it failed, possibly on several lines.
          x-protobuf-index: 2
          x-since: 1.10.0
      example:
        name: test_total
        message: expected 107.10

    ListGatesResponse:
      type: object
      additionalProperties: true
      x-page: {items: gates, of: Gate, next: next_page_token, parameter: page_token}
      description: A page of gates.
      required: [gates]
      properties:
        gates:
          type: array
          items:
            $ref: '#/components/schemas/Gate'
          description: The gates on this page, newest first.
          x-protobuf-index: 1
          x-since: 1.10.0
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
          x-protobuf-index: 2
          x-since: 1.10.0
      example:
        gates:
          - gate_id: 3c5a0e7b9d214f68a1b2c3d4e5f60718
            commit: 1f0c9a7e5b3d2c4a6e8f0a1b2c3d4e5f60718293
            repository: shop
            branch: main
            require_statements: false
            created_at: '2026-12-01T10:00:00.000Z'
            updated_at: '2026-12-01T10:00:00.000Z'
            decision: passed
            summary: 'Gate passed for commit 1f0c9a7e5b3d: 1 check passed.'
            check_count: 1
            passed_count: 1
            failed_count: 0
            reused_count: 0

    WorkerInfo:
      type: object
      additionalProperties: true
      description: A worker that has recently contacted the server or that holds a claim.
      required: [principal, worker, queues, last_seen_at, claims]
      properties:
        principal:
          type: string
          description: The principal of the worker's credential.
          x-protobuf-index: 1
          x-since: 1.9.0
        worker:
          type: string
          description: The worker label.
          x-protobuf-index: 2
          x-since: 1.9.0
        queues:
          type: array
          items:
            type: string
          description: The queues that the worker claims from, sorted by name.
          x-protobuf-index: 3
          x-since: 1.9.0
        last_seen_at:
          type: string
          format: date-time
          description: When the worker last contacted a replica. A waiting claim counts as contact. The value can be about 10 seconds old.
          x-protobuf-index: 4
          x-since: 1.9.0
        claims:
          type: integer
          format: int64
          description: How many jobs the worker currently holds.
          x-protobuf-data-type: uint64
          x-protobuf-index: 5
          x-since: 1.9.0
      example:
        principal: local
        worker: w1
        queues: [validate]
        last_seen_at: '2026-12-01T10:00:30.000Z'
        claims: 1

    ReportToolchainRequest:
      type: object
      description: The toolchain of a worker.
      required: [queues, worker, toolchain]
      properties:
        queues:
          type: array
          minItems: 1
          maxItems: 32
          description: |
            The queues that the worker claims from: 1 to 32 names, each 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.
          items:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[A-Za-z0-9._:-]+$'
          x-protobuf-index: 1
          x-since: 2.0.0
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The worker label, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 2
          x-since: 2.0.0
        toolchain:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            The fingerprint that the worker signs as `execution.toolchain`, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.
          x-protobuf-index: 3
          x-since: 2.0.0
      example:
        queues: [checks]
        worker: w1
        toolchain: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08

    ReportToolchainResponse:
      type: object
      additionalProperties: true
      description: The lifetime of a toolchain report.
      required: [ttl_seconds]
      properties:
        ttl_seconds:
          type: integer
          format: int32
          description: For how many seconds the worker counts as current without another report.
          x-protobuf-data-type: uint32
          x-protobuf-index: 1
          x-since: 2.0.0
      example:
        ttl_seconds: 30

    ListWorkersResponse:
      type: object
      additionalProperties: true
      x-page: {items: workers, of: WorkerInfo, next: next_page_token, parameter: page_token}
      description: A page of workers.
      required: [workers]
      properties:
        workers:
          type: array
          items:
            $ref: '#/components/schemas/WorkerInfo'
          description: The workers on this page, sorted by holder name.
          x-protobuf-index: 1
          x-since: 1.9.0
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
          x-protobuf-index: 2
          x-since: 1.9.0
        toolchains:
          type: array
          items:
            type: string
          description: |
            If `queue` is set, the sorted fingerprints that the queue's current workers have reported, or else the last one reported,
            however long ago. A report is current for its `ttl_seconds`, and only until another worker of the queue starts or changes its
            fingerprint, because that worker may be a replacement. Absent if no worker of the queue has called `reportToolchain`.
          x-protobuf-index: 3
          x-since: 2.0.0
      example:
        workers:
          - principal: local
            worker: w1
            queues: [validate]
            last_seen_at: '2026-12-01T10:00:30.000Z'
            claims: 1

    ClaimNext:
      type: object
      description: A request to claim the worker's next job.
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
          description: The lease duration in seconds, 1 to 86400. Heartbeats extend the lease. Defaults to 60.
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
            An idempotency key for recovering the claimed job if the response is lost, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. While
            the job is held, a retried completion returns it again. So does claimJob with the same worker and ID, which is how to recover
            from a lost failJob response. A retry with no ID or a different ID claims nothing. Use a new ID for each new claim, even within
            a batch, because entries with the same ID receive the same job.
          x-made-by-client: true
          x-protobuf-index: 3
          x-since: 1.3.0
      example:
        queues: [validate]
        lease_seconds: 60

    HeartbeatJobsRequest:
      type: object
      description: A batch of heartbeats.
      required: [heartbeats]
      properties:
        heartbeats:
          type: array
          minItems: 1
          maxItems: 100
          description: The entries, 1 to 100, each for a different job.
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
      description: The heartbeat for one job in a batch.
      required: [job_id, heartbeat]
      properties:
        job_id:
          type: string
          minLength: 1
          maxLength: 64
          pattern: '^[A-Za-z0-9_-]+$'
          description: The `job_id` returned by claimJob, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-protobuf-index: 1
          x-since: 1.3.0
        heartbeat:
          allOf:
            - $ref: '#/components/schemas/HeartbeatJobRequest'
          description: The request to apply to this job.
          x-protobuf-index: 2
          x-since: 1.3.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        heartbeat: {worker: w1, fencing_token: 1, progress: 40}

    CompleteJobsRequest:
      type: object
      description: A batch of completions.
      required: [completions]
      properties:
        completions:
          type: array
          minItems: 1
          maxItems: 1000
          description: The entries, 1 to 1000, each for a different job. At most 100 may have `claim_next`.
          items:
            $ref: '#/components/schemas/JobCompletion'
          x-protobuf-index: 1
          x-since: 1.3.0
        omit_jobs:
          type: boolean
          description: |
            If true, the result of an applied entry without `claim_next` is empty, which makes large batches faster. Defaults to false.
          x-server-default: false
          x-protobuf-index: 2
          x-since: 2.0.0
      example:
        completions:
          - job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
            completion: {worker: w1, fencing_token: 1, outcome: passed}

    JobCompletion:
      type: object
      description: The completion of one job in a batch.
      required: [job_id, completion]
      properties:
        job_id:
          type: string
          minLength: 1
          maxLength: 64
          pattern: '^[A-Za-z0-9_-]+$'
          description: The `job_id` returned by claimJob, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-protobuf-index: 1
          x-since: 1.3.0
        completion:
          allOf:
            - $ref: '#/components/schemas/CompleteJobRequest'
          description: The request to apply to this job.
          x-protobuf-index: 2
          x-since: 1.3.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        completion: {worker: w1, fencing_token: 1, outcome: passed}

    FailJobsRequest:
      type: object
      description: A batch of failed attempts.
      required: [failures]
      properties:
        failures:
          type: array
          minItems: 1
          maxItems: 1000
          description: The entries, 1 to 1000, each for a different job. At most 100 may have `claim_next`.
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
      description: The failure of one job in a batch.
      required: [job_id, failure]
      properties:
        job_id:
          type: string
          minLength: 1
          maxLength: 64
          pattern: '^[A-Za-z0-9_-]+$'
          description: The `job_id` returned by claimJob, 1 to 64 characters of `A-Z a-z 0-9 _ -`.
          x-protobuf-index: 1
          x-since: 1.3.0
        failure:
          allOf:
            - $ref: '#/components/schemas/FailJobRequest'
          description: The request to apply to this job.
          x-protobuf-index: 2
          x-since: 1.3.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        failure: {worker: w1, fencing_token: 1, reason: checker_crashed}

    JobResults:
      type: object
      additionalProperties: true
      description: The result of each entry in the batch.
      required: [results]
      properties:
        results:
          type: array
          description: One result per entry, in request order.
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
      description: The result of one batch entry. The entry was applied unless the result has an `error`.
      properties:
        job:
          allOf:
            - $ref: '#/components/schemas/Job'
          description: The state of the job after the call. Absent if the entry was rejected, and with `omit_jobs`.
          x-protobuf-index: 1
          x-since: 1.3.0
        error:
          allOf:
            - $ref: '#/components/schemas/Error'
          description: The error, if the entry was rejected. A rejected entry changes nothing.
          x-protobuf-index: 2
          x-since: 1.3.0
      example:
        error: {code: not_found, detail: no job has the id 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55, reason: unknown_job}

    Queue:
      type: object
      additionalProperties: true
      description: A queue with its settings and job counts.
      required: [queue, paused, depth]
      properties:
        queue:
          type: string
          description: The name of the queue.
          x-protobuf-index: 1
        paused:
          type: boolean
          description: True if the queue is paused, so that its jobs cannot be claimed.
          x-protobuf-index: 2
        depth:
          allOf:
            - $ref: '#/components/schemas/QueueDepth'
          description: How many jobs in the queue are in each state.
          x-protobuf-index: 3
        oldest_claimable_age_seconds:
          type: integer
          format: int64
          description: |
            Seconds since the oldest claimable job became claimable. Absent when no job in the queue is claimable. Jobs in a paused queue
            count as claimable here.
          x-protobuf-data-type: uint64
          x-protobuf-index: 4
        require_fencing:
          type: boolean
          description: |
            True if holders of this queue's jobs must send a `fencing_token`. A server started with `--require-fencing` requires tokens on
            every queue, regardless of this setting.
          x-protobuf-index: 5
          x-since: 1.2.0
        unfenced_calls:
          type: array
          description: |
            The workers that called heartbeat, complete, fail or release on this queue without a fencing token. Such calls are rejected when
            tokens are required. Lists the 1000 most recent entries from the last 30 days, newest first. Absent if empty, and in listQueues.
          items:
            $ref: '#/components/schemas/UnfencedCalls'
          x-protobuf-index: 6
          x-since: 1.2.0
        attestation:
          type: string
          description: |
            The attestation policy for completions. `none` requires no attestation. `required` needs an in-toto Statement, bare or
            in a DSSE envelope. `signed` needs a Statement in an envelope with a valid signature from one of the caller's unrevoked keys.
            Later releases may add values.
          x-extensible-enum: [none, required, signed]
          x-protobuf-enum-name: AttestationPolicy
          x-protobuf-enum: {none: 1, required: 2, signed: 3}
          x-protobuf-index: 7
          x-since: 1.4.0
        attestation_faults:
          type: array
          description: |
            The workers whose attestations were accepted but would be rejected if this queue required attestations, with the cause. Lists
            the 1000 most recent entries from the last 30 days, newest first. Completions without an attestation are not included. Absent if
            empty, and in listQueues.
          items:
            $ref: '#/components/schemas/AttestationFaults'
          x-protobuf-index: 8
          x-since: 1.6.0
        retain_succeeded_seconds:
          type: integer
          format: int32
          description: |
            The retention period for succeeded jobs, in seconds. After this period, jobs are deleted with their attestations, except jobs
            that an integration, a parent, an unfinished dependent or an unfinished sequence needs. Absent if not set by updateQueue. The
            server's `--retain-succeeded` then applies, and without that option the jobs are kept indefinitely.
          x-protobuf-data-type: uint32
          x-protobuf-index: 9
          x-since: 1.7.0
        retain_dead_seconds:
          type: integer
          format: int32
          description: |
            The retention period for `dead` jobs, in seconds; see `retain_succeeded_seconds`. Absent if not set by updateQueue, in which
            case the server's `--retain-dead` applies.
          x-protobuf-data-type: uint32
          x-protobuf-index: 10
          x-since: 1.7.0
        retain_cancelled_seconds:
          type: integer
          format: int32
          description: |
            The retention period for cancelled jobs, in seconds; see `retain_succeeded_seconds`. Absent if not set by updateQueue, in which
            case the server's `--retain-cancelled` applies.
          x-protobuf-data-type: uint32
          x-protobuf-index: 11
          x-since: 1.7.0
        retain_attestations_seconds:
          type: integer
          format: int32
          description: |
            The retention period for attestations, in seconds after the job finishes, independent of job retention. Absent if not set by
            updateQueue. The server's `--retain-attestations` then applies, and without that option attestations are kept as long as their
            jobs.
          x-protobuf-data-type: uint32
          x-protobuf-index: 12
          x-since: 1.7.0
        concurrency_limit:
          type: integer
          format: int32
          description: |
            How many jobs in this queue can be claimed concurrently. An expired claim counts until the job is claimed again or finishes.
            Absent if unlimited.
          x-protobuf-data-type: uint32
          x-protobuf-index: 13
          x-since: 1.7.0
        concurrency_limit_per_key:
          type: integer
          format: int32
          description: How many jobs with the same `concurrency_key` can be claimed concurrently. If absent, the limit is 1.
          x-protobuf-data-type: uint32
          x-protobuf-index: 14
          x-since: 1.7.0
        rate_limit:
          type: integer
          format: int32
          description: How many jobs can be claimed in any window of `rate_limit_period_seconds`. Absent if unlimited.
          x-protobuf-data-type: uint32
          x-protobuf-index: 15
          x-since: 1.7.0
        rate_limit_period_seconds:
          type: integer
          format: int32
          description: The length of the `rate_limit` window in seconds. Absent if the queue has no rate limit.
          x-protobuf-data-type: uint32
          x-protobuf-index: 16
          x-since: 1.7.0
        retry_delay_seconds:
          type: integer
          format: int32
          description: The delay in seconds before a job's second attempt. The delay doubles with each further attempt. Absent if not set.
          x-protobuf-data-type: uint32
          x-protobuf-index: 17
          x-since: 1.7.0
        retry_delay_max_seconds:
          type: integer
          format: int32
          description: The maximum retry delay in seconds. Absent if not set.
          x-protobuf-data-type: uint32
          x-protobuf-index: 18
          x-since: 1.7.0
        non_retryable_reasons:
          type: string
          description: Comma-separated failure reasons that make a job `dead` immediately. Absent if there are none.
          x-protobuf-index: 19
          x-since: 1.7.0
        max_attempts:
          type: integer
          format: int64
          x-protobuf-data-type: uint32
          description: How many attempts a new job is allowed by default. Absent if not set.
          x-protobuf-index: 20
          x-since: 1.7.0
        dead_letter_queue:
          type: string
          description: The queue that receives a copy of each job that becomes `dead`. Absent if not set.
          x-protobuf-index: 21
          x-since: 1.7.0
        retry_jitter_percent:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: The maximum percentage by which the retry delay after a failure is randomly shortened. If absent, the value is 50.
          x-protobuf-index: 22
          x-since: 1.7.0
        timeout_seconds:
          type: integer
          format: int32
          description: How many seconds each attempt may run, for jobs without their own timeout. Absent if not set.
          x-protobuf-data-type: uint32
          x-protobuf-index: 23
          x-since: 1.9.0
        keep_key_after_cancel:
          type: boolean
          description: |
            True if a job that is cancelled while claimed keeps its `concurrency_key` until its worker stops; see UpdateQueueRequest. Treat
            an absent value as false.
          x-protobuf-index: 24
          x-since: 1.9.0
        fair:
          type: boolean
          description: True if the queue serves its concurrency keys in turn; see UpdateQueueRequest. Absent if false.
          x-protobuf-index: 25
          x-since: 1.10.0
        rate_limit_per_key:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: |
            How many jobs with the same `concurrency_key` can be claimed in any window of `rate_limit_per_key_period_seconds`. Absent if
            unlimited.
          x-protobuf-index: 26
          x-since: 1.10.0
        rate_limit_per_key_period_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: The length of the `rate_limit_per_key` window in seconds. Absent if the queue has no such limit.
          x-protobuf-index: 27
          x-since: 1.10.0
        demand:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: |
            How many jobs could be running now, for autoscalers: the claimed jobs, plus up to 1,000 claimable jobs whose keys have room,
            within `concurrency_limit`. A paused queue counts only claimed jobs.
          x-protobuf-index: 28
          x-since: 1.10.0
        oldest_ready_age_seconds:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: |
            Like `oldest_claimable_age_seconds`, but without the jobs that wait for a limit of their `concurrency_key`. Absent if there are
            no others.
          x-protobuf-index: 29
          x-since: 1.10.0
        halted_sequences:
          type: integer
          format: int64
          x-protobuf-data-type: uint32
          description: How many sequences of the queue a dead or failed job halts. Absent if there are none. listJobs finds them by `halts_sequence`.
          x-protobuf-index: 30
          x-since: 2.0.0
        contract_revision:
          type: integer
          format: int32
          description: The revision of the queue's contract, 1 to 2147483647. Absent if the queue has none.
          x-protobuf-index: 31
          x-since: 2.0.0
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
            kind: malformed
            completions: 3
            last_at: '2026-12-01T10:00:31.000Z'

    UnfencedCalls:
      type: object
      additionalProperties: true
      description: The calls that one worker made on one queue without a fencing token.
      required: [principal, worker, calls, last_at]
      properties:
        principal:
          type: string
          description: The principal of the caller.
          x-protobuf-index: 1
          x-since: 1.2.0
        worker:
          type: string
          description: The worker label in the calls.
          x-protobuf-index: 2
          x-since: 1.2.0
        calls:
          type: integer
          format: int64
          description: |
            How many calls were applied, or were rejected because a token is required. Calls rejected for other reasons are not counted.
          x-protobuf-data-type: uint64
          x-protobuf-index: 3
          x-since: 1.2.0
        last_at:
          type: string
          format: date-time
          description: The time of the most recent occurrence, by the database clock.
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
      description: The accepted completions from one worker on one queue whose attestations had the same kind of defect.
      required: [principal, worker, kind, completions, last_at]
      properties:
        principal:
          type: string
          description: The principal of the caller.
          x-protobuf-index: 1
          x-since: 1.6.0
        worker:
          type: string
          description: The worker label in the completions.
          x-protobuf-index: 2
          x-since: 1.6.0
        kind:
          type: string
          description: |
            Why a queue that requires attestations would reject the attestation: `malformed` (it does not match its media type),
            `over_limit` (it exceeds a parsing limit; see Attestation), `not_a_statement` (another media type, or a DSSE envelope or
            Sigstore bundle with other content). These occur only in counts that an earlier release stored: `old_statement` (a Statement
            v0.1), and `other_job`, `other_principal`, `other_subject` or `other_attempt` (that value did not match the completion).
            Later releases may add values.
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
          description: How many completions had this defect. A retried completion counts once, and rejected completions are not counted.
          x-protobuf-data-type: uint64
          x-protobuf-index: 4
          x-since: 1.6.0
        last_at:
          type: string
          format: date-time
          description: The time of the most recent occurrence, by the database clock.
          x-protobuf-index: 5
          x-since: 1.6.0
      example:
        principal: local
        worker: w2
        kind: malformed
        completions: 3
        last_at: '2026-12-01T10:00:31.000Z'

    QueueDepth:
      type: object
      additionalProperties: true
      description: Job counts by state.
      required: [queued, claimed, succeeded, dead, cancelled]
      properties:
        queued:
          type: integer
          format: int64
          description: How many jobs are queued, including jobs whose `run_at` is in the future.
          x-protobuf-data-type: uint64
          x-protobuf-index: 1
        claimed:
          type: integer
          format: int64
          description: How many jobs are claimed, including jobs whose lease has expired.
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
          description: How many jobs failed permanently, without an outcome.
          x-protobuf-data-type: uint64
          x-protobuf-index: 4
        cancelled:
          type: integer
          format: int64
          description: How many jobs were cancelled.
          x-protobuf-data-type: uint64
          x-protobuf-index: 5
        passed:
          type: integer
          format: int64
          description: How many of the `succeeded` jobs have the outcome `passed`.
          x-protobuf-data-type: uint64
          x-protobuf-index: 6
          x-since: 1.9.0
        failed:
          type: integer
          format: int64
          description: How many of the `succeeded` jobs have the outcome `failed`.
          x-protobuf-data-type: uint64
          x-protobuf-index: 7
          x-since: 1.9.0
      example: {queued: 12, claimed: 3, succeeded: 420, dead: 1, cancelled: 0}

    QueueHistory:
      type: object
      additionalProperties: true
      description: Statistics of queues over time.
      required: [interval_seconds, intervals]
      properties:
        interval_seconds:
          type: integer
          format: int32
          description: The length of each interval in seconds.
          x-protobuf-data-type: uint32
          x-protobuf-index: 1
          x-since: 1.9.0
        intervals:
          type: array
          items:
            $ref: '#/components/schemas/QueueInterval'
          description: The intervals in which a queue had a backlog or finished a job, sorted by queue and then by time.
          x-protobuf-index: 2
          x-since: 1.9.0
      example:
        interval_seconds: 60
        intervals:
          - queue: validate
            started_at: '2026-12-01T10:00:00.000Z'
            passed: 41
            failed: 1
            dead: 0
            backlog: 12
            total_duration_milliseconds: 126000
            max_duration_milliseconds: 9400

    QueueInterval:
      type: object
      additionalProperties: true
      description: The statistics of one queue in one interval.
      required: [queue, started_at, passed, failed, dead, backlog, total_duration_milliseconds, max_duration_milliseconds]
      properties:
        queue:
          type: string
          description: The name of the queue.
          x-protobuf-index: 1
          x-since: 1.9.0
        started_at:
          type: string
          format: date-time
          description: When the interval started, by the database clock.
          x-protobuf-index: 2
          x-since: 1.9.0
        passed:
          type: integer
          format: int64
          description: How many jobs were completed with the outcome `passed`.
          x-protobuf-data-type: uint64
          x-protobuf-index: 3
          x-since: 1.9.0
        failed:
          type: integer
          format: int64
          description: How many jobs were completed with the outcome `failed`.
          x-protobuf-data-type: uint64
          x-protobuf-index: 4
          x-since: 1.9.0
        dead:
          type: integer
          format: int64
          description: How many jobs became `dead`.
          x-protobuf-data-type: uint64
          x-protobuf-index: 5
          x-since: 1.9.0
        backlog:
          type: integer
          format: int64
          description: How many jobs were `queued` at the peak, sampled every 10 seconds in the 1000 queues with the most unfinished jobs.
          x-protobuf-data-type: uint64
          x-protobuf-index: 6
          x-since: 1.9.0
        total_duration_milliseconds:
          type: integer
          format: int64
          description: How many milliseconds the passed and failed jobs took together, each from its claim to its completion.
          x-protobuf-data-type: uint64
          x-protobuf-index: 7
          x-since: 1.9.0
        max_duration_milliseconds:
          type: integer
          format: int64
          description: How many milliseconds the slowest job took from its claim to its completion.
          x-protobuf-data-type: uint64
          x-protobuf-index: 8
          x-since: 1.9.0
      example:
        queue: validate
        started_at: '2026-12-01T10:00:00.000Z'
        passed: 41
        failed: 1
        dead: 0
        backlog: 12
        total_duration_milliseconds: 126000
        max_duration_milliseconds: 9400

    ListQueuesResponse:
      type: object
      additionalProperties: true
      x-page: {items: queues, of: Queue, next: next_page_token, parameter: page_token}
      description: A page of queues.
      required: [queues]
      properties:
        queues:
          type: array
          description: The queues on this page, sorted by name.
          items:
            $ref: '#/components/schemas/Queue'
          x-protobuf-index: 1
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
          x-protobuf-index: 2
      example:
        queues:
          - queue: validate
            paused: false
            depth: {queued: 12, claimed: 3, succeeded: 420, dead: 1, cancelled: 0}

    UpdateQueueRequest:
      type: object
      description: The queue settings to update.
      properties:
        paused:
          type: boolean
          description: True pauses claims on this queue, and false resumes them. Unchanged if omitted.
          x-protobuf-index: 1
        require_fencing:
          type: boolean
          description: |
            If true, calls from holders of this queue's jobs are rejected unless they have a `fencing_token`. False for a new queue.
            Unchanged if omitted.
          x-protobuf-index: 2
          x-since: 1.2.0
        attestation:
          allOf:
            - $ref: '#/components/schemas/AttestationPolicy'
          description: |
            The attestation policy for completions: `none`, `required` or `signed` (see Queue). A new queue has `none`. Unchanged if
            omitted.
          x-protobuf-index: 3
          x-since: 1.4.0
        retain_succeeded_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 315360000
          description: |
            Deletes jobs and their attestations this many seconds after the jobs succeed, 1 to 315360000. 0 restores the server's setting.
            Unchanged if omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 4
          x-since: 1.7.0
        retain_dead_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 315360000
          description: |
            Deletes jobs and their attestations this many seconds after the jobs become `dead`, 1 to 315360000. 0 restores the server's
            setting. Unchanged if omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 5
          x-since: 1.7.0
        retain_cancelled_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 315360000
          description: |
            Deletes jobs and their attestations this many seconds after the jobs are cancelled, 1 to 315360000. 0 restores the server's
            setting. Unchanged if omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 6
          x-since: 1.7.0
        retain_attestations_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 315360000
          description: |
            Deletes attestations this many seconds after their jobs finish, independent of job retention, 1 to 315360000. 0 restores the
            server's setting. Unchanged if omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 7
          x-since: 1.7.0
        concurrency_limit:
          type: integer
          format: int32
          minimum: 0
          maximum: 1000000
          description: |
            The maximum number of concurrently claimed jobs across all workers, 1 to 1000000, or 0 for unlimited. Lowering the limit does
            not end existing claims, and their jobs can be reclaimed on lease expiry even above the new limit. Unchanged if omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 8
          x-since: 1.7.0
        concurrency_limit_per_key:
          type: integer
          format: int32
          minimum: 0
          maximum: 1000000
          description: |
            The maximum number of concurrently claimed jobs with the same `concurrency_key`, 1 to 1000000. 0 restores the default of 1.
            Unchanged if omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 9
          x-since: 1.7.0
        rate_limit:
          type: integer
          format: int32
          minimum: 0
          maximum: 10000
          description: |
            The maximum number of jobs claimed in any window of `rate_limit_period_seconds`, 1 to 10000, or 0 for unlimited. Unchanged if
            omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 10
          x-since: 1.7.0
        rate_limit_period_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          description: The length of the `rate_limit` window in seconds, 1 to 86400. Initially 1. Unchanged if omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 11
          x-since: 1.7.0
        retry_delay_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 86400
          description: |
            The delay in seconds before a job's second attempt, 1 to 86400. It applies when a worker fails an attempt without its own
            `retry_delay_seconds`, or when a lease expires. The delay doubles with each further attempt, and after a failure
            `retry_jitter_percent` shortens it. With this setting, a claim ends as soon as its lease expires, not only when another worker
            claims the job. Leases that had already expired are not affected. 0 restores the default: about one second after a failure, and
            no delay after a lease expires. Unchanged if omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 12
          x-since: 1.7.0
        retry_delay_max_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 86400
          description: |
            The cap in seconds on every delay derived from this queue's `retry_delay_seconds`, including the first, 1 to 86400. Set both to
            the same value for a constant delay. 0 restores the default: 3600 or `retry_delay_seconds`, whichever is greater. Unchanged if
            omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 13
          x-since: 1.7.0
        non_retryable_reasons:
          type: string
          maxLength: 4096
          pattern: '^[A-Za-z0-9._:/,-]*$'
          description: |
            Comma-separated failJob `reason` values that make a job `dead` immediately, at most 4096 characters. An empty string means none.
            Unchanged if omitted.
          x-protobuf-index: 14
          x-since: 1.7.0
        max_attempts:
          type: integer
          format: int64
          minimum: 0
          maximum: 1000000
          x-protobuf-data-type: uint32
          description: |
            The default `max_attempts` for jobs enqueued from now on, 1 to 1000000. 0 restores the defaults of enqueueJob. Unchanged if omitted.
          x-protobuf-index: 15
          x-since: 1.7.0
        dead_letter_queue:
          type: string
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]*$'
          description: |
            Another queue that receives a copy of each job that becomes `dead`, at most 128 characters of `A-Z a-z 0-9 . _ : -`. An empty
            string means none. The copy has the same payload, priority, subject, labels and trace, and refers to the original in
            `dead_letter_of`. The original remains and can be retried. A copy that dies is not copied again. Setting this field also
            requires the `enqueue` scope. Unchanged if omitted.
          x-protobuf-index: 16
          x-since: 1.7.0
        retry_jitter_percent:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          minimum: 0
          maximum: 100
          description: |
            The maximum percentage by which the retry delay after a failure is randomly shortened, 0 to 100. Jitter spreads out the retries
            of jobs that failed together; 0 disables it. Initially 50. Unchanged if omitted.
          x-protobuf-index: 17
          x-since: 1.7.0
        timeout_seconds:
          type: integer
          format: int32
          minimum: 0
          maximum: 2592000
          description: |
            How many seconds each attempt may run, 1 to 2592000, for jobs without their own timeout. The value applies to jobs that are
            enqueued from now on. 0 removes the default. Unchanged if omitted.
          x-protobuf-data-type: uint32
          x-protobuf-index: 18
          x-since: 1.9.0
        keep_key_after_cancel:
          type: boolean
          description: |
            If true, a job that is cancelled while claimed keeps its `concurrency_key` until its lease expires or its worker stops, so that
            the next job with that key does not overlap it. A worker reports that it has stopped with completeJob, failJob or releaseJob,
            although the call is rejected. True for a new queue. Unchanged if omitted.
          x-protobuf-index: 19
          x-since: 1.9.0
        fair:
          type: boolean
          description: |
            If true, claims serve the queue's `concurrency_key` values in turn, and `priority` applies within each key. The jobs without a
            key share one turn. The first fair queue of a database makes the server build an index. False for a new queue. Unchanged if
            omitted.
          x-protobuf-index: 20
          x-since: 1.10.0
        rate_limit_per_key:
          type: integer
          format: int32
          minimum: 0
          maximum: 10000
          x-protobuf-data-type: uint32
          description: |
            The maximum number of jobs with the same `concurrency_key` claimed in any window of `rate_limit_per_key_period_seconds`, 1 to
            10000, or 0 for unlimited. Requires a `fair` queue. Unchanged if omitted.
          x-protobuf-index: 21
          x-since: 1.10.0
        rate_limit_per_key_period_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          x-protobuf-data-type: uint32
          description: The length of the `rate_limit_per_key` window in seconds, 1 to 86400. Initially 1. Unchanged if omitted.
          x-protobuf-index: 22
          x-since: 1.10.0
      example:
        paused: true

    QueueContract:
      type: object
      additionalProperties: true
      description: The job types of a queue, with the schemas of their payloads and results.
      required: [queue, revision, document, principal, created_at]
      properties:
        queue:
          type: string
          description: The name of the queue.
          x-protobuf-index: 1
          x-since: 2.0.0
        revision:
          type: integer
          format: int32
          description: The number of this version of the contract, 1 to 2147483647. A queue never reuses a number.
          x-protobuf-index: 2
          x-since: 2.0.0
        document:
          type: object
          additionalProperties: true
          description: |
            The OpenAPI document; see SetQueueContractRequest. In Protobuf, this field contains the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 3
          x-since: 2.0.0
        principal:
          type: string
          description: The principal that set this revision.
          x-protobuf-index: 4
          x-since: 2.0.0
        created_at:
          type: string
          format: date-time
          description: When this revision was set.
          x-protobuf-index: 5
          x-since: 2.0.0
      example:
        queue: orders
        revision: 1
        document:
          openapi: 3.1.0
          info: {title: Orders, version: '1'}
          paths:
            /charge:
              post:
                requestBody:
                  content:
                    application/json:
                      schema: {type: object, required: [order], properties: {order: {type: string}}}
                responses:
                  '200': {description: Charged}
        principal: local
        created_at: '2026-12-01T10:00:00.000Z'

    SetQueueContractRequest:
      type: object
      description: A contract to store.
      required: [document]
      properties:
        document:
          type: object
          additionalProperties: true
          description: |
            A self-contained OpenAPI 3.0 or 3.1 document, as a JSON object of at most 256 KiB in UTF-8, nested at most 64 levels deep. Each job
            type is a path with a `post` operation, such as `/charge`, and the path `/` describes jobs without a type. The request body is the
            payload. The 200 response, if it has content, is the result. In Protobuf, this field contains the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 1
          x-since: 2.0.0
        expected_revision:
          type: integer
          format: int32
          minimum: 0
          maximum: 2147483647
          description: The revision that the document replaces, 0 to 2147483647. Defaults to 0, which means that the queue has no contract.
          x-server-default: 0
          x-protobuf-index: 2
          x-since: 2.0.0
        force:
          type: boolean
          description: |
            True stores the document without checking the queue's jobs and schedules. Jobs that do not fit stay in the queue, and a schedule
            that does not fit stops running. Defaults to false.
          x-server-default: false
          x-protobuf-index: 3
          x-since: 2.0.0
      example:
        document:
          openapi: 3.1.0
          info: {title: Orders, version: '1'}
          paths:
            /charge:
              post:
                requestBody:
                  content:
                    application/json:
                      schema: {type: object, required: [order], properties: {order: {type: string}}}
                responses:
                  '200': {description: Charged}

    CheckQueueContractRequest:
      type: object
      description: A contract to check.
      required: [document]
      properties:
        document:
          type: object
          additionalProperties: true
          description: |
            The OpenAPI document, as in SetQueueContractRequest: a JSON object of at most 256 KiB in UTF-8, nested at most 64 levels deep. In
            Protobuf, this field contains the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 1
          x-since: 2.0.0
      example:
        document:
          openapi: 3.1.0
          info: {title: Orders, version: '1'}
          paths:
            /charge:
              post:
                requestBody:
                  content:
                    application/json:
                      schema: {type: object, required: [order], properties: {order: {type: string}}}
                responses:
                  '200': {description: Charged}

    ContractCheck:
      type: object
      additionalProperties: true
      description: How the unfinished jobs and the schedules of a queue fit a document.
      required: [complete, checked_jobs, invalid_jobs, checked_schedules, invalid_schedules]
      properties:
        complete:
          type: boolean
          description: False if the time limit ended the check before the newest job.
          x-protobuf-index: 1
          x-since: 2.0.0
        checked_jobs:
          type: integer
          format: int32
          description: How many queued and claimed jobs were checked.
          x-protobuf-index: 2
          x-since: 2.0.0
        invalid_jobs:
          type: integer
          format: int32
          description: How many of the checked jobs do not fit.
          x-protobuf-index: 3
          x-since: 2.0.0
        checked_schedules:
          type: integer
          format: int32
          description: How many schedules were checked.
          x-protobuf-index: 4
          x-since: 2.0.0
        invalid_schedules:
          type: integer
          format: int32
          description: How many of the checked schedules do not fit.
          x-protobuf-index: 5
          x-since: 2.0.0
        violations:
          type: array
          description: The first 10 schedules and the first 10 jobs that do not fit. Absent if there are none.
          items:
            $ref: '#/components/schemas/ContractViolation'
          x-protobuf-index: 6
          x-since: 2.0.0
      example:
        complete: true
        checked_jobs: 12
        invalid_jobs: 1
        checked_schedules: 0
        invalid_schedules: 0
        violations:
          - job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
            errors:
              - {field: payload/order, message: is required}

    ContractViolation:
      type: object
      additionalProperties: true
      description: A job or a schedule that does not fit a document.
      required: [errors]
      properties:
        job_id:
          type: string
          description: The ID of the job. Absent for a schedule.
          x-protobuf-index: 1
          x-since: 2.0.0
        schedule:
          type: string
          description: The name of the schedule. Absent for a job.
          x-protobuf-index: 2
          x-since: 2.0.0
        errors:
          type: array
          description: The fields that do not fit.
          items:
            $ref: '#/components/schemas/FieldError'
          x-protobuf-index: 3
          x-since: 2.0.0
      example:
        job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
        errors:
          - {field: payload/order, message: is required}

    JobChange:
      type: object
      additionalProperties: true
      description: A bulk operation and its progress.
      required: [job_change_id, change, state, dry_run, found, changed, refused, created_at]
      properties:
        job_change_id:
          type: string
          description: The ID of the bulk operation, generated by the server and never reused.
          x-protobuf-index: 1
          x-since: 1.7.0
        change:
          type: string
          description: The action applied to each job; see ChangeJobsRequest. Later releases may add values.
          x-extensible-enum: [cancel, retry, release, move]
          x-protobuf-enum-name: JobChangeKind
          x-protobuf-enum: {cancel: 1, retry: 2, release: 3, move: 4}
          x-protobuf-index: 2
          x-since: 1.7.0
        state:
          type: string
          description: |
            The state: `running` until all jobs have been scanned and then `done`, or `stopped` if the operation was stopped early.
            Later releases may add values.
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
          description: How many matching jobs have been found so far.
          x-protobuf-data-type: uint64
          x-protobuf-index: 5
          x-since: 1.7.0
        changed:
          type: integer
          format: int64
          description: How many matching jobs have been changed.
          x-protobuf-data-type: uint64
          x-protobuf-index: 6
          x-since: 1.7.0
        refused:
          type: integer
          format: int64
          description: |
            How many matching jobs could not be changed, because they no longer matched or retryJob would have rejected them.
          x-protobuf-data-type: uint64
          x-protobuf-index: 7
          x-since: 1.7.0
        created_at:
          type: string
          format: date-time
          description: When the bulk operation started.
          x-protobuf-index: 8
          x-since: 1.7.0
        finished_at:
          type: string
          format: date-time
          description: When the bulk operation finished. Absent while it is running.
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
      description: A bulk action and its filters. At least one filter is required, and a job must match all filters.
      required: [change]
      properties:
        change:
          allOf:
            - $ref: '#/components/schemas/JobChangeKind'
          description: |
            The action. `cancel` cancels queued and claimed jobs. `retry` requeues dead and cancelled jobs. `release` requeues claimed jobs
            without using an attempt. `move` sets the `priority` and `run_at` of queued jobs.
          x-protobuf-index: 1
          x-since: 1.7.0
        queue:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: 'Only jobs in this queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
          x-protobuf-index: 2
          x-since: 1.7.0
        labels:
          type: array
          maxItems: 16
          description: Only jobs with all of these labels, 16 at most, each 1 to 128 characters. See EnqueueJobRequest for the label format.
          items:
            type: string
            minLength: 1
            maxLength: 128
            pattern: '^[^,\x22\x5c\x00-\x1f\x7f-\x9f]+$'
          x-protobuf-index: 3
          x-since: 1.7.0
        worker:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            Only jobs whose `claimed_by` has this worker label, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`. Jobs that have since been
            requeued or cancelled do not match.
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
          description: |
            Only jobs whose summary or last error contains this string, 1 to 256 characters. Matching is case-insensitive for ASCII letters.
          x-protobuf-index: 6
          x-since: 1.7.0
        created_after:
          type: string
          format: date-time
          description: Only jobs enqueued at this time or later.
          x-protobuf-index: 7
          x-since: 1.7.0
        created_before:
          type: string
          format: date-time
          description: Only jobs enqueued before this time.
          x-protobuf-index: 8
          x-since: 1.7.0
        priority:
          type: integer
          format: int32
          minimum: -2147483648
          maximum: 2147483647
          description: The new priority for `move`, -2147483648 to 2147483647. Unchanged if omitted.
          x-protobuf-index: 9
          x-since: 1.7.0
        run_at:
          type: string
          format: date-time
          description: The new earliest claim time for `move`. Unchanged if omitted.
          x-protobuf-index: 10
          x-since: 1.7.0
        dry_run:
          type: boolean
          description: If true, counts the matching jobs and changes nothing. Defaults to false.
          x-server-default: false
          x-protobuf-index: 11
          x-since: 1.7.0
        request_id:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: 'An idempotency key, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
          x-protobuf-index: 12
          x-made-by-client: true
          x-since: 1.7.0
        state:
          type: string
          minLength: 1
          maxLength: 16
          description: Only jobs in this state, 1 to 16 characters. Must be a state that `change` applies to, such as `dead` for `retry`.
          x-protobuf-index: 13
          x-since: 1.7.0
        type:
          type: string
          minLength: 1
          maxLength: 256
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            Only jobs of this `type`, 1 to 256 characters of `A-Z a-z 0-9 . _ : -`.
          x-protobuf-index: 14
          x-since: 1.10.0
      example:
        change: retry
        queue: validate
        error_reason: checker_crashed

    JobChangeKind:
      type: string
      description: The action of a bulk operation.
      enum: [cancel, retry, release, move]
      x-protobuf-enum: {cancel: 1, retry: 2, release: 3, move: 4}
      example: retry

    DependencyFailure:
      type: string
      description: The action when a job's dependency does not pass.
      enum: [cancel, keep, run]
      x-protobuf-enum: {cancel: 1, keep: 2, run: 3}
      example: keep

    SequenceMode:
      type: string
      description: What a new job does to the earlier unfinished jobs of its sequence.
      enum: [wait, replace, cancel]
      x-protobuf-enum: {wait: 1, replace: 2, cancel: 3}
      x-since: 1.10.0
      example: replace

    CountJobsResponse:
      type: object
      additionalProperties: true
      x-page: {items: groups, of: JobGroup, next: next_page_token, parameter: page_token}
      required: [groups]
      description: Counts by group for the jobs scanned in one page.
      properties:
        groups:
          type: array
          items:
            $ref: '#/components/schemas/JobGroup'
          description: The groups, largest first. The same group can appear on several pages.
          x-protobuf-index: 1
          x-since: 1.7.0
        next_page_token:
          type: string
          description: Pass this value as `page_token` to count older jobs. Absent on the last page.
          x-protobuf-index: 2
          x-since: 1.7.0
      example:
        groups:
          - {value: checker_crashed, jobs: 12}

    JobGroup:
      type: object
      additionalProperties: true
      required: [value, jobs]
      description: The jobs that share a value of the grouping field.
      properties:
        value:
          type: string
          description: The value of the grouping field. Empty for jobs that have no value.
          x-protobuf-index: 1
          x-since: 1.7.0
        jobs:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: How many jobs are in the group.
          x-protobuf-index: 2
          x-since: 1.7.0
      example:
        value: checker_crashed
        jobs: 12

    WatchEventsResponse:
      type: object
      additionalProperties: true
      required: [events, last_seq]
      description: The next events that match the filters.
      properties:
        events:
          type: array
          items:
            $ref: '#/components/schemas/AuditEvent'
          description: Up to 1,000 events, ordered by `seq`.
          x-protobuf-index: 1
          x-since: 1.7.0
        last_seq:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: 'The log position: how many events have been scanned or skipped. Pass this value as `after` to continue.'
          x-protobuf-index: 2
          x-since: 1.7.0
      example:
        events: []
        last_seq: 42

    Webhook:
      type: object
      additionalProperties: true
      required: [webhook, url, paused, after, failures]
      description: An endpoint that receives events. The secret is never returned.
      properties:
        webhook:
          type: string
          description: The name of the webhook.
          x-protobuf-index: 1
          x-since: 1.7.0
        url:
          type: string
          description: The URL that receives events.
          x-protobuf-index: 2
          x-since: 1.7.0
        queue:
          type: string
          description: The queue whose events are sent. Absent if events are not filtered by queue.
          x-protobuf-index: 3
          x-since: 1.7.0
        kinds:
          type: string
          description: The comma-separated event kinds to send. If absent, all kinds except `job_heartbeat` are sent.
          x-protobuf-index: 4
          x-since: 1.7.0
        paused:
          type: boolean
          description: True if delivery is paused. Events wait until the webhook is resumed.
          x-protobuf-index: 5
          x-since: 1.7.0
        after:
          type: integer
          format: int64
          x-protobuf-data-type: uint64
          description: 'The delivery position: how many audit log events have been processed. Delivery continues after this `seq`.'
          x-protobuf-index: 6
          x-since: 1.7.0
        failures:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: How many times delivery of the next event has failed.
          x-protobuf-index: 7
          x-since: 1.7.0
        last_error:
          type: string
          description: The most recent delivery error. Absent while deliveries succeed.
          x-protobuf-index: 8
          x-since: 1.7.0
        next_attempt_at:
          type: string
          format: date-time
          description: The latest time at which delivery will be retried. Absent while deliveries succeed or the webhook is paused.
          x-protobuf-index: 9
          x-since: 1.7.0
      example:
        webhook: releases
        url: https://ci.example/agwp
        paused: false
        after: 42
        failures: 0

    WebhookDelivery:
      type: object
      additionalProperties: true
      description: The body that the server posts to a webhook's URL.
      required: [type, timestamp, data]
      x-json-only: true
      properties:
        type:
          type: string
          description: The same value as `data.kind`.
          x-since: 1.7.0
        timestamp:
          type: string
          format: date-time
          description: When the change was made, the same value as `data.at`.
          x-since: 1.7.0
        data:
          allOf:
            - $ref: '#/components/schemas/AuditEvent'
          description: The event, as the audit log returns it.
          x-since: 1.7.0
      example:
        type: job_completed
        timestamp: '2026-12-01T10:00:00.123Z'
        data:
          seq: 42
          kind: job_completed
          at: '2026-12-01T10:00:00.123Z'
          principal: local
          worker: w1
          queue: validate
          job_id: 019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55
          attempts: 1
          outcome: passed
          preimage: AQEABmHVjQ==
          leaf_hash: sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
          chain_hash: sha256:60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752

    UpdateWebhookRequest:
      type: object
      description: The webhook settings to update. Omitted fields are unchanged.
      properties:
        url:
          type: string
          minLength: 1
          maxLength: 2048
          description: |
            The https URL that receives events, 1 to 2048 characters, without user information. The server must allow the host with
            `--webhook-host`. Private addresses and plain http are allowed only within a `--webhook-network`.
          x-protobuf-index: 1
          x-since: 1.7.0
        secret:
          type: string
          format: password
          minLength: 1
          maxLength: 256
          description: |
            The signing secret, 1 to 256 characters: `whsec_` followed by 24 to 64 random bytes in base64. For 24 hours after a rotation,
            deliveries are also signed with the previous secret.
          x-protobuf-index: 2
          x-since: 1.7.0
        queue:
          type: string
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]*$'
          description: |
            Only events in this queue, at most 128 characters of `A-Z a-z 0-9 . _ : -`. An empty string, the initial value, selects all
            events.
          x-protobuf-index: 3
          x-since: 1.7.0
        kinds:
          type: string
          maxLength: 1024
          description: |
            Only events of these kinds (see AuditEvent), comma-separated, at most 1024 characters. An empty string, the initial value,
            selects all kinds except `job_heartbeat`.
          x-protobuf-index: 4
          x-since: 1.7.0
        paused:
          type: boolean
          description: True pauses delivery, and false resumes it where it stopped.
          x-protobuf-index: 5
          x-since: 1.7.0
        after:
          type: integer
          format: int64
          minimum: 0
          maximum: 9007199254740991
          x-protobuf-data-type: uint64
          description: |
            Continue delivery after this `seq`, 0 to 9007199254740991. A lower value replays events, 0 replays all retained events, and a
            higher value skips events. By default, a new webhook starts at the current end of the log.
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
          description: The webhooks on this page, sorted by name.
          x-protobuf-index: 1
          x-since: 1.7.0
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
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
      description: A cron schedule that enqueues jobs.
      required: [schedule, cron, time_zone, job, missed_runs, paused]
      properties:
        schedule:
          type: string
          description: The name of the schedule.
          x-protobuf-index: 1
          x-since: 1.7.0
        cron:
          type: string
          description: The cron expression; see UpdateScheduleRequest.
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
          description: The template for each job.
          x-protobuf-index: 4
          x-since: 1.7.0
        missed_runs:
          type: string
          description: The policy for runs missed while no server was running; see UpdateScheduleRequest. Later releases may add values.
          x-extensible-enum: [skip, one, all]
          x-protobuf-enum-name: MissedRuns
          x-protobuf-enum: {skip: 1, one: 2, all: 3}
          x-protobuf-index: 5
          x-since: 1.7.0
        paused:
          type: boolean
          description: True if the schedule is paused and enqueues no jobs.
          x-protobuf-index: 6
          x-since: 1.7.0
        next_runs:
          type: array
          description: Up to five upcoming run times. Absent if the schedule is paused or has no future runs.
          items:
            type: string
            format: date-time
          x-protobuf-index: 7
          x-since: 1.7.0
        last_run_at:
          type: string
          format: date-time
          description: The scheduled time of the most recently enqueued job. Absent before the first run.
          x-protobuf-index: 8
          x-since: 1.7.0
        last_job_id:
          type: string
          description: The ID of the most recently enqueued job, which retention may have deleted. Absent before the first run.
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
      description: The job template of a schedule, as submitted. Absent fields use the enqueueJob defaults.
      required: [queue]
      properties:
        queue:
          type: string
          description: The destination queue.
          x-protobuf-index: 1
          x-since: 1.7.0
        payload:
          type: object
          additionalProperties: true
          description: The input for the worker. In Protobuf, this field contains the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 2
          x-since: 1.7.0
        priority:
          type: integer
          format: int32
          description: The priority, -2147483648 to 2147483647. Jobs with a higher priority are claimed first.
          x-protobuf-index: 3
          x-since: 1.7.0
        max_attempts:
          type: integer
          format: int64
          description: How many attempts are allowed before a job becomes `dead`.
          x-protobuf-data-type: uint32
          x-protobuf-index: 4
          x-since: 1.7.0
        unique_key:
          type: string
          description: The deduplication key. No job is enqueued while an unfinished job in the queue has this key.
          x-protobuf-index: 5
          x-since: 1.7.0
        subject_digest:
          type: string
          description: The digest of the artifact to validate, as `sha256:<64 lower-case hex digits>`.
          x-protobuf-index: 6
          x-since: 1.7.0
        concurrency_key:
          type: string
          description: Jobs in the queue that share this key are claimed one at a time, or up to the queue's per-key limit.
          x-protobuf-index: 7
          x-since: 1.7.0
        labels:
          type: array
          description: Labels for filtering the jobs.
          items:
            type: string
          x-protobuf-index: 8
          x-since: 1.7.0
        retry_delay_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: The delay in seconds before the second attempt. Absent if the queue's setting applies.
          x-protobuf-index: 9
          x-since: 1.7.0
        retry_delay_max_seconds:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: The maximum retry delay in seconds. Absent if the producer did not set it.
          x-protobuf-index: 10
          x-since: 1.7.0
        non_retryable_reasons:
          type: string
          description: Comma-separated failure reasons that make the job `dead` immediately. Absent if the queue's setting applies.
          x-protobuf-index: 11
          x-since: 1.7.0
        retry_jitter_percent:
          type: integer
          format: int32
          x-protobuf-data-type: uint32
          description: The maximum percentage by which the retry delay after a failure is randomly shortened. Absent if the queue's setting applies.
          x-protobuf-index: 12
          x-since: 1.7.0
        timeout_seconds:
          type: integer
          format: int32
          description: How many seconds each attempt may run. Absent if the queue's setting applies.
          x-protobuf-data-type: uint32
          x-protobuf-index: 13
          x-since: 1.9.0
        subject:
          type: string
          description: The git commit or artifact to validate, as `gitCommit:<hex>`, `sha512:<hex>` or `sha256:<hex>`.
          x-protobuf-index: 14
          x-since: 1.9.0
        sequence_key:
          type: string
          description: |
            Jobs in the queue that share this key run one at a time, in the order of their enqueueing.
          x-protobuf-index: 15
          x-since: 1.10.0
        sequence_mode:
          type: string
          x-extensible-enum: [wait, replace, cancel]
          x-protobuf-enum-name: SequenceMode
          x-protobuf-enum: {wait: 1, replace: 2, cancel: 3}
          description: |
            What a run does to the earlier unfinished jobs of the sequence; see EnqueueJobRequest. Later releases may add values.
          x-protobuf-index: 16
          x-since: 1.10.0
        type:
          type: string
          description: The kind of work, by which a worker selects the handler.
          x-protobuf-index: 17
          x-since: 1.10.0
        halt_on_failure:
          type: boolean
          description: Whether a run that dies or fails halts its sequence; see EnqueueJobRequest. If absent, later runs continue.
          x-protobuf-index: 18
          x-since: 2.0.0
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
          description: The schedules on this page, sorted by name.
          items:
            $ref: '#/components/schemas/Schedule'
          x-protobuf-index: 1
          x-since: 1.7.0
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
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
      description: The schedule settings to create or update.
      properties:
        cron:
          type: string
          minLength: 1
          maxLength: 256
          description: |
            A cron expression of 1 to 256 characters: minute, hour, day of month, month and day of week, for example `30 2 * * 1-5`. If both
            day fields are restricted, a date needs to match only one of them. A day field is unrestricted only if it is `*`, alone or with
            a step of 1. Required for a new schedule; otherwise unchanged if omitted.

            The macros `@hourly`, `@daily`, `@midnight`, `@weekly`, `@monthly`, `@yearly` and `@annually`, `?` in a day field,
            and ranges that wrap, such as `FRI-MON`, are accepted and returned as plain cron. The day of month can be `L` (the last day) or
            `L-2` (two days earlier). The day of week can be `1#2` (the second Monday) or `5L` (the last Friday).
          x-protobuf-index: 1
          x-since: 1.7.0
        time_zone:
          type: string
          minLength: 1
          maxLength: 64
          description: |
            The IANA time zone for `cron`, 1 to 64 characters, for example `Europe/Berlin`. If a daylight saving change skips a run time,
            the job is enqueued right after the change. If the change repeats a time, a job with a fixed hour is enqueued once. With `*` as
            the hour, a job is enqueued whenever the local time matches. Defaults to `UTC`. For an existing schedule, unchanged if omitted.
            The name is accepted in any case and returned in its IANA spelling.
          x-server-default: UTC
          x-protobuf-index: 2
          x-since: 1.7.0
        job:
          allOf:
            - $ref: '#/components/schemas/EnqueueJobRequest'
          description: |
            The template for each job, which must not set `run_at`, `name` or `after`, nor `request_id`, `sequence_version`,
            `max_delay_seconds`, `start_by` or `delay_seconds`. Required for a new schedule; otherwise unchanged if omitted.
          x-protobuf-index: 3
          x-since: 1.7.0
        missed_runs:
          allOf:
            - $ref: '#/components/schemas/MissedRuns'
          description: |
            The policy for runs that are over a minute late because no server was running. `skip` drops them. `one` enqueues a single job
            for all of them. `all` enqueues a job for each run missed in the last 24 hours, and at least one. Even with `all`, runs missed
            before a change to `cron` or `time_zone` produce a single job. Defaults to `one`. For an existing schedule, unchanged if
            omitted.
          x-server-default: one
          x-protobuf-index: 4
          x-since: 1.7.0
        paused:
          type: boolean
          description: |
            True pauses the schedule, and false resumes it at the next scheduled time. Defaults to false. For an existing schedule,
            unchanged if omitted.
          x-server-default: false
          x-protobuf-index: 5
          x-since: 1.7.0
      example:
        cron: '30 2 * * *'
        time_zone: Europe/Berlin
        job: {queue: validate, payload: {path: spec/openapi.yaml}}

    MissedRuns:
      type: string
      description: The policy for scheduled runs missed while no server was running.
      enum: [skip, one, all]
      x-protobuf-enum: {skip: 1, one: 2, all: 3}
      example: one

    AttestationPolicy:
      type: string
      description: The attestation that a queue requires on completions.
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
          description: The position of the event in the log, 1 to 9007199254740991, with no gaps.
          x-protobuf-data-type: uint64
          x-protobuf-index: 1
          x-since: 1.4.0
        kind:
          type: string
          description: |
            The event kind: `job_enqueued`, `job_claimed`, `job_heartbeat`, `job_completed`, `job_failed`, `job_released`, `job_cancelled`,
            `job_retried`, `job_lease_expired`, `completion_refused`, `queue_updated`, `token_created`, `token_revoked`, `key_added`,
            `key_revoked`, `lease_acquired`, `lease_renewed`, `lease_released`, `lease_expired` (an overlapping lease was
            granted after expiry), `integration_accepted`, `integration_moved` (the validation job finished or was retried),
            `integration_refused`, `database_restored`, `jobs_removed`, `records_removed` (attestations, leases,
            integrations or gates), `log_cut`, `schedule_updated`, `schedule_removed`, `jobs_changed` (a bulk operation started by changeJobs),
            `job_moved`, `webhook_updated`, `webhook_removed`, `job_step_saved`, `job_skipped`, `contract_updated`, `contract_removed` and
            `job_signalled`.
            Later releases may add values. If the server does not recognize the event's format, only `seq`, `preimage` and the hashes
            are present.
          x-protobuf-index: 2
          x-since: 1.4.0
        at:
          type: string
          format: date-time
          description: When the change was made, by the database clock. Concurrent changes can appear in either order.
          x-protobuf-index: 3
          x-since: 1.4.0
        principal:
          type: string
          description: |
            The principal that made the change or, for `job_lease_expired`, held the claim. Absent if a command changed the database
            directly.
          x-protobuf-index: 4
          x-since: 1.4.0
        worker:
          type: string
          description: The worker label of the caller or, for `job_lease_expired`, of the holder. Absent if the call has no worker label.
          x-protobuf-index: 5
          x-since: 1.4.0
        queue:
          type: string
          description: The queue that was changed, or the job's queue. Absent for a rejected completion of an unknown job.
          x-protobuf-index: 6
          x-since: 1.4.0
        job_id:
          type: string
          description: The job that was changed, or the target of a rejected completion.
          x-protobuf-index: 7
          x-since: 1.4.0
        attempts:
          type: integer
          format: int64
          description: |
            How many times the job had been claimed, which is the fencing token. For `completion_refused`, the token that the caller sent,
            if any.
          x-protobuf-data-type: uint32
          x-protobuf-index: 8
          x-since: 1.4.0
        outcome:
          type: string
          description: |
            For `job_completed`, the outcome, `passed` or `failed`. For `completion_refused`, the rejected outcome. Otherwise, the state of
            the job after the change. An expired lease leaves the job `claimed` (and claimable by any worker) or `dead`.
          x-protobuf-index: 9
          x-since: 1.4.0
        reason:
          type: string
          description: For `job_failed`, the worker's reason. For `completion_refused`, the `reason` or `code` of the error.
          x-protobuf-index: 10
          x-since: 1.4.0
        subject_digest:
          type: string
          description: For `job_enqueued`, the digest of the artifact to validate, as the producer sent it.
          x-protobuf-index: 11
          x-since: 1.4.0
        payload_digest:
          type: string
          description: For `job_enqueued`, the SHA-256 of the stored payload JSON, as `sha256:<hex>`.
          x-protobuf-index: 12
          x-since: 1.4.0
        result_digest:
          type: string
          description: |
            For `job_completed`, the SHA-256 of the stored result JSON, as `sha256:<hex>`. For `job_step_saved`, that of the step's value. Absent
            if there is no result or value.
          x-protobuf-index: 13
          x-since: 1.4.0
        attestation_digest:
          type: string
          description: |
            For `job_completed` and `completion_refused`, the SHA-256 of the attestation, as `sha256:<hex>`. Absent if there is no
            attestation.
          x-protobuf-index: 14
          x-since: 1.4.0
        subject:
          type: string
          description: The ID of the token, key, lease or integration that was changed. Not used for jobs and queues.
          x-protobuf-index: 15
          x-since: 1.4.0
        detail:
          type: string
          description: |
            Details that no other field covers, if any. For `queue_updated`, the new settings. For a token or key, its owner. For
            `job_completed`, the attestation's defects as AttestationFaults kinds, for example
            `attestation_faults=malformed`. For `job_enqueued`, the job's `subject`, as `subject=gitCommit:<hex>`.
            For `job_step_saved`, the step, as `step=export revision=0 children=3`.
          x-protobuf-index: 16
          x-since: 1.4.0
        request_id:
          type: string
          description: The `X-Request-Id` of the request that made the change. Absent if no request caused the change.
          x-protobuf-index: 17
          x-since: 1.4.0
        preimage:
          type: string
          format: byte
          description: |
            The hashed bytes: all fields except `seq` and the hashes, in the audit format described in the server manual. Less than 64 KiB.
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
      description: Audit log events in order.
      required: [events]
      properties:
        events:
          type: array
          description: The events, sorted by `seq`.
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

    Permissions:
      type: object
      additionalProperties: true
      description: What a credential allows.
      required: [principal, scopes, queues]
      properties:
        principal:
          type: string
          description: The name under which the audit log records the caller.
          x-protobuf-index: 1
          x-since: 1.10.0
        scopes:
          type: array
          items:
            type: string
          description: The scopes, from `enqueue`, `work`, `read` and `operate`. Later releases may add scopes.
          x-protobuf-index: 2
          x-since: 1.10.0
        queues:
          type: array
          items:
            type: string
          description: Patterns of the accessible queues, in which `*` matches any characters. An unrestricted credential has the pattern `*`.
          x-protobuf-index: 3
          x-since: 1.10.0
      example:
        principal: release-bot
        scopes: [enqueue, read]
        queues: ['ci-*']

    AuditHead:
      type: object
      additionalProperties: true
      description: The last sealed position of the audit log.
      required: [seq, chain_hash]
      properties:
        seq:
          type: integer
          format: int64
          description: The `seq` of the last sealed event, which equals the number of sealed events, 0 to 9007199254740991.
          x-protobuf-data-type: uint64
          x-protobuf-index: 1
          x-since: 1.4.0
        chain_hash:
          type: string
          description: The `chain_hash` of the last event, as `sha256:<hex>`. The hash is 32 zero bytes if the log is empty.
          x-protobuf-index: 2
          x-since: 1.4.0
        sealed_at:
          type: string
          format: date-time
          description: When the last event was sealed, by the database clock. Absent if the log is empty.
          x-protobuf-index: 3
          x-since: 1.4.0
        unsealed_age_seconds:
          type: integer
          format: int64
          description: The age of the oldest unsealed event in seconds. Absent if every event is sealed.
          x-protobuf-data-type: uint64
          x-protobuf-index: 4
          x-since: 1.4.0
        checkpoint:
          type: string
          description: |
            The head as a C2SP checkpoint, a note signed with Ed25519. Its lines are the origin, `seq`, the base64 hash, a blank line and
            the signature. Absent if the server has no signing key.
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
      description: An exclusive lease on paths of a repository.
      required: [lease_id, repo, paths, holder, fencing_token, acquired_at, expires_at, state]
      properties:
        lease_id:
          type: string
          description: The lease ID, generated by the server and never reused.
          x-protobuf-index: 1
          x-since: 1.5.0
        repo:
          type: string
          description: The repository that contains the paths.
          x-protobuf-index: 2
          x-since: 1.5.0
        paths:
          type: array
          description: The leased paths, as requested. A directory ends in `/` and covers everything under it.
          items:
            type: string
          x-protobuf-index: 3
          x-since: 1.5.0
        holder:
          type: string
          description: The current or last holder, `<principal>|<label>`.
          x-protobuf-index: 4
          x-since: 1.5.0
        fencing_token:
          type: integer
          format: int64
          description: |
            The fencing token, 1 to 9007199254740991. It is higher than the token of every earlier lease in the repository and is never
            reused. Send it with every call on the lease, and include it in writes to other systems.
          x-protobuf-data-type: uint64
          x-protobuf-index: 5
          x-since: 1.5.0
        acquired_at:
          type: string
          format: date-time
          description: When the lease was granted.
          x-protobuf-index: 6
          x-since: 1.5.0
        expires_at:
          type: string
          format: date-time
          description: The expiry time by the database clock, unless the lease is renewed or released first.
          x-protobuf-index: 7
          x-since: 1.5.0
        state:
          type: string
          description: |
            The lease state: `held`, `released` or `expired`. The holder can renew an expired lease until an overlapping lease is granted.
            Later releases may add values.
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
      description: The paths to lease, the holder and the lease duration.
      required: [repo, paths, holder]
      properties:
        repo:
          type: string
          minLength: 1
          maxLength: 256
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: |
            The repository that contains the paths, 1 to 256 characters of `A-Z a-z 0-9 . _ : / @ -`. The first lease creates the
            repository.
          x-protobuf-index: 1
          x-since: 1.5.0
        paths:
          type: array
          minItems: 1
          maxItems: 1000
          description: |
            The files and directories to lease, 1 to 1000, without duplicates. A directory ends in `/`. Each path must be relative, use `/`
            as its separator and be in Unicode NFC. It is limited to 1024 characters, 1,024 bytes of UTF-8 and 64 segments. Segments must
            not be empty, `.` or `..`, or contain backslashes or control characters. The total size is limited to 4 MiB, counting each path
            and each of its parent directories as twice its length plus 64. For example, 1000 paths of 150 characters and 14 segments fit.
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
            The holder label, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`. Concurrent clients with the same principal need different
            labels.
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
          description: Seconds to wait for conflicting leases to end, 0 to 60. Defaults to 0, which does not wait.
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
            An idempotency key, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. A retry by the same holder returns the same lease while it is
            held. Use a new ID for each new lease.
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
      description: A holder's request to renew its lease.
      required: [holder, fencing_token]
      properties:
        holder:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The holder label used to acquire the lease, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
          x-since: 1.5.0
        fencing_token:
          type: integer
          format: int64
          minimum: 1
          maximum: 9007199254740991
          description: |
            The `fencing_token` returned by acquireLease, 1 to 9007199254740991. A decimal string is also accepted.
          x-protobuf-data-type: uint64
          x-protobuf-index: 2
          x-since: 1.5.0
        ttl_seconds:
          type: integer
          format: int32
          minimum: 1
          maximum: 86400
          description: |
            Seconds until the lease expires, from when this call is applied, 1 to 86400. If omitted, the lease keeps the duration that
            acquireLease or a later renewal last specified.
          x-server-default: the last specified duration
          x-protobuf-data-type: uint32
          x-protobuf-index: 3
          x-since: 1.5.0
      example:
        holder: alice
        fencing_token: 7
        ttl_seconds: 60

    ReleaseLeaseRequest:
      type: object
      description: A holder's request to release its lease.
      required: [holder, fencing_token]
      properties:
        holder:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The holder label used to acquire the lease, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
          x-since: 1.5.0
        fencing_token:
          type: integer
          format: int64
          minimum: 1
          maximum: 9007199254740991
          description: |
            The `fencing_token` returned by acquireLease, 1 to 9007199254740991. A decimal string is also accepted.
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
          description: The leases on this page, newest first.
          items:
            $ref: '#/components/schemas/Lease'
          x-protobuf-index: 1
          x-since: 1.5.0
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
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
      description: The job that validates a change.
      required: [queue]
      properties:
        queue:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: 'The destination queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.'
          x-protobuf-index: 1
          x-since: 1.5.0
        payload:
          type: object
          additionalProperties: true
          description: |
            The input for the worker: a JSON object of at most 256 KiB in UTF-8, nested at most 64 levels deep. Defaults to the empty
            object. In Protobuf, this field contains the UTF-8 bytes of the JSON object.
          x-protobuf-data-type: bytes
          x-protobuf-index: 2
          x-since: 1.5.0
        max_attempts:
          type: integer
          format: int64
          minimum: 1
          maximum: 1000000
          description: |
            How many attempts are allowed before the job becomes `dead`, 1 to 1000000. Defaults to 5, unless the queue sets another default.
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
          description: 'The repository that the change applies to, 1 to 256 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 1
          x-since: 1.5.0
        change_digest:
          type: string
          pattern: '^sha256:[0-9a-f]{64}$'
          description: The digest of the change, as `sha256:` followed by 64 lower-case hex digits.
          x-protobuf-index: 2
          x-since: 1.5.0
        paths:
          type: array
          minItems: 1
          maxItems: 1000
          description: |
            The changed files and directories, 1 to 1000, without duplicates, each at most 1024 characters. A directory ends in `/`. The
            path rules of acquireLease apply.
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
            The `fencing_token` of each lease that the change relies on: 1 to 1000 tokens, each 1 to 9007199254740991. Decimal strings are
            also accepted. Together, the leases must cover every path, directly or through a parent directory.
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
            The `integration_id` that the change is based on, 1 to 64 characters of `A-Z a-z 0-9 _ -`. Use the newest integration that the
            author has seen, even if it changed other paths. If omitted, the server does not check for intervening changes.
          x-protobuf-index: 5
          x-since: 1.5.0
        holder:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:/@-]+$'
          description: 'The holder label used to acquire the leases, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`.'
          x-protobuf-index: 6
          x-since: 1.5.0
        validation:
          allOf:
            - $ref: '#/components/schemas/Validation'
          description: The job that validates the change. If omitted, the integration is `accepted` and no job is created.
          x-protobuf-index: 7
          x-since: 1.5.0
        request_id:
          type: string
          minLength: 1
          maxLength: 128
          pattern: '^[A-Za-z0-9._:-]+$'
          description: |
            An idempotency key, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. A retry by the same holder returns the original integration.
            Use a new ID for each new change.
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
      description: A change recorded under valid file leases.
      required: [integration_id, sequence, repo, change_digest, paths, fencing_tokens, state, created_at]
      properties:
        integration_id:
          type: string
          description: The integration ID, generated by the server and never reused.
          x-protobuf-index: 1
          x-since: 1.5.0
        sequence:
          type: integer
          format: int64
          description: The position of the integration in its repository, 1 to 9007199254740991, with no gaps.
          x-protobuf-data-type: uint64
          x-protobuf-index: 2
          x-since: 1.5.0
        repo:
          type: string
          description: The repository that the change applies to.
          x-protobuf-index: 3
          x-since: 1.5.0
        change_digest:
          type: string
          description: The digest of the change, as `sha256:` followed by 64 lower-case hex digits.
          x-protobuf-index: 4
          x-since: 1.5.0
        paths:
          type: array
          description: The changed paths, as submitted.
          items:
            type: string
          x-protobuf-index: 5
          x-since: 1.5.0
        fencing_tokens:
          type: array
          description: The tokens of the leases that the change relied on, as submitted, each 1 to 9007199254740991.
          items:
            type: integer
            format: int64
            x-protobuf-data-type: uint64
          x-protobuf-index: 6
          x-since: 1.5.0
        base:
          type: string
          description: The `integration_id` that the change is based on. Absent if not specified.
          x-protobuf-index: 7
          x-since: 1.5.0
        state:
          type: string
          description: |
            The state is `accepted` if no validation was requested. Otherwise it follows the job: `validating` (unfinished), `validated`
            (succeeded with the outcome passed) or `rejected` (succeeded with the outcome failed, dead or cancelled). Retrying the job
            returns the integration to `validating`. Later releases may add values.
          x-extensible-enum: [validating, validated, rejected, accepted]
          x-protobuf-enum-name: IntegrationState
          x-protobuf-enum: {validating: 1, validated: 2, rejected: 3, accepted: 4}
          x-protobuf-index: 8
          x-since: 1.5.0
        job_id:
          type: string
          description: The ID of the validation job. Absent if no validation was requested.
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
          description: The integrations on this page, newest first.
          items:
            $ref: '#/components/schemas/Integration'
          x-protobuf-index: 1
          x-since: 1.5.0
        next_page_token:
          type: string
          description: Pass this value as `page_token` to get the next page. Absent on the last page.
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
      description: An error in RFC 9457 problem details format.
      required: [type, title, status, detail, code]
      x-json-only: true
      properties:
        type:
          type: string
          description: A URI that identifies the problem type, `urn:agwp:problem:<code>`.
        title:
          type: string
          description: A short summary of the problem type.
        status:
          type: integer
          format: int32
          description: The HTTP status, 400 to 599.
        detail:
          type: string
          description: A human-readable explanation of this error and how to fix it.
        code:
          type: string
          description: The machine-readable error code. Later releases may add values.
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
          description: The invalid fields, if any. Limited to the first 5,000.
          items:
            $ref: '#/components/schemas/FieldError'
        reason:
          type: string
          description: |
            The machine-readable cause. Absent if none of the following values applies. An error never reveals the current fencing token.
            Later releases may add values.

            For jobs: `unknown_job` (no job has this ID), `not_holder` (the caller does not currently hold the job), `stale_fencing_token`
            (a later claim under the caller's name holds the job), `fencing_token_required` (a required token is missing), `job_ended` (the
            job is `succeeded` or `dead`) and `job_cancelled`.

            For completions by the holder: `attestation_required` (a required in-toto Statement is missing),
            `attestation_unsigned` (the queue requires a signature), `attestation_invalid` (no signature verifies with the caller's keys)
            and `attestation_mismatch` (a Statement names another subject, job, attempt or principal, or its result contradicts the
            outcome).

            For file leases and integrations: `unknown_lease`, `lease_held` (an overlapping lease is held, or an earlier call
            is waiting for one), `not_holder` (no lease of the caller covers the path), `stale_fencing_token` (the token does not match the
            lease, or an overlapping lease has since been granted), `lease_released`, `lease_expired`, `unknown_integration` and
            `stale_base` (the path has changed since `base`, or `base` is not an integration in the repository).

            For any of these records: `removed` (the record was not found and is old enough for retention to have deleted it).
            For any call: `slow_body` (the request body timed out; nothing was applied, so the request can be retried
            unchanged).
            For sequences: `superseded` (the sequence has a higher `sequence_version`, or a later job than the one to retry).
            For queues with a contract: `contract_violation` (a payload, a result or a job type does not fit the contract) and
            `stale_revision` (the contract has changed since the caller read it).
            For signals: `signal_timed_out` (the job's wait for this signal has timed out).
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
            - superseded
            - contract_violation
            - stale_revision
            - signal_timed_out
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
      description: A validation error for one field.
      required: [field, message]
      properties:
        field:
          type: string
          description: |
            The path of the field in the request, for example `jobs[3].queue`. A place inside a payload, a result or a contract follows as a
            JSON pointer, for example `jobs[3].payload/lines/0/amount`.
          x-protobuf-index: 1
        message:
          type: string
          description: The rule that the value violates.
          x-protobuf-index: 2
      example:
        field: lease_seconds
        message: must be 1..86400, got 0

    Error:
      type: object
      additionalProperties: true
      description: |
        The equivalent of `Problem` for Protobuf responses and for individual batch entries.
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
