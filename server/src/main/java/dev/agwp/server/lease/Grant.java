package dev.agwp.server.lease;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Gives a lease, or finds what stands in its way, within one transaction. */
final class Grant {
  /** Each may have a megabyte of paths, and a statement takes 65,535 parameters at most. */
  private static final int ENDED_AT_ONCE_MAX = 100;
  /** A folder may hold any number of expired leases: a transaction ends so many, or as many as it can in half the time that its call has left. */
  private static final int ENDED_IN_A_TRANSACTION_MAX = 10_000;
  private static final TimeBasedEpochGenerator LEASE_IDS = Generators.timeBasedEpochGenerator();

  private Grant() {}

  /** @param then part of the transaction */
  static Attempt attempt(Database database, Deadline deadline, Acquiring asked, BiConsumer<Transaction, Attempt> then) {
    return untilDecided(() -> database.inTurn(deadline, tx -> {
      Attempt tried = attempt(tx, deadline, LeaseRepo.lock(tx, asked.repo()), asked, null);
      if (!tried.isToGoOn()) {
        then.accept(tx, tried);
      }
      return tried;
    }));
  }

  /**
   * For one that waits, whose ticket goes when it is given the lease. Those are tried by one thread, which must not wait for a turn.
   *
   * @param locked is told that the row of the repo was had: until then nothing is done
   */
  static Attempt attemptWithTicket(Database database, Acquiring asked, long ticket, Runnable locked) {
    return untilDecided(() -> database.inTransaction(tx -> {
      LeaseRepo repo = LeaseRepo.lock(tx, asked.repo());
      locked.run();
      Attempt tried = attempt(tx, Deadline.NONE, repo, asked, ticket);
      if (tried.isGranted()) {
        Tickets.drop(tx, List.of(ticket));
      }
      return tried;
    }));
  }

  private static Attempt untilDecided(Supplier<Attempt> oneTransaction) {
    Attempt attempt;
    do {
      attempt = oneTransaction.get();
    } while (attempt.isToGoOn());
    return attempt;
  }

  /** @param ticket null for an acquire that has none */
  private static Attempt attempt(Transaction tx, Deadline deadline, LeaseRepo repo, Acquiring asked, Long ticket) {
    LeaseRow before = asked.requestId() == null ? null
        : LeaseMapper.of(tx).findRepeated(asked.repo(), asked.holder(), asked.requestId(), repo.nowMs());
    if (before != null) {
      return Attempt.repeated(sameRequest(asked, before));
    }
    Blocker blocker = LeaseMapper.of(tx).blocker(asked.repo(), AskedRange.list(asked, ticket), repo.nowMs());
    if (blocker != null) {
      return Attempt.blocked(blocker);
    }
    return hasEndedExpired(tx, deadline, asked, repo) ? Attempt.given(give(tx, asked, repo)) : Attempt.TO_GO_ON;
  }

  private static LeaseRow sameRequest(Acquiring asked, LeaseRow before) {
    if (!before.pathList().equals(asked.paths())) {
      throw new ApiException(INVALID_ARGUMENT, "request_id belongs to a held lease with different paths or path order; use a new one")
          .at("request_id");
    }
    return before;
  }

  /** Nothing unexpired is in the way: what overlaps has expired, and can be renewed no longer. False when there is more of it. */
  private static boolean hasEndedExpired(Transaction tx, Deadline deadline, Acquiring asked, LeaseRepo repo) {
    List<Long> overlapping = LeaseMapper.of(tx).overlapping(asked.repo(), asked.ranges());
    long forCommitMs = deadline.remainingMs(Long.MAX_VALUE) / 2;
    for (int from = 0; from < overlapping.size(); from += ENDED_AT_ONCE_MAX) {
      if (from >= ENDED_IN_A_TRANSACTION_MAX || from > 0 && deadline.remainingMs(Long.MAX_VALUE) < forCommitMs) {
        return false;
      }
      List<Long> some = overlapping.subList(from, Math.min(from + ENDED_AT_ONCE_MAX, overlapping.size()));
      LeaseMapper.of(tx).endExpired(asked.repo(), some, repo.nowMs()).forEach(ended -> AuditLog.add(tx, LeaseEvents.expired(ended, repo.nowMs())));
      LeaseMapper.of(tx).endPaths(asked.repo(), some);
    }
    return true;
  }

  private static LeaseRow give(Transaction tx, Acquiring asked, LeaseRepo repo) {
    long token = LeaseMapper.of(tx).nextToken(asked.repo());
    List<PathRow> paths = PathRow.of(asked.paths());
    LeaseMapper.of(tx).storePaths(asked.repo(), token, paths);
    LeaseRow lease = LeaseMapper.of(tx).store(new NewLease(
        asked.repo(), token, LEASE_IDS.generate().toString(), JsonList.text(asked.paths()), asked.holder(), asked.requestId(),
        repo.nowMs(), asked.ttlSeconds()));
    AuditLog.add(tx, LeaseEvents.acquired(lease, asked.httpRequestId()));
    return lease;
  }
}
