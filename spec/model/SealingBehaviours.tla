-------------------------- MODULE SealingBehaviours --------------------------
\* The steps of Sealing, each with its name, to be played on a server. Its one way to give up is told apart into the three that a server has.
EXTENDS Sealing

VARIABLE last

Did(by, call, on, of, answer) == last' = [by |-> by, call |-> call, on |-> on, of |-> of, answer |-> answer]

\* Not at every step, or hardly anything would be sealed.
MayFail == last.call \in {"write", "commit"}

SealerSteps(sealer) ==
  LET look == looks[sealer]
      read == looks'[sealer].rows
  IN
  \/ ReadHead(sealer) /\ Did(sealer, "read head", "", 0, "")
  \/ ReadRows(sealer) /\ Did(sealer, "read rows", IF read = unsealed THEN "all" ELSE "oldest", Cardinality(read), "")
  \/ Seal(sealer) /\ Did(sealer, "seal", "", Cardinality(look.rows), "sealed")
  \/ /\ look.at = "rows" /\ ~ENABLED Seal(sealer)
     /\ GiveUp(sealer)
     /\ Did(sealer, "seal", "", 0, IF look.rows \subseteq unsealed THEN "stale head" ELSE "sealed before")
  \/ MayFail /\ ENABLED Seal(sealer) /\ GiveUp(sealer) /\ Did(sealer, "is broken off", "", 0, "")
  \/ MayFail /\ look.at = "rows" /\ GiveUp(sealer) /\ Did(sealer, "dies", "", 0, "")

PlayedNext ==
  \/ \E job \in {"j", "k"} : Write(job) /\ Did(job, "write", "", Len(jobs'), "")
  \/ \E transaction \in open : Commit(transaction) /\ Did(jobs[transaction.event], "commit", "", transaction.event, "")
  \/ \E sealer \in Sealers : SealerSteps(sealer)

PlayedInit == Init /\ last = [by |-> "", call |-> "begin", on |-> "", of |-> 0, answer |-> ""]
=============================================================================
