package agwp_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	agwp "agwp.dev/go"
)

const claimedJobJSON = `{"job_id":"j1","queue":"q","state":"claimed","attempts":1}`

func ignoring(fields, body string) responder {
	return func(writer http.ResponseWriter, got call) {
		writer.Header().Set("Agwp-Ignored-Fields", fields)
		answers(200, body)(writer, got)
	}
}

func Test_a_request_declares_the_contract_version(t *testing.T) {
	s := aStub(t, answers(200, claimedJobJSON))

	theJob(t, aClient(t, s.address), "j1")

	declared := s.all()[0].header.Get("Agwp-Contract")
	equal(t, "agwp.proto has the version "+declared, strings.Contains(string(must(os.ReadFile("agwp.proto"))(t)), "release "+declared+". "), true)
}

func Test_ignored_fields_cause_an_error_with_the_result_and_no_retry(t *testing.T) {
	s := aStub(t, ignoring("priority, request_id", claimedJobJSON))
	client := aClient(t, s.address, agwp.WithoutIdempotentEnqueue())

	_, err := client.EnqueueJob(context.Background(), agwp.EnqueueJobRequest{Queue: "q", RequestId: agwp.Ptr("mine")})

	var ignored *agwp.IgnoredFieldsError
	if !errors.As(err, &ignored) {
		t.Fatalf("got %v", err)
	}
	equal(t, "fields", strings.Join(ignored.Fields, "|"), "priority|request_id")
	equal(t, "result", ignored.Result.(*agwp.Job).JobId, "j1")
	equal(t, "reason", errors.Is(err, &agwp.Error{Reason: "ignored_fields"}), true)
	equal(t, "message", err.Error(),
		"enqueueJob was applied, but the server ignored fields that it does not know: priority, request_id. Upgrade the server.")
	equal(t, "requests", paths(s), "/v1/jobs")
}

func Test_an_ignored_request_id_that_the_client_generated_causes_no_error(t *testing.T) {
	s := aStub(t, ignoring("jobs[0].request_id", `{"jobs":[`+claimedJobJSON+`]}`))

	_, err := aClient(t, s.address).EnqueueJobs(context.Background(), []agwp.EnqueueJobRequest{{Queue: "q"}})

	equal(t, "error", err, nil)
}

func Test_a_worker_counts_its_own_requests_as_applied_and_children_returns_the_error(t *testing.T) {
	for _, each := range []struct {
		waiting     bool
		event       string
		completions int
	}{{false, "reported passed", 1}, {true, "released", 0}} {
		t.Run(each.event, func(t *testing.T) {
			var claimed atomic.Bool
			s := aStub(t, func(writer http.ResponseWriter, got call) {
				body := claimedJobJSON
				switch {
				case got.operation() == "steps":
					body = fmt.Sprintf(`{"step":{"name":"s"},"waiting":%t}`, each.waiting)
				case got.operation() == "claim" && claimed.Swap(true):
					body = `{"jobs":[]}`
				case got.operation() == "claim":
					body = `{"jobs":[` + claimedJobJSON + `]}`
				}
				ignoring("shelf", body)(writer, got)
			})
			failures := make(chan error, 1)
			worker := aWorker(t, s.address, "q", func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
				_, err := job.Children(ctx, "s", []agwp.EnqueueJobRequest{{Queue: "q"}})
				failures <- err
				return agwp.Passed(""), nil
			})

			worker.await(t, each.event, "j1")
			worker.Close()

			var ignored *agwp.IgnoredFieldsError
			equal(t, "error of Children", errors.As(receive(t, "error", failures), &ignored), true)
			equal(t, "steps", len(s.of("steps")), 1)
			equal(t, "completions", len(s.of("complete")), each.completions)
		})
	}
}

func Test_a_file_lease_counts_requests_with_ignored_fields_as_applied(t *testing.T) {
	s := aStub(t, ignoring("shelf", `{"lease_id":"l1","fencing_token":1}`))
	options := agwp.FileLeaseOptions{Repo: "r", Holder: "h", Paths: []string{"a"}}

	lease := must(aClient(t, s.address).AcquireFileLease(context.Background(), options))(t)

	equal(t, "close", lease.Close(), nil)
	equal(t, "requests", paths(s), "/v1/leases /v1/leases/l1/release")
}
