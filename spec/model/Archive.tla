------------------------------- MODULE Archive -------------------------------
\* One record that retention writes to an archive and removes: a job, a lease or an integration (ADR-0033, ADR-0035, ADR-0036). One that has ended
\* may come to life and end again: a job is retried, a lease that ran out is renewed. Replicas take turns, but one that stands still loses its turn
\* and does not know it, so here all of them work at once.
EXTENDS Naturals

CONSTANTS
  Replicas,
  KeepsFirst,  \* Whether the file is on the disk before its records are removed.
  AsksAgain,   \* Whether the statement that removes asks once more that the record has ended long enough ago.
  OneTime,     \* Whether it asks by the time by which the record was found, or by the clock as it is then.
  TimeMax      \* A bound of the check alone.

VARIABLES
  now,      \* The database's clock. Records are kept for one tick.
  record,   \* Its row, as it was last where it is gone. Whenever it comes to life it is another version.
  gone,
  archive,  \* The lines of files that the disk has.
  turns     \* How far each replica has come.

vars == <<now, record, gone, archive, turns>>

Idle == [at |-> "idle", before |-> 0, draft |-> {}]

Init ==
  /\ now = 0
  /\ record = [version |-> 1, ended |-> FALSE, endedAt |-> 0]
  /\ gone = FALSE
  /\ archive = {}
  /\ turns = [replica \in Replicas |-> Idle]

EndedBefore(time) == record.ended /\ record.endedAt < time

Tick == now < TimeMax /\ now' = now + 1 /\ UNCHANGED <<record, gone, archive, turns>>

Becomes(row) == ~gone /\ record' = row /\ UNCHANGED <<now, gone, archive, turns>>

End == ~record.ended /\ Becomes([record EXCEPT !.ended = TRUE, !.endedAt = now])

Revive == record.ended /\ record.version < TimeMax /\ Becomes([record EXCEPT !.ended = FALSE, !.version = @ + 1])

-----------------------------------------------------------------------------
\* A turn: each step is a transaction or a write to the disk.

Steps(replica, from, to) == turns[replica].at = from /\ turns' = [turns EXCEPT ![replica] = to] /\ UNCHANGED <<now, record>>

Begin(replica) == Steps(replica, "idle", [Idle EXCEPT !.at = "begun", !.before = now]) /\ UNCHANGED <<gone, archive>>

Find(replica) ==
  /\ ~gone /\ EndedBefore(turns[replica].before)
  /\ Steps(replica, "begun", [turns[replica] EXCEPT !.at = "found"])
  /\ UNCHANGED <<gone, archive>>

\* As it is by now, whatever that is.
Write(replica) ==
  /\ Steps(replica, "found", [turns[replica] EXCEPT !.at = "written", !.draft = IF gone THEN {} ELSE {record}])
  /\ UNCHANGED <<gone, archive>>

Keep(replica) ==
  /\ Steps(replica, "written", [turns[replica] EXCEPT !.at = "kept", !.draft = {}])
  /\ archive' = archive \cup turns[replica].draft
  /\ UNCHANGED gone

Remove(replica) ==
  /\ Steps(replica, IF KeepsFirst THEN "kept" ELSE "written", Idle)
  /\ gone' = (gone \/ ~AsksAgain \/ EndedBefore(IF OneTime THEN turns[replica].before ELSE now))
  /\ UNCHANGED archive

\* It dies, the disk is full, or the database is away: the draft is lost.
GiveUp(replica) == turns[replica].at # "idle" /\ Steps(replica, turns[replica].at, Idle) /\ UNCHANGED <<gone, archive>>

Next ==
  \/ Tick \/ End \/ Revive
  \/ \E replica \in Replicas : Begin(replica) \/ Find(replica) \/ Write(replica) \/ Keep(replica) \/ Remove(replica) \/ GiveUp(replica)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* The promises.

OnlyWhatEndedLongEnoughAgoGoes == gone => EndedBefore(now)

WhatIsGoneIsInTheArchiveAsItWas == gone => record \in archive
=============================================================================
