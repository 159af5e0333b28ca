package dev.agwp.bench.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WarmUpTest {
  private final Iterator<Double> spans = List.of(139.0, 291.0, 428.0, 461.0, 480.0, 900.0).iterator();

  @Test
  void it_ends_with_the_second_of_two_spans_that_are_alike() throws Exception {
    WarmUp.run(Duration.ofHours(1), seconds -> spans.next());

    assertThat(spans.next()).isEqualTo(900.0);
  }

  @Test
  void a_span_that_is_slower_is_not_alike_either() throws Exception {
    Iterator<Double> slower = List.of(500.0, 400.0, 399.0, 900.0).iterator();

    WarmUp.run(Duration.ofHours(1), seconds -> slower.next());

    assertThat(slower.next()).isEqualTo(900.0);
  }

  @Test
  void it_ends_when_its_time_is_up() throws Exception {
    WarmUp.run(Duration.ZERO, seconds -> spans.next());

    assertThat(spans.next()).isEqualTo(428.0);
  }
}
