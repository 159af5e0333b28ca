package dev.agwp.server.http.entrance;

import java.util.Set;

/** Whose a request is, as far as its path tells before anybody knows who calls. */
public enum Seen {
  /** What a supervisor asks, which is answered though all workers are busy. */
  PROBE,
  /** About a claim or a lease that is held. */
  HOLDER,
  /** It goes with those of holders, or nobody would see an overload. */
  SCRAPE,
  OTHER,
  /** Its path has not come yet. */
  TOO_LITTLE;

  private static final Set<String> HEALTH = Set.of("/healthz", "/readyz");
  private static final Set<String> OF_HOLDERS = Set.of("heartbeat", "complete", "fail", "release", "renew");
  private static final String METRICS = "/metrics";

  public static Seen of(String path) {
    if (HEALTH.contains(path)) {
      return PROBE;
    }
    if (path.equals(METRICS)) {
      return SCRAPE;
    }
    // A queue may be called "release" too, and a proxy may put a scheme and a host before the path.
    boolean ofClaimOrLease = path.contains("/v1/jobs/") || path.contains("/v1/leases/");
    return ofClaimOrLease && OF_HOLDERS.contains(path.substring(path.lastIndexOf('/') + 1)) ? HOLDER : OTHER;
  }
}
