package dev.agwp.server.audit;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which files of an archive belong to the chain that was followed last. It keeps hashes only of the places at which a file ends, each with the one
 * before it: a hash stands for all events up to it, so a file belongs to a chain that has come by its last.
 */
final class Branches {
  private final Set<Long> places = new HashSet<>();
  /** Null for one that continues no chain. */
  private final Map<Path, ByteBuffer> ends = new LinkedHashMap<>();
  private final Map<ByteBuffer, ByteBuffer> before = new HashMap<>();
  private ByteBuffer last;

  void expect(Path file, long lastPlace) {
    places.add(lastPlace);
    ends.put(file, null);
  }

  void goTo(byte[] hash) {
    last = ByteBuffer.wrap(hash);
  }

  void hasComeTo(long place, byte[] hash) {
    if (places.contains(place)) {
      before.put(ByteBuffer.wrap(hash), last);
      goTo(hash);
    }
  }

  void hasEnded(Path file, byte[] hash) {
    ends.put(file, ByteBuffer.wrap(hash));
  }

  List<Path> aside() {
    Set<ByteBuffer> chain = new HashSet<>();
    for (ByteBuffer hash = last; hash != null; hash = before.get(hash)) {
      chain.add(hash);
    }
    return ends.keySet().stream().filter(file -> !chain.contains(ends.get(file))).toList();
  }
}
