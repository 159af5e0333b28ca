package dev.agwp.server.request;

import static dev.agwp.server.request.MemoryBudget.Use.INCOMING;
import static dev.agwp.server.request.MemoryBudget.Use.REQUESTS;
import static dev.agwp.server.request.MemoryBudget.Use.TLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.server.request.MemoryBudget.Reservation;
import org.junit.jupiter.api.Test;

final class RequestMemoryTest {
  private static final int MB = 1_000_000;

  /** Requests may use 80 MB. */
  private final MemoryBudget budget = new MemoryBudget(120 * MB);
  private final Reservation others = budget.reserve(REQUESTS);

  @Test
  void each_use_gets_its_share_unless_the_other_uses_leave_less() {
    assertThat(budget.limit(REQUESTS)).isEqualTo(80 * MB);
    budget.reserve(TLS).resize(20 * MB);
    budget.reserve(INCOMING).resize(50 * MB);
    assertThat(budget.limit(REQUESTS)).isEqualTo(50 * MB);

    others.resize(35 * MB);
    assertThatThrownBy(() -> request().requireRecord(2 * MB)).hasMessageContaining("too many large responses");
    assertThat(budget.limit(INCOMING)).isEqualTo(50 * MB);
  }

  @Test
  void pages_shrink_first_then_public_files_are_rejected_and_then_records() {
    others.resize(5 * MB);
    assertThat(request().room(8 * MB)).isEqualTo(8 * MB);
    others.resize(15 * MB);
    assertThat(request().room(8 * MB)).isEqualTo(MB);

    others.resize(38 * MB);
    assertThat(request().room(8 * MB)).isEqualTo(64 * 1024);
    assertThatThrownBy(() -> request().requirePublicFile(MB)).hasMessageContaining("too many large downloads");
    request().requireRecord(7 * MB);
    assertThatThrownBy(() -> request().requireRecord(MB)).hasMessageContaining("too many large responses");
  }

  @Test
  void batch_responses_of_holders_have_a_reserve_that_downloads_cannot_use() {
    others.resize(60 * MB);
    assertThatThrownBy(() -> request().requireRecord(MB)).hasMessageContaining("too many large responses");

    for (int batch = 0; batch < 4; batch++) {
      request().requireRow("jobs", MB);
    }

    assertThat(budget.used(REQUESTS)).isEqualTo(80 * MB);
  }

  @Test
  void one_job_can_be_read_while_batch_responses_fill_the_budget() {
    request().requireRow("batch", 20 * MB);

    request().requireRecord(250_000);

    assertThat(budget.used(REQUESTS)).isEqualTo(100 * MB + 750_000);
  }

  @Test
  void one_job_is_rejected_until_clients_read_their_responses() {
    Reservation unread = budget.reserveUnread();
    unread.resize(61 * MB);
    assertThatThrownBy(() -> request().requireRecord(250_000)).hasMessageContaining("too many large responses");

    unread.close();
    others.resize(61 * MB);
    request().requireRecord(250_000);

    assertThat(budget.used(REQUESTS)).isEqualTo(61 * MB + 750_000);
  }

  @Test
  void oversized_request_leaves_memory_for_incoming_requests() {
    others.resize(500 * MB);

    assertThat(budget.limit(TLS)).isEqualTo(20 * MB);
    assertThat(budget.limit(INCOMING)).isEqualTo(40 * MB);
  }

  @Test
  void small_requests_are_served_when_the_budget_is_full() {
    others.resize(200 * MB);
    RequestMemory heartbeat = request();

    heartbeat.requireToParse(new byte[16_000], 0);
    heartbeat.requireRow("job", 500_000);

    assertThat(budget.used(REQUESTS)).isEqualTo(200 * MB + 2_500_000);
    assertThatThrownBy(() -> request().requireToParse(new byte[MB], 0)).hasMessageContaining("too many large requests");
  }

  @Test
  void body_that_exceeds_the_limit_is_accepted_only_while_the_budget_is_nearly_unused() {
    RequestMemory first = request();
    first.requireToParse(new byte[MB], 300_000);
    assertThatThrownBy(() -> request().requireToParse(new byte[MB], 0)).hasMessageContaining("nothing was done");

    first.releaseBody();

    assertThat(budget.used(REQUESTS)).isZero();
  }

  @Test
  void one_batch_response_at_a_time_may_exceed_the_limit_up_to_the_total() {
    RequestMemory first = request();
    RequestMemory second = request();
    first.requireRow("a", 20 * MB);
    second.requireRow("one job", MB / 2);

    assertThatThrownBy(() -> second.requireRow("another", MB / 2)).hasMessageContaining("nothing was done");
    first.close();
    second.requireRow("another", 20 * MB);
    assertThatThrownBy(() -> second.requireRow("beyond the total", 4 * MB)).hasMessageContaining("nothing was done");
  }

  @Test
  void rows_and_pages_of_a_retried_transaction_count_once() {
    RequestMemory memory = request();
    for (int attempt = 0; attempt < 3; attempt++) {
      memory.reservePage(200_000);
      memory.addRow("job", 100_000);
    }

    assertThat(budget.used(REQUESTS)).isEqualTo(5 * 300_000);
  }

  @Test
  void small_rows_count_from_the_101st() {
    RequestMemory memory = request();
    for (int row = 0; row < 100; row++) {
      memory.addRow("job" + row, 10);
    }
    assertThat(budget.used(REQUESTS)).isZero();

    memory.addRow("job100", 10);

    assertThat(budget.used(REQUESTS)).isEqualTo(5 * 100 * 1536);
  }

  @Test
  void claim_shrinks_to_100_jobs_when_memory_is_low() {
    assertThat(request().roomForRows(1_000)).isEqualTo(1_000);

    others.resize(60 * MB);

    assertThat(request().roomForRows(1_000)).isEqualTo(100);
    assertThat(request().roomForRows(7)).isEqualTo(7);
  }

  @Test
  void closed_request_reserves_nothing() {
    RequestMemory memory = request();
    memory.addRow("first", MB);
    memory.close();
    memory.addRow("claimed after the client disconnected", MB);

    assertThat(budget.used(REQUESTS)).isZero();
  }

  private RequestMemory request() {
    return new RequestMemory(budget);
  }
}
