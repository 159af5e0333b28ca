package dev.agwp.server.http.entrance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.Selector;
import org.glassfish.grizzly.nio.SelectorHandler;
import org.glassfish.grizzly.nio.SelectorRunner;
import org.glassfish.grizzly.nio.transport.TCPNIOTransportBuilder;
import org.junit.jupiter.api.Test;

final class LastingSelectorsTest {
  @Test
  void a_selector_that_is_woken_for_each_of_thousands_of_answers_is_not_replaced() throws IOException {
    SelectorHandler handler = new LastingSelectors();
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
