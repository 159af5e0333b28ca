# Faults for the server of this build, each put into a copy of it to see that the checker tells it: `faults/run --seeded`. What `from` says must stand
# in the file once; a change of the product that moves it moves it here too. Without `on` the server runs on SQLite. With `retention`
# it looks each second for jobs to remove, as in the runs. With `clock_ahead_hours` its clock is wrong. `meanwhile` names what else goes wrong.

- fault: a stale token is not looked at
  patches:
    - file: dev/agwp/server/job/store/HolderMapper.xml
      from: |2
                and attempts = coalesce(cast(value->>'attempts' as bigint), attempts)
      to: ''

- fault: whoever knows the token holds the job
  patches:
    - file: dev/agwp/server/job/store/HolderMapper.xml
      from: |2-
                and claimed_by = value->>'holder'
                and attempts
      to: |2-
                and attempts

- fault: a job that has ended can be ended again by its last holder
  patches:
    - file: dev/agwp/server/job/store/HolderMapper.xml
      from: |2-
                and state = 'claimed'
                and claimed_by = value->>'holder'
      to: |2-
                and claimed_by = value->>'holder'

- fault: no token is as good as one where one is required
  patches:
    - file: dev/agwp/server/job/store/HolderMapper.xml
      from: |2-
                     or not cast(value->>'required' as boolean)
                        and not exists (select 1 from queue where name = job.queue and require_fencing))
      to: |2-
                     or true)

- fault: a retry begins again with the first number
  patches:
    - file: dev/agwp/server/job/store/StateMapper.xml
      from: |2-
                   run_at = now_ms,
                   max_attempts = case
      to: |2-
                   run_at = now_ms,
                   attempts = 0,
                   max_attempts = case

- fault: a claim that is handed back hands its number back
  patches:
    - file: dev/agwp/server/job/store/HolderMapper.xml
      from: |2-
                   attempts_used = attempts_used - 1,
                   claimed_by = null,
                   lease_expires_at = null,
                   updated_at = now_ms
              from applied
             where seq = held_seq
      to: |2-
                   attempts_used = attempts_used - 1,
                   attempts = attempts - 1,
                   claimed_by = null,
                   lease_expires_at = null,
                   updated_at = now_ms
              from applied
             where seq = held_seq

- fault: an attempt that was handed back counts
  patches:
    - file: dev/agwp/server/job/store/HolderMapper.xml
      from: |2-
                   attempts_used = attempts_used - 1,
                   claimed_by = null,
                   lease_expires_at = null,
                   updated_at = now_ms
              from applied
             where seq = held_seq
      to: |2-
                   claimed_by = null,
                   lease_expires_at = null,
                   updated_at = now_ms
              from applied
             where seq = held_seq

- fault: a job is taken from its holder before the lease is over
  patches:
    - file: dev/agwp/server/job/store/DueJobMapper.xml
      from: |-
        lease_expires_at &lt;= now_ms
      to: |-
        lease_expires_at &lt;= now_ms + 400
    - file: dev/agwp/server/job/store/DueJobMapper.xml
      from: |-
        where recheck_at between #{dueAtMin} and (select now_ms from clock)
      to: |-
        where recheck_at between #{dueAtMin} and (select now_ms from clock) + 400
    - file: dev/agwp/server/job/store/ClaimMapper.xml
      from: |-
        lease_expires_at &lt;= (select now_ms from clock)
      to: |-
        lease_expires_at &lt;= (select now_ms from clock) + 400

- fault: a heartbeat is answered and keeps nothing
  # Responses show the end of a renewed lease, which is one second long in these runs. SQLite has no least().
  on: postgresql
  patches:
    - file: dev/agwp/server/job/store/JobMapper.xml
      from: claimed_by, lease_expires_at,
      to: claimed_by, case when state = 'claimed' then least(updated_at + 1000, claimed_at + timeout_seconds * 1000) end as lease_expires_at,
    - file: dev/agwp/server/job/store/HolderMapper.xml
      from: lease_expires_at = case when
      to: lease_expires_at = case when true then lease_expires_at when

- fault: a failed job comes back before its delay is over
  patches:
    - file: dev/agwp/server/job/store/HolderMapper.xml
      from: |-
        not dies and delay_ms = 0 and
      to: |-
        not dies and
    - file: dev/agwp/server/job/store/ClaimMapper.xml
      from: |-
        (state = 'queued' and run_at &lt;= (select now_ms from clock)
      to: |-
        (state = 'queued'

- fault: a job is tried more often than it may be
  patches:
    - file: dev/agwp/server/job/store/HolderMapper.xml
      from: |-
        or attempts_used &gt;= max_attempts)
      to: |-
        or false)

