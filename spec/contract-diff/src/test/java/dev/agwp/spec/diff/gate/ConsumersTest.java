package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.consumers.Consumers;
import dev.agwp.spec.diff.consumers.Traffic;
import dev.agwp.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which consumer a change breaks, on our own contract. */
final class ConsumersTest {
  private static final Change REMOVED = new Change(Rule.OPERATION_REMOVED, "claimJob", "post /v1/jobs/claim", "");
  private static final Change SENT = new Change(Rule.REQUEST_LIMIT_TIGHTENED, "FailJobRequest.message", "maxLength 4096", "maxLength 100");
  private static final Change ANSWERED = new Change(Rule.RESPONSE_PROPERTY_REMOVED, "Job.summary", "string", "");
  private static final Change REQUIRED = new Change(Rule.REQUEST_PROPERTY_REQUIRED, "FailJobRequest.message", "optional", "required");
  private static final Change EVERYWHERE = new Change(Rule.SERVER_URL_REMOVED, "servers", "/", "");

  private static Consumers of(String text) {
    return new Consumers(Traffic.parse(text), Contract.load(), Contract.load());
  }

  @Test
  void a_change_touches_those_who_call_what_it_changes() {
    Consumers consumers = of("""
        # an access log, cut to who, method and path
        worker  POST /api/v1/jobs/claim
        worker  POST https://agwp.example/v1/jobs/7f/fail?trace=1
        board   GET  /v1/jobs/claim
        billing failJob reason
        old     GET  /v0/jobs
        """);

    assertThat(consumers.touchedBy(REMOVED).consumers()).containsExactly("worker");
    assertThat(consumers.touchedBy(SENT).consumers()).as("billing sends no message").containsExactly("worker");
    assertThat(consumers.touchedBy(REQUIRED).consumers()).as("and must from now on").containsExactly("billing", "worker");
    assertThat(consumers.touchedBy(ANSWERED).consumers()).as("each reads a job, but billing its reason alone").containsExactly("board", "worker");
    assertThat(consumers.touchedBy(EVERYWHERE).consumers()).containsExactly("billing", "board", "worker");
    assertThat(consumers.unknown()).containsExactly("GET /v0/jobs");
    assertThatThrownBy(() -> of("worker\n")).hasMessageContaining("expected a consumer followed by");
  }

  @Test
  void a_har_file_tells_which_program_sends_what() {
    Consumers consumers = of("""
        {"log": {"entries": [{
          "request": {"method": "POST", "url": "http://agwp.example/v1/jobs/7f/fail",
            "headers": [{"name": "user-agent", "value": "agwp-go/1.6 linux"}],
            "postData": {"text": "{\\"reason\\":\\"crashed\\"}"}},
          "response": {"content": {"text": "{\\"summary\\":\\"x\\"}"}}}]}}
        """);

    assertThat(consumers.touchedBy(ANSWERED).consumers()).containsExactly("agwp-go");
    assertThat(consumers.touchedBy(SENT).consumers()).isEmpty();
  }

  @Test
  void a_break_names_its_consumers_with_operation_and_field(@TempDir Path folder) throws IOException {
    Path list = Files.writeString(folder.resolve("list"), "billing completeJob fencing_token\nlegacy completeJob outcome\n");
    Path metrics = Files.writeString(folder.resolve("metrics"), """
        # TYPE agwp_calls_total counter
        agwp_calls_total{operation="completeJob",principal="ci@build/1"} 7.0
        agwp_calls_total{operation="getJob",principal="board"} 1.0
        agwp_claims_waiting 0.0
        """);

    Run run = Run.in(Checkout.path("spec/released"), FencedContract.write(folder), "1.0.0/openapi.yaml", "--consumers", list + "," + metrics);

    assertThat(run.output()).contains("Affects 2 of 4 consumers: billing (completeJob, fencing_token), ci@build/1 (completeJob, fencing_token).",
        "Affects 0 of 4 consumers.");
    assertThat(run.errors()).isEmpty();
  }

  @Test
  void an_access_log_names_a_consumer_by_its_user_else_its_agent_else_its_address() {
    Consumers consumers = of("""
        192.0.2.1 - billing [01/Dec/2026:10:00:00 +0000] "POST /v1/jobs/claim HTTP/1.1" 200 12 "-" "curl/8.0"
        192.0.2.2 - - [01/Dec/2026:10:00:00 +0000] "POST /v1/jobs/claim HTTP/2.0" 200 12 "-" "agwp-go/1.6.0"
        192.0.2.3 - - [01/Dec/2026:10:00:00 +0000] "POST /v1/jobs/claim HTTP/1.1" 200 -
        192.0.2.3 - Ann Lee [01/Dec/2026:10:00:00 +0000] "POST /v1/jobs/claim HTTP/1.1" 200 -
        192.0.2.4 - - [01/Dec/2026:10:00:00 +0000] "GET /login?password=secret HTTP/1.1" 404 -
        """);

    assertThat(consumers.touchedBy(REMOVED))
        .hasToString("4 of 4 consumers: 192.0.2.3 (claimJob), Ann Lee (claimJob), agwp-go (claimJob), billing (claimJob)");
    assertThat(consumers.unknown()).containsExactly("GET /login");
  }

