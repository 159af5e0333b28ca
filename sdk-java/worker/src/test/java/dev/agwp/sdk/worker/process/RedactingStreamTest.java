package dev.agwp.sdk.worker.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RedactingStreamTest {
  private final ByteArrayOutputStream result = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      hunter2     | a hunter2 b hunter2 | a *** b ***
      hunter2     | hunhunter2 hunter   | hun*** hunter
      pässwörd    | ü pässwörd ü        | ü *** ü
      abc,abcdef  | abcdef abcde abc    | *** ***de ***
      abcd,cdef   | abcdef abcde.       | *** ***e.
      aba         | ababa ab            | *** ab
      unrelated   | a://u:long@pass@h/x | a://u:***@h/x
      unrelated   | a://u:1234567@h b:  | a://u:1234567@h b:
      unrelated   | a://h:8080/user/x@y | a://h:8080/user/x@y
      'x,, '      | a x b               | a *** b
      """)
  void secrets_are_masked_however_the_output_is_split(String secrets, String output, String expected) throws IOException {
    byte[] bytes = output.getBytes(UTF_8);
    for (int size = 1; size <= bytes.length; size++) {
      result.reset();
      try (RedactingStream stream = new RedactingStream(() -> List.of(secrets.split(",", -1)), List.of(result))) {
        for (int from = 0; from < bytes.length; from += size) {
          stream.write(bytes, from, Math.min(size, bytes.length - from));
        }
      }
      assertThat(result.toString(UTF_8)).as("writes of %d bytes", size).isEqualTo(expected);
    }
  }

  @Test
  void only_a_possible_start_of_a_secret_is_held_back() throws IOException {
    new RedactingStream(() -> List.of("hunter2"), List.of(result)).write("building\nhun".getBytes(UTF_8));

    assertThat(result.toString(UTF_8)).isEqualTo("building\n");
  }

  @Test
  void old_and_new_value_of_a_rotated_secret_are_masked() throws IOException {
    List<String> secrets = new ArrayList<>(List.of("first\n"));
    try (RedactingStream stream = new RedactingStream(() -> secrets, List.of(result))) {
      secrets.set(0, "second");
      stream.write("first second".getBytes(UTF_8));
    }

    assertThat(result.toString(UTF_8)).isEqualTo("*** ***");
  }
}
