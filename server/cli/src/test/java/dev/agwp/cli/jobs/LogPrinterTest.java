package dev.agwp.cli.jobs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class LogPrinterTest {
  static Stream<Arguments> logs() {
    return Stream.of(
        argumentSet("text", utf8("a\tü😀\n\nb\n"), "a\tü😀\n\nb\n"),
        argumentSet("colours", utf8("\033[1;31ma\033[m\033[38:2::1:2:3mb"), "\033[1;31ma\033[m\033[38:2::1:2:3mb\033[0m\n"),
        argumentSet("concealed text", utf8("\033[8ma\033[1;08;31mb\033[38;5;8;8:0;48;2;8;8;8mc"), "a\033[1;31mb\033[38;5;8;48;2;8;8;8mc\033[0m\n"),
        argumentSet("cursor and screen", utf8("a\033[2J\033[1;1H\033[K\033[?1049h\033[6n\033c\033(0\0337b"), "ab\n"),
        argumentSet("private sequences that end in m", utf8("a\033[>4;2m\033[?4m\033[1 mb"), "ab\n"),
        argumentSet("overlong colour", utf8("a\033[" + "1;".repeat(100) + "mb"), "ab\n"),
        argumentSet("title, clipboard and link", utf8("\033]0;title\007a\033]52;c;eA==\033\\\033]8;;file:x\033\\b\033Pq\u009cc"), "abc\n"),
        argumentSet("unterminated string", utf8("a\033]0;title\nb\n"), "a\nb\n"),
        argumentSet("interrupted sequence", utf8("\033[3\033[2Ja\033[3\nb\033ü"), "a\nbü\n"),
        argumentSet("incomplete sequence", utf8("a\n\033[31"), "a\n"),
        argumentSet("C0 and DEL", utf8("a\0\007\b\013\f\016\177b"), "ab\n"),
        argumentSet("C1", utf8("a\u009b2J\u0085\u009db"), "a2Jb\n"),
        argumentSet("bidirectional controls", utf8("a" + (char) 0x202e + (char) 0x2066 + "b"), "ab\n"),
        argumentSet("carriage returns", utf8("a\r\n\r10%\r20%\r\r\nb"), "a\n10%\n20%\nb\n"),
        argumentSet("invalid UTF-8", "a\2332J\300\233b\342\202".getBytes(ISO_8859_1), "a\uFFFD2J\uFFFD\uFFFDb\uFFFD\n"));
  }

  @ParameterizedTest
  @MethodSource("logs")
  void only_text_and_colours_pass_wherever_the_log_is_split(byte[] log, String expected) {
    for (int split = 0; split <= log.length; split++) {
      assertThat(print(log, split)).as("split at %d", split).isEqualTo(expected);
    }
  }

  @Test
  void random_bytes_print_no_control_character_outside_a_colour() {
    byte[] alphabet = "\033\033\033[[]P\\;31m?J \007\r\n\b\302\233\234\342a".getBytes(ISO_8859_1);
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      byte[] log = new byte[40];
      for (int at = 0; at < log.length; at++) {
        log[at] = alphabet[random.nextInt(alphabet.length)];
      }

      assertThat(print(log, random.nextInt(log.length)).replaceAll("\033\\[[0-9;]*m|\n", "")).doesNotContainPattern("\\p{Cc}");
    }
  }

  @Test
  void sequence_does_not_continue_across_a_gap() {
    StringWriter out = new StringWriter();
    LogPrinter printer = new LogPrinter(new PrintWriter(out));

    printer.print(utf8("a\033]0;"));
    printer.endSection();
    printer.print(utf8("b"));

    assertThat(out).hasToString("a\nb");
  }

  private static String print(byte[] log, int split) {
    StringWriter out = new StringWriter();
    LogPrinter printer = new LogPrinter(new PrintWriter(out));
    printer.print(Arrays.copyOf(log, split));
    printer.print(Arrays.copyOfRange(log, split, log.length));
    printer.endSection();
    return out.toString();
  }

  private static byte[] utf8(String text) {
    return text.getBytes(UTF_8);
  }
}
