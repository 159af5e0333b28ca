package dev.agwp.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.sdk.JobFailedException;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.RecordingClient;
import dev.agwp.sdk.TestJob;
import dev.agwp.testing.CiTier;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.FileSystemResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

@CiTier
final class OutboxTest {
  record Order(boolean declined) {}

  private static final JobType<Order> PLACE = JobType.of("orders", Order.class).named("place");
  private static final JobType<Order> SHIP = PLACE.named("ship");
  private static final Order ORDER = new Order(false);
  private static final String NO_TRANSACTION =
      "the outbox requires an active transaction: call it from a @Transactional method, or use AgwpClient to enqueue immediately";

  @AutoClose
  private static EmbeddedPostgres postgres;

  private final DataSource database = postgres.getPostgresDatabase();
  private final AgwpOutbox outbox = new AgwpOutbox(database);
  private final TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(database));

  @BeforeAll
  static void startDatabase() throws IOException {
    postgres = EmbeddedPostgres.start();
    new ResourceDatabasePopulator(new FileSystemResource("sample/src/main/resources/schema.sql")).execute(postgres.getPostgresDatabase());
  }

  @BeforeEach
  void clearOutbox() {
    new JdbcTemplate(database).update("delete from agwp_outbox");
  }

  @AutoConfigurationPackage
  static class Shop {
    private final AgwpOutbox outbox;

    Shop(AgwpOutbox outbox) {
      this.outbox = outbox;
    }

    @Bean
    static JobType<Order> placeOrder() {
      return PLACE;
    }

    @AgwpHandler
    @Transactional
    void place(Order order) {
      outbox.enqueue(SHIP, order, job -> job.priority(9));
      if (order.declined()) {
        throw new JobFailedException("declined");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {JdbcTransactionManager.class, JpaTransactionManager.class})
  void row_commits_and_rolls_back_with_a_transactional_handler(Class<?> manager) {
    application(manager).run(context -> {
      JobRouter router = context.getBean(JobRouter.class);
      assertThat(context.getBean(PlatformTransactionManager.class)).isInstanceOf(manager);

      assertThat(TestJob.of(PLACE.request(new Order(true))).run(router)).isEqualTo(Outcome.failed("declined"));
      assertThat(rows()).isEmpty();

      assertThat(TestJob.of(PLACE.request(ORDER)).run(router)).isEqualTo(Outcome.passed(null));
      assertThat(rows()).containsExactly(SHIP.outboxJson(ORDER, job -> job.priority(9)));
    });
  }

  private static ApplicationContextRunner application(Class<?> manager) {
    Class<?> transactions =
        manager == JpaTransactionManager.class ? HibernateJpaAutoConfiguration.class : DataSourceTransactionManagerAutoConfiguration.class;
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(AgwpAutoConfiguration.class, DataSourceAutoConfiguration.class, TransactionAutoConfiguration.class, transactions))
        .withPropertyValues("agwp.worker.enabled=false", "spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"))
        .withBean(RecordingClient.class).withUserConfiguration(Shop.class);
  }

  @Test
  void accepts_a_transaction_aware_proxy_and_a_type_with_a_result() {
    AgwpOutbox proxied = new AgwpOutbox(new TransactionAwareDataSourceProxy(database));

    transaction.executeWithoutResult(status -> proxied.enqueue(SHIP.returning(String.class), ORDER));

    assertThat(rows()).containsExactly(SHIP.outboxJson(ORDER));
  }

  @Test
  void rejects_a_call_outside_a_transaction() {
    assertRejected(NO_TRANSACTION);
  }

  static class Listener {
    @TransactionalEventListener
    void committed(Runnable action) {
      action.run();
    }
  }

  @ParameterizedTest
  @CsvSource({"false, true", "false, false", "true, true", "true, false"})
  void stores_a_job_that_is_enqueued_after_the_commit(boolean jpa, boolean autoCommit) {
    application(jpa ? JpaTransactionManager.class : JdbcTransactionManager.class).withUserConfiguration(Listener.class)
        .withPropertyValues("spring.datasource.hikari.auto-commit=" + autoCommit).run(context -> {
          TransactionTemplate template = context.getBean(TransactionTemplate.class);
          Runnable direct = () -> context.getBean(AgwpOutbox.class).enqueue(SHIP, ORDER);
          Runnable joining = () -> template.executeWithoutResult(status -> direct.run());
          Map<String, Consumer<Runnable>> callbacks = Map.of("afterCommit", OutboxTest::runAfterCommit, "listener", context::publishEvent);

          callbacks.forEach((name, callback) -> Map.of("direct", direct, "joining", joining).forEach((call, action) -> {
            clearOutbox();
            template.executeWithoutResult(status -> callback.accept(action));

            assertThat(rows()).as("%s call in %s", call, name).containsExactly(SHIP.outboxJson(ORDER));
          }));
        });
  }

  @Test
  void new_transaction_after_the_commit_still_rolls_back_its_job() {
    TransactionTemplate separate = new TransactionTemplate(new JdbcTransactionManager(database));
    separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

    transaction.executeWithoutResult(outer -> runAfterCommit(() -> separate.executeWithoutResult(inner -> {
      outbox.enqueue(SHIP, ORDER);
      inner.setRollbackOnly();
    })));

    assertThat(rows()).isEmpty();
  }

  @Test
  void commit_of_another_data_source_does_not_commit_the_open_transaction() {
    TransactionTemplate other = new TransactionTemplate(new JdbcTransactionManager(postgres.getTemplateDatabase()));

    transaction.executeWithoutResult(outer -> {
      other.executeWithoutResult(inner -> runAfterCommit(() -> outbox.enqueue(SHIP, ORDER)));
      outer.setRollbackOnly();
    });

    assertThat(rows()).isEmpty();
  }

  private static void runAfterCommit(Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
      @Override
      public void afterCommit() {
        action.run();
      }
    });
  }

  record Note(String text) {}

  @Test
  void job_that_the_server_would_reject_rolls_back_the_transaction() {
    for (String text : List.of("a\0b", "x".repeat(300_000))) {
      assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
        outbox.enqueue(SHIP, ORDER);
        outbox.enqueue(JobType.of("orders", Note.class).named("note"), new Note(text));
      })).isInstanceOf(IllegalArgumentException.class);
    }

    assertThat(rows()).isEmpty();
  }

  @Test
  void rejects_a_transaction_of_another_data_source() {
    new TransactionTemplate(new JdbcTransactionManager(postgres.getTemplateDatabase())).executeWithoutResult(status -> {
      assertRejected("the current transaction does not use the outbox's DataSource");
      // The first assertion's query has bound an auto-commit connection to the transaction.
      assertRejected("the current transaction does not use the outbox's DataSource");
    });
  }

  private void assertRejected(String message) {
    assertThatThrownBy(() -> outbox.enqueue(SHIP, ORDER)).isInstanceOf(IllegalTransactionStateException.class).hasMessage(message);
    assertThat(rows()).isEmpty();
  }

  private List<String> rows() {
    return new JdbcTemplate(database).queryForList("select request from agwp_outbox", String.class);
  }
}
