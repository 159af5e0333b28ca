package dev.agwp.server.event;

import dev.agwp.server.http.message.Json;
import dev.agwp.server.message.AuditEvent;
import dev.agwp.server.message.WatchEventsResponse;
import dev.agwp.server.request.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import org.glassfish.jersey.server.ChunkedOutput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Server-sent events: one long poll after the other, written to one answer. */
final class EventStream {
  private static final Logger LOG = LoggerFactory.getLogger(EventStream.class);
  /** Grizzly keeps the last large array that it was given for as long as the answer lasts, and a page may have a megabyte. */
  private static final int PIECE_CHARACTERS = 16 * 1024;

  private final EventWaiters waiters;
  private final EventWaiters.Reader reader;
  private final ChunkedOutput<byte[]> output = new ChunkedOutput<>(byte[].class);

  EventStream(EventWaiters waiters, EventWaiters.Reader reader) {
    this.waiters = waiters;
    this.reader = reader;
  }

  ChunkedOutput<byte[]> output() {
    return output;
  }

  void beginWith(WatchEventsResponse first) {
    goOn(first, null);
  }

  /** A failure ends it: the reader connects again, and is told why then. */
  private void goOn(WatchEventsResponse page, Throwable failure) {
    try {
      if (failure != null || waiters.isClosing() || reader.gone().getAsBoolean()) {
        output.close();
        return;
      }
      write(page);
      waiters.next(Deadline.NONE, reader, page.getLastSeq()).whenComplete(this::goOn);
    } catch (IOException | UncheckedIOException left) {
      LOG.debug("an event stream client has disconnected: {}", left.getMessage());
    }
  }

  private void write(WatchEventsResponse page) throws IOException {
    if (page.getEvents().isEmpty()) {
      // An id without data is no event, and tells a reader how far the log was looked through.
      output.write((": heartbeat\nid: " + page.getLastSeq() + "\n\n").getBytes(StandardCharsets.UTF_8));
    }
    StringBuilder piece = new StringBuilder();
    for (Iterator<AuditEvent> events = page.getEvents().iterator(); events.hasNext();) {
      AuditEvent event = events.next();
      piece.append("id: ").append(event.getSeq()).append("\ndata: ").append(Json.MAPPER.writeValueAsString(event)).append("\n\n");
      if (piece.length() >= PIECE_CHARACTERS || !events.hasNext()) {
        output.write(piece.toString().getBytes(StandardCharsets.UTF_8));
        piece.setLength(0);
      }
    }
  }
}
