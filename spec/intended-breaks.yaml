# The only differences from a release that the compatibility gate accepts; compat-tests/README.md describes the gate. Each break is one entry:
#
#   reason      what users gain
#   changelog   the break's line in CHANGELOG.md, with its upgrade step
#   findings    for each check that notices the break, the lines that it reports; * matches any text
#
# The checks are contract, proto, matrix, replay, java, kotlin, python, typescript, go and rust. A line that matches no finding fails the gate.

- reason: Each operation has one signature, which new parameters do not change.
  changelog: >-
    Java: removed the positional `list…` overloads and `dev.agwp.sdk.internal.*Api`. Call `AgwpClient`, with a builder from `Queries` for a list.
  findings:
    java:
      - 'dev.agwp.sdk.AgwpClient.listAuditEvents(Long, Integer) METHOD_REMOVED'
      - 'dev.agwp.sdk.AgwpClient.listIntegrations(String, Integer, String) METHOD_REMOVED'
      - 'dev.agwp.sdk.AgwpClient.listJobs(String, String, Integer, String) METHOD_REMOVED'
      - 'dev.agwp.sdk.AgwpClient.listLeases(String, Integer, String) METHOD_REMOVED'
      - 'dev.agwp.sdk.AgwpClient.listQueues(Integer, String) METHOD_REMOVED'
      - 'dev.agwp.sdk.internal.*Api CLASS_REMOVED'

- reason: Programs depend on two libraries fewer, and the one remaining client retries and checks its requests.
  changelog: >-
    Kotlin: removed the blocking client `Agwp`, and with it Retrofit and OkHttp. Call `AgwpClient`, inside `runBlocking` if you use no coroutines.
  findings:
    kotlin:
      - 'dev.agwp.kotlin.Agwp CLASS_REMOVED'
      - 'dev.agwp.kotlin.Agwp$Companion CLASS_REMOVED'
      - 'dev.agwp.kotlin.AgwpKt CLASS_REMOVED'
      - 'dev.agwp.kotlin.Tags CLASS_REMOVED'
      - 'dev.agwp.kotlin.apis.* CLASS_REMOVED'
      - 'dev.agwp.kotlin.auth.* CLASS_REMOVED'
      - 'dev.agwp.kotlin.infrastructure.ApiClient* CLASS_REMOVED'
      - 'dev.agwp.kotlin.infrastructure.CollectionFormats* CLASS_REMOVED'

- reason: No page showed these leftovers of the stock generator.
  changelog: >-
    Python: removed `to_str` of messages and `from_json` of enums. Use `pprint.pformat(message.model_dump())` and `JobOutcome(json.loads(text))`.
  findings:
    python:
      - '*.to_str OBJECT_REMOVED'
      - '*.from_json OBJECT_REMOVED'

- reason: No page showed this alias.
  changelog: >-
    TypeScript: removed the type `RepoQuery`. Use `ListLeasesQuery`.
  findings:
    typescript:
      - '@agwp/sdk*: export RepoQuery'

- reason: A misspelt field, such as fencingToken, was ignored, so a stale result was stored.
  changelog: >-
    Unknown JSON fields and query parameters under `/v1` return 400 with the nearest known name. Correct or remove them.
  findings:
    replay:
      - 'json.*..body/unknown-field: status was 20*, is 400 invalid_argument: tomorrow is not a known field*'
      - 'json.beside.unknown-paths/09-an unknown parameter: status was 200, is 400 *'

- reason: An ignored filter changes more jobs than the caller intended.
  changelog: >-
    Bulk operations also reject unknown Protobuf fields. Upgrade the server before you use a new filter.
  findings:
    replay:
      - 'protobuf.changeJobs..body/unknown-field: status was 200, is 400 *'

- reason: A pass was stored with a statement about something else.
  changelog: >-
    Every queue rejects an in-toto Statement about another subject, job, attempt or principal. First fix the workers in `attestation_faults`.
  findings:
    replay:
      - '*.attestation.not-held-against-a-job/*about another*: status was 200, is 400 *'

