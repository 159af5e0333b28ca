package dev.agwp.checks.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.CanonicalJson;
import java.util.Collection;
import java.util.Comparator;

/**
 * An artifact, as a statement lists it.
 *
 * @param digest of its content, as {@code sha256:HEX}
 * @param kind {@value #FILE}, {@value #SYMLINK} for a link whose content is its target, or {@value #JUNIT} for a test report
 */
public record SignedArtifact(String name, String digest, boolean executable, String kind) {
  public static final String FILE = "file";
  public static final String JUNIT = "junit";
  public static final String SYMLINK = "symlink";

  private static final String PREFIX = "sha256:";

  public static SignedArtifact of(JsonNode json) {
    return new SignedArtifact(json.path("name").asText(), PREFIX + json.at("/digest/sha256").asText(), json.path("executable").asBoolean(),
        json.path("kind").asText(FILE));
  }

  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("name", name);
    json.putObject("digest").put("sha256", digest.substring(PREFIX.length()));
    return json.put("executable", executable).put("kind", kind);
  }

  /** Returns whether dependent checks receive this artifact. */
  public boolean isPassedOn() {
    return kind.equals(FILE) || kind.equals(SYMLINK);
  }

  /** Returns one digest for the artifacts that dependent checks receive from a check. */
  public static String digest(Collection<SignedArtifact> artifacts) {
    return CanonicalJson.digest(JsonNodeFactory.instance.arrayNode().addAll(artifacts.stream().filter(SignedArtifact::isPassedOn)
        .sorted(Comparator.comparing(SignedArtifact::name)).map(SignedArtifact::toJson).toList()));
  }
}
