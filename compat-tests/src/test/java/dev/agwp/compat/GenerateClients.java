package dev.agwp.compat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes of the frozen contract of every release what each language's SDK is made of today: the same options and templates, unless its
 * folder here keeps those of the releases. Only what is missing, or was made of something else.
 */
public final class GenerateClients {
  private static final YAMLMapper YAML = new YAMLMapper();
  /** Each of them holds one contract in memory. */
  private static final int AT_ONCE = 2;

  private final Path module;
  private final Path generator;

  private GenerateClients(Path module, Path generator) {
    this.module = module;
    this.generator = generator;
  }

  /** @param args the folder of this module, and the jar of the generator */
  public static void main(String[] args) throws IOException {
    new GenerateClients(Path.of(args[0]), Path.of(args[1])).generate();
  }

  private void generate() throws IOException {
    Path configurations = module.resolve("target/generated-clients/configurations");
    Files.createDirectories(configurations);
    Map<Path, String> madeOf = new LinkedHashMap<>();
    List<String> batch = new ArrayList<>();
    for (WireFolder folder : WireFolder.all(module)) {
      Path own = module.resolve("wire").resolve(folder.language());
      Path sdk = Files.exists(own.resolve("generator.yaml")) ? own : module.resolveSibling("sdk-generated").resolve(folder.language());
      if (!Files.exists(sdk.resolve("generator.yaml")) || !folder.toolchain().isInstalled()) {
        continue;
      }
      for (String release : Releases.releasedIn(module.resolveSibling("spec"))) {
        Path output = folder.generated(release);
        Path digest = output.resolveSibling(release + ".made-of");
        String inputs = WireFolder.digest(inputs(sdk, release));
        if (!Files.exists(digest) || !Files.readString(digest).equals(inputs)) {
          WireFolder.clear(output);
          Path configuration = configurations.resolve(folder.language() + "-" + release + ".yaml");
          YAML.writeValue(configuration.toFile(), configuration(sdk, release, output));
          batch.add(configuration.toString());
          madeOf.put(digest, inputs);
        }
      }
    }
    run(batch);
    for (Map.Entry<Path, String> each : madeOf.entrySet()) {
      Files.writeString(each.getKey(), each.getValue());
    }
  }

  private Path contract(String release) {
    return module.resolveSibling("spec").resolve("released").resolve(release).resolve("openapi.yaml");
  }

  private Map<String, Path> inputs(Path sdk, String release) throws IOException {
    Map<String, Path> inputs = new TreeMap<>(Map.of(
        "contract", contract(release), "options", sdk.resolve("generator.yaml"), generator.getFileName().toString(), generator));
    try (Stream<Path> templates = Files.list(sdk.resolve("templates"))) {
      templates.forEach(template -> inputs.put("templates/" + template.getFileName(), template));
    }
    return inputs;
  }

  private ObjectNode configuration(Path sdk, String release, Path output) throws IOException {
    return ((ObjectNode) YAML.readTree(sdk.resolve("generator.yaml").toFile()))
        .put("inputSpec", contract(release).toString())
        .put("templateDir", sdk.resolve("templates").toString())
        .put("outputDir", output.toString());
  }

  /** All in one process: most of what the generator takes is its start. */
  private void run(List<String> batch) {
    if (batch.isEmpty()) {
      return;
    }
    List<String> command = new ArrayList<>(List.of(Command.ofJdk("java"), "-XX:TieredStopAtLevel=1",
        "-jar", generator.toString(), "batch", "--fail-fast", "--threads", String.valueOf(AT_ONCE)));
    command.addAll(batch);
    Finished ended = Maven.run(module, command);
    if (ended.status() != 0) {
      throw new IllegalStateException("the clients of the releases could not be generated:\n" + ended.output());
    }
  }
}
