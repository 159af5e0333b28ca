package dev.agwp.cli;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.app.Main;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that call a server, against one that runs. */
@CiTier
final class RemoteCommandsTest {
  private static final Pattern TASK = Pattern.compile("(?m)^\\| .+ \\| `agwp(?:-server)? (.+)` \\|$");

  private static TestDatabase database;
  private static Api api;

  @TempDir
  private Path folder;

  @BeforeAll
  static void serve() {
    database = TestDatabase.sqlite();
    api = database.serve(Webhooks.LOOPBACK);
  }

  @AfterAll
  static void stop() {
    database.close();
  }

  @Test
  void doctor_neither_asks_for_each_of_very_many_queues_nor_names_them_all() {
    try (TestDatabase many = TestDatabase.sqlite()) {
      many.change("with recursive numbers (n) as (select 10001 union all select n + 1 from numbers where n < 12500) "
          + "insert into queue (name, created_at, paused) select 'q' || n, 1, n > 12470 from numbers");
      many.change("insert into unfenced_call (queue, principal, worker, calls, last_at) values ('q12400', 'ci', 'w', 1, unixepoch() * 1000)");
      many.change("insert into attestation_fault (queue, principal, worker, kind, completions, last_at) "
          + "values ('q12401', 'ci', 'v', 'missing', 1, unixepoch() * 1000)");
      Api served = many.serve();

      assertThat(here("doctor", "--server", served.base().toString()).out())
          .contains("has 2500 queues", "paused queues: q12471, ", ", q12490 and 10 more. ", "30 days by ci|w. ", "reject those from ci|v. ");
      assertThat(served.get("/metrics").text()).containsPattern("_count\\{.*getQueue.*} 2\n");
    }
  }

  @Test
  void each_task_of_the_night_is_one_command() throws IOException {
    String dead = aJobThatDied("validate", "checker_crashed");
    String stuck = aJob("validate");
    claim("validate", "w7");
    database.change("update job set created_at = 1");
    api.call("heartbeat", stuck, "w7").ok();
    String unwanted = aJob("imports");
    api.post("/v1/leases", "{\"repo\": \"acme/site\", \"paths\": [\"docs/\"], \"holder\": \"alice\"}").ok();

    Iterator<String> tasks = TASK.matcher(Files.readString(Checkout.path("server/docs/cli.md"))).results().map(row -> row.group(1)).iterator();

    assertThat(run(tasks.next())).contains("is reachable", "calls without a fencing token in the last 30 days by local|w7", "audit log");
    assertThat(run(tasks.next())).contains(stuck, "local|w7", "active ").doesNotContain(dead);
    assertThat(run(tasks.next())).contains(dead, "checker_crashed: it fell over").doesNotContain(stuck);
    assertThat(run(tasks.next())).contains("Changed 1 of 1 job.");
    assertThat(api.job(dead).path("state").asText()).isEqualTo("queued");
    assertThat(run(tasks.next())).contains("validate is paused: 1 queued, 1 claimed. Claimed jobs keep running.");
    assertThat(api.get("/v1/queues/validate").ok().path("paused").asBoolean()).isTrue();
    assertThat(run(tasks.next())).contains("Changed 1 of 1 job.");
    assertThat(api.job(unwanted).path("state").asText()).isEqualTo("cancelled");
    AuditRows.awaitSealed(database);
    assertThat(run(tasks.next())).contains("queue_updated", "job_failed", stuck).doesNotContain(unwanted);
    assertThat(run(tasks.next())).containsPattern("local\\|w7 +1 +\\d+s +1 ");
    assertThat(run(tasks.next())).contains("local|alice", "docs/");
    assertThat(run(tasks.next())).contains("LAST USED");
    assertThat(tasks).isExhausted();
  }

  @Test
  void jobs_are_found_by_their_outcome_and_by_how_new_they_are() {
    String old = aJob("verdicts");
    claim("verdicts", "w1");
    api.post("/v1/jobs/" + old + "/complete", "{\"worker\": \"w1\", \"fencing_token\": 1, \"outcome\": \"failed\"}").ok();
    database.change("update job set created_at = 1");
    String recent = aJob("verdicts");

    assertThat(run("jobs list --outcome failed")).contains(old).doesNotContain(recent);
    assertThat(run("jobs list --newer 1h")).contains(recent).doesNotContain(old);
    assertThat(call("jobs", "cancel", "--queue", "verdicts", "--outcome", "failed", "--yes").err()).contains("cannot be changed");
    assertThat(api.job(recent).path("state").asText()).isEqualTo("queued");
  }

