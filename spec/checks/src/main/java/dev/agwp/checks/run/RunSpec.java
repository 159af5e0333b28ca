package dev.agwp.checks.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a {@code run} check asks of a worker. The gate writes it into the job's payload, so the payload digest covers it.
 *
 * @param secrets the names of the worker's secrets that the script receives
 * @param checkout what to fetch besides the commit's files, from {@link #CHECKOUT_OPTIONS}
 * @param retries how many further tries follow a failure
 * @param timeoutSeconds for each try of the script
 * @param image a match of {@link #PINNED_IMAGE}, or the empty string if the worker chooses the toolchain
 * @param services in the order in which they start
 */
public record RunSpec(String script, Map<String, String> env, List<String> secrets, boolean network, List<String> checkout, int retries,
    int timeoutSeconds, Files files, String image, List<Service> services) {
  /** Every payload key with this prefix is reserved. The rest of the key is the version. */
  public static final String KEY_PREFIX = "agwp_run_";
  /** Before a part of the checkout, this prefix states that the check does not need the part. */
  public static final String DECLINE = "no-";
  public static final List<String> CHECKOUT_OPTIONS = List.of("history", "submodules", "no-submodules", "lfs", "no-lfs");
  public static final int MAX_RETRIES = 10;
  /** Bash cannot export other names, or these read-only ones. */
  public static final Pattern VARIABLE_NAME =
      Pattern.compile("(?!(AGWP_.*|BASHOPTS|BASH_VERSINFO|EUID|PPID|SHELLOPTS|UID)$)[A-Za-z_][A-Za-z0-9_]*");
  /** {@code NAME[:TAG]@sha256:HEX}. The name can start with a registry's host and port. */
  public static final Pattern PINNED_IMAGE = Pattern.compile("([A-Za-z0-9][A-Za-z0-9.-]{0,252}(:[0-9]{1,5})?/)?[a-z0-9][a-z0-9._/-]{0,254}"
      + "(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?@sha256:[0-9a-f]{64}");

  private static final String KEY = KEY_PREFIX + "v1";

  /**
   * The files that a check reads and produces. The first three are {@link PathPatterns}.
   *
   * @param inputs empty if the check sees the whole checkout
   * @param receives the checks whose artifacts are added to the checkout
   */
  public record Files(List<String> inputs, List<String> artifacts, List<String> junit, List<String> receives) {
    public static final Files NONE = new Files(List.of(), List.of(), List.of(), List.of());
  }

  /**
   * A background command that runs in the check's sandbox for as long as the script does.
   *
   * @param ready a script that succeeds once the service can be used
   * @param timeoutSeconds how long the service has to become ready
   */
  public record Service(String name, String run, String ready, int timeoutSeconds) {
    public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,31}");
    public static final int MAX_COUNT = 16;
    public static final int MAX_TIMEOUT_SECONDS = 900;

    private static Service of(JsonNode fields) {
      return new Service(fields.path("name").asText(), fields.path("run").asText(), fields.path("ready").asText(),
          fields.path("timeout_seconds").asInt());
    }

    private boolean isValid() {
      return NAME.matcher(name).matches() && timeoutSeconds > 0 && timeoutSeconds <= MAX_TIMEOUT_SECONDS
          && !(run + ready).contains("\0");
    }
  }

  /** Describes a check without an image or services. */
  public RunSpec(String script, Map<String, String> env, List<String> secrets, boolean network, List<String> checkout, int retries,
      int timeoutSeconds, Files files) {
    this(script, env, secrets, network, checkout, retries, timeoutSeconds, files, "", List.of());
  }

  public RunSpec receiving(List<String> checks) {
    return new RunSpec(script, env, secrets, network, checkout, retries, timeoutSeconds,
        new Files(files.inputs, files.artifacts, files.junit, checks), image, services);
  }

  /** Returns whether the payload is that of a {@code run} check of any version. */
  public static boolean isIn(JsonNode payload) {
    return payload.propertyStream().anyMatch(member -> member.getKey().startsWith(KEY_PREFIX));
  }

  /**
   * Reads a payload.
   *
   * @throws IllegalArgumentException for another version, an unknown key or an invalid value; ignoring one could pass a check that should fail
   */
  public static RunSpec of(JsonNode payload) {
    payload.propertyStream().map(Map.Entry::getKey).filter(key -> !key.equals(KEY)).findFirst().ifPresent(key -> {
      throw new IllegalArgumentException("unknown version or key " + key);
    });
    JsonNode fields = payload.path(KEY);
    Map<String, String> env = new TreeMap<>();
    fields.path("env").properties().forEach(variable -> env.put(variable.getKey(), variable.getValue().asText()));
    RunSpec spec = new RunSpec(fields.path("script").asText(), env, strings(fields.path("secrets")), fields.path("network").asBoolean(),
        strings(fields.path("checkout")), fields.path("retries").asInt(), fields.path("timeout_seconds").asInt(),
        new Files(strings(fields.path("inputs")), strings(fields.path("artifacts")), strings(fields.path("junit")),
            strings(fields.path("receives"))),
        fields.path("image").asText(), fields.path("services").valueStream().map(Service::of).toList());
    JsonNode understood = spec.toPayload().path(KEY);
    Stream.concat(fields.propertyStream(), understood.propertyStream()).map(Map.Entry::getKey)
        .filter(key -> !fields.path(key).equals(understood.path(key))).findFirst().ifPresent(key -> {
          throw new IllegalArgumentException("unknown key or invalid value: " + key);
        });
    if (!spec.isValid()) {
      throw new IllegalArgumentException("a value is out of range, or a variable is invalid");
    }
    return spec;
  }

  private boolean isValid() {
    return CHECKOUT_OPTIONS.containsAll(checkout) && retries >= 0 && retries <= MAX_RETRIES && timeoutSeconds > 0
        && Stream.concat(env.keySet().stream(), secrets.stream()).allMatch(VARIABLE_NAME.asMatchPredicate())
        && (files.inputs.isEmpty() || checkout.stream().allMatch(part -> part.startsWith(DECLINE)))
        && files.inputs.stream().allMatch(pattern -> PathPatterns.inputProblem(pattern).isEmpty())
        && Stream.of(files.artifacts, files.junit).flatMap(List::stream).allMatch(pattern -> PathPatterns.problem(pattern).isEmpty())
        && (image.isEmpty() || PINNED_IMAGE.matcher(image).matches())
        && services.size() <= Service.MAX_COUNT && services.stream().allMatch(Service::isValid)
        && services.stream().map(Service::name).distinct().count() == services.size()
        && env.values().stream().noneMatch(value -> value.contains("\0"));
  }

  private static List<String> strings(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  /** Returns the job's payload. Default values are omitted, so that a key added later leaves existing digests unchanged. */
  public ObjectNode toPayload() {
    ObjectNode payload = JsonNodeFactory.instance.objectNode();
    ObjectNode fields = payload.putObject(KEY).put("script", script).put("timeout_seconds", timeoutSeconds);
    new TreeMap<>(env).forEach((name, value) -> fields.withObjectProperty("env").put(name, value));
    secrets.forEach(name -> fields.withArrayProperty("secrets").add(name));
    if (network) {
      fields.put("network", true);
    }
    checkout.forEach(option -> fields.withArrayProperty("checkout").add(option));
    if (retries != 0) {
      fields.put("retries", retries);
    }
    files.inputs.forEach(pattern -> fields.withArrayProperty("inputs").add(pattern));
    files.artifacts.forEach(pattern -> fields.withArrayProperty("artifacts").add(pattern));
    files.junit.forEach(pattern -> fields.withArrayProperty("junit").add(pattern));
    files.receives.forEach(check -> fields.withArrayProperty("receives").add(check));
    if (!image.isEmpty()) {
      fields.put("image", image);
    }
    // An array, because neither the digest nor the database keeps the order of an object's keys.
    services.forEach(service -> fields.withArrayProperty("services").addObject().put("name", service.name).put("run", service.run)
        .put("ready", service.ready).put("timeout_seconds", service.timeoutSeconds));
    return payload;
  }
}
