package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Alike;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.JsonValues;
import dev.agwp.spec.diff.document.Reference;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares schemas. What is sent may be loosened, what is answered may not, so each is compared in the direction it is used in. */
final class SchemaDiff {
  enum Direction { REQUEST, RESPONSE }

  /** How the values are written. A trial is a comparison of bodies whose findings are discarded. */
  private enum Mode { BODY, XML, TEXT, TRIAL }

  private static final List<String> DEFAULTS = List.of("default", "x-server-default");
  private static final Pattern XML = Pattern.compile("[^;]*[/+]xml(;.*)?");

  private final Document before;
  private final Document after;
  private final Changes changes;
  private final TypeDiff types;
  private final ValueDiff values;
  private final LimitDiff limits;
  private final VariantDiff variants;
  private final OverlapDiff overlaps;
  private final ConditionDiff conditions;
  private final PropertyDiff properties;
  private final SdkExtensionDiff sdkExtensions;
  private final DynamicReferenceDiff dynamicReferences;
  private final SplitObjectDiff splitObjects;
  private final XmlDiff xml;
  private final SchemaDiff inText;
  private final SchemaDiff inXml;
  private final Alike alike;
  private final Set<List<Object>> compared = new HashSet<>();
  private final Map<List<Object>, Boolean> compatible = new HashMap<>();
  private final Mode mode;

  SchemaDiff(Document before, Document after, Changes changes, Policy policy, Alike alike) {
    this(before, after, changes, policy, alike, Mode.BODY);
  }

  private SchemaDiff(Document before, Document after, Changes changes, Policy policy, Alike alike, Mode mode) {
    Lifetimes lifetimes = new Lifetimes(changes, policy.deprecationDays());
    this.mode = mode;
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.alike = alike;
    types = new TypeDiff(changes, mode == Mode.TEXT);
    values = new ValueDiff(changes, lifetimes);
    limits = new LimitDiff(changes);
    variants = new VariantDiff(before, after, changes, lifetimes, this);
    overlaps = new OverlapDiff(before, after, changes);
    conditions = new ConditionDiff(before, after, changes, this);
    properties = new PropertyDiff(before, after, changes, lifetimes, this);
    sdkExtensions = new SdkExtensionDiff(changes, policy);
    dynamicReferences = new DynamicReferenceDiff(before, after, changes, this);
    splitObjects = new SplitObjectDiff(before, after, changes, this);
    xml = new XmlDiff(before, after, changes);
    inText = mode == Mode.BODY ? new SchemaDiff(before, after, changes, policy, alike, Mode.TEXT) : this;
    inXml = mode == Mode.BODY ? new SchemaDiff(before, after, changes, policy, alike, Mode.XML) : this;
  }

  /** The comparison for values in a URL or header. */
  SchemaDiff inText() {
    return inText;
  }

  /** The comparison for values that may also be written as XML. */
  SchemaDiff inAnyMediaType() {
    return inXml;
  }

  /** Compares the schemas of a whole body. The {@code xml} keyword counts only if the media type is XML or a range that includes it. */
  void body(String place, String mediaType, JsonNode old, JsonNode now, Direction direction) {
    if (!XML.matcher(mediaType).matches()) {
      (HttpNames.covers(mediaType, "application/xml") ? inXml : this).compare(place, old, now, direction);
    } else if (!alike.are(old, now)) {
      xml.root(place, old, now);
      inXml.structure(place, old, now, direction, false);
    }
  }

  /** @param place the place of an inline schema; a named one is reported under its name */
  void compare(String place, JsonNode old, JsonNode now, Direction direction) {
    compare(place, old, now, direction, false);
  }

  /** @param required whether existing clients always send the value */
  void compare(String place, JsonNode old, JsonNode now, Direction direction, boolean required) {
    if (alike.are(old, now)) {
      return;
    }
    if (mode == Mode.XML) {
      xml.nested(place, old, now);
    }
    structure(place, old, now, direction, required);
  }

  private void structure(String place, JsonNode old, JsonNode now, Direction direction, boolean required) {
    boolean unusedDefault = required && direction == Direction.REQUEST && DEFAULTS.stream().anyMatch(before.intendedSchema(old)::has);
    ignoredKeywords(place, old, now, direction, unusedDefault);
    Reference was = before.reference(old);
    Reference is = after.reference(now);
    if (was != null && is != null) {
      if (compared.add(List.of(direction, was.to(), is.to(), unusedDefault))) {
        // What is used in place of another schema that stays has not changed itself.
        boolean itself = was.name().equals(is.name()) || !before.schemas().containsKey(is.name());
        String named = itself ? is.name() : place;
        contents(named, was.alone(), is.alone(), direction, unusedDefault);
        variants.subtypes(named, was, is, direction);
      }
      beside(place, old, was.beside(), now, is.beside(), direction, unusedDefault);
      return;
    }
    if (was != null && isTypeOfItsOwn(before.schema(old)) && !isVariant(was, now)) {
      changes.add(Rule.SCHEMA_INLINED, place, was.name(), "");
    }
    // Whatever refers is compared once, with all that stands beside the reference: schemas may contain themselves.
    boolean refers = old.findValue("$ref") != null || now.findValue("$ref") != null;
    if (!refers || compared.add(List.of(direction, old, now, unusedDefault))) {
      contents(place, old, now, direction, unusedDefault);
      extendedBases(old, now, direction);
    }
  }

