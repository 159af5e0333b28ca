package dev.agwp.server.request;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;
import static dev.agwp.server.request.MemoryBudget.Use.REQUESTS;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.MemoryBudget.Reservation;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One request's reservation in the {@link MemoryBudget}, for its parsed body and its response. Arguments are sizes as sent or stored, in bytes.
 *
 * <p>As the limit of all requests fills up, claims and pages shrink from a quarter, public files are rejected from half, and large bodies and records
 * from three quarters. The last quarter is a reserve for the batch responses of lease holders, and small requests are never rejected. The
 * {@code require} methods throw {@link ApiException} {@code unavailable}.
 */
public final class RequestMemory {
  /** Stored data is in memory as bytes, as a string, and three times on its way out. A body likewise on its way in. */
  private static final long COPIES = 5;
  /** Bytes that are sent as they are need only the buffers of TLS. */
  private static final long DOWNLOAD_COPIES = 3;
  private static final long BYTES_PER_JSON_VALUE = 160;
  /** An empty message as the Protobuf parser creates it, and again in a tree. */
  private static final long BYTES_PER_PROTOBUF_FIELD = 320;

  /** Smaller rows and responses are not counted, so that most requests take no shared lock. */
  private static final long SMALL_ROW_BYTES = 1024;
  /** Small rows are counted in groups of this size, except for the first group. */
  private static final int SMALL_ROWS_PER_GROUP = 100;
  /** A small row in a response, with its fields other than the payload. */
  private static final long SMALL_ROW_RESPONSE_BYTES = 1536;
  private static final long SMALL_RESPONSE_BYTES = 64 * 1024;
  /** Enough for a batch of a hundred heartbeats. */
  private static final long SMALL_BODY_MEMORY = 512 * 1024;
  /** Enough for one job with its payload and result. */
  private static final long ONE_JOB_BYTES = 512 * 1024;

  private final MemoryBudget budget;
  private final Reservation reservation;
  private final Set<String> rowIds = new HashSet<>();
  private final AtomicInteger smallRows = new AtomicInteger();
  private long bodyMemory;
  private long rowBytes;
  private long pageBytes;
  private long downloadBytes;

  public RequestMemory(MemoryBudget budget) {
    this.budget = budget;
    reservation = budget.reserve(REQUESTS);
  }

  /** Reserves memory for parsing a body, or a JSON document within it. A body of many small values expands to many times its size. */
  public void requireToParse(byte[] body, int protobufFields) {
    long values = 0;
    for (byte each : body) {
      if (each == ',' || each == ':' || each == '{' || each == '[') {
        values++;
      }
    }
    long memory = body.length * COPIES + values * BYTES_PER_JSON_VALUE + protobufFields * BYTES_PER_PROTOBUF_FIELD;
    if (memory <= SMALL_BODY_MEMORY) {
      return;
    }
    synchronized (budget) {
      // A rejected request returns its body's memory immediately, so that one of several competing requests succeeds.
      bodyMemory = fits(memory, budget.limit(REQUESTS) * 3 / 4) ? bodyMemory + memory : 0;
      update();
      if (bodyMemory == 0) {
        throw new ApiException(UNAVAILABLE, "too many large requests are in progress; nothing was done, send it again");
      }
    }
  }

  /** Returns the memory of the body. A long poll does not need it while it waits. */
  public void releaseBody() {
    if (bodyMemory > 0) {
      synchronized (budget) {
        bodyMemory = 0;
        update();
      }
    }
  }

  /** Returns how many of the wanted bytes a response that can be shortened may have. Reserves nothing. */
  public long room(long wantedBytes) {
    long limit = budget.limit(REQUESTS) / 4;
    if (wantedBytes <= SMALL_RESPONSE_BYTES || usedByOthers() <= limit / 4) {
      return wantedBytes;
    }
    return Math.min(wantedBytes, Math.max(SMALL_RESPONSE_BYTES, (limit - usedByOthers()) / COPIES));
  }

