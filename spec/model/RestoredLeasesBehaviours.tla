---------------------- MODULE RestoredLeasesBehaviours ----------------------
\* Behaviours of RestoredLeases to play on a server. All are backed up and restored at the same steps, so that one database has the repos of them all.
EXTENDS RestoredLeases

CONSTANTS BackUpsAt, RestoresAt

VARIABLE step

PlayedSpec ==
  /\ Init /\ backup = [leases |-> leases, counter |-> counter, changes |-> changes] /\ restored = FALSE /\ step = 0
  /\ [][/\ step' = step + 1
        /\ CASE step' \in BackUpsAt -> BackUp
             [] step' \in RestoresAt -> Restore
             [] OTHER -> Next /\ UNCHANGED <<backup, restored>>]_<<vars, backup, restored, step>>
=============================================================================
