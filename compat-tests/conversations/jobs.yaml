# What producers, workers and operators do with jobs, one call after the other. ${name} is the queue of the conversation.
- conversation: job.whole-way
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", payload: {path: a.txt, deep: [1, null, {ü: ☃}]}, priority: 3, max_attempts: 2}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w1, lease_seconds: 600}}
    - {is: kept, operation: heartbeatJob, in_path: {job_id: "${job}"}, body: {worker: w1, lease_seconds: 900, progress: 0, status_message: half way}}
    - {is: failed, operation: failJob, in_path: {job_id: "${job}"}, body: {worker: w1, reason: flaky, message: again, retry_delay_seconds: 0}}
    - {is: claimed by another, operation: claimJob, body: {queues: ["${name}"], worker: w2}}
    - {is: kept by the first in vain, operation: heartbeatJob, in_path: {job_id: "${job}"}, body: {worker: w1}}
    - {is: completed, operation: completeJob, in_path: {job_id: "${job}"}, body: {worker: w2, outcome: failed, summary: two of ten failed, result: {failed: 2, list: []}, log_url: "https://ci.example/log/7"}}
    - {is: read, operation: getJob, in_path: {job_id: "${job}"}}
    - {is: listed, operation: listJobs, query: "queue=${name}&state=succeeded"}
    - {is: retried though it succeeded, operation: retryJob, in_path: {job_id: "${job}"}}
    - {is: seen in its queue, operation: getQueue, in_path: {queue: "${name}"}}
- conversation: job.unique-key
  calls:
    - {is: first, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", unique_key: k, payload: {n: 1}}}
    - {is: again, operation: enqueueJob, body: {queue: "${name}", unique_key: k, payload: {n: 2}}}
    - {is: between others, operation: enqueueJobs, body: {jobs: [{queue: "${name}", unique_key: k}, {queue: "${name}", unique_key: l}, {queue: "${name}", unique_key: l}]}}
    - {is: cancelled, operation: cancelJob, in_path: {job_id: "${job}"}}
    - {is: enqueued anew, operation: enqueueJob, body: {queue: "${name}", unique_key: k}}
    - {is: retried beside the new one, operation: retryJob, in_path: {job_id: "${job}"}}
- conversation: job.order-of-claims
  calls:
    - {is: enqueued, operation: enqueueJobs, body: {jobs: [{queue: "${name}", priority: -1}, {queue: "${name}"}, {queue: "${name}", priority: 5}, {queue: "${name}", run_at: "2099-01-01T00:00:00Z", priority: 9}]}}
    - {is: highest first, operation: claimJob, body: {queues: ["${name}"], worker: w}}
    - {is: the two others, operation: claimJob, body: {queues: ["${name}"], worker: w, max_jobs: 5}}
    - {is: nothing is left, operation: claimJob, body: {queues: ["${name}", "${name}.unknown"], worker: w, max_jobs: 5}}
- conversation: job.repeated-calls
  calls:
    - {is: enqueued, operation: enqueueJobs, keep: {a: /jobs/0/job_id, b: /jobs/1/job_id}, body: {jobs: [{queue: "${name}"}, {queue: "${name}"}]}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, request_id: "${name}.r"}}
    - {is: claimed again by the same id, operation: claimJob, body: {queues: ["${name}"], worker: w, request_id: "${name}.r"}}
    - {is: claimed by another under the same id, operation: claimJob, body: {queues: ["${name}"], worker: v, request_id: "${name}.r"}}
    - {is: completed without a token, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, outcome: passed}}
    - {is: completed again without a token, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, outcome: passed}}
    - {is: failed after the end, operation: failJob, in_path: {job_id: "${a}"}, body: {worker: w}}
    - {is: released, operation: releaseJob, in_path: {job_id: "${b}"}, body: {worker: v}}
    - {is: released again, operation: releaseJob, in_path: {job_id: "${b}"}, body: {worker: v}}
- conversation: job.fencing
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}"}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w}}
    - {is: failed by its token, operation: failJob, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, retry_delay_seconds: 0}}
    - {is: claimed again, operation: claimJob, body: {queues: ["${name}"], worker: w}}
    - {is: kept by the old token, operation: heartbeatJob, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1}}
    - {is: completed by the old token, operation: completeJob, in_path: {job_id: "${job}"}, body: {worker: w, outcome: passed, fencing_token: 1}}
    - {is: completed by its token, operation: completeJob, in_path: {job_id: "${job}"}, body: {worker: w, outcome: passed, fencing_token: 2}}
    - {is: completed by its token again, operation: completeJob, in_path: {job_id: "${job}"}, body: {worker: w, outcome: passed, fencing_token: 2}}
    - {is: completed otherwise, operation: completeJob, in_path: {job_id: "${job}"}, body: {worker: w, outcome: failed, fencing_token: 2}}
