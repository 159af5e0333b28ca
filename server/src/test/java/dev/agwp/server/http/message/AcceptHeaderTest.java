package dev.agwp.server.http.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.ParseException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.glassfish.jersey.message.internal.HttpHeaderReader;
import org.junit.jupiter.api.Test;

/** Released servers had Jersey read this header. */
final class AcceptHeaderTest {
  private static final List<String> PARTS = List.of("a/b", "a/*", "*/*", "*", ",a/b", ", c/d", ",", ",", " ", "\t", ";", ";q=0.5", ";q=0", ";q=2",
      ";p=\"x,y\"", ";p=\"", "\"", "\\", "\\\"", "(", ")", "/", "=");

  private interface Reader {
    List<?> ranges(String header) throws ParseException;
  }

  @Test
  void any_header_means_what_it_meant_to_jersey() {
    Random random = new Random(1);
    int wellFormed = 0;
    for (int i = 0; i < 50_000; i++) {
      String header = random.ints(1 + random.nextInt(7), 0, PARTS.size()).mapToObj(PARTS::get).collect(Collectors.joining());
      List<?> ofJersey = meaning(header, HttpHeaderReader::readAcceptMediaType);

      assertThat(meaning(header, AcceptHeader::ranges)).as(header).isEqualTo(ofJersey);
      wellFormed += ofJersey == null ? 0 : 1;
    }
    assertThat(wellFormed).isGreaterThan(1_000);
  }

  private static List<?> meaning(String header, Reader reader) {
    try {
      return reader.ranges(header);
    } catch (ParseException | IllegalArgumentException malformed) {
      return null;
    }
  }
}
