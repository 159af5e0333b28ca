package dev.agwp.server.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.http.TlsFiles;
import dev.agwp.server.http.grizzly.Limits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Certificates;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alerts for Prometheus and the dashboard for Grafana, held against the metrics of a server. */
@CiTier
final class MonitoringTest {
  private static final Path DEPLOY = Path.of("deploy");
  private static final Pattern METRIC = Pattern.compile("\\bagwp_[a-z_]+");
  private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");

  @TempDir
  private Path folder;

  @Test
  void alerts_and_plots_ask_for_metrics_that_there_are() throws IOException, InterruptedException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      String jobId = api.aClaimedJob("w");
      api.call("heartbeat", jobId, "w").ok();
      api.call("complete", jobId, "w").ok();

      String told = api.get("/metrics").text() + new WithTls(database).metrics();

      for (String file : List.of("alerts.yaml", "grafana.json")) {
        assertThat(found(METRIC, file)).as(file).isNotEmpty().allSatisfy(metric -> assertThat(told).containsPattern("(?m)^" + metric + "[ {]"));
      }
    }
  }

  @Test
  void the_end_of_the_certificate_that_is_in_use_is_a_metric() throws IOException, InterruptedException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      WithTls server = new WithTls(database);
      double atFirst = server.end();

      server.authority.signEndingSoon("soon", "CN=localhost", 3_600);
      server.show("soon");

      await().until(() -> server.end() != atFirst);
      assertThat(server.end()).isLessThan(atFirst).isCloseTo(Instant.now().getEpochSecond() + 3_600, within(600.0));
    }
  }

  private final class WithTls {
    private final Certificates authority = new Certificates(folder);
    private final HttpClient client = HttpClient.newBuilder().sslContext(authority.client(null)).build();
    private final URI metrics;

    private WithTls(TestDatabase database) {
      authority.sign("server", "EC", "CN=localhost");
      show("server");
      TlsFiles.Options tls = new TlsFiles.Options(folder.resolve("cert.pem"), folder.resolve("key.pem"), null, Duration.ofMillis(50));
      metrics = URI.create("https://localhost:" + database.serve(Limits.of(100, 100), tls).base().getPort() + "/metrics");
    }

    private void show(String alias) {
      authority.writeChain(alias, folder.resolve("cert.pem"));
      authority.writeKey(alias, folder.resolve("key.pem"));
    }

    private String metrics() throws IOException, InterruptedException {
      return client.send(HttpRequest.newBuilder(metrics).build(), BodyHandlers.ofString()).body();
    }

    private double end() throws IOException, InterruptedException {
      return Double.parseDouble(metrics().replaceAll("(?s).*\nagwp_tls_not_after_timestamp_seconds (\\S+).*", "$1"));
    }
  }

  @Test
  void each_alert_says_what_to_do() throws IOException {
    String runbook = Files.readString(Path.of("docs/troubleshooting.md"));
    String alerts = Files.readString(DEPLOY.resolve("alerts.yaml"));

    assertThat(found(ALERT, "alerts.yaml")).isNotEmpty().allSatisfy(line -> {
      String name = line.substring("alert: ".length());
      assertThat(runbook).contains("\n## " + name + "\n");
      assertThat(alerts).contains("runbook: server/docs/troubleshooting.md#" + name.toLowerCase(Locale.ROOT) + "\n");
    });
  }

  @Test
  void each_alert_fires_when_it_should_and_not_before() {
    Command.run(DEPLOY, List.of(Command.installed("promtool", "prometheus"), "test", "rules", "alerts-test.yaml")).orThrow();
  }

  private static TreeSet<String> found(Pattern pattern, String file) throws IOException {
    return pattern.matcher(Files.readString(DEPLOY.resolve(file))).results().map(MatchResult::group)
        .collect(TreeSet::new, TreeSet::add, TreeSet::addAll);
  }
}
