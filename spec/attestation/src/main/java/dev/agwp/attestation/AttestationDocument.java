package dev.agwp.attestation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** An in-toto Statement, v1 or v0.1, in any form that AGWP reads: bare, in a DSSE envelope, or in a Sigstore bundle v0.1 to v0.3. */
public final class AttestationDocument {
  private static final String WHAT = "the attestation";

  private final Statement statement;
  private final byte[] payload;
  private final Optional<DsseEnvelope> envelope;

  private AttestationDocument(Statement statement, byte[] payload, Optional<DsseEnvelope> envelope) {
    this.statement = statement;
    this.payload = payload;
    this.envelope = envelope;
  }

  /**
   * Parses a document and detects its form from the content. No signature is verified: call {@link #isSignedBy}.
   *
   * @throws MalformedAttestation if the document has none of the forms, or contains no valid statement
   */
  public static AttestationDocument parse(byte[] json) {
    JsonNode document = StrictJson.object(WHAT, json);
    if (document.has("payloadType")) {
      return of(DsseEnvelope.of(document));
    }
    if (document.has("_type")) {
      return new AttestationDocument(Statement.of(document), json.clone(), Optional.empty());
    }
    if (document.has("mediaType")) {
      return of(DsseEnvelope.ofBundle(document));
    }
    throw new MalformedAttestation(WHAT + " is not an in-toto Statement, a DSSE envelope or a Sigstore bundle");
  }

  private static AttestationDocument of(DsseEnvelope envelope) {
    return new AttestationDocument(envelope.statement(), envelope.payload(), Optional.of(envelope));
  }

  /** Returns the statement, whether or not a signature is valid. */
  public Statement statement() {
    return statement;
  }

  /** Returns the statement's JSON. In a signed document, these are exactly the bytes that were signed. */
  public byte[] payload() {
    return payload.clone();
  }

  /** Returns the predicate's {@code result}, such as {@code PASSED} or {@code FAILED}, if the predicate has one. */
  public Optional<String> result() {
    return Optional.ofNullable(StrictJson.object(WHAT, payload).at("/predicate/result").textValue());
  }

  /** Returns whether the document has a signature, valid or not. A bare statement has none. */
  public boolean isSigned() {
    return envelope.isPresent();
  }

  /** Returns whether one of the signatures is valid for this key. Certificates and key IDs in the document are ignored. */
  public boolean isSignedBy(VerificationKey key) {
    return envelope.isPresent() && envelope.get().isSignedBy(key);
  }
}
