package dev.agwp.server.http.message;

import jakarta.ws.rs.core.MediaType;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import org.glassfish.jersey.message.internal.AcceptableMediaType;
import org.glassfish.jersey.message.internal.HttpHeaderReader;

/**
 * Reads Accept as Jersey does, and keeps nothing. Jersey keeps every header that it has read for five seconds, at some seventy times its length,
 * so it must never be asked about that of a caller.
 */
final class AcceptHeader {
  private AcceptHeader() {}

  /** The ranges, the most wanted first; all types for a header that is null or empty. */
  static List<? extends MediaType> ranges(String header) throws ParseException {
    if (header == null || header.isEmpty()) {
      return List.of(MediaType.WILDCARD_TYPE);
    }
    List<AcceptableMediaType> ranges = new ArrayList<>();
    for (int start = 0, end; start < header.length(); start = end + 1) {
      end = endOfRange(header, start);
      HttpHeaderReader range = HttpHeaderReader.newInstance(header.substring(start, end));
      if (range.hasNext() || end < header.length()) {
        ranges.add(AcceptableMediaType.valueOf(range));
      }
    }
    ranges.sort(AcceptableMediaType.COMPARATOR);
    return ranges;
  }

  /** The next comma that is not quoted, or the end. */
  private static int endOfRange(String header, int start) {
    boolean quoted = false;
    int at = start;
    while (at < header.length() && (quoted || header.charAt(at) != ',')) {
      quoted ^= header.charAt(at) == '"';
      at += quoted && header.charAt(at) == '\\' ? 2 : 1;
    }
    return Math.min(at, header.length());
  }
}
