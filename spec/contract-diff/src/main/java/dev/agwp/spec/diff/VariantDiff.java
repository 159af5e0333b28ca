package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.DiscriminatorDiff.Rename;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.JsonValues;
import dev.agwp.spec.diff.document.Reference;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Compares the members of oneOf and anyOf, and the subtypes of a base: what changed inside one, which came and which went. */
final class VariantDiff {
  private final Document before;
  private final Document after;
  private final Changes changes;
  private final SchemaDiff schemas;
  private final Lifetimes lifetimes;
  private final DiscriminatorDiff discriminators;

  VariantDiff(Document before, Document after, Changes changes, Lifetimes lifetimes, SchemaDiff schemas) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.schemas = schemas;
    this.lifetimes = lifetimes;
    discriminators = new DiscriminatorDiff(before, after, changes, schemas);
  }

  /** One schema on one side is one of several on the other: tells which came or went, and returns true when that is so. */
  boolean areAll(String place, JsonNode old, ObjectNode was, JsonNode now, ObjectNode is, Direction direction) {
    if (isAlternative(was) && isOne(is)) {
      members(place, list(was, 0), byType(one(after, now, is)), direction, apart(was, is));
      return true;
    }
    if (isOne(was) && isAlternative(is)) {
      JsonNode one = one(before, old, was);
      if (direction == Direction.REQUEST && keyword(is, 0).equals("oneOf") && list(is, 0).stream().filter(each -> alsoFits(was, each)).count() > 1) {
        // Only what fits exactly one of them is taken.
        changes.add(Rule.VARIANTS_CHANGED, place + " oneOf", name(before, one), names(after, list(is, 0)));
      }
      members(place, byType(one), list(is, 0), direction, apart(was, is));
      return true;
    }
    return false;
  }

  /** A schema that only lists types is a variant for each. */
  private static List<JsonNode> byType(JsonNode schema) {
    String types = schema.path("type").asText();
    if (!types.contains("|") || !schema.propertyStream().allMatch(each -> each.getKey().equals("type") || SchemaForm.isWords(each.getKey()))) {
      return List.of(schema);
    }
    return Stream.of(types.split("\\|")).<JsonNode>map(type -> JsonNodeFactory.instance.objectNode().put("type", type)).toList();
  }

  private static boolean isAlternative(ObjectNode schema) {
    return schema.path(SchemaForm.VARIANTS).size() == 1 && schema.properties().stream().allMatch(
        member -> List.of(SchemaForm.VARIANTS, "type", "discriminator").contains(member.getKey()) || SchemaForm.isNote(member.getKey()));
  }

  private static boolean isOne(ObjectNode schema) {
    return !schema.has(SchemaForm.VARIANTS) && schema.properties().stream().anyMatch(member -> !SchemaForm.isNote(member.getKey()));
  }

  /** By its name, if it has one of its own. */
  private static JsonNode one(Document document, JsonNode written, ObjectNode schema) {
    Reference reference = document.reference(written);
    Reference further = reference == null ? null : document.reference(document.followSchema(reference.alone()));
    return reference == null ? schema.deepCopy().without("nullable") : further == null ? reference.alone() : further.alone();
  }

  /** Whether all that fits the older object has what the newer one asks for. */
  private boolean alsoFits(ObjectNode old, JsonNode variant) {
    ObjectNode now = after.schema(variant);
    List<String> has = new ArrayList<>();
    old.path("required").forEach(name -> has.add(name.asText()));
    boolean asksForMore = false;
    for (JsonNode name : now.path("required")) {
      asksForMore |= !has.contains(name.asText());
    }
    return !asksForMore && JsonValues.areEqual(old.path("properties"), now.path("properties")) && old.has("properties");
  }

  void compare(String place, ObjectNode old, ObjectNode now, Direction direction) {
    List<Rename> renames = discriminators.compare(place, old, now, direction);
    int was = old.path(SchemaForm.VARIANTS).size();
    int is = now.path(SchemaForm.VARIANTS).size();
    for (int i = 0; i < Math.min(was, is); i++) {
      if (!keyword(old, i).equals(keyword(now, i))) {
        boolean refuses = direction == Direction.REQUEST && keyword(now, i).equals("oneOf") && !now.has("discriminator") && overlap(list(now, i));
        changes.add(refuses ? Rule.VARIANTS_CHANGED : Rule.VARIANTS_HARMLESS, place, keyword(old, i), keyword(now, i));
      }
      List<JsonNode> oldMembers = list(old, i);
      List<JsonNode> newMembers = list(now, i);
      renames.forEach(rename -> {
        removeUnlessKept(rename.from(), before, oldMembers, after, newMembers);
        removeUnlessKept(rename.to(), after, newMembers, before, oldMembers);
      });
      members(place + " " + keyword(now, i), oldMembers, newMembers, direction, apart(old, now));
    }
    for (int i = is; i < was; i++) {
      // Beside what else is said they allowed less, so that without them more fits.
      boolean harmless = direction == Direction.REQUEST || satisfies(new Values(after, now), new Values(before, old), i);
      changes.removed(harmless ? Rule.VARIANTS_HARMLESS : Rule.VARIANTS_CHANGED, place + " " + keyword(old, i), names(before, list(old, i)));
    }
    for (int i = was; i < is; i++) {
      boolean harmless = direction == Direction.RESPONSE || satisfies(new Values(before, old), new Values(after, now), i);
      changes.added(harmless ? Rule.VARIANTS_HARMLESS : Rule.VARIANTS_CHANGED, place + " " + keyword(now, i), names(after, list(now, i)));
    }
  }

  /** Whether every value of the writer matches one variant of a union that only the reader has and, for oneOf, no other variant. */
  private static boolean satisfies(Values writer, Values reader, int union) {
    List<Values> variants = list(reader.schema(), union).stream().map(reader::of).toList();
    return variants.stream().anyMatch(writer::alwaysMatches)
        && (keyword(reader.schema(), union).equals("anyOf") || variants.stream().filter(writer::mayBeSentAs).count() == 1);
  }

  private static void removeUnlessKept(String name, Document document, List<JsonNode> members, Document other, List<JsonNode> otherMembers) {
    if (otherMembers.stream().noneMatch(member -> name(other, member).equals(name))) {
      members.removeIf(member -> name(document, member).equals(name));
    }
  }

  /** A discriminator that came or went is told as such. */
  void subtypes(String place, Reference old, Reference now, Direction direction) {
    Map<String, String> was = before.subtypes().byValue(old.to()).orElse(null);
    Map<String, String> is = after.subtypes().byValue(now.to()).orElse(null);
    if (was == null || is == null) {
      return;
    }
    boolean request = direction == Direction.REQUEST;
    String discriminator = place + " discriminator";
    was.forEach((value, subtype) -> {
      if (is.containsKey(value)) {
        schemas.compare(discriminator + " " + value, Reference.to(subtype), Reference.to(is.get(value)), direction);
      } else {
        changes.removed(request ? Rule.REQUEST_VARIANT_REMOVED : Rule.RESPONSE_VARIANT_REMOVED, discriminator, value);
      }
    });
    is.keySet().stream().filter(value -> !was.containsKey(value))
        .forEach(value -> changes.added(request ? Rule.REQUEST_VARIANT_ADDED : Rule.RESPONSE_VARIANT_ADDED, discriminator, value));
  }

  /** Whether a value may fit two of the newer variants, which anyOf takes and oneOf refuses. */
  private boolean overlap(List<JsonNode> variants) {
    List<ObjectNode> all = variants.stream().map(after::schema).toList();
    return all.stream().anyMatch(one -> all.stream().anyMatch(other -> one != other && !areDisjoint(one, other) && one.path("properties")
        .propertyStream().noneMatch(each -> areDisjoint(after.schema(each.getValue()), after.schema(other.path("properties").path(each.getKey()))))));
  }

  private static boolean areDisjoint(ObjectNode one, ObjectNode other) {
    return one.has("type") && other.has("type") && !one.get("type").equals(other.get("type"))
        || one.has("enum") && other.has("enum") && Collections.disjoint(JsonValues.setOf(one.get("enum")), JsonValues.setOf(other.get("enum")));
  }

  private static String keyword(ObjectNode schema, int index) {
    return schema.path(SchemaForm.VARIANTS).get(index).fieldNames().next();
  }

  static List<JsonNode> list(ObjectNode schema, int index) {
    List<JsonNode> members = new ArrayList<>();
    schema.path(SchemaForm.VARIANTS).get(index).forEach(list -> list.forEach(members::add));
    return members;
  }

  /** Tests whether an old and a new variant of these unions have different discriminator values. */
  private BiPredicate<JsonNode, JsonNode> apart(ObjectNode old, ObjectNode now) {
    return (was, is) -> !isSameName(was, is) && discriminators.distinguishes(old, was, now, is);
  }

  private void members(String place, List<JsonNode> old, List<JsonNode> now, Direction direction, BiPredicate<JsonNode, JsonNode> apart) {
    List<JsonNode> gone = new ArrayList<>(old);
    List<JsonNode> come = new ArrayList<>(now);
    pair(place, gone, come, direction, apart);
    List<JsonNode> wasPaired = old.stream().filter(variant -> !gone.contains(variant)).toList();
    List<JsonNode> isPaired = now.stream().filter(variant -> !come.contains(variant)).toList();
    boolean expanded = expand(before, gone) | expand(after, come);
    // What says the same as another that is kept says nothing.
    gone.removeIf(variant -> isPaired.stream().anyMatch(other -> isEqual(variant, other) && !apart.test(variant, other)));
    come.removeIf(variant -> wasPaired.stream().anyMatch(other -> isEqual(other, variant) && !apart.test(other, variant)));
    if (expanded) {
      pair(place, gone, come, direction, apart);
    }
    boolean request = direction == Direction.REQUEST;
    gone.forEach(variant -> changes.removed(!request ? Rule.RESPONSE_VARIANT_REMOVED
        : takesAllOfItsType(after, now, before.schema(variant)) ? Rule.VARIANTS_HARMLESS : removal(variant),
        place, name(before, variant)));
    come.forEach(variant -> changes.added(request ? Rule.REQUEST_VARIANT_ADDED
        : takesAllOfItsType(before, old, after.schema(variant)) ? Rule.VARIANTS_HARMLESS : Rule.RESPONSE_VARIANT_ADDED,
        place, name(after, variant)));
  }

  private Rule removal(JsonNode variant) {
    return constant(before, variant).isMissingNode() ? Rule.REQUEST_VARIANT_REMOVED : lifetimes.removal(Rule.REQUEST_VARIANT_REMOVED, variant);
  }

  /** The only value of an inline variant, which is how OpenAPI annotates an enum value; a missing node for any other variant. */
  private static JsonNode constant(Document document, JsonNode variant) {
    boolean single = variant.has("const") || variant.path("enum").size() == 1;
    return single ? document.schema(variant).path("enum").path(0) : MissingNode.getInstance();
  }

  private boolean isSameConstant(JsonNode old, JsonNode now) {
    JsonNode value = constant(before, old);
    return !value.isMissingNode() && JsonValues.areEqual(value, constant(after, now));
  }

  /** Whether the other side is one schema that says nothing but the type of this variant. */
  private static boolean takesAllOfItsType(Document document, List<JsonNode> side, ObjectNode variant) {
    if (side.size() != 1 || variant.has("nullable")) {
      return false;
    }
    JsonNode only = SchemaForm.withoutWords(document.schema(side.get(0)));
    return only.size() == 1 && only.path("type").equals(variant.get("type"));
  }

  /** Compares those that are alike, and takes them out of both lists. */
  private void pair(String place, List<JsonNode> gone, List<JsonNode> come, Direction direction, BiPredicate<JsonNode, JsonNode> apart) {
    List<BiPredicate<JsonNode, JsonNode>> alike = List.of(this::isSameName, this::isEqual, this::isSameConstant, this::isOfOneKind);
    for (BiPredicate<JsonNode, JsonNode> same : alike) {
      for (JsonNode variant : List.copyOf(gone)) {
        Optional<JsonNode> other = come.stream().filter(each -> same.test(variant, each) && !apart.test(variant, each)).findFirst();
        if (other.isPresent()) {
          gone.remove(variant);
          come.remove(other.get());
          String name = after.reference(other.get()) == null ? other.get().path("title").asText() : "";
          schemas.compare(name.isEmpty() ? place : place + " " + name, variant, other.get(), direction);
          if (isSameConstant(variant, other.get())) {
            lifetimes.compareValue(place, constant(before, variant), variant, other.get());
          }
        }
      }
    }
  }

  /** One that only names several others stands for these. */
  private static boolean expand(Document document, List<JsonNode> variants) {
    List<JsonNode> unions = variants.stream().filter(variant -> isAlternative(document.schema(variant))).toList();
    variants.removeAll(unions);
    unions.forEach(union -> variants.addAll(list(document.schema(union), 0)));
    return !unions.isEmpty();
  }

  private boolean isSameName(JsonNode old, JsonNode now) {
    Reference was = before.reference(old);
    Reference is = after.reference(now);
    String title = now.path("title").asText();
    return was != null && is != null ? was.name().equals(is.name())
        : was == null && is == null && !title.isEmpty() && title.equals(old.path("title").asText());
  }

  private boolean isEqual(JsonNode old, JsonNode now) {
    return !bothStay(old, now) && SchemaForm.areEquivalent(before.schema(old), after.schema(now));
  }

  /** Whether one stands in place of the other, and not under another name. */
  private boolean bothStay(JsonNode old, JsonNode now) {
    Reference is = after.reference(now);
    return before.reference(old) != null && is != null && before.schemas().containsKey(is.name());
  }

  /** Objects are, that have most names in common; two schemas that both have names of their own and stay are not. */
  private boolean isOfOneKind(JsonNode old, JsonNode now) {
    if (bothStay(old, now)) {
      return false;
    }
    ObjectNode was = before.schema(old);
    ObjectNode schema = after.schema(now);
    JsonNode names = was.path("properties");
    JsonNode others = schema.path("properties");
    long common = names.properties().stream().filter(property -> others.has(property.getKey())).count();
    return was.path("type").equals(schema.path("type")) && common * 2 >= Math.max(names.size(), others.size())
        && names.properties().stream().noneMatch(property -> areDifferentConstants(property.getValue(), others.path(property.getKey())));
  }

  /** By such a property the reader of an answer knows which of them it got. */
  private boolean areDifferentConstants(JsonNode old, JsonNode now) {
    JsonNode was = before.schema(old).path("enum");
    JsonNode is = after.schema(now).path("enum");
    return was.size() == 1 && is.size() == 1 && !JsonValues.areEqual(was, is);
  }

  private static String names(Document document, List<JsonNode> variants) {
    return String.join(", ", variants.stream().map(variant -> name(document, variant)).toList());
  }

  static String name(Document document, JsonNode variant) {
    Reference reference = document.reference(variant);
    return reference != null ? reference.name() : variant.has("title") ? variant.get("title").asText()
        : Change.text(SchemaForm.withoutWords(variant));
  }
}
