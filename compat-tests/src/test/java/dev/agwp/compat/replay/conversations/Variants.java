package dev.agwp.compat.replay.conversations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agwp.compat.replay.Template;
import dev.agwp.compat.replay.conversations.Variant.Forms;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** What may be sent for a property, from its schema alone: absent, null, the least, the most, one beyond, the wrong type, and every form of it. */
final class Variants {
  private static final JsonNodeFactory NODES = JsonNodeFactory.withExactBigDecimals(true);
  private static final BigInteger UINT32_MAX = BigInteger.valueOf(4_294_967_295L);
  private static final BigInteger UINT64_MAX = BigInteger.TWO.pow(64).subtract(BigInteger.ONE);
  /** {@code {"t":""}} and what is between. */
  private static final int AROUND_TEXT = 8;
  /** The contract says in words what the bytes of a payload, a result and an attestation are limited to. */
  private static final int OBJECT_BYTES_MAX = 256 * 1024;
  private static final int BYTES_MAX = 1024 * 1024;
  private static final int NESTING_MAX = 64;

  private final Schemas schemas;
  private final List<Variant> found = new ArrayList<>();

  private Variants(Schemas schemas) {
    this.schemas = schemas;
  }

  /**
   * Of a property. The least comes last: a lease of one second runs out on whoever comes after.
   *
   * @param smallest a value of it that is taken
   */
  static List<Variant> of(JsonNode schema, JsonNode smallest, Schemas schemas) {
    Variants variants = new Variants(schemas);
    variants.add("absent", null, Forms.BOTH);
    variants.add("null", NODES.nullNode(), Forms.JSON);
    variants.wrongTypes(schema, smallest);
    if (schema.has("enum")) {
      variants.words(schema.get("enum"));
    } else if (Schemas.isMessage(schema)) {
      variants.add("smallest", smallest, Forms.BOTH);
    } else {
      switch (schema.path("type").asText()) {
        case "integer" -> variants.numbers(schema);
        case "boolean" -> variants.flags();
        case "array" -> variants.lists(schema, smallest);
        case "object" -> variants.objects();
        default -> variants.texts(schema);
      }
    }
    return variants.found;
  }

  private void add(String label, JsonNode value, Forms forms) {
    found.add(new Variant(label, value, forms));
  }

  private void text(String label, String value, Forms forms) {
    add(label, NODES.textNode(value), forms);
  }

  private void wrongTypes(JsonNode schema, JsonNode smallest) {
    if (!smallest.isBoolean()) {
      add("a-flag", NODES.booleanNode(true), Forms.JSON);
    }
    if (!smallest.isArray()) {
      add("a-list", NODES.arrayNode().add(smallest), Forms.JSON);
    }
    if (!smallest.isObject()) {
      add("an-object", NODES.objectNode(), Forms.JSON);
    }
    if (!smallest.isNumber() && !schema.path("type").asText().equals("integer")) {
      add("a-number", NODES.numberNode(1), Forms.JSON);
    }
    if (!smallest.isTextual()) {
      text("a-text", "x", Forms.JSON);
    }
  }

  private void words(JsonNode words) {
    text("unknown-word", "tomorrow", Forms.JSON);
    text("unknown-number", "99", Forms.PROTOBUF);
    text("upper-case", words.get(0).asText().toUpperCase(Locale.ROOT), Forms.JSON);
    text("empty", "", Forms.JSON);
    words.forEach(word -> text(word.asText(), word.asText(), Forms.BOTH));
  }

  private void numbers(JsonNode schema) {
    boolean unsigned = schema.path("x-protobuf-data-type").asText().startsWith("uint");
    BigInteger widest = schema.path("x-protobuf-data-type").asText().equals("uint64") ? UINT64_MAX : UINT32_MAX;
    // What has a default is a length of time or of a list, of which one is soon over; else it is a number that names something, the first.
    int taken = schema.has("x-server-default") ? 2 : 1;
    for (String form : new String[] {"%d.0", "%de0", "-0", "%d.5", "18446744073709551615", "18446744073709551616"}) {
      String raw = form.formatted(taken);
      text("as-" + raw, Template.RAW + raw, Forms.JSON);
    }
    for (String form : new String[] {"%d", "0%d", "%d.0", ""}) {
      String text = form.formatted(taken);
      text("as-text-" + text, text, Forms.JSON);
    }
    if (schema.has("maximum")) {
      BigInteger most = schema.get("maximum").bigIntegerValue();
      BigInteger beyond = most.add(BigInteger.ONE);
      boolean said = unsigned && beyond.compareTo(widest) <= 0 || beyond.bitLength() < Integer.SIZE;
      add("one-beyond", NODES.numberNode(beyond), said ? Forms.BOTH : Forms.JSON);
      add("most", NODES.numberNode(most), Forms.BOTH);
    }
    if (schema.has("minimum")) {
      BigInteger least = schema.get("minimum").bigIntegerValue();
      BigInteger below = least.subtract(BigInteger.ONE);
      add("one-below", NODES.numberNode(below), below.signum() >= 0 ? Forms.BOTH : Forms.JSON);
      add("least", NODES.numberNode(least), Forms.BOTH);
    }
  }

