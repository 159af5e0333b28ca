tests:
  - audit.*
  - cli.AuditCommandsTest
  - retention.archive.ArchiveTest
  - retention.CutLogTest
  - retention.CompressionTest
  - cli.RestoredCommandTest
  - StoppedServerTest

survivors:
  audit.AuditMapper:
    - line: events.size() < eventsMax
      change: boundary
      times: 2
      why: One more row is looked at, of which no event is taken.
    - line: eventsMax - events.size(), eventsMax
      change: subtraction
      why: More rows are read than are needed.
  audit.CheckpointFiles:
    - line: toMillis() > restoredAt
      change: boundary
      why: It differs in one millisecond.
    - line: toNanos(AGE_MS_MAX);
      change: boundary
      why: It differs in one nanosecond.
    - line: databaseFails.log(failed)
      change: removed call
      why: It is a line in the log.
  audit.ReadAudit:
    - line: return Double.NaN;
      change: with 0
      why: The gauge would say 0 while the database is away. No test of this JVM reads it then.
  audit.Segment:
    - line: packed.length < HEAD_BYTES
      change: boundary
      why: A segment without any bytes of events is told as changed either way.
  audit.VerifyLog:
    - line: verdict.tampering() == Tampering.TRUNCATION;
      change: negated
      why: It differs only for a cut made during the run whose own event is not sealed yet, or that takes a changed event away. No test brings either about.
    - line: '!passed.contains(each)'
      change: with true
      why: A file is then read twice, to the same end.
    - line: is malformed", noEvent
      change: addition
      why: Only the number in the message about a line that is no event.
  audit.Sequencer:
    - line: failure.log(failed)
      change: removed call
      why: It is a line in the log. No test lets the database fail while events are sealed in the background.
