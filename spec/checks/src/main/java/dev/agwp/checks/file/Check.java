package dev.agwp.checks.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.CanonicalJson;
import dev.agwp.checks.run.RunSpec;
import java.util.List;

/**
 * One check of a gate. An entry of a checks file with a matrix gives several.
 *
 * @param fields the fields of its EnqueueJobRequest that the file sets or implies
 * @param optional whether the gate can pass without it
 * @param files the files of a {@code run} check, read once from the payload. A check of another kind or an unknown version has none.
 */
public record Check(String name, ObjectNode fields, boolean optional, RunSpec.Files files) {
  public Check(String name, ObjectNode fields, boolean optional) {
    this(name, fields, optional, filesIn(payload(fields)));
  }

  private static RunSpec.Files filesIn(JsonNode payload) {
    try {
      return RunSpec.isIn(payload) ? RunSpec.of(payload).files() : RunSpec.Files.NONE;
    } catch (IllegalArgumentException unknownVersion) {
      return RunSpec.Files.NONE;
    }
  }

  /** Returns whether this is a {@code run} check, whose statement must say how it ran. */
  public boolean isRun() {
    return RunSpec.isIn(payload());
  }

  /** Returns the image that a {@code run} check of any version names, or the empty string. */
  public String image() {
    return payload().propertyStream().filter(member -> member.getKey().startsWith(RunSpec.KEY_PREFIX))
        .map(member -> member.getValue().path("image").asText()).findFirst().orElse("");
  }

  /** Returns whether the result for another commit can stand for this check. */
  public boolean hasInputs() {
    return !files().inputs().isEmpty();
  }

  public String queue() {
    return fields.path("queue").asText();
  }

  /** Returns the type of the check's job, or the empty string if it has none. */
  public String type() {
    return fields.path("type").asText();
  }

  /** Returns the names of the checks that must pass first. */
  public List<String> after() {
    return fields.path("after").valueStream().map(JsonNode::asText).distinct().toList();
  }

  public JsonNode payload() {
    return payload(fields);
  }

  /** Returns the payload of a job or request. */
  public static JsonNode payload(JsonNode job) {
    return job.hasNonNull("payload") ? job.get("payload") : JsonNodeFactory.instance.objectNode();
  }

  /** Returns whether a command would receive the same payload text from the job as from this check. */
  public boolean hasPayloadOf(JsonNode job) {
    return CanonicalJson.verbatimDigest(payload(job)).equals(CanonicalJson.verbatimDigest(payload()));
  }
}
