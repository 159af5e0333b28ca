package dev.agwp.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** Tests run at once and share their loggers. */
final class LogLinesTest {
  @Test
  void a_test_hears_the_threads_that_it_starts_and_not_those_of_another() throws InterruptedException {
    Logger shared = LogLines.logger(LogLinesTest.class.getName());
    Thread another = new Thread(() -> shared.warn("of another test"));

    try (LogLines log = LogLines.of(LogLinesTest.class)) {
      shared.warn("of this test");
      for (Thread thread : List.of(another, new Thread(() -> shared.warn("of its server")))) {
        thread.start();
        thread.join();
      }

      assertThat(log.lines()).map(ILoggingEvent::getMessage).containsExactly("of this test", "of its server");
    }
  }
}
