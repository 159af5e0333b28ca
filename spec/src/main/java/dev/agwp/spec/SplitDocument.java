package dev.agwp.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Puts together a document that is split over files: each other file stands under a key of its own, and references lead there. */
public final class SplitDocument {
  /** How a reference to something of another file begins. */
  public static final String FILES = "#/x-files/";
  /** The sections of a document that have its calls. */
  public static final List<String> CALLS = List.of("paths", "webhooks", "x-webhooks");

  private static final String KEY = "x-files";

  private final ObjectNode document;
  private final Function<String, ObjectNode> read;
  private final TextReferences texts;
  private final Set<String> joined = new HashSet<>();

  private SplitDocument(ObjectNode document, Function<String, ObjectNode> read, UnaryOperator<String> readText) {
    this.document = document;
    this.read = read;
    this.texts = new TextReferences(read, readText);
  }

  /** @param read gives a file by its path from the folder of the document */
  static void join(ObjectNode document, Function<String, ObjectNode> read, UnaryOperator<String> readText) {
    SplitDocument split = new SplitDocument(document, read, readText);
    split.texts.inline(document, "");
    split.rewrite(document, "");
    CALLS.forEach(split::bringIn);
  }

  /** What is elsewhere on the network may be another tomorrow, and is never read. */
  public static boolean isUrl(String reference) {
    return reference.matches("[a-z]+:.*");
  }

  /** The file that a reference names, from the folder of the document. */
  public static String file(String named, String from) {
    return named.isEmpty() ? from : Path.of("./" + from).resolveSibling(decoded(named)).normalize().toString();
  }

  /** A part of a reference without its escapes. A per cent sign that begins none stands for itself. */
  public static String decoded(String text) {
    return URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** OpenAPI allows no reference in place of all paths, but bundlers take one. */
  private void bringIn(String section) {
    String reference = document.path(section).path("$ref").asText();
    if (reference.startsWith(FILES) && document.at(decoded(reference.substring(1))) instanceof ObjectNode referred) {
      document.withObject("/" + section).remove("$ref");
      referred.forEachEntry(document.withObject("/" + section)::putIfAbsent);
    }
  }

  private void rewrite(JsonNode node, String file) {
    if (node.path("$ref") instanceof TextNode reference && node instanceof ObjectNode referring) {
      referring.put("$ref", rewritten(reference.asText(), file));
    }
    // The document gains the other files meanwhile.
    Iterable<JsonNode> parts = node == document ? node.valueStream().filter(part -> part != document.get(KEY)).toList() : node;
    for (JsonNode part : parts) {
      rewrite(part, file);
    }
  }

  private String rewritten(String reference, String file) {
    int end = reference.contains("#") ? reference.indexOf('#') : reference.length();
    String pointer = reference.substring(Math.min(end + 1, reference.length()));
    if (isUrl(reference)) {
      return reference;
    }
    String target = file(reference.substring(0, end), file);
    if (target.isEmpty()) {
      return "#" + pointer;
    }
    // Not by what stands under the key: the document may have brought that itself.
    if (joined.add(target)) {
      if (document.has(KEY) && !document.get(KEY).isObject()) {
        throw new IllegalArgumentException("a document that refers to other files cannot have an " + KEY + " of its own; rename that");
      }
      ObjectNode content = read.apply(target);
      document.withObject("/" + KEY).set(target, content);
      texts.inline(content, target);
      rewrite(content, target);
    }
    return FILES + target.replace("~", "~0").replace("/", "~1").replace("%", "%25") + pointer;
  }
}
