package dev.agwp.app.relay;

import static java.util.stream.Collectors.toSet;

import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.server.problem.Quoted;
import dev.agwp.spec.Contract;
import dev.agwp.spec.text.DisplayText;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Moves rows from an outbox to a server. A row is deleted only after its job is stored, and its request ID makes a second delivery harmless. */
final class Relay {
  /** Polling works through poolers, and unlike NOTIFY it adds no lock to the application's commits. */
  private static final long POLL_INTERVAL_MS = 50;
  private static final long RETRY_INTERVAL_MS = 1_000;
  private static final long MIN_HALT_CHECK_INTERVAL_NANOS = 1_000_000_000;
  /** Limits the check of all halts to 5 % of the relay's time, however many rows wait. */
  private static final long HALT_CHECK_INTERVAL_FACTOR = 20;

  private final String source;
  private final Server server;
  private final RelayMetrics metrics;
  private final PrintWriter log;
  private final Set<String> knownFields =
      Contract.load().schema("EnqueueJobRequest").path("properties").propertyStream().map(Map.Entry::getKey).collect(toSet());
  private long nextHaltCheckNanos = System.nanoTime();

  Relay(String source, Server server, RelayMetrics metrics, PrintWriter log) {
    this.source = source;
    this.server = server;
    this.metrics = metrics;
    this.log = log;
  }

  /** @throws CallFailed if the server is unavailable or rejects the credential */
  void runUntilEmpty() throws SQLException {
    try (Outbox outbox = new Outbox(source)) {
      boolean more = true;
      while (more) {
        more = sendBatch(outbox);
      }
      checkHalts(new Halts(outbox));
    }
  }

  /** Retries every failure, and reports each cause once. */
  void runUntilInterrupted() throws InterruptedException {
    String reported = "";
    while (true) {
      try (Outbox outbox = new Outbox(source)) {
        while (true) {
          boolean more = sendBatch(outbox);
          if (more && !reported.isEmpty()) {
            log.println("The relay is sending again.");
            reported = "";
          }
          Thread.sleep(more ? 0 : POLL_INTERVAL_MS);
        }
      } catch (SQLException | CallFailed failed) {
        String problem = failed instanceof SQLException ofSource ? describe(ofSource) : String.valueOf(failed.getMessage());
        if (!problem.equals(reported)) {
          log.println(problem + " Retrying every second.");
          reported = problem;
        }
        Thread.sleep(RETRY_INTERVAL_MS);
      }
    }
  }

  static String describe(SQLException failed) {
    return "Cannot use the table agwp_outbox: " + String.valueOf(failed.getMessage()).lines().findFirst().orElse("").replaceFirst("[.]?$", ".");
  }

  /** Returns false if the outbox was empty. */
  private boolean sendBatch(Outbox outbox) throws SQLException {
    Halts halts = new Halts(outbox);
    if (System.nanoTime() - nextHaltCheckNanos >= 0) {
      checkHalts(halts);
    }
    List<OutboxRow> rows = outbox.take();
    metrics.read(rows);
    Map<OutboxRow, RowSequence> sequences = new HashMap<>();
    for (OutboxRow row : rows) {
      RowSequence sequence = outbox.sequenceOf(row);
      if (sequence != null) {
        sequences.put(row, sequence);
      }
    }
    Set<String> halted = sequences.isEmpty() ? Set.of() : halts.check(sequences.values().stream().map(RowSequence::id).collect(toSet()));
    // Rows that were corrected or released since the batch was read must be sent first.
    if (!sequences.isEmpty() && !outbox.startsWith(rows)) {
      return true;
    }
    Delivery delivery = new Delivery(server.api(), knownFields, sequences, halted);
    try {
      // Request IDs make a second delivery harmless, so a failure needs no warning that the jobs may be stored.
      return server.readOnly(() -> {
        delivery.send(rows);
        return !rows.isEmpty();
      });
    } finally {
      halts.settle(delivery);
      metrics.settled(delivery);
      report(delivery);
    }
  }

  private void checkHalts(Halts halts) throws SQLException {
    long start = System.nanoTime();
    int halted = halts.checkAll();
    nextHaltCheckNanos = start + Math.max(MIN_HALT_CHECK_INTERVAL_NANOS, HALT_CHECK_INTERVAL_FACTOR * (System.nanoTime() - start));
    if (halted != metrics.haltedSequences()) {
      log.println("Halted sequences: " + halted + "." + (halted == 0 ? "" : " Correct or delete the rows whose error starts with \"halting\"."));
    }
    metrics.haltedSequences(halted);
  }

  private void report(Delivery delivery) {
    delivery.errors().forEach((row, error) -> log.println("Row " + row.id() + " is set aside: " + error));
    delivery.halting().forEach((row, sequence) -> log.println(DisplayText.printable(
        "Row " + row.id() + " halts the sequence " + Quoted.bare(sequence.key()) + " of the queue " + Quoted.bare(sequence.queue()) + ".")));
  }
}
