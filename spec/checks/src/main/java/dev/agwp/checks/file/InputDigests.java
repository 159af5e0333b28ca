package dev.agwp.checks.file;

import java.util.Map;
import java.util.Optional;

/** Supplies the input digests that the checks have for one commit. */
public interface InputDigests {
  /**
   * Returns the digest of a check with {@code inputs}, or nothing if it is unknown.
   *
   * @param received the digest of the artifacts that it receives, by the name of their check
   */
  Optional<String> of(Check check, Map<String, String> received);

  /** Returns whether a statement's digest is that of the check's inputs. */
  default boolean matches(Check check, Map<String, String> received, String digest) {
    return of(check, received).filter(digest::equals).isPresent();
  }
}
