# What contract-diff lint, run in this folder, lets pass in our contract, and why.
lint:
  document: openapi.yaml
  # Released, so that a fix would itself break: counters and ages in int64, which stay far below 2^53, and Attestation.body, which has no maxLength.
  baseline: released/1.6.0/openapi.yaml
  ignore:
    # They have the type of Job.max_attempts, which they become.
    - int64-in-json:ScheduledJob.max_attempts
    - int64-in-json:Queue.max_attempts
    # Counts of jobs and positions in the audit log, which stay far below 2^53.
    - int64-in-json:JobChange.*
    - int64-in-json:JobGroup.jobs
    - int64-in-json:WatchEventsResponse.last_seq
    - int64-in-json:Webhook.after
    - int64-in-json:QueueDepth.passed
    - int64-in-json:QueueDepth.failed
    - int64-in-json:QueueInterval.*
    - int64-in-json:WorkerInfo.claims
    # They have the range of Job.attempts.
    - int64-in-json:Job.attempts_used
    - int64-in-json:JobLog.attempt
    - int64-in-json:Step.attempts
    - int64-in-json:GateCheck.attempts
    - int64-in-json:FailedAttempt.attempt
    # EnqueueJobRequest.sequence_version limits it to 2^53 - 1.
    - int64-in-json:Job.sequence_version
    # It has the range of Queue.oldest_claimable_age_seconds.
    - int64-in-json:Queue.oldest_ready_age_seconds
    # 2^53 milliseconds are 285,000 years.
    - int64-in-json:GateCheck.duration_milliseconds
    # Positions in a log. AppendJobLogRequest.offset limits them to about 2^50.
    - int64-in-json:AppendJobLogResponse.size
    - int64-in-json:JobLog.offset
    - int64-in-json:JobLog.next_offset
    - int64-in-json:JobLog.size
    # Positions in an artifact. AppendJobArtifactRequest.offset limits them to about 2^40.
    - int64-in-json:Artifact.size
    - int64-in-json:ArtifactChunk.*
    - int64-in-json:AppendJobArtifactResponse.size
    # Like Attestation.body, they have a documented limit in decoded bytes, which maxLength cannot express.
    - missing-limit:AppendJobLogRequest.data
    - missing-limit:AppendJobArtifactRequest.data
