package dev.agwp.spec.diff.source;

import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.source.PlaceFinder.Found;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Tells on which lines of two documents a change stands. */
public final class ChangeLines {
  private static final Pattern CAME_OR_WENT = Pattern.compile("operation-(added|removed|retired)|generated-method-renamed");

  private final PlaceFinder placesBefore;
  private final PlaceFinder placesAfter;
  private final KeywordFinder keywordsBefore;
  private final KeywordFinder keywordsAfter;
  private final ParentFinder parentsBefore;
  private final ParentFinder parentsAfter;

  public ChangeLines(SourceFiles before, SourceFiles after) {
    DocumentSource older = new DocumentSource(before);
    DocumentSource newer = new DocumentSource(after);
    placesBefore = new PlaceFinder(older, newer);
    placesAfter = new PlaceFinder(newer, older);
    keywordsBefore = new KeywordFinder(older, newer);
    keywordsAfter = new KeywordFinder(newer, older);
    parentsBefore = new ParentFinder(older, newer);
    parentsAfter = new ParentFinder(newer, older);
  }

  /**
   * Where to look. What is not there any more, or was not yet, has the line of what is nearest around it.
   *
   * @param before in the older document; its file is empty for the document itself
   * @param after in the newer one
   */
  public record Lines(Location before, Location after) {}

  /** Where places stand in a single document. */
  public static Function<String, Location> ofPlaces(SourceFiles document) {
    DocumentSource source = new DocumentSource(document);
    PlaceFinder places = new PlaceFinder(source, source);
    return place -> location(places.find(place, false).node());
  }

  public Lines of(Change change) {
    Found was = find(placesBefore, change, change.before());
    Found is = find(placesAfter, change, change.after());
    SourceNode before = keywordsBefore.find(was, change, change.before(), change.after());
    SourceNode after = keywordsAfter.find(is, change, change.after(), change.before());
    return new Lines(location(was.isThere() ? before : parentsBefore.find(before, is.node())),
        location(is.isThere() ? after : parentsAfter.find(after, was.node())));
  }

  /** An operation is found by its method and path. In the document that lacks it, its operationId shows where it moved. */
  private static Found find(PlaceFinder places, Change change, String text) {
    return CAME_OR_WENT.matcher(change.rule().id()).matches() ? places.operation(text.isEmpty() ? change.place() : text)
        : places.find(place(change, text), isOfSchema(change));
  }

  private static Location location(SourceNode node) {
    return new Location(node.file(), node.line());
  }

  private static boolean isOfSchema(Change change) {
    return change.rule().id().startsWith("schema-") && !change.rule().id().equals("schema-inlined");
  }

  /** What was renamed has a place of its own in each document. */
  private static String place(Change change, String text) {
    return switch (change.rule()) {
      case SCHEMA_RENAMED -> text;
      case SECURITY_SCHEME_RENAMED -> "securitySchemes." + text;
      default -> change.place();
    };
  }
}
