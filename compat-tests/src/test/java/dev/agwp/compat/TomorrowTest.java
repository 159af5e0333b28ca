package dev.agwp.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agwp.compat.matrix.MatrixClient;
import dev.agwp.compat.matrix.Scenario;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.spec.Contract;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A release cannot be mended once clients are generated from it: they must survive what later releases add. */
@CiTier
final class TomorrowTest {
  private static final Contract CONTRACT = Releases.contract(Releases.CURRENT);

  @TempDir
  private static Path folder;
  private static HostedServer server;
  private static TomorrowServer tomorrow;
  private static Scenario scenario;
  private static Operation.Call ofAJobThatWaits;

  /** @param name as the report shows it */
  record Client(String name, MatrixClient calls, AutoCloseable process) {
    @Override
    public String toString() {
      return name;
    }
  }

  @BeforeAll
  static void serve() {
    server = HostedServer.start(folder);
    tomorrow = new TomorrowServer(server.uri());
    new Plain(server.uri()).post("/v1/jobs", JsonNodeFactory.instance.objectNode().put("queue", "0"));
    Plain plain = new Plain(tomorrow.uri());
    scenario = new Scenario(plain, CONTRACT, CONTRACT);
    ofAJobThatWaits = getJob(
        plain.post("/v1/jobs", JsonNodeFactory.instance.objectNode().put("queue", "later").put("run_at", "2100-01-01T00:00:00Z")).get("job_id"));
    plain.call(ofAJobThatWaits);
  }

  private static Operation.Call getJob(JsonNode id) {
    Operation read = Operation.of(CONTRACT).stream().filter(operation -> operation.id().equals("getJob")).findFirst().orElseThrow();
    return new Operation.Call(read, Map.of("job_id", id), null);
  }

  @AfterAll
  static void stop() {
    tomorrow.close();
    server.close();
  }

  static Stream<Client> clients() {
    List<Client> clients = new ArrayList<>();
    clients.add(new Client("java, stock options, json", new MatrixClient.OfStock("dev.agwp.stock"), () -> {}));
    for (String language : Driver.languages()) {
      Driver sdk = Driver.of(language);
      clients.add(new Client(language + " SDK, json", new MatrixClient.OfDriver(sdk, "json", CONTRACT), sdk));
    }
    for (WireFolder language : Thorough.ASKED ? WireFolder.built() : WireFolder.built().subList(0, 1)) {
      Driver wire = Driver.ofWire(language, Releases.CURRENT);
      clients.add(new Client(language.language() + ", protobuf", new MatrixClient.OfDriver(wire, "protobuf", CONTRACT), wire));
    }
    return clients.stream();
  }

  @ParameterizedTest
  @MethodSource("clients")
  @Thorough
  void no_client_of_today_breaks_on_an_open_set_that_grew(Client client) throws Exception {
    try (AutoCloseable process = client.process()) {
      Scenario.Result result = scenario.run(client.calls());

      assertThat(result.wrong()).isEmpty();
      assertThat(result.applied() + result.notInTheSdk()).isEqualTo(Operation.of(CONTRACT).size());
      assertRefusalSurvives(client.calls());
      assertThat(client.calls().call(tomorrow.uri(), ofAJobThatWaits).at("/body/waiting_for").asText()).isEqualTo("tomorrow_run_at");
    }
  }

  /** The words of a refusal are open sets too. */
  private static void assertRefusalSurvives(MatrixClient client) {
    JsonNode told = client.call(tomorrow.uri(), getJob(JsonNodeFactory.instance.textNode("none")));
    assertThat(told.path("code").asText()).isEqualTo("tomorrow_not_found");
    assertThat(told.path("reason").asText()).isEqualTo("tomorrow_unknown_job");
    assertThat(told.path("status").asInt()).isEqualTo(404);
  }

  @Test
  void every_open_set_of_the_contract_grows_in_what_the_clients_are_answered() {
    Set<String> open = new TreeSet<>();
    CONTRACT.schemaNames().forEach(message -> CONTRACT.schema(message).path("properties").properties().stream()
        .filter(property -> TomorrowServer.isOpen(message, property.getKey(), property.getValue()))
        .forEach(property -> open.add(message + "." + property.getKey())));

    Set<String> grew = tomorrow.grew();

    assertThat(open).contains("Job.state", "Problem.reason", "AuditEvent.kind", "Integration.state", "Queue.attestation");
    // An error of one call of many is answered to none of the calls of the scenario, all of which are applied.
    open.removeIf(name -> name.startsWith("Error.") || name.startsWith("Problem."));
    assertThat(grew).containsAll(open);
  }

  @Test
  void a_client_of_this_release_survives_answers_of_tomorrow() {
    URI real = server.uri();
    try (AgwpClient today = AgwpClient.builder(real).build(); AgwpClient client = AgwpClient.builder(tomorrow.uri()).build()) {
      var job = client.enqueueJob(new dev.agwp.sdk.model.EnqueueJobRequest().queue("q").payload(Map.of("n", 1)));
      assertThat(job.getState()).isEqualTo("tomorrow_queued");

      Worker worker = Worker.builder(client, "w", List.of("q")).waitSeconds(1).handler(claimed -> Outcome.passed("fine"));
      Thread running = new Thread(worker::run);
      running.start();
      var ended = await().until(() -> today.getJob(job.getJobId()), now -> "succeeded".equals(now.getState()));
      worker.close();

      assertThat(ended.getSummary()).isEqualTo("fine");
      assertThat(client.getJob(job.getJobId()).getOutcome()).isEqualTo("tomorrow_passed");
      AgwpException refused = catchThrowableOfType(AgwpException.class, () -> client.getJob("none"));
      assertThat(refused.code()).isEqualTo("tomorrow_not_found");
      assertThat(refused.status()).isEqualTo(404);
    }
  }

  @Test
  void a_client_generated_with_stock_options_survives_answers_of_tomorrow() throws dev.agwp.stock.ApiException {
    dev.agwp.stock.ApiClient stock = new dev.agwp.stock.ApiClient();
    stock.setBasePath(tomorrow.uri().toString());
    dev.agwp.stock.JobsApi jobs = new dev.agwp.stock.JobsApi(stock);

    String jobId = jobs.enqueueJob(new dev.agwp.stock.model.EnqueueJobRequest().queue("stock")).getJobId();
    var claimed = jobs.claimJob(new dev.agwp.stock.model.ClaimJobRequest().addQueuesItem("stock").worker("w"));
    assertThat(claimed.getJobs()).singleElement().satisfies(job -> assertThat(job.getState()).isEqualTo("tomorrow_claimed"));
    jobs.heartbeatJob(jobId, new dev.agwp.stock.model.HeartbeatJobRequest().worker("w"));
    var ended = jobs.completeJob(jobId, new dev.agwp.stock.model.CompleteJobRequest().worker("w")
        .outcome(dev.agwp.stock.model.JobOutcome.PASSED));

    assertThat(ended.getOutcome()).isEqualTo("tomorrow_passed");
    var refused = catchThrowableOfType(dev.agwp.stock.ApiException.class, () -> jobs.getJob("none", null));
    assertThat(refused.getCode()).isEqualTo(404);
    assertThat(refused.getResponseBody()).contains("tomorrow_not_found");
  }
}
