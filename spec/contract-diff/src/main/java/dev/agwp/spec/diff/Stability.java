package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How much compatibility a document promises for an operation, from least to most. */
public enum Stability {
  DRAFT, ALPHA, BETA, STABLE;

  /** The extensions that are read unless a project names its own. */
  public static final List<String> EXTENSIONS = List.of("x-stability-level", "x-stability", "x-scalar-stability", "x-maturity", "x-lifecycle",
      "x-state", "x-status", "x-release-stage", "x-draft", "x-alpha", "x-experimental", "x-beta", "x-preview", "x-technical-preview");

  /** What surrounds the level in values such as "Public beta 2" and "Technical preview; added in 9.0". */
  private static final Pattern QUALIFIERS = Pattern.compile("^(?:x|public|private|technical|tech|developer)[ _-]|[;,(].*|[^a-z]", Pattern.DOTALL);

  /**
   * The level that the operation declares, or else its path item, or else the document's {@code info}.
   *
   * @param extensions the names of the extensions that declare a level
   */
  public static Stability of(Document document, Operation operation, List<String> extensions) {
    return declared(operation.node(), extensions).or(() -> declared(operation.item(), extensions)).orElseGet(() -> of(document, extensions));
  }

  /** The level that the document's {@code info} declares. */
  public static Stability of(Document document, List<String> extensions) {
    return declared(document.root().path("info"), extensions).orElse(STABLE);
  }

  /** If extensions disagree, the highest known level applies. An unknown value, or {@code false}, means stable only if there is no known one. */
  private static Optional<Stability> declared(JsonNode node, List<String> extensions) {
    List<String> present = extensions.stream().filter(node::has).toList();
    return present.isEmpty() ? Optional.empty()
        : Optional.of(present.stream().flatMap(name -> level(name, node.path(name).asText())).max(Comparator.naturalOrder()).orElse(STABLE));
  }

  /** The name of a flag such as {@code x-alpha: true} specifies the level; other flags mean beta. */
  private static Stream<Stability> level(String extension, String value) {
    return (value.equalsIgnoreCase("true") ? named(extension).or(() -> Optional.of(BETA)) : named(value)).stream();
  }

  private static Optional<Stability> named(String text) {
    return Optional.ofNullable(switch (QUALIFIERS.matcher(text.toLowerCase(Locale.ROOT)).replaceAll("")) {
      case "draft", "proposed", "planned", "development", "indevelopment", "wip" -> DRAFT;
      case "alpha", "experimental", "experiment", "unstable" -> ALPHA;
      case "beta", "preview", "prerelease", "earlyaccess" -> BETA;
      case "stable", "ga", "generallyavailable" -> STABLE;
      default -> null;
    });
  }

  /** Reports a change from this level to {@code now}. */
  void compare(Stability now, String place, Changes changes) {
    if (this != now) {
      changes.add(now.compareTo(this) < 0 ? Rule.STABILITY_LOWERED : Rule.STABILITY_RAISED, place, toString(), now.toString());
    }
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
