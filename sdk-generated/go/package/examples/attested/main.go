// Command attested is a worker that signs its outcomes with the private key in the PEM file named on the command line.
package main

import (
	"cmp"
	"context"
	"log"
	"os"

	agwp "agwp.dev/go"
	"agwp.dev/go/attest"
)

type Approval struct {
	Policy string `json:"policy"`
}

var approvals = agwp.Returning[Approval](agwp.JobType[struct{}]{Queue: "approvals", Name: "approve"})

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: attested KEY.pem")
	}
	key := must(attest.ParseSigningKey(must(os.ReadFile(os.Args[1]))))
	client := must(agwp.NewClient(cmp.Or(os.Getenv("AGWP_SERVER"), "http://127.0.0.1:8080")))
	router := agwp.NewRouter()
	agwp.HandleOutcome(router, approvals, func(_ context.Context, job *agwp.ClaimedJob, _ struct{}) (agwp.Outcome, error) {
		return approve(job, key)
	})
	if err := must(router.NewWorker(client, "approver-1")).RunUntilSignal(context.Background()); err != nil {
		log.Fatal(err)
	}
}

func approve(job *agwp.ClaimedJob, key *attest.SigningKey) (agwp.Outcome, error) {
	result := Approval{Policy: "v2"}
	passed, err := approvals.Passed("approved", result)
	if err != nil {
		return nil, err
	}
	statement, err := attest.Statement(job, agwp.JobOutcomePassed, agwp.Object{"output": result})
	if err != nil {
		return nil, err
	}
	envelope, err := attest.Sign(statement, key)
	if err != nil {
		return nil, err
	}
	return passed.WithAttestation(attest.EnvelopeMediaType, envelope), nil
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
