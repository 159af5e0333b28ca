tests:
  - job.*
  - access.rights.QueuePatternsTest
  - attestation.*
  - audit.AuditEventsTest
  - lease.LeaseAuditTest
  - lease.integration.*
  - queue.QueueTest
  - storage.FairClaimCostTest
  - storage.SearchIndexesTest
  - storage.HeldBackJobsTest
  - storage.BegunAgainTest
  - http.grizzly.SlowReadersTest
  - schedule.SchedulesTest
  - retention.OldRecordsTest
  - CommandServerTest
  - StoppedServerTest
  - lease.PromptAcquireTest

survivors:
  job.EnqueueJob:
    - line: signals.mayBeClaimable(job.queue());
      change: removed call
      why: Of the job of a schedule. Claims that wait find it at their look of each second.
    - line: job.uniqueKey() != null).count() > 1
      change: boundary
      why: A batch with one unique key then takes a shared lock that it does not need.
    - line: job.uniqueKey() != null).count() > 1
      change: with true
      why: As above, a batch with none.
  job.EnqueueCall:
    - line: filter(job -> !rows.containsKey(job))
      change: with true
      why: The keys of jobs that were stored are then looked up too, and their own rows found and not used.
    - line: from < rejected.size(); from += LOOKUP_BATCH_SIZE
      change: boundary
      why: One more look for no keys.
    - line: tries < MAX_UNIQUE_KEY_TRIES
      change: boundary
      why: One try more.
  job.FailJob:
    - line: dueJobs.mayBeDueIn(
      change: ''
      times: 2
      why: Only a delay under a second is told there, and the next look, within a second, finds the job as well.
  job.HolderCallExecutor:
    - line: calls.size() > 1 && calls.stream()
      change: boundary
      why: A batch of one call then has a transaction of its own, which costs time and changes no answer.
    - line: calls.size() > 1 && calls.stream()
      change: with true
      why: A batch that claims nothing then has a transaction of its own, which costs time and changes no answer.
    - line: '!call.call().token().isGiven());'
      change: with true
      why: A batch with all its tokens then has a transaction of its own, which costs time and changes no answer.
    - line: addClaimedNext(result, claimedNext);
      change: removed call
      why: It counts where the shared transaction has failed, and a claim is lost after rejectLostClaims has run. No test brings both about.
  job.Rejections:
    - line: if (misses.size() < 2) {
      change: boundary
      why: Two lost claims then take a transaction each, which costs time.
    - line: rejected.clear();
      change: removed call
      why: For a transaction that is begun again after it has judged, where a job has changed meanwhile. No test brings that about.
  job.JobWaiters:
    - line: wake(jobId);
      change: JobWaiters::wake
      why: For a job that ended in the moment in which the call began to wait. The look of each second does the same, so it comes that much later.
  job.RefusedAttestation:
    - line: .find(keyId).revokedAt() != null
      change: with true
      why: With a good key a completion comes here only if its job was claimed again between two statements, a race that no test brings about at will.
  job.write.Bookmarks:
    - line: return lookout.found().dueAtMin();
      change: with 0
      why: What is due is then looked for from the head of its index, which under a held snapshot costs time and finds the same.
    - line: failure.log(databaseFailed);
      change: removed call
      why: No test reads what this look logs while the database is away.
    - line: repeated.close();
      change: removed call
      why: The thread of a server that has stopped then stays, and fails at the closed database. No test looks for it.
    - line: wanted.size() < PRIORITIES_MAX
      change: boundary
      why: One priority more has a bookmark.
    - line: Math.abs(nowMs - forgottenMs)
      change: boundary
      why: It differs in one millisecond.
    - line: Math.abs(nowMs - forgottenMs)
      change: addition
      why: It then removes old notes at each look, which costs a statement and changes no answer.
  job.write.Watch:
    - line: nowMs > beganMs + LASTS_MS / 2
      change: boundary
      why: It differs in one millisecond.
  job.bulk.JobChanges:
    - line: System.nanoTime() - untilNanos < 0
      change: negated
      why: A step then has one job while there is time. One that is late goes on, and the test of that passes after it has failed and begun anew.
    - line: '> PASSED_OVER_NANOS'
      change: ''
      times: 3
      why: It says how soon a change that has failed is tried again while others run. No test waits these ten seconds.
    - line: System.nanoTime() + STEP_NANOS
      change: addition
      why: Each step of a retry then has one job, which costs time.
    - line: System.nanoTime() - untilNanos < 0
      change: subtraction
      why: As above.
    - line: System.nanoTime() - untilNanos < 0
      change: boundary
      why: It differs in one nanosecond.
    - line: failure.log(failed);
      change: removed call
      why: No test reads what a step logs that has failed.
    - line: repeated.close();
      change: removed call
      why: The thread of a server that has stopped then stays, and fails at the closed database. No test looks for it.
    - line: return failedIds.poll() != null;
      change: ''
      times: 2
      why: It then looks more often than it need, which costs processor time and changes no answer.
    - line: step(tx, change, search, found));
      change: ''
      times: 4
      why: A change then goes on half a second later, or at once where another server has taken the step.
    - line: return true;
      change: 'false for dev/agwp/server/job/bulk/JobChanges::step'
      why: As above.
    - line: return false;
      change: 'true for dev/agwp/server/job/bulk/JobChanges::step'
      why: As above.
    - line: writes.mayBeClaimable(
      change: removed call
      why: Claims that wait find these jobs at their look of each second.
  job.claim.JobClaimer:
    - line: claim.request().requestId() != null
      change: with true
      why: A request without an id is then looked up too, and never found.
  job.claim.ClaimWaiter:
    - line: return true;
      change: with true for
      why: PIT puts in what stands there.
    - line: return false;
      change: with false for
      why: PIT puts in what stands there.
    - line: return answer().complete(List.of());
      change: with true
      why: False only where it was answered before, and then it no longer waits either.
  job.claim.ClaimWaiters:
    - line: given.contains(request(
      change: with true
      why: Claims that were given nothing elsewhere then try too, which costs statements and changes no answer.
    - line: session.getMapper(ClaimMapper.class).listen()
      change: with 0
      why: Nobody reads that number.
    - line: all.remove(waiter) && all.isEmpty()
      change: negated
      why: The id of a claim that has waited then stays in memory, which changes no answer. No test looks for it there.
  job.graph.BlockedJobs:
    - line: failure.log(databaseFailed);
      change: removed call
      why: No test reads what this look logs while the database is away.
    - line: repeated.close();
      change: removed call
      why: The thread of a server that has stopped then stays, and fails at the closed database. No test looks for it.
    - line: hasWork.test(
      change: 'True'
      why: It then looks more often than it need, which costs processor time and changes no answer.
    - line: writes.mayBeClaimable(
      change: removed call
      why: Claims that wait find these jobs at their look of each second.
    - line: return ended.size() == SETTLED_MAX;
      change: ''
      times: 2
      why: It then looks without a rest, or goes on at the next look, half a second later. No answer changes.
  job.graph.JobGraph:
    - line: '!placeByName.containsKey(each)'
      change: with true
      why: Names of the call are then looked up as ids too, and no job has them.
    - line: others.length > 0
      change: boundary
      why: One more statement, for no jobs.
    - line: job.name() != null || !job.after().isEmpty()
      change: with true
      times: 2
      why: Jobs are then stored one by one, as those of a graph are.
    - line: '!linked.contains(id)'
      change: with true
      why: A job is then linked again, which changes nothing.
  job.SearchIndexes:
    - line: hasSearchIndexes()
      change: 'False'
      why: They are then made anew though they are there.
  job.SearchJobs:
    - line: counts.size() < GROUPS_MAX
      change: boundary
      why: A page that has just so many groups goes on for one more share of jobs. The pages add up to the same.
  job.store.JobSearch:
    - line: reaches < lookedTo
      change: boundary
      why: Of two indexes that reach as far it takes the other.
    - line: createdAfter - DISORDER_MS
      change: with 0
      why: The search then looks at older jobs too, and finds none among them.
    - line: next.createdAt() >= time
      change: boundary
      why: It differs in one millisecond of a margin of a minute.
    - line: '>= TRIGRAM'
      change: boundary
      why: A text of three characters is then searched without the index.
  job.write.BatchWriter:
    - line: first.calls.waiting() + second.calls.waiting()
      change: addition
      why: The gauge is wrong only while calls wait in the second lane.
    - line: String.valueOf(job.subject())
      change: with ""
      why: Without the order two transactions may deadlock, and one is done again.
    - line: nCopies(calls.size(), RETRY_ALONE)
      change: emptyList
      why: The coalescer then finds no answers, and has each call go on alone as well.
  job.write.DeadLetters:
    - line: from < jobIds.length
      change: boundary
      why: One more look for no jobs.
  job.write.DueJobs:
    - line: lock.unlock();
      change: removed call
      why: Its own thread gives the lock up whenever it waits, so callers would only wait for a look to end; after close its daemon thread would stay behind.
    - line: failure.log(databaseFailed)
      change: removed call
      why: It is a line in the log.
    - line: return !stopping;
      change: with true
      why: Its thread is a daemon, and would go on to find the database closed. No test looks for threads that are left.
    - line: ms <= 0 || ms >= LOOK_EVERY_MS
      change: boundary
      times: 2
      why: One look more, or a millisecond sooner.
    - line: System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms)
      change: addition
      times: 2
      why: It then looks more often than it need, which costs processor time and changes no answer.
    - line: at - wakeAtNanos < 0
      change: boundary
      why: It differs in one nanosecond.
    - line: LOOK_AGAIN_MS
      change: with 0
      times: 2
      why: It then looks more often than it need, which costs processor time and changes no answer.
    - line: dueInMs > 0
      change: boundary
      why: It differs in one millisecond.
    - line: left > 0
      change: boundary
      why: It differs in one nanosecond.
    - line: return false;
      change: waitUntilDue
      times: 2
      why: Nobody interrupts this thread.
    - line: Thread.currentThread().interrupt();
      change: removed call
      why: No test interrupts a server that stops.
    - line: thread.join(STOP_WITHIN_MS);
      change: removed call
      why: The thread ends a moment later all the same.
    - line: left > 0 && !stopping
      change: negated
      why: It then looks without a rest, which costs processor time and changes no answer.
    - line: wakeIn(
      change: wakeIn
      times: 2
      why: It then looks more often than it need, which costs processor time and changes no answer.
    - line: sooner.signal();
      change: Condition::signal
      why: 'Of a server that stops: the thread then ends at its next look, within a second.'
  job.write.EvidenceFaults:
    - line: row.completions() == counts.get(
      change: with true
      why: Old rows are then removed at each count and not at the first of a worker.
  job.write.JobMeters:
    - line: queues.size() < QUEUES_MAX
      change: boundary
      why: One queue more has times of its own.
  job.write.JobWrites:
    - line: '!EventKind.JOB_HEARTBEAT.word()'
      change: with true
      why: A heartbeat then wakes claims that find nothing.
    - line: ENDED.contains(event.text(Field.OUTCOME))
      change: with true
      why: Who waits for a job is then told of each change, and finds that it has not ended.
  job.write.UnfencedCounts:
    - line: row.calls() == counts.get(
      change: with true
      why: Old rows are then removed at each count and not at the first of a worker.
  job.JobResource:
    - line: waitSeconds != null && waitSeconds > 0
      change: boundary
      why: A call with wait_seconds 0 then waits for no time, and reads its job again.
