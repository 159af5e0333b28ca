package dev.agwp.checks.file;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.checks.run.RunSpec.Service;
import dev.agwp.spec.text.Suggestions;
import dev.agwp.spec.text.YamlDocument;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the {@code services} of a {@code run} check. */
final class ServiceKeys {
  static final List<String> KEYS = List.of("run", "ready", "timeout_seconds");
  static final int DEFAULT_TIMEOUT_SECONDS = 60;

  private static final String EXAMPLE = "{run: redis-server, ready: redis-cli ping}";

  private final CheckEntry entry;
  private final YamlDocument document;
  private final Scalars scalars;

  ServiceKeys(CheckEntry entry) {
    this.entry = entry;
    this.document = entry.document();
    this.scalars = new Scalars(document);
  }

  /** Returns the services in the order of the file. */
  List<Service> services() {
    JsonNode services = entry.value("services");
    if (!services.isMissingNode() && !services.isObject()) {
      throw entry.error("services", "must be a mapping of names to services, such as {cache: " + EXAMPLE + "}");
    }
    if (services.size() > Service.MAX_COUNT) {
      throw entry.error("services", "has more than " + Service.MAX_COUNT + " services");
    }
    return names().map(this::service).toList();
  }

  /** Returns where the scripts of the services are. */
  Stream<JsonPointer> scripts() {
    return names().map(entry.pointer("services")::appendProperty).flatMap(service -> Stream.of("run", "ready").map(service::appendProperty));
  }

  private Stream<String> names() {
    return entry.value("services").propertyStream().map(Map.Entry::getKey);
  }

  private Service service(String name) {
    JsonPointer pointer = entry.pointer("services").appendProperty(name);
    JsonNode fields = document.root().at(pointer);
    String label = "service " + name + " of check " + entry.name();
    if (!Service.NAME.matcher(name).matches()) {
      throw document.error(pointer,
          "the service name \"" + name + "\" must be 1 to 32 characters of A-Z a-z 0-9 _ -, starting with a letter or digit");
    }
    fields.propertyStream().map(Map.Entry::getKey).filter(key -> !KEYS.contains(key)).findFirst().ifPresent(key -> {
      throw document.error(pointer.appendProperty(key), "unknown key " + key + " in " + label + "; " + (key.matches("image|ports|env")
          ? "a service is a command in the check's own sandbox, with the check's env, such as " + EXAMPLE
          : "did you mean " + Suggestions.nearest(key, KEYS) + "?"));
    });
    if (!fields.has("run") || !fields.has("ready")) {
      throw document.error(pointer, label + " needs both run and ready, such as " + EXAMPLE);
    }
    return new Service(name, scalars.script(pointer.appendProperty("run"), "run of " + label, "redis-server"),
        scalars.script(pointer.appendProperty("ready"), "ready of " + label, "redis-cli ping"),
        scalars.integer(pointer.appendProperty("timeout_seconds"), "timeout_seconds of " + label, DEFAULT_TIMEOUT_SECONDS, 1,
            Service.MAX_TIMEOUT_SECONDS));
  }
}
