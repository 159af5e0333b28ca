package dev.agwp.server.job;

import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.DueJobMapper;
import dev.agwp.server.job.store.Failure;
import dev.agwp.server.job.store.FencingToken;
import dev.agwp.server.job.store.Heartbeat;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.HolderMapper;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobMapper.UniqueKey;
import dev.agwp.server.job.store.Release;
import dev.agwp.server.job.store.SearchMapper;
import dev.agwp.server.testing.TestRequests;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The statements that run for every job, with parameters as a busy server has them. */
public final class HotStatements {
  private static final int CALLS = 32;

  private HotStatements() {}

  /** Returns the MyBatis ID of the job statement with this name. */
  public static String id(String name) {
    return Stream.of(JobMapper.class, ClaimMapper.class, HolderMapper.class, DueJobMapper.class, SearchMapper.class)
        .filter(mapper -> Stream.of(mapper.getMethods()).anyMatch(method -> method.getName().equals(name)))
        .findFirst().orElseThrow().getName() + "." + name;
  }

  /** The rows for a claim of {@code local|worker}; which queues it is from, another parameter says. */
  public static List<Claiming> claimOf(String worker, int maxJobs) {
    return List.of(new Claiming(List.of(), new Holder("local", worker), 60, maxJobs, 0, "request", "request", TestRequests.memory()));
  }

  /** The parameters by the name of the statement, for jobs called {@code j1}, {@code j2} and so on, on the queues q0 and q1. */
  public static Map<String, Map<String, Object>> all() {
    List<HolderCall> calls = IntStream.rangeClosed(1, CALLS)
        .mapToObj(i -> new HolderCall("j" + i, new Holder("local", "w"), new FencingToken(1L, false), "request", TestRequests.memory())).toList();
    Map<String, Map<String, Object>> statements = new LinkedHashMap<>();
    statements.put("claim", Map.of("queue", "q0", "rows", claimOf("w", CALLS), "maxJobs", CALLS, "jobsMax", CALLS));
    statements.put("claimFromAny", Map.of("queues", List.of("q0", "q1"), "rows", claimOf("w", CALLS), "maxJobs", CALLS, "jobsMax", CALLS));
    statements.put("findClaimed", Map.of("rows", claimOf("w", 1)));
    statements.put("settleDue", Map.of("dueAtMin", Long.MIN_VALUE, "jobsMax", CALLS));
    statements.put("millisUntilDue", Map.of("dueAtMin", Long.MIN_VALUE));
    statements.put("find", Map.of("jobId", "j1"));
    statements.put("findByUniqueKeys", Map.of("rows", List.of(new UniqueKey("q0", "k1"), new UniqueKey("q1", "k2"))));
    statements.put("statuses", Map.of("rows", calls));
    statements.put("awaitHeld", Map.of("jobId", "j1", "holder", "local|w"));
    statements.put("heartbeat",
        Map.of("rows", calls.stream().map(call -> new Heartbeat(call, 60, 1, "step", false)).toList(), "withPayload", false));
    statements.put("complete", Map.of("withDefinition", true, "resultsValid", false,
        "rows", calls.stream().map(call -> new Completion(call, "passed", null, null, null, null, null, true)).toList()));
    statements.put("fail", Map.of("rows", calls.stream().map(call -> new Failure(call, "r", null, 0L, 1000, false, null)).toList()));
    statements.put("release", Map.of("rows", calls.stream().map(call -> new Release(call, 0)).toList()));
    return statements;
  }
}
