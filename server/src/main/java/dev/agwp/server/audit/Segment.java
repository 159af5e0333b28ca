package dev.agwp.server.audit;

import dev.agwp.server.archive.Zlib;
import dev.agwp.spec.audit.Chain;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Sealed events in one row of the log, which has the place and the hash of the last of them (ADR-0047). In place of a preimage it holds the byte
 * {@code Z}, how many they are in a byte, the hash before the first, and then, compressed, each preimage behind its length in four bytes.
 */
final class Segment {
  /** Who asks for one event has so many expanded. */
  static final int EVENTS_MAX = 250;
  /** A preimage begins with its version. */
  private static final byte MARK = 'Z';
  private static final int HEAD_BYTES = 2 + Chain.HASH_BYTES;
  /** Texts of an event are cut, so that it is smaller than this. */
  private static final int EVENT_BYTES_MAX = 128 * 1024;
  private static final Zlib ZLIB = new Zlib("");

  private Segment() {}

  /** What a row holds for these events. One alone would get no smaller. */
  static byte[] pack(byte[] hashBefore, List<byte[]> preimages) {
    if (preimages.size() == 1) {
      return preimages.get(0);
    }
    ByteBuffer events = ByteBuffer.allocate(preimages.stream().mapToInt(preimage -> Integer.BYTES + preimage.length).sum());
    preimages.forEach(preimage -> events.putInt(preimage.length).put(preimage));
    byte[] compressed = ZLIB.compress(events.array());
    return ByteBuffer.allocate(HEAD_BYTES + compressed.length).put(MARK).put((byte) preimages.size()).put(hashBefore).put(compressed).array();
  }

  /** The events of any row. All those of a segment that was changed are empty, and so give no hash: nobody can tell which of them it was. */
  static List<EventRow> unpack(EventRow row) {
    byte[] packed = row.preimage();
    if (packed.length < HEAD_BYTES || packed[0] != MARK || packed[1] == 0) {
      return List.of(row);
    }
    int count = Byte.toUnsignedInt(packed[1]);
    long first = row.seq() - count + 1;
    return chained(packed, first, count)
        .filter(events -> Arrays.equals(events.get(count - 1).chainHash(), row.chainHash()))
        .orElseGet(() -> IntStream.range(0, count).mapToObj(i -> new EventRow(first + i, new byte[0], row.chainHash())).toList());
  }

  private static Optional<List<EventRow>> chained(byte[] packed, long first, int count) {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(ZLIB.expand(Arrays.copyOfRange(packed, HEAD_BYTES, packed.length), count * EVENT_BYTES_MAX));
      byte[] chain = Arrays.copyOfRange(packed, HEAD_BYTES - Chain.HASH_BYTES, HEAD_BYTES);
      List<EventRow> events = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        byte[] preimage = new byte[Objects.checkIndex(bytes.getInt(), EVENT_BYTES_MAX)];
        bytes.get(preimage);
        chain = Chain.next(chain, first + i, Chain.leaf(preimage));
        events.add(new EventRow(first + i, preimage, chain));
      }
      return bytes.hasRemaining() ? Optional.empty() : Optional.of(events);
    } catch (IllegalStateException | BufferUnderflowException | IndexOutOfBoundsException damaged) {
      return Optional.empty();
    }
  }
}
