package dev.agwp.compat.matrix;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.Operation;
import dev.agwp.compat.Plain;
import dev.agwp.spec.Contract;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every operation that a client's release has, called on a server of the same or another release, each on a stage of its own. What the client
 * was told is held against what plain calls say that the server holds, and against what was sent.
 */
public final class Scenario {
  /** A read that is not the same before and after the client's is made again. */
  private static final int TRIES_MAX = 100;
  /** Of the audit log's head: there only until what others have done is sealed. */
  private static final String COMES_AND_GOES = "unsealed_age_seconds";
  private static final Set<Integer> NOT_SERVED = Set.of(404, 405);
  /** What every client can still do on the first release (ADR-0012). */
  private static final Set<String> WORKER_CALLS = Set.of("claimJob", "heartbeatJob", "completeJob", "failJob");
  /** Workers make these calls too, so the SDKs pass on the response of any server. */
  private static final Set<String> UNCHECKED_CALLS = Set.of("getJob", "releaseJob", "heartbeatJobs", "completeJobs", "failJobs");
  private static final Set<String> READS_BY_POST = Set.of("listDependencyArtifacts", "getDependencyArtifact", "findReusableResults", "findStep");

  private final Plain plain;
  private final Contract contract;
  private final Contract server;
  private final Reading reading;
  private final List<Operation> operations;
  private final Set<String> served;
  private final Map<String, String> states = new HashMap<>();
  private final Map<String, Operation.Call> calls = new HashMap<>();
  private final Map<String, Set<String>> shapes = new HashMap<>();

  /**
   * @param contract of the client's release
   * @param server the contract of the server's
   */
  public Scenario(Plain plain, Contract contract, Contract server) {
    this.plain = plain;
    this.contract = contract;
    this.server = server;
    this.reading = new Reading(contract);
    this.operations = Operation.of(contract);
    this.served = Operation.of(server).stream().map(Operation::id).collect(Collectors.toCollection(HashSet::new));
    served.retainAll(operations.stream().map(Operation::id).toList());
    operations.stream().filter(operation -> served.contains(operation.id())).forEach(this::rehearse);
  }

  /**
   * What came of the operations of one client.
   *
   * @param tooOld how many calls failed because the server is too old
   * @param values how many fields were found as they were sent
   * @param wrong what was not as it should be, by operation
   */
  public record Result(int applied, int notServed, int notInTheSdk, int tooOld, int values, List<String> wrong) {}

  /** Finds the state in which the server applies the operation, and which fields its answer shows then. */
  private void rehearse(Operation operation) {
    for (String state : operation.isRead() ? Stage.STATES_TO_READ : Stage.STATES) {
      Operation.Call call = stage(operation, state).call(operation, contract, server);
      Plain.Answer answer = plain.call(call);
      if (answer.isApplied()) {
        states.put(operation.id(), state);
        calls.put(operation.id(), call);
        Set<String> shape = new TreeSet<>(operation.answer() == null ? Set.of() : reading.shape(operation.answer(), answer.body()));
        shape.removeIf(field -> field.endsWith(COMES_AND_GOES));
        shapes.put(operation.id(), shape);
        return;
      }
    }
    throw new AssertionError(operation.id() + " of " + contract.version() + " is refused by " + server.version() + " in every state");
  }

  private Stage stage(Operation operation, String state) {
    return new Stage(plain, served, state, operation, contract);
  }

  /** Which fields each operation showed a plain call. */
  Map<String, Set<String>> shapes() {
    return shapes;
  }

  public Result run(MatrixClient client) {
    return run(operations, (operation, counts) -> served.contains(operation.id()) ? call(client, operation, counts) : unserved(client, operation));
  }

  /** For the first release: makes the calls of a worker, and has an SDK report for the other operations that the server is too old. */
  Result runWorkerCalls(MatrixClient client, boolean isSdk) {
    return run(operations.stream().filter(each -> WORKER_CALLS.contains(each.id()) || (isSdk && !UNCHECKED_CALLS.contains(each.id()))).toList(),
        (operation, counts) -> WORKER_CALLS.contains(operation.id()) ? call(client, operation, counts) : tooOld(client, operation));
  }

