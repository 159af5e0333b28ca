package dev.agwp.sdk.worker;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.spec.text.LocaleCharset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The environment variables that give a command the payload of its job.
 *
 * @param values the variables by name
 * @param omitted the reason, by key, for each top-level field that has no variable
 */
record PayloadVariables(Map<String, String> values, Map<String, String> omitted) {
  static final String WHOLE_PAYLOAD = "AGWP_PAYLOAD";
  static final String OMITTED_FIELDS = "AGWP_OMITTED_FIELDS";

  /** Linux accepts 128 KiB per variable, including its name, the equals sign and a terminating zero. */
  private static final int MAX_VARIABLE_BYTES = 128 * 1024;
  /** Keeps a payload with tens of thousands of fields below the limit for the whole environment, which is 1 MiB on macOS. */
  private static final int MAX_TOTAL_BYTES = 512 * 1024;
  private static final int POINTER_BYTES = 8;
  private static final Pattern EXACT_KEY = Pattern.compile("[A-Za-z0-9_]+");
  private static final ObjectWriter ASCII_JSON = new ObjectMapper().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

  private record Field(String key, @Nullable Object value) {
    String variable() {
      return "AGWP_PAYLOAD_" + key.replaceAll("[^A-Za-z0-9_]", "_").toUpperCase(Locale.ROOT);
    }

    String text() {
      return String.valueOf(value);
    }

    boolean isScalar() {
      return value instanceof String || value instanceof Number || value instanceof Boolean;
    }

    /** Of the fields that map to one variable, the last one with the highest precedence gets it. */
    int precedence() {
      return (EXACT_KEY.matcher(key).matches() ? 2 : 0) + (isScalar() ? 1 : 0);
    }
  }

  static PayloadVariables of(Map<String, @Nullable Object> payload) {
    List<Field> fields = new ArrayList<>();
    payload.forEach((key, value) -> fields.add(new Field(key, value)));
    Map<String, Field> owners = new HashMap<>();
    fields.forEach(field -> owners.merge(field.variable(), field, (first, next) -> next.precedence() >= first.precedence() ? next : first));

    Map<String, String> values = new LinkedHashMap<>();
    Map<String, String> omitted = new LinkedHashMap<>();
    int totalBytes = 0;
    // The smallest first, so that one large field cannot displace many small ones.
    fields.sort(Comparator.comparingInt(field -> field.isScalar() ? field.text().length() : 0));
    for (Field field : fields) {
      Optional<String> obstacle = obstacle(field, owners.getOrDefault(field.variable(), field), MAX_TOTAL_BYTES - totalBytes);
      if (obstacle.isPresent()) {
        omitted.put(field.key(), obstacle.get());
      } else {
        values.put(field.variable(), field.text());
        totalBytes += bytes(field.variable(), field.text()) + POINTER_BYTES;
      }
    }

    String json = CommandHandler.json(payload);
    // Escapes avoid the shell of Utf8Environment, but they can make the payload too large.
    Stream.of(LocaleCharset.wouldDamage(json) ? asciiJson(payload) : json, json).filter(text -> bytes(WHOLE_PAYLOAD, text) <= MAX_VARIABLE_BYTES)
        .findFirst().ifPresent(text -> values.put(WHOLE_PAYLOAD, text));
    if (!omitted.isEmpty()) {
      values.put(OMITTED_FIELDS, asManyAsFit(List.copyOf(omitted.keySet())));
    }
    return new PayloadVariables(values, omitted);
  }

  private static Optional<String> obstacle(Field field, Field owner, int remainingBytes) {
    if (!field.isScalar()) {
      return Optional.of("not a string, number or boolean");
    }
    if (!owner.key().equals(field.key())) {
      return Optional.of("another field has the variable " + field.variable());
    }
    if (field.text().indexOf('\0') >= 0 || !StandardCharsets.UTF_8.newEncoder().canEncode(field.text())) {
      return Optional.of("contains U+0000 or an unpaired surrogate");
    }
    int size = bytes(field.variable(), field.text());
    if (size > MAX_VARIABLE_BYTES) {
      return Optional.of("larger than 128 KiB");
    }
    return size > remainingBytes ? Optional.of("the variables would exceed 512 KiB in total") : Optional.empty();
  }

  private static String asManyAsFit(List<String> keys) {
    String json = asciiJson(keys);
    return bytes(OMITTED_FIELDS, json) <= MAX_VARIABLE_BYTES ? json : asManyAsFit(keys.subList(0, keys.size() / 2));
  }

  private static int bytes(String variable, String value) {
    return (variable + "=" + value + "\0").getBytes(StandardCharsets.UTF_8).length;
  }

  static String asciiJson(Object value) {
    try {
      return ASCII_JSON.writeValueAsString(value);
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
