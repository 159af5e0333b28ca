package dev.agwp.checks.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.agwp.checks.run.RunSpec.Service;
import dev.agwp.spec.Contract;
import dev.agwp.spec.text.YamlDocument;
import dev.agwp.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The published JSON Schema of a checks file is derived from the contract. */
final class ChecksSchemaTest {
  private static final Path PUBLISHED = Checkout.path("server/gate/checks.schema.json");
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void schema_is_up_to_date() throws IOException {
    String expected = JSON.writerWithDefaultPrettyPrinter().writeValueAsString(derived()).replace("\" : ", "\": ") + "\n";
    Files.writeString(Path.of("target/checks.schema.json"), expected);

    assertThat(JSON.readTree(PUBLISHED.toFile())).as("run: cp spec/checks/target/checks.schema.json server/gate/").isEqualTo(JSON.readTree(expected));
  }

  @Test
  void schema_and_gate_accept_the_checks_of_this_repository() throws IOException {
    Path checks = Checkout.path(".ci/checks.yaml");

    assertThat(schema().validate(YamlDocument.read(checks, "checks file").root().toString(), InputFormat.JSON)).isEmpty();
    assertThat(ChecksFile.parse(Files.readAllBytes(checks), "checks.yaml").checks()).isNotEmpty();
  }

  @Test
  void schema_rejects_unknown_keys_and_values_out_of_range() throws IOException {
    String invalid = "{\"checks\": {\"a\": {\"queue\": \"q\", \"timeout\": 1, \"max_attempts\": 0, \"on_dependency_failure\": \"skip\"}}}";

    assertThat(schema().validate(invalid, InputFormat.JSON)).extracting(error -> error.getKeyword())
        .containsExactlyInAnyOrder("additionalProperties", "minimum", "enum");
  }

  private static Schema schema() throws IOException {
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(Files.readString(PUBLISHED));
  }

