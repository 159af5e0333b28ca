package dev.agwp.attestation;

/** The bytes are not what they are said to be; the message says what was wrong and what to send. */
public final class MalformedAttestation extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** In which way they are not. */
  public enum Kind {
    /** They do not have the form. */
    MALFORMED,
    /** There is more of something than is read, or it is longer: what the bytes say is not known. */
    OVER_LIMIT,
    /** They are an envelope, around something that is no in-toto Statement. */
    NOT_A_STATEMENT
  }

  private final Kind kind;

  MalformedAttestation(String message) {
    this(Kind.MALFORMED, message);
  }

  MalformedAttestation(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