  /** Returns how many of the wanted small rows a response that can be shortened may have: at least 100. Reserves nothing. */
  public int roomForRows(int wantedRows) {
    return wantedRows <= SMALL_ROWS_PER_GROUP ? wantedRows
        : (int) Math.max(SMALL_ROWS_PER_GROUP, room(wantedRows * SMALL_ROW_RESPONSE_BYTES) / SMALL_ROW_RESPONSE_BYTES);
  }

  /** Reserves and returns the {@link #room} for the response's page. A retried transaction replaces the earlier page. */
  public long reservePage(long wantedBytes) {
    if (wantedBytes <= SMALL_RESPONSE_BYTES) {
      return wantedBytes;
    }
    synchronized (budget) {
      pageBytes = room(wantedBytes);
      update();
      return pageBytes;
    }
  }

  /** Counts a row of the response even if there is no room. A row that a retried transaction reads again counts once. */
  public void addRow(String rowId, long bytes) {
    if (bytes > SMALL_ROW_BYTES) {
      synchronized (budget) {
        rowBytes += rowIds.add(rowId) ? bytes : 0;
        update();
      }
    } else {
      addSmallRow();
    }
  }

  private void addSmallRow() {
    int rowsBefore = smallRows.getAndIncrement();
    if (rowsBefore > 0 && rowsBefore % SMALL_ROWS_PER_GROUP == 0) {
      synchronized (budget) {
        rowBytes += SMALL_ROWS_PER_GROUP * SMALL_ROW_RESPONSE_BYTES;
        update();
      }
    }
  }

  /** Adds a row to a response that cannot be shortened. Call this in the transaction that read the row, so that a rejection rolls it back. */
  public void requireRow(String rowId, long bytes) {
    if (bytes <= SMALL_ROW_BYTES) {
      addSmallRow();
      return;
    }
    synchronized (budget) {
      boolean isFree = rowBytes + bytes <= ONE_JOB_BYTES || rowIds.contains(rowId);
      long memory = reservation.bytes() + bytes * COPIES;
      if (!isFree && usedByOthers() + memory > budget.limit(REQUESTS) && !budget.tryOverdraw(reservation, memory)) {
        throw new ApiException(UNAVAILABLE, "the memory limit for large responses is reached; nothing was done, retry or request less data");
      }
      addRow(rowId, bytes);
    }
  }

  /** Reserves memory for a response that is one stored record, such as an attestation. */
  public void requireRecord(long bytes) {
    long limit = budget.limit(REQUESTS) * 3 / 4;
    // The thread count limits how many jobs are read concurrently, so only unread responses are a reason to reject one.
    boolean isExempt = bytes <= ONE_JOB_BYTES && budget.unread() <= limit;
    requireDownload(bytes, isExempt ? Long.MAX_VALUE : limit, "too many large responses are in progress or stalled; try again");
  }

  /** Reserves memory for a file that is served without a credential. */
  public void requirePublicFile(long bytes) {
    requireDownload(bytes, budget.limit(REQUESTS) / 2, "too many large downloads are in progress or stalled; try again");
  }

  private void requireDownload(long bytes, long limit, String rejection) {
    if (bytes <= SMALL_RESPONSE_BYTES) {
      return;
    }
    synchronized (budget) {
      if (!fits((bytes - downloadBytes) * DOWNLOAD_COPIES, limit)) {
        throw new ApiException(UNAVAILABLE, rejection);
      }
      downloadBytes = bytes;
      update();
    }
  }

  /** A request of any size fits while the others use at most a quarter of the limit. Otherwise the largest requests could never be served. */
  private boolean fits(long moreMemory, long limit) {
    return budget.used(REQUESTS) + moreMemory <= limit || usedByOthers() <= limit / 4;
  }

  private long usedByOthers() {
    return budget.used(REQUESTS) - reservation.bytes();
  }

  private void update() {
    long responseBytes = rowBytes + pageBytes;
    reservation.resize(bodyMemory + (responseBytes > SMALL_RESPONSE_BYTES ? responseBytes * COPIES : 0) + downloadBytes * DOWNLOAD_COPIES);
  }

  /** Returns all memory. Later calls reserve nothing. */
  public void close() {
    reservation.close();
  }

  public boolean isClosed() {
    return reservation.isClosed();
  }
}
