package dev.agwp.server.contract.schema;

import static dev.agwp.server.contract.schema.TestContracts.checkField;
import static dev.agwp.server.contract.schema.TestContracts.quoted;
import static dev.agwp.server.contract.schema.TestContracts.tree;
import static dev.agwp.server.contract.schema.TestContracts.withField;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The asserted formats. */
final class SchemaFormatsTest {
  @ParameterizedTest
  @CsvSource({"time, format: date-time", "duration, format: duration", "decimal, format: decimal", "bytes, format: byte",
      "bytes, contentEncoding: base64"})
  void portable_forms_agree_with_the_sdks(String kind, String keyword) throws IOException {
    JsonNode cases = tree(Files.readString(Path.of("../compat-tests/wire-values.yaml"))).get(kind);
    JobContract contract = withField("{type: string, " + keyword + "}");

    assertThat(cases.get("arrives").valueStream().flatMap(JsonNode::valueStream)).isNotEmpty()
        .allSatisfy(value -> assertThat(checkField(contract, value.asText())).isEmpty());
    assertThat(cases.get("rejected").valueStream().filter(value -> !value.asText().equals("absent"))).isNotEmpty()
        .allSatisfy(value -> assertThat(checkField(contract, value.asText())).singleElement().asString().doesNotContain("secret", "4242"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      date-time | 2028-02-29T23:59:59+18:00   | 2027-02-29T00:00:00Z 2016-12-31T23:59:60Z 0000-01-01T00:00:00Z 2027-01-01T00:00Z
      date      | 2000-02-29                  | 1900-02-29 2027-04-31 2027-13-01 2027-1-1
      time      | 09:00:00Z 09:00:00.5-01:00  | 09:00:00 24:00:00Z 09:00:00+18:01 09:00:00.0123456789Z
      duration  | P1D -PT5S PT-1M-30S         | P PT P1DT P1Y P1M P1W PT1.5M pt5s
      decimal   | -0.5 7 1E+3 1e-7            | .5 5. 1,5 NaN 1e999999999 +1
      byte      | aGk= aA== abcd              | aGk aA= a=== -_8A aG=k
      uuid      | 0190B6A0-7c1e-7000-8000-00000000000a | 0190b6a07c1e7000800000000000000a 0190b6a0-7c1e-7000-8000-00000000000g
      email     | a.b+c@mail.example a@b      | a a@ @b a..b@c a@b@c a@-b
      hostname  | a a-b.example               | -a a- a..b a_b a.
      uri       | https://a.example/b?c#d urn:a | /a a.example https://a.example/<
      ipv4      | 0.0.0.0 192.0.2.255         | 192.0.2.256 192.0.2 192.0.02.1
      ipv6      | ::1 2001:db8::192.0.2.1     | 1::2::3 12345:: 192.0.2.1 fe80::1%eth0
      """)
  void string_format_is_asserted(String format, String valid, String invalid) {
    JobContract contract = withField("{format: " + format + "}");

    assertThat(Arrays.asList(valid.split(" "))).allSatisfy(text -> {
      assertThat(checkField(contract, quoted(text))).isEmpty();
      assertThat(checkField(contract, quoted(text + "\n"))).hasSize(1);
    });
    assertThat(Arrays.asList(invalid.split(" "))).allSatisfy(text -> assertThat(checkField(contract, quoted(text))).hasSize(1));
    assertThat(checkField(contract, "1")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"int32, 2147483647, 2147483648", "int32, -2147483648, 1.0", "int64, -9223372036854775808, -9223372036854775809",
      "int64, 9223372036854775807, 1e999999999"})
  void integer_format_is_asserted(String format, String valid, String invalid) {
    JobContract contract = withField("{format: " + format + "}");

    assertThat(checkField(contract, valid)).isEmpty();
    assertThat(checkField(contract, invalid)).containsExactly("payload/v must be a " + format.substring("int".length()) + "-bit integer");
  }

  @ParameterizedTest
  @ValueSource(strings = {"date-time", "duration", "decimal", "byte", "email", "hostname", "uri", "ipv6"})
  void long_string_is_rejected_without_overflowing_the_stack(String format) {
    JobContract contract = withField("{format: " + format + "}");

    for (String unit : List.of("a.", "11", "1:", "a@")) {
      assertThat(checkField(contract, quoted(unit.repeat(100_000) + " "))).singleElement().asString().startsWith("payload/v must be ");
    }
  }
}
