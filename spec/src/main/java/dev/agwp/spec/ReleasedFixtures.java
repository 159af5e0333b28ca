package dev.agwp.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The wire fixtures of the newest release. Tests expect an old client to reduce a newer fixture to its own release's, byte for byte. A field
 * therefore keeps its released value even if its maximum rises or its enum grows.
 */
final class ReleasedFixtures {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Optional<Path> release;

  private ReleasedFixtures(Optional<Path> release) {
    this.release = release;
  }

  static ReleasedFixtures newestIn(Path releases) throws IOException {
    try (Stream<Path> entries = Files.list(releases)) {
      return new ReleasedFixtures(entries.filter(Files::isDirectory).max(Comparator.comparing(path -> Version.parse(path.getFileName().toString()))));
    }
  }

  /** Gives each field of {@code fixture} the value that it has in the released file of that name, if any. */
  void restoreValues(String fileName, ObjectNode fixture) throws IOException {
    Optional<Path> file = release.map(folder -> folder.resolve("wire").resolve(fileName)).filter(Files::exists);
    if (file.isPresent()) {
      restore(fixture, JSON.readTree(file.get().toFile()));
    }
  }

  private static JsonNode restore(JsonNode value, JsonNode released) {
    if (value instanceof ObjectNode object) {
      object.properties().forEach(field -> field.setValue(restore(field.getValue(), released.path(field.getKey()))));
    } else if (value instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, restore(array.get(i), released.path(i)));
      }
    }
    return released.isValueNode() ? released : value;
  }
}