  private static JsonNode derived() throws IOException {
    JsonNode schema = JSON.readTree("""
        {
          "$schema": "http://json-schema.org/draft-07/schema#",
          "title": "AGWP checks file",
          "type": "object",
          "required": ["checks"],
          "additionalProperties": false,
          "patternProperties": {"^x-": {"description": "Ignored. A place for YAML anchors."}},
          "properties": {
            "checks": {
              "description": "The checks that a commit must pass, by name.",
              "type": "object",
              "minProperties": 1,
              "maxProperties": %d,
              "propertyNames": {"pattern": "^[A-Za-z0-9._:-]{1,128}$"},
              "additionalProperties": {"$ref": "#/definitions/check"}
            },
            "defaults": {
              "description": "Keys that apply to every check that does not set them. The variables of env are added to each check's own.",
              "allOf": [{"$ref": "#/definitions/keys"}],
              "propertyNames": {"not": {"enum": ["run", "payload", "after", "matrix"]}}
            }
          },
          "definitions": {
            "check": {"allOf": [{"$ref": "#/definitions/keys"}], "not": {"required": ["run", "payload"]}},
            "variable": {"type": "string", "pattern": "^[A-Za-z_][A-Za-z0-9_]*$"},
            "paths": {"type": ["string", "array"], "items": {"type": "string"}},
            "scalar": {"type": ["string", "number", "boolean", "null"]},
            "keys": {
              "type": "object",
              "additionalProperties": false,
              "properties": {
                "run": {"description": "A script for bash -eo pipefail. A non-zero exit status fails the check.", "type": ["string", "boolean"]},
                "env": {
                  "description": "Variables for the script. Values arrive as they are written.",
                  "type": "object",
                  "propertyNames": {"$ref": "#/definitions/variable"},
                  "additionalProperties": {"$ref": "#/definitions/scalar"}
                },
                "matrix": {
                  "description": "Runs the script once for each combination of these variables.",
                  "type": "object",
                  "propertyNames": {"$ref": "#/definitions/variable"},
                  "additionalProperties": {"type": "array", "minItems": 1, "items": {"$ref": "#/definitions/scalar"}}
                },
                "secrets": {
                  "description": "Variables that the worker offers with --secret.",
                  "type": "array",
                  "items": {"$ref": "#/definitions/variable"}
                },
                "network": {"description": "Whether the script can reach other hosts.", "type": "boolean", "default": false},
                "checkout": {
                  "description": "What the worker fetches besides the commit's files. Include or decline the submodules and LFS files that exist.",
                  "type": "array",
                  "items": {"enum": ["history", "submodules", "no-submodules", "lfs", "no-lfs"]}
                },
                "inputs": {
                  "description": "The only files that the script sees. A pass is reused while they stay the same.",
                  "allOf": [{"$ref": "#/definitions/paths"}]
                },
                "artifacts": {"description": "Files to store, and to give to dependent checks.", "allOf": [{"$ref": "#/definitions/paths"}]},
                "junit": {"description": "The JUnit XML files that the script writes.", "allOf": [{"$ref": "#/definitions/paths"}]},
                "image": {
                  "description": "The container image, pinned as NAME[:TAG]@sha256:HEX. It can use matrix variables. The worker must allow it.",
                  "type": "string",
                  "pattern": "^$|[$]|@sha256:[0-9a-f]{64}$"
                },
                "services": {
                  "description": "Background commands in the check's sandbox. They start in order, and the script starts when all are ready.",
                  "type": "object",
                  "maxProperties": %d,
                  "propertyNames": {"pattern": "^%s$"},
                  "additionalProperties": {
                    "type": "object",
                    "required": ["run", "ready"],
                    "additionalProperties": false,
                    "properties": {
                      "run": {"description": "A script that starts the service.", "type": ["string", "boolean"]},
                      "ready": {"description": "A script that succeeds once the service can be used.", "type": ["string", "boolean"]},
                      "timeout_seconds": {"description": "The time to become ready.", "type": "integer", "minimum": 1, "maximum": %d, "default": %d}
                    }
                  }
                },
                "retries": {"description": "Further tries after a failure.", "type": "integer", "minimum": 0, "maximum": 10, "default": 0},
                "optional": {"description": "The check is reported, but does not decide the gate.", "type": "boolean", "default": false}
              }
            }
          }
        }""".formatted(ChecksFile.MAX_CHECKS, Service.MAX_COUNT, Service.NAME, Service.MAX_TIMEOUT_SECONDS, ServiceKeys.DEFAULT_TIMEOUT_SECONDS));
    ObjectNode fields = (ObjectNode) schema.at("/definitions/keys/properties");
    assertThat(fields.fieldNames()).toIterable().containsAll(RunKeys.KEYS);
    assertThat(fields.at("/services/additionalProperties/properties").fieldNames()).toIterable().containsExactlyElementsOf(ServiceKeys.KEYS);
    Contract contract = Contract.load();
    contract.schema("EnqueueJobRequest").path("properties").properties().forEach(field -> {
      ObjectNode copy = field.getValue().deepCopy();
      if (copy.has("allOf")) {
        JsonNode type = contract.document().at(copy.remove("allOf").at("/0/$ref").asText().substring(1));
        copy.put("type", type.get("type").asText()).set("enum", type.get("enum"));
      }
      copy.retain("type", "enum", "items", "minimum", "maximum", "minLength", "maxLength", "maxItems", "pattern", "description");
      // The first sentence is enough for a tooltip.
      fields.set(field.getKey(), copy.put("description", copy.get("description").asText().replace('\n', ' ').replaceFirst("\\.[ ].*", ".")));
    });
    fields.remove(CheckEntry.SET_BY_GATE);
    ((ObjectNode) fields.get("after")).put("description", "The names of the checks that must pass before this check runs.");
    ((ObjectNode) fields.get("labels")).put("maxItems", CheckEntry.MAX_LABELS).put("description", "Labels for filtering jobs.");
    ((ObjectNode) fields.get("queue")).put("description", "The queue. A check with run defaults to checks, and can use matrix variables.")
        .put("pattern", "^[A-Za-z0-9._:${}-]+$");
    ((ObjectNode) fields.get("timeout_seconds")).put("description", "How many seconds the check may run. A check with run defaults to 3600.");
    return schema;
  }
}
