package agwp

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"
)

const stepRetryPauseMax = time.Second

// ErrWaitingForChildren means that [ClaimedJob.Children] has released the claim until the children finish. Return it from the handler. It is
// not a failure, and is also the cause ([context.Cause]) of the handler's cancelled context.
var ErrWaitingForChildren = errors.New("agwp: the job waits for its children")

// stepStore is the part of [Client] that agwptest replaces.
type stepStore interface {
	FindStep(ctx context.Context, jobID string, request FindStepRequest) (*FindStepResponse, error)
	SaveStep(ctx context.Context, jobID string, request SaveStepRequest) (*SaveStepResponse, error)
}

// steps is the state of one attempt's steps.
type steps struct {
	store stepStore
	// turn allows one request at a time, so that no request mistakes the release by another for a lost claim.
	turn      chan struct{}
	usedNames sync.Map
}

func newSteps(store stepStore) *steps {
	return &steps{store: store, turn: make(chan struct{}, 1)}
}

type stepValue[T any] struct {
	Value T `json:"value"`
}

// RunStep returns the value that an earlier attempt of the job saved under this name. If there is none, it calls the function and saves the
// result. Either way, it decodes the stored value, so every attempt gets the same one. After a crash, the function can run again.
//
// The name has 1 to 128 characters of A-Z a-z 0-9 . _ : / @ -, and can be used once in an attempt, unless the call fails. The value is at
// most 64 KiB as JSON, and must decode to an equal value, like the payload of a strict [JobType].
//
// An error of the function is returned unchanged, and nothing is saved. Transient errors are retried until ctx is done or the claim is lost
// ([ErrClaimLost]).
func RunStep[T any](ctx context.Context, job *ClaimedJob, name string, function func(context.Context) (T, error)) (T, error) {
	c := job.claim
	return useStepName(c, name, func() (none T, err error) {
		found, err := c.findStep(ctx, name, nil)
		if err != nil {
			return none, err
		}
		if found.Step != nil {
			return decodeStep[T](*found.Step)
		}
		value, err := function(ctx)
		if err != nil {
			return none, err
		}
		encoded, err := encodeStep(name, value)
		if err != nil {
			return none, err
		}
		saved, err := c.saveStep(ctx, SaveStepRequest{Name: name, Value: encoded})
		if err != nil {
			return none, err
		}
		return decodeStep[T](saved.Step)
	})
}

// Children enqueues 0 to 1000 jobs once for this name, and returns them in request order when all have finished, with any outcome.
//
// While a child is unfinished, it releases the claim without using an attempt and returns [ErrWaitingForChildren]. The worker then reports
// nothing, whatever the handler returns, and the listener receives Released. When the children have finished, the handler runs again from
// its start.
//
// A child cannot have a RequestId, UniqueKey or SequenceKey. Names, retries and other errors are as for [RunStep].
func (j *ClaimedJob) Children(ctx context.Context, name string, jobs []EnqueueJobRequest) ([]Job, error) {
	c := j.claim
	return useStepName(c, name, func() ([]Job, error) {
		// The server rejects the log once the claim is released.
		c.log.flush(ctx)
		saved, err := c.saveStep(ctx, SaveStepRequest{Name: name, Jobs: jobs, Wait: Ptr(true)})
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
				return children, nil
			}
		}
	})
}

// useStepName reserves the name for the rest of the attempt, unless work fails or panics.
func useStepName[T any](c *claim, name string, work func() (T, error)) (result T, err error) {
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
	return result, err
}

func encodeStep[T any](name string, value T) (Object, error) {
	sent := stepValue[T]{value}
	encoded, err := fieldsOf(sent)
	if err != nil {
		return nil, fmt.Errorf("agwp: cannot encode the value of step %q: %w", name, err)
	}
	if found := (roundTrip[stepValue[T]]{field: "step"}).difference(sent, encoded, true); found != "" {
		return nil, fmt.Errorf("agwp: the value of step %q would not arrive as sent: %s", name, found)
	}
	return encoded, nil
}

func decodeStep[T any](step Step) (none T, err error) {
	if step.Wait {
		return none, fmt.Errorf("agwp: step %q has no value, because an earlier attempt used the name for children", step.Name)
	}
	var stored stepValue[T]
	if err := decodeExactly(step.Value, &stored, true); err != nil {
		return none, fmt.Errorf("agwp: cannot decode the stored value of step %q: %w", step.Name, err)
	}
	return stored.Value, nil
}

func (c *claim) findStep(ctx context.Context, name string, pageToken *string) (found *FindStepResponse, err error) {
	request := FindStepRequest{Worker: c.label, FencingToken: c.fencingToken(), Name: name, PageToken: pageToken}
	err = c.sendStepRequest(ctx, false, func() (err error) {
		found, err = c.steps.store.FindStep(ctx, c.job.JobId, request)
		return err
	})
	return found, err
}

func (c *claim) saveStep(ctx context.Context, request SaveStepRequest) (saved *SaveStepResponse, err error) {
	request.Worker, request.FencingToken = c.label, c.fencingToken()
	err = c.sendStepRequest(ctx, request.Wait != nil, func() (err error) {
		saved, err = c.steps.store.SaveStep(ctx, c.job.JobId, request)
		var applied *IgnoredFieldsError
		if errors.As(err, &applied) {
			saved, _ = applied.Result.(*SaveStepResponse)
		}
		if saved != nil && saved.Waiting {
			c.stop("it waits for its children", ErrWaitingForChildren)
		}
		return err
	})
	return saved, err
}

// sendStepRequest retries transient errors while the claim is held.
func (c *claim) sendStepRequest(ctx context.Context, mayRelease bool, send func() error) error {
	select {
	case c.steps.turn <- struct{}{}:
		defer func() { <-c.steps.turn }()
	case <-ctx.Done():
		return context.Cause(ctx)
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
