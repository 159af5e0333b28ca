package dev.agwp.compat.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Runs OpenAPI Generator with its default options, without documentation and tests. The clients are cached in {@code target/generators}.
 *
 * @param name the generator, such as {@code java}
 * @param parts the kinds of file to generate, such as {@code models}
 */
record StockGenerator(String name, List<String> parts) {
  static String version() {
    return Objects.requireNonNull(System.getProperty("openapi-generator.version"), "Maven sets the property openapi-generator.version");
  }

  /** The directory of a document's client. */
  Path client(String document) {
    return Path.of("target/generators", version(), name, UUID.nameUUIDFromBytes((parts + document).getBytes(UTF_8)).toString()).toAbsolutePath();
  }

  /** Generates the missing clients in one process, because starting the generator takes longer than generating a client. */
  void generate(Collection<String> documents) throws IOException {
    List<String> missing = documents.stream().distinct().filter(document -> !Files.exists(client(document).resolve("generated"))).toList();
    if (missing.isEmpty()) {
      return;
    }
    Map<String, String> selection = new TreeMap<>(Map.of("apiDocs", "false", "apiTests", "false", "modelDocs", "false", "modelTests", "false"));
    parts.forEach(part -> selection.put(part, ""));
    List<String> command =
        new ArrayList<>(Command.java("-jar", "target/openapi-generator-cli-" + version() + ".jar", "batch", "--fail-fast", "--threads", "2"));
    for (String document : missing) {
      Path client = Files.createDirectories(client(document));
      Path input = Files.writeString(client.resolve("openapi.json"), document);
      Path configuration = client.resolve("generator.json");
      new JsonMapper().writeValue(configuration.toFile(),
          Map.of("generatorName", name, "inputSpec", input.toString(), "outputDir", client.toString(), "globalProperties", selection));
      command.add(configuration.toString());
    }
    Command.run(Path.of("."), command).orThrow();
    for (String document : missing) {
      Files.createFile(client(document).resolve("generated"));
    }
  }
}
