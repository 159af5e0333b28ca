package dev.agwp.compat.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs in Python, Go and TypeScript share a queue through the types that they generate from its contract. */
@Thorough
final class ContractTypesEndToEndTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String AGWP = "../server/cli/target/agwp.jar";
  private static final String QUEUE = "orders";
  // The values that each program enqueues.
  private static final String AMOUNT = "0.000000123456789012345678900";
  private static final Instant PLACED_AT = OffsetDateTime.parse("2027-03-27T09:00:00.123+05:30").toInstant();
  private static final Duration HOLD_FOR = Duration.ofDays(400).plusMillis(500);
  private static final String SIGNATURE = "+/8A/g==";
  private static final String NOTE = "gift <\"wrapped\">";

  private final List<Process> workers = new ArrayList<>();
  private HostedServer server;
  private AgwpClient client;

  @TempDir
  private Path directory;

  @BeforeEach
  void startServer() {
    server = HostedServer.start(directory);
    client = AgwpClient.builder(server.uri()).build();
  }

  @AfterEach
  void stop() {
    workers.forEach(worker -> worker.destroyForcibly().onExit().join());
    client.close();
    server.close();
  }

  @ParameterizedTest(name = "{0} producer, {1} worker, {2} reader")
  @CsvSource({"python, go, typescript", "go, typescript, python", "typescript, python, go"})
  void every_value_arrives_exactly(String producer, String worker, String reader) throws IOException {
    setContract(Shop.CONTRACT).orThrow();
    String withNote = Shop.built(producer).run(server.uri(), "enqueue", NOTE);
    String withoutNote = Shop.built(producer).run(server.uri(), "enqueue");

    workers.add(Shop.built(worker).startWorker(server.uri()));

    assertRead(Shop.built(reader).run(server.uri(), "read", withNote), NOTE);
    assertRead(Shop.built(reader).run(server.uri(), "read", withoutNote), "absent");
    assertStored(client.getJob(withNote), Map.of("note", NOTE));
    assertStored(client.getJob(withoutNote), Map.of());
  }

  @Test
  void a_misspelt_field_is_rejected_at_enqueue() {
    setContract(Shop.CONTRACT).orThrow();

    assertThat(Shop.built("python").run(server.uri(), "misspell")).isEqualTo("400 contract_violation payload/ntoe");
    assertThat(client.listJobs(new ListJobsQuery().queue(QUEUE)).getJobs()).isEmpty();
  }

  @Test
  void renaming_a_required_field_is_refused_while_a_job_has_the_old_name() throws IOException {
    setContract(Shop.CONTRACT).orThrow();
    String jobId = Shop.built("python").run(server.uri(), "enqueue");
    Path renamed = Files.writeString(directory.resolve("renamed.yaml"), Files.readString(Shop.CONTRACT).replace("order_id", "order_number"));

    assertThat(List.of(setContract(renamed), setContract(renamed, "--accept-breaks", "--workers-deployed"))).allSatisfy(refused -> {
      assertThat(refused.status()).as(refused.output()).isEqualTo(1);
      assertThat(refused.output()).contains(jobId, "order_number");
    });
    assertThat(client.getQueueContract(QUEUE).getRevision()).isEqualTo(1);

    client.cancelJob(jobId);
    setContract(renamed, "--accept-breaks", "--workers-deployed").orThrow();
    assertThat(client.getQueueContract(QUEUE).getRevision()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"python", "typescript", "go"})
  void the_page_quotes_the_tested_files(String language) throws IOException {
    Shop shop = new Shop(language);
    List<String> texts = new ArrayList<>();
    for (Path file : shop.files()) {
      texts.add(Files.readString(file));
    }

    assertThat(shop.quotations()).hasSize(2).allMatch(quotation -> texts.stream().anyMatch(text -> text.contains(quotation)));
  }

  private Finished setContract(Path file, String... options) {
    List<String> command = new ArrayList<>(Command.java("-jar", AGWP, "queues", "contract", "set", QUEUE, file.toString()));
    command.addAll(List.of(options));
    ProcessBuilder process = new ProcessBuilder(command);
    process.environment().put("AGWP_SERVER", server.uri().toString());
    return Command.run(process);
  }

  /** Each worker adds a day to the time and reverses the bytes, so it must have decoded them. */
  private static void assertRead(String printed, String note) throws IOException {
    List<String> payment = new ArrayList<>(List.of(JSON.readValue(printed, String[].class)));
    payment.set(3, Duration.parse(payment.get(3)).toString());
    String expiresMs = String.valueOf(PLACED_AT.plus(Duration.ofDays(1)).toEpochMilli());
    assertThat(payment).containsExactly(AMOUNT, "eur", expiresMs, HOLD_FOR.toString(), "fe00fffb", note);
  }

  private static void assertStored(Job job, Map<String, Object> optional) {
    Map<String, Object> expected = new HashMap<>(optional);
    expected.putAll(
        Map.of("order_id", "o-1042", "amount", AMOUNT, "currency", "eur", "placed_at", PLACED_AT, "hold_for", HOLD_FOR, "signature", SIGNATURE));
    Map<String, Object> payload = new HashMap<>(job.getPayload());
    payload.computeIfPresent("placed_at", (name, time) -> OffsetDateTime.parse((String) time).toInstant());
    payload.computeIfPresent("hold_for", (name, duration) -> Duration.parse((String) duration));
    assertThat(payload).isEqualTo(expected);
    assertThat(job.getResult().containsKey("note")).isEqualTo(optional.containsKey("note"));
  }
}