  @Test
  void what_is_not_known_never_clears_a_consumer() {
    Consumers binary = of("""
        {"log": {"entries": [{"request": {"method": "POST", "url": "/v1/jobs/7f/fail", "postData": {"text": "CgF3"}},
          "response": {"content": {"text": "{}"}}}]}}
        """);

    assertThat(binary.touchedBy(SENT).consumers()).containsExactly("unknown");
    assertThat(of("a claimJob worker").touchedBy(new Change(Rule.DEFAULT_CHANGED, "ClaimJobRequest.lease_seconds", "60", "6")).consumers())
        .as("who leaves a field out gets its default").containsExactly("a");
    assertThatThrownBy(() -> of("# TYPE up gauge\nup 1\n")).hasMessageContaining("no calls found");
    assertThatThrownBy(() -> of("shop listOrders")).hasMessageContaining("expected traffic for this API");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      GET /v1/alice                      | OPERATION_REMOVED         | getOwner
      GET https://shop.example/v1/alice  | OPERATION_REMOVED         | getOwner
      GET /v1/alice/settings             | OPERATION_REMOVED         | repos.name
      GET /gateway/settings              | OPERATION_REMOVED         | getEvent
      GET //settings                     | OPERATION_REMOVED         | getEvent
      repos.name other                   | OPERATION_REMOVED         | repos.name
      getOwner other                     | PARAMETER_REQUIRED        | getOwner filter.name
      subscribe other                    | RESPONSE_PROPERTY_REMOVED | Event.name
      """)
  void a_consumer_is_not_cleared_by_a_path_that_ends_alike_a_dot_in_a_name_or_being_called_back(String call, Rule rule, String place) {
    Contract shop = Contract.parse("""
        openapi: 3.0.3
        servers: [{url: 'https://shop.example/v1/'}]
        paths:
          /{owner}: {get: {operationId: getOwner, parameters: [{name: filter.name, in: query}]}}
          /{owner}/{repo}: {get: {operationId: repos.name}}
          /settings:
            get: {operationId: getEvent, responses: {'200': {content: {application/json: {schema: {$ref: '#/components/schemas/Event'}}}}}}
            post:
              operationId: subscribe
              callbacks: {told: {'{$url}': {post: {requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Event'}}}}}}}}
        components: {schemas: {Event: {properties: {name: {}}}}}
        """);

    Consumers consumers = new Consumers(Traffic.parse("billing " + call + "\nidle GET /v1/settings\n"), shop, shop);

    assertThat(consumers.touchedBy(new Change(rule, place, "", "")).consumers()).contains("billing");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      GET /jobs/claim     | /jobs/{id} /jobs/claim       | /jobs/{id} /jobs/claim | /jobs/claim
      GET /jobs/7:cancel  | /jobs/{id} /jobs/{id}:cancel | /jobs/{id}:cancel      | /jobs/{id}:cancel
      GET /orders/7/items | /items /orders/{id}/items    | /orders/{id}/items     | /orders/{id}/items
      GET /jobs/stats     | /jobs/{id}                   | /jobs/stats            | /jobs/{id} /jobs/stats
      GET /gateway/alice  | /{owner} /{owner}/{repo}     | /{owner}/{repo}        | /{owner} /{owner}/{repo}
      GET /users/settings | /users/{id} /{org}/settings  | /{org}/settings        | /users/{id} /{org}/settings
      HEAD /jobs/7        | /jobs/{id} /queues           | /queues                | /jobs/{id}
      """)
  void a_call_counts_for_each_operation_that_it_can_be_in_either_document(String call, String before, String after, String meant) {
    Consumers consumers = new Consumers(Traffic.parse("billing " + call), withPaths(before), withPaths(after));

    assertThat(Stream.of((before + " " + after).split(" ")).distinct())
        .filteredOn(path -> !consumers.touchedBy(new Change(Rule.OPERATION_REMOVED, path, "", "")).consumers().isEmpty())
        .containsExactly(meant.split(" "));
  }

  /** Each operation has the name of its path. */
  private static Contract withPaths(String paths) {
    return Contract.parse("openapi: 3.0.3\npaths:\n"
        + Stream.of(paths.split(" ")).map("  '%1$s': {get: {operationId: '%1$s'}}\n"::formatted).collect(Collectors.joining()));
  }

  /** The recordings say which operation each call was, so that they know it without us. */
  @Test
  void recorded_calls_are_known_by_their_method_and_path() throws IOException {
    List<String> wrong = new ArrayList<>();
    Set<String> seen = new TreeSet<>();
    for (String line : Files.readAllLines(Checkout.path("spec/released/1.0.0/conversations/conversations.jsonl"))) {
      JsonNode exchange = new ObjectMapper().readTree(line);
      String call = exchange.at("/request/method").asText() + " " + exchange.at("/request/path").asText().replaceAll("\\$\\{[^}]*}", "x");
      String operation = exchange.path("operation").asText();
      if (exchange.at("/answer/status").asInt() < 300 && !operation.isEmpty() && seen.add(call)) {
        List<String> touched = of("sdk " + call).touchedBy(new Change(Rule.OPERATION_REMOVED, operation, "", "")).consumers();
        if (touched.isEmpty()) {
          wrong.add(call + " is " + operation);
        }
      }
    }
    assertThat(seen).isNotEmpty();
    assertThat(wrong).isEmpty();
  }
}
