package dev.agwp.compat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The payload of the job type Sample of drivers.md. */
final class JavaSample {
  public String field;
  public @Nullable BigDecimal amount;
  public @Nullable Double ratio;
  public @Nullable Long id;
  public @Nullable String text;
  public @Nullable Instant time;
  public byte @Nullable [] bytes;
  public @Nullable Map<String, Object> untyped;
  public @Nullable Action union;
  public @Nullable Topic subclass;
  @JsonIgnore
  public @Nullable String excluded;

  @JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION, defaultImpl = Subscribe.class)
  @JsonSubTypes(@JsonSubTypes.Type(Subscribe.class))
  sealed interface Action {}

  record Subscribe(String topic) implements Action {}

  record Unsubscribe(String topic) implements Action {}

  static class Topic {
    public String name = "";
  }

  static final class UrgentTopic extends Topic {
    public int level = 1;
  }

  static JavaSample of(String field, String value) {
    JavaSample sample = new JavaSample();
    sample.field = field;
    switch (field) {
      case "amount" -> sample.amount = new BigDecimal(value);
      case "ratio" -> sample.ratio = Double.valueOf(value);
      case "id" -> sample.id = Long.valueOf(value);
      case "text" -> sample.text = value;
      case "time" -> sample.time = Instant.ofEpochMilli(Long.parseLong(value));
      case "bytes" -> sample.bytes = value.getBytes(UTF_8);
      case "untyped" -> sample.untyped = Map.of("n", Long.valueOf(value));
      case "union" -> sample.union = new Unsubscribe(value);
      case "subclass" -> sample.subclass = new UrgentTopic();
      default -> sample.excluded = value;
    }
    return sample;
  }

  String describe() {
    return String.valueOf(switch (field) {
      case "amount" -> amount;
      case "ratio" -> ratio;
      case "id" -> id;
      case "time" -> time.toEpochMilli();
      case "bytes" -> new String(bytes, UTF_8);
      case "untyped" -> untyped.get("n");
      default -> text;
    });
  }
}
