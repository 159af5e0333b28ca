package dev.agwp.server.queue;

import dev.agwp.server.message.QueueDepth;
import dev.agwp.server.storage.values.Columns;
import java.sql.SQLException;

/**
 * How many jobs of a queue are in which state.
 *
 * @param jobs in any state
 */
public record DepthRow(String queue, long jobs, long claimed, long succeeded, long dead, long cancelled) {
  /** @param row the columns of {@code depths} in QueueMapper.xml, which are in the order of this record */
  public DepthRow(Columns row) throws SQLException {
    this(row.text(), row.int64(), row.int64(), row.int64(), row.int64(), row.int64());
  }

  static DepthRow empty(String queue) {
    return new DepthRow(queue, 0, 0, 0, 0, 0);
  }

  public long queued() {
    return jobs - claimed - succeeded - dead - cancelled;
  }

  boolean haveAllEnded() {
    return queued() + claimed == 0;
  }

  QueueDepth toMessage() {
    return new QueueDepth().queued(queued()).claimed(claimed).succeeded(succeeded).dead(dead).cancelled(cancelled);
  }
}
