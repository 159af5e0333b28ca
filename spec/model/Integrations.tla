---------------------------- MODULE Integrations ----------------------------
\* The changes of one repo, each with the job that validates it and perhaps a base (ADR-0022). Their author holds every lease it needs: Leases.tla
\* is about those. Each action is one transaction; all but the end of a job have the lock of the repo.
EXTENDS Naturals, Sequences

CONSTANTS
  Paths,           \* Some of "d/", "d/f" and "d/g".
  RetryAsks,       \* Whether the retry of a job asks what came in while its change was rejected.
  RemovesInOrder,  \* Whether retention takes the first change alone, or any that is old (ADR-0036).
  Retention,       \* Whether it takes any.
  ChangesMax       \* A bound of the check alone.

VARIABLES
  changes,  \* All that were ever integrated, in their order. A base is the number of one, or 0. Of one that is not kept only the promise knows.
  last      \* What happened last, for whoever reads a behaviour or plays it on a server.

vars == <<changes, last>>

Overlap(one, other) == one = other \/ "d/" \in {one, other}

Happened(call, by, on, of, answer) == last' = [call |-> call, by |-> by, on |-> on, of |-> of, answer |-> answer]

Init ==
  /\ changes = <<>>
  /\ last = [call |-> "begin", by |-> "nobody", on |-> "", of |-> 0, answer |-> "applied"]

Kept == {n \in DOMAIN changes : changes[n].kept}

\* What the database finds of a path.
Touching(path) == {n \in Kept : changes[n].state # "rejected" /\ Overlap(changes[n].path, path)}

\* Whether a change that comes at this place knows all that came before it.
IsCurrent(base, path, place) == base = 0 \/ (base \in Kept /\ \A n \in Touching(path) : n <= base \/ n >= place)

Integrate(path, base) ==
  IF IsCurrent(base, path, Len(changes) + 1)
  THEN /\ Len(changes) < ChangesMax
       /\ changes' = Append(changes, [path |-> path, base |-> base, state |-> "validating", kept |-> TRUE])
       /\ Happened("integrate", "author", path, base, "applied")
  ELSE UNCHANGED changes /\ Happened("integrate", "author", path, base, "stale_base")

Becomes(n, state, call, by) == changes' = [changes EXCEPT ![n].state = state] /\ Happened(call, by, "", n, "applied")

\* A job that is cancelled stands for one that is dead too: both can be retried.
JobEnds(n) == changes[n].state = "validating" /\ (Becomes(n, "validated", "complete", "worker") \/ Becomes(n, "rejected", "cancel", "operator"))

CameWithout(n) == \E later \in Touching(changes[n].path) : later > n /\ changes[later].base \in 1..(n - 1)

Retry(n) ==
  /\ changes[n].state = "rejected"
  /\ IF RetryAsks /\ (CameWithout(n) \/ ~IsCurrent(changes[n].base, changes[n].path, n))
     THEN UNCHANGED changes /\ Happened("retry", "operator", "", n, "stale_base")
     ELSE Becomes(n, "validating", "retry", "operator")

Remove(n) ==
  /\ Retention
  /\ changes[n].state # "validating"
  /\ RemovesInOrder => \A other \in Kept : n <= other
  /\ changes' = [changes EXCEPT ![n].kept = FALSE]
  /\ Happened("remove", "retention", "", n, "applied")

Next ==
  \/ \E path \in Paths, base \in 0..Len(changes) : Integrate(path, base)
  \/ \E n \in Kept : JobEnds(n) \/ Retry(n) \/ Remove(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* The promise: of two changes of a path that both stand, the later does not build on something from before the earlier.
NoChangeIsOverlooked ==
  \A m, n \in DOMAIN changes :
    m < n /\ "rejected" \notin {changes[m].state, changes[n].state} /\ Overlap(changes[m].path, changes[n].path) => changes[n].base \notin 1..(m - 1)

\* What happened last makes no difference to what can happen next.
Remembered == changes
=============================================================================