  /** An inline schema that extends a base is no subtype that a discriminator could select, so it stands for the subtypes of the base. */
  private void extendedBases(JsonNode old, JsonNode now, Direction direction) {
    for (Reference was : before.subtypes().basesOf(old)) {
      after.subtypes().basesOf(now).stream().filter(is -> is.name().equals(was.name()) || !after.schemas().containsKey(was.name()))
          .forEach(is -> variants.subtypes(is.name(), was, is, direction));
    }
  }

  /** OpenAPI 3.0 ignores keywords beside a reference, but a change to them shows that the author changed the API. */
  private void ignoredKeywords(String place, JsonNode old, JsonNode now, Direction direction, boolean unusedDefault) {
    ObjectNode was = before.ignoredKeywords(old);
    ObjectNode is = after.ignoredKeywords(now);
    if (was.equals(is) || !compared.add(List.of(place, direction, old, now))) {
      return;
    }
    Set<String> keywords = new HashSet<>(Set.of("type"));
    List.of(was, is).forEach(ignored -> ignored.fieldNames().forEachRemaining(keywords::add));
    ObjectNode oldIntent = before.intendedSchema(old).deepCopy().retain(keywords);
    ObjectNode newIntent = after.intendedSchema(now).deepCopy().retain(keywords);
    // The comparison of the targets reports a change of their own type.
    if (was.has("type") || is.has("type") || oldIntent.path("type").equals(newIntent.path("type"))) {
      inside(place, oldIntent, newIntent, direction, unusedDefault);
    }
  }

  /**
   * Whether replacing one schema with another breaks no existing client, found by a trial comparison that reports nothing. Within a trial the
   * result is true, which ends recursion; the caller then compares the schemas, so their breaks still fail the trial.
   */
  boolean isCompatible(JsonNode old, JsonNode now, Direction direction) {
    return mode == Mode.TRIAL || compatible.computeIfAbsent(List.of(direction, old, now), none -> {
      Changes found = new Changes();
      new SchemaDiff(before, after, found, Policy.DEFAULT, alike, Mode.TRIAL).compare("", old, now, direction);
      return found.list().stream().noneMatch(change -> change.rule().breaks().contains(Breaks.OLD_CLIENTS));
    });
  }

  private static boolean isVariant(Reference reference, JsonNode schema) {
    return Stream.of("oneOf", "anyOf").flatMap(keyword -> schema.path(keyword).valueStream()).anyMatch(reference.alone()::equals);
  }

  /** Generators write a class for it, by its name; for a text or a number they write none. */
  private static boolean isTypeOfItsOwn(ObjectNode schema) {
    return schema.has("properties") || schema.has("enum");
  }

  private void beside(String place, JsonNode old, ObjectNode was, JsonNode now, ObjectNode is, Direction direction, boolean unusedDefault) {
    if (was.has("$defs") || is.has("$defs")) {
      dynamicReferences.anchors(place, old, now, direction);
    }
    if (was.equals(is)) {
      return;
    }
    if (TypeDiff.acceptsNull(before.schema(old)) == TypeDiff.acceptsNull(after.schema(now))) {
      was.remove("nullable");
      is.remove("nullable");
    }
    DEFAULTS.stream().filter(keyword -> isOnlyQuoted(keyword, before.schema(old), after.schema(now))).forEach(keyword -> {
      was.remove(keyword);
      is.remove(keyword);
    });
    inside(place, was, is, direction, unusedDefault);
  }

