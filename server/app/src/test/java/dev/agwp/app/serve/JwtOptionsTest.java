package dev.agwp.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.agwp.server.access.JwtIssuer;
import dev.agwp.server.access.RequiredClaims;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.ParameterException;

/** Parsing and validation of the options of JWT issuers. No server starts. */
final class JwtOptionsTest {
  static final class Issuers {
    @ArgGroup(exclusive = false, multiplicity = "0..*")
    List<JwtOptions> all = new ArrayList<>();
  }

  private static List<JwtIssuer> parse(String line) {
    Issuers issuers = new Issuers();
    CommandLine command = new CommandLine(issuers);
    command.parseArgs(line.split(" ", -1));
    JwtOptions.check(command, issuers.all);
    return issuers.all.stream().map(JwtOptions::issuer).toList();
  }

  @Test
  void keys_and_required_claims_belong_to_their_own_issuer() {
    List<JwtIssuer> issuers = parse("--jwt-issuer https://a.example --jwt-audience x --jwt-require-claim a=1,2 --jwt-require-claim b=2 "
        + "--jwt-issuer b --jwt-audience x --jwt-jwks keys.json --jwt-principals ci "
        + "--jwt-issuer https://c.example --jwt-require-claim c=3 --jwt-audience x");

    assertThat(issuers).extracting(JwtIssuer::issuer, JwtIssuer::jwks, JwtIssuer::requiredClaims).usingRecursiveFieldByFieldElementComparator()
        .containsExactly(
            tuple("https://a.example", null, RequiredClaims.parse(List.of("a=1,2", "b=2"))),
            tuple("b", "keys.json", RequiredClaims.NONE),
            tuple("https://c.example", null, RequiredClaims.parse(List.of("c=3"))));
  }

  @Test
  void options_of_an_issuer_can_start_with_its_keys() {
    assertThat(parse("--jwt-jwks a.json --jwt-issuer a --jwt-audience x --jwt-principals * "
        + "--jwt-jwks b.json --jwt-issuer b --jwt-audience x --jwt-principals *"))
        .extracting(JwtIssuer::issuer, JwtIssuer::jwks).containsExactly(tuple("a", "a.json"), tuple("b", "b.json"));
  }

  @ParameterizedTest
  @CsvSource({
      "--jwt-issuer http://a.example, must be an https URL for OIDC discovery",
      "--jwt-issuer https://a.example, --jwt-issuer https://a.example needs --jwt-principals or --jwt-require-claim",
      "--jwt-issuer https://a.example --jwt-audience x --jwt-principals ci --jwt-issuer https://b.example, https://b.example needs --jwt-principals",
      "--jwt-issuer kubernetes/serviceaccount, otherwise set --jwt-jwks",
      "--jwt-issuer https://a.example --jwt-require-claim ref, --jwt-require-claim must be NAME=PATTERN",
      "--jwt-issuer https://a.example --jwt-require-claim =main, --jwt-require-claim must be NAME=PATTERN"})
  void invalid_options_are_usage_errors(String options, String message) {
    assertThatThrownBy(() -> parse(options + " --jwt-audience x")).isInstanceOf(ParameterException.class).hasMessageContaining(message);
  }
}
