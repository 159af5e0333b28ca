--------------------------------- MODULE Cut ---------------------------------
\* Replicas cut the audit log and write what goes to an archive, while audit verify reads both (ADR-0035). Nobody tampers. A replica that stands
\* still loses its turn and does not know it, so here all of them work at once.
EXTENDS Naturals

CONSTANTS
  Replicas,
  OnlyForward,  \* Whether a cut is noted only where it is behind the one that stands.
  LooksAgain,   \* Whether verify, when it misses an event, looks whether the log was cut since it began.
  Events        \* How many are sealed.

VARIABLES
  removed,  \* The events up to this one have no row.
  cut,      \* The events up to this one a signed checkpoint stands for.
  files,    \* Of the archive, as far as the disk has them: behind which event each begins, and with which it ends.
  turns,    \* How far each replica has come.
  verify    \* How far that has.

vars == <<removed, cut, files, turns, verify>>

Idle == [at |-> "idle", after |-> 0, upTo |-> 0]

Init ==
  /\ removed = 0
  /\ cut = 0
  /\ files = {}
  /\ turns = [replica \in Replicas |-> Idle]
  /\ verify = [at |-> "to the cut", seq |-> 0]

-----------------------------------------------------------------------------
\* A turn: each step is a transaction or a write to the disk.

Steps(replica, from, to) == turns[replica].at = from /\ turns' = [turns EXCEPT ![replica] = to] /\ UNCHANGED verify

Begin(replica) == Steps(replica, "idle", [at |-> "reading", after |-> cut, upTo |-> cut]) /\ UNCHANGED <<removed, cut, files>>

\* Event by event, as long as they are old; behind a gap it does not go on.
Read(replica) ==
  /\ turns[replica].upTo \in removed..(Events - 1)
  /\ Steps(replica, "reading", [turns[replica] EXCEPT !.upTo = @ + 1])
  /\ UNCHANGED <<removed, cut, files>>

Keep(replica) ==
  /\ turns[replica].upTo > turns[replica].after
  /\ Steps(replica, "reading", [turns[replica] EXCEPT !.at = "kept"])
  /\ files' = files \cup {<<turns[replica].after, turns[replica].upTo>>}
  /\ UNCHANGED <<removed, cut>>

NoteCut(replica) ==
  /\ OnlyForward => cut < turns[replica].upTo
  /\ Steps(replica, "kept", [turns[replica] EXCEPT !.at = "reading", !.after = turns[replica].upTo])
  /\ cut' = turns[replica].upTo
  /\ UNCHANGED <<removed, files>>

\* Up to the cut that it has noted, or found as it began: who noted that may have died.
Remove(replica) ==
  /\ turns[replica].at = "reading"
  /\ removed < turns[replica].after
  /\ removed' = removed + 1
  /\ UNCHANGED <<cut, files, turns, verify>>

GiveUp(replica) == turns[replica].at # "idle" /\ Steps(replica, turns[replica].at, Idle) /\ UNCHANGED <<removed, cut, files>>

-----------------------------------------------------------------------------
\* audit verify reads each thing in a transaction of its own.

Verify ==
  /\ verify' = CASE verify.at = "to the cut" -> [at |-> "reading", seq |-> cut]
                 [] verify.at = "reading" /\ verify.seq = Events -> [verify EXCEPT !.at = "intact"]
                 [] verify.at = "reading" /\ verify.seq >= removed -> [verify EXCEPT !.seq = @ + 1]
                 [] verify.at = "reading" -> [verify EXCEPT !.at = "missing"]
                 [] verify.at = "missing" -> [verify EXCEPT !.at = IF LooksAgain /\ cut > verify.seq THEN "to the cut" ELSE "tampered"]
                 [] OTHER -> verify
  /\ UNCHANGED <<removed, cut, files, turns>>

Next ==
  \/ Verify
  \/ \E replica \in Replicas : Begin(replica) \/ Read(replica) \/ Keep(replica) \/ NoteCut(replica) \/ Remove(replica) \/ GiveUp(replica)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* The promises.

ACheckpointStandsForWhatIsGone == removed <= cut

\* Each file begins where another ends, and one ends at the cut.
TheArchiveLeadsToTheCut ==
  LET ends == {0} \cup {file[2] : file \in files} IN cut \in ends /\ \A file \in files : file[1] \in ends

NobodyIsAccusedOfACut == verify.at # "tampered"
=============================================================================