- fault: a terminal failure is tried again
  patches:
    - file: dev/agwp/server/job/store/HolderMapper.xml
      from: |-
        (terminal or
      to: |-
        (false or

- fault: what has succeeded can be cancelled
  patches:
    - file: dev/agwp/server/job/write/JobWrites.java
      from: job -> !job.isFinished()
      to: job -> !job.isFinished() || job.is("succeeded")
    - file: dev/agwp/server/job/store/StateMapper.xml
      from: state not in ('succeeded', 'dead', 'cancelled')
      to: state not in ('dead', 'cancelled')

- fault: what has succeeded can be tried again
  patches:
    - file: dev/agwp/server/job/RetryJob.java
      from: Set.of("dead", "cancelled")
      to: Set.of("dead", "cancelled", "succeeded")
    - file: dev/agwp/server/job/store/StateMapper.xml
      from: state in ('dead', 'cancelled')
      to: state in ('dead', 'cancelled', 'succeeded')

- fault: a job that was cancelled goes on to be claimed
  patches:
    - file: dev/agwp/server/job/store/StateMapper.xml
      from: |-
        set state = 'cancelled',
                   claimable = false,
      to: |-
        set state = 'cancelled',
                   claimable = true,
    - file: dev/agwp/server/job/store/ClaimMapper.xml
      from: |-
        (state = 'queued' and run_at &lt;=
      to: |-
        (state in ('queued', 'cancelled') and run_at &lt;=

- fault: a heartbeat extends a lease past the timeout
  patches:
    - file: dev/agwp/server/job/store/HolderMapper.xml
      from: lease_expires_at = case when
      to: lease_expires_at = case when false and

- fault: a stale worker appends to the log of its successor
  patches:
    - file: dev/agwp/server/job/log/LogResource.java
      from: if (!held) {
      to: if (!held && !(attempt.jobState().equals("claimed") && call.token().isGiven() && call.token().attempts() < attempt.number())) {

- fault: a stale worker uploads to the artifact of its successor
  patches:
    - file: dev/agwp/server/job/artifact/ArtifactResource.java
      from: if (!held) {
      to: if (!held && !(attempt.jobState().equals("claimed") && call.token().attempts() < attempt.number())) {

- fault: a stale worker saves a step
  patches:
    - file: dev/agwp/server/job/step/StepResource.java
      from: if (!held) {
      to: if (!held && !(job.state().equals("claimed") && call.token().attempts() < job.attempts())) {

- fault: a lower revision overwrites a step
  patches:
    - file: dev/agwp/server/job/step/StepWriter.java
      from: stored.revision() >= step.revision()
      to: stored.revision() == step.revision()

- fault: a retried step enqueues its children again
  patches:
    - file: dev/agwp/server/job/step/StepWriter.java
      from: return stored;
      to: if (step.children() > 0) { enqueue(enqueueChildren); } return stored;

- fault: a waiting parent is not blocked
  patches:
    - file: dev/agwp/server/job/step/StepWriter.java
      from: steps.block(job.seq());
      to: ''

- fault: an unfinished job can be rerun
  patches:
    - file: dev/agwp/server/job/RerunJob.java
      from: original.finishedAt() == null
      to: 'false'

- fault: a sequence continues after a failure
  patches:
    - file: dev/agwp/server/job/sequence/SequenceMapper.xml
      from: set status = 'halted'
      to: set status = 'finished'

- fault: a claim takes a job without locking it
  on: postgresql
  patches:
    - file: dev/agwp/server/storage/Dialect.xml
      from: |-
        <sql id="skip_locked" databaseId="postgresql">for update skip locked</sql>
      to: |-
        <sql id="skip_locked" databaseId="postgresql"/>

- fault: each server goes by its own clock
  on: postgresql
  clock_ahead_hours: 1
  patches:
    - file: dev/agwp/server/storage/Dialect.xml
      from: |-
        <sql id="now_ms" databaseId="postgresql">(extract(epoch from clock_timestamp()) * 1000)::bigint</sql>
      to: |-
        <sql id="now_ms" databaseId="postgresql">${@java.time.Instant@now().toEpochMilli()}::bigint</sql>

- fault: two calls about one job are written in one statement
  patches:
    - file: dev/agwp/server/job/write/BatchWriter.java
      from: |-
        new Coalescer<>(WEIGHT_MAX, BatchWriter::weight, JobCall::subject, BatchWriter.this::commit)
      to: |-
        new Coalescer<>(WEIGHT_MAX, BatchWriter::weight, call -> new Object(), BatchWriter.this::commit)

- fault: an attestation is stored whoever holds the job
  patches:
    - file: dev/agwp/server/job/write/BatchWriter.java
      from: |-
        job != null && completion.evidence() != null
      to: |-
        completion.evidence() != null
    - file: dev/agwp/server/job/write/BatchWriter.java
      from: |-
        job.attempts(),
      to: |-
        job != null ? job.attempts() : System.nanoTime() % 1000000,

- fault: a completion that changed nothing is answered as if it had
  patches:
    - file: dev/agwp/server/job/Rejections.java
      from: |-
        if (isRepeated(call, job.status())) {
      to: |-
        if (call instanceof Completion) {

- fault: a call is answered before its transaction is over
  patches:
    - file: dev/agwp/server/storage/PooledDatabase.java
      from: |2-
            try (SqlSession session = sessions.openSession(connection)) {
      to: |2-
            SqlSession session = sessions.openSession(connection);
            {
    - file: dev/agwp/server/storage/PooledDatabase.java
      from: |2-
                commit(deadline, transaction);
                transaction.afterCommit();
                return result;
      to: |2-
                transaction.beforeCommit();
                CompletableFuture.delayedExecutor(pool == readPool && pool != writePool ? 0 : 30, java.util.concurrent.TimeUnit.MILLISECONDS).execute(() -> {
                  session.commit(true);
                  session.close();
                  transaction.afterCommit();
                });
                return result;
    - file: dev/agwp/server/storage/PooledDatabase.java
      from: |2-
                rollBack(session, failed);
                throw failed;
      to: |2-
                rollBack(session, failed);
                session.close();
                throw failed;

- fault: a transaction that came to nothing is answered as done
  patches:
    - file: dev/agwp/server/storage/PooledDatabase.java
      from: |2-
                commit(deadline, transaction);
                transaction.afterCommit();
                return result;
      to: |2-
                if (java.util.concurrent.ThreadLocalRandom.current().nextInt(50) == 0) {
                  session.rollback(true);
                  return result;
                }
                commit(deadline, transaction);
                transaction.afterCommit();
                return result;

- fault: a call that was applied is told that nothing was done
  patches:
    - file: dev/agwp/server/job/write/BatchWriter.java
      from: |-
        batchSize.record(calls.size());
      to: |-
        if (Math.random() < 0.1) {
          ApiException busy = new ApiException(dev.agwp.server.problem.ErrorCode.UNAVAILABLE, "the database is too busy; try again");
          return Collections.nCopies(calls.size(), new Rejected(busy));
        }
        batchSize.record(calls.size());

- fault: of what is written together one call leaves no event
  patches:
    - file: dev/agwp/server/job/write/JobWrites.java
      from: |2-
            events.forEach(event -> AuditLog.add(tx, event));
            listener.changed(tx, events);
      to: |2-
            events.stream().skip(events.size() > 1 ? 1 : 0).forEach(event -> AuditLog.add(tx, event));
            listener.changed(tx, events);

- fault: a completion is on record as refused
  patches:
    - file: dev/agwp/server/job/write/JobEvents.java
      from: ofCall(EventKind.JOB_COMPLETED,
      to: ofCall(EventKind.COMPLETION_REFUSED,

- fault: a lease that is given back is on record as expired
  patches:
    - file: dev/agwp/server/lease/LeaseEvents.java
      from: of(EventKind.LEASE_RELEASED,
      to: of(EventKind.LEASE_EXPIRED,

- fault: a lease is given while another holds the path
  patches:
    - file: dev/agwp/server/lease/LeaseMapper.xml
      from: |-
        fencing_token = lease_path.fencing_token) &gt; (select now_ms from clock)
      to: |-
        fencing_token = lease_path.fencing_token) &gt; (select now_ms from clock) + 400
    - file: dev/agwp/server/lease/LeaseMapper.xml
      from: |2-
               and state = 'held'
               and expires_at &lt;= #{nowMs}
            returning
      to: |2-
               and state = 'held'
               and expires_at &lt;= #{nowMs} + 400
            returning

- fault: the token of a lease is not looked at
  patches:
    - file: dev/agwp/server/lease/LeaseMapper.xml
      from: |2
               and holder = #{call.holder}
               and fencing_token = #{call.fencingToken}
      to: |2
               and holder = #{call.holder}

- fault: a lease that was given back is kept by a renewal
  patches:
    - file: dev/agwp/server/lease/LeaseMapper.xml
      from: |2
                   expires_at = now_ms + coalesce(#{ttlSeconds,jdbcType=INTEGER}, ttl_seconds) * 1000
              from applied
            <include refid="held_by_caller"/>
               and state = 'held'
      to: |2
                   expires_at = now_ms + coalesce(#{ttlSeconds,jdbcType=INTEGER}, ttl_seconds) * 1000
              from applied
            <include refid="held_by_caller"/>

- fault: the token of a lease is given again
  patches:
    - file: dev/agwp/server/lease/LeaseMapper.xml
      from: |2-
               set last_token = last_token + 1
             where repo = #{repo}
            returning last_token
      to: |2-
               set last_token = last_token
             where repo = #{repo}
            returning last_token + 1
    # Else the primary keys refuse it, with a 500 that is no verdict.
    - file: dev/agwp/server/lease/LeaseMapper.xml
      from: insert into lease (repo,
      to: insert or replace into lease (repo,
    - file: dev/agwp/server/lease/LeaseMapper.xml
      from: insert into lease_path (repo,
      to: insert or replace into lease_path (repo,

- fault: a change comes in after its lease is over
  patches:
    - file: dev/agwp/server/lease/integration/IntegrationMapper.xml
      from: |-
        expires_at &gt; #{nowMs} from lease
      to: |-
        expires_at &gt; 0 from lease

- fault: integrations leave numbers out
  patches:
    - file: dev/agwp/server/lease/integration/IntegrationMapper.xml
      from: |2
               set last_sequence = last_sequence + 1
      to: |2
               set last_sequence = last_sequence + 2

- fault: the head of the audit log is moved twice
  patches:
    - file: dev/agwp/server/audit/AuditMapper.xml
      from: |2-
               set seq = #{seq},
                   chain_hash
      to: |2-
               set seq = #{seq} + 1,
                   chain_hash

- fault: events are sealed and stay to be sealed again
  patches:
    - file: dev/agwp/server/audit/Sequencer.java
      from: |-
        audit.dropSegments(eventIds) != eventIds.length
      to: |-
        eventIds.length == 0

- fault: a job is removed that is in no file of the archive
  retention: true
  patches:
    - file: dev/agwp/server/retention/EndedJobs.java
      from: |-
        if (file.lines() > 0) {
      to: |-
        if (file.lines() % 2 == 1) {

- fault: a job is archived without its attestation
  retention: true
  patches:
    - file: dev/agwp/server/retention/ArchivedJobs.java
      from: |-
        if (attestation != null) {
      to: |-
        if (false) {

- fault: a job is removed before its time
  retention: true
  patches:
    - file: dev/agwp/server/retention/RetentionMapper.xml
      from: |-
        - kept_seconds * 1000 as ended_until
      to: |-
        - kept_seconds as ended_until

- fault: a job that is retried while it is archived is removed all the same
  retention: true
  patches:
    - file: dev/agwp/server/retention/RetentionMapper.xml
      from: |2
               and state = #{shelf.state}
               and finished_at &lt;= #{shelf.endedUntil}
      to: ''
    # As on a slow disk.
    - file: dev/agwp/server/archive/ArchiveFile.java
      from: |-
        file.force(true);
      to: |-
        java.util.concurrent.locks.LockSupport.parkNanos(2_000_000_000);

# As releases 1.3.0 to 1.7.0 did.
- fault: a claim without an id is answered with what the database has undone
  on: postgresql
  meanwhile: [DEADLOCKS]
  patches:
    - file: dev/agwp/server/job/write/BatchWriter.java
      from: |2-
                return database.inTransaction(deadline, tx -> write(tx, List.of(request))).get(0);
              } catch (UniqueViolation duplicate) {
      to: |2-
                List<WriteResult> tries = new ArrayList<>();
                return database.inTransaction(deadline, tx -> {
                  if (tries.isEmpty() || request.requestId() != null) {
                    tries.add(0, write(tx, List.of(request)).get(0));
                  }
                  return tries.get(0);
                });
              } catch (UniqueViolation duplicate) {

- fault: a commit does not wait for the standby
  on: postgresql
  meanwhile: [PARTITIONED_DATABASE]
  patches:
    - file: dev/agwp/server/storage/PostgresqlDatabase.java
      from: |-
        "jit=off",
      to: |-
        "jit=off", "synchronous_commit=local",
