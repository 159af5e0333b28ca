# Timeouts, logs and reruns. The format is that of jobs.yaml.
- conversation: check.timeout
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", timeout_seconds: 30, max_attempts: 1}}
    - {is: claimed until the deadline, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: not extended, operation: heartbeatJob, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, lease_seconds: 3600}}
    - {is: completed in time, operation: completeJob, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, outcome: passed}}
- conversation: check.timed-out
  calls:
    - {is: default set, operation: updateQueue, in_path: {queue: "${name}"}, body: {timeout_seconds: 1}}
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", max_attempts: 1}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: dead, operation: getJob, in_path: {job_id: "${job}"}, query: "wait_seconds=20"}
    - {is: heartbeat rejected, operation: heartbeatJob, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1}}
    - {is: error of the attempt, operation: getJobLog, in_path: {job_id: "${job}"}}
- conversation: check.log
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}"}}
    - {is: empty before a claim, operation: getJobLog, in_path: {job_id: "${job}"}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: appended, operation: appendJobLog, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, offset: 0, data: b25lCg==}}
    - {is: retried with more, operation: appendJobLog, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, offset: 0, data: b25lCnR3bwo=}}
    - {is: appended after a gap, operation: appendJobLog, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, offset: 100, data: ZW5kCg==}}
    - {is: read up to the gap, operation: getJobLog, in_path: {job_id: "${job}"}}
    - {is: read after the gap, operation: getJobLog, in_path: {job_id: "${job}"}, query: "offset=8"}
    - {is: read as text, operation: getJobLog, in_path: {job_id: "${job}"}, headers: {Accept: text/plain}}
    - {is: failed, operation: failJob, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, reason: flaky, message: again, retry_delay_seconds: 0}}
    - {is: claimed again, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: stale append rejected, operation: appendJobLog, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, offset: 0, data: b2xkCg==}}
    - {is: latest attempt, operation: getJobLog, in_path: {job_id: "${job}"}}
    - {is: first attempt with its error, operation: getJobLog, in_path: {job_id: "${job}"}, query: "attempt=1&offset=100&wait_seconds=20"}
    - {is: unknown attempt, operation: getJobLog, in_path: {job_id: "${job}"}, query: "attempt=3"}
- conversation: check.rerun
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", unique_key: k, labels: ["pr=#12"], payload: {n: 1}, timeout_seconds: 3600}}
    - {is: rejected while queued, operation: rerunJob, in_path: {job_id: "${job}"}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: completed as failed, operation: completeJob, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, outcome: failed}}
    - {is: copied, operation: rerunJob, in_path: {job_id: "${job}"}}
    - {is: rejected while the copy has the key, operation: rerunJob, in_path: {job_id: "${job}"}}
    - {is: original unchanged, operation: getJob, in_path: {job_id: "${job}"}}
    - {is: copy claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
- conversation: check.rerun-dependency
  calls:
    - {is: enqueued, operation: enqueueJobs, keep: {build: /jobs/0/job_id}, body: {jobs: [{queue: "${name}", name: build}, {queue: "${name}", after: [build]}]}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w}}
    - {is: completed as failed, operation: completeJob, in_path: {job_id: "${build}"}, body: {worker: w, fencing_token: 1, outcome: failed}}
    - {is: copied, operation: rerunJob, keep: {copy: /job_id}, in_path: {job_id: "${build}"}}
    - {is: only the copy, operation: claimJob, body: {queues: ["${name}"], worker: w, max_jobs: 2}}
    - {is: completed as passed, operation: completeJob, in_path: {job_id: "${copy}"}, body: {worker: w, fencing_token: 1, outcome: passed}}
    - {is: then the dependent, operation: claimJob, body: {queues: ["${name}"], worker: w, wait_seconds: 20, lease_seconds: 3600}}
