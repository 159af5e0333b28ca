package dev.agwp.server.http.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import dev.agwp.server.message.Job;
import dev.agwp.spec.Contract;
import jakarta.validation.Validation;
import jakarta.validation.Validator;
import jakarta.validation.metadata.PropertyDescriptor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What these rules allow Hibernate Validator never sees, so each field must be to both the same. */
final class ValueRulesTest {
  private static final Contract CONTRACT = Contract.load();
  private static final Validator VALIDATOR = Validation.buildDefaultValidatorFactory().getValidator();

  @ParameterizedTest
  @MethodSource("messages")
  void what_hibernate_validator_refuses_is_not_allowed(Class<?> message) {
    ValueRules rules = new FieldRules(CONTRACT).of(message);
    for (PropertyDescriptor field : VALIDATOR.getConstraintsForClass(message).getConstrainedProperties()) {
      ValueRules ofField = rules.fields().get(SnakeCaseStrategy.INSTANCE.translate(field.getPropertyName())).rules();
      for (Object value : around(ofField, field.getElementClass())) {
        assertThat(ofField.allow(value)).as("%s %s", field.getPropertyName(), value)
            .isEqualTo(VALIDATOR.validateValue(message, field.getPropertyName(), value).isEmpty());
      }
    }
  }

  private static Stream<Class<?>> messages() throws ClassNotFoundException {
    List<Class<?>> messages = new ArrayList<>();
    for (var schema : CONTRACT.document().at("/components/schemas").properties()) {
      if (schema.getKey().endsWith("Request")) {
        messages.add(Class.forName(Job.class.getPackageName() + "." + schema.getKey()));
      }
    }
    return messages.stream();
  }

  /** Null, and values on both sides of each limit. */
  private static List<Object> around(ValueRules rules, Class<?> type) {
    List<Object> values = new ArrayList<>(Arrays.asList((Object) null));
    for (long limit : new long[] {rules.least() - 1, rules.least(), rules.most(), rules.most() + 1}) {
      if (type == Integer.class) {
        values.add((int) limit);
      } else if (type == Long.class) {
        values.add(limit);
      } else if (type == String.class && limit >= 0 && limit < BodyLimit.BYTES_MAX) {
        Stream.of("a", " ", "|", "\n", "\ud83d\ude80").forEach(text -> values.add(text.repeat((int) limit)));
      } else if (type == List.class && limit >= 0 && limit < BodyLimit.BYTES_MAX) {
        values.add(Collections.nCopies((int) limit, null));
        values.add(Collections.nCopies((int) limit, rules.items().pattern() == null ? null : "|"));
      } else if (type == byte[].class) {
        values.add(new byte[0]);
      }
    }
    return values;
  }
}
