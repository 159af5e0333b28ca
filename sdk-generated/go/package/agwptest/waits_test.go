package agwptest_test

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

type payment struct {
	Cents int `json:"cents"`
}

func TestSleepsAreSkippedAndRecordedOnce(t *testing.T) {
	steps, midnight := &agwptest.Steps{}, time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	for range 2 {
		job, _ := steps.Claim(agwp.Job{ScheduledFor: &midnight})
		ctx := context.Background()
		err := errors.Join(job.Sleep(ctx, "a", time.Millisecond+1), job.Sleep(ctx, "b", -time.Hour), job.SleepUntil(ctx, "c", *job.Job().ScheduledFor))
		if err != nil {
			t.Fatal(err)
		}
		assertError(t, job.Sleep(ctx, "a", 0), "already used")
	}

	want := []agwptest.Sleep{{Name: "a", Duration: 2 * time.Millisecond}, {Name: "b"}, {Name: "c", Until: midnight}}
	if !slices.Equal(steps.Sleeps(), want) {
		t.Errorf("got %+v", steps.Sleeps())
	}
}

func wantSignal[T any](t *testing.T, supplied any, want T) {
	t.Helper()
	job, _ := (&agwptest.Steps{Signals: map[string]any{"s": supplied}}).Claim(agwp.Job{})
	if got, err := agwp.WaitForSignal[T](context.Background(), job, "s", time.Hour); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %#v, %v, want %#v", got, err, want)
	}
}

func TestSuppliedSignalsDecodeLikeResults(t *testing.T) {
	wantSignal(t, payment{5}, payment{5})
	wantSignal(t, agwp.Object{"cents": 5, "added": true}, payment{5})
	wantSignal(t, agwp.Object{"value": 5}, 5)
	wantSignal(t, []string{"a"}, []string{"a"})
	wantSignal(t, nil, struct{}{})
	wantSignal(t, nil, (*payment)(nil))
}

func TestATimeoutIsFinalAndAnApprovalNeedsNoValue(t *testing.T) {
	steps := &agwptest.Steps{Signals: map[string]any{"approval": nil}}
	for range 2 {
		job, _ := steps.Claim(agwp.Job{})
		var timeout *agwp.SignalTimeoutError
		if err := job.WaitForSignal(context.Background(), "late", time.Hour); !errors.As(err, &timeout) || timeout.Name != "late" {
			t.Errorf("got %v", err)
		}
		assertError(t, job.WaitForSignal(context.Background(), "late", time.Hour), "already used")
		if err := job.WaitForSignal(context.Background(), "approval", time.Hour); err != nil {
			t.Error(err)
		}
		steps.Signals["late"] = nil
	}
}

func TestAReturnedSignalErrorMakesTheJobDead(t *testing.T) {
	handler := func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
		_, err := agwp.WaitForSignal[payment](ctx, job, "paid", time.Hour)
		return nil, fmt.Errorf("order: %w", err)
	}
	const undecodable = `order: agwp: cannot decode the value of signal "paid": signal.cents is `
	for _, test := range []struct {
		signals map[string]any
		want    agwp.Outcome
	}{
		{nil, agwp.Dead("signal_timeout", `order: agwp: the wait for signal "paid" timed out`)},
		{map[string]any{"paid": agwp.Object{"cents": "secret"}}, agwp.Dead("invalid_signal", undecodable+"not a valid int")},
		{map[string]any{"paid": nil}, agwp.Dead("invalid_signal", undecodable+"missing or null, but the type int is required")},
	} {
		if got := (&agwptest.Steps{Signals: test.signals}).Run(context.Background(), handler, agwp.Job{}).Outcome; !reflect.DeepEqual(got, test.want) {
			t.Errorf("got %v, want %v", got, test.want)
		}
	}
}

func TestANameCannotChangeItsKindOfStep(t *testing.T) {
	ctx := context.Background()
	kinds := map[string]func(*agwp.ClaimedJob) error{
		"value":    func(job *agwp.ClaimedJob) error { _, err := runStep(job, "a", (*int)(nil)); return err },
		"children": func(job *agwp.ClaimedJob) error { _, err := job.Children(ctx, "a", nil); return err },
		"sleep":    func(job *agwp.ClaimedJob) error { return job.Sleep(ctx, "a", 0) },
		"signal":   func(job *agwp.ClaimedJob) error { return job.WaitForSignal(ctx, "a", 0) },
	}
	for first, save := range kinds {
		for second, resume := range kinds {
			steps := &agwptest.Steps{Signals: map[string]any{"a": nil}}
			job, _ := steps.Claim(agwp.Job{})
			if err := save(job); err != nil {
				t.Fatal(err)
			}
			job, _ = steps.Claim(agwp.Job{})
			if err := resume(job); errors.As(err, new(*agwp.InvalidStepError)) != (first != second) {
				t.Errorf("%s after %s: got %v", second, first, err)
			}
		}
	}
}
