package dev.agwp.cli.land;

import java.util.List;

/** A change does not apply to the target. */
public final class ConflictException extends Exception {
  private static final long serialVersionUID = 1;

  private final transient List<String> files;

  ConflictException(List<String> files) {
    this.files = files;
  }

  public List<String> files() {
    return files;
  }
}
