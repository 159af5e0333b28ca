package dev.agwp.server.operations;

import dev.agwp.server.queue.DepthRow;
import dev.agwp.server.queue.QueueLoad;
import java.util.List;
import java.util.Objects;

/**
 * The six series of each queue, in the Prometheus text format. Not by its library, which checks, sorts and escapes the labels of every series:
 * with a thousand queues that was a third of a scrape.
 */
final class QueueSeries {
  private static final String DEPTH = "agwp_queue_depth";
  private static final String AGE = "agwp_queue_oldest_claimable_age_seconds";

  private QueueSeries() {}

  /** Nothing where there is no queue. */
  static void write(List<QueueLoad> loads, StringBuilder text) {
    if (loads.isEmpty()) {
      return;
    }
    head(DEPTH, "Jobs of a queue by state", text);
    for (QueueLoad load : loads) {
      DepthRow depth = load.depth();
      String series = DEPTH + "{queue=\"" + escaped(depth.queue());
      line(series, "\",state=\"cancelled\"} ", depth.cancelled(), text);
      line(series, "\",state=\"claimed\"} ", depth.claimed(), text);
      line(series, "\",state=\"dead\"} ", depth.dead(), text);
      line(series, "\",state=\"queued\"} ", depth.queued(), text);
      line(series, "\",state=\"succeeded\"} ", depth.succeeded(), text);
    }
    head(AGE, "Since when the oldest claimable job of a queue could have been claimed", text);
    for (QueueLoad load : loads) {
      // A queue with nothing to claim keeps nobody waiting; a gap in the series would hide that from an alert.
      line(AGE + "{queue=\"" + escaped(load.depth().queue()), "\"} ", Objects.requireNonNullElse(load.oldestClaimableAgeSeconds(), 0L), text);
    }
  }

  private static void head(String gauge, String help, StringBuilder text) {
    text.append("# HELP ").append(gauge).append(' ').append(help).append("\n# TYPE ").append(gauge).append(" gauge\n");
  }

  private static void line(String upToQueue, String afterQueue, double value, StringBuilder text) {
    text.append(upToQueue).append(afterQueue).append(value).append('\n');
  }

  /** The contract lets no such character into a name; a SQL prompt does. */
  private static String escaped(String queue) {
    return queue.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
