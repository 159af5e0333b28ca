package dev.agwp.testing;

import java.util.List;

/** Statements that have PostgreSQL undo transactions of a server as it does the victim of a deadlock. Each is to be run by itself. */
public final class Deadlocks {
  public static final List<String> NO_MORE = List.of("drop trigger deadlock on job", "drop trigger deadlock on audit_segment");

  private Deadlocks() {}

  /**
   * @param atUpdate a condition in SQL, which is asked for each job that is changed
   * @param atCommit one that is asked for each transaction that leaves events: it is undone when all its work is done
   */
  public static List<String> when(String atUpdate, String atCommit) {
    return List.of("create or replace function deadlock() returns trigger language plpgsql as $$ begin raise deadlock_detected; end $$",
        "create trigger deadlock after update on job for each row when (" + atUpdate + ") execute function deadlock()",
        "create constraint trigger deadlock after insert on audit_segment initially deferred for each row when (" + atCommit
            + ") execute function deadlock()");
  }
}