- conversation: job.out-of-attempts
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", max_attempts: 1}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w}}
    - {is: released, operation: releaseJob, in_path: {job_id: "${job}"}, body: {worker: w}}
    - {is: claimed again, operation: claimJob, body: {queues: ["${name}"], worker: w}}
    - {is: failed for the last time, operation: failJob, in_path: {job_id: "${job}"}, body: {worker: w, reason: broken, message: "line 1\nline 2"}}
    - {is: retried, operation: retryJob, in_path: {job_id: "${job}"}}
    - {is: claimed once more, operation: claimJob, body: {queues: ["${name}"], worker: w}}
- conversation: job.last-lease-runs-out
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", max_attempts: 1}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 1}}
    - {is: waited for in vain, operation: claimJob, body: {queues: ["${name}"], worker: v, wait_seconds: 2}}
    - {is: read, operation: getJob, in_path: {job_id: "${job}"}}
- conversation: job.lease-runs-out
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}"}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 1}}
    - {is: waited for, operation: claimJob, body: {queues: ["${name}"], worker: v, wait_seconds: 10}}
    - {is: completed too late, operation: completeJob, in_path: {job_id: "${job}"}, body: {worker: w, outcome: passed}}
- conversation: job.pages
  calls:
    - {is: enqueued, operation: enqueueJobs, body: {jobs: [{queue: "${name}"}, {queue: "${name}"}, {queue: "${name}"}, {queue: "${name}"}, {queue: "${name}"}]}}
    - {is: first page, operation: listJobs, query: "queue=${name}&page_size=2", keep: {second: /next_page_token}}
    - {is: second page, operation: listJobs, query: "queue=${name}&page_size=2&page_token=${second}", keep: {third: /next_page_token}}
    - {is: last page, operation: listJobs, query: "queue=${name}&page_size=2&page_token=${third}"}
    - {is: a token that was made up, operation: listJobs, query: "queue=${name}&page_token=bm9uZQ"}
- conversation: queue.paused
  calls:
    - {is: enqueued, operation: enqueueJob, body: {queue: "${name}"}}
    - {is: paused, operation: updateQueue, in_path: {queue: "${name}"}, body: {paused: true}}
    - {is: claimed in vain, operation: claimJob, body: {queues: ["${name}"], worker: w}}
    - {is: nothing is changed, operation: updateQueue, in_path: {queue: "${name}"}, body: {}}
    - {is: resumed, operation: updateQueue, in_path: {queue: "${name}"}, body: {paused: false}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w}}
    - {is: an unknown one is paused, operation: updateQueue, in_path: {queue: "${name}.unknown"}, body: {paused: true}}
- conversation: queue.requires-fencing
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}"}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w}}
    - {is: kept without a token, operation: heartbeatJob, in_path: {job_id: "${job}"}, body: {worker: w}}
    - {is: who would break, operation: getQueue, in_path: {queue: "${name}"}}
    - {is: required, operation: updateQueue, in_path: {queue: "${name}"}, body: {require_fencing: true}}
    - {is: kept without a token in vain, operation: heartbeatJob, in_path: {job_id: "${job}"}, body: {worker: w}}
    - {is: completed without a token in vain, operation: completeJob, in_path: {job_id: "${job}"}, body: {worker: w, outcome: passed}}
    - {is: completed by its token, operation: completeJob, in_path: {job_id: "${job}"}, body: {worker: w, outcome: passed, fencing_token: 1}}
- conversation: queue.requires-attestations
  calls:
    - {is: enqueued, operation: enqueueJobs, keep: {a: /jobs/0/job_id, b: /jobs/1/job_id}, body: {jobs: [{queue: "${name}"}, {queue: "${name}", subject_digest: "sha256:9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f"}]}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, max_jobs: 2}}
    - {is: required, operation: updateQueue, in_path: {queue: "${name}"}, body: {attestation: required}}
    - {is: completed without, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, outcome: passed}}
    - {is: completed with text, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, outcome: passed, attestation: {media_type: text/plain, body: "${base64}ok"}}}
    - {is: completed with what is no Statement, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, outcome: passed, attestation: {media_type: application/vnd.in-toto+json, body: "${base64}{}"}}}
    - {is: completed with an unknown Statement version, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, outcome: passed, attestation: {media_type: application/vnd.in-toto+json, body: '${base64}{"_type":"https://in-toto.io/Statement/v0.2","subject":[{"name":"a","digest":{"sha256":"2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae"}}],"predicateType":"https://slsa.dev/provenance/v0.2"}'}}}
    - {is: completed about another subject, operation: completeJob, in_path: {job_id: "${b}"}, body: {worker: w, outcome: passed, attestation: {media_type: application/vnd.in-toto+json, body: '${base64}{"_type":"https://in-toto.io/Statement/v1","subject":[{"name":"a","digest":{"sha256":"2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae"}}],"predicateType":"https://slsa.dev/provenance/v1"}'}}}
    - {is: completed about another job, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, outcome: passed, attestation: {media_type: application/vnd.in-toto+json, body: '${base64}{"_type":"https://in-toto.io/Statement/v1","subject":[{"name":"a","digest":{"sha256":"2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae"}}],"predicateType":"https://agwp.dev/attestation/job/v1","predicate":{"job_id":"another","fencing_token":1}}'}}}
    - {is: completed rightly, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, outcome: passed, attestation: {media_type: application/vnd.in-toto+json, body: '${base64}{"_type":"https://in-toto.io/Statement/v1","subject":[{"name":"a","digest":{"sha256":"2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae"}}],"predicateType":"https://slsa.dev/provenance/v1"}'}}}
    - {is: signed ones are required, operation: updateQueue, in_path: {queue: "${name}"}, body: {attestation: signed}}
    - {is: completed unsigned, operation: completeJob, in_path: {job_id: "${b}"}, body: {worker: w, outcome: passed, attestation: {media_type: application/vnd.in-toto+json, body: '${base64}{"_type":"https://in-toto.io/Statement/v1","subject":[{"name":"a","digest":{"sha256":"9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f9f"}}],"predicateType":"https://slsa.dev/provenance/v1"}'}}}
    - {is: completed by somebody else, operation: completeJob, in_path: {job_id: "${b}"}, body: {worker: v, outcome: passed, attestation: {media_type: application/vnd.in-toto+json, body: "${base64}{}"}}}