  @Test
  void what_a_variable_that_is_not_set_leaves_is_wrong_usage_and_changes_nothing() {
    String job = aJob("unset");

    assertThat(call("jobs", "show", "")).extracting(Ran::status, ran -> ran.err().lines().findFirst().orElse("")).containsExactly(2, "JOB is empty");
    assertThat(call("jobs", "wait", "").status()).isEqualTo(2);
    assertThat(call("audit", "list", "").status()).as("where it means all").isZero();
    assertThat(call("jobs", "cancel", job, "").status()).isEqualTo(2);
    assertThat(call("jobs", "cancel", "--queue", "unset", "--text", " ", "--yes").err()).startsWith("--text is blank");
    assertThat(api.job(job).path("state").asText()).isEqualTo("queued");
  }

  @Test
  void a_schedule_is_made_listed_paused_and_removed() {
    assertThat(call("schedules", "set", "yearly", "0 0 1 1 *", "{\"queue\": \"reports\"}").out())
        .startsWith("yearly: next run at ").contains("-01-01T00:00");
    assertThat(call("schedules").out()).containsPattern("yearly +reports +0 0 1 1 \\* +UTC ");
    assertThat(call("schedules", "pause", "yearly").out()).isEqualTo("yearly: paused\n");
    assertThat(call("schedules", "resume", "yearly").out()).contains("-01-01T00:00");
    assertThat(call("schedules", "remove", "yearly").out()).startsWith("Removed: {\"schedule\":\"yearly\"");
    assertThat(call("schedules", "pause", "yearly").err()).contains("there is no schedule named yearly");
    assertThat(call("schedules", "set", "yearly", "0 0 1 1 *", "reports").err()).contains("JOB must be a JSON object");
  }

  @Test
  void a_webhook_is_made_with_a_secret_that_is_printed_once() {
    String[] set = {"webhooks", "set", "ci", "http://127.0.0.1:1/", "--queue", "none", "--kinds", "job_completed"};
    assertThat(call(set).out().strip()).isEqualTo(database.rows("select secret from webhook").get(0));
    assertThat(call(set).out()).isEmpty();
    call("webhooks", "pause", "ci");
    assertThat(call("webhooks").out()).containsPattern("ci +paused +none +http://127.0.0.1:1/");
    assertThat(call("webhooks", "resume", "ci", "--after", "0").err()).isEqualTo("ci is active. Delivery continues after event 0.\n");
    assertThat(call("webhooks", "set", "ci", "http://127.0.0.1:1/", "--queue", "").err()).contains("the events of all queues");
    assertThat(call("webhooks", "remove", "ci").out()).startsWith("Removed: ");
    assertThat(call("webhooks", "set", "ci", "https://ci.example/").err()).contains("--webhook-host ci.example");
  }

  @Test
  void a_queue_is_limited_and_its_jobs_are_released_moved_counted_and_waited_for() {
    assertThat(call("queues", "set", "set", "{\"concurrency\": 1}").err()).contains("has no field concurrency; valid fields: ", "concurrency_limit");
    call("queues", "set", "set", "{\"concurrency_limit\": 1}");
    assertThat(call("queues", "show", "set").out()).containsPattern("concurrency_limit +1");
    String dead = aJobThatDied("set", "timeout");
    String job = aJob("set");
    claim("set", "gone");

    assertThat(call("jobs", "release", "--worker", "gone", "--yes").out()).isEqualTo("Changed 1 of 1 job.\n");
    call("jobs", "move", "--queue", "set", "--priority", "4", "--yes");

    assertThat(api.job(job).path("priority").asInt()).isEqualTo(4);
    assertThat(call("jobs", "count", "--queue", "set", "--by", "error_reason").out()).containsPattern("1 +timeout");
    assertThat(call("jobs", "wait", dead)).isEqualTo(new Ran(1, "dead timeout: it fell over\n", ""));
  }

