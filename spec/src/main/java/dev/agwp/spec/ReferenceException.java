package dev.agwp.spec;

/** A {@code $ref} that cannot be followed. The message starts with the location of the reference. */
public final class ReferenceException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  ReferenceException(String location, String reference, String problem) {
    super(location + ": the reference " + reference + " " + problem);
  }
}
