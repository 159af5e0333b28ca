# What a queue can do beside giving out jobs in their order. Written as in jobs.yaml.
- conversation: queue.limits
  calls:
    - {is: enqueued, operation: enqueueJobs, keep: {a: /jobs/0/job_id, b: /jobs/1/job_id}, body: {jobs: [{queue: "${name}", concurrency_key: k}, {queue: "${name}", concurrency_key: k}, {queue: "${name}"}, {queue: "${name}"}]}}
    - {is: limited, operation: updateQueue, in_path: {queue: "${name}"}, body: {concurrency_limit: 2}}
    - {is: one of the key and one more, operation: claimJob, body: {queues: ["${name}"], worker: w, max_jobs: 4, lease_seconds: 3600}}
    - {is: what the second waits for, operation: getJob, in_path: {job_id: "${b}"}}
    - {is: completed, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, outcome: passed}}
    - {is: the second of the key, operation: claimJob, body: {queues: ["${name}"], worker: w, max_jobs: 4, lease_seconds: 3600}}
- conversation: queue.after
  calls:
    - {is: a cycle, operation: enqueueJobs, body: {jobs: [{queue: "${name}", name: a, after: [b]}, {queue: "${name}", name: b, after: [a]}]}}
    - {is: enqueued, operation: enqueueJobs, keep: {build: /jobs/0/job_id}, body: {jobs: [{queue: "${name}", name: build}, {queue: "${name}", after: [build]}]}}
    - {is: the first alone, operation: claimJob, body: {queues: ["${name}"], worker: w, max_jobs: 2}}
    - {is: completed, operation: completeJob, in_path: {job_id: "${build}"}, body: {worker: w, outcome: passed}}
    - {is: then the second, operation: claimJob, body: {queues: ["${name}"], worker: w, wait_seconds: 20, lease_seconds: 3600}}
- conversation: queue.dead-letter
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", labels: [nightly], payload: {n: 1}}}
    - {is: set, operation: updateQueue, in_path: {queue: "${name}"}, body: {non_retryable_reasons: broken, dead_letter_queue: "${name}.dead"}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w}}
    - {is: not retried, operation: failJob, in_path: {job_id: "${job}"}, body: {worker: w, reason: broken, message: No such file}}
    - {is: found, operation: listJobs, query: "queue=${name}&labels=nightly&worker=w&error_reason=broken&text=SUCH"}
    - {is: counted, operation: countJobs, query: "queue=${name}&group_by=error_reason"}
    - {is: its letter, operation: claimJob, body: {queues: ["${name}.dead"], worker: w, wait_seconds: 20, lease_seconds: 3600}}
- conversation: queue.fair
  calls:
    - {is: rate without fairness rejected, operation: updateQueue, in_path: {queue: "${name}"}, body: {rate_limit_per_key: 2}}
    - {is: set, operation: updateQueue, in_path: {queue: "${name}"}, body: {fair: true, concurrency_limit_per_key: 10, rate_limit_per_key: 2, rate_limit_per_key_period_seconds: 3600}}
    - {is: enqueued, operation: enqueueJobs, keep: {third: /jobs/2/job_id}, body: {jobs: [{queue: "${name}", concurrency_key: a}, {queue: "${name}", concurrency_key: a}, {queue: "${name}", concurrency_key: a}, {queue: "${name}", concurrency_key: b}]}}
    - {is: first key, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: second key, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: first key up to its rate, operation: claimJob, body: {queues: ["${name}"], worker: w, max_jobs: 2, lease_seconds: 3600}}
    - {is: waits for the rate, operation: getJob, in_path: {job_id: "${third}"}}
    - {is: demand, operation: getQueue, in_path: {queue: "${name}"}}
- conversation: queue.contract
  calls:
    - {is: job without a type, operation: enqueueJob, keep: {old: /job_id}, body: {queue: "${name}"}}
    - {is: checked, operation: checkQueueContract, in_path: {queue: "${name}"}, body: {document: {openapi: 3.1.0, info: {title: t, version: "1"}, paths: {/ping: {post: {}}}}}}
    - {is: refused, operation: setQueueContract, in_path: {queue: "${name}"}, body: {document: {openapi: 3.1.0, info: {title: t, version: "1"}, paths: {/ping: {post: {}}}}}}
    - {is: forced, operation: setQueueContract, in_path: {queue: "${name}"}, body: {force: true, document: {openapi: 3.1.0, info: {title: t, version: "1"}, paths: {/ping: {post: {}}}}}}
    - {is: stale, operation: setQueueContract, in_path: {queue: "${name}"}, body: {document: {openapi: 3.1.0, info: {title: t, version: "2"}, paths: {/ping: {post: {}}}}}}
    - {is: known type, operation: enqueueJob, body: {queue: "${name}", type: ping}}
    - {is: unknown field, operation: enqueueJob, body: {queue: "${name}", type: ping, payload: {n: 1}}}
    - {is: revision, operation: getQueue, in_path: {queue: "${name}"}}
    - {is: removed, operation: removeQueueContract, in_path: {queue: "${name}"}}
    - {is: none, operation: getQueueContract, in_path: {queue: "${name}"}}
