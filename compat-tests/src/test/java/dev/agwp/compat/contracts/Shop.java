package dev.agwp.compat.contracts;

import dev.agwp.compat.Driver;
import dev.agwp.sdks.Toolchain;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The program in {@code contracts/LANGUAGE}, built with the types that the commands of contract-types.md generate. */
final class Shop {
  static final Path CONTRACT = Path.of("contracts/orders.yaml").toAbsolutePath();

  private static final Path PAGE = Path.of("../sdk-generated/contract-types.md");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```(\\w+)\n(.*?)```");
  private static final Map<String, Shop> BUILT = new ConcurrentHashMap<>();

  private final String language;
  private final Path source;
  private final Toolchain toolchain;

  Shop(String language) {
    this.language = language;
    source = CONTRACT.resolveSibling(language);
    toolchain = Toolchain.of(source.resolve("shop.properties"), Path.of("target/contracts", language).toAbsolutePath(),
        List.of("prepare", "build", "run"));
  }

  /** Builds the program on the first call. */
  static Shop built(String language) {
    return BUILT.computeIfAbsent(language, key -> new Shop(key).build());
  }

  /** Returns the code blocks of the language's section, other than its commands. */
  List<String> quotations() throws IOException {
    return codeBlocks().filter(block -> !block.group(1).equals("sh")).map(block -> block.group(2)).toList();
  }

  List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(source)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  /** Runs the program to its end, and returns its output. */
  String run(URI server, String... arguments) {
    return Command.run(command(server, arguments)).orThrow().strip();
  }

  Process startWorker(URI server) throws IOException {
    return command(server, "work").redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  private ProcessBuilder command(URI server, String... arguments) {
    List<String> command = new ArrayList<>(List.of("sh", "-c", "exec " + script("run") + " \"$@\"", "shop"));
    command.addAll(List.of(arguments));
    ProcessBuilder process = inProject(command);
    process.environment().put("AGWP_SERVER", server.toString());
    return process;
  }

  private Shop build() {
    Command.installed(toolchain.tool(), toolchain.tool());
    try {
      // The directory is kept between runs, with the installed generator.
      Files.createDirectories(toolchain.target());
      for (Path file : Stream.concat(files().stream(), Stream.of(CONTRACT)).toList()) {
        Files.copy(file, toolchain.target().resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
      String generate = codeBlocks().filter(block -> block.group(1).equals("sh")).findFirst().orElseThrow().group(2);
      Command.run(inProject(List.of("sh", "-exc", String.join("\n", script("prepare"), generate, script("build"))))).orThrow();
      return this;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private Stream<MatchResult> codeBlocks() throws IOException {
    String section = Pattern.compile("(?is)\n## " + language + "\n(.*?)\n## ").matcher(Files.readString(PAGE)).results().findFirst()
        .orElseThrow().group(1);
    return CODE_BLOCK.matcher(section).results();
  }

  private String script(String name) {
    return toolchain.properties().getProperty(name);
  }

  private ProcessBuilder inProject(List<String> command) {
    ProcessBuilder process = new ProcessBuilder(command).directory(toolchain.target().toFile());
    process.environment().put("SDK", Driver.toolchainOf(language).orElseThrow().target().toString());
    return process;
  }
}
