package dev.agwp.sdk.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretsTest {
  @ParameterizedTest
  @ValueSource(strings = {"AWS_SECRET_ACCESS_KEY", "PGPASSWORD", "MYSQL_PWD", "GITHUB_TOKEN", "OPENAI_API_KEY", "DB_PASS", "npm_config__auth",
      "stripeKey", "APIKEY", "GH_PAT"})
  void variable_with_a_secret_name_is_masked_from_eight_characters(String name) {
    assertThat(Secrets.inVariables(Map.of(name, "12345678"))).containsExactly("12345678");
    assertThat(Secrets.inVariables(Map.of(name, "1234567"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PATH", "PWD", "OLDPWD", "GIT_AUTHOR_NAME", "SSH_AUTH_SOCK", "TOKEN_FILE", "KEYBOARD", "GIT_ASKPASS", "TOKENIZER"})
  void ordinary_variable_is_not_masked(String name) {
    assertThat(Secrets.inVariables(Map.of(name, "/srv/shop/project"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      redis://:the-secret@cache:6379/0                        | the-secret
      postgres://app:the@secret@db/shop                       | the@secret
      https://the-secret@git.example/shop.git                 | the-secret
      jdbc:postgresql://db/shop?user=app&password=the-secret  | the-secret
      host=db password='the secret' dbname=warehouse          | the secret
      Server=db;Pwd=the-secret;Database=warehouse             | the-secret
      {"db": {"host": "warehouse", "password": "the-secret"}} | the-secret
      -Durl=jdbc:mysql://db?password=the-secret -Xmx1g        | the-secret
      """)
  void credential_inside_any_variable_is_masked(String value, String secret) {
    assertThat(Secrets.inVariables(Map.of("SETTING", value))).containsExactly(secret);
  }

  @Test
  void declared_secret_is_masked_at_any_length_and_line_by_line() {
    assertThat(Secrets.declared("ab\r\n  cd\n")).containsExactly("ab", "cd");
    assertThat(Secrets.declared("{\n\"user\": \"ci\", \"password\": \"abc\", \"pem\": \"first-line\\nsecond-line\"\n}"))
        .contains("abc", "first-line", "second-line").doesNotContain("{", "ci");
  }

  @Test
  void parts_around_bytes_that_the_locale_cannot_decode_are_masked() {
    assertThat(Secrets.inVariables(Map.of("PASSWORD", "first-part\uFFFD\uFFFDsecond-part"))).containsExactly("first-part", "second-part");
  }
}
