package dev.agwp.server.gate.resource;

import static dev.agwp.server.problem.ErrorCode.ALREADY_EXISTS;
import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.PERMISSION_DENIED;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.message.CreateGateRequest;
import dev.agwp.server.message.GateCheckDefinition;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** createGate. */
final class CreateGate {
  private CreateGate() {}

  static void run(Database database, RequestContext context, CreateGateRequest request) {
    List<GateCheckDefinition> checks = request.getChecks();
    validate(context.caller(), checks);
    String json = Json.write(checks);
    String queues = checks.stream().map(GateCheckDefinition::getQueue).distinct().collect(joining(","));
    String reusedJobIds = checks.stream().map(GateCheckDefinition::getReusedJobId).filter(Objects::nonNull).collect(joining(","));
    database.checkRoom(context.deadline());
    database.inTurn(context.deadline(), tx -> {
      GateRow stored = GateMapper.of(tx).insertOrLock(request.getGateId(), request.getCommit(), queues);
      if (!stored.isVisibleTo(context.caller())) {
        throw new ApiException(PERMISSION_DENIED,
            "gate " + stored.gateId() + " has checks in other queues; this credential is for " + context.caller().queues());
      }
      if (!stored.commitId().equals(request.getCommit())) {
        throw new ApiException(ALREADY_EXISTS, "gate " + stored.gateId() + " is for another commit; choose another gate_id");
      }
      GateMapper.of(tx).define(request, json, queues, reusedJobIds);
      return stored;
    });
  }

  private static void validate(Caller caller, List<GateCheckDefinition> checks) {
    Set<String> earlier = new HashSet<>();
    for (int i = 0; i < checks.size(); i++) {
      GateCheckDefinition check = checks.get(i);
      String path = "checks[" + i + "].";
      caller.checkQueue(path + "queue", check.getQueue());
      JsonObject.text(path + "payload", check.getPayload());
      for (String dependency : requireNonNullElse(check.getAfter(), List.<String>of())) {
        if (!earlier.contains(dependency)) {
          throw invalid(path + "after", "must name earlier checks, got " + Quoted.text(dependency));
        }
      }
      if (!earlier.add(check.getName())) {
        throw invalid(path + "name", "must be unique within the gate, got " + Quoted.text(check.getName()));
      }
      if (check.getReusedJobId() != null && check.getInputDigest() == null) {
        throw invalid(path + "input_digest", "is required with reused_job_id");
      }
    }
  }

  private static ApiException invalid(String field, String problem) {
    return new ApiException(INVALID_ARGUMENT, field + " " + problem).at(field);
  }
}
