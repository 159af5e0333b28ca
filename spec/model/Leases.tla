------------------------------- MODULE Leases -------------------------------
\* The file leases of one repo, and the changes that are integrated under them (ADR-0021, ADR-0022). Whoever was given a lease may call with its
\* token at any time, also when a restart of it has another under the same name. Each action is one transaction.
EXTENDS Naturals, Sequences

CONSTANTS
  Locked,      \* Whether an acquire locks the row of the repo first, or may act on leases that it read before.
  Fenced,      \* Whether integrate asks for the token, or for the name of the holder alone.
  Counted,     \* Whether tokens are counted in the row of the repo, or follow the greatest among the leases that are kept.
  Retention,   \* Whether leases that ended are removed (ADR-0036).
  LeasesMax,   \* Bounds of the check alone.
  ChangesMax

VARIABLES
  leases,   \* All that were ever given, in their order. One that is "gone" has no row: only its holder and the promises know of it.
  counter,  \* last_token of the repo.
  changes,  \* What was integrated, in its order.
  read,     \* What acquires have read and may still act on: nothing with Locked.
  last      \* What happened last, for whoever reads a behaviour or plays it on a server.

vars == <<leases, counter, changes, read, last>>

Holders == {"a", "b"}
Paths == {"d/", "d/f", "d/g"}
Covers(leased, path) == leased \in {path, "d/"}
Overlap(one, other) == Covers(one, other) \/ Covers(other, one)

\* One that ran out is still its holder's until an overlapping one is given.
Stands(lease) == lease.state \in {"held", "ran out"}

Happened(call, by, on, of, answer) == last' = [call |-> call, by |-> by, on |-> on, of |-> of, answer |-> answer]

Init ==
  /\ leases = <<>>
  /\ counter = 0
  /\ changes = <<>>
  /\ read = {}
  /\ last = [call |-> "begin", by |-> "nobody", on |-> "", of |-> 0, answer |-> "applied"]

-----------------------------------------------------------------------------
\* A request is known by the number of the lease that it was given first: repeated, it is answered with the lease that it still holds.

Greatest(numbers) == CHOOSE greatest \in numbers : \A number \in numbers : number <= greatest

