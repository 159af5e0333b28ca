package dev.agwp.server.queue.fair;

import dev.agwp.server.queue.fair.FairMapper.Cursor;
import dev.agwp.server.queue.fair.FairMapper.WaitingKey;
import jakarta.annotation.Nullable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Finds the keys of a fair queue whose turn is next.
 *
 * <p>A round visits the keys in the database's order, and skips keys whose next job was enqueued after the round began. Without that rule, a stream
 * of new keys that sort after the cursor, such as order numbers, would keep the round from ever ending.
 */
final class KeyWalk {
  /** Bounds the cost of a claim if very many keys are full or new. The next claim continues the walk. */
  private static final int MAX_STEPS = 1_000;

  private final FairMapper mapper;
  private final FairQueue queue;
  private final ToLongFunction<WaitingKey> roomOf;
  private final boolean forClaim;
  private final Set<String> rateLimited = new LinkedHashSet<>();
  private final Set<String> empty = new LinkedHashSet<>();
  private int steps;
  private boolean sawFullKey;
  @Nullable
  private Cursor stoppedAt;

  /** A key that can have {@code room} more jobs claimed. {@code cursor} is the queue's position after the key's turn. */
  record OpenKey(Cursor cursor, long room) {
    String key() {
      return cursor.lastKey();
    }
  }

  /** The keys that get one turn each in the current round, and the keys that then get turns repeatedly. */
  record Order(List<OpenKey> once, List<OpenKey> repeated) {}

  /** A walk that is not for a claim cannot be continued, so it skips any number of keys without room. */
  KeyWalk(FairMapper mapper, FairQueue queue, boolean forClaim, ToLongFunction<WaitingKey> roomOf) {
    this.mapper = mapper;
    this.queue = queue;
    this.forClaim = forClaim;
    this.roomOf = roomOf;
  }

  /** Walks until it has found this many keys with room, has seen every key, or has reached its limit of steps. */
  Order next(int wanted) {
    List<WaitingKey> rest = queue.lastKey() == null ? List.of() : walk(queue.lastKey(), queue.roundSeq(), wanted, this::isInRound);
    List<OpenKey> once = open(rest.stream().filter(this::isInRound).toList(), queue.roundSeq());
    if (once.size() == wanted) {
      return new Order(once, once);
    }
    if (stoppedAt != null) {
      // New keys use the capacity that would otherwise be idle.
      return new Order(once, open(rest, queue.roundSeq()));
    }
    List<String> served = once.stream().map(OpenKey::key).toList();
    List<WaitingKey> nextRound = walk(null, queue.newestSeq(), wanted - once.size(), key -> !served.contains(key.concurrencyKey()));
    return new Order(once, open(nextRound, queue.newestSeq()));
  }

  /** Returns the last key visited, if the walk reached its limit of steps. */
  Optional<Cursor> stoppedAt() {
    return Optional.ofNullable(stoppedAt);
  }

  boolean sawFullKey() {
    return sawFullKey;
  }

  /** Returns the skipped keys that are at their rate limit. */
  String[] rateLimitedKeys() {
    return rateLimited.toArray(String[]::new);
  }

  /** Returns the skipped keys that have no jobs left. */
  String[] emptyKeys() {
    return empty.toArray(String[]::new);
  }

  /** Records a skipped key, and returns whether the walk must stop. Keys that the claim will park or delete have a larger budget. */
  private boolean skip(WaitingKey key, boolean hasRoom) {
    if (!forClaim && !hasRoom) {
      return false;
    }
    if (key.nextSeq() == 0) {
      empty.add(key.concurrencyKey());
    } else if (queue.keyRateLeft(key.concurrencyKey(), key.recentClaims()) <= 0) {
      rateLimited.add(key.concurrencyKey());
    } else {
      steps++;
    }
    return steps == MAX_STEPS || empty.size() + rateLimited.size() == ParkingMapper.MAX_PARKED;
  }

  private boolean isInRound(WaitingKey key) {
    return key.nextSeq() <= queue.roundSeq();
  }

  private List<OpenKey> open(List<WaitingKey> keys, long roundSeq) {
    return keys.stream().map(key -> new OpenKey(new Cursor(key.concurrencyKey(), roundSeq), roomOf.applyAsLong(key))).toList();
  }

  /** Returns the keys with room, up to the one that completes the wanted number of keys that count. */
  private List<WaitingKey> walk(@Nullable String start, long roundSeq, int wanted, Predicate<WaitingKey> counts) {
    List<WaitingKey> found = new ArrayList<>();
    String after = start;
    int missing = wanted;
    for (int pageSize = Math.min(wanted + 2, MAX_STEPS);; pageSize = Math.min(4 * pageSize, MAX_STEPS)) {
      List<WaitingKey> page = mapper.keysAfter(queue, after, pageSize);
      for (WaitingKey key : page) {
        after = key.concurrencyKey();
        boolean hasRoom = key.nextSeq() != 0 && roomOf.applyAsLong(key) > 0;
        sawFullKey |= !hasRoom;
        if (hasRoom) {
          found.add(key);
        }
        if (hasRoom && counts.test(key)) {
          if (--missing == 0) {
            return found;
          }
        } else if (skip(key, hasRoom)) {
          stoppedAt = new Cursor(after, roundSeq);
          return found;
        }
      }
      if (page.size() < pageSize) {
        return found;
      }
    }
  }
}
