package dev.agwp.cli.gate.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.checks.file.RequiredChecks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The results of a commit's gates. A gate runs only if the one before it has passed, so the last result decides.
 *
 * @param results in the order of {@link RequiredChecks#toRun}
 */
public record CommitResult(RequiredChecks required, List<GateResult> results) {
  public GateResult last() {
    return results.get(results.size() - 1);
  }

  /** Returns this result for a command that failed after the checks had ended. */
  public CommitResult withError(String message) {
    List<GateResult> changed = new ArrayList<>(results);
    changed.set(results.size() - 1, last().withError(message));
    return new CommitResult(required, changed);
  }

  /** Returns the attestations of all gates, by the qualified name of the check. */
  public Map<String, byte[]> attestations() {
    Map<String, byte[]> attestations = new LinkedHashMap<>();
    for (int i = 0; i < results.size(); i++) {
      RequiredChecks.Gate gate = required.toRun().get(i);
      results.get(i).attestations().forEach((name, attestation) -> attestations.put(gate.qualify(name), attestation));
    }
    return attestations;
  }

  /** Returns the report of the last gate, with the checks of all gates. {@code attestationFiles} has the file for each qualified name. */
  public ObjectNode json(Map<String, String> attestationFiles) {
    ArrayNode checks = JsonNodeFactory.instance.arrayNode();
    for (int i = 0; i < results.size(); i++) {
      RequiredChecks.Gate gate = required.toRun().get(i);
      for (ObjectNode check : JsonReport.checks(results.get(i))) {
        Optional.ofNullable(attestationFiles.get(gate.qualify(check.path("name").asText()))).ifPresent(file -> check.put("attestation", file));
        checks.add(gate.followsBase() ? check.put("own", true) : check);
      }
    }
    required.notRun().forEach((check, reason) -> checks.addObject().put("name", check.name()).put("queue", check.queue()).put("status", "not_run")
        .put("details", reason).put("own", true));
    return JsonReport.decision(last()).set("checks", checks);
  }

  /** Returns a Markdown report that fits behind the bytes that its file already has. The gate that decides comes first. */
  public String markdown(long existingBytes) {
    // The short parts are counted first, so that only the reports of the gates are shortened.
    String notRun = String.join("", required.notRunLines().stream().map(line -> line.indent(4) + "\n").toList());
    List<String> headings = required.toRun().stream()
        .map(gate -> results.size() > 1 ? "Checks: `" + gate.description().replace('`', '\'') + "`\n\n" : "").toList();
    long reserved = (long) size(notRun) + size(String.join("", headings));
    StringBuilder text = new StringBuilder();
    for (int i = results.size() - 1; i >= 0; i--) {
      String report = MarkdownReport.of(results.get(i), existingBytes, reserved);
      reserved += size(report);
      text.append(headings.get(i)).append(report);
    }
    return text + notRun;
  }

  private static int size(String text) {
    return text.getBytes(UTF_8).length;
  }
}
