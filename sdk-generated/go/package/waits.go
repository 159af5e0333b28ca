package agwp

import (
	"context"
	"fmt"
	"time"
)

// Sleep returns nil when the duration has passed since the job first made this call. The duration is rounded up to milliseconds and is at
// most 3,650 days; a negative one is 0.
//
// Until then, it waits for the running steps, releases the claim without using an attempt and returns [ErrWaiting]. The worker then reports
// nothing, whatever the handler returns, and the listener receives Released. When the sleep ends, the handler runs again from its start.
//
// If an earlier attempt used the name for another kind of step, Sleep returns an [InvalidStepError]. Names, retries and other errors are as
// for [RunStep].
func (j *ClaimedJob) Sleep(ctx context.Context, name string, duration time.Duration) error {
	_, err := j.claim.waitInStep(ctx, WaitInStepRequest{Name: name, DurationMilliseconds: millisecondsOf(duration)})
	return err
}

// SleepUntil is [ClaimedJob.Sleep] with a wake time, by the server's clock. Only the first call for a name sets the time.
func (j *ClaimedJob) SleepUntil(ctx context.Context, name string, until time.Time) error {
	_, err := j.claim.waitInStep(ctx, WaitInStepRequest{Name: name, Until: Ptr(until.UTC())})
	return err
}

// WaitForSignal is the function [WaitForSignal] for a signal whose value is not needed, such as an approval.
func (j *ClaimedJob) WaitForSignal(ctx context.Context, name string, timeout time.Duration) error {
	_, err := j.claim.receiveSignal(ctx, name, timeout)
	return err
}

// WaitForSignal returns the value of the job's signal with this name, which may have arrived before the call. Until the signal arrives or
// the timeout expires, it releases the claim and returns [ErrWaiting], as [ClaimedJob.Sleep] does. Every later attempt gets the same value, or
// the same [SignalTimeoutError].
//
// The value is decoded like a result; see [JobTypeWithResult.ResultOf]. A value that does not decode as T is an [InvalidSignalError].
func WaitForSignal[T any](ctx context.Context, job *ClaimedJob, name string, timeout time.Duration) (none T, err error) {
	stored, err := job.claim.receiveSignal(ctx, name, timeout)
	if err != nil {
		return none, err
	}
	value, err := decodeSignal[T](stored)
	if err != nil {
		return none, &InvalidSignalError{Name: name, Err: err}
	}
	return value, nil
}

// SignalTimeoutError means that a signal did not arrive in time. The handler may continue. If it returns the error, the job becomes dead
// with the reason signal_timeout, because a retry would get the same error.
type SignalTimeoutError struct {
	// Name is the name of the signal.
	Name string
}

// Error names the signal.
func (e *SignalTimeoutError) Error() string {
	return fmt.Sprintf("agwp: the wait for signal %q timed out", e.Name)
}

func (*SignalTimeoutError) reason() string {
	return "signal_timeout"
}

// InvalidSignalError means that a signal's value does not decode. The handler may continue. If it returns the error, the job becomes dead
// with the reason invalid_signal.
type InvalidSignalError struct {
	// Name is the name of the signal.
	Name string
	// Err has the path of the problem, and never the value.
	Err error
}

// Error names the signal and the problem.
func (e *InvalidSignalError) Error() string {
	return fmt.Sprintf("agwp: cannot decode the value of signal %q: %v", e.Name, e.Err)
}

// Unwrap returns Err.
func (e *InvalidSignalError) Unwrap() error {
	return e.Err
}

func (*InvalidSignalError) reason() string {
	return "invalid_signal"
}

func (c *claim) receiveSignal(ctx context.Context, name string, timeout time.Duration) (Object, error) {
	step, err := c.waitInStep(ctx, WaitInStepRequest{Name: name, DurationMilliseconds: millisecondsOf(timeout), Signal: Ptr(true)})
	if err != nil {
		return nil, err
	}
	switch state := orEmpty(step.Signal); state {
	case "received":
		return step.Value, nil
	case "timed_out":
		return nil, &SignalTimeoutError{name}
	default:
		return nil, fmt.Errorf("agwp: the wait for signal %q ended in the unknown state %q; upgrade the SDK", name, state)
	}
}

// waitInStep returns the step once its wait has ended.
func (c *claim) waitInStep(ctx context.Context, request WaitInStepRequest) (*Step, error) {
	request.Worker, request.FencingToken = c.label, c.fencingToken()
	defer c.steps.suspendEnclosing(ctx)()
	return useStepName(c, request.Name, func() (*Step, error) {
		saved, err := c.writeStep(ctx, ErrWaiting, func() (*SaveStepResponse, error) { return c.steps.store.WaitInStep(ctx, c.job.JobId, request) })
		switch {
		case isRejectedContent(err):
			return nil, invalidStep("cannot wait in step %q: %v", request.Name, err)
		case err != nil:
			return nil, err
		case saved.Waiting:
			return nil, ErrWaiting
		}
		return &saved.Step, nil
	})
}

func millisecondsOf(duration time.Duration) *uint64 {
	const unit = uint64(time.Millisecond)
	return Ptr((uint64(max(duration, 0)) + unit - 1) / unit)
}
