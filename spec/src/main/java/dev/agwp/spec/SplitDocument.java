package dev.agwp.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.agwp.spec.ReferenceResolver.Target;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Joins a document that is split over files. Each other file is stored under {@code x-files}, and references to components are redirected there. A
 * reference at a position where OpenAPI allows none is replaced by its target, as bundlers do.
 */
public final class SplitDocument {
  /** How a reference to something of another file begins. */
  public static final String FILES = "#/x-files/";
  /** The sections of a document that have its calls. */
  public static final List<String> CALLS = List.of("paths", "webhooks", "x-webhooks");

  private static final String KEY = "x-files";
  private static final String REF = "$ref";
  /** Like YAML aliases, nested inlining can grow exponentially. */
  private static final int MAX_INLINED_NODES = 2_000_000;
  private static final Pattern URL = Pattern.compile("[a-z]+:.*");
  private static final Pattern NAMED_COMPONENT = Pattern.compile("/(components/(?!mediaTypes/)[^/]+|definitions)/[^/]+");
  private static final Pattern MAPPED_REFERENCE = Pattern.compile(".*[/#].*|.*\\.(ya?ml|json)");

  private final ObjectNode document;
  private final ReferenceResolver resolver;
  private final BiFunction<String, JsonNode, String> locations;
  private final Deque<Runnable> pending = new ArrayDeque<>();
  private final Map<ReferencePosition, Set<JsonNode>> queued = new EnumMap<>(ReferencePosition.class);
  private final Set<JsonNode> beingInlined = identitySet();
  // Edits are deferred, so that every reference is resolved against the files as they were written.
  private final List<Runnable> inlinings = new ArrayList<>();
  private final List<Runnable> redirects = new ArrayList<>();
  private int inlinedNodes;

  private SplitDocument(ObjectNode document, ReferenceResolver resolver, BiFunction<String, JsonNode, String> locations) {
    this.document = document;
    this.resolver = resolver;
    this.locations = locations;
  }

  /**
   * Changes the document in place.
   *
   * @param name the file name by which other files refer back to the document; empty if it has none
   * @param read returns a file by its path from the directory of the document
   */
  public static void join(ObjectNode document, String name, Function<String, ? extends JsonNode> read, UnaryOperator<String> readText) {
    join(document, name, read, readText, (file, referring) -> file.isEmpty() ? "the root file" : file);
  }

  /**
   * Changes the document in place, and locates the references that cannot be followed.
   *
   * @param locations returns the location for error messages, given the path of a file and an object of that file that has a {@code $ref}
   */
  public static void join(ObjectNode document, String name, Function<String, ? extends JsonNode> read, UnaryOperator<String> readText,
      BiFunction<String, JsonNode, String> locations) {
    new SplitDocument(document, new ReferenceResolver(document, name, read, readText), locations).join();
  }

  /** What is elsewhere on the network may be another tomorrow, and is never read. */
  public static boolean isUrl(String reference) {
    return reference.contains(":") && URL.matcher(reference).matches();
  }

  /** The file that a reference names, from the folder of the document. */
  public static String file(String named, String from) {
    return named.isEmpty() ? from : Path.of("./" + from).resolveSibling(decoded(named)).normalize().toString();
  }

