package dev.agwp.spec.diff;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Who is hurt by a change of a contract. */
public enum Breaks {
  /** Programs built against the old contract that call a server of the new one. */
  OLD_CLIENTS("old clients"),
  /** Programs built against the new contract that call a server of the old one, and use only names that the old contract has. */
  OLD_SERVERS("old servers"),
  /** Programs whose source uses generated code: the wire is the same, but they no longer compile or mean something else. */
  GENERATED_SOURCE("generated source"),
  /** Programs that speak Protobuf: names are the same, but bytes are not. */
  WIRE_ONLY("wire only");

  private final String words;

  Breaks(String words) {
    this.words = words;
  }

  /** As an option or a file writes it: {@code old-clients}, or the words of a report. */
  public static Breaks of(String text) {
    return Arrays.stream(values()).filter(each -> each.words.equals(text.strip().replace('-', ' '))).findFirst()
        .orElseThrow(() -> new IllegalArgumentException(text + " is not one of " + list(List.of(values())).replaceAll("(?<!,) ", "-")));
  }

  public static String list(List<Breaks> breaks) {
    return breaks.stream().map(Breaks::toString).collect(Collectors.joining(", "));
  }

  @Override
  public String toString() {
    return words;
  }
}
