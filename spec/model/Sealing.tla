------------------------------- MODULE Sealing -------------------------------
\* Transactions leave events, and the sequencers of several replicas give them their places in the audit log (ADR-0020, ADR-0028). Any of them may
\* stand still for any time between what it read and what it writes, or die there.
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  Sealers,       \* The replicas.
  ChecksHead,    \* Whether events are sealed only behind the head that was read: lockHead, moveHead and the unique seq each see to it.
  EventsMax      \* A bound of the check alone.

VARIABLES
  open,      \* Transactions that have drawn their id and not committed: nobody else sees their row yet. Each holds the lock of its job.
  unsealed,  \* The table audit_segment.
  log,       \* audit_event by its places. The hash of an event is all events up to it, so that no two histories have the same.
  head,      \* The hash in audit_head; its seq is the length of that.
  looks,     \* What each sealer has read.
  jobs       \* Of which job each event is, in the order of their ids. Only the promises look at it.

vars == <<open, unsealed, log, head, looks, jobs>>

Idle == [at |-> "idle", head |-> <<>>, rows |-> {}]

Init ==
  /\ open = {}
  /\ unsealed = {}
  /\ log = <<>>
  /\ head = <<>>
  /\ looks = [sealer \in Sealers |-> Idle]
  /\ jobs = <<>>

-----------------------------------------------------------------------------
\* A transaction is two steps, since ids are drawn in one order and become visible in another. An event stands for its id too.

Write(job) ==
  /\ Len(jobs) < EventsMax
  /\ \A transaction \in open : jobs[transaction.event] # job
  /\ jobs' = Append(jobs, job)
  /\ open' = open \cup {[event |-> Len(jobs')]}
  /\ UNCHANGED <<unsealed, log, head, looks>>

Commit(transaction) ==
  /\ open' = open \ {transaction}
  /\ unsealed' = unsealed \cup {transaction}
  /\ UNCHANGED <<log, head, looks, jobs>>

-----------------------------------------------------------------------------
\* A sealer reads the head and then the oldest rows, however many, in two statements without a lock. Then it writes in one transaction.

Looks(sealer, look) == looks' = [looks EXCEPT ![sealer] = look]

ReadHead(sealer) ==
  /\ looks[sealer].at = "idle"
  /\ Looks(sealer, [Idle EXCEPT !.at = "head", !.head = head])
  /\ UNCHANGED <<open, unsealed, log, head, jobs>>

ReadRows(sealer) ==
  /\ looks[sealer].at = "head"
  /\ \E newest \in unsealed : Looks(sealer, [looks[sealer] EXCEPT !.at = "rows", !.rows = {row \in unsealed : row.event <= newest.event}])
  /\ UNCHANGED <<open, unsealed, log, head, jobs>>

InOrder(rows) == [place \in 1..Cardinality(rows) |-> (CHOOSE row \in rows : Cardinality({r \in rows : r.event <= row.event}) = place).event]

Seal(sealer) ==
  LET look == looks[sealer]
      hash == look.head \o InOrder(look.rows)
      places == (Len(look.head) + 1)..Len(hash)
  IN
  /\ look.at = "rows"
  /\ ChecksHead => Len(head) = Len(look.head)
  /\ look.rows \subseteq unsealed
  /\ log' = [place \in DOMAIN log \cup places |-> IF place \in places THEN SubSeq(hash, 1, place) ELSE log[place]]
  /\ head' = hash
  /\ unsealed' = unsealed \ look.rows
  /\ Looks(sealer, Idle)
  /\ UNCHANGED <<open, jobs>>

\* It is overtaken, its transaction is broken off, or it dies.
GiveUp(sealer) == looks[sealer].at # "idle" /\ Looks(sealer, Idle) /\ UNCHANGED <<open, unsealed, log, head, jobs>>

Next ==
  \/ \E job \in {"j", "k"} : (jobs = <<>> => job = "j") /\ Write(job)
  \/ \E transaction \in open : Commit(transaction)
  \/ \E sealer \in Sealers : ReadHead(sealer) \/ ReadRows(sealer) \/ Seal(sealer) \/ GiveUp(sealer)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* The promises.

\* So every checkpoint that was ever made goes on matching.
WhatIsSealedStays ==
  [][Len(head') >= Len(head) /\ SubSeq(head', 1, Len(head)) = head]_vars

\* What audit verify asks: no gap, each hash that of the one before and its event, the last that of the head.
TheChainIsWhole ==
  log = [place \in DOMAIN head |-> SubSeq(head, 1, place)]

EveryEventIsThereOnce ==
  \A event \in DOMAIN jobs :
    Cardinality({place \in DOMAIN head : head[place] = event}) + Cardinality({row \in unsealed : row.event = event})
      + Cardinality({transaction \in open : transaction.event = event}) = 1

\* What happened to a job is told in the order in which it happened.
NoEffectBeforeItsCause ==
  \A place \in DOMAIN head : \A cause \in 1..(head[place] - 1) :
    jobs[cause] = jobs[head[place]] => \E before \in 1..(place - 1) : head[before] = cause
=============================================================================
