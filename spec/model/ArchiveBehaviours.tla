-------------------------- MODULE ArchiveBehaviours --------------------------
\* Behaviours of Archive to play on a server: the same steps, and each tells what it was.
EXTENDS Archive

VARIABLE last

Happened(call, by, answer) == last' = [call |-> call, by |-> by, of |-> 0, answer |-> answer]

\* A replica answers how far it has come.
Did(replica, call) == Happened(call, replica, turns'[replica].at)

CanFind(replica) == ~gone /\ EndedBefore(turns[replica].before)

Played ==
  \/ Tick /\ Happened("tick", "time", "applied")
  \/ End /\ Happened("end", "caller", "applied")
  \/ Revive /\ Happened("revive", "caller", "applied")
  \/ \E replica \in Replicas :
       \/ Begin(replica) /\ Did(replica, "begin")
       \/ Find(replica) /\ Did(replica, "find")
       \/ Write(replica) /\ Did(replica, "write")
       \/ Keep(replica) /\ Did(replica, "keep")
       \/ Remove(replica) /\ Did(replica, "remove")
       \* Where there is nothing to find the server is left to look, and must give up by itself.
       \/ turns[replica].at = "begun" /\ ~CanFind(replica) /\ GiveUp(replica) /\ Did(replica, "find")
       \* Only now and then, or few turns would come to their end.
       \/ now % 3 = 2 /\ GiveUp(replica) /\ Did(replica, "give up")

PlayedSpec == Init /\ last = [call |-> "make", by |-> "caller", of |-> 0, answer |-> "applied"] /\ [][Played]_<<vars, last>>
=============================================================================
