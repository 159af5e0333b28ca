package dev.agwp.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.Signer;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.JavaProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The command {@code agwp-server} as an operator runs it: a process of its own, in a folder. {@link #here} is for what needs neither. */
public final class AgwpCommand {
  private static final Pattern ADDRESS = Pattern.compile("https?://\\S+");

  private final Path folder;

  public AgwpCommand(Path folder) {
    this.folder = folder;
  }

  /** A server that answers, until it is closed. */
  public record Running(Process process, URI address, Path log) implements AutoCloseable {
    @Override
    public void close() {
      process.destroyForcibly();
    }
  }

  public ProcessBuilder command(String... args) {
    JavaProgram program = JavaProgram.ofClassPath("dev.agwp.app.Main",
        java -> Command.run(folder, Stream.concat(java.stream(), Stream.of("train")).toList()).orThrow());
    return new ProcessBuilder(program.command(args)).directory(folder.toFile());
  }

  /** The same command, which may have no more files and connections open. */
  public static ProcessBuilder withDescriptors(int limit, ProcessBuilder command) {
    command.command(new ArrayList<>(command.command())).command().addAll(0, List.of("sh", "-c", "ulimit -n " + limit + "; exec \"$@\"", "sh"));
    return command;
  }

  /** The name of a new file in its folder, for {@code --audit-key}. */
  public String auditKey() throws IOException, NoSuchAlgorithmException {
    byte[] key = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
    return Files.writeString(folder.resolve("audit.pem"), Signer.pem("PRIVATE KEY", key)).getFileName().toString();
  }

  public Running start(String... args) throws IOException {
    return start(command(args));
  }

  public Running start(ProcessBuilder command) throws IOException {
    Path log = Files.createTempFile(folder, "server", ".log");
    Process process = command.redirectError(log.toFile()).start();
    BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
    String line = output.readLine();
    Matcher address = ADDRESS.matcher(line == null ? Files.readString(log) : line);
    assertThat(address.find()).as("the first line: " + line).isTrue();
    return new Running(process, URI.create(address.group()), log);
  }

  /** A server that ends at its first OutOfMemoryError, and whose full collections leave nothing dead in its heap. */
  public Running serveWithHeap(int mib, String... options) throws IOException {
    ProcessBuilder command = command(Stream.concat(Stream.of("serve", "--port", "0"), Stream.of(options)).toArray(String[]::new));
    command.environment().put("JDK_JAVA_OPTIONS", "-Xmx" + mib + "m -XX:+ExitOnOutOfMemoryError -XX:MarkSweepDeadRatio=0");
    return start(command);
  }

  public Finished run(String... args) {
    return Command.run(command(args));
  }

  /** What a command left. */
  public record Ran(int status, String out, String err) {
    /** What a terminal would show. */
    public String output() {
      return out + err;
    }
  }

  /** Runs a command to its end in this process, where it takes no second to start. */
  public static Ran here(String... args) {
    // A command sets the log up, which another test may just be starting.
    LogLines.logger("agwp");
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine command = Main.commandLine(args).setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    int status = command.execute(args);
    command.getOut().flush();
    command.getErr().flush();
    return new Ran(status, out.toString(), err.toString());
  }
}
