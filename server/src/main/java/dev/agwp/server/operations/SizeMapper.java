package dev.agwp.server.operations;

import java.util.List;

/** The statements of SizeMapper.xml. */
public interface SizeMapper {
  /** The tables of this server on PostgreSQL; on SQLite one row for all, which it does not tell apart. */
  List<SizeRow> sizes();

  /** Null on SQLite, where nobody keeps what was deleted from being used again for long. */
  Double oldestTransactionAgeSeconds();

  /** How many more connections the database takes; null on SQLite, which has no limit. */
  Integer freeConnections();

  /** On PostgreSQL alone. */
  SetUp setUp();
}
