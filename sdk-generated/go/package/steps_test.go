package agwp_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"testing"

	agwp "agwp.dev/go"
)

func Test_a_parent_resumes_with_exact_numbers_and_every_page_of_its_children(t *testing.T) {
	t.Parallel()
	// The results together exceed one page.
	const count, resultBytes = 40, 250_000
	type totals struct {
		ID      uint64
		Untyped any
	}
	sent := totals{math.MaxUint64, json.Number("0.12345678901234567890123")}
	client, parents, parts, p := aClient(t, server(t)), aQueue(), aQueue(), aProxy(t, sound)
	parent := aJob(t, client, parents)
	requests := make([]agwp.EnqueueJobRequest, count)
	for i := range requests {
		requests[i] = agwp.EnqueueJobRequest{Queue: parts, Payload: agwp.Object{"part": i}}
	}
	values, collected, causes := make(chan totals, 2), make(chan []agwp.Job, 1), make(chan error, 1)
	worker := aWorker(t, p.address, parents, func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
		value, err := agwp.RunStep(ctx, job, "totals", func(context.Context) (totals, error) { return sent, nil })
		if err != nil {
			return nil, err
		}
		values <- value
		children, err := job.Children(ctx, "parts", requests)
		if err != nil {
			causes <- context.Cause(ctx)
			return nil, err
		}
		collected <- children
		return agwp.Passed(""), nil
	})

	equal(t, "cause", receive(t, "wait", causes), agwp.ErrWaitingForChildren)
	worker.await(t, "released", parent.JobId)
	aWorker(t, server(t), parts, func(context.Context, *agwp.ClaimedJob) (agwp.Outcome, error) {
		return agwp.Passed("").WithResult(agwp.Object{"text": strings.Repeat("x", resultBytes)}), nil
	})

	// The race detector makes these megabytes of JSON slow.
	equal(t, "parent", must(client.AwaitJob(context.Background(), parent.JobId, 6*deadline))(t).State, agwp.JobStateSucceeded)
	children := receive(t, "children", collected)
	equal(t, "children", len(children), count)
	for i, child := range children {
		equal(t, "child", fmt.Sprint(child.Payload["part"], " ", child.State), fmt.Sprint(i, " succeeded"))
	}
	equal(t, "first value", <-values, sent)
	equal(t, "resumed value", <-values, sent)
	equal(t, "several pages", p.of("find")[len(p.of("find"))-1].field("page_token") != nil, true)
	worker.await(t, "reported passed", parent.JobId)
}

func Test_a_step_outlasts_the_retries_of_the_client(t *testing.T) {
	t.Parallel()
	client, queue := aClient(t, server(t)), aQueue()
	p := aProxy(t, func(got call, nth int) fault {
		if got.operation() == "steps" && nth <= 2 {
			return loseAnswer
		}
		return pass
	})
	job := aJob(t, client, queue)
	handler := func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
		summary, err := agwp.RunStep(ctx, job, "summary", func(context.Context) (string, error) { return "saved", nil })
		return agwp.Passed(summary), err
	}
	worker := must(agwp.NewWorker(aClient(t, p.address, agwp.WithTriesMax(1)), "w1", []string{queue}, handler))(t)
	go worker.Run(context.Background())
	defer worker.Close()

	job = must(client.AwaitJob(context.Background(), job.JobId, deadline))(t)

	equal(t, "attempts", job.Attempts, 1)
	equal(t, "state", job.State, agwp.JobStateSucceeded)
	equal(t, "saves", len(p.of("steps")), 3)
}
