package dev.agwp.server.lease;

import dev.agwp.server.lease.integration.IntegrationMapper;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The statements of leases and integrations that read what many calls have left, with parameters as a busy server has them. */
public final class HotLeaseStatements {
  private HotLeaseStatements() {}

  /**
   * Of {@link LeaseMapper}: the parameters by the name of the statement, for a repo called r.
   *
   * @param leases how many it has seen, an even number
   */
  public static Map<String, Map<String, Object>> ofLeases(int leases) {
    long token = middle(leases);
    List<String> paths = paths(leases);
    Acquiring asked = new Acquiring("r", paths, PathRange.overlapping(paths), "local|w", 60, "request", "call");
    List<WaitingRanges> waiting = List.of(new WaitingRanges(leases - 1L, "r", asked.ranges()), new WaitingRanges(leases, "r", asked.ranges()));
    Map<String, Map<String, Object>> statements = new LinkedHashMap<>();
    statements.put("lock", Map.of("repo", "r"));
    statements.put("findRepeated", Map.of("repo", "r", "holder", "local|w", "requestId", "request", "nowMs", 1_000L));
    statements.put("blocker", Map.of("repo", "r", "rows", AskedRange.list(asked, null), "nowMs", 1_000L));
    statements.put("blocked", Map.of("rows", waiting));
    statements.put("given", Map.of("rows", List.of(new WaitingRequest(1, "r", "local|w", "request"))));
    statements.put("overlapping", Map.of("repo", "r", "rows", asked.ranges()));
    statements.put("endExpired", Map.of("repo", "r", "tokens", List.of(token, token + 2), "nowMs", 1_000L));
    statements.put("endPaths", Map.of("repo", "r", "tokens", LongStream.range(token, token + 30).boxed().toList()));
    statements.put("nextToken", Map.of("repo", "r"));
    statements.put("renew", Map.of("call", new LeaseCall("l" + token, "local|w", token, "call"), "ttlSeconds", 60));
    statements.put("release", Map.of("call", new LeaseCall("l" + token, "local|w", token, "call")));
    statements.put("find", Map.of("leaseId", "l" + token));
    statements.put("sizes", Map.of("repo", "r", "beforeToken", token, "leasesMax", 10));
    statements.put("list", Map.of("repo", "r", "newest", token, "oldest", token - 9));
    statements.put("keepTickets", Map.of("tickets", List.of(1L, 2L), "aliveMs", 1_000L));
    statements.put("dropTickets", Map.of("tickets", List.of(1L, 2L)));
    statements.put("dropTicketPaths", Map.of("tickets", List.of(1L, 2L)));
    statements.put("staleTickets", Map.of("repo", "r", "deadSince", 1L));
    return statements;
  }

  /** The parameters of {@link LeaseMapper#blocked} where the tickets from 1 to the last wait for the same paths. */
  public static Map<String, Object> ofThoseWhoWaitFor(List<String> paths, int lastTicket) {
    List<PathRange> ranges = PathRange.overlapping(paths);
    return Map.of("rows", LongStream.rangeClosed(1, lastTicket).mapToObj(ticket -> new WaitingRanges(ticket, "r", ranges)).toList());
  }

  /** The parameters of {@link LeaseMapper#blocker} for an acquire that has just come. */
  public static Map<String, Object> ofWhoAsksFor(List<String> paths) {
    return Map.of("repo", "r", "rows", PathRange.overlapping(paths).stream().map(range -> new AskedRange(null, range)).toList(), "nowMs", 1_000L);
  }

  /** Of {@link IntegrationMapper}. */
  public static Map<String, Map<String, Object>> ofIntegrations(int leases) {
    List<String> paths = paths(leases);
    List<CoveredPath.Range> ranges =
        CoveredPath.ranges(List.of(new CoveredPath(0, paths.get(0), leases - 10), new CoveredPath(1, paths.get(1), leases - 10)));
    Map<String, Map<String, Object>> statements = new LinkedHashMap<>();
    statements.put("covers", Map.of("repo", "r", "rows", PathRow.of(paths), "nowMs", 1_000L));
    statements.put("firstOutdated", Map.of("repo", "r", "rows", ranges));
    statements.put("firstChangedBetween", Map.of("repo", "r", "rows", ranges, "after", leases - 50L, "before", Long.MAX_VALUE));
    statements.put("firstChangedWithout", Map.of("repo", "r", "rows", ranges, "after", leases - 50L, "before", Long.MAX_VALUE));
    statements.put("nextSequence", Map.of("repo", "r"));
    statements.put("find", Map.of("integrationId", "i1"));
    statements.put("findRepeated", Map.of("repo", "r", "holder", "local|w", "requestId", "request"));
    statements.put("ofJobs", Map.of("names", IntStream.rangeClosed(1, 32).mapToObj(i -> "j" + i).toArray(String[]::new)));
    statements.put("sizes", Map.of("repo", "r", "beforeSequence", middle(leases), "integrationsMax", 10));
    statements.put("list", Map.of("repo", "r", "newest", middle(leases), "oldest", middle(leases) - 9));
    return statements;
  }

  /** The token of a lease that is held. */
  private static long middle(int leases) {
    return leases / 2 + 1L;
  }

  private static List<String> paths(int leases) {
    return List.of("d" + middle(leases) % 1000 + "/f" + middle(leases), "d2/sub/", "d3/f3");
  }
}
