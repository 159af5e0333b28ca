package dev.agwp.compat.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Requests as a corpus writes them. In a text {@code ${name}} is what an earlier answer was kept as, and <code>${a*4096}</code> a run of one
 * character. A text that begins with {@code ${base64}}, {@code ${raw}} or {@code ${number}} is sent as base64 of the rest, as JSON of
 * just these characters, or as the number that was kept under the name. An object with only {@code $series} is a list of that many items,
 * in which {@code ${i}} counts from 0; one with only {@code $nested} is that many objects within each other.
 */
public final class Template {
  public static final String BASE64 = "${base64}";
  public static final String RAW = "${raw}";
  public static final String NUMBER = "${number}";
  public static final String SERIES = "$series";
  public static final String NESTED = "$nested";

  private static final JsonNodeFactory NODES = JsonNodeFactory.withExactBigDecimals(true);
  private static final Pattern PLACE = Pattern.compile("\\$\\{(?:(\\P{Cn})\\*(\\d+)|([A-Za-z]\\w*))}", Pattern.UNICODE_CHARACTER_CLASS);
  private static final Pattern LONG_RUN = Pattern.compile("(.)\\1{63,}", Pattern.DOTALL);

  private Template() {}

  static String text(String template, Map<String, String> kept) {
    if (!template.contains("${")) {
      return template;
    }
    return PLACE.matcher(template).replaceAll(place -> Matcher.quoteReplacement(place.group(1) != null
        ? place.group(1).repeat(Integer.parseInt(place.group(2)))
        : value(place.group(3), kept)));
  }

  private static String value(String name, Map<String, String> kept) {
    String value = kept.get(name);
    if (value == null) {
      throw new IllegalStateException("nothing was kept as " + name + ", only " + kept.keySet());
    }
    return value;
  }

  static JsonNode body(JsonNode template, Map<String, String> kept) {
    if (template.isTextual()) {
      return ofText(template.textValue(), kept);
    }
    if (template.isArray()) {
      ArrayNode list = NODES.arrayNode();
      template.forEach(item -> list.add(body(item, kept)));
      return list;
    }
    if (template.has(SERIES) && template.size() == 1) {
      return series(template.get(SERIES), kept);
    }
    if (template.has(NESTED) && template.size() == 1) {
      return nested(template.get(NESTED).asInt());
    }
    if (template.isObject()) {
      ObjectNode object = NODES.objectNode();
      template.properties().forEach(member -> object.set(text(member.getKey(), kept), body(member.getValue(), kept)));
      return object;
    }
    return template;
  }

  private static JsonNode ofText(String template, Map<String, String> kept) {
    if (template.startsWith(BASE64)) {
      String rest = text(template.substring(BASE64.length()), kept);
      return NODES.textNode(Base64.getEncoder().encodeToString(rest.getBytes(StandardCharsets.UTF_8)));
    }
    if (template.startsWith(RAW)) {
      return NODES.rawValueNode(new RawValue(template.substring(RAW.length())));
    }
    if (template.startsWith(NUMBER)) {
      return NODES.numberNode(Long.parseLong(value(template.substring(NUMBER.length()), kept)));
    }
    return NODES.textNode(text(template, kept));
  }

  private static JsonNode series(JsonNode given, Map<String, String> kept) {
    ArrayNode list = NODES.arrayNode();
    for (int i = 0; i < given.get(0).asInt(); i++) {
      Map<String, String> counted = new HashMap<>(kept);
      counted.put("i", String.valueOf(i));
      list.add(body(given.get(1), counted));
    }
    return list;
  }

  private static JsonNode nested(int depth) {
    ObjectNode object = NODES.objectNode();
    for (int i = 1; i < depth; i++) {
      ObjectNode around = NODES.objectNode();
      around.set("a", object);
      object = around;
    }
    return object;
  }

  /** The same text with its long runs written short. */
  public static String shortened(String text) {
    return LONG_RUN.matcher(text).replaceAll(run -> Matcher.quoteReplacement("${" + run.group(1) + "*" + run.group().length() + "}"));
  }
}
