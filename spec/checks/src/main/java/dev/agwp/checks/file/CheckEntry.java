package dev.agwp.checks.file;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.spec.text.Suggestions;
import dev.agwp.spec.text.YamlDocument;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One entry under {@code checks}, together with the file's {@code defaults}. */
final class CheckEntry {
  static final JsonPointer DEFAULTS = JsonPointer.compile("/defaults");
  /** Fields of a job that identify it within a run. */
  static final Set<String> SET_BY_GATE = Set.of("name", "subject", "unique_key", "request_id", "sequence_key", "sequence_mode", "sequence_version",
      "max_delay_seconds", "halt_on_failure");
  /** Keys that describe what one check does. */
  static final Set<String> NOT_IN_DEFAULTS = Set.of("run", "payload", "after", "matrix");
  /** The gate adds four labels, and a job can have 16. An optional check gets a fifth. */
  static final int MAX_LABELS = 12;
  static final Pattern NAME = Pattern.compile("[A-Za-z0-9._:-]{1,128}");

  private static final String NAME_FORMAT = "1 to 128 characters of A-Z a-z 0-9 . _ : -";
  /** What other CI systems call a key. */
  private static final Map<String, String> SYNONYMS =
      Map.of("needs", "after", "depends_on", "after", "script", "run", "command", "run", "steps", "run", "container", "image",
          "variables", "env", "allow_failure", "optional", "continue-on-error", "optional", "timeout-minutes", "timeout_seconds");

  private final YamlDocument document;
  private final JsonNode jobFields;
  private final String name;
  private final JsonPointer pointer;

  /** @param jobFields the properties of the contract's EnqueueJobRequest */
  CheckEntry(YamlDocument document, JsonNode jobFields, String name, JsonPointer pointer) {
    this.document = document;
    this.jobFields = jobFields;
    this.name = name;
    this.pointer = pointer;
  }

  String name() {
    return name;
  }

  YamlDocument document() {
    return document;
  }

  /** Returns where the key is set: in the entry, or else in the defaults. */
  JsonPointer pointer(String key) {
    JsonPointer inherited = DEFAULTS.appendProperty(key);
    return document.root().at(pointer).has(key) || document.root().at(inherited).isMissingNode() ? pointer.appendProperty(key) : inherited;
  }

  JsonNode value(String key) {
    return document.root().at(pointer(key));
  }

  InvalidInputException error(String key, String problem) {
    return document.error(pointer(key), key + " of check " + name + " " + problem);
  }

  boolean flag(String key) {
    if (!value(key).isMissingNode() && !value(key).isBoolean()) {
      throw error(key, "must be true or false");
    }
    return value(key).asBoolean();
  }

  /** Returns the entry's checks, whose {@code after} still names entries. */
  List<Check> checks() {
    if (!NAME.matcher(name).matches()) {
      throw document.error(pointer, "the check name \"" + name + "\" must be " + NAME_FORMAT);
    }
    JsonNode own = document.root().at(pointer);
    if (!own.isObject()) {
      throw document.error(pointer, "check " + name + " must be a mapping, such as {run: make test}");
    }
    validateKeys(pointer, "check " + name);
    validateKeys(DEFAULTS, "defaults");
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    Stream.of(document.root().at(DEFAULTS), own).flatMap(JsonNode::propertyStream).map(Map.Entry::getKey).filter(jobFields::has)
        .forEach(key -> fields.set(key, jobField(key)));
    boolean optional = flag("optional");
    if (fields.path("labels").size() > MAX_LABELS - (optional ? 1 : 0)) {
      throw document.error(pointer("labels"), "check " + name + " has more than " + (MAX_LABELS - (optional ? 1 : 0)) + " labels");
    }
    return own.has("run") ? new RunKeys(this).checks(fields, optional) : List.of(payloadCheck(own, fields, optional));
  }

