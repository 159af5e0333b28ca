package dev.agwp.server.http.grizzly;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.Selector;
import java.util.List;
import org.glassfish.grizzly.nio.SelectorHandler;
import org.glassfish.grizzly.nio.SelectorRunner;
import org.glassfish.grizzly.nio.transport.TCPNIOTransportBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class LastingSelectorsTest {
  /** Of the port for probes, and of the API. */
  static List<SelectorHandler> handlers() {
    return List.of(new LastingSelectors(), new Acceptor(null, null, Limits.of(1, 1)));
  }

  @ParameterizedTest
  @MethodSource("handlers")
  void a_selector_that_is_woken_for_each_of_thousands_of_answers_is_not_replaced(SelectorHandler handler) throws IOException {
    SelectorRunner runner = SelectorRunner.create(TCPNIOTransportBuilder.newInstance().build());
    try (Selector first = runner.getSelector()) {
      for (int answer = 0; answer < 10_000; answer++) {
        runner.getSelector().wakeup();
        handler.select(runner);
      }

      assertThat(runner.getSelector()).isSameAs(first);
    }
  }
}
