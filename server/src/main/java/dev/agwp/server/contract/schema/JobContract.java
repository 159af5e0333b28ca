package dev.agwp.server.contract.schema;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agwp.server.contract.schema.JobTypeReader.JobType;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.message.FieldError;
import dev.agwp.server.problem.ApiException;
import jakarta.annotation.Nullable;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The validators of a queue's contract. Errors name positions and rules, never values. Immutable and thread-safe. */
public final class JobContract {
  private static final String NO_TYPE = "";

  private final Map<String, JobType> types;
  private final List<String> names;

  private JobContract(Map<String, JobType> types) {
    this.types = types;
    names = types.keySet().stream().filter(name -> !name.equals(NO_TYPE)).toList();
  }

  /**
   * Compiles an OpenAPI document. Nothing is fetched or read from a file.
   *
   * @throws ApiException {@code invalid_argument} for the first problem, whose field is {@code document} followed by a JSON pointer
   */
  public static JobContract compile(String documentJson) {
    Place document = Place.root(parse(documentJson));
    return new JobContract(new JobTypeReader(DocumentChecker.check(document)).read(document));
  }

  /** Whether the contract has this type, or for null, whether it allows jobs without a type. */
  public boolean hasType(@Nullable String type) {
    return find(type) != null;
  }

  /** Returns the first errors of a job, or none if the job is valid. A field is {@code type}, or {@code payload} followed by a JSON pointer. */
  public List<FieldError> checkPayload(@Nullable String type, String payloadJson) {
    JobType found = find(type);
    if (found == null) {
      return List.of(new FieldError().field("type").message(unknownType(type)));
    }
    return Validation.run("payload", payloadJson, found.payload(), found.fields());
  }

  /** Returns the first errors of a result, or none if the result is valid, the type is unknown or the type declares no result. */
  public List<FieldError> checkResult(@Nullable String type, @Nullable String resultJson) {
    JobType found = find(type);
    if (found == null || found.result() == null) {
      return List.of();
    }
    if (resultJson == null) {
      return List.of(new FieldError().field("result").message("is required"));
    }
    // A worker that is deployed first may return a field that the contract does not have yet.
    return Validation.run("result", resultJson, found.result(), DeclaredFields.ANY);
  }

  @Nullable
  private JobType find(@Nullable String type) {
    return types.get(Objects.requireNonNullElse(type, NO_TYPE));
  }

  private String unknownType(@Nullable String type) {
    if (type == null) {
      return "is required; the queue's contract has " + Wording.list(names, ", ");
    }
    return names.isEmpty() ? "must be omitted, because the queue's contract has only jobs without a type"
        : "is not a type of the queue's contract" + Wording.didYouMean(type, names);
  }

  private static JsonNode parse(String documentJson) {
    try {
      return Json.MAPPER.reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(documentJson);
    } catch (JsonProcessingException | NumberFormatException unreadable) {
      throw Place.root(MissingNode.getInstance()).invalid(Validation.UNREADABLE);
    }
  }
}
