package dev.agwp.spec.diff.gate;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** What a run of contract-diff in this JVM left. */
public record Run(int status, String output, String errors) {
  public static Run in(Path folder, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int status = ContractDiffCommand.execute(folder, InputStream.nullInputStream(), new PrintStream(out), new PrintStream(err), args);
    return new Run(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }
}
