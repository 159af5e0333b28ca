package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import dev.agwp.sdk.model.Job;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;

/** Reads whatever payload a server has taken. One that could not be read would cost all jobs of its claim their attempt. */
final class Answers {
  /** No key and no number is longer than its payload may be. */
  private static final int PAYLOAD_BYTES_MAX = 256 * 1024;
  static final JsonFactory PARSERS = new JsonFactoryBuilder()
      // A table of the keys that were read would keep thousands for good, and refuse a payload with many of one hash.
      .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
      .streamReadConstraints(StreamReadConstraints.builder().maxNumberLength(PAYLOAD_BYTES_MAX).maxNameLength(PAYLOAD_BYTES_MAX).build())
      .build();
  /** The fields of a message of the contract, in their order; empty for any other type. */
  private static final ClassValue<List<BeanPropertyDefinition>> FIELDS = new ClassValue<>() {
    @Override
    protected List<BeanPropertyDefinition> computeValue(Class<?> type) {
      return !type.getPackageName().equals(Job.class.getPackageName()) ? List.of()
          : Transport.JSON.getSerializationConfig().introspect(Transport.JSON.constructType(type)).findProperties();
    }
  };

  private Answers() {}

  /** The <code>{"status": "ok"}</code> of a gateway is no job. Other fields are not asked for: an older server may lack them. */
  static void requireFirstField(Object message) throws JsonMappingException {
    BeanPropertyDefinition first = FIELDS.get(message.getClass()).stream().findFirst().filter(BeanPropertyDefinition::isRequired).orElse(null);
    if (first != null && first.getAccessor().getValue(message) == null) {
      throw new JsonMappingException(null, "missing field " + first.getName());
    }
  }

  /** Returns an object with at least this field of the message. Serializing a whole page only to find its token would double the cost of a list. */
  static Object onlyField(Object message, String name) {
    return FIELDS.get(message.getClass()).stream().filter(field -> field.getName().equals(name)).findFirst()
        .<Object>map(field -> Collections.singletonMap(name, field.getAccessor().getValue(message))).orElse(message);
  }

  static <T> T read(ObjectMapper mapper, byte[] json, Class<T> type) throws IOException {
    try (JsonParser parser = PARSERS.createParser(new String(json, StandardCharsets.UTF_8))) {
      parser.setCodec(mapper);
      return mapper.readValue(parser, type);
    }
  }
}
