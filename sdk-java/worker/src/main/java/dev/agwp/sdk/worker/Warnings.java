package dev.agwp.sdk.worker;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** In place of {@link System#err}, to which the SDK logs on the thread that keeps a lease. Where too many lines wait, more are dropped. */
final class Warnings extends OutputStream {
  /** More than the debug output of a TLS handshake, which comes faster than any reader takes it. */
  private static final int WAITING_LINES_MAX = 10_000;

  private final LineBuffer lines;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private volatile boolean isFull;

  private Warnings(LineBuffer lines) {
    this.lines = lines;
  }

  /** From now on, in this process. What is added to the answer itself is never dropped. */
  static LineBuffer goTo(PrintWriter err) {
    Warnings warnings = new Warnings(new LineBuffer(err, WAITING_LINES_MAX));
    warnings.lines.throttle(() -> warnings.isFull = true, () -> warnings.isFull = false);
    warnings.lines.start();
    System.setErr(new PrintStream(warnings, true, StandardCharsets.UTF_8));
    return warnings.lines;
  }

  @Override
  public void write(int octet) {
    line.write(octet);
    if (octet == '\n') {
      if (!isFull) {
        lines.add(line.toString(StandardCharsets.UTF_8).stripTrailing());
      }
      line.reset();
    }
  }
}
