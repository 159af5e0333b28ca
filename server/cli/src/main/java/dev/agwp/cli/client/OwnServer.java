package dev.agwp.cli.client;

import java.net.URI;

/** A server that one command starts on a database, for itself alone and for as long as it runs (ADR-0043). */
public interface OwnServer extends AutoCloseable {
  URI uri();

  /** The one credential that it takes. */
  String token();

  /** Makes this change of many jobs in the background; it leaves all others as they are. */
  void carryOut(String jobChangeId);

  @Override
  void close();
}
