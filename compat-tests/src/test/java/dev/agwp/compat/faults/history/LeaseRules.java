package dev.agwp.compat.faults.history;

import java.util.stream.Stream;

/** The contract of the leases of one repo in which all want the same path. */
final class LeaseRules implements Rules<LeaseState> {
  @Override
  public LeaseState first() {
    return LeaseState.NONE;
  }

  @Override
  public Stream<LeaseState> after(LeaseState before, Call call) {
    return switch (call.action()) {
      case ACQUIRE -> acquired(before, call);
      case RENEW -> only(call, before.isHeldBy(call), before.until(call.isOk() ? call.toldMs("expires_at") : 0), before);
      case GIVE_BACK -> {
        boolean again = before.released().contains(call.token());
        yield again && !call.isRefused() ? Stream.of(before) : only(call, before.isHeldBy(call), before.givenBack(), before);
      }
      case INTEGRATE -> integrated(before, call);
      default -> throw new IllegalArgumentException(call.toString());
    };
  }

  @Override
  public boolean isTooLate(LeaseState now, Call call) {
    return call.token() != null && call.token() < now.token();
  }

  private static Stream<LeaseState> only(Call call, boolean possible, LeaseState after, LeaseState before) {
    return call.isRefused() == possible ? Stream.empty() : Stream.of(call.isRefused() ? before : after);
  }

  private static Stream<LeaseState> acquired(LeaseState before, Call call) {
    if (call.isRefused()) {
      return before.isHeld() ? Stream.of(before) : Stream.empty();
    }
    if (!call.isOk()) {
      return Stream.of(before.given(before.token() + 1, call, 0));
    }
    long untilMs = call.toldMs("expires_at");
    // Negative if the token fell. The jump of a failover does not count.
    long advance = call.token() < before.token() ? -1 : (call.token() - before.token()) % HistoryCheck.FAILOVER_STEP;
    if (before.isHeld() && advance == 0 && call.by().equals(before.holder()) && call.requestId().equals(before.requestId())) {
      return Stream.of(before.given(call.token(), call, untilMs));
    }
    boolean free = !before.isHeld() || call.toldMs("acquired_at") >= before.untilMs();
    return free && advance == 1 ? Stream.of(before.given(call.token(), call, untilMs)) : Stream.empty();
  }

  /** A lease that has run out lets nothing in, though it may still be renewed: only the database knows whether it has. */
  private static Stream<LeaseState> integrated(LeaseState before, Call call) {
    if (call.isRefused() && "lease_expired".equals(call.told("reason"))) {
      return before.isHeldBy(call) ? Stream.of(before) : Stream.empty();
    }
    boolean inTime = !call.isOk() || before.untilMs() == 0
        || call.toldMs("created_at") < before.untilMs() && call.toldNumber("sequence") == before.sequence() + 1;
    return inTime ? only(call, before.isHeldBy(call), before.integrated(), before) : Stream.empty();
  }
}