- reason: A heartbeat without a length cut a one-hour lease to a minute.
  changelog: >-
    A heartbeat without `lease_seconds`, or a renewal without `ttl_seconds`, keeps the lease's length instead of 60 s. To get 60 s, send it.
  findings:
    contract:
      - 'default-changed HeartbeatJobRequest.lease_seconds: 60 -> *'
      - 'default-changed RenewLeaseRequest.ttl_seconds: 60 -> *'
    replay:
      - '*heartbeatJob*: body*.lease_expires_at was "${time+60}", is "*'
      - '*renewLease*: body.expires_at was "${time+60}", is "*'

- reason: Cancelling freed a concurrency key while the old handler still ran.
  changelog: >-
    `keep_key_after_cancel` defaults to true, also on existing queues. To free a cancelled job's concurrency key immediately, set it to false.
  findings:
    matrix:
      - 'fields of getQueue: [keep_key_after_cancel] besides what a plain call shows, and not []'
      - 'fields of listQueues: [queues.keep_key_after_cancel] besides what a plain call shows, and not []'

- reason: Five attempts end after 15 seconds, so a short outage would halt every sequence.
  changelog: >-
    Jobs in the `sequence_mode` `wait` get 14 attempts by default, which last at least an hour. Set `max_attempts` to 5 for the old default.
  findings:
    replay:
      - '*.enqueue*.sequence*: body*.max_attempts was 5, is 14'

- reason: A file was served with a digest that it did not have.
  changelog: >-
    The server rejects an artifact whose `digest` contradicts its content. Send the SHA-256 of the whole file.
  findings:
    replay:
      - '*.appendJobArtifact.digest/taken: status was 200, is 400 *'

- reason: A job passed with another payload than its producer had sent.
  changelog: >-
    Job types are strict by default. Fix the payload type, or set `strict` to false (`Lenient` in Go, `.lenient()` in Rust) to get a warning.
  findings:
    python:
      - '*(strict) PARAMETER_CHANGED_DEFAULT'
    typescript:
      - 'StrictJobDefinition: type StrictJobDefinition<*'
      - 'defineJob: function defineJob<*'

- reason: A lost response could create a second job.
  changelog: >-
    SDKs give every enqueue a `request_id`. To send none, set `idempotent_enqueue` to false (`WithoutIdempotentEnqueue()` in Go).
  findings:
    python:
      - '*.__init__(idempotent_enqueue) PARAMETER_CHANGED_DEFAULT'

- reason: A null arrived where the Kotlin type forbids one. These members are internal in Kotlin, and public only in the JVM.
  changelog: >-
    Kotlin: a null that the type does not declare is invalid at any depth, as in `List<List<String>>`. Declare it nullable, and recompile.
  findings:
    kotlin:
      - 'dev.agwp.kotlin.ClaimedJob.*TypeStrict$agwp_kotlin(*) METHOD_REMOVED'
      - 'dev.agwp.kotlin.JobType.get*$agwp_kotlin() METHOD_REMOVED'
      - 'dev.agwp.kotlin.TypedJsonKt.* METHOD_REMOVED'
      - 'new dev.agwp.kotlin.TypedStep(ClaimedJob, String, Type) CONSTRUCTOR_REMOVED'

- reason: Scopes came with the credentials that have them; 1.0.0 had neither.
  changelog: >-
    [Authentication](../server/docs/authentication.md) with API tokens, JWTs and client certificates, with scopes and queue restrictions.
  findings:
    contract:
      - 'scopes-introduced *'

- reason: Workers with default options complete quick jobs several times as fast.
  changelog: >-
    Workers with quick handlers batch adaptively. To turn that off, set `prefetch` and `max_pending_reports` to 0, or pass `--no-batching`.
  findings:
    python:
      - '*.__init__(prefetch) PARAMETER_CHANGED_DEFAULT'
      - '*.__init__(max_pending_reports) PARAMETER_CHANGED_DEFAULT'

- reason: A job type builds the job of a schedule. Only a hand-written implementation of the interface stops compiling.
  changelog: >-
    TypeScript's `DefinedJobType` has the member `scheduled`. Create job types with the SDK, or add that member to your own implementation.
  findings:
    typescript:
      - 'DefinedJobType: new required member readonly scheduled:*'
