package dev.agwp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a real process prints at its loudest is searched for the secrets that it was given, where all goes well and where it does not. */
@CiTier
final class SecretsTest {
  /** Part of every secret here but the token; of base64, so that it can be that of a webhook. */
  private static final String SECRET = "S3CRET00";
  private static final String WEBHOOK =
      "{\"url\": \"http://127.0.0.1:1/" + SECRET + "?key=" + SECRET + "\", \"secret\": \"whsec_" + SECRET.repeat(4) + "\"}";

  @TempDir
  private Path folder;

  @Test
  @Thorough
  void no_secret_of_a_caller_a_webhook_or_the_database_is_logged_whatever_fails() throws IOException, InterruptedException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      String token = database.aToken("ci", Scope.values());
      try (Running server = new AgwpCommand(folder).start("serve", "--port", "0", "--log-level", "debug",
          "--db", database.url() + "&password=" + SECRET, "--webhook-host", "127.0.0.1", "--webhook-network", "127.0.0.1/32")) {
        Api api = Api.at(server.address()).as(token);
        api.patch("/v1/webhooks/ci", WEBHOOK).ok();
        api.aQueuedJob("\"payload\": {\"password\": \"" + SECRET + "\"}");
        await().until(() -> Files.readString(server.log()).contains("webhook ci: "));
        sendInTheWrongPlaces(new RawHttp(server.address()), token);
        // PostgreSQL quotes the row that it refuses.
        database.change("alter table webhook add constraint of_the_test check (name = 'ci')");
        api.patch("/v1/webhooks/other", WEBHOOK).refused(500, "internal");
        database.goAway();
        api.get("/v1/queues").refused(503, "unavailable");
        server.process().destroy();
        server.process().waitFor();

        assertThat(Files.readString(server.log())).contains("GET v1/queues 401", "of_the_test", "database unavailable")
            .contains("Database: PostgreSQL, jdbc:postgresql://")
            .doesNotContain(SECRET, token.substring("agwp_0123456789abcdef_".length()));
      }
    }
  }

  private static void sendInTheWrongPlaces(RawHttp raw, String token) {
    raw.send("GET /v1/queues?access_token=" + token + " HTTP/1.1", "", new byte[0]);
    raw.send("GET /v1/queues?access_token=" + token + "%zz HTTP/1.1", "", new byte[0]);
    for (String header : List.of("Authorization: " + token, "Authorization: Bearer " + token + "\u0000", "Authorization : Bearer " + token,
        "Authorization: Basic " + SECRET, "Cookie: token=" + token, "Proxy-Authorization: Bearer " + token)) {
      raw.send("GET /v1/queues HTTP/1.1", header + "\r\n", new byte[0]);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"//127.0.0.1:1/a/b?password=" + SECRET, "//127.0.0.1/a?password=" + SECRET + "%zz",
      "//me:" + SECRET + "@127.0.0.1/a", "//me:" + SECRET + "@127.0.0.1:1/a", "//127.0.0.1:1/a&user=me&password=" + SECRET,
      "//127.0.0.1:1/a?user=me?password=" + SECRET, "//127.0.0.1:1/a?sslmode=require,password=" + SECRET})
  void a_mistyped_url_of_the_database_is_refused_with_its_form_and_without_its_password(String mistyped) {
    Finished refused = new AgwpCommand(folder).run("token", "list", "--db", "jdbc:postgresql:" + mistyped);

    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.output()).contains("jdbc:postgresql://HOST:PORT/NAME").doesNotContain(SECRET, "\tat ");
  }
}
