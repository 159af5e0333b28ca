package dev.agwp.server.http.message;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Timestamp;
import dev.agwp.spec.Transcoder;
import dev.agwp.spec.WireSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Writes a generated message as the bytes that {@link Transcoder} would make of its JSON, with no tree between (ADR-0005). */
final class ProtobufWriter {
  /** Each message inside of another has a buffer of its own, and most are small. */
  private static final int BUFFER_BYTES = 256;

  private final WireSchema wire;
  private final ObjectMapper json;
  private final Map<Class<?>, List<Field>> fields = new ConcurrentHashMap<>();

  private record Field(FieldDescriptor descriptor, AnnotatedMember getter) {}

  /** @param json knows the getters of a message, and writes the objects that fields of bytes carry */
  ProtobufWriter(WireSchema wire, ObjectMapper json) {
    this.wire = wire;
    this.json = json;
  }

  /** @throws IllegalArgumentException when it is of no message of the contract */
  public ByteString bytes(Object message) throws IOException {
    ByteString.Output bytes = ByteString.newOutput(BUFFER_BYTES);
    CodedOutputStream out = CodedOutputStream.newInstance(bytes, BUFFER_BYTES);
    for (Field field : fields.computeIfAbsent(message.getClass(), this::fieldsOf)) {
      Object value = field.getter().getValue(message);
      if (value instanceof List<?> items) {
        writeList(out, field.descriptor(), items);
      } else if (value != null) {
        write(out, field.descriptor(), value);
      }
    }
    out.flush();
    return bytes.toByteString();
  }

  private List<Field> fieldsOf(Class<?> message) {
    Map<String, AnnotatedMember> getters = json.getSerializationConfig().introspect(json.constructType(message)).findProperties().stream()
        .filter(BeanPropertyDefinition::hasGetter)
        .collect(Collectors.toMap(BeanPropertyDefinition::getName, BeanPropertyDefinition::getGetter));
    return wire.message(message.getSimpleName()).getFields().stream().map(field -> new Field(field, getters.get(field.getName()))).toList();
  }

  private void writeList(CodedOutputStream out, FieldDescriptor field, List<?> items) throws IOException {
    if (!field.isPacked()) {
      for (Object item : items) {
        write(out, field, item);
      }
    } else if (!items.isEmpty()) {
      ByteString.Output bytes = ByteString.newOutput(BUFFER_BYTES);
      CodedOutputStream packed = CodedOutputStream.newInstance(bytes, BUFFER_BYTES);
      for (Object item : items) {
        writeUntagged(packed, field, item);
      }
      packed.flush();
      out.writeBytes(field.getNumber(), bytes.toByteString());
    }
  }

  private void write(CodedOutputStream out, FieldDescriptor field, Object value) throws IOException {
    out.writeTag(field.getNumber(), field.getLiteType().getWireType());
    writeUntagged(out, field, value);
  }

  private void writeUntagged(CodedOutputStream out, FieldDescriptor field, Object value) throws IOException {
    switch (field.getType()) {
      case STRING -> out.writeStringNoTag(value.toString());
      case BOOL -> out.writeBoolNoTag((Boolean) value);
      case INT32 -> out.writeInt32NoTag(((Number) value).intValue());
      case UINT32 -> out.writeUInt32NoTag(((Number) value).intValue());
      case INT64, UINT64 -> out.writeInt64NoTag(((Number) value).longValue());
      case DOUBLE -> out.writeDoubleNoTag(((Number) value).doubleValue());
      case BYTES -> out.writeByteArrayNoTag(value instanceof byte[] raw ? raw : json.writeValueAsString(value).getBytes(StandardCharsets.UTF_8));
      case ENUM -> out.writeEnumNoTag(WireSchema.number(field.getEnumType(), value.toString()));
      case MESSAGE -> out.writeBytesNoTag(value instanceof OffsetDateTime time ? timestamp(time) : bytes(value));
      default -> throw new IllegalStateException("the contract has no " + field.getType());
    }
  }

  /** No finer than JSON tells it. */
  private static ByteString timestamp(OffsetDateTime time) {
    return Timestamp.newBuilder().setSeconds(time.toEpochSecond()).setNanos(time.truncatedTo(ChronoUnit.MILLIS).getNano()).build().toByteString();
  }
}
