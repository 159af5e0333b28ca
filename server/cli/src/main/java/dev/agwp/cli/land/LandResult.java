package dev.agwp.cli.land;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.gate.report.CommitResult;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * How {@code agwp land} ended.
 *
 * @param commit the target's tip after a successful landing
 * @param gate the gates of the last candidate
 */
record LandResult(Status status, String summary, Optional<GitCommit> commit, List<String> conflicts, Optional<CommitResult> gate) {
  /** The {@code result} in JSON, in lower case. */
  enum Status {
    LANDED(0), ALREADY_LANDED(0), FAILED(1), CONFLICT(1), UNDECIDED(2);

    private final int exitStatus;

    Status(int exitStatus) {
      this.exitStatus = exitStatus;
    }

    int exitStatus() {
      return exitStatus;
    }
  }

  ObjectNode json(GitCommit change, String onto) {
    ObjectNode json =
        Json.MAPPER.createObjectNode().put("result", status.name().toLowerCase(Locale.ROOT)).put("change", change.id()).put("onto", onto)
            .put("summary", summary);
    commit.ifPresent(tip -> json.put("commit", tip.id()));
    conflicts.forEach(file -> json.withArrayProperty("conflicts").add(file));
    gate.ifPresent(result -> json.set("gate", result.json(Map.of())));
    return json;
  }
}