  private static Result run(List<Operation> selected, ToIntBiFunction<Operation, int[]> check) {
    int[] counts = new int[5];
    List<String> wrong = new ArrayList<>();
    for (Operation operation : selected) {
      try {
        counts[check.applyAsInt(operation, counts)]++;
      } catch (AssertionError | RuntimeException different) {
        wrong.add(operation.id() + ": " + different.getMessage());
      }
    }
    return new Result(counts[0], counts[1], counts[2], counts[3], counts[4], wrong);
  }

  /** A server that does not know of it answers the payload all the same. */
  private List<String> omitted(Operation.Call call) {
    boolean isAsked = call.body() != null && call.body().findPath("omit_payload").asBoolean();
    return isAsked && server.schema("HeartbeatJobRequest").path("properties").has("omit_payload") ? List.of("payload") : List.of();
  }

  /** @return where it counts */
  private int call(MatrixClient client, Operation operation, int[] counts) {
    if (operation.isRead()) {
      // A stage that is only looked at serves all.
      return read(client, calls.get(operation.id()));
    }
    Operation.Call call = stage(operation, states.get(operation.id())).call(operation, contract, server);
    JsonNode told = client.call(plain.server(), call);
    if (told.get("event").asText().equals("missing")) {
      return 2;
    }
    JsonNode answer = answer(operation, told);
    if (!operation.path().endsWith("/remove")) {
      new Holdings(plain, reading, omitted(call)).hold(operation.answer(), answer);
    } else if (plain.status(call.address().replace("/remove", "")) != 404) {
      throw new AssertionError("it is still there, but the client was told " + answer);
    }
    if (operation.id().equals("createGate")) {
      checkGate(call.body(), answer);
    } else if (operation.id().equals("saveStep")) {
      counts[4] += checkStep(call, answer);
    } else if (call.body() != null && !READS_BY_POST.contains(operation.id())) {
      counts[4] += new Kept(reading, server).check(operation.request(), call.body(), operation.answer(), answer);
    }
    if (operation.id().equals("appendJobLog")) {
      checkAppended(call, answer);
    }
    if (operation.id().equals("appendJobArtifact")) {
      checkUploaded(call);
    }
    if (READS_BY_POST.contains(operation.id())) {
      JsonNode stored = reading.known(operation.answer(), plain.call(call).body());
      if (!reading.known(operation.answer(), answer).equals(stored)) {
        throw new AssertionError("there is " + stored + ", but the client received " + answer);
      }
    }
    Set<String> shown = reading.shape(operation.answer(), answer);
    Set<String> expected = new TreeSet<>(shapes.get(operation.id()));
    if (told.get("body").isArray()) {
      expected.removeIf(field -> !field.startsWith(answer.fieldNames().next() + "."));
    }
    if (!shown.equals(expected)) {
      throw new AssertionError("the client was told " + difference(shown, expected));
    }
    return 0;
  }

  /** The response to an append repeats no field of the request, so the bytes are read back. */
  private void checkAppended(Operation.Call call, JsonNode answer) {
    JsonNode log = plain.get(call.address() + "?offset=" + call.body().get("offset"));
    if (!log.path("data").equals(call.body().get("data")) || log.get("offset").asLong() != call.body().get("offset").asLong()
        || log.get("size").asLong() != answer.path("size").asLong()) {
      throw new AssertionError("the client sent " + call.body() + " and received " + answer + ", but the log is " + log);
    }
  }

  /** The response has only the ID, so the gate is read back. */
  private void checkGate(JsonNode sent, JsonNode answer) {
    JsonNode gate = plain.get("/v1/gates/" + answer.path("gate_id").asText());
    boolean isKept = Stream.of("gate_id", "commit", "repository", "branch", "subject_line", "author", "require_statements", "checks/0/name",
        "checks/1/queue", "checks/1/after", "checks/1/optional").allMatch(field -> gate.at("/" + field).equals(sent.at("/" + field)));
    if (!isKept) {
      throw new AssertionError("the client sent " + sent + ", but the gate is " + gate);
    }
  }

