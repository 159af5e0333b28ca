package main

import (
	"context"
	"fmt"
	"testing"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

// resumeTotal runs an order until it waits, and again with finished children.
func resumeTotal(t *testing.T, quantities map[string]int) agwp.Outcome {
	router, steps := agwp.NewRouter(), &agwptest.Steps{}
	agwp.HandleResult(router, totals, total)
	job := agwptest.NewJob(t, totals.JobType, Order{quantities})
	steps.Run(context.Background(), router.Handler(), job)
	steps.Child = func(request agwp.EnqueueJobRequest) agwp.Outcome {
		if price, known := map[any]int{"tea": 1, "jam": 10, "rye": 100, "oil": 1000}[request.Payload["item"]]; known {
			return agwp.Passed("").WithResult(agwp.Object{"value": price})
		}
		return agwp.Failed("unknown item")
	}
	return steps.Run(context.Background(), router.Handler(), job).Outcome
}

func TestTotalIsCorrectForAnyMapOrder(t *testing.T) {
	for range 20 {
		outcome := resumeTotal(t, map[string]int{"tea": 1, "jam": 2, "rye": 3, "oil": 4})
		if got := fmt.Sprint(agwp.ResultOf(outcome)["value"]); got != "4321" {
			t.Fatalf("got %v with the total %s", outcome, got)
		}
	}
}

func TestTotalFailsIfAChildFails(t *testing.T) {
	if outcome := resumeTotal(t, map[string]int{"tea": 1, "gin": 2}); outcome.Word() != "failed" {
		t.Fatalf("got %v", outcome)
	}
}
