package dev.agwp.server.storage;

import static java.util.Comparator.comparingInt;

import dev.agwp.server.storage.postgresql.LockWaits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.ibatis.exceptions.PersistenceException;
import org.apache.ibatis.session.SqlSession;

/** The tables as one transaction sees them. */
public final class Transaction {
  private final SqlSession session;
  private final Tables tables;
  private final Map<Class<?>, Participant> participants = new LinkedHashMap<>();
  private final List<Runnable> commitActions = new ArrayList<>();
  /** Null in that of a probe. */
  private LockWaits.Wait wait;

  Transaction(SqlSession session, Tables tables) {
    this.session = session;
    this.tables = tables;
  }

  SqlSession session() {
    return session;
  }

  /** The statements of a mapper that the wiring has handed in. */
  public <M> M mapper(Class<M> type) {
    return session.getMapper(type);
  }

  /** As {@link Database#hasReplicas}. */
  public boolean hasReplicas() {
    return DatabaseKind.POSTGRESQL.databaseId().equals(session.getConfiguration().getDatabaseId());
  }

  /** The one of this transaction, from now on with a part in its end. */
  public <P extends Participant> P participant(Class<P> type) {
    return type.cast(participants.computeIfAbsent(type, tables::participant));
  }

  /** Runs the action after a successful commit, before the participants are notified. */
  void onCommit(Runnable action) {
    commitActions.add(action);
  }

  Transaction begun(LockWaits.Wait wait) {
    wait.begin(session.getConnection());
    this.wait = wait;
    return this;
  }

  /** Whether it waits only briefly for a lock, and may have been begun again for that. */
  public boolean waitsBriefly() {
    return wait != null && wait.isBrief();
  }

  /** Whether a lock that it does not get has been waited for as long as any is, or nearly. */
  public boolean hasWaitedLong() {
    return wait == null || wait.isLong();
  }

  static void rollBack(SqlSession session, Throwable why) {
    try {
      session.rollback(true);
    } catch (PersistenceException connectionLost) {
      // The database undoes what it has not committed by itself. What failed first says what has happened, and this does not.
      why.addSuppressed(connectionLost);
    }
  }

  void beforeCommit() {
    wait.end();
    participants.values().stream().sorted(comparingInt(Participant::order)).toList().forEach(each -> each.beforeCommit(this));
  }

  void afterCommit() {
    commitActions.forEach(Runnable::run);
    participants.values().forEach(Participant::afterCommit);
  }

  void commitFailed(boolean brokeOff) {
    participants.values().forEach(each -> each.commitFailed(brokeOff));
  }
}
