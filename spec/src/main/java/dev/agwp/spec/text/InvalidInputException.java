package dev.agwp.spec.text;

/** A file or an argument that cannot be used. The message is for the user. */
public final class InvalidInputException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public InvalidInputException(String message) {
    super(DisplayText.printable(message));
  }
}
