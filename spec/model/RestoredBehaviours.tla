------------------------- MODULE RestoredBehaviours -------------------------
\* Behaviours of Restored to play on a server. All are backed up and restored at the same steps, so that one database has the jobs of them all.
EXTENDS Restored

CONSTANTS BackUpsAt, RestoresAt

VARIABLE step

PlayedSpec ==
  /\ Init /\ backup = job /\ lifts = <<LiftOfFirst, LiftOfSecond>> /\ step = 0
  /\ [][/\ step' = step + 1
        /\ CASE step' \in BackUpsAt -> BackUp
             [] step' \in RestoresAt -> Restore
             [] OTHER -> Next /\ UNCHANGED <<backup, lifts>>]_<<vars, backup, lifts, step>>
=============================================================================
