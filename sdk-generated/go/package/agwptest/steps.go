package agwptest

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"time"

	agwp "agwp.dev/go"
)

// Steps keeps the steps of one job in memory, so that a second run of a handler resumes the first. The zero value is ready to use.
type Steps struct {
	// Child supplies the outcome of each child, and is called once for each. Any outcome but Passed and Failed makes the child dead. While
	// Child is nil, children are unfinished, so [agwp.ClaimedJob.Children] returns [agwp.ErrWaitingForChildren].
	Child func(request agwp.EnqueueJobRequest) agwp.Outcome
	// Signals holds the value of each signal by name, as for [agwp.SendSignal]; nil is a signal without a value. A wait for any other name
	// times out immediately, and also in later runs.
	Signals map[string]any
	// Strict has no effect, because every run checks the server's limits.
	Strict bool

	mutex  sync.Mutex
	saved  map[string]*savedStep
	sleeps []Sleep
}

type savedStep struct {
	step     agwp.Step
	requests []agwp.EnqueueJobRequest
	finished []agwp.Job
}

// Run is [Run] with these steps.
func (s *Steps) Run(ctx context.Context, handler agwp.Handler, job agwp.Job) Attempt {
	return run(ctx, handler, job, s)
}

// Claim is [Claim] with these steps.
func (s *Steps) Claim(job agwp.Job) (claimed *agwp.ClaimedJob, log func() string) {
	return claim(job, s)
}

// stepStore serves the step requests of a claimed job in place of a client.
type stepStore struct{ *Steps }

func (s stepStore) FindStep(_ context.Context, _ string, request agwp.FindStepRequest) (*agwp.FindStepResponse, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	var found agwp.FindStepResponse
	if saved := s.saved[request.Name]; saved != nil {
		found = agwp.FindStepResponse{Step: &saved.step, Children: saved.finished}
	}
	return throughJSON[*agwp.FindStepResponse](found)
}

func (s stepStore) SaveStep(_ context.Context, jobID string, request agwp.SaveStepRequest) (*agwp.SaveStepResponse, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	request, err := throughJSON[agwp.SaveStepRequest](request)
	if err != nil {
		return nil, err
	}
	saved := s.findOrAdd(jobID, request)
	if saved.step.WakeAt != nil || saved.step.Wait != (request.Wait != nil) {
		return nil, nameInUse(request.Name)
	}
	for i := len(saved.finished); i < len(saved.requests) && s.Child != nil; i++ {
		child, err := finishedJob(saved.requests[i], s.Child(saved.requests[i]))
		if err != nil {
			return nil, err
		}
		child.JobId, child.ParentId = saved.step.Children[i], &jobID
		saved.finished = append(saved.finished, child)
	}
	return &agwp.SaveStepResponse{Step: saved.step, Waiting: len(saved.finished) < len(saved.requests)}, nil
}

func (s stepStore) findOrAdd(jobID string, request agwp.SaveStepRequest) *savedStep {
	if saved := s.saved[request.Name]; saved != nil {
		return saved
	}
	step := agwp.Step{Name: request.Name, Value: request.Value, Wait: request.Wait != nil}
	for i := range request.Jobs {
		step.Children = append(step.Children, fmt.Sprintf("%s-%d-%d", jobID, len(s.saved), i))
	}
	return s.add(&savedStep{step: step, requests: request.Jobs})
}

func (s stepStore) add(saved *savedStep) *savedStep {
	if s.saved == nil {
		s.saved = map[string]*savedStep{}
	}
	s.saved[saved.step.Name] = saved
	return saved
}

func nameInUse(name string) error {
	return &agwp.Error{
		Status:      http.StatusBadRequest,
		Code:        agwp.CodeInvalidArgument,
		Detail:      fmt.Sprintf("name %s is that of another kind of step of this job; use another name", name),
		FieldErrors: []agwp.FieldError{{Field: "name"}},
	}
}

func finishedJob(request agwp.EnqueueJobRequest, outcome agwp.Outcome) (agwp.Job, error) {
	job, err := throughJSON[agwp.Job](request)
	job.Attempts, job.FinishedAt = 1, agwp.Ptr(time.Now())
	var text *string
	if outcome.Text() != "" {
		text = agwp.Ptr(outcome.Text())
	}
	if _, completed := outcome.(agwp.Verdict); completed {
		job.State, job.Outcome, job.Summary, job.Result = agwp.JobStateSucceeded, agwp.Ptr(outcome.Word()), text, agwp.ResultOf(outcome)
	} else {
		job.State, job.LastError = agwp.JobStateDead, &agwp.JobError{Reason: agwp.ReasonOf(outcome), Message: text, At: *job.FinishedAt}
	}
	return job, err
}

// throughJSON returns a copy with the types that the network would deliver.
func throughJSON[T any](value any) (copied T, err error) {
	data, err := json.Marshal(value)
	if err == nil {
		err = json.Unmarshal(data, &copied)
	}
	return copied, err
}
