--------------------------- MODULE RestoredLeases ---------------------------
\* The same leases in a database that gets lost. Those that were given since its backup are unknown to it, and known to their holders.
EXTENDS Leases

CONSTANTS
  Lift,       \* How much greater tokens become with the restore: it must be as many as were given since the backup (ADR-0032).
  EndsLeases  \* Whether the restore ends what the backup says is held.

VARIABLES backup, restored

BackUp ==
  /\ ~restored
  /\ backup' = [leases |-> leases, counter |-> counter, changes |-> changes]
  /\ Happened("back up", "operator", "", 0, "applied")
  /\ UNCHANGED <<leases, counter, changes, read, restored>>

StateAfter(n) ==
  CASE n > Len(backup.leases) -> "lost"
    [] EndsLeases /\ Stands(backup.leases[n]) -> "ended"
    [] OTHER -> backup.leases[n].state

Restore ==
  /\ ~restored
  /\ restored' = TRUE
  /\ leases' = [n \in DOMAIN leases |-> [leases[n] EXCEPT !.state = StateAfter(n)]]
  /\ counter' = backup.counter + Lift
  /\ changes' = backup.changes
  /\ Happened("restore", "operator", "", 0, "applied")
  /\ UNCHANGED <<read, backup>>

RestoredSpec ==
  /\ Init
  /\ backup = [leases |-> leases, counter |-> counter, changes |-> changes]
  /\ restored = FALSE
  /\ [][(Next /\ UNCHANGED <<backup, restored>>) \/ BackUp \/ Restore]_<<vars, backup, restored>>

RememberedToo == <<Remembered, IF restored THEN <<>> ELSE <<backup>> >>
=============================================================================
