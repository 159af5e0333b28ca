package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds where a value may newly fit two members of oneOf, which refuses it then. */
final class OverlapDiff {
  /** A schema may be a member of its own allOf. */
  private static final int DEPTH_MAX = 5;

  private final Document before;
  private final Document after;
  private final Changes changes;

  OverlapDiff(Document before, Document after, Changes changes) {
    this.before = before;
    this.after = after;
    this.changes = changes;
  }

  private record Member(String name, Values values) {}

  void compare(String place, JsonNode old, ObjectNode was, JsonNode now, ObjectNode is, Direction direction) {
    // A discriminator picks the member, whichever others fit.
    if (is.has("discriminator")) {
      return;
    }
    List<Member> older = members(before, old, was, "oneOf");
    List<Member> newer = members(after, now, is, "oneOf");
    if (direction == Direction.REQUEST && !newer.isEmpty()) {
      boolean single = older.isEmpty() && !was.has(SchemaForm.VARIANTS);
      sent(place, single ? List.of(new Member("", new Values(before, was))) : older, newer);
    } else if (direction == Direction.RESPONSE && !older.isEmpty() && newer.isEmpty() && !overlapping(members(after, now, is, "anyOf")).isEmpty()) {
      changes.add(Rule.VARIANTS_MAY_OVERLAP, place, "oneOf", "anyOf");
    }
  }

  private void sent(String place, List<Member> older, List<Member> newer) {
    for (Member member : older) {
      // Where it was ambiguous without its optional tag, callers had to send the tag.
      boolean tagged = rivals(member, older).size() > taggedRivals(member, older).size();
      List<String> rivals = tagged ? taggedRivals(member, newer) : rivals(member, newer);
      if (rivals.size() > taggedRivals(member, older).size()) {
        // New members first: the change is told on the line of the first.
        Comparator<String> newFirst = Comparator.comparing(older.stream().map(Member::name).toList()::contains);
        changes.added(Rule.VARIANTS_MAY_OVERLAP, place + " oneOf", String.join(", ", rivals.stream().sorted(newFirst).toList()));
      } else {
        widened(place, member, older, newer);
      }
    }
  }

  /** Members that may have overlapped before: another one now takes more of what was sent as this one. */
  private void widened(String place, Member sent, List<Member> older, List<Member> newer) {
    // A value that moved from one member to another still fits only one.
    List<Member> forms = List.of(sent, successor(sent, older, newer).orElse(sent));
    for (Member was : older) {
      if (was != sent && sent.values().mayBeSentAs(was.values())) {
        successor(was, older, newer).filter(is -> forms.stream().allMatch(form -> Widening.reaches(form.values(), was.values(), is.values())))
            .ifPresent(is -> changes.added(Rule.VARIANTS_MAY_OVERLAP, place + " oneOf", is.name() + ", " + sent.name()));
      }
    }
  }

  /** By name. The name of an inline member is its text, so those that changed are paired in their order. */
  private static Optional<Member> successor(Member was, List<Member> older, List<Member> newer) {
    return newer.stream().filter(is -> is.name().equals(was.name())).findFirst()
        .or(() -> without(newer, older).stream().skip(without(older, newer).indexOf(was)).findFirst());
  }

  private static List<Member> without(List<Member> members, List<Member> others) {
    return members.stream().filter(each -> others.stream().map(Member::name).noneMatch(each.name()::equals)).toList();
  }

  private static List<String> taggedRivals(Member sent, List<Member> members) {
    List<Member> fitting = ofItsTag(sent, members);
    return rivals(sent, fitting.stream().filter(each -> ofItsTag(each, fitting).size() > 1).toList());
  }

  private static List<Member> ofItsTag(Member sent, List<Member> members) {
    return members.stream().filter(each -> !sent.values().differInATag(each.values())).toList();
  }

  private static List<String> rivals(Member sent, List<Member> members) {
    return overlapping(members.stream().filter(each -> sent.values().mayBeSentAs(each.values())).toList());
  }

  private static List<String> overlapping(List<Member> members) {
    return members.stream().filter(one -> members.stream().anyMatch(other -> one != other && !one.values().exclude(other.values())))
        .map(Member::name).toList();
  }

  /** As written where it can be: the one form folds members that overlap, as integer and number, into a type. */
  private static List<Member> members(Document document, JsonNode written, ObjectNode schema, String keyword) {
    List<JsonNode> members = document.follow(written).has(keyword) || !schema.has(SchemaForm.VARIANTS) ? asWritten(document, written, keyword, 0)
        : schema.path(SchemaForm.VARIANTS).valueStream().flatMap(each -> each.path(keyword).valueStream()).toList();
    return members.stream().distinct().map(member -> {
      ObjectNode whole = schema.objectNode();
      // What stands beside the members holds for each. Of a single one, the form has all already.
      if (schema.has(SchemaForm.VARIANTS)) {
        whole.setAll(schema);
      }
      whole.retain("properties", "required").putArray("allOf").add(member);
      return new Member(VariantDiff.name(document, member), new Values(document, document.schema(whole)));
    }).toList();
  }

  /** The schema's own members, else those of what it refers to, or of the first part of its allOf that has any. */
  private static List<JsonNode> asWritten(Document document, JsonNode written, String keyword, int depth) {
    JsonNode schema = document.followSchema(written);
    if (schema.has(keyword) || depth == DEPTH_MAX) {
      return schema.path(keyword).valueStream().toList();
    }
    Stream<JsonNode> referred = Stream.ofNullable(schema.get("$ref")).map(reference -> document.target(reference.asText()));
    return Stream.concat(referred, schema.path("allOf").valueStream()).map(part -> asWritten(document, part, keyword, depth + 1))
        .filter(members -> !members.isEmpty()).findFirst().orElse(List.of());
  }
}
