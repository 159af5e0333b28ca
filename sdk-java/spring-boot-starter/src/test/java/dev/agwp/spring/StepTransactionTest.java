package dev.agwp.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobFailedException;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.TestJob;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.TestServer;
import dev.agwp.testing.CiTier;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

@CiTier
final class StepTransactionTest {
  record Order(int id, List<Parcel> parcels) {}

  record Parcel(boolean lost) {}

  private static final JobType<Order> FULFIL = JobType.of("orders", Order.class).named("fulfil").withDefaults(job -> job.maxAttempts(1L));
  private static final JobType<Parcel> SHIP = JobType.of("orders", Parcel.class).named("ship");
  private static final EnqueueJobRequest EMPTY_ORDER = FULFIL.request(new Order(1, List.of()));
  private static final String REJECTED = "step and children cannot run inside a transaction";

  @AutoClose
  private static final TestServer SERVER = TestServer.start();
  @AutoClose
  private static EmbeddedPostgres postgres;

  private final JdbcTemplate database = new JdbcTemplate(postgres.getPostgresDatabase());
  private final ApplicationContextRunner runner = new ApplicationContextRunner()
      .withConfiguration(
          AutoConfigurations.of(AgwpAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class))
      .withPropertyValues("agwp.server=" + SERVER.uri()).withBean(DataSource.class, postgres::getPostgresDatabase)
      .withBean(JdbcTemplate.class, () -> database).withUserConfiguration(Shipping.class);

  @BeforeAll
  static void startDatabase() throws IOException {
    postgres = EmbeddedPostgres.start();
  }

  @BeforeEach
  void createTable() {
    database.execute("drop table if exists reservations; create table reservations (order_id int)");
  }

  static class Shipping {
    @Bean
    static JobType<Order> fulfilOrder() {
      return FULFIL;
    }

    @Bean
    static JobType<Parcel> shipParcel() {
      return SHIP;
    }

    @AgwpHandler
    Outcome ship(Parcel parcel) {
      return parcel.lost() ? Outcome.failed("lost") : Outcome.passed(null);
    }
  }

  record TransactionInStep(JdbcTemplate jdbc, TransactionTemplate transaction) {
    // tag::step
    @AgwpHandler
    public void fulfil(Order order, ClaimedJob job) throws Exception {
      job.step("reserve", () -> transaction.executeWithoutResult(status -> jdbc.update("insert into reservations values (?)", order.id())));
      List<Job> parcels = job.children("ship", order.parcels().stream().map(SHIP::request).toList());
      if (!parcels.stream().allMatch(parcel -> "passed".equals(parcel.getOutcome()))) {
        throw new JobFailedException("a parcel was not shipped");
      }
    }
    // end::step
  }

  static class StepInTransaction {
    @AgwpHandler
    @Transactional
    void fulfil(Order order, ClaimedJob job) throws Exception {
      if (order.parcels().isEmpty()) {
        job.step("reserve", () -> {
          throw new JobFailedException("the step ran");
        });
      } else {
        job.children("ship", order.parcels().stream().map(SHIP::request).toList());
      }
    }
  }

  record Waits(TransactionTemplate transaction) {
    @AgwpHandler
    public void fulfil(Order order, ClaimedJob job) {
      Runnable wait = switch (order.id()) {
        case 1 -> () -> job.sleep("wait", Duration.ZERO);
        case 2 -> () -> job.sleepUntil("wait", Instant.EPOCH);
        default -> () -> job.waitForSignal("wait", Duration.ofMillis(100));
      };
      assertThatThrownBy(() -> transaction.executeWithoutResult(status -> wait.run())).hasMessageStartingWith(REJECTED);
      wait.run();
    }
  }

  @Test
  void sleeps_and_signal_waits_run_only_outside_a_transaction() {
    runner.withBean(Waits.class).run(context -> {
      assertThat(finish(FULFIL.request(new Order(1, List.of()))).getOutcome()).isEqualTo("passed");
      assertThat(finish(FULFIL.request(new Order(2, List.of()))).getOutcome()).isEqualTo("passed");
      assertThat(finish(FULFIL.request(new Order(3, List.of()))).getLastError().getReason()).isEqualTo("signal_timeout");
    });
  }

  @Test
  void transaction_inside_a_step_commits_once_and_a_failed_child_fails_the_job() {
    runner.withBean(TransactionInStep.class).run(context -> {
      assertThat(finish(FULFIL.request(new Order(1, List.of(new Parcel(false))))).getOutcome()).isEqualTo("passed");
      assertThat(finish(FULFIL.request(new Order(2, List.of(new Parcel(false), new Parcel(true))))).getOutcome()).isEqualTo("failed");
    });

    assertThat(database.queryForList("select order_id from reservations", Integer.class)).containsExactly(1, 2);
  }

  @Test
  void step_and_children_are_rejected_inside_a_transaction() {
    runner.withBean(StepInTransaction.class).run(context -> {
      for (EnqueueJobRequest request : List.of(EMPTY_ORDER, FULFIL.request(new Order(2, List.of(new Parcel(false)))))) {
        Job job = finish(request);

        assertThat(job.getState()).isEqualTo("dead");
        assertThat(job.getLastError().getMessage()).contains(REJECTED, "TransactionTemplate");
      }
    });
  }

  @Test
  void transaction_of_a_test_allows_steps() {
    runner.withBean(TransactionInStep.class).run(context -> context.getBean(TransactionTemplate.class).executeWithoutResult(
        test -> assertThat(TestJob.of(EMPTY_ORDER).run(context.getBean(JobRouter.class))).isEqualTo(Outcome.passed(null))));
  }

  @Test
  void transaction_of_a_test_does_not_hide_a_transactional_handler() {
    runner.withBean(StepInTransaction.class).run(context -> context.getBean(TransactionTemplate.class).executeWithoutResult(test -> {
      test.setRollbackOnly();

      assertThatThrownBy(() -> context.getBean(JobRouter.class).run(TestJob.of(EMPTY_ORDER).claimed()))
          .isInstanceOf(IllegalTransactionStateException.class).hasMessageStartingWith(REJECTED);
    }));
  }

  private static Job finish(EnqueueJobRequest request) {
    String jobId = SERVER.client().enqueueJob(request).getJobId();
    return await().atMost(Duration.ofMinutes(1)).until(() -> SERVER.client().getJob(jobId), job -> job.getFinishedAt() != null);
  }
}
