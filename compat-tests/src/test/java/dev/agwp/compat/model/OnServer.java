package dev.agwp.compat.model;

import dev.agwp.sdk.AgwpClient;
import java.sql.Connection;

/** What a model is of, on a real server: to it happens what happened in one behaviour. */
public interface OnServer {
  /** Makes a new one for each behaviour. */
  interface Beginning {
    /** @param database of the server, where time is made to pass */
    OnServer of(AgwpClient client, Connection database, Step first);
  }

  /** One that outlives its server and its database. */
  interface Movable extends OnServer {
    void moveTo(AgwpClient client, Connection database);
  }

  /** Does on the server what the step says, and tells what came of it in the words of the model. */
  String take(Step step);

  /**
   * Asserts that callers see what the step has left in the model.
   *
   * @param steps what is told where they do not
   */
  void isAsAfter(Step step, String steps);
}
