package dev.agwp.cli.gate.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agwp.checks.decision.GateDefinition;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.git.GitCommit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MarkdownReportTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 500_000, 1_048_000})
  void the_file_stays_within_githubs_limit_and_keeps_the_decision(int existingBytes) {
    GitCommit commit = new GitCommit("ab".repeat(20));
    List<Check> checks = new ArrayList<>();
    List<JsonNode> jobs = new ArrayList<>();
    Map<String, String> logs = new LinkedHashMap<>();
    for (int i = 0; i < 200; i++) {
      checks.add(new Check("check" + i, JsonNodeFactory.instance.objectNode().put("queue", "ci"), false));
      jobs.add(JsonNodeFactory.instance.objectNode().put("name", "check" + i).put("queue", "ci").put("subject", commit.subject())
          .put("state", "succeeded").put("outcome", i < 100 ? "passed" : "failed"));
      if (i >= 100) {
        logs.put("check" + i, "é".repeat(8000));
      }
    }
    GateEvaluation gate = new GateEvaluation(new GateDefinition(commit, checks, false, null), jobs, Map.of(), null, Instant.EPOCH);
    GateResult result =
        new GateResult(gate, "gate=1", "http://localhost/ui", "agwp jobs log", logs, Map.of(), Map.of(), Optional.empty(), Optional.empty());

    String report = MarkdownReport.of(result, existingBytes);

    assertThat(existingBytes + report.getBytes(UTF_8).length).isLessThanOrEqualTo(1 << 20);
    assertThat(report).contains("Gate failed", "| `check100` | failed |", "The rest of this report is omitted");
  }
}
