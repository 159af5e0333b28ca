tests:
  - lease.*
  - http.grizzly.LongCallsTest
  - http.grizzly.SlowReadersTest

survivors:
  lease.AcquireLease:
    - line: if (waitSeconds > 0) {
      change: boundary
      why: A wait of no time ends at once, with the same refusal.
  lease.Grant:
    - line: deadline.remainingMs(Long.MAX_VALUE) / 2
      change: division
      why: Each hundred of expired leases is then a transaction of its own. The call goes on, and answers the same.
    - line: from >= ENDED_IN_A_TRANSACTION_MAX
      change: boundary
      times: 3
      why: A transaction ends a hundred leases later, or a millisecond sooner. The call goes on, and answers the same.
    - line: deadline.remainingMs(Long.MAX_VALUE) < forCommitMs
      change: negated
      why: A transaction then ends after its first hundred of leases, long before its time is short. The call goes on, and answers the same.
  lease.LeaseWaiters:
    - line: waiter.hasInItsWay(paths.get(waiter.ticket()))
      change: ''
      times: 4
      why: What a waiter remembers is only looked at first. Where that is free, all its paths are looked at, which costs time and finds the same.
    - line: getMapper(LeaseMapper.class).listen()
      change: with 0
      why: Nobody reads how many rows were changed.
    - line: Tickets.drop(tx, tickets)
      change: with 0
      why: Nobody reads how many rows were changed.
    - line: Tickets.keep(tx, tickets)
      change: with 0
      why: Nobody reads how many rows were changed.
    - line: wake(asked.repo());
      change: removed call
      why: For paths that came free in the moment in which it began to wait. The look of each second does the same, so it comes that much later.
    - line: waiters.wakeAll();
      change: removed call
      why: The look of each second does the same, so it comes that much later.
    - line: repos(some).forEach(this::wake);
      change: removed call
      why: The look of each second does the same, so it comes that much later.
    - line: bytes.addAndGet(more) > BYTES_MAX
      change: boundary
      why: It differs in one byte of an estimate.
    - line: '!blocked.contains(waiter.ticket())'
      change: with true
      why: All paths of those who are known to be blocked are then looked at too, which costs time and finds the same.
    - line: waiter.asked().requestId() != null
      change: with true
      why: A request without an id is then looked up too, and never found.
    - line: giveUp(List.of(waiter));
      change: LeaseWaiters::giveUp
      why: Where a caller is found to be gone as it may try. The look of each second does the same, so it comes that much later.
    - line: return true;
      change: with false
      why: Tickets that are gone are then dropped again each second. That costs statements and memory, which no test counts.
    - line: left.forEach(leftBehind::remove);
      change: removed call
      why: As above.
    - line: keptNanos > KEEP_AFTER_NANOS
      change: boundary
      why: It differs in one nanosecond.
    - line: keptNanos > KEEP_AFTER_NANOS
      change: subtraction with addition
      why: Tickets are then kept before each try. That costs statements, which no test counts.
    - line: some.stream().filter(waiter -> !waiter.answer().isDone())
      change: with true
      why: The ticket of one that was answered in the last moment is then dropped again.
  lease.RepoPath:
    - line: bytes > REQUEST_BYTES_MAX
      change: boundary
      why: It differs in one byte of an estimate.
    - line: slash > 0; slash
      change: boundary
      why: No path begins with a slash.
  lease.Tickets:
    - line: keepTickets(tickets, ALIVE_MS)
      change: with 0
      why: Nobody reads how many rows were changed.
    - line: dropTickets(tickets)
      change: with 0
      why: Nobody reads how many rows were changed.
  lease.PathRange:
    - line: around == null ||
      change: boundary
      why: Of a range that came before an empty one is left, in which nothing is found.
  lease.LeaseWaiter:
    - line: endNanos >= time.toNanos()
      change: boundary
      why: It differs in one nanosecond.
    - line: hasInItsWay(blocker.path());
      change: removed call
      why: The first look then goes through all its paths, which costs time and finds the same.
