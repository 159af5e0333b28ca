package dev.agwp.compat.faults.history;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * How the leases of a repo stand in which all want the same path.
 *
 * @param token the last that was given
 * @param holder of that lease
 * @param untilMs its end by the database's clock; 0 when the answer was lost
 * @param released the tokens of leases that were given back
 * @param sequence of the last integration
 */
record LeaseState(long token, String holder, String requestId, long untilMs, Set<Long> released, long sequence) {
  static final LeaseState NONE = new LeaseState(0, null, null, 0, Set.of(), 0);

  boolean isHeld() {
    return token > 0 && !released.contains(token);
  }

  boolean isHeldBy(Call call) {
    return isHeld() && Objects.equals(call.token(), token) && call.by().equals(holder);
  }

  LeaseState given(long newToken, Call call, long newUntilMs) {
    return new LeaseState(newToken, call.by(), call.requestId(), newUntilMs, released, sequence);
  }

  LeaseState until(long newUntilMs) {
    return new LeaseState(token, holder, requestId, newUntilMs, released, sequence);
  }

  LeaseState givenBack() {
    Set<Long> more = new HashSet<>(released);
    more.add(token);
    return new LeaseState(token, holder, requestId, untilMs, Set.copyOf(more), sequence);
  }

  LeaseState integrated() {
    return new LeaseState(token, holder, requestId, untilMs, released, sequence + 1);
  }
}
