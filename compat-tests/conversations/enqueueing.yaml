# Request IDs, sequences and start deadlines. The format is that of jobs.yaml.
- conversation: enqueue.resent
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", request_id: "${name}"}}
    - {is: cancelled, operation: cancelJob, in_path: {job_id: "${job}"}}
    - {is: resent, operation: enqueueJob, body: {queue: "${name}", request_id: "${name}"}}
    - {is: ID reused, operation: enqueueJob, body: {queue: "${name}", request_id: "${name}", priority: 1}}
- conversation: enqueue.sequence
  calls:
    - {is: first, operation: enqueueJob, keep: {first: /job_id}, body: {queue: "${name}", sequence_key: k, sequence_version: 1}}
    - {is: second, operation: enqueueJob, keep: {second: /job_id}, body: {queue: "${name}", sequence_key: k}}
    - {is: waiting, operation: getJob, in_path: {job_id: "${second}"}}
    - {is: replaced, operation: enqueueJob, body: {queue: "${name}", sequence_key: k, sequence_mode: replace, sequence_version: 2}}
    - {is: superseded, operation: getJob, in_path: {job_id: "${first}"}}
    - {is: outdated, operation: enqueueJob, body: {queue: "${name}", sequence_key: k, sequence_mode: cancel, sequence_version: 1}}
    - {is: retry rejected, operation: retryJob, in_path: {job_id: "${second}"}}
- conversation: enqueue.halted-sequence
  calls:
    - {is: continuing, operation: enqueueJob, keep: {continuing: /job_id}, body: {queue: "${name}", sequence_key: k, halt_on_failure: false}}
    - {is: halting, operation: enqueueJob, keep: {halting: /job_id}, body: {queue: "${name}", sequence_key: k}}
    - {is: last, operation: enqueueJob, keep: {last: /job_id}, body: {queue: "${name}", sequence_key: k}}
    - {is: first claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: first dead, operation: failJob, in_path: {job_id: "${continuing}"}, body: {worker: w, fencing_token: 1, terminal: true}}
    - {is: skip rejected, operation: skipJob, in_path: {job_id: "${continuing}"}}
    - {is: second claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: second dead, operation: failJob, in_path: {job_id: "${halting}"}, body: {worker: w, fencing_token: 1, terminal: true}}
    - {is: halted, operation: getJob, in_path: {job_id: "${last}"}}
    - {is: found, operation: listJobs, query: "queue=${name}&halts_sequence=true"}
    - {is: skipped, operation: skipJob, in_path: {job_id: "${halting}"}}
    - {is: last claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
- conversation: enqueue.too-late
  calls:
    - {is: dead, operation: enqueueJob, body: {queue: "${name}", start_by: "2020-01-01T00:00:00Z"}}
- conversation: enqueue.types
  calls:
    - {is: enqueued, operation: enqueueJob, body: {queue: "${name}", type: mail, unique_key: k}}
    - {is: duplicate, operation: enqueueJob, body: {queue: "${name}", type: mail, unique_key: k}}
    - {is: key of another type, operation: enqueueJob, body: {queue: "${name}", type: invoice, unique_key: k}}
