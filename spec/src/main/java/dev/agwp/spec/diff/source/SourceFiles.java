package dev.agwp.spec.diff.source;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Trees;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The files of a document, each parsed once for both what it says and on which lines. */
public final class SourceFiles {
  private final UnaryOperator<String> read;
  private final Map<String, Parsed> files = new HashMap<>();
  private final Set<String> textFiles = new HashSet<>();

  private record Parsed(ObjectNode tree, SourceNode lines) {}

  /** @param read gives the text of a file by its path from the folder of the document, and of the document itself by an empty one */
  public SourceFiles(UnaryOperator<String> read) {
    this.read = read;
  }

  /** @throws IllegalArgumentException when the file is not one YAML or JSON object without duplicate keys */
  public ObjectNode tree(String path) {
    return files.computeIfAbsent(path, this::parse).tree();
  }

  /** The content of a file that holds a description or a code sample. */
  public String text(String path) {
    textFiles.add(path);
    return read.apply(path);
  }

  SourceNode lines(String path) {
    if (textFiles.contains(path) && !files.containsKey(path)) {
      return new SourceNode.Recorder(path).root();
    }
    return files.computeIfAbsent(path, this::parse).lines();
  }

  private Parsed parse(String path) {
    SourceNode.Recorder lines = new SourceNode.Recorder(path);
    String text = read.apply(path);
    try {
      return new Parsed(Trees.object(text, lines), lines.root());
    } catch (IllegalArgumentException malformed) {
      throw path.isEmpty() ? malformed : new IllegalArgumentException("it refers to " + path + ", which is " + malformed.getMessage(), malformed);
    }
  }
}
