package dev.agwp.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.http.message.FieldRules;
import dev.agwp.server.http.message.Format;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.http.message.MessageBodies;
import dev.agwp.server.message.Job;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.testing.Fuzzed;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Fixtures;
import dev.agwp.spec.Transcoder;
import dev.agwp.spec.WireSchema;
import jakarta.ws.rs.core.MediaType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The body of any request, of which the first byte says which: it is refused as the caller's fault, or can be written and read again. */
final class FuzzedBodies implements Fuzzed {
  private static final MediaType PROTOBUF = new MediaType("application", "x-protobuf");

  private final Contract contract = Contract.load();
  private final List<String> requests = contract.schemaNames().stream().filter(name -> name.endsWith("Request")).toList();
  private final WireSchema wire = WireSchema.of(contract);
  private final Transcoder transcoder = new Transcoder(wire);
  private final MessageBodies bodies = new MessageBodies(wire, new FieldRules(contract));
  private final Format format;

  FuzzedBodies(Format format) {
    this.format = format;
  }

  @Override
  public List<byte[]> seeds() throws IOException {
    Fixtures fixtures = new Fixtures(contract);
    List<byte[]> seeds = new ArrayList<>();
    for (String name : requests) {
      byte[] body = format == Format.JSON ? Json.MAPPER.writeValueAsBytes(fixtures.full(name)) : transcoder.toProtobuf(name, fixtures.full(name));
      seeds.add(ByteBuffer.allocate(1 + body.length).put((byte) seeds.size()).put(body).array());
    }
    return seeds;
  }

  @Override
  public boolean takes(byte[] input) throws IOException {
    if (input.length == 0) {
      return false;
    }
    Class<Object> type = type(requests.get(Byte.toUnsignedInt(input[0]) % requests.size()));
    Object message;
    try {
      message = read(type, format == Format.JSON ? MediaType.APPLICATION_JSON_TYPE : PROTOBUF, Arrays.copyOfRange(input, 1, input.length));
    } catch (ApiException refused) {
      assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
      return false;
    }
    // As a payload is stored, and read for each answer.
    read(type, MediaType.APPLICATION_JSON_TYPE, Json.MAPPER.writeValueAsBytes(message));
    return true;
  }

  private Object read(Class<Object> type, MediaType mediaType, byte[] body) throws IOException {
    return bodies.readFrom(type, type, null, mediaType, null, new ByteArrayInputStream(body));
  }

  @SuppressWarnings("unchecked")
  private static Class<Object> type(String request) {
    return (Class<Object>) Class.forName(Job.class.getModule(), Job.class.getPackageName() + "." + request);
  }
}
