package dev.agwp.server.gate;

import dev.agwp.server.cli.InvalidInputException;

/** The requirements for a checks file that the commit's author can still fix. A base's file is exempt, because its fix could otherwise never land. */
public final class OwnChecks {
  private OwnChecks() {}

  /**
   * Validates a commit's own checks file, or a file on disk that stands in for it.
   *
   * @throws InvalidInputException with the line and the remedy, if the checks cannot decide about the commit
   */
  public static void validate(ChecksFile file, GitCommit commit) {
    new CommitInputs(commit).validate(file);
  }
}
