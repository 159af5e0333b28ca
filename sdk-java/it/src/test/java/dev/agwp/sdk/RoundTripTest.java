package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.testing.SharedServer;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class RoundTripTest {
  private static final BigDecimal TOTAL = new BigDecimal("25000000.00");
  private static final BigDecimal PRECISE = new BigDecimal("0.10000000000000001");

  record Invoice(BigDecimal total, Map<String, Object> extra) {}

  record Untyped(Object value) {}

  record Meeting(ZonedDateTime start) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(value = Refund.class, name = "refund"))
  interface Payment {}

  record Refund(BigDecimal total, Object note) implements Payment {}

  /** Has no equals. */
  static final class Tag {
    public String name = "";
    transient int cachedHash;
  }

  /** Compares only its ID, as an entity does. */
  static class Account {
    public long id = 1;
    @JsonIgnore
    String cache = "";

    @Override
    public boolean equals(Object other) {
      return other instanceof Account account && id == account.id;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(id);
    }
  }

  static final class Loan extends Account {
    public int months = 12;
  }

  record Transfer(Account from, List<Account> to) {}

  static final class Everything {
    public int[] numbers = {1, 2};
    public Set<Tag> tags = Set.of(new Tag());
    public Map<UUID, List<Float>> byId = Map.of(new UUID(1, 2), List.of(0.1f));
    public Map<String, Object> untyped = Map.of("long", 1L, "large", Double.valueOf("2e23"), "float", 0.1f, "zero", -0.0, "list", List.of("a"));
    public JsonNode tree = JsonNodeFactory.instance.objectNode().put("n", 1L);
    public OffsetDateTime due = OffsetDateTime.parse("2027-01-02T03:04:05+02:00");
  }

  @Test
  void a_test_job_decodes_exact_decimals_with_any_mapper_and_keeps_doubles_where_they_are_exact() {
    JobType<Invoice> type = JobType.of("q", Invoice.class);
    Invoice sent = new Invoice(TOTAL, Map.of("half", 0.5, "precise", PRECISE));

    assertThat(received(type, TestJob.of(type.request(sent)))).isEqualTo(sent);
    assertThat(received(type.withMapper(new ObjectMapper()), TestJob.of(type.request(sent)))).isEqualTo(sent);
    assertThat(TestJob.of(type.request(sent)).claimed().payload()).containsEntry("total", 2.5e7);
  }

  @Test
  void each_decimal_option_of_the_client_keeps_its_untyped_values() {
    assertThat(throughServer(builder -> builder.exactDecimals(false))).containsExactly(TOTAL, 0.5, 0.1);
    assertThat(throughServer(builder -> builder)).containsExactly(TOTAL, 0.5, PRECISE);
    assertThat(throughServer(AgwpClient.Builder::verbatimDecimals)).containsExactly(TOTAL, new BigDecimal("0.5"), PRECISE);
  }

  @Test
  void decimals_are_exact_when_jackson_buffers_them_until_it_finds_the_type() {
    EnqueueJobRequest typeLast = new EnqueueJobRequest().queue("q").putPayloadItem("total", TOTAL).putPayloadItem("note", List.of(0.5, PRECISE));
    TestJob job = TestJob.of(typeLast);
    job.claimed().payload().put("@type", "refund");

    assertThat(received(JobType.of("q", Payment.class), job)).isEqualTo(new Refund(TOTAL, List.of(0.5, PRECISE)));
  }

  @Test
  void changes_of_middleware_reach_the_handler() {
    JobType<Invoice> type = JobType.of("q", Invoice.class);
    TestJob job = TestJob.of(type.request(new Invoice(TOTAL, Map.of())));
    job.claimed().payload().put("total", 1.5);

    assertThat(received(type, job).total()).isEqualTo(new BigDecimal("1.5"));
  }

  @Test
  void a_strict_type_accepts_what_arrives_unchanged_even_without_equals() {
    JobType<Everything> type = JobType.of("q", Everything.class);
    Everything sent = new Everything();
    sent.tags.forEach(tag -> tag.cachedHash = 7);

    assertThat(received(type, TestJob.of(type.request(sent))).due).isEqualTo(sent.due);
  }

  @Test
  void a_strict_type_names_the_field_that_would_change_but_not_its_value() {
    JobType<Untyped> type = JobType.of("q", Untyped.class).withDefaults(job -> job.priority(1));

    assertThatIllegalArgumentException().isThrownBy(() -> type.request(new Untyped(Map.of("ids", List.of(1, UUID.randomUUID())))))
        .withMessage(
            "the payload for queue q would not arrive as sent: payload.value.ids[1] would arrive as java.lang.String instead of java.util.UUID");
    assertThatIllegalArgumentException().isThrownBy(() -> type.request(new Untyped(Map.of(1, "a")))).withMessageEndingWith("with other keys");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> JobType.of("q", Meeting.class).request(new Meeting(ZonedDateTime.parse("2027-01-02T03:04:05+01:00[Europe/Paris]"))))
        .withMessageEndingWith("payload.start would arrive with another value");
  }

  @Test
  void equals_can_excuse_a_field_but_not_a_lost_subclass() {
    JobType<Transfer> type = JobType.of("q", Transfer.class);
    Account cached = new Account();
    cached.cache = "filled";

    type.request(new Transfer(cached, List.of(new Account())));

    assertThatIllegalArgumentException().isThrownBy(() -> type.request(new Transfer(cached, List.of(new Loan()))))
        .withMessageContaining("payload.to[0] would arrive as " + Account.class.getName() + " instead of " + Loan.class.getName());
  }

  /** Returns a typed decimal, an exact one in an untyped field, and an inexact one of the untyped payload. */
  private static List<Object> throughServer(UnaryOperator<AgwpClient.Builder> options) {
    JobType<Invoice> type = JobType.of(SharedServer.aName(), Invoice.class);
    List<Object> values = new ArrayList<>();
    JobRouter router = new JobRouter().handleVoid(type, (invoice, job) -> values
        .addAll(List.of(invoice.total(), invoice.extra().get("half"), ((Map<?, ?>) job.payload().get("extra")).get("precise"))));
    try (AgwpClient client = options.apply(AgwpClient.builder(SharedServer.uri())).build();
        Worker worker = Worker.builder(client, "w", router.queues()).handler(router)) {
      client.enqueue(type, new Invoice(TOTAL, Map.of("half", 0.5, "precise", PRECISE)));
      worker.runOne();
    }
    return values;
  }

  private static <P> P received(JobType<P> type, TestJob job) {
    List<P> payloads = new ArrayList<>();
    assertThat(job.run(new JobRouter().handleVoid(type, (payload, claimed) -> payloads.add(payload)))).isEqualTo(Outcome.passed(null));
    return payloads.get(0);
  }
}
