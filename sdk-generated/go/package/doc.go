// Package agwp is the client and the worker runtime of AGWP, a service that gives jobs to workers under leases with fencing tokens.
//
// [Client] has a method for each operation of the contract; [Worker] claims jobs, runs a handler for each, heartbeats meanwhile and
// reports how it ended. Messages are plain structs made from the contract: an optional field is a pointer, and nil is not sent ([Ptr] makes
// one). Fields that a later release adds to an answer are ignored, and words it adds to a set are kept as they are.
//
// A [JobType] defines a queue and a payload type for producers and workers, [Returning] adds a result type, and a [Router]
// dispatches jobs to typed handlers.
//
// [agwp.dev/go/agwptest] tests your handlers and producers with or without a server, [agwp.dev/go/attest] builds and signs attestations,
// and [agwp.dev/go/fencingguard] checks fencing tokens in your own database.
package agwp

// Version is the version of this module, which differs from that of the AGWP release; see the README.
const Version = "1.11.0-dev.0"
