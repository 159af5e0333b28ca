package dev.agwp.server.contract.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.server.message.FieldError;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import java.io.UncheckedIOException;
import java.util.List;

/** Builds contracts with one job type, {@code job}, from YAML in flow style. */
final class TestContracts {
  /** The field of an error in the payload's schema. */
  static final String SCHEMA = "document/paths/~1job/post/requestBody/content/application~1json/schema";

  private static final YAMLMapper YAML = YAMLMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  private TestContracts() {}

  static JsonNode tree(String yaml) {
    try {
      return YAML.readTree(yaml);
    } catch (JsonProcessingException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  static String json(String yaml) {
    return tree(yaml).toString();
  }

  static String quoted(String text) {
    return TextNode.valueOf(text).toString();
  }

  /** The schema describes both the payload and the result. */
  static String document(String schema, String components) {
    String content = "{content: {application/json: {schema: " + schema + "}}}";
    return json("{openapi: 3.1.0, paths: {/job: {post: {requestBody: " + content + ", responses: {'200': " + content + "}}}}, components: {schemas: {"
        + components + "}}}");
  }

  static JobContract contract(String schema) {
    return JobContract.compile(document(schema, ""));
  }

  /** Returns a contract whose payload has the one field {@code v}. */
  static JobContract withField(String schema) {
    return contract("{properties: {v: " + schema + "}}");
  }

  static List<String> checkField(JobContract contract, String valueJson) {
    return lines(contract.checkPayload("job", "{\"v\":" + valueJson + "}"));
  }

  static List<String> lines(List<FieldError> errors) {
    return errors.stream().map(error -> error.getField() + " " + error.getMessage()).toList();
  }

  /** Returns the detail of the error that compiling the document must cause. */
  static String rejection(String documentJson) {
    ApiException rejected = catchThrowableOfType(ApiException.class, () -> JobContract.compile(documentJson));
    assertThat(rejected).as("rejection").isNotNull();
    assertThat(rejected.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
    assertThat(lines(rejected.errors())).containsExactly(rejected.getMessage());
    return rejected.getMessage();
  }
}
