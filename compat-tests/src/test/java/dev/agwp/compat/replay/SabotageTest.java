package dev.agwp.compat.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.Between;
import dev.agwp.compat.Releases;
import dev.agwp.compat.replay.answers.Difference;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Transcoder;
import dev.agwp.spec.WireSchema;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The replay finds what it is for: a server of today that does one thing wrong is told by the exchange that shows it. */
@Thorough
final class SabotageTest {
  private static final Path TODAY = Releases.serverJar(Releases.CURRENT);
  private static final Transcoder TODAYS = new Transcoder(WireSchema.of(Contract.load()));
  private static final String JOBS = "/v1/jobs";
  private static final String COMPLETE = "completeJob.summary";

  @TempDir
  private Path folder;

  @Test
  void a_server_that_does_nothing_wrong_is_not_told() throws IOException {
    assertThat(differences(Wrong.NOTHING, name -> name.contains(COMPLETE) || name.contains("job."))).isEmpty();
  }

  @Test
  void a_status_that_changed_is_told() throws IOException {
    Wrong wrong = Wrong.withStatus((path, status) -> path.equals(JOBS) && status == 201 ? 200 : status);

    assertThat(differences(wrong, name -> name.contains("job.whole-way"))).extracting(Difference::toString)
        .allMatch(told -> told.contains(": status was 201, is 200"))
        .anyMatch(told -> told.startsWith("json.job.whole-way/01-enqueued"))
        .anyMatch(told -> told.startsWith("protobuf.job.whole-way/01-enqueued"));
  }

  @Test
  void a_field_that_is_left_out_is_told() throws IOException {
    Wrong wrong = Wrong.answering((path, type, body) -> {
      if (type.startsWith("application/json")) {
        return Player.JSON.writeValueAsBytes(without("summary", Player.JSON.readTree(body)));
      }
      return type.startsWith(Player.PROTOBUF) && path.endsWith("/complete")
          ? TODAYS.toProtobuf("Job", without("summary", TODAYS.toJson("Job", body))) : body;
    });

    assertThat(differences(wrong, name -> name.contains("job.whole-way"))).extracting(Difference::toString)
        .contains("json.job.whole-way/07-completed: body.summary was \"two of ten failed\", is absent",
            "protobuf.job.whole-way/07-completed: body.summary was \"two of ten failed\", is absent");
  }

  private static JsonNode without(String member, JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.remove(member);
    }
    node.forEach(inner -> without(member, inner));
    return node;
  }

  @Test
  void a_limit_that_is_tighter_by_one_is_told() throws IOException {
    String longest = "\"summary\":\"" + "a".repeat(4096) + "\"";

    assertThat(differences(Wrong.refusing((path, body) -> text(body).contains(longest)), name -> name.contains(COMPLETE)))
        .extracting(Difference::toString).singleElement().asString().startsWith("json.completeJob.summary/longest: status was 200, is 400");
  }

  @Test
  void an_unknown_field_that_is_refused_is_told() throws IOException {
    Wrong wrong = Wrong.refusing((path, body) -> text(body).contains("\"tomorrow\":"));

    assertThat(differences(wrong, name -> name.contains("enqueueJob."))).extracting(Difference::toString)
        .contains("json.enqueueJob..body/unknown-field: status was 201, is 400 invalid_argument: one thing is wrong");
  }

  @Test
  void a_number_of_a_field_that_moved_is_told() throws IOException {
    Contract moved = Contract.of(Contract.load().document().deepCopy());
    ((ObjectNode) moved.schema("Job").at("/properties/summary")).put("x-protobuf-index", 99);
    Transcoder tomorrows = new Transcoder(WireSchema.of(moved));
    Wrong wrong = Wrong.answering((path, type, body) -> type.startsWith(Player.PROTOBUF) && path.endsWith("/complete")
        ? tomorrows.toProtobuf("Job", TODAYS.toJson("Job", body)) : body);

    assertThat(differences(wrong, name -> name.contains("job.whole-way"))).extracting(Difference::toString)
        .containsExactly("protobuf.job.whole-way/07-completed: body.summary was \"two of ten failed\", is absent");
  }

  @Test
  void a_reason_that_changed_is_told() throws IOException {
    Wrong wrong = Wrong.answering((path, type, body) -> text(body).replace("stale_fencing_token", "not_holder").getBytes(StandardCharsets.UTF_8));

    assertThat(differences(wrong, name -> name.equals("json.job.fencing"))).extracting(Difference::toString)
        .containsExactly("json.job.fencing/05-kept by the old token: body.reason was \"stale_fencing_token\", is \"not_holder\"",
            "json.job.fencing/06-completed by the old token: body.reason was \"stale_fencing_token\", is \"not_holder\"");
  }

  @Test
  void a_scope_that_no_longer_suffices_is_told() throws IOException {
    AtomicInteger asked = new AtomicInteger();
    // With the scopes in their order: enqueue, operate, and read, which is the one that suffices.
    Wrong wrong = Wrong.refusing((path, body) -> path.equals("/v1/queues/json.getQueue..access") && asked.incrementAndGet() == 3);

    assertThat(differences(wrong, name -> name.contains("getQueue..access"))).extracting(Difference::toString)
        .singleElement().asString().startsWith("json.getQueue..access/as-read: status was 200, is 400");
  }

  private static String text(byte[] body) {
    return new String(body, StandardCharsets.UTF_8);
  }

  private List<Difference> differences(Wrong wrong, Predicate<String> which) throws IOException {
    Corpus corpus = Corpus.read(Releases.newest());
    String url = "jdbc:sqlite:" + folder.resolve("agwp.db");
    try (HostedServer server = HostedServer.start(url); Between saboteur = new Between(server.uri(), wrong)) {
      return new Replay(corpus.contract(), TODAY, url, saboteur.uri()).compare(corpus, which);
    }
  }
}
