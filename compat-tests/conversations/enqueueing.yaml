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
- conversation: enqueue.too-late
  calls:
    - {is: dead, operation: enqueueJob, body: {queue: "${name}", start_by: "2020-01-01T00:00:00Z"}}
- conversation: enqueue.types
  calls:
    - {is: enqueued, operation: enqueueJob, body: {queue: "${name}", type: mail, unique_key: k}}
    - {is: duplicate, operation: enqueueJob, body: {queue: "${name}", type: mail, unique_key: k}}
    - {is: key of another type, operation: enqueueJob, body: {queue: "${name}", type: invoice, unique_key: k}}