  private void flags() {
    text("as-text-true", "true", Forms.JSON);
    add("as-1", NODES.numberNode(1), Forms.JSON);
    add("true", NODES.booleanNode(true), Forms.BOTH);
    add("false", NODES.booleanNode(false), Forms.BOTH);
  }

  private void lists(JsonNode schema, JsonNode smallest) {
    add("empty", NODES.arrayNode(), Forms.BOTH);
    add("null-item", NODES.arrayNode().add(smallest.get(0)).addNull(), Forms.JSON);
    add("twice-the-same", NODES.arrayNode().add(smallest.get(0)).add(smallest.get(0)), Forms.BOTH);
    if (schema.has("maxItems")) {
      int most = schema.get("maxItems").asInt();
      JsonNode item = schemas.resolved(schema.path("items"));
      add("one-beyond", series(most + 1, item, smallest.get(0)), Forms.BOTH);
      add("most", series(most, item, smallest.get(0)), Forms.BOTH);
    }
    add("least", NODES.arrayNode().add(smallest.get(0)), Forms.BOTH);
  }

  /** Plain texts differ from each other; what holds a name of its own is repeated as it is. */
  private static JsonNode series(int count, JsonNode item, JsonNode smallest) {
    JsonNode counted = item.path("type").asText().equals("string") && smallest.isTextual() ? NODES.textNode(smallest.asText() + "${i}") : smallest;
    return NODES.objectNode().set(Template.SERIES, NODES.arrayNode().add(count).add(counted));
  }

  private void objects() {
    add("empty", NODES.objectNode(), Forms.BOTH);
    add("nulls-and-numbers", NODES.objectNode().put("a", 1.5).put("ü", "☃").set("b", NODES.arrayNode().addNull().add(1)), Forms.BOTH);
    add("deepest", nested(NESTING_MAX), Forms.BOTH);
    add("too-deep", nested(NESTING_MAX + 1), Forms.BOTH);
    add("largest", NODES.objectNode().put("t", "${a*" + (OBJECT_BYTES_MAX - AROUND_TEXT) + "}"), Forms.BOTH);
    add("too-large", NODES.objectNode().put("t", "${a*" + (OBJECT_BYTES_MAX - AROUND_TEXT + 1) + "}"), Forms.BOTH);
  }

  private static JsonNode nested(int depth) {
    return NODES.objectNode().put(Template.NESTED, depth);
  }

  private void texts(JsonNode schema) {
    switch (schema.path("format").asText()) {
      case "date-time" -> times();
      case "byte" -> bytes();
      default -> plain(schema);
    }
  }

  private void times() {
    for (String time : new String[] {"2099-12-01T10:00:00Z", "2099-12-01T10:00:00.123456789Z", "2099-12-01T12:00:00+02:00", "1970-01-01T00:00:00Z",
        "9999-12-31T23:59:59.999Z"}) {
      text(time, time, Forms.BOTH);
    }
    for (String time : new String[] {"2099-12-01t10:00:00z", "2099-12-01T10:00:00", "2099-12-01", "2099-12-01 10:00:00Z", "2099-13-01T00:00:00Z",
        "2099-12-31T23:59:60Z", "10000-01-01T00:00:00Z", "tomorrow", ""}) {
      text(time.isEmpty() ? "empty" : time, time, Forms.JSON);
    }
  }

  private void bytes() {
    text("base64", Template.BASE64 + "evidence", Forms.BOTH);
    for (String malformed : new String[] {"***", "YQ", "YQ=", "Y Q==", "YQ==\n", "_-8=", "Y"}) {
      text("as-" + malformed.strip(), malformed, Forms.JSON);
    }
    text("empty", "", Forms.BOTH);
    text("largest", Template.BASE64 + "${a*" + BYTES_MAX + "}", Forms.BOTH);
    text("too-large", Template.BASE64 + "${a*" + (BYTES_MAX + 1) + "}", Forms.BOTH);
  }

  private void plain(JsonNode schema) {
    String taken = Schemas.text(schema);
    Pattern pattern = Pattern.compile(schema.path("pattern").asText(".*"));
    text("empty", "", Forms.BOTH);
    for (String text : new String[] {"a|b", "é☃𝄞", taken.toUpperCase(Locale.ROOT)}) {
      text(text, text, Forms.BOTH);
    }
    text("with-a-space", "a b", Forms.JSON);
    text("with-a-tab", "a\tb", Forms.JSON);
    text("of-a-folder-above", "../a", Forms.JSON);
    text("nul", Template.RAW + "\"a\\u0000b\"", Forms.JSON);
    text("half-a-pair", Template.RAW + "\"a\\ud800b\"", Forms.JSON);
    if (schema.has("maxLength")) {
      int longest = schema.get("maxLength").asInt();
      // Of such a text more of its last character is one too.
      String start = pattern.matcher(taken + taken.charAt(taken.length() - 1)).find() ? taken : "a";
      String last = start.substring(start.length() - 1);
      text("one-beyond", start + "${" + last + "*" + (longest - start.length() + 1) + "}", Forms.BOTH);
      text("longest", start + "${" + last + "*" + (longest - start.length()) + "}", Forms.BOTH);
    }
    text("taken", taken, Forms.BOTH);
  }
}
