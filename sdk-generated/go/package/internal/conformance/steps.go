package main

import (
	"context"
	"encoding/json"
	"errors"

	agwp "agwp.dev/go"
)

// stepCommand holds the fields that only the commands step and children use.
type stepCommand struct {
	Name    string                   `json:"name"`
	Jobs    []agwp.EnqueueJobRequest `json:"jobs"`
	Swallow bool                     `json:"swallow"`
}

func (d *driver) step(ctx context.Context, job *agwp.ClaimedJob, c command) {
	ran := false
	value, err := agwp.RunStep(ctx, job, c.Name, func(context.Context) (json.RawMessage, error) {
		ran = true
		return c.Value, nil
	})
	d.tellStep(c, event{"event": "stepped", "ran": ran, "value": value}, err)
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
