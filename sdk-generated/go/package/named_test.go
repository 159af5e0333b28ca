package agwp_test

import (
	"bytes"
	"context"
	"fmt"
	"log"
	"net/http"
	"strings"
	"testing"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

var (
	sendInvoice = agwp.JobType[invoice]{Queue: "invoices", Name: "invoice.send"}
	voidInvoice = agwp.JobType[invoice]{Queue: "invoices", Name: "invoice.void"}
)

func returns[R any](result R) func(context.Context, *agwp.ClaimedJob, invoice) (R, error) {
	return func(context.Context, *agwp.ClaimedJob, invoice) (R, error) { return result, nil }
}

func captureWarnings(t *testing.T) *bytes.Buffer {
	var warnings bytes.Buffer
	previous := log.Writer()
	t.Cleanup(func() { log.SetOutput(previous) })
	log.SetOutput(&warnings)
	return &warnings
}

func panicOf(function func()) (thrown any) {
	defer func() { thrown = recover() }()
	function()
	return nil
}

func TestRouterSelectsTheHandlerByQueueAndType(t *testing.T) {
	jobTypes := []agwp.JobType[invoice]{invoices, sendInvoice, voidInvoice, {Queue: "other", Name: sendInvoice.Name}}
	router := agwp.NewRouter()
	for _, jobType := range jobTypes {
		agwp.Handle(router, jobType, returns(agwp.Passed(jobType.Queue+jobType.Name)))
	}

	for _, jobType := range jobTypes {
		attempt := agwptest.Run(context.Background(), router.Handler(), agwptest.NewJob(t, jobType, invoice{}))
		equal(t, "handler", attempt.Outcome.Text(), jobType.Queue+jobType.Name)
	}
	wantError(t, agwptest.Run(context.Background(), router.Handler(), agwp.Job{Queue: "other"}).Err, `queue "other" has no handler`)

	denying := aStub(t, answers(http.StatusForbidden, `{"code": "permission_denied", "detail": "denied"}`))
	wantError(t, must(router.NewWorker(aClient(t, denying.address), "w"))(t).Run(context.Background()), "denied")
	equal(t, "claimed queues", fmt.Sprint(denying.all()[0].field("queues")), "[invoices other]")
}

func TestAnUnknownTypeIsPostponedWithOneWarning(t *testing.T) {
	warnings, router := captureWarnings(t), agwp.NewRouter()
	agwp.Handle(router, invoices, returns(0))
	handler := router.Handler()

	for attempts, seconds := range map[uint64]int{1: 1, 7: 7, 301: 300} {
		attempt := agwptest.Run(context.Background(), handler, agwp.Job{Queue: "invoices", Type: agwp.Ptr("power"), Attempts: attempts})

		equal(t, "outcome", fmt.Sprint(attempt.Outcome), fmt.Sprintf("Postpone(%ds)", seconds))
		equal(t, "log", attempt.Log, fmt.Sprintf("This worker has no handler for the type power, so it postponed the job by %d s.\n", seconds))
	}
	equal(t, "warnings", strings.Count(warnings.String(), "no handler for its type queue=invoices type=power"), 1)
}

func TestInvalidAndDuplicateTypeNamesAreRejected(t *testing.T) {
	router := agwp.NewRouter()
	for _, name := range []string{"a b", "a\n", strings.Repeat("a", 257)} {
		invalid := agwp.JobType[invoice]{Queue: "invoices", Name: name}
		want := fmt.Sprintf("agwp: the name of a job type must be 1..256 characters of A-Z a-z 0-9 . _ : -, got %q", name)
		wantError(t, errorOf(invalid.Request(invoice{})), want)
		equal(t, "panic", panicOf(func() { agwp.Handle(router, invalid, returns(0)) }), any(want))
	}
	must(agwp.JobType[invoice]{Name: strings.Repeat("a", 256)}.Request(invoice{}))(t)

	withType := agwp.EnqueueJobRequest{Type: agwp.Ptr("other")}
	wantError(t, errorOf(sendInvoice.Request(invoice{}, withType)), "must not set Type")
	wantError(t, errorOf(agwp.JobType[invoice]{Defaults: withType}.Request(invoice{})), "must not set Type")

	agwp.Handle(router, sendInvoice, returns(0))
	equal(t, "panic", panicOf(func() { agwp.HandleResult(router, agwp.Returning[int](sendInvoice), returns(0)) }),
		any(`agwp: queue "invoices" already has a handler for the type invoice.send`))
}

func TestChildrenInAUnitTestHaveTheirTypeAndResult(t *testing.T) {
	child := agwp.Returning[int](sendInvoice)
	steps := agwptest.Steps{Child: func(agwp.EnqueueJobRequest) agwp.Outcome { return must(child.Passed("", 3))(t) }}
	parent, _ := steps.Claim(agwp.Job{})

	children := must(parent.Children(context.Background(), "send", []agwp.EnqueueJobRequest{must(child.Request(invoice{}))(t)}))(t)

	equal(t, "result", must(child.ResultOf(&children[0]))(t), 3)
}
