package dev.agwp.server.lease;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Gives a lease, or finds what stands in its way, within one transaction. */
final class Grant {
  /** Each may have a megabyte of paths, and a statement takes 65,535 parameters at most. */
  private static final int ENDED_AT_ONCE_MAX = 100;
  /** A folder may hold any number of expired leases: what takes longer than a call may take would never be done. */
  private static final int ENDED_IN_A_TRANSACTION_MAX = 1_000;
  private static final TimeBasedEpochGenerator LEASE_IDS = Generators.timeBasedEpochGenerator();

  private Grant() {}

  /**
   * @param ticket of the acquire when it waits; null when it has none
   * @param then part of the transaction
   */
  static Attempt attempt(Database database, Acquiring asked, Long ticket, BiConsumer<Transaction, Attempt> then) {
    Attempt attempt;
    do {
      attempt = database.inTransaction(tx -> {
        Attempt tried = attempt(tx, asked, ticket);
        if (!tried.isToGoOn()) {
          then.accept(tx, tried);
        }
        return tried;
      });
      for (List<Long> some : parts(attempt.toEndFirst(), ENDED_IN_A_TRANSACTION_MAX)) {
        database.inTransaction(tx -> {
          endExpired(tx, LeaseRepo.lock(tx, asked.repo()), some);
          return null;
        });
      }
    } while (attempt.isToGoOn());
    return attempt;
  }

  private static Attempt attempt(Transaction tx, Acquiring asked, Long ticket) {
    LeaseRepo repo = LeaseRepo.lock(tx, asked.repo());
    LeaseRow before = asked.requestId() == null ? null
        : LeaseMapper.of(tx).findRepeated(asked.repo(), asked.holder(), asked.requestId(), repo.nowMs());
    if (before != null) {
      return Attempt.repeated(sameRequest(asked, before));
    }
    Blocker blocker = LeaseMapper.of(tx).blocker(asked.repo(), AskedRange.list(asked, ticket), repo.nowMs());
    if (blocker != null) {
      return Attempt.blocked(blocker);
    }
    // Nothing unexpired is in the way: what overlaps has expired, and can be renewed no longer.
    List<Long> expired = LeaseMapper.of(tx).overlapping(asked.repo(), asked.ranges());
    if (expired.size() > ENDED_IN_A_TRANSACTION_MAX) {
      return Attempt.toGoOnAfter(expired);
    }
    endExpired(tx, repo, expired);
    return Attempt.given(give(tx, asked, repo));
  }

  private static LeaseRow sameRequest(Acquiring asked, LeaseRow before) {
    if (!before.pathList().equals(asked.paths())) {
      throw new ApiException(INVALID_ARGUMENT, "request_id was used for other paths, or in another order, whose lease is held; use a new one")
          .at("request_id");
    }
    return before;
  }

  /** Leaves those alone that were renewed since they were found. */
  private static void endExpired(Transaction tx, LeaseRepo repo, List<Long> tokens) {
    for (List<Long> some : parts(tokens, ENDED_AT_ONCE_MAX)) {
      List<LeaseRow> ended = LeaseMapper.of(tx).endExpired(repo.repo(), some, repo.nowMs());
      ended.forEach(lease -> AuditLog.add(tx, LeaseEvents.expired(lease, repo.nowMs())));
      if (!ended.isEmpty()) {
        LeaseMapper.of(tx).endPaths(repo.repo(), ended.stream().map(LeaseRow::fencingToken).toList());
      }
    }
  }

  private static List<List<Long>> parts(List<Long> tokens, int size) {
    return IntStream.iterate(0, from -> from < tokens.size(), from -> from + size)
        .mapToObj(from -> tokens.subList(from, Math.min(from + size, tokens.size()))).toList();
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
