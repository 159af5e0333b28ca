package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs background commands in a sandbox, before and after its script. This stream receives the standard error of launcher.sh, which describes the
 * records.
 */
final class LauncherCommands extends OutputStream {
  /** As in launcher.sh. A full chunk is continued by the next one. */
  private static final int CHUNK_BYTES = 400;
  private static final int MAX_RECORD_BYTES = 512;

  private final OutputStream input;
  private final StartMarker otherOutput;
  private final Pattern chunkRecord;
  private final Pattern statusChunk;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Map<String, Command> commands = new ConcurrentHashMap<>();
  private final CompletableFuture<Boolean> scriptEnded = new CompletableFuture<>();
  private int lastId;

  private static final class Command {
    private final OutputStream output;
    private final boolean canLeaveDaemon;
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private boolean inLine;

    Command(OutputStream output, boolean canLeaveDaemon) {
      this.output = output;
      this.canLeaveDaemon = canLeaveDaemon;
    }
  }

  /**
   * Connects to a launcher.
   *
   * @param input the launcher's standard input
   * @param otherOutput receives the messages of the sandbox itself
   */
  LauncherCommands(OutputStream input, StartMarker otherOutput) {
    this.input = input;
    this.otherOutput = otherOutput;
    this.chunkRecord = Pattern.compile(otherOutput.text() + " (\\d+) (.*)\n", Pattern.DOTALL);
    this.statusChunk = Pattern.compile(otherOutput.text() + " (\\d{1,3})");
  }

  /** Starts a script, and returns its exit status. The output lacks empty lines, and continues after the exit if the script leaves a daemon. */
  CompletableFuture<Integer> startService(String script, OutputStream output) {
    return start(script, new Command(output, true));
  }

  /** As {@link #startService}, but the output ends with the script. */
  CompletableFuture<Integer> startTest(String script, OutputStream output) {
    return start(script, new Command(output, false));
  }

  private CompletableFuture<Integer> start(String script, Command command) {
    lastId++;
    String id = String.valueOf(lastId);
    commands.put(id, command);
    send(id + "\0" + script + "\0");
    return command.status;
  }

  /** Starts the check's script. The launcher accepts commands again when the result is complete. */
  CompletableFuture<Boolean> startScript() {
    send("\0");
    return scriptEnded;
  }

  private void send(String records) {
    try {
      input.write(records.getBytes(UTF_8));
      input.flush();
    } catch (IOException exited) {
      // The caller also waits for the launcher's exit.
    }
  }

  @Override
  public void write(int octet) throws IOException {
    line.write(octet);
    if (octet == '\n' || line.size() >= MAX_RECORD_BYTES) {
      String text = line.toString(ISO_8859_1);
      line.reset();
      dispatch(text);
    }
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    for (int i = from; i < from + length; i++) {
      write(bytes[i]);
    }
  }

  @Override
  public void close() throws IOException {
    line.writeTo(otherOutput);
  }

  private void dispatch(String text) throws IOException {
    Matcher chunk = chunkRecord.matcher(text);
    if (chunk.matches()) {
      deliver(chunk.group(1), chunk.group(2));
    } else if (text.equals(otherOutput.text() + " ended\n")) {
      scriptEnded.complete(true);
    } else {
      otherOutput.write(text.getBytes(ISO_8859_1));
    }
  }

  private void deliver(String id, String chunk) throws IOException {
    Command command = commands.get(id);
    if (command == null) {
      return;
    }
    Matcher status = statusChunk.matcher(chunk);
    if (status.matches()) {
      if (!command.canLeaveDaemon) {
        commands.remove(id);
      }
      command.status.complete(Integer.parseInt(status.group(1)));
    } else if (command.inLine || !chunk.isEmpty()) {
      command.inLine = chunk.length() == CHUNK_BYTES;
      command.output.write((command.inLine ? chunk : chunk + "\n").getBytes(ISO_8859_1));
    }
  }
}
