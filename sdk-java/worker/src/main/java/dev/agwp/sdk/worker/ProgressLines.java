package dev.agwp.sdk.worker;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.WorkerListener;
import dev.agwp.sdk.model.Job;
import dev.agwp.spec.text.CiCommandFilter;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What the worker does, a line at a time, for a person or (with {@code --json}) for a program. */
final class ProgressLines implements WorkerListener {
  private final LineBuffer out;
  private final boolean json;
  private volatile Consumer<String> slowSteps = line -> {};
  private volatile Outcome lastReported;

  ProgressLines(LineBuffer out, boolean json) {
    this.out = out;
    this.json = json;
  }

  void ready(URI server, List<String> queues, String label) {
    say(event("ready").put("server", server.toString()).put("queues", String.join(",", queues)).put("label", label),
        "waits for jobs of " + String.join(", ", queues) + " at " + server + " as " + label);
  }

  @Override
  public void claimed(Job job) {
    say(event("claimed", job).put("queue", job.getQueue()), job.getJobId() + " claimed, attempt " + job.getAttempts());
  }

  void noAttestation(Job job) {
    say(event("no_attestation", job), job.getJobId() + " has no subject or subject_digest, so nothing is attested");
  }

  void warning(String text) {
    say(event("warning").put("detail", text), "Warning: " + text);
  }

  /** Also sends each report of a slow step to the receiver. */
  void copyPreparationsTo(Consumer<String> receiver) {
    slowSteps = receiver;
  }

  void preparing(String text) {
    slowSteps.accept(text);
    say(event("preparing").put("detail", text), text);
  }

  void preparing(Job job, String text) {
    slowSteps.accept(requireNonNullElse(job.getName(), job.getJobId()) + ": " + text);
    say(event("preparing", job).put("detail", text), job.getJobId() + ": " + text);
  }

  void checkoutNotRemoved(Job job, String detail) {
    say(event("checkout_not_removed", job).put("detail", detail), job.getJobId() + ": could not remove the checkout: " + detail);
  }

  /** Names what the command finds on standard input only. */
  void omittedVariables(Job job, PayloadVariables variables) {
    if (!variables.values().containsKey(PayloadVariables.WHOLE_PAYLOAD)) {
      say(event("payload_variable_omitted", job),
          job.getJobId() + " runs without " + PayloadVariables.WHOLE_PAYLOAD + ": the payload is larger than 128 KiB");
    }
    if (!variables.omitted().isEmpty()) {
      String fields = variables.omitted().entrySet().stream().map(field -> PayloadVariables.asciiJson(field.getKey()) + " (" + field.getValue() + ")")
          .collect(Collectors.joining(", "));
      say(event("fields_omitted", job).putPOJO("fields", variables.omitted()), job.getJobId() + " runs without a variable for " + fields);
    }
  }

  @Override
  public void reported(Job job, Outcome outcome) {
    lastReported = outcome;
    String verdict = outcome.verdictWord();
    say(event("reported", job).put("outcome", verdict).put("text", outcome.text()),
        job.getJobId() + (verdict.equals("none") ? " ended without an outcome" : " " + verdict) + lastLine(outcome.text()));
  }

  /** Null while the server has taken none. */
  Outcome lastReported() {
    return lastReported;
  }

  @Override
  public void released(Job job) {
    say(event("released", job), job.getJobId() + " released");
  }

  @Override
  public void lost(Job job, String why) {
    say(event("lost", job).put("why", why), job.getJobId() + " lost: " + why);
  }

  @Override
  public void unknown(Job job, Outcome outcome) {
    say(event("unknown", job).put("outcome", outcome.verdictWord()),
        job.getJobId() + ": no response to the reported outcome; the server may or may not have stored it");
  }

  @Override
  public void unavailable(AgwpException problem) {
    say(event("unavailable").put("detail", problem.getMessage()), "cannot claim jobs, retrying: " + problem.getMessage());
    // A pause would not end the tries of this claim, each with its line. This thread has no job to hold up.
    out.awaitWritten();
  }

  private static ObjectNode event(String name) {
    return JsonNodeFactory.instance.objectNode().put("time", now()).put("event", name);
  }

  private static ObjectNode event(String name, Job job) {
    return event(name).put("job_id", job.getJobId()).put("attempts", job.getAttempts());
  }

  private static String lastLine(String text) {
    if (text == null || text.isBlank()) {
      return "";
    }
    String[] lines = text.strip().split("\\R");
    // Terminal commands in a program's output must not reach the terminal of whoever watches, nor ##[commands] a CI runner.
    return ": " + lines[lines.length - 1].replaceAll("[\\p{Cc}\\p{Cf}]", "?").replaceAll("(##[A-Za-z]*)\\[", "$1 [");
  }

  private static String now() {
    return Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
  }

  private synchronized void say(ObjectNode event, String text) {
    out.add(json ? CiCommandFilter.applyToJson(PayloadVariables.asciiJson(event)) : now() + " " + text);
  }
}
