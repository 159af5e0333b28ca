package agwp_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	agwp "agwp.dev/go"
)

// finish runs a job until it has finished. Its children use the same queue, and pass.
func finish(t *testing.T, handler agwp.Handler) *agwp.Job {
	t.Helper()
	client, queue := aClient(t, server(t)), aQueue()
	job := aJob(t, client, queue)
	aWorker(t, server(t), queue, func(ctx context.Context, claimed *agwp.ClaimedJob) (agwp.Outcome, error) {
		if claimed.ID() != job.JobId {
			return agwp.Passed(""), nil
		}
		return handler(ctx, claimed)
	})
	return must(client.AwaitJob(context.Background(), job.JobId, deadline))(t)
}

func wantDead(t *testing.T, job *agwp.Job, attempts uint64, reason, message string) {
	t.Helper()
	if job.State != agwp.JobStateDead || job.Attempts != attempts || job.LastError.Reason != reason {
		t.Fatalf("the job is %s after %d claims, with %+v", job.State, job.Attempts, job.LastError)
	}
	wantError(t, errors.New(*job.LastError.Message), message)
}

func childRequests(job *agwp.ClaimedJob, values ...any) (requests []agwp.EnqueueJobRequest) {
	for _, value := range values {
		requests = append(requests, agwp.EnqueueJobRequest{Queue: job.Job().Queue, Payload: agwp.Object{"n": value}})
	}
	return requests
}

func stepOf[T any](ctx context.Context, job *agwp.ClaimedJob, name string, value T) error {
	return errorOf(agwp.RunStep(ctx, job, name, func(context.Context) (T, error) { return value, nil }))
}

func TestChildrenAreReturnedInTheOrderOfTheCall(t *testing.T) {
	t.Parallel()
	job := finish(t, func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
		requests := append(childRequests(job, 10, true, 0.5, 10), agwp.EnqueueJobRequest{Queue: job.Job().Queue})
		requests[0].Priority = agwp.Ptr[int32](1)
		if job.Attempts() > 1 {
			requests = append(childRequests(job, 0, json.Number("5e-1"), json.Number("10.0"), 10), childRequests(job, true)...)
			requests[0].Payload = agwp.Object{}
		}
		children, err := job.Children(ctx, "parts", requests)
		var seen []string
		for _, child := range children {
			seen = append(seen, fmt.Sprint(child.Payload["n"], "/", child.Priority))
		}
		return agwp.Passed(strings.Join(seen, " ")), err
	})

	equal(t, "children", *job.Summary, "<nil>/0 0.5/0 10/1 10/0 true/0")
}

func TestOtherChildrenMakeTheJobDead(t *testing.T) {
	t.Parallel()
	job := finish(t, func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
		_, _ = job.Children(ctx, "parts", childRequests(job, 1, 9007199254740991+job.Attempts(), job.Attempts()))
		return agwp.Passed(""), nil
	})

	wantDead(t, job, 2, "children_mismatch",
		"the children of step parts differ from the stored ones: jobs[1] (queue "+job.Queue+", no type) is not stored (and 1 more); the stored child ")
}

func TestAnUnstorableStepMakesTheJobDeadEvenIfTheHandlerContinues(t *testing.T) {
	t.Parallel()
	for message, value := range map[string]any{"NaN": math.NaN(), "U+0000": "\x00", "the limit is 65536": strings.Repeat("x", 64<<10)} {
		job := finish(t, func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
			err := stepOf(ctx, job, "charge", value)
			equal(t, "type", errors.As(err, new(*agwp.InvalidStepError)), true)
			equal(t, "later step", stepOf(ctx, job, "later", 1), err)
			equal(t, "later children", errorOf(job.Children(ctx, "parts", nil)), err)
			return agwp.Passed(""), nil
		})
		wantDead(t, job, 1, "invalid_step", message)
	}
}

