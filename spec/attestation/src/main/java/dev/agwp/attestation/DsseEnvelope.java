package dev.agwp.attestation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.MalformedAttestation.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A payload and who signed it, as <a href="https://github.com/secure-systems-lab/dsse">DSSE</a> has it. What is signed are the payload's
 * bytes as they stand in the envelope, never a JSON that was read and written again.
 */
public final class DsseEnvelope {
  public static final String MEDIA_TYPE = "application/vnd.dsse.envelope.v1+json";
  /** The media type of a Sigstore bundle v0.3, which can contain an envelope. */
  public static final String BUNDLE_MEDIA_TYPE = "application/vnd.dev.sigstore.bundle.v0.3+json";
  public static final int SIGNATURES_MAX = 8;
  public static final int KEYID_CHARS_MAX = 256;

  private static final String WHAT = "the DSSE envelope";
  private static final String BUNDLE = "the Sigstore bundle";
  private static final Pattern BUNDLE_VERSIONS =
      Pattern.compile("application/vnd\\.dev\\.sigstore\\.bundle(\\+json;version=0\\.[123]|\\.v0\\.[123]\\+json)");
  /** in-toto lets it name the predicate too. */
  private static final Pattern OF_A_STATEMENT = Pattern.compile("application/vnd\\.in-toto(\\.[a-z0-9.-]+)?\\+json");

  private final String payloadType;
  private final byte[] payload;
  private final List<Signature> signatures;

  private DsseEnvelope(String payloadType, byte[] payload, List<Signature> signatures) {
    this.payloadType = payloadType;
    this.payload = payload;
    this.signatures = signatures;
  }

  private record Signature(String keyid, byte[] sig) {}

  /** Signs an in-toto Statement, with each of the keys. */
  public static DsseEnvelope sign(byte[] statement, SigningKey... keys) {
    byte[] signed = preAuthenticationEncoding(Statement.MEDIA_TYPE, statement);
    List<Signature> signatures = Arrays.stream(keys).map(key -> new Signature(key.id(), key.sign(signed))).toList();
    return new DsseEnvelope(Statement.MEDIA_TYPE, statement.clone(), signatures);
  }

  /**
   * Reads an envelope; whether its signatures are valid {@link #isSignedBy} says.
   *
   * @throws MalformedAttestation when the bytes are none
   */
  public static DsseEnvelope parse(byte[] json) {
    return of(StrictJson.object(WHAT, json));
  }

  /**
   * Reads the envelope in a Sigstore bundle, v0.1 to v0.3. The bundle's certificates, timestamps and transparency log entries are ignored.
   *
   * @throws MalformedAttestation if the bytes are not such a bundle, or the bundle has no envelope
   */
  public static DsseEnvelope parseBundle(byte[] json) {
    return ofBundle(StrictJson.object(BUNDLE, json));
  }

  static DsseEnvelope ofBundle(JsonNode bundle) {
    if (!BUNDLE_VERSIONS.matcher(StrictJson.text(BUNDLE, bundle, "mediaType")).matches()) {
      throw new MalformedAttestation(BUNDLE + " must have the mediaType of version 0.1, 0.2 or 0.3, such as " + BUNDLE_MEDIA_TYPE);
    }
    if (!bundle.path("dsseEnvelope").isObject()) {
      throw new MalformedAttestation(bundle.has("messageSignature") ? Kind.NOT_A_STATEMENT : Kind.MALFORMED,
          BUNDLE + " has no dsseEnvelope: create it with cosign attest-blob, not sign-blob");
    }
    return of(bundle.path("dsseEnvelope"));
  }

