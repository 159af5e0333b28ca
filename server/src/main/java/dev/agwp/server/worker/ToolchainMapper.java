package dev.agwp.server.worker;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The toolchain fingerprints that workers have reported. */
public interface ToolchainMapper {
  static ToolchainMapper of(Transaction tx) {
    return tx.mapper(ToolchainMapper.class);
  }

  void store(@Param("queue") String queue, @Param("holder") String holder, @Param("toolchain") String toolchain);

  /** Call this only in a transaction that then stores a report, so that the queue always keeps one. */
  void deleteExpired(@Param("queue") String queue, @Param("ttlMs") long ttlMs);

  /** Returns the sorted fingerprints of the queue's current workers, or else the last one reported. */
  List<String> current(@Param("queue") String queue, @Param("ttlMs") long ttlMs);
}
