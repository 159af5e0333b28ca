package dev.agwp.spec.diff.gate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Trees;
import dev.agwp.spec.text.TextFiles;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A file that declares an OpenAPI or Swagger version, with the values that identify it after a move. */
record RootDocument(String path, String text, String title, String version) {
  private static final Pattern DECLARATION = Pattern.compile("(?m)(?:^|[{,]\\s*)[\"']?(?:openapi|swagger)[\"']?\\s*:\\s*[\"']?\\d");
  private static final Pattern YAML_OR_JSON = Pattern.compile("(?i).*\\.(?:ya?ml|json)");

  /** Empty for a fragment or any other file. A malformed document counts, so that its error is reported. */
  static Optional<RootDocument> of(String path, byte[] content) {
    String text = TextFiles.decodeLeniently(content);
    if (!text.contains("openapi") && !text.contains("swagger")) {
      return Optional.empty();
    }
    try {
      JsonNode root = Trees.value(text, Trees.Listener.NONE);
      return Stream.of("openapi", "swagger").anyMatch(key -> root.path(key).asText().matches("\\d.*"))
          ? Optional.of(new RootDocument(path, text, root.at("/info/title").asText(), root.at("/info/version").asText()))
          : Optional.empty();
    } catch (IllegalArgumentException malformed) {
      return isYamlOrJson(path) && isDeclaredIn(text) ? Optional.of(new RootDocument(path, text, "", "")) : Optional.empty();
    }
  }

  /** Whether the text, which may be malformed, declares an OpenAPI or Swagger version. */
  static boolean isDeclaredIn(String text) {
    return DECLARATION.matcher(text).find();
  }

  static boolean isYamlOrJson(String path) {
    return YAML_OR_JSON.matcher(path).matches();
  }
}
