package dev.agwp.checks.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.CanonicalJson;
import dev.agwp.attestation.Sha256;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The digest of everything that a check with {@code inputs} can see, as server/docs/reuse.md specifies it. */
public final class InputDigest {
  /** The version that workers sign and gates reuse. */
  public static final int VERSION = 2;

  private InputDigest() {}

  /**
   * Returns {@code sha256:HEX}.
   *
   * @param received the digest of {@link SignedArtifact#digest the artifacts} of each check that this check received them from
   * @param files what {@link GitTree#select} returns for the check's inputs
   */
  public static String of(String check, JsonNode payload, Map<String, String> received, List<GitTree.Entry> files) {
    return compute(VERSION, check, payload, received, files);
  }

  /** Returns the digest of version 1, which omits the files of parent directories. It is only for verifying stored statements. */
  public static String ofVersion1(String check, JsonNode payload, Map<String, String> received, GitTree tree) {
    return compute(1, check, payload, received, tree.matching(RunSpec.of(payload).files().inputs()));
  }

  private static String compute(int version, String check, JsonNode payload, Map<String, String> received, List<GitTree.Entry> files) {
    ObjectNode definition = JsonNodeFactory.instance.objectNode().put("version", version).put("check", check).set("payload", payload);
    received.forEach(definition.putObject("received")::put);
    byte[][] parts =
        Stream.concat(Stream.of(CanonicalJson.of(definition), new byte[1]), files.stream().map(GitTree.Entry::record)).toArray(byte[][]::new);
    return Sha256.written(Sha256.hash(parts));
  }
}
