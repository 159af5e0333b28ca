tests:
  - retention.*
  - StoppedServerTest

survivors:
  retention.ArchivedEvents:
    - line: last.seq() - from.seq() < EVENTS_A_FILE
      change: ''
      times: 2
      why: It says how much goes into one file. All is written either way.
    - line: atMs > until.toEpochMilli()
      change: boundary
      times: 2
      why: It differs in one millisecond.
    - line: .cut()).seq() > seq
      change: boundary
      why: It says which of two messages a broken log gets, where it was cut just before the break.
  retention.ArchivedJobs:
    - line: from < seqs.length
      change: boundary
      why: One more look for no jobs.
    - line: job.attestationDigest() != null
      change: with true
      why: Attestations are looked for that there are not.
  retention.CutLog:
    - line: turn.release();
      change: removed call
      why: The next look finds the turn still taken and gives it back. The next cut then comes a minute later, and not after the usual time.
    - line: turn.keep();
      change: removed call
      why: A turn that is not kept ends by itself, and two may then remove at once, which is slower and loses nothing. No test has a turn that long.
    - line: file.lines() > 0
      change: boundary
      why: The archive gets a file without lines, which its readers take.
    - line: remove(before.seq());
      change: removed call
      why: What a server that died had cut and not removed then goes with the next cut.
    - line: return false;
      change: 'True'
      why: A cut that another server has passed is then taken for its own, and what is cut off anyway is removed.
    - line: if (isCut) {
      change: negated
      why: The next round, which follows at once, removes what was cut before it.
    - line: remove(cut.seq());
      change: removed call
      why: As above.
    - line: return isCut;
      change: ''
      times: 2
      why: It says whether another round follows at once or in the next turn.
    - line: removeCut(upToSeq, EVENTS_AT_ONCE)
      change: with 0
      why: Each round then removes 5,000 of the events that are cut off, and leaves the rest to later ones.
    - line: repeated.close();
      change: removed call
      why: Its thread would be left behind. StoppedServerTest has a server that cuts nothing, and so has none.
  retention.EndedJobs:
    - line: turn.keep();
      change: removed call
      times: 2
      why: A turn that is not kept ends by itself, and two may then remove at once, which is slower and loses nothing. No test has a turn that long.
    - line: gone < enqueued + allowedSince
      change: boundary
      why: It says how many jobs go in a second. The same ones go, and no test measures the pace.
    - line: gone += remove(
      change: addition
      why: It says how many jobs go in a second. The same ones go, and no test measures the pace.
    - line: lastSeq()), 0L)
      change: with 0
      why: It says how many jobs go in a second. The same ones go, and no test measures the pace.
    - line: newestSeq - before
      change: ''
      times: 2
      why: It says how many jobs go in a second. The same ones go, and no test measures the pace.
    - line: JOBS_A_SECOND_MORE * (1
      change: ''
      times: 3
      why: It says how many jobs go in a second. The same ones go, and no test measures the pace.
    - line: if (!waitsForTurn) {
      change: negated
      why: It says how many jobs go in a second. The same ones go, and no test measures the pace.
    - line: return gone;
      change: with 0
      why: It says how many jobs go in a second. The same ones go, and no test measures the pace.
    - line: failure.log(databaseFailed);
      change: removed call
      why: No test reads what this look logs while the database is away.
    - line: bytes += old
      change: addition
      why: Files then grow beyond 256 MiB. The test of that in PortionTest is @Thorough, and has no part here.
    - line: file.lines() < JOBS_A_FILE
      change: boundary
      times: 2
      why: It says how much goes into one file. All is written either way.
    - line: file.lines() > 0
      change: boundary
      why: The archive gets a file without lines, which its readers take.
    - line: turn.rest();
      change: removed call
      times: 2
      why: It then looks more often than it need, and finds nothing.
    - line: if (last && !isIdle()) {
      change: negated
      times: 2
      why: It says whether a server that stops in the middle gives its turn back. The turn then ends by itself within five minutes, and others wait that long.
    - line: turn.release();
      change: removed call
      times: 2
      why: The turn then ends by itself within five minutes, and others wait that long.
    - line: overdue.lookEachMinute();
      change: removed call
      times: 2
      why: Of the two places, the other one looks.
    - line: if (isIdle() && !begins()) {
      change: negated
      why: It then begins a second later.
    - line: shrinks && database.shrink()
      change: negated
      why: The file then shrinks at every other look.
    - line: if (isIdle()) {
      change: negated
      why: The turn is then given back before all is removed, and not after. The turn then ends by itself within five minutes, and others wait that long.
    - line: return false;
      change: begins
      times: 3
      why: It then goes through a look with nothing to remove.
    - line: return true;
      change: begins
      why: It then begins a second later.
    - line: shelves.clear();
      change: removed call
      times: 2
      why: Shelves are then looked at again, and what is found is held to the policy and written to the archive as ever.
  retention.OldAttestations:
    - line: ms >>> TIME_BITS
      change: Shift
      why: The search ends at another id, and each attestation that it finds is still held to its time.
  retention.OldRecords:
    - line: turn.keep();
      change: removed call
      times: 3
      why: A turn that is not kept ends by itself, and two may then remove at once, which is slower and loses nothing. No test has a turn that long.
    - line: bytes += old
      change: addition
      why: Files then grow beyond 256 MiB. The test of that in PortionTest is @Thorough, and has no part here.
    - line: records < RECORDS_A_FILE
      change: boundary
      times: 2
      why: It says how much goes into one file. All is written either way.
    - line: records += old
      change: addition
      why: It says how much goes into one file. All is written either way.
    - line: file.lines() > 0
      change: boundary
      why: The archive gets a file without lines, which its readers take.
    - line: turn.rest();
      change: removed call
      why: It then looks more often than it need, and finds nothing.
    - line: return told;
      change: with ""
      why: Nobody reads what that transaction returns.
    - line: shortestOfAttestations(
      change: with 0
      why: The search then goes further, and each attestation is still held to its time.
    - line: turn.release();
      change: removed call
      why: The turn then ends by itself within five minutes, and others wait that long.
  retention.Overdue:
    - line: System.nanoTime() - nextNanos >= 0
      change: boundary
      why: It differs in one nanosecond.
    - line: System.nanoTime() - nextNanos >= 0
      change: subtraction
      why: It then looks more often than it need, and finds nothing.
    - line: TimeUnit.MINUTES.toNanos(1)
      change: addition
      why: It then looks more often than it need, and finds nothing.
  retention.Turn:
    - line: System.nanoTime() - nextNanos >= 0
      change: boundary
      why: It differs in one nanosecond.
    - line: KEPT_EVERY_MS)) {
      change: ''
      times: 3
      why: A turn that is not kept ends by itself, and two may then remove at once, which is slower and loses nothing. No test has a turn that long.
    - line: keepTurn(
      change: with 0
      times: 2
      why: Nobody reads how many rows were changed.
    - line: archive() == null ?
      change: negated
      why: It says whether the next turn is in a minute or an hour, and no test waits for that.
    - line: everyMs - TimeUnit
      change: subtraction
      times: 2
      why: It says when the next turn is, and no test waits for that.
    - line: .noteArchived()
      change: with 0
      why: Nobody reads how many rows were changed.
    - line: waitFor(ms);
      change: removed call
      why: Who fails again and again then tries each minute, and not ever more rarely. No test waits for two minutes.
  retention.WholeArchive:
    - line: file.lines() < JOBS_A_FILE
      change: boundary
      why: It says how much goes into one file. All is written either way.
    - line: to.seq() - first.seq()
      change: subtraction
      why: Only the number of events that the command prints, of a log that was cut.
