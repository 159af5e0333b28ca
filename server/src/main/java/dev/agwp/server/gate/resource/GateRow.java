package dev.agwp.server.gate.resource;

import dev.agwp.server.caller.Caller;
import jakarta.annotation.Nullable;
import java.util.Arrays;

/**
 * A gate without its checks.
 *
 * @param queues those of its checks, separated by commas
 * @param reusedJobIds those that its checks name, separated by commas
 * @param missingChecks how many checks were already unknown when migration 0054 converted the gate. Any of them may have failed.
 * @param updatedAt increases with every createGate
 */
public record GateRow(String gateId, String commitId, @Nullable String repository, @Nullable String branch, @Nullable String subjectLine,
    @Nullable String author, boolean requireStatements, String queues, String reusedJobIds, int missingChecks, long createdAt, long updatedAt) {
  String label() {
    return "gate=" + gateId;
  }

  boolean isVisibleTo(Caller caller) {
    return Arrays.stream(queues.split(",")).allMatch(caller.queues()::allow);
  }
}
