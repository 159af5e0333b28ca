package dev.agwp.spec.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Whatever the server takes from the working contract, no change of it goes unseen: keys of our own and limits, each where it stands. */
@Order(2)
final class OwnKeysTest {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| \\[?(x-[a-z-]+)\\b[^|]*\\| (.+) \\|$");
  private static final Map<String, Integer> LIMITS =
      Map.of("maximum", -1, "maxLength", -1, "maxItems", -1, "minimum", 1, "minLength", 1, "minItems", 1);

  private final Contract contract = Contract.load();

  /** Something of the document. */
  private record Place(String pointer, String key) {
    ObjectNode owner(ObjectNode document) {
      return (ObjectNode) document.at(pointer);
    }

    @Override
    public String toString() {
      return pointer + " " + key;
    }
  }

  @Test
  void every_own_key_of_the_contract_is_on_the_page_with_what_the_gate_does_about_it() throws IOException {
    assertThat(ofThePage().keySet()).containsAll(ownKeys().stream().map(Place::key).toList());
  }

  @Test
  @Thorough
  void no_own_key_of_the_contract_is_removed_or_changed_unseen() throws IOException {
    Set<String> needNone = ofThePage().entrySet().stream().filter(row -> row.getValue().startsWith("none: ")).map(Map.Entry::getKey)
        .collect(Collectors.toSet());
    List<String> unseen = new ArrayList<>();
    for (Place place : ownKeys()) {
      boolean seen = !changed(place, owner -> owner.remove(place.key())).isEmpty()
          && !changed(place, owner -> owner.set(place.key(), altered(owner.get(place.key())))).isEmpty();
      if (seen == needNone.contains(place.key())) {
        unseen.add(place.toString());
      }
    }
    assertThat(unseen).isEmpty();
  }

  @Test
  @CiTier
  void no_scope_of_the_contract_is_tightened_unseen() {
    for (Place place : ownKeys().stream().filter(each -> each.key().equals("x-scopes")).toList()) {
      assertThat(changed(place, owner -> owner.putArray(place.key()).add("another"))).as(place.toString()).extracting(Change::rule)
          .containsExactly(Rule.SCOPES_TIGHTENED);
    }
  }

  @Test
  @CiTier
  void no_limit_of_what_is_sent_is_tightened_by_one_unseen() {
    List<Place> limits = all().stream().filter(place -> LIMITS.containsKey(place.key()) && !place.pointer().contains("/example")).toList();
    assertThat(limits).hasSizeGreaterThan(100);
    for (Place place : limits) {
      Consumer<ObjectNode> tighten = owner -> owner.put(place.key(), owner.get(place.key()).asLong() + LIMITS.get(place.key()));
      assertThat(changed(place, tighten)).as(place.toString()).extracting(Change::rule).contains(Rule.REQUEST_LIMIT_TIGHTENED);
    }
  }

  /** What the page says of each key. */
  private static Map<String, String> ofThePage() throws IOException {
    return ROW.matcher(Files.readString(Path.of("rules.md")).replace("`", "")).results()
        .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2)));
  }

  private List<Change> changed(Place place, Consumer<ObjectNode> change) {
    ObjectNode document = contract.document().deepCopy();
    change.accept(place.owner(document));
    return ContractDiff.between(contract, Contract.of(document));
  }

  private static JsonNode altered(JsonNode value) {
    ObjectNode holder = Mutation.BASE.document().objectNode();
    if (value.isBoolean()) {
      return holder.booleanNode(!value.booleanValue());
    }
    if (value instanceof ObjectNode object) {
      ObjectNode fewer = object.deepCopy();
      fewer.remove(fewer.fieldNames().next());
      return fewer;
    }
    return value instanceof ArrayNode ? holder.putArray("").add("another")
        : value.isNumber() ? holder.numberNode(value.asLong() + 1_000) : holder.textNode("another " + value.asText());
  }

  private List<Place> ownKeys() {
    return all().stream().filter(place -> place.key().startsWith("x-")).toList();
  }

  private List<Place> all() {
    List<Place> places = new ArrayList<>();
    gather("", contract.document(), places);
    return places;
  }

  private static void gather(String pointer, JsonNode node, List<Place> places) {
    if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        gather(pointer + "/" + i, node.get(i), places);
      }
    }
    node.properties().forEach(member -> {
      places.add(new Place(pointer, member.getKey()));
      gather(pointer + "/" + member.getKey().replace("~", "~0").replace("/", "~1"), member.getValue(), places);
    });
  }
}
