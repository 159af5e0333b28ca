package dev.agwp.spec.diff.source;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import dev.agwp.spec.Trees;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** A part of a document with the line on which it begins. Elements of a list are members by their number. */
final class SourceNode {
  private static final Pattern EXTENSION = Pattern.compile("\\.(?:ya?ml|json)$");

  private final SourceNode parent;
  private final String key;
  private final int line;
  private boolean isList;
  private String text;
  private Map<String, SourceNode> members = Map.of();

  private SourceNode(SourceNode parent, String key, int line, boolean isList) {
    this.parent = parent;
    this.key = key;
    this.line = line;
    this.isList = isList;
  }

  /** Notes the lines of a file while that is parsed. */
  static final class Recorder implements Trees.Listener {
    private final SourceNode root;
    private final Map<String, SourceNode> anchors = new HashMap<>();
    private SourceNode open;
    private int keyLine;

    Recorder(String file) {
      root = new SourceNode(null, file, 1, false);
    }

    /** The whole of the file, whose name is the key. */
    SourceNode root() {
      return root;
    }

    @Override
    public void at(JsonParser parser) throws IOException {
      JsonToken token = parser.currentToken();
      if (open == null) {
        open = root;
        root.isList = token == JsonToken.START_ARRAY;
      } else if (token == JsonToken.FIELD_NAME) {
        keyLine = parser.currentTokenLocation().getLineNr();
      } else if (token.isStructEnd()) {
        open = open.parent;
      } else {
        value(parser, token);
      }
    }

    private void value(JsonParser parser, JsonToken token) throws IOException {
      SourceNode child = open.isList
          ? open.add(String.valueOf(open.members.size()), parser.currentTokenLocation().getLineNr(), token)
          : open.add(parser.currentName(), keyLine, token);
      if (parser.getObjectId() != null) {
        anchors.put(parser.getObjectId().toString(), child);
      }
      if (token.isStructStart()) {
        open = child;
      } else if (parser instanceof YAMLParser yaml && yaml.isCurrentAlias()) {
        child.standsFor(anchors.get(parser.getText()));
      } else {
        child.text = parser.getText();
      }
    }
  }

  private SourceNode add(String name, int at, JsonToken token) {
    SourceNode child = new SourceNode(this, name, at, token == JsonToken.START_ARRAY);
    if (members.isEmpty()) {
      members = new LinkedHashMap<>();
    }
    members.put(name, child);
    return child;
  }

  /** YAML says something once and points to it; what it merges is as if written beside the others. */
  private void standsFor(SourceNode anchor) {
    if (anchor != null && key.equals("<<")) {
      anchor.members.forEach(parent.members::putIfAbsent);
    } else if (anchor != null) {
      text = anchor.text;
      members = anchor.members;
    }
  }

  /** Copies the root of a file. */
  SourceNode deepCopy() {
    return copyUnder(null, new HashMap<>());
  }

  /** @param copies keeps a node that YAML aliases share a single node */
  private SourceNode copyUnder(SourceNode newParent, Map<SourceNode, SourceNode> copies) {
    SourceNode copy = new SourceNode(newParent, key, line, isList);
    copies.put(this, copy);
    copy.text = text;
    if (!members.isEmpty()) {
      copy.members = new LinkedHashMap<>();
      members.forEach((name, member) -> copy.members.put(name, copies.containsKey(member) ? copies.get(member) : member.copyUnder(copy, copies)));
    }
    return copy;
  }

  /** Replaces the reference of this node by the content of its target. The members keep their own files and lines. */
  void inline(SourceNode target) {
    members = new LinkedHashMap<>(members);
    members.remove("$ref");
    target.members.forEach(members::putIfAbsent);
    isList = target.isList;
    text = target.text;
  }

  /** Makes a node reachable under another key, unless that key exists. */
  void alias(String name, SourceNode node) {
    if (node != null) {
      members = new LinkedHashMap<>(members);
      members.putIfAbsent(name, node);
    }
  }

  /** Adds a member with the content and location of a node, but with another key. */
  void addRenamed(String name, SourceNode node) {
    SourceNode renamed = new SourceNode(node, name, node.line, node.isList);
    renamed.members = node.members;
    alias(name, renamed);
  }

  /** The member of this name. If there is none, an empty one is added at the line of this node. */
  SourceNode getOrAdd(String name) {
    return members.containsKey(name) ? members.get(name) : add(name, line, JsonToken.START_OBJECT);
  }

  /** The text of a single value, else an empty string. */
  String text() {
    return text == null ? "" : text;
  }

  /** Counted from 1. */
  int line() {
    return line;
  }

  String file() {
    return parent == null ? key : parent.file();
  }

  /** Null at the root. */
  SourceNode parent() {
    return parent;
  }

  String key() {
    return key;
  }

  /** As a change calls what others refer to: by its key, or by its file when it is the whole of that. */
  String name() {
    return parent == null ? EXTENSION.matcher(key.substring(key.lastIndexOf('/') + 1)).replaceFirst("") : key;
  }

  boolean isList() {
    return isList;
  }

  Map<String, SourceNode> members() {
    return members;
  }

  /** Null when there is none. */
  SourceNode get(String name) {
    return members.get(name);
  }

  /** The text of a member that is a single value, else an empty one. */
  String text(String name) {
    SourceNode member = get(name);
    return member == null || member.text == null ? "" : member.text;
  }

  boolean saysTheSameAs(SourceNode other) {
    return Objects.equals(text, other.text) && members.size() == other.members.size() && members.entrySet().stream()
        .allMatch(member -> other.get(member.getKey()) != null && member.getValue().saysTheSameAs(other.get(member.getKey())));
  }

  /** Whether it says the same as a value of the comparison does. */
  boolean says(JsonNode value) {
    if (text != null) {
      return value.isValueNode() && text.equals(value.asText());
    }
    if (value.isValueNode() || value.size() != members.size()) {
      return false;
    }
    Iterator<JsonNode> elements = value.elements();
    return members.entrySet().stream()
        .allMatch(member -> isList ? member.getValue().says(elements.next()) : value.has(member.getKey())
            && member.getValue().says(value.get(member.getKey())));
  }

  /** Whether it says the same as the text of a change, in which spaces and breaks of lines are single spaces. */
  boolean says(String words) {
    return text != null && text.strip().replaceAll("\\s+", " ").equals(words);
  }
}