  private void contents(String place, JsonNode old, JsonNode now, Direction direction, boolean unusedDefault) {
    ObjectNode was = before.schema(old);
    ObjectNode is = after.schema(now);
    dynamicReferences.anchors(place, old, now, direction);
    dynamicReferences.reference(place, was, is, direction);
    overlaps.compare(place, old, was, now, is, direction);
    // A single value is compared as one of the variants.
    if (was.path("enum").size() > 1 || is.path("enum").size() > 1 || was.has(SchemaForm.KNOWN) || is.has(SchemaForm.KNOWN)) {
      was = ConstantVariants.asEnum(before, was);
      is = ConstantVariants.asEnum(after, is);
    }
    if (was.has("nullable") != is.has("nullable") && TypeDiff.acceptsNull(was) && TypeDiff.acceptsNull(is)) {
      was = was.deepCopy().put("nullable", true);
      is = is.deepCopy().put("nullable", true);
    }
    if (splitObjects.compare(place, old, was, now, is, direction) || variants.areAll(place, old, was, now, is, direction)) {
      types.nulls(place, was, is, direction);
      changes.words(place, was, is);
    } else {
      inside(place, was, is, direction, unusedDefault);
    }
  }

  private void inside(String place, ObjectNode old, ObjectNode now, Direction direction, boolean unusedDefault) {
    if (!types.compare(place, old, now, direction)) {
      return;
    }
    values.compare(place, old, now, direction);
    limits.compare(place, old, now, direction);
    boolean objects = !TypeDiff.isOnOneSide("object", old, now);
    if (objects) {
      openness(place, old.path("additionalProperties"), now.path("additionalProperties"), direction == Direction.REQUEST);
    }
    if (direction == Direction.REQUEST) {
      DEFAULTS.forEach(keyword -> defaults(place, keyword, old, now, unusedDefault));
    }
    variants.compare(place, old, now, direction);
    conditions.compare(place, old, now, direction);
    changes.words(place, old, now);
    sdkExtensions.compare(place, old, now);
    if (!TypeDiff.isOnOneSide("array", old, now)) {
      elements(place + "[]", old.path("items"), now.path("items"), direction);
    }
    if (objects) {
      elements(place + ".*", old.path("additionalProperties"), now.path("additionalProperties"), direction);
      properties.compare(place, old, now, direction);
    }
  }

  /** The values of a list or a map. Where only one side says what they are, the other lets them be anything. */
  private void elements(String place, JsonNode old, JsonNode now, Direction direction) {
    if (old.isObject() && now.isObject()) {
      compare(place, old, now, direction);
    } else if (now.isObject() && !now.isEmpty() && !isClosed(old)) {
      limits.tell(place, "values", old, now, direction, false);
    } else if (old.isObject() && !old.isEmpty() && !isClosed(now)) {
      limits.tell(place, "values", old, now, direction, true);
    }
  }

  private static boolean isClosed(JsonNode additional) {
    return additional.isBoolean() && !additional.asBoolean();
  }

  /** An object is open where nothing is said; clients generated from an answer that says so keep what they do not know. */
  private void openness(String place, JsonNode was, JsonNode is, boolean request) {
    if (was.isObject() != is.isObject() && !isClosed(was) && !isClosed(is)) {
      return;
    }
    int more = openness(is) - openness(was);
    if (request && isClosed(is) != isClosed(was)) {
      changes.add(isClosed(is) ? Rule.REQUEST_CLOSED : Rule.REQUEST_OPENED, place, said(was), said(is));
    } else if (!request && more != 0) {
      changes.add(more < 0 ? Rule.RESPONSE_CLOSED : Rule.RESPONSE_OPENED, place, said(was), said(is));
    }
  }

  private static int openness(JsonNode additional) {
    return isClosed(additional) ? 0 : additional.isMissingNode() ? 1 : 2;
  }

  private static String said(JsonNode additional) {
    return additional.isMissingNode() ? "" : "additionalProperties: " + (additional.isObject() ? "true" : additional.asText());
  }

  /** Whether a default gained or lost its quotes. The schema's single type then determines the value. */
  private static boolean isOnlyQuoted(String keyword, JsonNode old, JsonNode now) {
    return old.path("type").equals(now.path("type")) && Set.of("string", "integer", "number", "boolean").contains(old.path("type").asText())
        && old.hasNonNull(keyword) && now.hasNonNull(keyword) && old.get(keyword).isTextual() != now.get(keyword).isTextual()
        && Change.text(old.get(keyword)).equals(Change.text(now.get(keyword)));
  }

  /** @param required whether existing clients always send the value */
  void defaults(String place, String keyword, JsonNode oldOwner, JsonNode newOwner, boolean required) {
    JsonNode old = oldOwner.path(keyword);
    JsonNode now = newOwner.path(keyword);
    if (!JsonValues.areEqual(old, now) && !isOnlyQuoted(keyword, oldOwner, newOwner)) {
      Rule rule = old.isMissingNode() ? Rule.DEFAULT_ADDED
          : required ? Rule.DEFAULT_UNUSED : now.isMissingNode() ? Rule.DEFAULT_REMOVED : Rule.DEFAULT_CHANGED;
      changes.add(rule, place, Change.text(old), Change.text(now));
    }
  }
}