  @Test
  void an_error_is_named_by_its_whole_reason_and_a_text_by_any_part() {
    String meant = aJobThatDied("reasons", "disk");
    String other = aJobThatDied("reasons", "disk_image_missing");

    assertThat(call("jobs", "list", "--queue", "reasons", "--error", "disk").out()).contains(meant).doesNotContain(other);
    assertThat(call("jobs", "list", "--queue", "reasons", "--text", "disk").out()).contains(meant, other);
  }

  @Test
  void programs_get_a_line_of_json_with_all_fields() {
    String id = call("jobs", "enqueue", "json", "{\"payload\": {\"path\": \"é\"}, \"priority\": 3}").out().strip();

    Ran listed = call("jobs", "list", "--queue", "json", "--json");

    assertThat(listed.out().lines()).hasSize(1);
    assertThat(listed.out()).startsWith("{\"job_id\":\"" + id + "\"").contains("\"payload\":{\"path\":\"\\u00E9\"}", "\"priority\":3");
    assertThat(call("jobs", "show", id, "--json")).isEqualTo(listed);
  }

  @Test
  void many_jobs_are_changed_only_after_a_yes() {
    String first = aJob("many");
    String second = aJob("many");

    Ran asked = call("jobs", "cancel", "--queue", "many");

    assertThat(asked).isEqualTo(new Ran(1, "Would cancel 2 queued or claimed jobs. Add --yes to apply the change.\n", ""));
    assertThat(List.of(api.job(first), api.job(second))).allMatch(job -> job.path("state").asText().equals("queued"));
    assertThat(call("jobs", "cancel").err()).contains("Specify either job IDs or filters");
    assertThat(call("jobs", "cancel", first, "--queue", "many").err()).contains("Specify either job IDs or filters");
    assertThat(call("jobs", "cancel", first).out()).isEqualTo("Changed 1 of 1 job.\n");
    assertThat(call("jobs", "retry", first, "no-job")).satisfies(partly -> {
      assertThat(partly.status()).isEqualTo(1);
      assertThat(partly.output()).contains("no-job: ", "Changed 1 of 2 jobs.");
    });
  }

  @Test
  void whatever_is_wrong_is_told_with_what_to_do() throws IOException {
    assertThat(here("queues", "--server", "http://127.0.0.1:1")).satisfies(none -> {
      assertThat(none.status()).isEqualTo(69);
      assertThat(none.err()).startsWith("No response from http://127.0.0.1:1").contains("Start the server").hasLineCount(1);
    });
    assertThat(here("doctor", "--server", "http://127.0.0.1:1").out()).containsPattern("fault +server +No response");
    HttpServer another = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    another.start();
    assertThat(here("queues", "--server", "http://127.0.0.1:" + another.getAddress().getPort()).err()).contains("not an AGWP response");
    another.stop(0);
    assertThat(call("queues", "pause", "typo").err()).contains(
        "typo; check the name, or enqueue a job there first. See agwp-server");
    assertThat(call("queues", "--server", "http://127.0.0.1:1", "pause", "typo").err()).startsWith("Specify --server after pause");
    assertThat(api.get("/v1/queues/typo").status()).isEqualTo(404);
    Path token = Files.writeString(folder.resolve("token"), "agwp_wrong_one");
    assertThat(call("queues", "--token-file", token.toString()).err()).contains("Specify a valid token with --token-file or AGWP_TOKEN");
    assertThat(here("queues", "--server", "http://agwp.example", "--token-file", token.toString()).err()).contains("use https");
  }

