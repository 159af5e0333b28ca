package dev.agwp.spec.diff.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.SplitDocument;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The files of a document, each parsed once for both what it says and on which lines. */
public final class SourceFiles {
  private final UnaryOperator<String> read;
  private final Map<String, ParsedFile> files = new HashMap<>();
  private boolean isJoined;
  private String name = "";

  /** @param read gives the text of a file by its path from the folder of the document, and of the document itself by an empty one */
  public SourceFiles(UnaryOperator<String> read) {
    this.read = read;
  }

  /** @throws IllegalArgumentException when the file is not one YAML or JSON object without duplicate keys */
  public ObjectNode tree(String path) {
    if (value(path) instanceof ObjectNode object) {
      return object;
    }
    throw new IllegalArgumentException("not a YAML object");
  }

  /**
   * Reads the document with all the files that it refers to. No file is read afterwards.
   *
   * @param name the file name by which other files refer back to the document
   */
  public Contract join(String name) {
    return join(name, at -> at.file().isEmpty() ? new Location(name, at.line()) : at);
  }

  /** As {@link #join(String)}, with a function that converts a location to the form that error messages show. */
  public Contract join(String name, UnaryOperator<Location> named) {
    ObjectNode document = tree("");
    Map<String, IdentityHashMap<JsonNode, Integer>> lines = new HashMap<>();
    SplitDocument.join(document, name, this::value, read, (path, referring) -> {
      int line = lines.computeIfAbsent(path, key -> files.get(key).referenceLines()).getOrDefault(referring, 1);
      return named.apply(new Location(path, line)).toString();
    });
    isJoined = true;
    this.name = name;
    return Contract.of(document);
  }

  boolean isJoined() {
    return isJoined;
  }

  private JsonNode value(String path) {
    return files.computeIfAbsent(path, this::parse).tree();
  }

  /** An empty node for a text file, and for a file that the document does not use. */
  SourceNode lines(String path) {
    if (!path.isEmpty() && path.equals(name)) {
      return lines("");
    }
    if (isJoined && !files.containsKey(path)) {
      return new SourceNode.Recorder(path).root();
    }
    return files.computeIfAbsent(path, this::parse).lines();
  }

  private ParsedFile parse(String path) {
    String text = read.apply(path);
    try {
      return path.isEmpty() ? ParsedFile.parse(path, text) : ParsedFile.parseCached(path, text);
    } catch (IllegalArgumentException malformed) {
      throw path.isEmpty() ? malformed : new IllegalArgumentException(path + ": " + malformed.getMessage(), malformed);
    }
  }
}