NextToken == 1 + IF Counted THEN counter ELSE Greatest({0} \cup {leases[n].token : n \in {n \in DOMAIN leases : leases[n].state # "gone"}})

Acquire(seen, holder, path, request) ==
  LET held == {seen[n] : n \in {n \in DOMAIN seen : seen[n].state = "held"}}
      Answered(answer) == Happened("acquire", holder, path, request, answer)
      Ended(lease) == IF lease.state = "ran out" /\ Overlap(lease.path, path) THEN [lease EXCEPT !.state = "ended"] ELSE lease
  IN
  /\ IF \E lease \in held : lease.request = request THEN Answered("given before") /\ UNCHANGED <<leases, counter>>
     ELSE IF \E lease \in held : Overlap(lease.path, path) THEN Answered("lease_held") /\ UNCHANGED <<leases, counter>>
     ELSE /\ Len(leases) < LeasesMax
          /\ leases' = Append([n \in DOMAIN leases |-> Ended(leases[n])],
                              [token |-> NextToken, holder |-> holder, path |-> path, request |-> request, state |-> "held"])
          /\ counter' = NextToken
          /\ Answered("given")
  /\ UNCHANGED <<changes, read>>

-----------------------------------------------------------------------------
\* What is called by whoever was given the lease n.

Refusal(lease) ==
  CASE lease.state = "gone" -> "removed"
    [] lease.state = "lost" -> "unknown_lease"  \* With its database: see RestoredLeases.
    [] lease.state = "released" -> "lease_released"
    [] OTHER -> "stale_fencing_token"

LeaseCall(n, call, state) ==
  LET Answered(answer) == Happened(call, leases[n].holder, "", leases[n].token, answer) IN
  /\ IF Stands(leases[n])
     THEN leases' = [leases EXCEPT ![n].state = state] /\ Answered("applied")
     ELSE UNCHANGED leases /\ Answered(IF leases[n].state = state THEN "applied" ELSE Refusal(leases[n]))
  /\ UNCHANGED <<counter, changes, read>>

\* The server asks once more whether the token is the highest of its path, for rows that somebody edited. The promises hold without that.
Verdict(caller, path) ==
  LET covers == {n \in DOMAIN leases : Stands(leases[n]) /\ Covers(leases[n].path, path)}
      cover == leases[Greatest(covers)]
  IN CASE covers = {} -> "not_holder"
       [] cover.holder # caller.holder -> "not_holder"
       [] Fenced /\ cover.token # caller.token -> "stale_fencing_token"
       [] cover.state = "ran out" -> "lease_expired"
       [] OTHER -> "applied"

Integrate(n, path) ==
  LET verdict == Verdict(leases[n], path) IN
  /\ IF verdict = "applied" THEN Len(changes) < ChangesMax /\ changes' = Append(changes, [lease |-> n, path |-> path]) ELSE UNCHANGED changes
  /\ Happened("integrate", leases[n].holder, path, leases[n].token, verdict)
  /\ UNCHANGED <<leases, counter, read>>

\* Its answer was lost: it is told what it did, whatever became of its lease.
IntegrateAgain(c) ==
  /\ Happened("integrate again", leases[changes[c].lease].holder, changes[c].path, c, "applied before")
  /\ UNCHANGED <<leases, counter, changes, read>>

-----------------------------------------------------------------------------
\* What else may happen at any time.

Becomes(n, state, call, by) ==
  /\ leases' = [leases EXCEPT ![n].state = state]
  /\ Happened(call, by, "", leases[n].token, "applied")
  /\ UNCHANGED <<counter, changes, read>>

RunsOut(n) == leases[n].state = "held" /\ Becomes(n, "ran out", "lease runs out", "time")

Remove(n) == Retention /\ leases[n].state \notin {"held", "gone", "lost"} /\ Becomes(n, "gone", "remove", "retention")

Read ==
  /\ ~Locked
  /\ read' = read \cup {leases}
  /\ Happened("read", "server", "", 0, "applied")
  /\ UNCHANGED <<leases, counter, changes>>

Next ==
  \/ Read
  \/ \E holder \in Holders, path \in Paths : \E seen \in {leases} \cup read : Acquire(seen, holder, path, Len(leases) + 1)
  \/ \E n \in DOMAIN leases :
       \/ Acquire(leases, leases[n].holder, leases[n].path, leases[n].request)
       \/ LeaseCall(n, "renew", "held")
       \/ LeaseCall(n, "release", "released")
       \/ \E path \in Paths : Integrate(n, path)
       \/ RunsOut(n)
       \/ Remove(n)
  \/ \E c \in DOMAIN changes : IntegrateAgain(c)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* The promises.

\* So nobody is given what another holds, and no renewal brings back what another was given.
NoTwoLeasesOverlap ==
  \A m, n \in DOMAIN leases : m < n /\ Stands(leases[m]) /\ Stands(leases[n]) => ~Overlap(leases[m].path, leases[n].path)

NoLeaseIsTakenBeforeItRunsOut ==
  [][\A n \in DOMAIN leases : leases[n].state = "held" => leases'[n].state \in {"held", "ran out", "released"}]_vars

EveryLeaseHasAGreaterToken ==
  \A m, n \in DOMAIN leases : m < n => leases[m].token < leases[n].token

\* By a lease that covers the path and has not run out, after which none was given that overlaps it.
OnlyTheHolderIntegrates ==
  [][Len(changes') > Len(changes) =>
       LET change == changes'[Len(changes')] IN
       /\ leases[change.lease].state = "held" /\ Covers(leases[change.lease].path, change.path)
       /\ \A n \in DOMAIN leases : n > change.lease => ~Overlap(leases[n].path, change.path)]_vars

-----------------------------------------------------------------------------
\* What happened last makes no difference to what can happen next.
Remembered == <<leases, counter, changes, read>>
=============================================================================
