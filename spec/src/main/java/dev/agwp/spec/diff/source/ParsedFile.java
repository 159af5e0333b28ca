package dev.agwp.spec.diff.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Trees;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/** The content of a YAML or JSON file, and the line of each of its nodes. */
record ParsedFile(JsonNode tree, SourceNode lines) {
  /** By text, then by path. An entry lives as long as the document that first read the text. */
  private static final Map<String, Map<String, ParsedFile>> CACHE = Collections.synchronizedMap(new WeakHashMap<>());

  static ParsedFile parse(String path, String text) {
    SourceNode.Recorder lines = new SourceNode.Recorder(path);
    return new ParsedFile(Trees.value(text, lines), lines.root());
  }

  /** Returns a private copy. Parsing is most of a run, and nearly all files of a split document are the same in both versions. */
  static ParsedFile parseCached(String path, String text) {
    ParsedFile shared = CACHE.computeIfAbsent(text, key -> new ConcurrentHashMap<>(1)).computeIfAbsent(path, key -> parse(path, text));
    return new ParsedFile(shared.tree.deepCopy(), shared.lines.deepCopy());
  }
}
