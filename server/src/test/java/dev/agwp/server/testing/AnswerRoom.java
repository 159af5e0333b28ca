package dev.agwp.server.testing;

import dev.agwp.server.allowance.AnswerMemory;
import dev.agwp.server.allowance.AnswerShare;
import dev.agwp.server.allowance.Unread;

/** How many bytes the answers of others may have, while that to one call is not taken. */
public final class AnswerRoom {
  /** As many as they like. */
  public static final long ALL = Long.MAX_VALUE;

  private AnswerRoom() {}

  public static long roomOfOthers(Runnable call) {
    AnswerMemory memory = new AnswerMemory(10_000_000);
    AnswerShare share = memory.begin(() -> true, new Unread(() -> 0, () -> false));
    try {
      call.run();
    } finally {
      share.leaveThread();
    }
    AnswerShare other = memory.begin(() -> true, new Unread(() -> 0, () -> false));
    other.leaveThread();
    return other.room(ALL) > 10_000_000 ? ALL : other.room(ALL);
  }
}
