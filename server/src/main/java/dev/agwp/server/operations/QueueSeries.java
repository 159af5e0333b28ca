package dev.agwp.server.operations;

import dev.agwp.server.queue.QueueDemand;
import dev.agwp.server.queue.QueueLoad;
import java.util.List;
import java.util.Objects;

/**
 * The series of each queue, in the Prometheus text format. Not by its library, which checks, sorts and escapes the labels of every series:
 * with a thousand queues that was a third of a scrape.
 */
final class QueueSeries {
  private static final String DEPTH = "agwp_queue_depth";
  private static final String AGE = "agwp_queue_oldest_claimable_age_seconds";
  private static final String READY_AGE = "agwp_queue_oldest_ready_age_seconds";
  private static final String DEMAND = "agwp_queue_demand";
  private static final String HALTED = "agwp_queue_halted_sequences";
  /** With a short name. */
  private static final int CHARS_OF_A_QUEUE = 570;

  private QueueSeries() {}

  /** Nothing where there is no queue. */
  static void write(List<QueueDemand> demands, StringBuilder text) {
    List<QueueLoad> loads = demands.stream().map(QueueDemand::load).toList();
    if (loads.isEmpty()) {
      return;
    }
    text.ensureCapacity(text.length() + CHARS_OF_A_QUEUE * loads.size());
    head(DEPTH, "Jobs of a queue by state", text);
    for (QueueLoad load : loads) {
      String series = DEPTH + "{queue=\"" + escaped(load.queue());
      line(series, "\",state=\"cancelled\"} ", load.cancelled(), text);
      line(series, "\",state=\"claimed\"} ", load.claimed(), text);
      line(series, "\",state=\"dead\"} ", load.dead(), text);
      line(series, "\",state=\"queued\"} ", load.queued(), text);
      line(series, "\",state=\"succeeded\"} ", load.succeeded(), text);
    }
    head(AGE, "Seconds since the oldest claimable job of a queue became claimable", text);
    for (QueueLoad load : loads) {
      // A queue with nothing to claim keeps nobody waiting; a gap in the series would hide that from an alert.
      line(AGE + "{queue=\"" + escaped(load.queue()), "\"} ", Objects.requireNonNullElse(load.oldestClaimableAgeSeconds(), 0L), text);
    }
    head(READY_AGE, "Seconds since the oldest job of a queue whose concurrency key has room became claimable", text);
    for (QueueDemand queue : demands) {
      line(READY_AGE + "{queue=\"" + escaped(queue.load().queue()), "\"} ", Objects.requireNonNullElse(queue.oldestReadyAgeSeconds(), 0L), text);
    }
    head(DEMAND, "Jobs of a queue that could be running now", text);
    for (QueueDemand queue : demands) {
      line(DEMAND + "{queue=\"" + escaped(queue.load().queue()), "\"} ", queue.demand(), text);
    }
    head(HALTED, "Sequences of a queue that a dead or failed job halts", text);
    for (QueueLoad load : loads) {
      line(HALTED + "{queue=\"" + escaped(load.queue()), "\"} ", load.haltedSequences(), text);
    }
  }

  private static void head(String gauge, String help, StringBuilder text) {
    text.append("# HELP ").append(gauge).append(' ').append(help).append("\n# TYPE ").append(gauge).append(" gauge\n");
  }

  private static void line(String upToQueue, String afterQueue, long value, StringBuilder text) {
    text.append(upToQueue).append(afterQueue).append(value).append(".0\n");
  }

  /** The contract lets no such character into a name; a SQL prompt does. */
  private static String escaped(String queue) {
    return queue.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