  static DsseEnvelope of(JsonNode envelope) {
    String payloadType = StrictJson.text(WHAT, envelope, "payloadType");
    byte[] payload = bytes(envelope, "payload");
    JsonNode signatures = envelope.path("signatures");
    if (!signatures.isArray() || signatures.isEmpty() || signatures.size() > SIGNATURES_MAX) {
      Kind kind = signatures.isArray() && !signatures.isEmpty() ? Kind.OVER_LIMIT : Kind.MALFORMED;
      throw new MalformedAttestation(kind, WHAT + " must have 1.." + SIGNATURES_MAX + " signatures");
    }
    List<Signature> read = new ArrayList<>();
    for (JsonNode signature : signatures) {
      String keyid = signature.hasNonNull("keyid") ? StrictJson.text(WHAT, signature, "keyid") : "";
      if (keyid.codePointCount(0, keyid.length()) > KEYID_CHARS_MAX) {
        throw new MalformedAttestation(Kind.OVER_LIMIT, WHAT + " has a keyid of more than " + KEYID_CHARS_MAX + " characters");
      }
      read.add(new Signature(keyid, bytes(signature, "sig")));
    }
    return new DsseEnvelope(payloadType, payload, read);
  }

  /** What is signed, byte for byte. */
  public byte[] payload() {
    return payload.clone();
  }

  /** @throws MalformedAttestation when the payload is no in-toto Statement, v1 or v0.1 */
  public Statement statement() {
    if (!OF_A_STATEMENT.matcher(payloadType).matches()) {
      throw new MalformedAttestation(Kind.NOT_A_STATEMENT, WHAT + " must have the payloadType " + Statement.MEDIA_TYPE);
    }
    return Statement.parse(payload);
  }

  /**
   * The {@code result} of its statement's predicate, which {@link Statement#JOB_PREDICATE} and {@link Statement#TEST_RESULT_PREDICATE} have:
   * {@code PASSED}, or another word such as {@code FAILED}, which is signed all the same. Null where it has none.
   *
   * @throws MalformedAttestation as {@link #statement}
   */
  public String result() {
    statement();
    return StrictJson.object(WHAT, payload).at("/predicate/result").textValue();
  }

  /** How many signatures it has, valid or not: at most {@link #SIGNATURES_MAX}. */
  public int signatureCount() {
    return signatures.size();
  }

  /** Whether one of the signatures is valid by this key. Their {@code keyid} decides nothing: whoever writes an envelope chooses it. */
  public boolean isSignedBy(VerificationKey key) {
    byte[] signed = preAuthenticationEncoding(payloadType, payload);
    return signatures.stream().anyMatch(signature -> key.verifies(signed, signature.sig()));
  }

  public byte[] toJson() {
    ObjectNode envelope = StrictJson.MAPPER.createObjectNode();
    envelope.put("payloadType", payloadType);
    envelope.put("payload", Base64.getEncoder().encodeToString(payload));
    ArrayNode list = envelope.putArray("signatures");
    for (Signature signature : signatures) {
      list.addObject().put("keyid", signature.keyid()).put("sig", Base64.getEncoder().encodeToString(signature.sig()));
    }
    try {
      return StrictJson.MAPPER.writeValueAsBytes(envelope);
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** DSSE's PAE: nobody can take the bytes of one type for those of another. */
  static byte[] preAuthenticationEncoding(String payloadType, byte[] payload) {
    byte[] head = ("DSSEv1 " + payloadType.getBytes(StandardCharsets.UTF_8).length + " " + payloadType + " " + payload.length + " ")
        .getBytes(StandardCharsets.UTF_8);
    byte[] encoded = Arrays.copyOf(head, head.length + payload.length);
    System.arraycopy(payload, 0, encoded, head.length, payload.length);
    return encoded;
  }

  // In either alphabet, as DSSE asks of readers, and otherwise in the one form there is: padded, no line breaks, no bits left over.
  private static byte[] bytes(JsonNode object, String field) {
    String text = StrictJson.text(WHAT, object, field);
    boolean urlSafe = text.indexOf('-') >= 0 || text.indexOf('_') >= 0;
    try {
      byte[] bytes = (urlSafe ? Base64.getUrlDecoder() : Base64.getDecoder()).decode(text);
      if ((urlSafe ? Base64.getUrlEncoder() : Base64.getEncoder()).encodeToString(bytes).equals(text)) {
        return bytes;
      }
    } catch (IllegalArgumentException notBase64) {
      // Said below.
    }
    throw new MalformedAttestation(WHAT + " has a " + field + " that is not base64 with padding and without line breaks");
  }
}
