package dev.agwp.server.allowance;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The memory for large answers of all calls together, from when their rows are read until their clients have taken them (ADR-0058). Answers that
 * can be shorter have half of it; so there is room for those that cannot, as that to a hundred heartbeats.
 */
public final class AnswerMemory {
  /** However small the heap is: enough for seven browsers that open /docs in the same moment. */
  private static final long FOR_FILES_BYTES_MIN = 40L * 1024 * 1024;

  private final long bytesMax;
  private final long oneAnswerBytesMax = Runtime.getRuntime().maxMemory() / 4 * 3;
  private final Set<AnswerShare> counted = new HashSet<>();
  /** Apart from the others, since they need no credential: what strangers hold makes no claim shorter. */
  private final Set<AnswerShare> ofFiles = new HashSet<>();
  /** Apart too: they take nothing from the answers to holders, and strangers nothing from them. */
  private final Set<AnswerShare> ofReads = new HashSet<>();
  /** The one that may have more than is left, or a large answer would never be given beside others; null for none. */
  private AnswerShare overdraws;

  public AnswerMemory(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * What this thread reads from now on is for the answer to one call, until {@link AnswerShare#leaveThread}.
   *
   * @param connected whether its client can still be answered
   * @param unread what was written to that client and is not taken
   */
  public AnswerShare begin(BooleanSupplier connected, Unread unread) {
    return AnswerShare.ofThread(this, connected, unread);
  }

  /** For an answer that can be shorter. One that is alone is as long as it likes. */
  synchronized long roomFor(AnswerShare share) {
    long ofOthers = heldBesides(share);
    return ofOthers == 0 ? Long.MAX_VALUE : Math.max(0, bytesMax / 2 - ofOthers);
  }

  /** For an answer that cannot. */
  synchronized boolean allows(AnswerShare share, long bytes) {
    if (heldBesides(share) + bytes <= bytesMax) {
      return true;
    }
    if (overdraws == null || !overdraws.isInWork()) {
      overdraws = share;
    }
    return overdraws == share && bytes <= oneAnswerBytesMax;
  }

  /** Whether there is room for this answer, which is a file. It counts from then on. */
  synchronized boolean takesFile(AnswerShare share) {
    return takes(share, ofFiles, Math.max(FOR_FILES_BYTES_MIN, bytesMax / 2));
  }

  /** As {@link #takesFile}, of one thing that is read with a credential. These have all that {@link Unread#beyond} leaves to answers. */
  synchronized boolean takesRead(AnswerShare share) {
    return takes(share, ofReads, 2 * bytesMax);
  }

  private static boolean takes(AnswerShare share, Set<AnswerShare> alike, long allBytesMax) {
    alike.remove(share);
    forgetTheTaken(alike);
    long bytes = share.held() + alike.stream().mapToLong(AnswerShare::held).sum();
    return (alike.isEmpty() || bytes <= allBytesMax) && alike.add(share);
  }

  synchronized void count(AnswerShare share) {
    forgetTheTaken(counted);
    counted.add(share);
  }

  private long heldBesides(AnswerShare share) {
    forgetTheTaken(counted);
    long bytes = 0;
    for (AnswerShare other : counted) {
      bytes += other == share ? 0 : other.held();
    }
    return bytes;
  }

  /**
   * Asked and not told: nobody tells of a connection that was reset while its call waited. Of the written answers of one connection one is kept,
   * which counts for all that its client has not taken.
   */
  private static void forgetTheTaken(Set<AnswerShare> shares) {
    Set<Unread> clients = new HashSet<>();
    shares.removeIf(share -> share.held() == 0 || !share.isInWork() && !clients.add(share.unread()));
  }
}
