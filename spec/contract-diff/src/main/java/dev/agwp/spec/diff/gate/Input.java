package dev.agwp.spec.diff.gate;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.ContractDiff;
import dev.agwp.spec.diff.Policy;
import dev.agwp.spec.diff.report.Comparison;
import dev.agwp.spec.diff.report.Finding;
import dev.agwp.spec.diff.source.Background;
import dev.agwp.spec.diff.source.ChangeLines;
import dev.agwp.spec.diff.source.ChangeLines.Lines;
import dev.agwp.spec.diff.source.GitBatch;
import dev.agwp.spec.diff.source.Location;
import dev.agwp.spec.diff.source.SourceFiles;
import dev.agwp.spec.diff.swagger.SwaggerConversion;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A document as a command has read it. Each of its files is read once. */
final class Input {
  private final Origin origin;
  private final Map<String, String> texts = new ConcurrentHashMap<>();
  private final SourceFiles files;
  private final Contract contract;

  /** @throws IllegalArgumentException when it cannot be read or is neither OpenAPI 3 nor Swagger 2.0 */
  Input(Origin origin, InputStream standardInput, LeftOut without) {
    this(origin, origin.read(standardInput), without, path -> {});
  }

  /** @param onUnreadable receives the path of each referenced file that cannot be read, relative to the directory of the document */
  Input(Origin origin, String rootText, LeftOut without, Consumer<String> onUnreadable) {
    this.origin = origin;
    texts.put(origin.name(), rootText);
    try (GitBatch git = new GitBatch(origin.folder())) {
      files = new SourceFiles(path -> {
        try {
          return text(path, git);
        } catch (IllegalArgumentException unreadable) {
          onUnreadable.accept(path);
          throw unreadable;
        }
      });
      contract = origin.parseText(rootText, text -> openApi3(without));
    }
  }

  private Contract openApi3(LeftOut without) {
    Contract read = files.join(origin.fileName(), origin::named);
    boolean isSwagger = !read.document().has("openapi") && read.document().path("swagger").asText().equals("2.0");
    if (!isSwagger && !read.document().path("openapi").asText().matches("3\\.[012](\\..*)?")) {
      throw new IllegalArgumentException("not an OpenAPI document: expected openapi: 3.0.x, 3.1.x or 3.2.x, or swagger: 2.0");
    }
    if (read.document().path("paths").isValueNode()) {
      throw new IllegalArgumentException("paths has no value, so the file may be truncated; write paths: {} if there are no paths");
    }
    Contract converted = isSwagger ? SwaggerConversion.toOpenApi3(read) : read;
    without.removeFrom(converted);
    return converted;
  }

  /** A document with the same title and version, and no content. */
  Input emptied() {
    ObjectNode empty = JsonNodeFactory.instance.objectNode().put("openapi", "3.1.0");
    empty.putObject("info").put("title", title()).put("version", contract.version());
    empty.putObject("paths");
    return new Input(new Origin(origin.folder(), "-"), empty.toString(), LeftOut.of(Set.of()), path -> {});
  }

  private String title() {
    return contract.document().at("/info/title").asText("The contract");
  }

  Origin origin() {
    return origin;
  }

  /** Whether the document refers to a file, given by its path from the directory of the document. */
  boolean refersTo(String path) {
    return texts.containsKey(origin.sibling(path).name());
  }

  /** Compares the document with itself, which follows its references. Throws IllegalArgumentException if that fails. */
  void validate(Policy policy) {
    changesTo(this, policy);
  }

  Contract contract() {
    return contract;
  }

  /** @param path from the folder of the document; empty for the document itself */
  private String text(String path, GitBatch git) {
    Origin file = path.isEmpty() ? origin : origin.referred(path);
    return texts.computeIfAbsent(file.name(), name -> file.read(InputStream.nullInputStream(), git));
  }

  /** The files that two documents have both read: the parts of an old copy, or of standard input, are those of the working tree. */
  List<Origin> sharedWith(Input other) {
    Set<Path> ofOther = other.read().flatMap(Origin::realPath).collect(Collectors.toSet());
    return origin.isSameFile(other.origin) ? List.of() : read().filter(part -> part.realPath().anyMatch(ofOther::contains)).toList();
  }

  private Stream<Origin> read() {
    return texts.keySet().stream().sorted().map(name -> new Origin(origin.folder(), name));
  }

  Comparison comparedTo(Input newer, List<Finding> findings) {
    Map<String, List<String>> lines = new HashMap<>();
    return new Comparison(newer.title(), contract.version(), newer.contract.version(), findings,
        file -> lines.computeIfAbsent(file, name -> texts.getOrDefault(name, newer.texts.getOrDefault(name, "")).lines().toList()));
  }

  List<Change> changesTo(Input newer, Policy policy) {
    try {
      // For its larger stack.
      return Background.start(() -> ContractDiff.between(contract, newer.contract, policy)).get();
    } catch (StackOverflowError tooDeep) {
      throw new IllegalArgumentException("the documents are nested too deeply to compare", tooDeep);
    }
  }

  Function<Change, Lines> linesOfChangesTo(Input newer) {
    Supplier<ChangeLines> lines = Background.start(() -> new ChangeLines(files, newer.files));
    return change -> {
      Lines found = lines.get().of(change);
      return new Lines(origin.named(found.before()), newer.origin.named(found.after()));
    };
  }

  Function<String, Location> linesOfPlaces() {
    return ChangeLines.ofPlaces(files).andThen(origin::named);
  }
}