func TestAStepThatTheServerRejectsMakesTheJobDead(t *testing.T) {
	t.Parallel()
	job := finish(t, func(ctx context.Context, job *agwp.ClaimedJob) (_ agwp.Outcome, err error) {
		// A job can have 1 MiB of values.
		for i := 0; err == nil; i++ {
			err = stepOf(ctx, job, fmt.Sprint(i), strings.Repeat("x", 65_000))
		}
		return nil, err
	})

	wantDead(t, job, 1, "invalid_step", `the server rejected the value of step "16"`)
}

func TestAStoredStepThatDoesNotFitMakesTheJobDead(t *testing.T) {
	t.Parallel()
	for message, replay := range map[string]func(context.Context, *agwp.ClaimedJob) error{
		"value.quotient is missing or null": func(ctx context.Context, job *agwp.ClaimedJob) error { return stepOf(ctx, job, "a", division{}) },
		"used the name for a value":         func(ctx context.Context, job *agwp.ClaimedJob) error { return errorOf(job.Children(ctx, "a", nil)) },
	} {
		job := finish(t, func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
			if job.Attempts() == 1 {
				return agwp.Postpone(0), stepOf(ctx, job, "a", invoice{7})
			}
			return agwp.Passed(""), replay(ctx, job)
		})
		wantDead(t, job, 2, "invalid_step", message)
	}
}

func TestAnUnstorableOutcomeMakesTheJobDead(t *testing.T) {
	t.Parallel()
	values := map[string]any{"NaN": math.NaN(), "U+0000": "\x00", "panicked": panicking{}, "300008 bytes": strings.Repeat("x", 300_000)}
	for message, value := range values {
		job := finish(t, func(context.Context, *agwp.ClaimedJob) (agwp.Outcome, error) {
			return agwp.Passed("").WithResult(agwp.Object{"x": value}), nil
		})
		wantDead(t, job, 1, "invalid_result", message)
	}
	job := finish(t, func(context.Context, *agwp.ClaimedJob) (agwp.Outcome, error) {
		return agwp.Passed(strings.Repeat("x", 4097)), nil
	})
	wantDead(t, job, 1, "outcome_refused", "the outcome was refused: summary must be a string of at most 4096 characters")
}

func TestAConcurrentStepIsSavedBeforeTheAttemptEnds(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(context.Context, *agwp.ClaimedJob) (agwp.Outcome, error){
		"children": func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
			return nil, errorOf(job.Children(ctx, "parts", childRequests(job, 1)))
		},
		"retry": func(context.Context, *agwp.ClaimedJob) (agwp.Outcome, error) { return agwp.RetryAfter("r", "", 0), nil },
	} {
		var calls atomic.Int32
		job := finish(t, func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
			// Like an errgroup, the handler cancels the step's context when it returns.
			stepContext, cancel := context.WithCancel(ctx)
			defer cancel()
			started := make(chan struct{})
			charge := func(context.Context) (int32, error) {
				close(started)
				time.Sleep(300 * time.Millisecond)
				return calls.Add(1), nil
			}
			if job.Attempts() > 1 {
				return agwp.Passed(""), errorOf(agwp.RunStep(ctx, job, "charge", charge))
			}
			go agwp.RunStep(stepContext, job, "charge", charge)
			<-started
			return end(ctx, job)
		})
		equal(t, name, fmt.Sprint(job.State, " ", calls.Load()), "succeeded 1")
	}
}

func TestAStepCanCallChildren(t *testing.T) {
	t.Parallel()
	job := finish(t, func(outer context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
		return agwp.Passed(""), errorOf(agwp.RunStep(outer, job, "all", func(ctx context.Context) (int, error) {
			if _, err := job.Children(outer, "with-the-outer-context", childRequests(job, 1)); err != nil {
				return 0, err
			}
			ended := make(chan error)
			go func() { ended <- errorOf(job.Children(ctx, "in-a-goroutine", childRequests(job, 2))) }()
			return 0, <-ended
		}))
	})

	equal(t, "state", job.State, agwp.JobStateSucceeded)
}
