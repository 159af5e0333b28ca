package dev.agwp.server.lease;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.ibatis.exceptions.PersistenceException;

/**
 * Repos whose row was waited for in vain, as when somebody's prompt holds it. Their waiting acquires do not try until it was seen free: one thread
 * tries for those of all repos, and it alone uses this (ADR-0067).
 */
final class HeldRepos {
  private final Database database;
  private final Map<String, ApiException> refusals = new HashMap<>();

  HeldRepos(Database database) {
    this.database = database;
  }

  void add(String repo, ApiException refusal) {
    refusals.put(repo, refusal);
  }

  /** What a try would come to; null for a repo that is not held. */
  ApiException refusal(String repo) {
    return refusals.get(repo);
  }

  /** Forgets those that are free, and those in which nobody waits any more. */
  void look(Collection<String> waitedIn) {
    refusals.keySet().removeIf(repo -> !waitedIn.contains(repo) || isFree(repo));
  }

  private boolean isFree(String repo) {
    try {
      database.inSharedTransaction(Deadline.NONE, tx -> LeaseRepo.lock(tx, repo));
      return true;
    } catch (ApiException | PersistenceException stillHeld) {
      return false;
    }
  }
}
