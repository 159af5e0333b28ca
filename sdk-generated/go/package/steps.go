package agwp

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"time"

	"agwp.dev/go/internal/limits"
)

const stepRetryPauseMax = time.Second

// ErrWaiting means that the claim has been released because the job sleeps, or waits for a signal. Return it from the handler. It is not a
// failure, and is also the cause ([context.Cause]) of the handler's cancelled context.
var ErrWaiting = errors.New("agwp: the job waits")

// ErrWaitingForChildren means that [ClaimedJob.Children] has released the claim until the children finish. It wraps [ErrWaiting], and is
// handled in the same way.
var ErrWaitingForChildren = fmt.Errorf("%w for its children", ErrWaiting)

// stepStore is the part of [Client] that agwptest replaces.
type stepStore interface {
	FindStep(ctx context.Context, jobID string, request FindStepRequest) (*FindStepResponse, error)
	SaveStep(ctx context.Context, jobID string, request SaveStepRequest) (*SaveStepResponse, error)
	WaitInStep(ctx context.Context, jobID string, request WaitInStepRequest) (*SaveStepResponse, error)
}

// InvalidStepError means that a retry cannot complete a step. The job becomes dead whatever the handler returns, and later steps,
// children and waits in the attempt return the same error.
type InvalidStepError struct {
	// Reason is the reason of the job's last error. It is children_mismatch if the requested children differ from the stored ones, and
	// invalid_step if a value cannot be stored, or the stored step does not fit the call.
	Reason string

	message string
}

// Error describes the problem without the value.
func (e *InvalidStepError) Error() string {
	return e.message
}

func invalidStep(format string, arguments ...any) error {
	return &InvalidStepError{Reason: "invalid_step", message: "agwp: " + fmt.Sprintf(format, arguments...)}
}

type stepValue[T any] struct {
	Value T `json:"value"`
}

// RunStep returns the value that an earlier attempt of the job saved under this name. If there is none, it calls the function and saves the
// result. Either way, it decodes the stored value, so every attempt gets the same one. After a crash, the function can run again.
//
// The name has 1 to 128 characters of A-Z a-z 0-9 . _ : / @ -, and can be used once in an attempt, unless the call fails. The value is at
// most 64 KiB as JSON, and must decode to an equal value, like a payload. Otherwise, or if the stored value does not decode as T, RunStep
// returns an [InvalidStepError].
//
// An error of the function is returned unchanged, and nothing is saved. Transient errors are retried until ctx is done or the claim is lost
// ([ErrClaimLost]). Once the function has succeeded, its value is saved even if ctx is done. Steps can run concurrently, and the worker waits
// for them before it reports the outcome.
func RunStep[T any](ctx context.Context, job *ClaimedJob, name string, function func(context.Context) (T, error)) (T, error) {
	c := job.claim
	c.steps.running.add(1)
	defer c.steps.running.add(-1)
	return useStepName(c, name, func() (none T, err error) {
		found, err := c.findStep(ctx, name, nil)
		if err != nil {
			return none, err
		}
		if found.Step != nil {
			return decodeStep[T](*found.Step)
		}
		var value T
		c.steps.call(ctx, func(ctx context.Context) { value, err = function(ctx) })
		if err != nil {
			return none, err
		}
		encoded, err := encodeStep(name, value)
		if err != nil {
			return none, err
		}
		saved, err := c.saveStep(c.steps.held, SaveStepRequest{Name: name, Value: encoded})
		if isRejectedContent(err) {
			return none, invalidStep("the server rejected the value of step %q: %s", name, withoutValue(err))
		}
		if err != nil {
			return none, err
		}
		return decodeStep[T](saved.Step)
	})
}

// Children enqueues 0 to 1000 jobs once for this name, and returns them in the order of jobs when all have finished, with any outcome.
//
// While a child is unfinished, it waits for the running steps, releases the claim without using an attempt and returns
// [ErrWaitingForChildren]. The worker then reports nothing, whatever the handler returns, and the listener receives Released. When the children
// have finished, the handler runs again from its start. It may then list the jobs in another order. If their queues, types, names or payloads
// differ from the stored ones, Children returns an [InvalidStepError].
//
// A child cannot have a RequestId, UniqueKey or SequenceKey. Names, retries and other errors are as for [RunStep].
func (j *ClaimedJob) Children(ctx context.Context, name string, jobs []EnqueueJobRequest) ([]Job, error) {
	c := j.claim
	defer c.steps.suspendEnclosing(ctx)()
	return useStepName(c, name, func() ([]Job, error) {
		saved, err := c.saveStep(ctx, SaveStepRequest{Name: name, Jobs: jobs, Wait: Ptr(true)})
		if isRejectedContent(err) {
			if found, err := c.findStep(ctx, name, nil); err == nil && found.Step != nil && stepKind(*found.Step) != kindChildren {
				return nil, invalidStep("step %q has no children, because an earlier attempt used the name for %s", name, stepKind(*found.Step))
			}
		}
		if err != nil {
			return nil, err
		}
		if saved.Waiting {
			return nil, ErrWaitingForChildren
		}
		children := make([]Job, 0, len(saved.Step.Children))
		for pageToken := (*string)(nil); ; {
			page, err := c.findStep(ctx, name, pageToken)
			if err != nil {
				return nil, err
			}
			children = append(children, page.Children...)
			if pageToken = page.NextPageToken; orEmpty(pageToken) == "" {
				return matchChildren(name, jobs, children)
			}
		}
	})
}

