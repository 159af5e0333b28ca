package dev.agwp.spec.diff.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Trees;
import java.util.Collections;
import java.util.IdentityHashMap;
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

  /** Returns the line of each {@code $ref}, by the object that has it. */
  IdentityHashMap<JsonNode, Integer> referenceLines() {
    IdentityHashMap<JsonNode, Integer> found = new IdentityHashMap<>();
    addReferenceLines(tree, lines, found);
    return found;
  }

  private static void addReferenceLines(JsonNode node, SourceNode source, IdentityHashMap<JsonNode, Integer> found) {
    if (node.has("$ref")) {
      found.put(node, memberOrSelf(source, "$ref").line());
    }
    node.forEachEntry((key, member) -> addReferenceLines(member, memberOrSelf(source, key), found));
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      addReferenceLines(node.get(i), memberOrSelf(source, String.valueOf(i)), found);
    }
  }

  /** Members that YAML merges from a list of aliases have no line of their own. */
  private static SourceNode memberOrSelf(SourceNode source, String key) {
    return source.members().getOrDefault(key, source);
  }
}
