package dev.agwp.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.checks.file.ChecksFile;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A repository named shop, and the checks that {@code agwp init} writes for it, as the gate reads them. */
abstract class TemplateFixture {
  final Path root;

  TemplateFixture(Path directory) throws IOException {
    Command.installed("git", "git");
    root = Files.createDirectory(directory.resolve("shop"));
    Command.run(root, List.of("git", "init", "-q")).orThrow();
  }

  ChecksTemplate template() {
    return ChecksTemplate.of(new Project(root));
  }

  ChecksFile file() {
    ChecksFile file = ChecksFile.parse(template().toYaml().getBytes(UTF_8), "checks.yaml");
    assertThat(file.warnings()).isEmpty();
    return file;
  }

  Map<String, RunSpec> checks() {
    Map<String, RunSpec> checks = new LinkedHashMap<>();
    file().checks().forEach(check -> checks.put(check.name(), RunSpec.of(check.payload())));
    return checks;
  }

  RunSpec check(String name) {
    return checks().get(name);
  }

  String script(String name) {
    return check(name).script().strip();
  }

  void write(String... pathsAndContents) throws IOException {
    for (int i = 0; i < pathsAndContents.length; i += 2) {
      Path file = root.resolve(pathsAndContents[i]);
      Files.createDirectories(file.getParent());
      Files.writeString(file, pathsAndContents[i + 1]);
    }
  }

  String git(String... arguments) {
    return Command.run(root, Stream.concat(Stream.of("git"), Stream.of(arguments)).toList()).orThrow();
  }
}
