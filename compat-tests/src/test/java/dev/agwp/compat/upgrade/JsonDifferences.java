package dev.agwp.compat.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares a current response with a recorded one. A later release may add fields, but not to a user's own JSON. */
final class JsonDifferences {
  /** The server computes these from the time of the request. */
  private static final Set<String> CLOCK_DEPENDENT = Set.of("oldest_claimable_age_seconds", "oldest_ready_age_seconds");
  private static final Set<String> USER_JSON = Set.of("payload", "result", "value");

  private JsonDifferences() {}

  static Stream<String> between(String path, JsonNode recorded, JsonNode actual) {
    if (recorded.isObject() && actual.isObject()) {
      return recorded.propertyStream().filter(field -> !CLOCK_DEPENDENT.contains(field.getKey())).flatMap(field -> {
        String name = field.getKey();
        return USER_JSON.contains(name) ? unlessEqual(path + " " + name, field.getValue(), actual.path(name))
            : between(path + " " + name, field.getValue(), actual.path(name));
      });
    }
    if (recorded.isArray() && actual.isArray() && recorded.size() == actual.size()) {
      return IntStream.range(0, recorded.size()).boxed().flatMap(i -> between(path + "[" + i + "]", recorded.get(i), actual.get(i)));
    }
    return unlessEqual(path, recorded, actual);
  }

  private static Stream<String> unlessEqual(String path, JsonNode recorded, JsonNode actual) {
    return recorded.equals(actual) ? Stream.empty() : Stream.of(path + ": recorded " + recorded + ", but got " + actual);
  }
}
