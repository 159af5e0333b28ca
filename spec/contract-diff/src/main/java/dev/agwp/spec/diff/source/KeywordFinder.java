package dev.agwp.spec.diff.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.agwp.spec.Trees;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.Stability;
import dev.agwp.spec.diff.source.PlaceFinder.Found;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds, at the place of a change, the keyword or the value that its rule is about. */
final class KeywordFinder {
  private static final Pattern REQUIREMENT = Pattern.compile("-property-(required|optional)$");
  private static final Pattern LIMIT = Pattern.compile("(m(?:in|ax)imum|\\w+) .*");

  /**
   * Which keywords rules are about.
   *
   * @param rules what the name of a rule contains; the first line that fits counts
   */
  private record Line(Pattern rules, List<String> keywords) {
    static Line of(String rules, String... keywords) {
      return new Line(Pattern.compile(rules), List.of(keywords));
    }
  }

  private static final List<Line> LINES = List.of(
      Line.of("^operation-id-", "operationId"),
      Line.of("^operation-tag-", "tags"),
      Line.of("^enum-value-deprecated$", "x-deprecated-enum-values"),
      Line.of("pattern-", "pattern"),
      Line.of("-deprecated$|^deprecation-taken-back$", "deprecated"),
      Line.of("^deprecation-", "x-deprecated-since"),
      Line.of("^sunset-", "x-sunset", "x-deprecated-since"),
      Line.of("^since-", "x-since"),
      new Line(Pattern.compile("^stability-"), Stability.EXTENSIONS),
      Line.of("^generated-signature-", "parameters", "requestBody", "responses"),
      Line.of("^generated-type-", "type", "format", "$ref", "items", "enum", "uniqueItems"),
      Line.of("^generated-member-", "enum", "properties", "oneOf", "anyOf"),
      Line.of("^security-(tightened|loosened|harmless)$", "security"),
      Line.of("^scopes-", "x-scopes"),
      Line.of("^error-code-", "x-error-codes"),
      Line.of("^parameter-order-", "parameters"),
      Line.of("^parameter-style-", "style", "explode", "allowReserved"),
      Line.of("^path-parameter-renamed$", "name"),
      Line.of("^parameter-(required|optional)$|^request-body-(required|optional)$", "required"),
      Line.of("media-type-", "content"),
      Line.of("^response-header-(required|optional)$", "required"),
      Line.of("-header-", "headers"),
      Line.of("^field-number-", "x-protobuf-index"),
      Line.of("^field-type-", "x-protobuf-data-type", "type", "format", "$ref", "allOf"),
      Line.of("^reserved-number-", "x-protobuf-reserved"),
      Line.of("^protobuf-name-", "x-protobuf-enum-name"),
      Line.of("^protobuf-message-", "x-json-only"),
      Line.of("^schema-inlined$", "allOf", "$ref", "type"),
      Line.of("-enum-|-known-value-", "enum", "x-extensible-enum", "const"),
      Line.of("-null-", "nullable", "type"),
      Line.of("-type-", "type"),
      Line.of("-format-", "format"),
      Line.of("-closed$|-opened$", "additionalProperties"),
      Line.of("-read-only$", "readOnly"),
      Line.of("-write-only$", "writeOnly"),
      Line.of("^default-", "x-server-default", "default"),
      Line.of("^description-", "description", "x-deprecation-page", "format"));

  private final DocumentSource document;
  private final DocumentSource other;

  KeywordFinder(DocumentSource document, DocumentSource other) {
    this.document = document;
    this.other = other;
  }

  /**
   * The place itself where the keyword is not said.
   *
   * @param text what the change tells of this document
   * @param otherText what it tells of the other one
   */
  SourceNode find(Found found, Change change, String text, String otherText) {
    SourceNode place = found.node();
    if (REQUIREMENT.matcher(change.rule().id()).find()) {
      String name = change.place().substring(change.place().lastIndexOf('.') + 1);
      return requirement(found.isThere() ? place.parent().parent() : place, name).orElse(place);
    }
    if (!found.isThere() || other.counterpart(place) == null) {
      return place;
    }
    List<SourceNode> said = new ArrayList<>();
    List<SourceNode> around = document.around(place);
    for (String keyword : keywords(change)) {
      around.stream().map(layer -> layer.get(keyword)).filter(Objects::nonNull).forEach(said::add);
      if (said.isEmpty() && keyword.equals("security") && document.root().get(keyword) != null) {
        said.add(document.root().get(keyword));
      }
    }
    // More than one may say it, as a schema and what refers to it: the one that is not as it was is meant.
    return said.stream().min(Comparator.comparing((SourceNode each) -> !isChanged(each)).thenComparing(each -> part(each, text, otherText) == each))
        .map(each -> part(each, text, otherText)).orElseGet(() -> firstChange(part(place, text, otherText)));
  }

  private SourceNode firstChange(SourceNode node) {
    return node.members().values().stream().filter(this::isChanged).findFirst().map(this::firstChange).orElse(node);
  }

  private boolean isChanged(SourceNode node) {
    SourceNode counterpart = other.counterpart(node);
    return counterpart == null || !counterpart.saysTheSameAs(node);
  }

  private static List<String> keywords(Change change) {
    if (change.rule().id().contains("-limit-") || change.rule() == Rule.KEYWORD_WITHOUT_EFFECT) {
      return Stream.of(change.before(), change.after()).map(LIMIT::matcher).filter(limit -> limit.matches()).map(limit -> limit.group(1))
          .flatMap(limit -> Stream.of(limit, "exclusive" + limit.substring(0, 1).toUpperCase(Locale.ROOT) + limit.substring(1))).toList();
    }
    return LINES.stream().filter(line -> line.rules().matcher(change.rule().id()).find()).findFirst().map(Line::keywords).orElse(List.of());
  }

  /** A property is required by a list beside the others, in any part of its schema. */
  private Optional<SourceNode> requirement(SourceNode schema, String name) {
    return document.layers(schema).stream().flatMap(layer -> DocumentSource.members(layer.get("required")).stream())
        .filter(each -> each.says(name)).findFirst();
  }

  /** The element or the member of which a text speaks, by its name, its value or its URL; all when it speaks of all. */
  private static SourceNode part(SourceNode all, String text, String otherText) {
    JsonNode told = json(text);
    List<JsonNode> parts = new ArrayList<>(List.of(told));
    if (told.isArray()) {
      told.forEach(parts::add);
      json(otherText).forEach(parts::remove);
    }
    if (text.isEmpty() || all.says(text)) {
      return all;
    }
    return all.members().values().stream()
        .filter(each -> !all.isList() && each.key().equals(text) || each.says(text) || parts.stream().anyMatch(each::says))
        .findFirst().orElseGet(() -> all.members().values().stream().map(each -> each.get("url")).filter(url -> url != null && url.says(text))
            .findFirst().orElse(all));
  }

  /** Texts of changes are values: words as they are, all else in JSON. */
  private static JsonNode json(String text) {
    if (!text.startsWith("[") && !text.startsWith("{")) {
      return TextNode.valueOf(text);
    }
    try {
      return Trees.json(text);
    } catch (IOException words) {
      return TextNode.valueOf(text);
    }
  }
}
