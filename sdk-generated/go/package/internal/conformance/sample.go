package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"time"

	agwp "agwp.dev/go"
)

// sample is the payload of the job type Sample of compat-tests/drivers.md.
type sample struct {
	Field    string         `json:"field"`
	Amount   json.Number    `json:"amount,omitempty"`
	Ratio    *float64       `json:"ratio"`
	ID       int64          `json:"id,omitempty"`
	Text     string         `json:"text,omitempty"`
	Time     time.Time      `json:"time,omitzero"`
	Bytes    []byte         `json:"bytes"`
	Untyped  map[string]any `json:"untyped"`
	Union    any            `json:"union"`
	Excluded string         `json:"-"`
}

type unsubscribe struct {
	Topic string `json:"topic"`
}

func newSample(field, value string) (s sample, err error) {
	s.Field = field
	var integer int64
	switch field {
	case "amount":
		s.Amount = json.Number(value)
	case "ratio":
		s.Ratio = new(float64)
		*s.Ratio, err = strconv.ParseFloat(value, 64)
	case "id":
		s.ID, err = strconv.ParseInt(value, 10, 64)
	case "text":
		s.Text = value
	case "time":
		integer, err = strconv.ParseInt(value, 10, 64)
		s.Time = time.UnixMilli(integer)
	case "bytes":
		s.Bytes = []byte(value)
	case "untyped":
		integer, err = strconv.ParseInt(value, 10, 64)
		s.Untyped = map[string]any{"n": integer}
	case "union":
		s.Union = unsubscribe{value}
	default:
		s.Excluded = value
	}
	return s, err
}

func enqueueSample(c command) (event, error) {
	client, err := agwp.NewClient(c.Server)
	if err != nil {
		return nil, err
	}
	var value string
	if err := json.Unmarshal(c.Value, &value); err != nil {
		return nil, err
	}
	payload, err := newSample(c.Field, value)
	if err != nil {
		return nil, err
	}
	request, err := agwp.JobType[sample]{Queue: c.Queue, Lenient: !c.Strict}.Request(payload)
	if err != nil {
		return event{"rejected": err.Error()}, nil
	}
	job, err := client.EnqueueJob(context.Background(), request)
	if err != nil {
		return nil, err
	}
	return event{"job_id": job.JobId}, nil
}

func describeSample(_ context.Context, _ *agwp.ClaimedJob, s sample) (string, error) {
	if s.Ratio != nil {
		return fmt.Sprint(*s.Ratio), nil
	}
	fields := map[string]any{
		"amount": s.Amount, "id": s.ID, "text": s.Text, "time": s.Time.UnixMilli(), "bytes": string(s.Bytes), "untyped": s.Untyped["n"],
	}
	return fmt.Sprint(fields[s.Field]), nil
}
