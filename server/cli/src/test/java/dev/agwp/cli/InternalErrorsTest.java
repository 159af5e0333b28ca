package dev.agwp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exit status 1 means that a check failed, so nothing unexpected may end {@code agwp} with it. */
final class InternalErrorsTest {
  @TempDir
  private Path directory;

  @Test
  void nested_aliases_are_rejected_before_they_use_memory() throws IOException {
    Finished gate = gateWithAliases(9);

    assertThat(gate.status()).as(gate.output()).isEqualTo(2);
    assertThat(gate.output()).startsWith("checks.yaml:7: the aliases expand to more than 1000000 values");
  }

  @Test
  void an_exhausted_heap_exits_with_2() throws IOException {
    Finished gate = gate("x-0: [" + "x,".repeat(900_000) + "]");

    assertThat(gate.status()).as(gate.output()).isEqualTo(2);
    assertThat(gate.output()).contains("Internal error", "OutOfMemoryError", "JAVA_OPTS");
  }

  @Test
  void an_unexpected_exception_exits_with_2() {
    Finished help = Command.run(directory, Command.java("-cp", System.getProperty("java.class.path"), BrokenOutput.class.getName(), "--help"));

    assertThat(help.status()).as(help.output()).isEqualTo(2);
    assertThat(help.output()).contains("broken output");
  }

  private Finished gateWithAliases(int levels) throws IOException {
    StringBuilder yaml = new StringBuilder("x-0: &a0 x\n");
    for (int level = 1; level <= levels; level++) {
      yaml.append("x-%d: &a%d [%s]\n".formatted(level, level, ("*a" + (level - 1) + ", ").repeat(level == 1 ? 50 : 9)));
    }
    return gate(yaml);
  }

  private Finished gate(CharSequence yaml) throws IOException {
    Files.writeString(directory.resolve("checks.yaml"), yaml);
    try (ServerSocket unused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return Command.run(directory, Command.java("-Xmx16m", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), Agwp.class.getName(),
          "gate", "--server=http://127.0.0.1:" + unused.getLocalPort(), "--commit", "a".repeat(40), "checks.yaml"));
    }
  }

  /** Runs {@code agwp} with a standard output that throws once. */
  static final class BrokenOutput {
    private BrokenOutput() {}

    public static void main(String[] args) {
      System.setOut(new PrintStream(OutputStream.nullOutputStream()) {
        private boolean thrown;

        @Override
        public void write(byte[] bytes, int offset, int length) {
          if (!thrown) {
            thrown = true;
            throw new IllegalStateException("broken output");
          }
        }
      });
      Agwp.main(args);
    }
  }
}
