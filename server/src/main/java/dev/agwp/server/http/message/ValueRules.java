package dev.agwp.server.http.message;

import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agwp.server.message.FieldError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the contract says of a value, made ready to hold many against it.
 *
 * @param least of a number, else how many characters of a text or items of a list
 * @param pattern null for none
 * @param items null for what is no list
 */
public record ValueRules(JsonNode schema, boolean required, long least, long most, Pattern pattern, ValueRules items, Map<String, Field> fields) {
  /** Of what the contract does not know. */
  static final ValueRules NONE = new ValueRules(MissingNode.getInstance(), false, Long.MIN_VALUE, Long.MAX_VALUE, null, null, Map.of());

  /** Of a message, from which {@code getter} takes it. */
  record Field(AnnotatedMember getter, ValueRules rules) {}

  /**
   * @param resolve gives the schema that a reference stands for
   * @param type that the value has in Java
   */
  static ValueRules of(UnaryOperator<JsonNode> resolve, JsonNode schema, boolean required, JavaType type) {
    String kind = schema.path("type").asText();
    String least = kind.equals("array") ? "minItems" : kind.equals("string") ? "minLength" : "minimum";
    String most = kind.equals("array") ? "maxItems" : kind.equals("string") ? "maxLength" : "maximum";
    return new ValueRules(
        schema,
        required,
        schema.path(least).asLong(Long.MIN_VALUE),
        schema.path(most).asLong(Long.MAX_VALUE),
        schema.has("pattern") ? Pattern.compile(schema.get("pattern").asText()) : null,
        kind.equals("array") ? of(resolve, resolve.apply(schema.path("items")), false, type.getContentType()) : null,
        schema.has("properties") ? fields(resolve, schema, type) : Map.of());
  }

  private static Map<String, Field> fields(UnaryOperator<JsonNode> resolve, JsonNode schema, JavaType type) {
    Map<String, Field> fields = new LinkedHashMap<>();
    for (BeanPropertyDefinition field : Json.MAPPER.getSerializationConfig().introspect(type).findProperties()) {
      JsonNode ofField = resolve.apply(schema.path("properties").path(field.getName()));
      boolean required = schema.path("required").valueStream().anyMatch(name -> name.asText().equals(field.getName()));
      // Else each call of it looks who its caller is.
      field.getGetter().fixAccess(true);
      fields.put(field.getName(), new Field(field.getGetter(), of(resolve, ofField, required, field.getPrimaryType())));
    }
    return fields;
  }

  /** Those of the value that comes at this place, which is in what these rules are of. */
  ValueRules of(JsonStreamContext place) {
    if (place.inArray()) {
      return items == null ? NONE : items;
    }
    Field field = fields.get(place.getCurrentName());
    return field == null ? NONE : field.rules();
  }

  public boolean allow(Object value) {
    if (value == null) {
      return !required;
    }
    if (value instanceof Number number) {
      return isWithin(number.longValue());
    }
    if (value instanceof String text) {
      return isWithin(TextLength.of(text)) && (pattern == null || pattern.matcher(text).matches());
    }
    if (value instanceof List<?> list) {
      return isWithin(list.size()) && list.stream().allMatch(items::allow);
    }
    for (Field field : fields.values()) {
      if (!field.rules().allow(field.getter().getValue(value))) {
        return false;
      }
    }
    return true;
  }

  /** All that is wrong with a value. @param field its name; empty for a whole message */
  public Stream<FieldError> faults(String field, Object value) {
    if (allow(value)) {
      return Stream.empty();
    }
    if (value instanceof List<?> list && isWithin(list.size())) {
      return IntStream.range(0, list.size()).boxed().flatMap(i -> items.faults(field + "[" + i + "]", list.get(i)));
    }
    if (value != null && !fields.isEmpty()) {
      return fields.entrySet().stream().flatMap(each -> each.getValue().rules()
          .faults(field.isEmpty() ? each.getKey() : field + "." + each.getKey(), each.getValue().getter().getValue(value)));
    }
    return Stream.of(new FieldError().field(field).message(FieldRules.broken(schema, value)));
  }

  private boolean isWithin(long size) {
    return size >= least && size <= most;
  }
}
