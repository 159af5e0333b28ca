package main

import (
	"context"
	"errors"
	"time"

	agwp "agwp.dev/go"
)

// signalCommand holds the fields that only the commands for sleeps, signals and schedules use.
type signalCommand struct {
	Milliseconds int64  `json:"milliseconds"`
	UntilMs      *int64 `json:"until_ms"`
	Uncaught     bool   `json:"uncaught"`
	UniqueKey    string `json:"unique_key"`
	Quotient     int    `json:"quotient"`
	Remainder    int    `json:"remainder"`
	Schedule     string `json:"schedule"`
	Cron         string `json:"cron"`
}

// wait sleeps or waits for a signal. It returns the error that ends the handler, or nil if the handler continues.
func (d *driver) wait(ctx context.Context, job *agwp.ClaimedJob, c command) (err error) {
	ended, duration := event{"event": "slept"}, time.Duration(c.Milliseconds)*time.Millisecond
	switch {
	case c.Do == "wait_for_signal":
		ended["event"] = "signalled"
		ended["value"], err = agwp.WaitForSignal[division](ctx, job, c.Name, duration)
	case c.UntilMs != nil:
		err = job.SleepUntil(ctx, c.Name, time.UnixMilli(*c.UntilMs))
	default:
		err = job.Sleep(ctx, c.Name, duration)
	}
	timedOut := errors.As(err, new(*agwp.SignalTimeoutError))
	if errors.Is(err, agwp.ErrWaiting) || c.Uncaught && (timedOut || errors.As(err, new(*agwp.InvalidSignalError))) {
		return err
	}
	if timedOut {
		ended, err = event{"event": "signal_timeout"}, nil
	}
	d.tellStep(c, ended, err)
	return nil
}

func sendSignal(c command) (event, error) {
	client, err := agwp.NewClient(c.Server)
	if err != nil {
		return nil, err
	}
	var signal *agwp.Signal
	if value := (division{c.Quotient, c.Remainder}); c.JobID != "" {
		signal, err = agwp.SendSignal(context.Background(), client, c.JobID, c.Name, value)
	} else {
		signal, err = agwp.SendSignalByKey(context.Background(), client, c.Queue, c.UniqueKey, c.Name, value)
	}
	if err != nil {
		return nil, err
	}
	return event{"job_id": signal.JobId}, nil
}

func scheduleSum(c command) (event, error) {
	client, err := agwp.NewClient(c.Server)
	if err != nil {
		return nil, err
	}
	saved, err := sumType(c.Queue).Schedule(context.Background(), client, c.Schedule, sum{c.A, c.B}, agwp.UpdateScheduleRequest{Cron: &c.Cron})
	if err != nil {
		return nil, err
	}
	return event{"schedule": saved.Schedule}, nil
}
