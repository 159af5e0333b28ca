package agwptest_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

func runStep[T any](job *agwp.ClaimedJob, name string, value T) (T, error) {
	return agwp.RunStep(context.Background(), job, name, func(context.Context) (T, error) { return value, nil })
}

func assertError(t *testing.T, err error, part string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), part) {
		t.Errorf("got %v, want an error with %q", err, part)
	}
}

func Test_a_second_run_resumes_steps_and_collects_supplied_children(t *testing.T) {
	calls := 0
	var children []agwp.Job
	var seenByMiddleware error
	jobType := agwp.JobType[struct{}]{Queue: "parents"}
	router := agwp.NewRouter(func(next agwp.Handler) agwp.Handler {
		return func(ctx context.Context, job *agwp.ClaimedJob) (outcome agwp.Outcome, err error) {
			outcome, seenByMiddleware = next(ctx, job)
			return outcome, seenByMiddleware
		}
	})
	agwp.Handle(router, jobType, func(ctx context.Context, job *agwp.ClaimedJob, _ struct{}) (int, error) {
		fmt.Fprint(job.Log(), "started")
		count, err := agwp.RunStep(ctx, job, "count", func(context.Context) (int, error) { calls++; return calls, nil })
		if err == nil {
			children, err = job.Children(ctx, "parts", []agwp.EnqueueJobRequest{{Queue: "good"}, {Queue: "bad"}})
		}
		return count, err
	})
	job, steps := agwptest.NewJob(t, jobType, struct{}{}), &agwptest.Steps{}

	first := steps.Run(context.Background(), router.Handler(), job)
	if first.Outcome != agwp.Postpone(0) || first.Log != "started" || seenByMiddleware != nil {
		t.Fatalf("got %+v, and the middleware saw %v", first, seenByMiddleware)
	}
	steps.Child = func(request agwp.EnqueueJobRequest) agwp.Outcome {
		if request.Queue == "bad" {
			return agwp.Dead("broken", "")
		}
		return agwp.Passed("").WithResult(agwp.Object{"rows": 3})
	}
	second := steps.Run(context.Background(), router.Handler(), job)

	if agwp.ResultOf(second.Outcome)["value"] != json.Number("1") || calls != 1 || len(children) != 2 {
		t.Fatalf("got %+v after %d calls, with the children %+v", second, calls, children)
	}
	if good := children[0]; *good.Outcome != "passed" || good.Result["rows"] != json.Number("3") || *good.ParentId != "test-job" {
		t.Errorf("got %+v", good)
	}
	if bad := children[1]; bad.State != agwp.JobStateDead || bad.LastError.Reason != "broken" {
		t.Errorf("got %+v", bad)
	}
}

func Test_a_step_rejects_values_that_would_change_or_that_the_server_would_reject(t *testing.T) {
	for part, value := range map[string]any{
		"unsupported value: NaN":            math.NaN(),
		"string instead of time.Time":       time.Unix(0, 0),
		"and the limit is 65536":            strings.Repeat("x", 64<<10),
		"contains U+0000":                   "\x00",
		"would arrive with another value":   "\xff",
		`cannot encode the value of step "`: func() {},
	} {
		job, _ := agwptest.Claim(agwp.Job{})
		_, err := runStep(job, "value", value)
		assertError(t, err, part)
	}
	job, _ := agwptest.Claim(agwp.Job{})
	_, err := runStep(job, "value", struct{ hidden int }{1})
	assertError(t, err, "hidden would arrive with another value")
}

func Test_a_step_name_is_used_once_unless_its_function_failed(t *testing.T) {
	job, _ := agwptest.Claim(agwp.Job{})
	failure := errors.New("disk full")

	if _, err := agwp.RunStep(context.Background(), job, "a", func(context.Context) (int, error) { return 1, failure }); err != failure {
		t.Errorf("got %v", err)
	}
	if value, err := runStep(job, "a", 2); value != 2 || err != nil {
		t.Errorf("got %v, %v", value, err)
	}
	_, err := runStep(job, "a", 3)
	assertError(t, err, "already used")
	_, err = runStep(job, "a b", 3)
	assertError(t, err, "a step name must be")
}

func Test_a_stored_step_of_another_type_or_kind_is_an_error(t *testing.T) {
	steps := &agwptest.Steps{}
	first, _ := steps.Claim(agwp.Job{})
	_, valueErr := runStep(first, "value", "text")
	_, childrenErr := first.Children(context.Background(), "parts", nil)
	if err := errors.Join(valueErr, childrenErr); err != nil {
		t.Fatal(err)
	}
	resumed := func() *agwp.ClaimedJob {
		job, _ := steps.Claim(agwp.Job{Attempts: 2})
		return job
	}

	_, err := runStep(resumed(), "value", 1)
	assertError(t, err, "cannot decode the stored value")
	_, err = resumed().Children(context.Background(), "value", nil)
	assertError(t, err, "used the name for a value")
	_, err = runStep(resumed(), "parts", 1)
	assertError(t, err, "used the name for children")
}
