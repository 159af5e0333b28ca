package dev.agwp.server.operations;

import java.util.List;
import java.util.Optional;
import org.apache.ibatis.annotations.Param;

/** The statements of DatabaseMapper.xml: about the database as a whole, how large it is, how it is set up, and what a move has left. */
public interface DatabaseMapper {
  /** The tables of this server on PostgreSQL; on SQLite one row for all, which it does not tell apart. */
  List<SizeRow> sizes();

  /** Null on SQLite, where nobody keeps what was deleted from being used again for long. */
  Double oldestTransactionAgeSeconds();

  /**
   * Process id and program of the sessions that keep a table from being written, or that others have waited a second for. On PostgreSQL alone.
   *
   * @param holders of {@link #holdersOfRows}; their sessions are named too
   */
  List<String> blockers(@Param("names") String[] holders);

  /** The open transactions that have written or locked rows. On PostgreSQL alone. */
  List<String> holdersOfRows();

  /** How many more connections the database takes; null on SQLite, which has no limit. */
  Integer freeConnections();

  /** How many sequences would give a number that a row has. On PostgreSQL alone. */
  int sequencesBehind();

  /** Has those go on behind their rows. On PostgreSQL alone, and while no server writes. */
  int raiseSequences();

  /** How many schedules, and of so many of the newest jobs, wait since they were written at a time that is further ahead of the clock than this. */
  int writtenAhead(@Param("aheadMs") long aheadMs, @Param("jobsMax") int jobsMax);

  StalledWork stalledWork();

  /** The first fault of the file, or "ok". On SQLite alone. */
  String quickCheck();

  /** On PostgreSQL alone. */
  SetUp setUp();

  /**
   * Empty if no other role was granted access. PostgreSQL only.
   *
   * @param toEveryone considers only PUBLIC, and the roles that Supabase's Data API assigns to any visitor
   */
  Optional<ExposedTables> exposedTables(@Param("toEveryone") boolean toEveryone);
}