  /** Reads the step and its children back, because the response has only the children's IDs. Returns the number of compared fields. */
  private int checkStep(Operation.Call call, JsonNode response) {
    JsonNode stored = plain.get(call.address()).at("/steps/0");
    ObjectNode sent = call.body().deepCopy();
    JsonNode children = sent.remove("jobs");
    if (!reading.known("Step", stored).equals(reading.known("Step", response.path("step"))) || stored.path("children").size() != children.size()
        || !response.path("waiting").asBoolean()) {
      throw new AssertionError("the client sent " + call.body() + " and received " + response + ", but the step is " + stored);
    }
    Kept kept = new Kept(reading, server);
    int compared = kept.check("SaveStepRequest", sent, "Step", stored);
    for (int i = 0; i < children.size(); i++) {
      compared += kept.check("EnqueueJobRequest", children.get(i), "Job", plain.get("/v1/jobs/" + stored.get("children").get(i).asText()));
    }
    return compared;
  }

  private void checkUploaded(Operation.Call call) {
    JsonNode sent = call.body();
    JsonNode file = plain.get(call.address()).path("artifacts").valueStream().filter(each -> each.get("name").equals(sent.get("name"))).findAny()
        .orElseThrow(() -> new AssertionError("the client sent " + sent + ", but the job has no such artifact"));
    JsonNode chunk = plain.get(call.address() + "/content?name=" + sent.get("name").asText());
    if (!chunk.path("data").equals(sent.get("data"))
        || Stream.of("executable", "kind", "digest").anyMatch(field -> !file.get(field).asText().endsWith(sent.get(field).asText()))) {
      throw new AssertionError("the client sent " + sent + ", but the artifact is " + file + " with " + chunk);
    }
  }

  static String difference(Set<String> shown, Set<String> expected) {
    Set<String> more = new TreeSet<>(shown);
    more.removeAll(expected);
    Set<String> less = new TreeSet<>(expected);
    less.removeAll(shown);
    return more + " besides what a plain call shows, and not " + less;
  }

  private int read(MatrixClient client, Operation.Call call) {
    for (int i = 0; i < TRIES_MAX; i++) {
      JsonNode before = seen(call.operation(), plain.call(call).body());
      JsonNode told = client.call(plain.server(), call);
      JsonNode after = seen(call.operation(), plain.call(call).body());
      if (told.get("event").asText().equals("missing")) {
        return 2;
      }
      if (before.equals(after)) {
        JsonNode answer = seen(call.operation(), answer(call.operation(), told));
        if (!answer.equals(before)) {
          throw new AssertionError("there is " + before + ", but the client was told " + answer);
        }
        return 0;
      }
    }
    throw new AssertionError(call.address() + " never was the same before and after");
  }

  private JsonNode seen(Operation operation, JsonNode body) {
    return operation.answer() == null ? JsonNodeFactory.instance.objectNode().set("body", body.get("body"))
        : reading.known(operation.answer(), body);
  }

  /** An SDK may answer the list alone of a message that has one. */
  private JsonNode answer(Operation operation, JsonNode told) {
    if (!told.get("event").asText().equals("answer")) {
      throw new AssertionError("not applied: " + told);
    }
    JsonNode body = told.get("body");
    if (!body.isArray()) {
      return body;
    }
    String list = contract.schema(operation.answer()).get("properties").fieldNames().next();
    return JsonNodeFactory.instance.objectNode().set(list, body);
  }

  /** What the server's release lacks it does not serve, and says so. */
  private int unserved(MatrixClient client, Operation operation) {
    JsonNode told = client.call(plain.server(), stage(operation, Stage.STATES.get(0)).callUnserved(operation, contract));
    if (told.get("event").asText().equals("missing")) {
      return 2;
    }
    if (!told.get("event").asText().equals("refused") || !NOT_SERVED.contains(told.path("status").asInt())) {
      throw new AssertionError("the server's release has no such operation, but the client was told " + told);
    }
    return 1;
  }

  private int tooOld(MatrixClient client, Operation operation) {
    Stage empty = new Stage(plain, Set.of(), Stage.STATES.get(0), operation, contract);
    JsonNode result = client.call(plain.server(), empty.callUnserved(operation, contract));
    if (!result.path("reason").asText().equals("server_too_old") || !result.path("detail").asText().contains("1.10.0 or later")) {
      throw new AssertionError("the server is too old, but the client reported " + result);
    }
    return 3;
  }
}
