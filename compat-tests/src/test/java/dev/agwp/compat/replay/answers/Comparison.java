package dev.agwp.compat.replay.answers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.replay.Exchange;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Holds one answer against another, field by field. @param found what differs */
record Comparison(Exchange exchange, Instant sent, Unknowns unknowns, List<Difference> found) {
  /** Texts for people: a client that decides by them was told not to. */
  private static final Set<String> FOR_PEOPLE = Set.of("title", "detail");
  private static final String ERROR_MESSAGE = "message";

  void differs(String place, String was, String is) {
    found.add(new Difference(exchange, place, was, is));
  }

  void header(String name, String old, String now) {
    boolean alike = switch (name) {
      case "allow" -> now != null && Arrays.asList(now.split(", *")).containsAll(Arrays.asList(old.split(", *")));
      case "retry-after", "www-authenticate" -> now != null;
      default -> old.equals(now);
    };
    if (!alike) {
      differs(name, old, String.valueOf(now));
    }
  }

  /** @param ofError whether it is an error, or one of the fields that it names */
  void node(String place, JsonNode old, JsonNode now, boolean ofError) {
    if (old.has(Unknowns.COUNT)) {
      counted(place, old, now);
    } else if (old.isObject()) {
      object(place, old, now, ofError);
    } else if (old.isArray()) {
      list(place, old, now, ofError);
    } else if (!isLike(old, now)) {
      differs(place, old.toString(), now.isMissingNode() ? "absent" : now.toString());
    }
  }

  private void object(String place, JsonNode old, JsonNode now, boolean ofError) {
    if (!now.isObject()) {
      differs(place, old.toString(), now.isMissingNode() ? "absent" : now.toString());
      return;
    }
    boolean isError = old.path("code").isTextual() && old.has("detail");
    for (Map.Entry<String, JsonNode> member : old.properties()) {
      boolean forPeople = isError && FOR_PEOPLE.contains(member.getKey()) || ofError && member.getKey().equals(ERROR_MESSAGE);
      if (!forPeople || !now.has(member.getKey())) {
        node(place + "." + member.getKey(), member.getValue(), now.path(member.getKey()), isError);
      }
    }
  }

  private void list(String place, JsonNode old, JsonNode now, boolean ofError) {
    if (!now.isArray() || now.size() != old.size()) {
      differs(place, old.toString(), now.isMissingNode() ? "absent" : now.toString());
      return;
    }
    for (int i = 0; i < old.size(); i++) {
      node(place + "[" + i + "]", old.get(i), now.get(i), ofError);
    }
  }

  private void counted(String place, JsonNode old, JsonNode now) {
    int count = now.has(Unknowns.COUNT) ? now.get(Unknowns.COUNT).asInt() : now.size();
    if (count != old.get(Unknowns.COUNT).asInt()) {
      differs(place, old.get(Unknowns.COUNT) + " items", count + " items");
      return;
    }
    JsonNode items = now.has(Unknowns.COUNT) ? now.get(Unknowns.FIRST_ITEMS) : now;
    JsonNode first = old.get(Unknowns.FIRST_ITEMS);
    for (int i = 0; i < first.size(); i++) {
      node(place + "[" + i + "]", first.get(i), items.get(i), false);
    }
  }

  private boolean isLike(JsonNode old, JsonNode now) {
    if (now.isNumber()) {
      return old.isNumber() ? old.decimalValue().compareTo(now.decimalValue()) == 0 : Unknowns.isAnyNumber(old);
    }
    return now.isTextual() && old.isTextual() ? unknowns.isLike(old.textValue(), now.textValue(), sent) : old.equals(now);
  }
}
