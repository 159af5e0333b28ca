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
import java.util.Optional;

/** Reads whatever payload a server has taken. One that could not be read would cost all jobs of its claim their attempt. */
final class Answers {
  /** No key and no number is longer than its payload may be. */
  private static final int PAYLOAD_BYTES_MAX = 256 * 1024;
  static final JsonFactory PARSERS = new JsonFactoryBuilder()
      // A table of the keys that were read would keep thousands for good, and refuse a payload with many of one hash.
      .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
      .streamReadConstraints(StreamReadConstraints.builder().maxNumberLength(PAYLOAD_BYTES_MAX).maxNameLength(PAYLOAD_BYTES_MAX).build())
      .build();
  /** Of a message of the contract its first field, such as job_id, which each that is answered must have. */
  private static final ClassValue<Optional<BeanPropertyDefinition>> FIRST_FIELD = new ClassValue<>() {
    @Override
    protected Optional<BeanPropertyDefinition> computeValue(Class<?> type) {
      return !type.getPackageName().equals(Job.class.getPackageName()) ? Optional.empty()
          : Transport.JSON.getSerializationConfig().introspect(Transport.JSON.constructType(type)).findProperties().stream().findFirst()
              .filter(BeanPropertyDefinition::isRequired);
    }
  };

  private Answers() {}

  /** The <code>{"status": "ok"}</code> of a gateway is no job. Other fields are not asked for: an older server may lack them. */
  static void requireFirstField(Object message) throws JsonMappingException {
    BeanPropertyDefinition first = FIRST_FIELD.get(message.getClass()).orElse(null);
    if (first != null && first.getAccessor().getValue(message) == null) {
      throw new JsonMappingException(null, "missing field " + first.getName());
    }
  }

  static <T> T read(ObjectMapper mapper, byte[] json, Class<T> type) throws IOException {
    try (JsonParser parser = PARSERS.createParser(new String(json, StandardCharsets.UTF_8))) {
      parser.setCodec(mapper);
      return mapper.readValue(parser, type);
    }
  }
}