  @Test
  void a_list_goes_on_after_a_page_that_a_proxy_refused_for_now() throws IOException {
    List<String> ids = Stream.generate(() -> api.post("/v1/jobs", "{\"queue\": \"paged\"}").json().get("job_id").asText()).limit(2).toList();
    Iterator<Integer> statuses = List.of(429, 200, 503, 200).iterator();
    HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    proxy.createContext("/", call -> {
      int status = statuses.next();
      String page = call.getRequestURI().toString().replaceFirst("page_size=\\d+", "page_size=1");
      byte[] body = (status == 200 ? api.get(page).ok().toString() : "later").getBytes(StandardCharsets.UTF_8);
      call.getResponseHeaders().add("Retry-After", "Thu, 01 Jan 2026 00:00:00 GMT");
      call.getResponseHeaders().add("Agwp-Version", "2.0.0");
      call.sendResponseHeaders(status, body.length);
      call.getResponseBody().write(body);
      call.close();
    });
    proxy.start();

    Ran listed = here("jobs", "list", "--queue", "paged", "--server", "http://127.0.0.1:" + proxy.getAddress().getPort());
    proxy.stop(0);

    assertThat(listed.out()).as(listed.err()).contains(ids);
    assertThat(statuses).isExhausted();
  }

  @Test
  void what_a_job_says_cannot_steer_the_terminal() {
    String id = aJobThatDied("steer", "\\u001b[2J\\u202ered");

    assertThat(call("jobs", "list", "--queue", "steer").out()).contains(id).doesNotContain("\u001b", "\u202e");
  }

  @Test
  void tail_prints_changes_as_they_are_made() throws InterruptedException {
    StringWriter out = new StringWriter();
    String[] command = {"jobs", "tail", "tailed", "--server", api.base().toString()};
    Thread tail = new Thread(() -> Main.commandLine(command).setOut(new PrintWriter(out, true)).execute(command));
    tail.start();
    try {
      await().until(() -> {
        aJob("tailed");
        return out.toString().contains("job_enqueued  local  tailed ");
      });
    } finally {
      tail.interrupt();
      tail.join();
    }
  }

  @Test
  void watch_shows_a_list_again_and_again() throws InterruptedException {
    StringWriter out = new StringWriter();
    String[] command = {"jobs", "list", "--queue", "watched", "--watch", "--server", api.base().toString()};
    Thread watch = new Thread(() -> Main.commandLine(command).setOut(new PrintWriter(out, true)).execute(command));
    watch.start();
    try {
      await().until(() -> out.toString().contains("STATE"));
      String later = aJob("watched");
      await().until(() -> out.toString().contains(later));
    } finally {
      watch.interrupt();
      watch.join();
    }
  }

  @Test
  void a_shell_completes_commands_and_options() throws IOException {
    Path script = Files.writeString(folder.resolve("completion"), here("completion", "bash").out());

    assertThat(Command.run(new ProcessBuilder("bash", "-c", ". " + script + "; COMP_WORDS=(agwp-server jobs ret); COMP_CWORD=2; "
        + "_complete_agwp-server; echo ${COMPREPLY[@]}")).output()).isEqualTo("retry\n");
    assertThat(here("completion", "fish").out().lines()).contains("complete -c agwp-server -n '__fish_seen_subcommand_from jobs; and "
        + "__fish_seen_subcommand_from retry; and not __fish_seen_subcommand_from ' -l yes -d 'Apply the change to all matching jobs (default: "
        + "a dry run that only counts them).'");
  }

  private static String run(String task) {
    List<String> words = List.of(task.split(" "));
    Stream<String> where = words.get(0).equals("token") ? Stream.of("--db", database.url()) : Stream.of("--server", api.base().toString());
    Ran ran = here(Stream.concat(words.stream(), where).toArray(String[]::new));
    assertThat(ran.status()).as(task + ": " + ran.output()).isZero();
    return ran.out();
  }

  private static Ran call(String... command) {
    return here(Stream.concat(Stream.of(command), Stream.of("--server", api.base().toString())).toArray(String[]::new));
  }

  private static String aJob(String queue) {
    return api.post("/v1/jobs", "{\"queue\": \"" + queue + "\", \"max_attempts\": 1}").ok().path("job_id").asText();
  }

  private static void claim(String queue, String worker) {
    assertThat(api.post("/v1/jobs/claim", "{\"queues\": [\"" + queue + "\"], \"worker\": \"" + worker + "\"}").ok().path("jobs")).hasSize(1);
  }

  private static String aJobThatDied(String queue, String reason) {
    String id = aJob(queue);
    claim(queue, "w1");
    api.call("fail", id, "w1", "\"fencing_token\": 1", "\"reason\": \"" + reason + "\"", "\"message\": \"it fell over\"").ok();
    return id;
  }
}
