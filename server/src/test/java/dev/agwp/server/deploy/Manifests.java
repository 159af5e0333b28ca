package dev.agwp.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The output of {@code helm template}, with the resources by "Kind/name". */
record Manifests(String text, Map<String, JsonNode> resources) {
  private static final YAMLMapper YAML = new YAMLMapper();

  /** Renders the release "agwp". The arguments are the chart and Helm's options. */
  static Manifests render(String... arguments) throws IOException {
    String text = Deploy.run("helm", Stream.concat(Stream.of("template", "agwp"), Stream.of(arguments)).toArray(String[]::new)).orThrow();
    Map<String, JsonNode> resources = new LinkedHashMap<>();
    for (JsonNode resource : YAML.readerFor(JsonNode.class).<JsonNode>readValues(text).readAll()) {
      String name = resource.path("kind").asText() + "/" + resource.at("/metadata/name").asText();
      assertThat(resources.put(name, resource)).as("duplicate of %s", name).isNull();
    }
    return new Manifests(text, resources);
  }

  static JsonNode yaml(String text) throws IOException {
    return YAML.readTree(text);
  }

  /** The part of a resource at a JSON pointer. Fails if the resource does not exist. */
  JsonNode at(String resource, String pointer) {
    assertThat(resources).containsKey(resource);
    return resources.get(resource).at(pointer);
  }

  JsonNode pod(String resource) {
    return at(resource, "/spec/template/spec");
  }

  void assertValid(Path directory) throws IOException {
    // The validator has no schemas for KEDA's resources.
    List<String> builtIn = Stream.of(text.split("(?m)^---\n")).filter(part -> !part.isBlank() && !part.contains("\napiVersion: keda.sh/")).toList();
    Path file = Files.writeString(directory.resolve("manifests.yaml"), String.join("---\n", builtIn));

    // An unknown kind or version is only a warning, so count the resources that passed.
    assertThat(Deploy.run("kubernetes-validate", "--strict", file.toString()).orThrow().lines()).isNotEmpty().hasSize(builtIn.size())
        .allMatch(line -> line.contains(" passed for "));
  }
}
