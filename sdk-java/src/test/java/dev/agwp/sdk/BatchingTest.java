package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.Batching.Demand;
import dev.agwp.sdk.nullness.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BatchingTest {
  private static final int CONCURRENCY = 4;

  /** An empty size is adaptive, and an empty result means that no request is due. */
  @ParameterizedTest
  @CsvSource({
      // quick runs, prefetch, max pending reports, held, pending, backlog, now, ahead
      "0,    ,    , 1,   0,   false, 3, 0",
      "0,    ,    , 4,   0,   true,   ,",
      "100,  ,    , 1,   0,   false, 3, 100",
      "100,  ,    , 4,   0,   false,  ,",
      "100,  ,    , 54,  0,   true,  0, 50",
      "100,  ,    , 55,  0,   true,   ,",
      "100,  ,    , 0,   240, true,  4, 60",
      "100,  ,    , 0,   300, true,   ,",
      "0,    ,    , 0,   3,   false, 1, 0",
      "100,  , 500, 0,   300, true,  4, 100",
      "100, 0,    , 1,   300, true,  3, 0",
      "0,   10,   , 13,  0,   true,  0, 1",
      "0,   10,   , 13,  0,   false,  ,"})
  void claim_size_follows_free_slots_window_and_pending_reports(int runs, @Nullable Integer prefetch, @Nullable Integer maxPendingReports, int held,
      int pending, boolean backlog, @Nullable Integer now, @Nullable Integer ahead) {
    AdaptiveWindow window = new AdaptiveWindow(CONCURRENCY, () -> 0);
    for (int i = 0; i < runs; i++) {
      window.handlerRan(1);
    }

    Demand demand = new Batching(CONCURRENCY, prefetch, maxPendingReports, window).demand(held, pending, backlog);

    assertThat(demand).isEqualTo(now == null || ahead == null ? null : new Demand(now, ahead));
  }
}
