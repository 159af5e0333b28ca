package dev.agwp.server.http.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import dev.agwp.server.message.Job;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Fixtures;
import dev.agwp.spec.Transcoder;
import dev.agwp.spec.WireSchema;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link Transcoder} is the judge: released servers answered with its bytes, and the fixtures of each release hold it to them. */
final class ProtobufWriterTest {
  private static final Contract CONTRACT = Contract.load();
  private static final WireSchema WIRE = WireSchema.of(CONTRACT);

  private final Transcoder transcoder = new Transcoder(WIRE);
  private final ProtobufWriter writer = new ProtobufWriter(WIRE, Json.MAPPER);

  static Stream<String> messages() {
    return WIRE.file().getMessageTypes().stream().map(Descriptor::getName);
  }

  @ParameterizedTest
  @MethodSource("messages")
  void every_message_is_written_as_the_bytes_that_its_json_stands_for(String name) throws Exception {
    Fixtures fixtures = new Fixtures(CONTRACT);

    assertWrittenAsItsJson(name, fixtures.full(name));
    assertWrittenAsItsJson(name, fixtures.minimal(name));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      Job              | {}
      Job              | {"attempts": 0, "priority": -1, "summary": "", "payload": {}, "after": []}
      Job              | {"created_at": "1970-01-01T00:00:00.000Z", "run_at": "1969-12-31T23:59:59.999Z"}
      Job              | {"state": "of_a_later_release", "outcome": "99"}
      Queue            | {"paused": false, "depth": {}}
      IntegrateRequest | {"fencing_tokens": []}
      IntegrateRequest | {"fencing_tokens": [0, 128, 9223372036854775807]}
      """)
  void so_is_what_is_zero_empty_negative_or_unknown(String name, String json) throws Exception {
    assertWrittenAsItsJson(name, Json.MAPPER.readTree(json));
  }

  @Test
  void so_is_text_that_is_longer_than_any_buffer() throws Exception {
    String text = "a\u00e9\ud83d\ude00".repeat(10_000);

    assertWrittenAsItsJson("ClaimJobResponse", Json.MAPPER.readTree("""
        {"jobs": [{"summary": "%s", "payload": {"text": "%<s"}}]}""".formatted(text)));
  }

  @Test
  void half_a_surrogate_pair_in_a_payload_is_a_question_mark_as_ever() throws IOException {
    assertThat(writer.bytes(new Job().payload(JsonObject.read("{\"a\":\"\ud800\"}"))))
        .isEqualTo(writer.bytes(new Job().payload(JsonObject.read("{\"a\":\"?\"}"))));
  }

  @Test
  void a_time_is_told_in_milliseconds_as_in_json() throws IOException {
    OffsetDateTime time = OffsetDateTime.parse("2026-12-01T12:00:00.123+02:00");

    assertThat(writer.bytes(new Job().runAt(time.plusNanos(999_999)))).isEqualTo(writer.bytes(new Job().runAt(time)));
  }

  private void assertWrittenAsItsJson(String name, JsonNode json) throws IOException, ClassNotFoundException {
    Object message = Json.MAPPER.treeToValue(json, Class.forName(Job.class.getPackageName() + "." + name));

    assertThat(writer.bytes(message).toByteArray()).isEqualTo(transcoder.toProtobuf(name, json));
  }
}
