package dev.agwp.checks.git;

import java.util.UUID;

/** The name of a local ref that no other process uses. {@link #close} deletes the ref. */
public final class TemporaryRef implements AutoCloseable {
  private final String name;

  public TemporaryRef(String prefix) {
    name = prefix + UUID.randomUUID();
  }

  public String name() {
    return name;
  }

  @Override
  public void close() {
    Git.run("update-ref", "-d", name);
  }
}