  /** The gate lists the queue before it enqueues, so the server's error would name no check. */
  String validQueue(String queue) {
    if (!NAME.matcher(queue).matches()) {
      throw error("queue", "must be " + NAME_FORMAT + ", but is \"" + queue + "\"");
    }
    return queue;
  }

  private Check payloadCheck(JsonNode own, ObjectNode fields, boolean optional) {
    RunKeys.KEYS.stream().filter(own::has).findFirst().ifPresent(key -> {
      throw error(key, "applies only to a check with run");
    });
    if (!fields.has("queue")) {
      throw document.error(pointer, "check " + name + " has no queue and no run");
    }
    validQueue(new MatrixTemplate(this, "queue", fields.get("queue").asText()).expand(Map.of()));
    if (RunSpec.isIn(fields.path("payload"))) {
      throw error("payload", "has a key that starts with " + RunSpec.KEY_PREFIX + ", which is reserved for checks with run");
    }
    rejectChangedValues(pointer.appendProperty("payload"));
    return new Check(name, fields, optional);
  }

  private void validateKeys(JsonPointer mapping, String owner) {
    List<String> valid = Stream.of(RunKeys.KEYS.stream(), Stream.of("optional"), jobFields.propertyStream().map(Map.Entry::getKey))
        .flatMap(keys -> keys).filter(key -> !SET_BY_GATE.contains(key)).toList();
    for (Map.Entry<String, JsonNode> member : document.root().at(mapping).properties()) {
      String key = member.getKey();
      JsonPointer at = mapping.appendProperty(key);
      if (SET_BY_GATE.contains(key)) {
        throw document.error(at, owner + " cannot set " + key + ", because the gate sets it");
      }
      if (!valid.contains(key)) {
        throw document.error(at,
            "unknown key " + key + " in " + owner + "; did you mean " + SYNONYMS.getOrDefault(key, Suggestions.nearest(key, valid)) + "?");
      }
      if (mapping.equals(DEFAULTS) && NOT_IN_DEFAULTS.contains(key)) {
        throw document.error(at, "defaults cannot set " + key + "; set it in each check");
      }
    }
  }

  private JsonNode jobField(String key) {
    JsonNode value = value(key);
    String expected = switch (jobFields.path(key).path("type").asText()) {
      case "object" -> value.isObject() ? "" : "a mapping";
      case "array" -> value.isArray() && value.valueStream().allMatch(JsonNode::isTextual) ? "" : "a list of strings, such as [a, \"1.0\"]";
      case "integer" -> value.isIntegralNumber() ? "" : "an integer";
      default -> value.isTextual() ? "" : "a string";
    };
    if (!expected.isEmpty()) {
      throw error(key, "must be " + expected);
    }
    return value;
  }

  /** Returns a line for each value that will not do what the file appears to say. */
  Stream<String> warnings() {
    return new RunKeys(this).warnings();
  }

  /** Rejects each value that a worker would not receive as it is written, such as the postal code 01234. */
  private void rejectChangedValues(JsonPointer at) {
    JsonNode value = document.root().at(at);
    if (value.isObject()) {
      value.fieldNames().forEachRemaining(key -> rejectChangedValues(at.appendProperty(key)));
    } else if (value.isArray()) {
      for (int i = 0; i < value.size(); i++) {
        rejectChangedValues(at.appendIndex(i));
      }
    } else {
      String source = (document.lostExclamationMark(at) ? "! " : "") + document.sourceText(at);
      boolean isExplicitNull = value.isNull() && (source.isEmpty() || source.equals("~"));
      // A number such as 1.5e-7 changes only the case of its exponent.
      boolean isUnchanged = value.isNumber() ? value.asText().equalsIgnoreCase(source) : value.asText().equals(source);
      if (!isExplicitNull && !isUnchanged) {
        throw document.error(at, "YAML would change the payload value " + source + " to " + value.asText() + "; quote it to keep its text, or write "
            + value.asText());
      }
    }
  }
}
