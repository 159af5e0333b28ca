package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.sdk.worker.process.OutputTail;
import dev.agwp.sdk.worker.process.RedactingStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Merges the output of a script and its services into one log. Each source is masked first, because another source's line can interrupt a secret.
 * Thread-safe.
 */
final class ServiceLog {
  /** Reports show the last 30 lines of a log, which must also hold the worker's remarks. */
  private static final int REPEATED_LINES = 24;
  /** This many lines of services leave enough of the script's output in a report. */
  private static final int TOLERATED_LINES = 5;

  private final OutputStream log;
  private final Supplier<List<String>> secrets;
  private final List<Source> sources = new ArrayList<>();
  private final Source script;
  private Source lastWriter;
  private boolean inLine;
  private boolean closed;
  private long linesBesideScript;
  private long lastServiceWrite = System.nanoTime();

  ServiceLog(OutputStream log, Supplier<List<String>> secrets) {
    this.log = log;
    this.secrets = secrets;
    this.script = new Source("");
    this.lastWriter = script;
    sources.add(script);
  }

  /** The output of the script or of one service. */
  final class Source extends OutputStream {
    private final byte[] prefix;
    private final OutputTail tail = new OutputTail();
    private final OutputStream masking = new RedactingStream(secrets::get, List.of(tail, new OutputStream() {
      @Override
      public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        append(Source.this, bytes, from, length);
      }
    }));

    private Source(String prefix) {
      this.prefix = prefix.getBytes(UTF_8);
    }

    @Override
    public void write(int octet) throws IOException {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      synchronized (ServiceLog.this) {
        if (!closed) {
          masking.write(bytes, from, length);
        }
      }
    }

    /** Returns the last lines, with secrets masked. */
    String lastLines(int count) {
      return ServiceLog.lastLines(tail, count);
    }
  }

  static String lastLines(OutputTail tail, int count) {
    List<String> lines = tail.text().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
  }

  OutputStream script() {
    return script;
  }

  synchronized Source service(String name) {
    Source source = new Source("[" + name + "] ");
    sources.add(source);
    return source;
  }

  /** Returns a stream that masks secrets, for output that does not belong in the log. */
  OutputStream masked(OutputStream sink) {
    return new RedactingStream(secrets::get, List.of(sink));
  }

  synchronized void remark(String line) throws IOException {
    endLine();
    log.write((line + "\n").getBytes(UTF_8));
  }

  synchronized void scriptStarts() {
    linesBesideScript = 0;
  }

  synchronized Duration sinceLastServiceOutput() {
    return Duration.ofNanos(System.nanoTime() - lastServiceWrite);
  }

  /** Drops further output. The log of a failed script then ends with the script's own output. */
  synchronized void close(boolean scriptFailed) throws IOException {
    closed = true;
    for (Source source : sources) {
      source.masking.close();
    }
    endLine();
    String last = script.lastLines(REPEATED_LINES);
    if (scriptFailed && linesBesideScript > TOLERATED_LINES && !last.isEmpty()) {
      remark("\nThe script's last output, without that of its services:\n" + last);
    }
  }

  /** Each chunk of a service has at most one line, so a prefix is needed only at the start of a write. */
  private synchronized void append(Source source, byte[] bytes, int from, int length) throws IOException {
    if (length == 0) {
      return;
    }
    if (!source.equals(lastWriter)) {
      endLine();
      lastWriter = source;
    }
    if (!source.equals(script)) {
      lastServiceWrite = System.nanoTime();
      if (!inLine) {
        log.write(source.prefix);
        linesBesideScript++;
      }
    }
    log.write(bytes, from, length);
    inLine = bytes[from + length - 1] != '\n';
  }

  private void endLine() throws IOException {
    if (inLine) {
      log.write('\n');
      inLine = false;
    }
  }
}
