package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.UUID;

/** Splits a sandbox's output at the line that the launcher prints before the script: what precedes it comes from the sandbox itself. */
final class StartMarker extends OutputStream {
  private final String marker = UUID.randomUUID().toString();
  private final ByteArrayOutputStream before = new ByteArrayOutputStream();
  private final OutputStream script;
  private boolean started;
  private boolean detached;

  /** @param script receives the script's output, and is not closed */
  StartMarker(OutputStream script) {
    this.script = script;
  }

  String text() {
    return marker;
  }

  synchronized boolean hasStarted() {
    return started;
  }

  /** Drops further output, which can come from a process that escaped. */
  synchronized void detach() {
    detached = true;
  }

  synchronized String diagnostics() {
    return before.toString(UTF_8).strip();
  }

  @Override
  public void write(int octet) throws IOException {
    write(new byte[] {(byte) octet}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int from, int length) throws IOException {
    if (detached) {
      return;
    }
    if (started) {
      script.write(bytes, from, length);
      return;
    }
    before.write(bytes, from, length);
    int at = before.toString(ISO_8859_1).indexOf(marker + "\n");
    if (at >= 0) {
      started = true;
      int end = at + marker.length() + 1;
      script.write(before.toByteArray(), end, before.size() - end);
    }
  }
}
