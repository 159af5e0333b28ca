package dev.agwp.server.attestation;

import dev.agwp.server.archive.Zlib;

/**
 * The body of an attestation as its row holds it (ADR-0047).
 *
 * @param encoding null where the bytes are those that came
 */
public record EncodedBody(byte[] bytes, String encoding) {
  private static final String ENCODING = "zlib";
  /** The words of DSSE, SLSA provenance and in-toto. Stored rows need every byte of it: other words are another encoding. */
  private static final Zlib ZLIB = new Zlib("""
      {"payloadType":"application/vnd.in-toto+json","payload":"eyJfdHlwZSI6Imh0dHBzOi8vaW4tdG90by5pby9TdGF0ZW1lbnQvdjEiLCJzdWJqZWN0Ijpb\
      ","signatures":[{"keyid":"","sig":""}]}https://slsa.dev/provenance/v1","predicate":{"buildDefinition":{"buildType":"https://\
      ","externalParameters":{"internalParameters":{"resolvedDependencies":[{"uri":"git+https://","digest":{"gitCommit":"\
      "runDetails":{"builder":{"id":"https://"metadata":{"invocationId":"","startedOn":"","finishedOn":"","annotations":{"\
      {"_type":"https://in-toto.io/Statement/v1","subject":[{"name":"","digest":{"sha256":""}}],\
      "predicateType":"https://in-toto.io/attestation/test-result/v0.1","predicate":{"result":"PASSED","configuration":[{"name":"\
      ","downloadLocation":"https://"}}],"url":"https://","passedTests":[""],"warnedTests":[],"failedTests":[]}}""");

  /** @param compress whether it is compressed where that makes it smaller */
  static EncodedBody of(byte[] body, boolean compress) {
    byte[] smaller = compress ? ZLIB.compress(body) : body;
    return smaller.length < body.length ? new EncodedBody(smaller, ENCODING) : new EncodedBody(body, null);
  }

  /** The bytes that came. @throws IllegalStateException when the row is damaged */
  public byte[] decoded() {
    return encoding == null ? bytes : ZLIB.expand(bytes, StoredAttestation.BYTES_MAX);
  }
}
