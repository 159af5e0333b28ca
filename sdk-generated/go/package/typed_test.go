package agwp_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"strings"
	"testing"
	"time"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

type invoice struct {
	ID int64 `json:"id"`
}

var invoices = agwp.JobType[invoice]{Queue: "invoices"}

func wantError(t *testing.T, err error, part string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), part) {
		t.Errorf("got %v, want an error with %q", err, part)
	}
}

func TestTypedRequestsMergeDefaultsAndOverridesInABatch(t *testing.T) {
	jobType := agwp.JobType[invoice]{Queue: aQueue(), Defaults: agwp.EnqueueJobRequest{Priority: agwp.Ptr[int32](7), Labels: []string{"a"}}}
	overridden := must(jobType.Request(invoice{1}, agwp.EnqueueJobRequest{Priority: agwp.Ptr[int32](0), Labels: []string{}}))(t)
	byDefault := must(jobType.Request(invoice{math.MaxInt64}))(t)

	jobs := must(aClient(t, server(t)).EnqueueJobs(context.Background(), []agwp.EnqueueJobRequest{overridden, byDefault}))(t)

	equal(t, "overridden", fmt.Sprint(jobs[0].Priority, jobs[0].Labels, jobs[0].Payload), "0 [] map[id:1]")
	equal(t, "default", fmt.Sprint(jobs[1].Priority, jobs[1].Labels, jobs[1].Payload), "7 [a] map[id:9223372036854775807]")
}

func TestInvalidTypedRequestsAreRejected(t *testing.T) {
	wantError(t, errorOf(agwp.JobType[int]{}.Request(1)), "JSON object")
	wantError(t, errorOf(agwp.JobType[*invoice]{}.Request(nil)), "JSON object")
	wantError(t, errorOf(agwp.JobType[func()]{}.Request(nil)), "cannot encode")
	wantError(t, errorOf(invoices.Request(invoice{}, agwp.EnqueueJobRequest{Queue: "other"})), "Queue or Payload")
}

func TestTypedHandlerReturnValuesBecomeOutcomes(t *testing.T) {
	failure := &agwp.FailedError{Summary: "unpaid", Result: agwp.Object{"due": 5}}
	for _, test := range []struct {
		value any
		err   error
		want  string
	}{
		{invoice{math.MaxInt64}, nil, `Passed("") map[id:9223372036854775807]`},
		{false, nil, `Passed("") map[value:false]`},
		{(*invoice)(nil), nil, `Passed("") map[]`},
		{agwp.Postpone(time.Second), nil, `Postpone(1s) map[]`},
		{nil, fmt.Errorf("checking: %w", failure), `Failed("unpaid") map[due:5]`},
		{1, errors.New("disk full"), `Retry("handler_failed", "disk full") map[]`},
		{math.NaN(), nil, `Dead("invalid_result", "agwp: cannot encode the handler's result: json: unsupported value: NaN") map[]`},
	} {
		var router agwp.Router
		agwp.Handle(&router, invoices, func(context.Context, *agwp.ClaimedJob, invoice) (any, error) { return test.value, test.err })

		attempt := agwptest.Run(context.Background(), router.Handler(), agwptest.NewJob(t, invoices, invoice{}))

		equal(t, "outcome", fmt.Sprint(attempt.Outcome, " ", agwp.ResultOf(attempt.Outcome)), test.want)
		equal(t, "error", attempt.Err != nil, agwp.ReasonOf(attempt.Outcome) != "")
	}
}

func TestMiddlewareSeesDecodingAndCanFailAJob(t *testing.T) {
	logOutcome := func(next agwp.Handler) agwp.Handler {
		return func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
			outcome, err := next(ctx, job)
			fmt.Fprint(job.Log(), outcome)
			return outcome, err
		}
	}
	rejectRetries := func(next agwp.Handler) agwp.Handler {
		return func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
			if job.Attempts() > 1 {
				return nil, &agwp.FailedError{Summary: "too late"}
			}
			return next(ctx, job)
		}
	}
	router := agwp.NewRouter(logOutcome, rejectRetries)
	agwp.Handle(router, invoices, agwp.NoResult(func(_ context.Context, job *agwp.ClaimedJob, payload invoice) error {
		if payload.ID < 0 {
			panic("negative")
		}
		return job.Progress(50, "halfway")
	}))
	run := func(job agwp.Job) agwptest.Attempt { return agwptest.Run(context.Background(), router.Handler(), job) }

	equal(t, "no result", run(agwptest.NewJob(t, invoices, invoice{})).Log, `Passed("")`)
	equal(t, "failed by middleware", run(agwp.Job{Queue: "invoices", Attempts: 2}).Log, `Failed("too late")`)
	equal(t, "invalid", strings.HasPrefix(run(agwp.Job{Queue: "invoices", Payload: agwp.Object{"id": "x"}}).Log, `Dead("invalid_payload"`), true)
	equal(t, "panic", run(agwptest.NewJob(t, invoices, invoice{-1})).Outcome.Text(), "panic: negative")
	wantError(t, run(agwp.Job{Queue: "other"}).Err, `queue "other" has no handler`)
}

func TestRegisteringAQueueTwicePanics(t *testing.T) {
	router, handler := agwp.NewRouter(), func(context.Context, *agwp.ClaimedJob, invoice) (int, error) { return 0, nil }
	agwp.Handle(router, invoices, handler)
	defer func() { equal(t, "panic", recover(), any(`agwp: queue "invoices" already has a handler`)) }()
	agwp.Handle(router, invoices, handler)
}

func TestRunUntilSignalReturnsAFatalError(t *testing.T) {
	denying := aStub(t, answers(http.StatusForbidden, `{"code": "permission_denied", "detail": "no"}`))
	router := agwp.NewRouter()
	agwp.Handle(router, invoices, func(context.Context, *agwp.ClaimedJob, invoice) (int, error) { return 0, nil })

	err := must(router.NewWorker(aClient(t, denying.address), "w"))(t).RunUntilSignal(context.Background())

	var denied *agwp.AccessRefusedError
	equal(t, "denied", errors.As(err, &denied), true)
}

func TestAwaitJobPausesIfTheServerRespondsEarly(t *testing.T) {
	t.Parallel()
	early := aStub(t, answers(http.StatusOK, `{"job_id": "j", "state": "queued"}`))

	job := must(aClient(t, early.address).AwaitJob(context.Background(), "j", time.Second))(t)

	equal(t, "unfinished", job.FinishedAt, nil)
	equal(t, "at most two polls", len(early.all()) <= 2, true)
}

func TestAwaitJobLimitsItsPollsAndEndsWithTheContext(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	early := aStub(t, func(writer http.ResponseWriter, got call) {
		cancel()
		answers(http.StatusOK, `{"job_id": "j", "state": "queued"}`)(writer, got)
	})

	_, err := aClient(t, early.address).AwaitJob(ctx, "j", math.MaxInt64)

	equal(t, "cancelled", errors.Is(err, context.Canceled), true)
	equal(t, "query", early.all()[0].query, "wait_seconds=20")
}
