package dev.agwp.server.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import dev.agwp.server.testing.LogLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A database quotes what it refuses, so what a caller sent can stand in a message and in an exception. */
final class LogTextTest {
  private static final String FORGED = "x\n2026-01-01T00:00:00.000Z INFO  agwp all is well\r\033[2K";

  @Test
  void neither_a_message_nor_its_cause_can_forge_a_line() {
    List<String> lines = written(FORGED, new IllegalStateException(FORGED, new IllegalArgumentException(FORGED))).lines().toList();

    assertThat(lines).filteredOn(line -> line.matches("\\d.*")).singleElement().asString().contains(" ERROR ");
    assertThat(lines).noneMatch(line -> line.contains("\033"));
    assertThat(lines).containsOnlyOnce("java.lang.IllegalStateException: x", "Caused by: java.lang.IllegalArgumentException: x")
        .anyMatch(line -> line.startsWith("\tat " + LogTextTest.class.getName()));
  }

  @Test
  void a_message_without_a_cause_is_one_line() {
    assertThat(written("it failed", null)).endsWith(" it failed" + System.lineSeparator()).hasLineCount(1);
  }

  @Test
  void that_a_client_has_left_is_no_error_and_what_else_fails_in_an_answer_is() {
    Logger jersey = LogLines.logger(HangUps.TOLD_BY);

    try (LogLines log = LogLines.of(HangUps.TOLD_BY)) {
      jersey.error("it has left", new IOException("Broken pipe"));
      jersey.error("it cannot be written", new IllegalStateException());

      assertThat(log.lines()).extracting(ILoggingEvent::getMessage).containsExactly("it cannot be written");
    }
  }

  private static String written(String message, Throwable cause) {
    Logger root = LogLines.logger(Logger.ROOT_LOGGER_NAME);
    OutputStreamAppender<ILoggingEvent> stderr = (OutputStreamAppender<ILoggingEvent>) root.getAppender("stderr");
    return new String(stderr.getEncoder().encode(new LoggingEvent(null, root, Level.ERROR, message, cause, null)), StandardCharsets.UTF_8);
  }
}
