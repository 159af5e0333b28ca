package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.checks.run.RunSpec;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.worker.process.RedactingStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One attempt of a {@code run} check.
 *
 * @param name the job's, or the empty string
 * @param variables the variables that describe the job
 * @param log receives the script's output and the worker's remarks, and masks secrets
 * @param progress receives the reports of slow preparations, which belong in the log but not in the summary
 * @param maskedValues the secrets
 * @param storesOutput whether the server may receive test reports and the messages of failed tests
 */
@NullMarked
public record CheckJob(String name, RunSpec spec, String commit, Map<String, String> variables, ArtifactStore artifacts, OutputStream log,
    Consumer<String> progress, Supplier<List<String>> maskedValues, boolean storesOutput) {
  /** Masks the secrets in a text that reaches the server outside the log. */
  String mask(String text) {
    return RedactingStream.mask(text, maskedValues.get());
  }

  void remark(String line) throws IOException {
    log.write((line + "\n").getBytes(UTF_8));
  }
}
