package dev.agwp.server.allowance;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.problem.ApiException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** What the answer to one call has of the {@link AnswerMemory}. Bytes are those of payloads, results and paths, as the database has them. */
public final class AnswerShare {
  /** Of work that no call has asked for: it is given all, and not counted. */
  public static final AnswerShare NONE = new AnswerShare(null, () -> false, null);

  /** As they came from the database, as text, and three times on their way out. */
  private static final long MEMORY_PER_BYTE = 5;
  /** A row of no more is not counted, so that most calls take no lock. */
  private static final long SMALL_ROW_BYTES = 1024;
  /** Nor is an answer of no more. */
  private static final long SMALL_ANSWER_BYTES = 64 * 1024;
  /** One job with its payload and its result is never refused. */
  private static final long SURE_BYTES = 512 * 1024;
  private static final ThreadLocal<AnswerShare> OF_THREAD = new ThreadLocal<>();

  private final AnswerMemory memory;
  private final BooleanSupplier connected;
  private final Unread unread;
  private final Set<String> rows = new HashSet<>();
  private long pageBytes;
  private volatile long bytes;
  private volatile boolean onThread;
  private volatile boolean written;
  /** Memory that is counted apart from that of claims and pages. */
  private volatile long apart;

  private AnswerShare(AnswerMemory memory, BooleanSupplier connected, Unread unread) {
    this.memory = memory;
    this.connected = connected;
    this.unread = unread;
  }

  static AnswerShare ofThread(AnswerMemory memory, BooleanSupplier connected, Unread unread) {
    AnswerShare share = new AnswerShare(memory, connected, unread);
    share.onThread = true;
    OF_THREAD.set(share);
    return share;
  }

  /** That of the call which this thread works on. */
  public static AnswerShare ofCall() {
    AnswerShare share = OF_THREAD.get();
    return share == null ? NONE : share;
  }

  /** So many bytes, or fewer while other answers hold much. */
  public long room(long wantedBytes) {
    return this == NONE || wantedBytes <= SMALL_ANSWER_BYTES ? wantedBytes : Math.min(wantedBytes, memory.roomFor(this) / MEMORY_PER_BYTE);
  }

  /** As {@link #room}, and holds them for the one page of this answer. One that is read again, after its transaction was undone, counts once. */
  public long holdPage(long wantedBytes) {
    if (this == NONE || wantedBytes <= SMALL_ANSWER_BYTES) {
      return wantedBytes;
    }
    synchronized (memory) {
      long room = room(wantedBytes);
      add(room - pageBytes);
      pageBytes = room;
      return room;
    }
  }

  /** The answer has this row, whether there is room or not. One that is read again, after its transaction was undone, counts once. */
  public void hold(String rowId, long rowBytes) {
    if (this != NONE && rowBytes > SMALL_ROW_BYTES) {
      synchronized (memory) {
        if (rows.add(rowId)) {
          add(rowBytes);
        }
      }
    }
  }

  /**
   * As {@link #hold}, within the transaction that has read the row, for an answer that cannot be shorter.
   *
   * @throws ApiException {@code unavailable} while other answers hold too much
   */
  public void need(String rowId, long rowBytes) {
    if (this == NONE || rowBytes <= SMALL_ROW_BYTES) {
      return;
    }
    synchronized (memory) {
      long all = bytes + rowBytes;
      if (all > SURE_BYTES && !rows.contains(rowId) && !memory.allows(this, all * MEMORY_PER_BYTE)) {
        throw new ApiException(UNAVAILABLE, "the memory limit for large responses is reached; nothing was done, retry or request less data");
      }
      hold(rowId, rowBytes);
    }
  }

  /**
   * The answer is a file that needs no credential.
   *
   * @throws ApiException {@code unavailable} while others who fetch such files hold too much
   */
  public void needFile(long fileBytes) {
    if (this == NONE || fileBytes <= SMALL_ANSWER_BYTES) {
      return;
    }
    apart = fileBytes * Unread.MEMORY_PER_BYTE_MAX;
    if (!memory.takesFile(this)) {
      throw new ApiException(UNAVAILABLE, "too many large downloads are in progress or stalled; try again");
    }
  }

  /**
   * The answer is one thing that its caller only reads, such as an attestation, and cannot be shorter.
   *
   * @throws ApiException {@code unavailable} while others who read such things hold too much
   */
  public void needToRead(long answerBytes) {
    if (this == NONE || answerBytes <= SMALL_ANSWER_BYTES) {
      return;
    }
    apart = answerBytes * Unread.MEMORY_PER_BYTE_MAX;
    if (!memory.takesRead(this)) {
      throw new ApiException(UNAVAILABLE, "too many large responses are in progress or stalled; try again");
    }
  }

  private void add(long more) {
    bytes += more;
    if (bytes > SMALL_ANSWER_BYTES) {
      memory.count(this);
    }
  }

  /** The thread goes on to the next call. One that waits is answered later, by another. */
  public void leaveThread() {
    onThread = false;
    OF_THREAD.remove();
  }

  /** From now on it holds only what its client has not taken. */
  public void isWritten() {
    written = true;
  }

  boolean isInWork() {
    return onThread || !written && connected.getAsBoolean();
  }

  /** The same for all calls of one connection. */
  Unread unread() {
    return unread;
  }

  /** Bytes of memory. */
  long held() {
    if (isInWork()) {
      return bytes * MEMORY_PER_BYTE + apart;
    }
    return connected.getAsBoolean() ? unread.heldBytes() : 0;
  }
}
