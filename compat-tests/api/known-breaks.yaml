# Breaking changes that the API checks find in the SDKs and accept. Each entry has a language, the releases that it breaks, a reason, and the
# changes as the check prints them. Fix a new break instead of listing it. An entry that is no longer found fails the check.
- language: go
  releases: [1.3.0]
  reason: The options of a client gained a function, which is not comparable.
  changes:
    - 'clientOptions: old is comparable, new is not'
- language: go
  releases: [1.3.0, 1.4.0, 1.5.0, 1.6.0, c026766b]
  reason: The options of a client gained a function, which is not comparable.
  changes:
    - 'Client: old is comparable, new is not'
- language: kotlin
  releases: [1.3.0]
  reason: A message gained a field, so Java code cannot call its earlier constructor.
  changes:
    - 'new dev.agwp.kotlin.models.Job(String, String, String, int, long, long, OffsetDateTime, OffsetDateTime, OffsetDateTime, Map, String, OffsetDateTime, OffsetDateTime, String, String, Map, JobError, Integer, String, String, String, String, String, Job) CONSTRUCTOR_REMOVED'
    - 'new dev.agwp.kotlin.models.Queue(String, boolean, QueueDepth, Long, Boolean, List) CONSTRUCTOR_REMOVED'
    - 'new dev.agwp.kotlin.models.UpdateQueueRequest(Boolean, Boolean) CONSTRUCTOR_REMOVED'
- language: kotlin
  releases: [1.3.0, 1.4.0, 1.5.0, 1.6.0, 1.7.0, c026766b]
  reason: A message gained a field, so Java code cannot call its earlier constructor.
  changes:
    - 'new dev.agwp.kotlin.models.HeartbeatJobRequest(String, Integer, Integer, String, Long) CONSTRUCTOR_REMOVED'
- language: kotlin
  releases: [1.3.0, 1.4.0, 1.5.0, 1.6.0, c026766b]
  reason: A message gained a field, so Java code cannot call its earlier constructor.
  changes:
    - 'new dev.agwp.kotlin.models.EnqueueJobRequest(String, Map, Integer, OffsetDateTime, Long, String, String) CONSTRUCTOR_REMOVED'
- language: kotlin
  releases: [1.4.0, 1.5.0, 1.6.0, c026766b]
  reason: A message gained a field, so Java code cannot call its earlier constructor.
  changes:
    - 'new dev.agwp.kotlin.models.Job(String, String, String, int, long, long, OffsetDateTime, OffsetDateTime, OffsetDateTime, Map, String, OffsetDateTime, OffsetDateTime, String, String, Map, JobError, Integer, String, String, String, String, String, Job, String) CONSTRUCTOR_REMOVED'
    - 'new dev.agwp.kotlin.models.UpdateQueueRequest(Boolean, Boolean, AttestationPolicy) CONSTRUCTOR_REMOVED'
- language: kotlin
  releases: [1.4.0, 1.5.0, c026766b]
  reason: A message gained a field, so Java code cannot call its earlier constructor.
  changes:
    - 'new dev.agwp.kotlin.models.Queue(String, boolean, QueueDepth, Long, Boolean, List, String) CONSTRUCTOR_REMOVED'
- language: kotlin
  releases: [1.6.0]
  reason: A message gained a field, so Java code cannot call its earlier constructor.
  changes:
    - 'new dev.agwp.kotlin.models.Queue(String, boolean, QueueDepth, Long, Boolean, List, String, List) CONSTRUCTOR_REMOVED'
- language: python
  releases: [1.3.0, 1.4.0, 1.5.0, 1.6.0, c026766b]
  reason: The enums lost a class method.
  changes:
    - 'agwp._generated.models.job_outcome.JobOutcome.from_json OBJECT_REMOVED'
- language: python
  releases: [1.4.0, 1.5.0, 1.6.0, c026766b]
  reason: The enums lost a class method.
  changes:
    - 'agwp._generated.models.attestation_policy.AttestationPolicy.from_json OBJECT_REMOVED'