- conversation: many.calls
  calls:
    - {is: enqueued, operation: enqueueJobs, keep: {a: /jobs/0/job_id, b: /jobs/1/job_id, c: /jobs/2/job_id, d: /jobs/3/job_id}, body: {jobs: [{queue: "${name}"}, {queue: "${name}"}, {queue: "${name}"}, {queue: "${name}"}]}}
    - {is: three claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, max_jobs: 3}}
    - {is: kept, operation: heartbeatJobs, body: {heartbeats: [{job_id: "${a}", heartbeat: {worker: w, progress: 10}}, {job_id: "${d}", heartbeat: {worker: w}}, {job_id: none, heartbeat: {worker: w}}]}}
    - {is: one twice, operation: heartbeatJobs, body: {heartbeats: [{job_id: "${a}", heartbeat: {worker: w}}, {job_id: "${a}", heartbeat: {worker: w}}]}}
    - {is: one malformed, operation: completeJobs, body: {completions: [{job_id: "${a}", completion: {worker: w, outcome: passed}}, {job_id: "${b}", completion: {worker: "w|w", outcome: passed}}]}}
    - {is: completed with the next, operation: completeJobs, body: {completions: [{job_id: "${a}", completion: {worker: w, outcome: passed, fencing_token: 1, claim_next: {queues: ["${name}"], request_id: "${name}.n"}}}, {job_id: "${b}", completion: {worker: v, outcome: passed}}]}}
    - {is: completed again, operation: completeJobs, body: {completions: [{job_id: "${a}", completion: {worker: w, outcome: passed, fencing_token: 1, claim_next: {queues: ["${name}"], request_id: "${name}.n"}}}]}}
    - {is: failed, operation: failJobs, body: {failures: [{job_id: "${b}", failure: {worker: w, terminal: true}}, {job_id: "${c}", failure: {worker: w, fencing_token: 7}}]}}
- conversation: many.attestations
  calls:
    - {is: enqueued, operation: enqueueJobs, keep: {a: /jobs/0/job_id, b: /jobs/1/job_id}, body: {jobs: [{queue: "${name}"}, {queue: "${name}"}]}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, max_jobs: 2}}
    - is: one with an old Statement
      operation: completeJobs
      body: {completions: [{job_id: "${a}", completion: {worker: w, outcome: passed}}, {job_id: "${b}", completion: {worker: w, outcome: passed, attestation: {media_type: application/vnd.in-toto+json, body: '${base64}{"_type":"https://in-toto.io/Statement/v0.1","subject":[{"name":"a","digest":{"sha256":"2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae"}}],"predicateType":"https://slsa.dev/provenance/v0.2"}'}}}]}
- conversation: next.job
  calls:
    - {is: enqueued, operation: enqueueJobs, keep: {a: /jobs/0/job_id, b: /jobs/1/job_id, c: /jobs/2/job_id}, body: {jobs: [{queue: "${name}"}, {queue: "${name}"}, {queue: "${name}"}]}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w}}
    - {is: completed, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, outcome: passed, fencing_token: 1, claim_next: {queues: ["${name}"], lease_seconds: 300, request_id: "${name}.n"}}}
    - {is: completed again, operation: completeJob, in_path: {job_id: "${a}"}, body: {worker: w, outcome: passed, fencing_token: 1, claim_next: {queues: ["${name}"], lease_seconds: 300, request_id: "${name}.n"}}}
    - {is: failed, operation: failJob, in_path: {job_id: "${b}"}, body: {worker: w, retry_delay_seconds: 600, claim_next: {queues: ["${name}"]}}}
    - {is: completed with none left, operation: completeJob, in_path: {job_id: "${c}"}, body: {worker: w, outcome: passed, claim_next: {queues: ["${name}"]}}}
