package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DecimalTest {
  record Prices(Decimal wrapped, List<Decimal> list, @JsonFormat(shape = JsonFormat.Shape.STRING) BigDecimal annotated, BigDecimal number) {}

  record Price(Decimal amount) {}

  private static final JobType<Prices> PRICES = JobType.of("prices", Prices.class);

  @ParameterizedTest
  @CsvSource({"9.90, 9.90", "1E-8, 0.00000001", "1E+2, 100", "-12345678901234567890.123456789012, -12345678901234567890.123456789012"})
  void decimal_strings_have_no_exponent_and_pass_the_strict_check(BigDecimal value, String plain) {
    Prices prices = new Prices(new Decimal(value), List.of(new Decimal(value)), value, value);

    assertThat(PRICES.request(prices).getPayload()).isEqualTo(Map.of("wrapped", plain, "list", List.of(plain), "annotated", plain, "number", value));
  }

  @Test
  void a_huge_exponent_is_rejected_instead_of_expanded() {
    Decimal one = Decimal.of("1");

    assertThatIllegalArgumentException().isThrownBy(() -> Decimal.of("1E+999999999")).withMessageContaining("scale");
    assertThatIllegalArgumentException().isThrownBy(() -> PRICES.request(new Prices(one, List.of(), new BigDecimal("1E-999999999"), BigDecimal.ONE)))
        .withMessageStartingWith("payload.annotated cannot be written as JSON");
  }

  @Test
  void only_a_string_of_digits_decodes() {
    assertThat(JobCodec.DEFAULT.decode(Map.of("amount", "9.90"), Price.class).amount().value()).isEqualTo(new BigDecimal("9.90"));
    for (Object invalid : List.of(7, 7.5, true, "", "7 euros", Map.of("value", "7"))) {
      assertThatIllegalArgumentException().as("%s", invalid).isThrownBy(() -> JobCodec.DEFAULT.decode(Map.of("amount", invalid), Price.class))
          .withMessageStartingWith("payload.amount: ");
    }
  }
}
