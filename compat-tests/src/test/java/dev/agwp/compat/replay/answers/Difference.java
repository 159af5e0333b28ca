package dev.agwp.compat.replay.answers;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agwp.compat.replay.Exchange;
import dev.agwp.compat.replay.Exchange.Answer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Something that an old answer had and a new one has not, or has otherwise. More than the old one had is none: answers may grow.
 *
 * @param place {@code status}, a header's name, or {@code body} and the way to the field
 */
public record Difference(Exchange exchange, String place, String was, String is) {
  /**
   * Holds an answer against the one on record.
   *
   * @param now as it came, or as a later corpus has it
   * @param sent when the call was made that is answered now
   */
  public static List<Difference> between(Exchange exchange, Answer now, Instant sent, Unknowns unknowns) {
    Answer old = exchange.answer();
    Comparison comparison = new Comparison(exchange, sent, unknowns, new ArrayList<>());
    if (old.status() != now.status()) {
      comparison.differs("status", String.valueOf(old.status()), now.status() + " " + brief(now));
      return comparison.found();
    }
    old.headers().forEach((name, value) -> comparison.header(name, value, now.headers().get(name)));
    if (old.body() != null) {
      comparison.node("body", old.body(), now.body() == null ? MissingNode.getInstance() : now.body(), false);
    }
    if (!Objects.equals(old.text(), now.text()) && old.body() == null) {
      comparison.differs("text", old.text(), now.text());
    }
    if (!Objects.equals(old.bytes(), now.bytes())) {
      comparison.differs("bytes", old.bytes(), now.bytes());
    }
    return comparison.found();
  }

  private static String brief(Answer answer) {
    return answer.body() == null ? String.valueOf(answer.text()) : answer.body().path("code").asText() + ": " + answer.body().path("detail").asText();
  }

  @Override
  public String toString() {
    return exchange.name() + ": " + place + " was " + was + ", is " + is;
  }
}