- conversation: check.artifacts
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", name: build}}
    - {is: claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600}}
    - {is: first chunk, operation: appendJobArtifact, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: dist/a, offset: 0, data: dGU=, executable: true}}
    - {is: unfinished file hidden, operation: listJobArtifacts, in_path: {job_id: "${job}"}}
    - {is: gap rejected, operation: appendJobArtifact, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: dist/a, offset: 3, data: dA==}}
    - {is: finished, operation: appendJobArtifact, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: dist/a, offset: 2, data: c3Q=, digest: "sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"}}
    - {is: change rejected, operation: appendJobArtifact, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, name: dist/a, offset: 4, data: dA==}}
    - {is: stale upload rejected, operation: appendJobArtifact, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 2, name: b, offset: 0}}
    - {is: listed, operation: listJobArtifacts, in_path: {job_id: "${job}"}}
    - {is: read, operation: getJobArtifact, in_path: {job_id: "${job}"}, query: "name=dist/a&offset=1"}
    - {is: unknown name, operation: getJobArtifact, in_path: {job_id: "${job}"}, query: "name=b"}
    - {is: passed, operation: completeJob, in_path: {job_id: "${job}"}, body: {worker: w, fencing_token: 1, outcome: passed}}
    - {is: dependent enqueued, operation: enqueueJob, keep: {dependent: /job_id}, body: {queue: "${name}", after: ["${job}"]}}
    - {is: dependent claimed, operation: claimJob, body: {queues: ["${name}"], worker: w, lease_seconds: 3600, wait_seconds: 20}}
    - {is: listed for the dependent, operation: listDependencyArtifacts, in_path: {job_id: "${dependent}"}, body: {worker: w, fencing_token: 1}}
    - {is: read by the dependent, operation: getDependencyArtifact, in_path: {job_id: "${dependent}"}, body: {worker: w, fencing_token: 1, dependency_id: "${job}", name: dist/a}}
- conversation: check.reuse
  calls:
    - {is: no match, operation: findReusableResults, body: {queries: [{queue: "${name}", input_digest: "sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"}], max_age_seconds: 60, allow_unsandboxed: true}}
- conversation: check.toolchain
  calls:
    - {is: reported, operation: reportToolchain, body: {queues: ["${name}"], worker: w, toolchain: debian-13}}
    - {is: listed, operation: listWorkers, query: "queue=${name}"}
- conversation: check.find-rerun
  calls:
    - {is: enqueued, operation: enqueueJob, keep: {job: /job_id}, body: {queue: "${name}", name: Unit-tests}}
    - {is: cancelled, operation: cancelJob, in_path: {job_id: "${job}"}}
    - {is: copied, operation: rerunJob, in_path: {job_id: "${job}"}}
    - {is: copy of the job, operation: listJobs, query: "queue=${name}&rerun_of=${job}"}
    - {is: original by name, operation: listJobs, query: "queue=${name}&name_contains=unit&is_rerun=false"}
    - {is: permissions, operation: getPermissions}
- conversation: check.gate
  calls:
    - {is: created, operation: createGate, body: {gate_id: 9a9a9a9a9a9a9a9a9a9a9a9a9a9a9a9a, commit: 9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b, branch: main, checks: [{name: unit, queue: "${name}"}, {name: pack, queue: "${name}", after: [unit], optional: true}]}}
    - {is: not started, operation: getGate, in_path: {gate_id: 9a9a9a9a9a9a9a9a9a9a9a9a9a9a9a9a}}
    - {is: enqueued, operation: enqueueJob, body: {queue: "${name}", name: unit, subject: "gitCommit:9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b", labels: ["gate=9a9a9a9a9a9a9a9a9a9a9a9a9a9a9a9a"]}}
    - {is: running, operation: getGate, in_path: {gate_id: 9a9a9a9a9a9a9a9a9a9a9a9a9a9a9a9a}}
    - {is: listed, operation: listGates, query: "commit=9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b&branch=main"}
    - {is: listed with checks, operation: listGates, query: "commit=9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b9b&include_checks=true"}
    - {is: other commit rejected, operation: createGate, body: {gate_id: 9a9a9a9a9a9a9a9a9a9a9a9a9a9a9a9a, commit: 9c9c9c9c9c9c9c9c9c9c9c9c9c9c9c9c9c9c9c9c, checks: [{name: unit, queue: "${name}"}]}}
