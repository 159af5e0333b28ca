package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decoding of Java's own types. The conformance tests cover the values that all SDKs share. */
final class DecodingRulesTest {
  record Line(String item) {}

  record Optionals(@Nullable String typeUse, @jakarta.annotation.Nullable String declared, Optional<Line> wrapped, List<@Nullable String> holes) {}

  record Code(String text) {
    Code {
      Integer.parseInt(text.substring(1));
    }
  }

  static final class Anything {
    public @Nullable Byte small;
    public @Nullable Float ratio;
    public double @Nullable [] ratios;
    public @Nullable LocalDate day;
    public @Nullable UUID id;
    @JsonFormat(shape = JsonFormat.Shape.STRING)
    public @Nullable BigDecimal price;
    public @Nullable Map<String, List<Line>> lines;
    public @Nullable Code code;
    public @Nullable Shape shape;
  }

  static final class Mutable {
    @JsonAlias("n")
    public int count;
    public boolean enabled;
    public int retries = 3;
    public Optional<String> note;
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
  interface Shape {}

  static final class Circle implements Shape {
    public int radius;
  }

  static final class Size {
    public int width;
  }

  record Id(@JsonValue String text) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Id {}
  }

  @JsonDeserialize(builder = Built.Builder.class)
  record Built(String name, @Nullable String note) {
    static final class Builder {
      @JsonProperty
      String name;
      @JsonProperty
      String note;

      Built build() {
        return new Built(name, note);
      }
    }
  }

  static final class Annotated {
    @JsonFormat(shape = JsonFormat.Shape.STRING)
    public long large = Long.MAX_VALUE;
    @JsonUnwrapped
    public Size flat = new Size();
    public Shape shape = new Circle();
    public Id id = new Id("a");
    public Built built = new Built("b", null);
    public char letter = 'c';
    @JsonIgnore
    public String ignored;

    public String getComputed() {
      return "d";
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {'small': 200}                            | payload.small: expected Byte
      {'small': 4242}                           | payload.small: is out of the range of byte
      {'ratio': 4242e40}                        | payload.ratio: expected Float
      {'ratios': [1, '4242']}                   | payload.ratios[1]: expected Double
      {'ratios': [1, null]}                     | payload.ratios[1]: expected double
      {'day': 4242}                             | payload.day: expected LocalDate
      {'price': ''}                             | payload.price: expected BigDecimal
      {'id': '4242'}                            | payload.id: expected UUID
      {'lines': {'a': [{'item': 'x'}, null]}}   | payload.lines.a[1]: is null
      {'lines': {'a': [{'itme': '4242'}]}}      | payload.lines.a[0].item: is missing or null
      {'code': {'text': 'xx4242'}}              | payload.code: rejected with NumberFormatException at dev.agwp.sdk.DecodingRulesTest$Code
      {'shape': {'kind': '4242'}}               | payload.shape: expected a known subtype of Shape
      {'shape': {'kind': 'circle'}}             | payload.shape.radius: is missing or null
      {'shape': {'other': {'radius': 1}, 'kind': 'circle'}} | payload.shape.radius: is missing or null
      """)
  void an_invalid_payload_is_named_by_its_path_and_not_its_value(String json, String message) throws IOException {
    Outcome outcome = run(JobType.of("q", Anything.class), json, new ArrayList<>());

    assertThat(outcome.reason()).isEqualTo("invalid_payload");
    assertThat(outcome.text()).startsWith(message).doesNotContain("4242");
  }

  @Test
  void the_errors_of_a_custom_mapper_name_no_value() throws IOException {
    JobType<Circle> type = JobType.of("q", Circle.class).withMapper(new ObjectMapper());

    assertThat(run(type, "{'kind': 'circle', 'radius': 'secret'}", new ArrayList<>()).text()).isEqualTo("payload.radius: expected int");
  }

  @Test
  void optional_fields_and_elements_may_be_missing_or_null() throws IOException {
    assertThat(decode(Optionals.class, "{'holes': [null]}")).isEqualTo(new Optionals(null, null, Optional.empty(), Arrays.asList((String) null)));
    assertThat(decode(Optionals.class, "{'holes': [], 'wrapped': {'item': 'x'}}").wrapped()).contains(new Line("x"));
  }

  @Test
  void a_mutable_class_needs_every_field_without_a_default() throws IOException {
    Mutable decoded = decode(Mutable.class, "{'unknown': [{}], 'n': 0, 'enabled': false}");

    assertThat(decoded.retries).isEqualTo(3);
    assertThat(decoded.note).isEmpty();
    assertThat(run(JobType.of("q", Mutable.class), "{'count': 0}", new ArrayList<>()).text()).startsWith("payload.enabled: is missing or null");
  }

  @Test
  void the_annotations_of_jackson_apply() {
    assertThat(JobType.of("q", Annotated.class).request(new Annotated()).getPayload()).containsEntry("large", "9223372036854775807")
        .containsEntry("width", 0).containsEntry("id", "a");
  }

  @Test
  void a_producer_cannot_omit_a_required_field_unless_its_type_is_not_strict() {
    JobType<Line> type = JobType.of("q", Line.class);

    assertThatIllegalArgumentException().isThrownBy(() -> type.request(new Line(null))).withMessageContaining("payload.item: is missing or null");
    assertThat(type.strict(false).request(new Line(null)).getPayload()).isEmpty();
  }

  @Test
  void the_elements_of_a_generic_result_may_be_null_only_if_declared() {
    JobType<Line> type = JobType.of("q", Line.class);
    List<String> holes = Arrays.asList("a", null);

    assertThatIllegalArgumentException().isThrownBy(() -> type.returning(new TypeReference<List<String>>() {}).passed(holes))
        .withMessageContaining("result.value[1]: is null");
    assertThat(type.returning(new TypeReference<List<@Nullable String>>() {}).passed(holes).result()).containsEntry("value", holes);
  }

  private static <P> P decode(Class<P> type, String json) throws IOException {
    List<P> received = new ArrayList<>();
    assertThat(run(JobType.of("q", type), json, received)).isEqualTo(Outcome.passed(null));
    return received.get(0);
  }

  private static <P> Outcome run(JobType<P> type, String json, List<P> received) throws IOException {
    Map<String, Object> payload = new ObjectMapper().readValue(json.replace('\'', '"'), new TypeReference<>() {});
    return TestJob.of(new EnqueueJobRequest().queue("q").payload(payload))
        .run(new JobRouter().handleVoid(type, (decoded, job) -> received.add(decoded)));
  }
}
