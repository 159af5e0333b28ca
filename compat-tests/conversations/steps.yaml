# Steps and children. The format is that of jobs.yaml.
- conversation: step.progress
  since: 1.10.0
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}"}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: not saved yet, operation: findStep, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: cursor}}
    - {is: saved, operation: saveStep, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: cursor, value: {row: 1}}}
    - {is: first value kept, operation: saveStep, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: cursor, value: {row: 2}}}
    - {is: overwritten, operation: saveStep, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: cursor, revision: 2, value: {row: 3}}}
    - {is: not rewound, operation: saveStep, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: cursor, revision: 1, value: {row: 4}}}
    - {is: other wait rejected, operation: saveStep, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: cursor, wait: true}}
    - {is: failed, operation: failJob, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, retry_delay_seconds: 0}}
    - {is: claimed again, operation: claimJob, body: {queues: ["${name}"], worker: v, lease_seconds: 3600}}
    - {is: stale save rejected, operation: saveStep, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: late, jobs: [{queue: "${name}"}]}}
    - {is: no child, operation: listJobs, query: "queue=${name}&parent_id=${job}"}
    - {is: resumed, operation: findStep, in_path: {job_id: "${job}"}, body: {worker: v, fencing_token: 2, name: cursor}}
    - {is: nothing to wait for, operation: saveStep, in_path: {job_id: "${job}"}, body: {worker: v, fencing_token: 2, name: empty, wait: true}}
    - {is: first page, operation: listJobSteps, keep: {page: /next_page_token}, in_path: {job_id: "${job}"}, query: "page_size=1"}
    - {is: last page, operation: listJobSteps, in_path: {job_id: "${job}"}, query: "page_token=${page}"}
- conversation: step.children
  since: 1.10.0
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", max_attempts: 1}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: unique key rejected, operation: saveStep, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: parts, wait: true, jobs: [{queue: "${name}", unique_key: k}]}}
    - {is: waiting, operation: saveStep, keep: {a: /step/children/0, b: /step/children/1}, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: parts, wait: true, jobs: [{queue: "${name}"}, {queue: "${name}"}]}}
    - {is: retried, operation: saveStep, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: parts, wait: true, jobs: [{queue: "${name}"}, {queue: "${name}"}]}}
    - {is: waits for children, operation: getJob, in_path: {job_id: "${job}"}}
    - {is: only the children, operation: claimJob, body: {queues: ["${name}"], worker: w, max_jobs: 3, lease_seconds: 3600}}
    - {is: one passed, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, fencing_token: 1, outcome: passed, result: {n: 1}}}
    - {is: one died, operation: failJob, in_path: {job_id: "${b}"}, body: {worker: w, fencing_token: 1, terminal: true}}
    - {is: resumed, operation: claimJob, body: {queues: ["${name}"], worker: w, wait_seconds: 20, lease_seconds: 3600}}
    - {is: no second wait, operation: saveStep, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 2, name: parts, wait: true, jobs: [{queue: "${name}"}]}}
    - {is: results, operation: findStep, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 2, name: parts}}
    - {is: dependencies, operation: listDependencies, in_path: {job_id: "${job}"}}
    - {is: children listed, operation: listJobs, query: "queue=${name}&parent_id=${job}"}
    - {is: children counted, operation: countJobs, query: "queue=${name}&parent_id=${job}&group_by=state"}
- conversation: step.cancelled
  since: 1.10.0
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}"}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: waiting, operation: saveStep, keep: {child: /step/children/0}, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: parts, wait: true, jobs: [{queue: "${name}"}]}}
    - {is: parent cancelled, operation: cancelJob, in_path: {job_id: "${job}"}}
    - {is: child cancelled, operation: getJob, in_path: {job_id: "${child}"}, query: "wait_seconds=20"}
