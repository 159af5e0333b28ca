package dev.agwp.spec.diff;

import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.source.SourceFiles;
import dev.agwp.spec.diff.swagger.SwaggerConversion;
import dev.agwp.testing.Command;
import dev.agwp.testing.Tool;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openapitools.openapidiff.core.OpenApiCompare;

/** The tools that are measured side by side, each with its default rules. */
enum DiffTool {
  CONTRACT_DIFF, CONTRACT_DIFF_JAR, OASDIFF, OPENAPI_DIFF, REDOCLY;

  static DiffTool named(String name) {
    return Stream.of(values()).filter(tool -> tool.name().replace('_', '-').equalsIgnoreCase(name)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException(name + " is none of contract-diff, contract-diff-jar, oasdiff, openapi-diff, redocly"));
  }

  /** Those in Java answer in this JVM. @throws IllegalArgumentException when the tool refuses the documents */
  boolean seesABreak(Path before, Path after) {
    return switch (this) {
      case CONTRACT_DIFF -> ContractDiff.between(contract(before), contract(after)).stream().anyMatch(change -> change.rule().isBreaking());
      // It refuses a document by an exception of any type.
      case OPENAPI_DIFF -> CompletableFuture.supplyAsync(() -> OpenApiCompare.fromFiles(before.toFile(), after.toFile()).isIncompatible())
          .thenApply(Optional::of).exceptionally(refused -> Optional.empty()).join()
          .orElseThrow(() -> new IllegalArgumentException("openapi-diff refuses " + before + " or " + after));
      case REDOCLY -> Pattern.compile("\"major\": *[1-9]").matcher(run(before, after).output()).find();
      default -> run(before, after).status() == 1;
    };
  }

  private static Contract contract(Path file) {
    Contract read = new SourceFiles(path -> Measure.text(path.isEmpty() ? file : file.resolveSibling(path))).join(file.getFileName().toString());
    return read.document().has("swagger") ? SwaggerConversion.toOpenApi3(read) : read;
  }

  /** As a process of its own. */
  Command.Finished run(Path before, Path after) {
    List<String> program = switch (this) {
      case CONTRACT_DIFF -> List.of("./contract-diff.sh");
      case CONTRACT_DIFF_JAR -> List.of("java", "-jar", "target/contract-diff.jar");
      case OASDIFF -> List.of("oasdiff", "breaking", "--fail-on", "WARN", "--allow-external-refs=false");
      case OPENAPI_DIFF -> Command.java("-cp", System.getProperty("java.class.path"), DiffTool.class.getName());
      case REDOCLY -> List.of(Tool.ofNode("redocly").toString(), "diff", "--format", "json");
    };
    ProcessBuilder command = new ProcessBuilder(Stream.concat(program.stream(), Stream.of(before.toString(), after.toString())).toList());
    command.environment()
        .putAll(Map.of("CONTRACT_DIFF_JAR", "target/contract-diff.jar", "REDOCLY_TELEMETRY", "off", "REDOCLY_SUPPRESS_UPDATE_NOTICE", "true"));
    Command.Finished finished = Command.run(command);
    if (finished.status() > (this == OPENAPI_DIFF ? 0 : 1) || this == REDOCLY && !finished.output().contains("\"summary\"")) {
      throw new IllegalArgumentException(finished.output());
    }
    return finished;
  }

  /** The library openapi-diff as a process. */
  public static void main(String[] args) {
    System.out.println(OPENAPI_DIFF.seesABreak(Path.of(args[0]), Path.of(args[1])));
  }
}
