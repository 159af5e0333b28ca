---------------------------- MODULE CutBehaviours ----------------------------
\* The steps of Cut, each with its name, to be played on a server. Of the orders that Cut allows, those that a server takes: it removes what was cut
\* before it reads, and reads all that was old as it began.
EXTENDS Cut

VARIABLES
  old,  \* Up to which event they are old, for the turn of each replica.
  last

Did(by, call, of, answer) == last' = [by |-> by, call |-> call, of |-> of, answer |-> answer]

ReplicaSteps(replica) ==
  LET turn == turns[replica] IN
  \/ /\ removed >= turn.after /\ turn.upTo < old[replica]
     /\ Read(replica)
     /\ Did(replica, "read", turn.upTo + 1, IF turn.upTo = turn.after THEN "first" ELSE "")
  \/ turn.upTo = old[replica] /\ Keep(replica) /\ Did(replica, "keep", turn.upTo, "")
  \/ NoteCut(replica) /\ Did(replica, "note cut", turn.upTo, "noted")
  \/ /\ turn.at = "kept" /\ ~ENABLED NoteCut(replica)
     /\ GiveUp(replica)
     /\ Did(replica, "note cut", turn.upTo, IF cut > turn.upTo THEN "behind" ELSE "there")
  \/ Remove(replica) /\ Did(replica, "remove", removed + 1, "")
  \/ /\ turn.at = "reading" /\ turn.upTo = turn.after /\ removed >= turn.after /\ (old[replica] <= turn.after \/ removed > turn.after)
     /\ GiveUp(replica)
     /\ Did(replica, "end", 0, IF turn.after < removed /\ removed < old[replica] THEN "gap" ELSE "done")
  \* Not at every step, or hardly anything would be cut.
  \/ last.by = replica /\ last.call # "begin" /\ GiveUp(replica) /\ Did(replica, "dies", 0, turn.at)

PlayedNext ==
  \/ \E replica \in Replicas : \E upTo \in {cut + 1, cut + 2} :
       Begin(replica) /\ old' = [old EXCEPT ![replica] = IF upTo > Events THEN Events ELSE upTo] /\ Did(replica, "begin", old'[replica], "")
  \/ \E replica \in Replicas : ReplicaSteps(replica) /\ UNCHANGED old
  \* Nor this, or it would be through before the first cut.
  \/ /\ verify.at \notin {"intact", "tampered"} /\ (removed > 0 \/ last.call = "note cut")
     /\ Verify
     /\ Did("verify", verify.at, verify'.seq, verify'.at)
     /\ UNCHANGED old

PlayedInit == Init /\ old = [replica \in Replicas |-> 0] /\ last = [by |-> "", call |-> "", of |-> Events, answer |-> ""]
=============================================================================
