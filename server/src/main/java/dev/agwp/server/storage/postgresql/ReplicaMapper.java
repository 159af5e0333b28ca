package dev.agwp.server.storage.postgresql;

import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of ReplicaMapper.xml, which PostgreSQL alone has. */
public interface ReplicaMapper {
  /** What replicas are told: a name, of what the channel is about. */
  record Signal(String channel, String name) {}

  /** What {@link org.postgresql.PGNotification#getPID} says of these, once for each. */
  List<Integer> notify(@Param("rows") List<Signal> signals);

  /** @param ended false when it has ended by itself in the last moment */
  record Stalled(String client, long seconds, boolean ended) {}

  List<Stalled> endStalled();

  boolean seesAll();
}
