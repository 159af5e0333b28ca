package dev.agwp.checks.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.checks.run.PathPatterns;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.spec.text.Suggestions;
import dev.agwp.spec.text.YamlDocument;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compiles the keys of a {@code run} check into jobs, one for each combination of its matrix. */
final class RunKeys {
  static final List<String> KEYS =
      List.of("run", "env", "matrix", "secrets", "network", "checkout", "retries", "inputs", "artifacts", "junit", "image", "services");
  static final String DEFAULT_QUEUE = "checks";

  private static final int DEFAULT_TIMEOUT_SECONDS = 3600;
  private static final int MAX_TIMEOUT_SECONDS = 2 * 24 * 3600;
  /** For each try's checkout, grace period and upload. The server's timeout must come after the worker's, which produces a signed result. */
  private static final int MARGIN_SECONDS = 900;
  private static final int MAX_NAME_LENGTH = 128;
  private static final Pattern DIGEST = Pattern.compile("@?(?:sha256:)?([0-9a-f]{12})[0-9a-f]{52}");

  private final CheckEntry entry;
  private final YamlDocument document;
  private final Scalars scalars;

  RunKeys(CheckEntry entry) {
    this.entry = entry;
    this.document = entry.document();
    this.scalars = new Scalars(document);
  }

  /** @param fields the job's fields that the file sets */
  List<Check> checks(ObjectNode fields, boolean optional) {
    if (fields.has("payload")) {
      throw entry.error("payload", "cannot be combined with run; use env");
    }
    String script = scalars.script(entry.pointer("run"), "run of check " + entry.name(), "make test");
    int retries = integer("retries", 0, 0, RunSpec.MAX_RETRIES);
    int timeout = integer("timeout_seconds", DEFAULT_TIMEOUT_SECONDS, 1, MAX_TIMEOUT_SECONDS);
    List<String> secrets = list("secrets").stream().map(name -> variableName(name, entry.pointer("secrets"))).distinct().sorted().toList();
    List<RunSpec.Service> services = new ServiceKeys(entry).services();
    int startSeconds = services.stream().mapToInt(RunSpec.Service::timeoutSeconds).sum();
    MatrixTemplate queue = new MatrixTemplate(entry, "queue", fields.path("queue").asText(DEFAULT_QUEUE));
    MatrixTemplate image = imageTemplate();
    List<Check> checks = new ArrayList<>();
    List<Map<String, String>> combinations = combinations();
    List<String> plainNames = combinations.stream().map(combination -> plainName(combination, image)).toList();
    for (Map<String, String> combination : combinations) {
      Map<String, String> env = env();
      env.putAll(combination);
      secrets.stream().filter(env::containsKey).findFirst().ifPresent(name -> {
        throw entry.error("secrets", "names " + name + ", which env or matrix also sets");
      });
      ObjectNode job = fields.deepCopy().put("timeout_seconds", (startSeconds + timeout + MARGIN_SECONDS) * (retries + 1))
          .put("queue", entry.validQueue(queue.expand(combination)));
      job.set("payload", new RunSpec(script, env, secrets, entry.flag("network"), checkout(), retries, timeout, files(),
          pinned(image.expand(combination)), services).toPayload());
      checks.add(new Check(name(plainName(combination, image), combination, plainNames), job, optional));
    }
    return checks;
  }

  Stream<String> warnings() {
    return Stream.concat(Stream.of(entry.pointer("run")), new ServiceKeys(entry).scripts()).filter(script -> document.joinedLines(script).isPresent())
        .map(script -> document.location(script) + ": YAML joins these lines into one command; for several, write "
            + script.last().getMatchingProperty() + ": |");
  }

  private int integer(String key, int defaultValue, int min, int max) {
    return scalars.integer(entry.pointer(key), key + " of check " + entry.name(), defaultValue, min, max);
  }

  private MatrixTemplate imageTemplate() {
    JsonNode image = entry.value("image");
    if (!image.isMissingNode() && !image.isTextual()) {
      throw entry.error("image", "must be a string, such as debian:12@sha256:HEX, or \"\" for none");
    }
    return new MatrixTemplate(entry, "image", image.asText());
  }

  /** A tag can move, so a commit with only a tag would not determine what its checks run. */
  private String pinned(String image) {
    if (!image.isEmpty() && !RunSpec.PINNED_IMAGE.matcher(image).matches()) {
      throw entry.error("image", "must be pinned by digest, as NAME[:TAG]@sha256:HEX with 64 hex digits, but is \"" + image
          + "\"; docker pull NAME:TAG prints the digest, and so does podman images --digests");
    }
    return image;
  }

  private List<String> list(String key) {
    JsonNode value = entry.value(key);
    if (!value.isMissingNode() && !(value.isArray() && value.valueStream().allMatch(JsonNode::isTextual))) {
      throw entry.error(key, "must be a list of names, such as [a, b]");
    }
    return value.valueStream().map(JsonNode::asText).toList();
  }

  private List<String> checkout() {
    List<String> parts = list("checkout");
    parts.stream().filter(part -> !RunSpec.CHECKOUT_OPTIONS.contains(part)).findFirst().ifPresent(part -> {
      throw entry.error("checkout", "has the unknown value " + part + "; did you mean " + Suggestions.nearest(part, RunSpec.CHECKOUT_OPTIONS) + "?");
    });
    parts.stream().filter(part -> parts.contains(RunSpec.DECLINE + part)).findFirst().ifPresent(part -> {
      throw entry.error("checkout", "has both " + part + " and " + RunSpec.DECLINE + part + "; remove one");
    });
    return RunSpec.CHECKOUT_OPTIONS.stream().filter(parts::contains).toList();
  }

