package main

import (
	"context"
	"encoding/json"
	"errors"
	"math"

	agwp "agwp.dev/go"
)

// stepCommand holds the fields that only the commands step and children use.
type stepCommand struct {
	Name    string                   `json:"name"`
	Jobs    []agwp.EnqueueJobRequest `json:"jobs"`
	Swallow bool                     `json:"swallow"`
	Typed   bool                     `json:"typed"`
	NaN     bool                     `json:"nan"`
}

func (d *driver) step(ctx context.Context, job *agwp.ClaimedJob, c command) {
	switch {
	case c.NaN:
		runStep(ctx, d, job, c, func() (float64, error) { return math.NaN(), nil })
	case c.Typed:
		runStep(ctx, d, job, c, func() (value division, err error) {
			err = json.Unmarshal(c.Value, &value)
			return value, err
		})
	default:
		runStep(ctx, d, job, c, func() (json.RawMessage, error) { return c.Value, nil })
	}
}

func runStep[T any](ctx context.Context, d *driver, job *agwp.ClaimedJob, c command, function func() (T, error)) {
	ran := false
	value, err := agwp.RunStep(ctx, job, c.Name, func(context.Context) (T, error) {
		ran = true
		return function()
	})
	d.tellStep(c, event{"event": "stepped", "ran": ran, "value": value}, err)
}

// startStep runs a step in another goroutine, and returns when its function has started or the step has ended.
func (d *driver) startStep(ctx context.Context, job *agwp.ClaimedJob, c command) {
	started := make(chan struct{}, 2)
	go func() {
		_, _ = agwp.RunStep(ctx, job, c.Name, func(ctx context.Context) (int, error) {
			d.tell(event{"event": "step_started", "job_id": c.JobID})
			started <- struct{}{}
			return 1, awaitFile(ctx, c.Until)
		})
		started <- struct{}{}
	}()
	<-started
}

// children returns the signal to wait, or nil if the handler continues.
func (d *driver) children(ctx context.Context, job *agwp.ClaimedJob, c command) error {
	jobs, err := job.Children(ctx, c.Name, c.Jobs)
	if errors.Is(err, agwp.ErrWaitingForChildren) {
		return err
	}
	children := []event{}
	for _, child := range jobs {
		children = append(children, event{"job_id": child.JobId, "state": child.State, "outcome": child.Outcome})
	}
	d.tellStep(c, event{"event": "collected", "children": children}, err)
	return nil
}

func (d *driver) tellStep(c command, e event, err error) {
	if err != nil {
		e = event{"event": "step_error", "message": err.Error()}
	}
	e["job_id"], e["name"] = c.JobID, c.Name
	d.tell(e)
}
