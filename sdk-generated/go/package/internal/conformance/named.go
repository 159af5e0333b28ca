package main

import (
	"context"
	"errors"

	agwp "agwp.dev/go"
)

type division struct {
	Quotient  int `json:"quotient"`
	Remainder int `json:"remainder"`
}

func productType(queue string) agwp.JobTypeWithResult[sum, int] {
	return agwp.Returning[int](agwp.JobType[sum]{Queue: queue, Name: "product"})
}

func quotientType(queue string) agwp.JobTypeWithResult[sum, division] {
	return agwp.Returning[division](agwp.JobType[sum]{Queue: queue, Name: "quotient"})
}

func handleNamed(router *agwp.Router, c command) {
	agwp.HandleResult(router, productType(c.SumQueue), func(_ context.Context, _ *agwp.ClaimedJob, payload sum) (int, error) {
		return payload.A * payload.B, nil
	})
	agwp.HandleResult(router, quotientType(c.SumQueue), func(_ context.Context, _ *agwp.ClaimedJob, payload sum) (division, error) {
		if payload.B == 0 {
			return division{}, &agwp.FailedError{Summary: "division by zero"}
		}
		return division{payload.A / payload.B, payload.A % payload.B}, nil
	})
	signed := agwp.Returning[division](agwp.JobType[script]{Queue: c.ScriptQueue, Name: "signed"})
	agwp.HandleOutcome(router, signed, func(_ context.Context, job *agwp.ClaimedJob, s script) (agwp.Outcome, error) {
		result := division{3, 1}
		passed, err := signed.Passed("", result)
		if err != nil {
			return nil, err
		}
		return attestJob(job, s.Key, passed, agwp.Object{"output": result})
	})
}

func enqueueNamed(c command) (event, error) {
	client, err := agwp.NewClient(c.Server)
	if err != nil {
		return nil, err
	}
	enqueue := quotientType(c.Queue).Enqueue
	if c.Type == "product" {
		enqueue = productType(c.Queue).Enqueue
	}
	job, err := enqueue(context.Background(), client, sum{c.A, c.B})
	if err != nil {
		return nil, err
	}
	return event{"job_id": job.JobId}, nil
}

func awaitResult(c command) (event, error) {
	client, err := agwp.NewClient(c.Server)
	if err != nil {
		return nil, err
	}
	var result any
	if c.Type == "product" {
		result, err = productType(c.Queue).AwaitResult(context.Background(), client, c.JobID, seconds(c.TimeoutSeconds))
	} else {
		result, err = quotientType(c.Queue).AwaitResult(context.Background(), client, c.JobID, seconds(c.TimeoutSeconds))
	}
	switch {
	case errors.As(err, new(*agwp.UnfinishedError)):
		return event{"error": "timeout", "message": err.Error()}, nil
	case errors.As(err, new(*agwp.NotPassedError)):
		return event{"error": "not_passed", "message": err.Error()}, nil
	case errors.As(err, new(*agwp.InvalidResultError)):
		return event{"error": "invalid_result", "message": err.Error()}, nil
	}
	return event{"result": result}, err
}