  private RunSpec.Files files() {
    RunSpec.Files files = new RunSpec.Files(patterns("inputs"), patterns("artifacts"), patterns("junit"), List.of());
    if (!files.inputs().isEmpty() && !checkout().stream().allMatch(part -> part.startsWith(RunSpec.DECLINE))) {
      throw entry.error("inputs",
          "cannot be combined with checkout, because the check sees only its inputs; set checkout: [] or [no-submodules, no-lfs]");
    }
    return files;
  }

  /** Reads a path or a list of paths. */
  private List<String> patterns(String key) {
    JsonNode value = entry.value(key);
    List<JsonPointer> pointers = value.isValueNode() ? List.of(entry.pointer(key))
        : IntStream.range(0, value.size()).mapToObj(entry.pointer(key)::appendIndex).toList();
    if (value.isObject() || value.isNull()) {
      throw entry.error(key, "must be a path or a list of paths, such as [src, \"*.toml\"]");
    }
    return pointers.stream().map(pointer -> {
      String pattern = PathPatterns.normalize(scalars.text(pointer));
      (key.equals("inputs") ? PathPatterns.inputProblem(pattern) : PathPatterns.problem(pattern)).ifPresent(problem -> {
        throw document.error(pointer, "the path " + pattern + " in " + key + " of check " + entry.name() + " " + problem);
      });
      return pattern;
    }).distinct().sorted().toList();
  }

  /** Unlike other keys, the check's variables add to the default ones. */
  private Map<String, String> env() {
    Map<String, String> env = new TreeMap<>();
    for (JsonPointer mapping : List.of(CheckEntry.DEFAULTS.appendProperty("env"), entry.pointer("env"))) {
      JsonNode variables = document.root().at(mapping);
      if (!variables.isMissingNode() && !variables.isObject()) {
        throw document.error(mapping, "env must be a mapping, such as {MODE: release}");
      }
      variables.fieldNames()
          .forEachRemaining(name -> env.put(variableName(name, mapping.appendProperty(name)), scalars.text(mapping.appendProperty(name))));
    }
    return env;
  }

  private List<Map<String, String>> combinations() {
    JsonNode matrix = entry.value("matrix");
    if (!matrix.isMissingNode() && !(matrix.isObject() && matrix.valueStream().allMatch(values -> values.isArray() && !values.isEmpty()))) {
      throw entry.error("matrix", "must map each variable to a list of values, such as {PYTHON: [3.10, 3.12]}");
    }
    List<Map<String, String>> combinations = List.of(Map.of());
    for (Map.Entry<String, JsonNode> axis : matrix.properties()) {
      JsonPointer pointer = entry.pointer("matrix").appendProperty(axis.getKey());
      String variable = variableName(axis.getKey(), pointer);
      List<String> values = IntStream.range(0, axis.getValue().size()).mapToObj(pointer::appendIndex).map(scalars::text).distinct().toList();
      if ((long) combinations.size() * values.size() > ChecksFile.MAX_CHECKS) {
        throw entry.error("matrix", "has more than " + ChecksFile.MAX_CHECKS + " combinations");
      }
      combinations = combinations.stream().flatMap(earlier -> values.stream().map(value -> with(earlier, variable, value))).toList();
    }
    return combinations;
  }

  private static Map<String, String> with(Map<String, String> combination, String variable, String value) {
    Map<String, String> extended = new LinkedHashMap<>(combination);
    extended.put(variable, value);
    return extended;
  }

  /** A name that had to be shortened, or that another combination also has, ends with a hash of the values. */
  private String name(String name, Map<String, String> combination, List<String> plainNames) {
    if (name.length() <= MAX_NAME_LENGTH && plainNames.stream().filter(name::equals).count() == 1) {
      return name;
    }
    String hash = "-" + Sha256.hex((entry.name() + "\0" + String.join("\0", combination.values())).getBytes(UTF_8)).substring(0, 8);
    return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH - hash.length())) + hash;
  }

  private String plainName(Map<String, String> combination, MatrixTemplate image) {
    StringBuilder name = new StringBuilder(entry.name());
    for (Map.Entry<String, String> variable : combination.entrySet()) {
      String value = image.uses(variable.getKey()) ? withoutDigest(variable.getValue()) : variable.getValue();
      name.append(':');
      value.chars().forEach(c -> name.append(c < 128 && (Character.isLetterOrDigit(c) || c == '.' || c == '_') ? (char) c : '-'));
    }
    return name.toString();
  }

  /** A value that is only a digest keeps its first digits. */
  private static String withoutDigest(String value) {
    return DIGEST.matcher(value).replaceAll(DIGEST.matcher(value).matches() ? "$1" : "");
  }

  private String variableName(String name, JsonPointer pointer) {
    if (!RunSpec.VARIABLE_NAME.matcher(name).matches()) {
      throw document.error(pointer, name + " cannot be a variable: use letters, digits and _, but not AGWP_* or one of bash's read-only names");
    }
    return name;
  }
}