  /** A part of a reference without its escapes. A per cent sign that begins none stands for itself. */
  public static String decoded(String text) {
    return text.contains("%") ? URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8) : text;
  }

  private void join() {
    visit(document, "", ReferencePosition.EMBEDDED, value -> {});
    while (!pending.isEmpty()) {
      pending.remove().run();
    }
    inlinings.forEach(Runnable::run);
    if (!resolver.files().isEmpty()) {
      if (document.has(KEY) && !document.get(KEY).isObject()) {
        throw new IllegalArgumentException("a document that refers to other files cannot have an " + KEY + " key of its own; rename the key");
      }
      document.putObject(KEY).setAll(resolver.files());
    }
    redirects.forEach(Runnable::run);
  }

  /** @param replace puts another value in the place of the node */
  private void visit(JsonNode node, String file, ReferencePosition position, Consumer<JsonNode> replace) {
    if (!beingInlined.isEmpty() && (inlinedNodes += node.size()) > MAX_INLINED_NODES) {
      throw new IllegalArgumentException("the references expand to more than " + MAX_INLINED_NODES + " values; refer to whole schemas instead");
    }
    if (node instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> member : object.properties()) {
        if (!member.getKey().equals(REF) || !member.getValue().isTextual()) {
          visit(member.getValue(), file, position.member(member.getKey()), member::setValue);
        }
      }
      if (object.path(REF).isTextual() && !resolver.isRemote(object.get(REF).asText())) {
        reference(object, file, position, replace);
      }
    } else if (node instanceof ArrayNode list) {
      for (int i = 0; i < list.size(); i++) {
        int index = i;
        visit(list.get(i), file, position.element(), value -> list.set(index, value));
      }
    } else if (position == ReferencePosition.MAPPING_TARGET) {
      mapping(node.asText(), file, replace);
    }
  }

  private void reference(ObjectNode node, String file, ReferencePosition position, Consumer<JsonNode> replace) {
    Target written;
    Target target;
    try {
      written = resolver.locate(node.get(REF).asText(), file, position);
      target = resolver.resolve(written);
    } catch (IllegalArgumentException unreadable) {
      if (position == ReferencePosition.EXAMPLE) {
        return;
      }
      throw new ReferenceException(locations.apply(file, node), node.get(REF).asText(), "cannot be resolved: " + unreadable.getMessage());
    }
    if (position == ReferencePosition.OTHER && target.node().isMissingNode() && !target.file().isEmpty()) {
      throw new ReferenceException(locations.apply(file, node), node.get(REF).asText(), "points to a target that does not exist");
    }
    if (target.node().isMissingNode()) {
      DanglingReference.mark(node, locations.apply(file, node));
    }
    if (position == ReferencePosition.COMPONENT || position.inlinesObjects()) {
      requireStructure(target, position);
    }
    if (isInlined(target, position)) {
      inline(node, target, position, replace);
      return;
    }
    enqueue(target, position.inlinesObjects() ? ReferencePosition.COMPONENT : position);
    redirects.add(() -> {
      if (node.has(REF)) {
        DanglingReference.redirect(node, redirected(written, target));
      }
    });
  }

  /** A truncated or mistaken file must not pass for a schema without constraints or for an empty list. */
  private static void requireStructure(Target target, ReferencePosition position) {
    JsonNode value = target.node();
    if (target.pointer().isEmpty() && !value.isObject() && !(position == ReferencePosition.COMPONENT ? value.isBoolean() : value.isArray())) {
      throw new IllegalArgumentException("it refers to " + target.file() + ", which is not a YAML object");
    }
  }

  private static boolean isInlined(Target target, ReferencePosition position) {
    if (target.node().isMissingNode() || position == ReferencePosition.COMPONENT) {
      return false;
    }
    // A named component in place of a map is a common mistake, and its keywords are not the entries of that map.
    boolean isNamedComponent = target.file().isEmpty() && NAMED_COMPONENT.matcher(target.pointer()).matches();
    return !target.node().isObject() || (position.inlinesObjects() && !isNamedComponent);
  }

  private void inline(ObjectNode node, Target target, ReferencePosition position, Consumer<JsonNode> replace) {
    JsonNode value = target.node();
    if (beingInlined.add(value)) {
      visit(value, target.file(), position, replace);
      beingInlined.remove(value);
      inlinings.add(value.isObject() ? () -> merge(value, node) : () -> replace.accept(value));
    } else if (position == ReferencePosition.COMPONENTS && value.isObject() && !value.has(REF)) {
      // A recursive map cannot contain itself, but it can refer to each of its entries.
      ObjectNode entries = node.objectNode();
      value.fieldNames().forEachRemaining(key -> entries.putObject(key).put(REF, target.member(key).reference()));
      inlinings.add(() -> merge(entries, node));
    } else if (position != ReferencePosition.EXAMPLE && position != ReferencePosition.TEXT) {
      throw new IllegalArgumentException("the reference " + node.get(REF).asText() + " is circular; only schemas can be recursive");
    }
  }

  /** Members beside the reference override those of its target. */
  private static void merge(JsonNode target, ObjectNode referring) {
    referring.remove(REF);
    target.forEachEntry(referring::putIfAbsent);
  }

  private void mapping(String value, String file, Consumer<JsonNode> replace) {
    if (!MAPPED_REFERENCE.matcher(value).matches() || resolver.isRemote(value)) {
      return;
    }
    try {
      Target written = resolver.locate(value, file, ReferencePosition.COMPONENT);
      Target target = resolver.resolve(written);
      if (target.node().isObject()) {
        enqueue(target, ReferencePosition.COMPONENT);
        inlinings.add(() -> replace.accept(TextNode.valueOf(written.file().isEmpty() ? written.reference() : target.reference())));
      }
    } catch (IllegalArgumentException unreadable) {
      // Bundlers leave stale file names in mappings. Such a value is compared as a string.
    }
  }

  private void enqueue(Target target, ReferencePosition position) {
    if (queued.computeIfAbsent(position, key -> identitySet()).add(target.node())) {
      pending.add(() -> visit(target.node(), target.file(), position, value -> {}));
    }
  }

  /** Prefers the reference as it was written, which inlining may have made valid. */
  private String redirected(Target written, Target target) {
    boolean isIndirect = written.node().isMissingNode() && !target.node().isMissingNode();
    boolean isValid = !isIndirect || written.pointer().startsWith("/") && !document.at(decoded(written.reference().substring(1))).isMissingNode();
    return (isValid ? written : target).reference();
  }

  private static Set<JsonNode> identitySet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }
}
