package dev.agwp.server.storage;

import dev.agwp.server.background.RareWarning;
import dev.agwp.server.problem.ApiException;
import java.sql.SQLException;
import org.slf4j.LoggerFactory;

/** Tells that work has failed which is done again and again, in few lines however long that lasts. */
public final class RepeatedFailure {
  private final Class<?> who;
  private final String what;
  private final RareWarning warning;

  /** @param what goes on "could not" */
  public RepeatedFailure(Class<?> who, String what) {
    this.who = who;
    this.what = what;
    warning = new RareWarning(who);
  }

  /** That the database is away, {@link Database} has told. */
  public void log(RuntimeException failed) {
    SQLException cause = DatabaseKind.sqlCause(failed);
    if (failed instanceof ApiException || !warning.log("could not {}, trying again: {}", what, (cause == null ? failed : cause).getMessage())) {
      LoggerFactory.getLogger(who).debug("could not {}, trying again: {}", what, failed.getMessage());
    }
  }
}
