tests:
  - queue.*
  - job.LimitsTest
  - job.QueueRetriesTest
  - job.RequireFencingTest
  - job.LongPollTest
  - job.PromptClaimTest
  - access.rights.QueuePatternsTest
  - attestation.AttestationPolicyTest
  - attestation.EvidenceFaultsTest
  - audit.AuditEventsTest
  - operations.dashboard.DashboardTest
  - retention.EndedJobsTest
  - storage.ManyEndedJobsTest
  - StoppedServerTest

survivors:
  queue.ClaimsUnderWay:
    - line: LockSupport.parkNanos
      change: removed call
      why: The database is then asked without a rest. That costs statements, which no test counts.
    - line: nanos - System.nanoTime() > 0
      change: boundary
      why: It differs in one nanosecond.
  queue.EndedCounts:
    - line: failure.log(databaseFailed)
      change: removed call
      why: It is a line in the log.
    - line: == CHANGES_MAX
      change: with 0
      why: Beyond 20,000 the rest is then added a second later. It is counted meanwhile as well.
    - line: repeated.close()
      change: removed call
      why: Its thread is a daemon, and would go on to find the database closed. No test looks for threads that are left.
    - line: == CHANGES_MAX
      change: negated
      why: 'Counts stay right and it only costs: it would ask on and on while little is to add, and add a backlog a part each time. No test counts these statements.'
  queue.LimitedQueues:
    - line: looks++ % READ_ANYWAY_EVERY
      change: Replaced long
      times: 2
      why: The names are then read more often, or only when their number has changed. No test lets a database go back to as many other limited queues.
    - line: looks++ % READ_ANYWAY_EVERY
      change: negated
      why: The names are then read nearly each second, which costs a statement.
    - line: forEach(signals::mayBeClaimable)
      change: removed call
      why: Claims that wait find the jobs at their look of each second.
    - line: addClaims(queue, count) > 0
      change: boundary
      why: A queue without a rate limit then has a statement more, which finds nothing to forget.
    - line: '!names.contains(queue)'
      change: with true
      why: A queue that is marked as limited is then marked again, which costs a statement.
    - line: anyMatch(names::contains)
      change: with true
      why: Claims from other queues then go the way of limited ones, which takes longer and gives the same jobs.
  queue.NewQueues:
    - line: '!queues.names.contains(name)'
      change: with true
      why: A queue that this transaction has made is then made again, which costs a statement.
    - line: known.add(names)
      change: removed call
      why: Each enqueue then sees to it that its queue is there, which costs a statement.
  queue.QueueLoad:
    - line: walk ? queues.loadsByWalk
      change: negated
      why: Either way tells the same, and this costs only time.
    - line: names.size() > FEW_QUEUES
      change: boundary
      why: Either way tells the same, and this costs only time.
    - line: names.size() > FEW_QUEUES
      change: negated
      times: 2
      why: Either way tells the same, and this costs only time.
    - line: return new QueueLoad(
      change: subtraction
      times: 4
      why: The counts of a queue are all in the first of its rows, so what is added to them is 0.
    - line: other.ageMs > ageMs
      change: boundary
      why: Of two that are equal it does not matter which is taken.
  queue.QueueSignals:
    - line: .listen()
      change: with 0
      why: Nobody reads how many rows were changed.
  queue.QueueLocks:
    - line: tx.hasWaitedLong()
      change: negated
      why: The queue is then passed over after the brief try that follows a long one, a tenth of a second later. No test has a row held only briefly just then.
    - line: return doubtful;
      change: emptyList
      why: It is empty there.
