package agwptest

import (
	"context"
	"slices"
	"time"

	agwp "agwp.dev/go"
	"agwp.dev/go/internal/testhook"
)

// Sleep is a sleep that a run has skipped.
type Sleep struct {
	// Name is the name of the step.
	Name string
	// Duration is the duration of [agwp.ClaimedJob.Sleep], rounded up to milliseconds, or else zero.
	Duration time.Duration
	// Until is the time of [agwp.ClaimedJob.SleepUntil] in UTC, or else zero.
	Until time.Time
}

// Sleeps returns the skipped sleeps in order. A sleep that several runs pass is listed once.
func (s *Steps) Sleeps() []Sleep {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return slices.Clone(s.sleeps)
}

func (s stepStore) WaitInStep(_ context.Context, _ string, request agwp.WaitInStepRequest) (*agwp.SaveStepResponse, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	saved := s.saved[request.Name]
	if saved == nil {
		step, err := s.endWait(request)
		if err != nil {
			return nil, err
		}
		saved = s.add(&savedStep{step: step})
	}
	if saved.step.WakeAt == nil || (saved.step.Signal != nil) != (request.Signal != nil) {
		return nil, nameInUse(request.Name)
	}
	return throughJSON[*agwp.SaveStepResponse](agwp.SaveStepResponse{Step: saved.step})
}

// endWait returns the step of a new wait that has already ended.
func (s stepStore) endWait(request agwp.WaitInStepRequest) (step agwp.Step, err error) {
	step = agwp.Step{Name: request.Name, WakeAt: agwp.Ptr(time.Now())}
	switch value, supplied := s.Signals[request.Name]; {
	case request.Until != nil:
		s.sleeps = append(s.sleeps, Sleep{Name: request.Name, Until: *request.Until})
	case request.Signal == nil:
		s.sleeps = append(s.sleeps, Sleep{Name: request.Name, Duration: time.Duration(*request.DurationMilliseconds) * time.Millisecond})
	case supplied:
		step.Signal = agwp.Ptr("received")
		step.Value, err = testhook.EncodeSignal.(func(string, any) (agwp.Object, error))(request.Name, value)
	default:
		step.Signal = agwp.Ptr("timed_out")
	}
	return step, err
}
