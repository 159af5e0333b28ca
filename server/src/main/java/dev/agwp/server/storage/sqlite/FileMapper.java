package dev.agwp.server.storage.sqlite;

import org.apache.ibatis.annotations.Param;

/** The statements of FileMapper.xml, which SQLite alone has. */
public interface FileMapper {
  /** What is free within the file of the database. */
  long freeBytes();

  /** How many pages are free beyond what is soon needed again; 0 too where the file cannot get smaller. */
  int excessPages(@Param("keptBytes") long keptBytes);

  /** @param logId the ID of the audit log, which a database shares only with its copies */
  record Position(String logId, long commits) {}

  Position position();

  /** Counts this transaction, and returns the new count, which exceeds {@code above}. */
  long countCommit(@Param("above") long above);
}