const (
	kindValue    = "a value"
	kindChildren = "children"
)

func stepKind(step Step) string {
	switch {
	case step.Signal != nil:
		return "a signal"
	case step.WakeAt != nil:
		return "a sleep"
	case step.Wait:
		return kindChildren
	}
	return kindValue
}

func isRejectedContent(err error) bool {
	var rejection *Error
	return errors.As(err, &rejection) && (rejection.Status == http.StatusBadRequest || rejection.Status == http.StatusRequestEntityTooLarge)
}

// useStepName reserves the name for the rest of the attempt, unless work fails or panics. It records a fatal error.
func useStepName[T any](c *claim, name string, work func() (T, error)) (result T, err error) {
	if fatal := c.steps.fatal.Load(); fatal != nil {
		return result, fatal
	}
	if !labelPattern.MatchString(name) {
		return result, fmt.Errorf("agwp: a step name must be 1..128 characters of A-Z a-z 0-9 . _ : / @ -, got %q", name)
	}
	if _, used := c.steps.usedNames.LoadOrStore(name, true); used {
		return result, fmt.Errorf("agwp: the step name %q was already used in this attempt; in a loop, add the index to the name", name)
	}
	succeeded := false
	defer func() {
		if !succeeded {
			c.steps.usedNames.Delete(name)
		}
	}()
	result, err = work()
	succeeded = err == nil
	if fatal, isFatal := err.(*InvalidStepError); isFatal {
		c.steps.fatal.CompareAndSwap(nil, fatal)
	}
	return result, err
}

func encodeStep[T any](name string, value T) (Object, error) {
	sent := stepValue[T]{value}
	encoded, err := encodeObject(sent)
	if err != nil {
		return nil, invalidStep("cannot encode the value of step %q: %v", name, err)
	}
	if found := (roundTrip[stepValue[T]]{field: "step"}).difference(sent, encoded); found != "" {
		return nil, invalidStep("the value of step %q would not arrive as sent: %s", name, found)
	}
	if err := limits.Check(fmt.Sprintf("value of step %q", name), encoded, limits.StepBytes); err != nil {
		return nil, invalidStep("%v", err)
	}
	return encoded, nil
}

func decodeStep[T any](step Step) (none T, err error) {
	if kind := stepKind(step); kind != kindValue {
		return none, invalidStep("step %q has no value, because an earlier attempt used the name for %s", step.Name, kind)
	}
	stored, err := decodeAs[T](step.Value["value"], "value")
	if err != nil {
		return none, invalidStep("cannot decode the stored value of step %q: %v", step.Name, err)
	}
	return stored, nil
}

func (c *claim) findStep(ctx context.Context, name string, pageToken *string) (found *FindStepResponse, err error) {
	request := FindStepRequest{Worker: c.label, FencingToken: c.fencingToken(), Name: name, PageToken: pageToken}
	err = c.sendStepRequest(ctx, false, func() (err error) {
		found, err = c.steps.store.FindStep(ctx, c.job.JobId, request)
		return err
	})
	return found, err
}

func (c *claim) saveStep(ctx context.Context, request SaveStepRequest) (*SaveStepResponse, error) {
	request.Worker, request.FencingToken = c.label, c.fencingToken()
	var waiting error
	if request.Wait != nil {
		waiting = ErrWaitingForChildren
	}
	return c.writeStep(ctx, waiting, func() (*SaveStepResponse, error) { return c.steps.store.SaveStep(ctx, c.job.JobId, request) })
}

// writeStep stops the handler with the cause waiting if the server releases the claim. That cause is nil for a step that cannot wait.
func (c *claim) writeStep(ctx context.Context, waiting error, send func() (*SaveStepResponse, error)) (saved *SaveStepResponse, err error) {
	err = c.sendStepRequest(ctx, waiting != nil, func() (err error) {
		saved, err = send()
		var applied *IgnoredFieldsError
		if errors.As(err, &applied) {
			saved, _ = applied.Result.(*SaveStepResponse)
		}
		if saved != nil && saved.Waiting {
			c.stop("it waits in a step", waiting)
		}
		return err
	})
	return saved, err
}

// sendStepRequest retries transient errors while the claim is held.
func (c *claim) sendStepRequest(ctx context.Context, mayRelease bool, send func() error) error {
	if err := c.steps.takeTurn(ctx, mayRelease); err != nil {
		return err
	}
	defer c.steps.endTurn()
	if mayRelease {
		if fatal := c.steps.fatal.Load(); fatal != nil {
			return fatal
		}
		// The server rejects the log once the claim is released.
		c.log.flush(ctx)
	}
	c.mayBeReleased.Store(mayRelease)
	defer c.mayBeReleased.Store(false)
	for {
		if err := c.errUnlessHeld(); err != nil {
			return err
		}
		var lost *LostClaimError
		switch err := send(); {
		case errors.As(err, &lost):
			c.rejected(lost)
		case !mayPass(err) && !isPageOfProxy(err):
			return err
		case !sleep(ctx, retryAfter(err)+rand.N(stepRetryPauseMax)):
			return context.Cause(ctx)
		}
	}
}
