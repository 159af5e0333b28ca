package dev.agwp.server.operations.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * A server with CI work. ag-worker runs the gates and the nightly tests of {@link DemoShop}. The queues image-scan and docs simulate SDK workers
 * through the API, with generated chart statistics.
 */
final class DemoData {
  static final String TRACE = """
      java.net.SocketTimeoutException: Read timed out
      \tat java.base/sun.nio.ch.NioSocketImpl.timedRead(NioSocketImpl.java:288)
      \tat com.example.scan.RegistryClient.fetchLayer(RegistryClient.java:142)
      \tat com.example.scan.Scanner.run(Scanner.java:57)""";

  final Api api;
  final String passedCommit;
  final String failedCommit;
  final String failedCheck;
  final String failedCommand;
  final String crashedCommand;
  final String deadJob;
  final String contestedJob;
  private final TestDatabase database;

  DemoData(TestDatabase database, Api api, DemoShop shop) throws IOException {
    this.database = database;
    this.api = api;
    api.patch("/v1/webhooks/chat", Webhooks.PAUSED.replace("true", "false")).ok();
    api.patch("/v1/schedules/nightly-scan", "{\"cron\": \"30 2 * * *\", \"job\": {\"queue\": \"image-scan\"}}").ok();
    api.post("/v1/leases", "{\"repo\": \"acme/shop\", \"paths\": [\"db/migrations/\"], \"holder\": \"release\"}").ok();
    deadJob = scans();
    contestedJob = contested();
    shop.startCheckWorker("runner-1");
    shop.startCheckWorker("runner-3");
    shop.gate("shop-team", "Add tax to the cart total", "Math.round((net - discount) * 119) / 100", 0);
    passedCommit = shop.gate("release-bot", "Limit the discount to the price", "Math.round(Math.max(0, net - discount) * 119) / 100", 0);
    failedCommit = shop.gate("shop-team", "Apply discounts to gift cards", "Math.round(net * 119) / 100 - discount", 1);
    failedCommand = enqueueNightly("{\"suite\": \"cart\"}");
    shop.runOnce("nightly", "runner-1", DemoShop.TESTS, 1);
    crashedCommand = enqueueNightly("{\"suite\": \"cart\", \"report\": true}");
    shop.runOnce("nightly", "runner-1", DemoShop.TESTS + "; cat coverage.txt || exit 75", 3);
    failedCheck = api.get("/v1/jobs?queue=ci&outcome=failed").ok().at("/jobs/0/job_id").asText();
    IntStream.range(0, 14).forEach(i -> enqueue("deploy", "preview", "pr=" + (4810 + i)));
    database.change("update job set run_at = run_at - 1380000, created_at = created_at - 1380000 where queue = 'deploy'");
    enqueue("image-scan", "shop-web:2.15", "image=shop-web");
    api.call("heartbeat", claim("image-scan", "scanner-1"), "scanner-1", "\"fencing_token\": 1", "\"lease_seconds\": 3600", "\"progress\": 60",
        "\"status_message\": \"layer 6 of 10\"").ok();
    AuditRows.awaitSealed(database);
    await().atMost(Duration.ofSeconds(30)).until(() -> api.get("/v1/workers").ok().get("workers").size() == 6
        && api.get("/v1/webhooks/chat").ok().path("failures").asInt() > 0);
    history();
  }

  private String enqueueNightly(String payload) {
    return api.post("/v1/jobs", "{\"queue\": \"nightly\", \"max_attempts\": 1, \"payload\": " + payload + "}").ok().get("job_id").asText();
  }

  /** Returns a dead job. */
  private String scans() {
    String dead = "";
    for (int i = 0; i < 24; i++) {
      String image = List.of("shop-web", "shop-api", "billing").get(i % 3);
      enqueue("image-scan", image + ":2." + i / 3, "image=" + image);
      String worker = "scanner-" + (1 + i % 2);
      String id = claim("image-scan", worker);
      if (i % 8 == 7) {
        dead = id;
        log(id, worker, 1, "Pulling " + image + "\nlayer 1 of 10\rlayer 4 of 10\n");
        api.call("fail", id, worker, "\"fencing_token\": 1", "\"terminal\": true",
            "\"reason\": \"" + (i < 8 ? "image_not_found" : "registry_timeout") + '"',
            "\"message\": \"" + TRACE.replace("\n", "\\n").replace("\t", "\\t") + '"').ok();
      } else {
        api.call("complete", id, worker, "\"fencing_token\": 1").ok();
      }
    }
    database.change("update job set created_at = created_at - 14000000 + seq * 60000, claimed_at = created_at - 13999000 + seq * 60000, "
        + "finished_at = created_at - 13990000 + seq * 60400 where job_id <> '" + dead + "'");
    return dead;
  }

  /** A job whose first worker stalls until its lease has expired, and then tries to complete it. */
  private String contested() {
    enqueue("docs", "link-check", "branch=main");
    String id =
        api.post("/v1/jobs/claim", "{\"queues\": [\"docs\"], \"worker\": \"laptop\", \"lease_seconds\": 1}").ok().at("/jobs/0/job_id").asText();
    log(id, "laptop", 1, "Checking 212 pages\n");
    claim("docs", "runner-2");
    api.call("complete", id, "laptop", "\"fencing_token\": 1").refused(409, "failed_precondition");
    log(id, "runner-2", 2, "Checking 212 pages\n\033[32mAll 1,930 links resolve\033[0m\n");
    api.call("complete", id, "runner-2", "\"fencing_token\": 2", "\"result\": {\"pages\": 212, \"links\": 1930}").ok();
    return id;
  }

  private void history() {
    Random random = new Random(7);
    long now = System.currentTimeMillis();
    List<String> rows = new ArrayList<>();
    for (long intervalMs : List.of(60_000L, 1_800_000L, 10_800_000L)) {
      for (int i = 1; i < 60; i++) {
        for (String queue : List.of("docs", "image-scan")) {
          double load = Math.max(0, Math.sin(i / 4.0 + queue.length()) + random.nextDouble()) * Math.sqrt(intervalMs / 60_000.0);
          long passed = Math.round(load * (queue.equals("docs") ? 1 : 5));
          long dead = queue.equals("image-scan") && i % 19 == 5 ? 1 : 0;
          long averageMs = 45_000L + random.nextInt(20_000);
          rows.add(
              "('%s', %d, %d, %d, 0, %d, %d, %d, %d)".formatted(queue, intervalMs, now - now % intervalMs - i * intervalMs, passed, dead,
                  Math.round(load * load * 3), passed * averageMs, passed == 0 ? 0 : averageMs * 2 + random.nextInt(40_000)));
        }
      }
    }
    database.change("insert into queue_history values " + String.join(", ", rows) + " on conflict do nothing");
  }

  private void enqueue(String queue, String name, String label) {
    api.post("/v1/jobs", "{\"queue\": \"%s\", \"name\": \"%s\", \"labels\": [\"%s\"]}".formatted(queue, name, label)).ok();
  }

  private String claim(String queue, String worker) {
    JsonNode claimed = api.post("/v1/jobs/claim", "{\"queues\": [\"%s\"], \"worker\": \"%s\", %s}".formatted(queue, worker, Api.SOON)).ok();
    return claimed.at("/jobs/0/job_id").asText();
  }

  private void log(String jobId, String worker, int token, String text) {
    api.call("log", jobId, worker, "\"fencing_token\": " + token, "\"offset\": 0",
        "\"data\": \"" + Base64.getEncoder().encodeToString(text.getBytes(UTF_8)) + '"').ok();
  }
}
