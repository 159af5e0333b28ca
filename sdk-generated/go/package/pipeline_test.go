package agwp_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	agwp "agwp.dev/go"
)

func enqueueInOrder(t *testing.T, client *agwp.Client, queue string, count int) []agwp.Job {
	t.Helper()
	requests := make([]agwp.EnqueueJobRequest, count)
	for i := range requests {
		requests[i] = agwp.EnqueueJobRequest{Queue: queue, Priority: agwp.Ptr(int32(-i))}
	}
	return must(client.EnqueueJobs(context.Background(), requests))(t)
}

func Test_pipeline_options_accept_only_0_to_1000(t *testing.T) {
	client := aClient(t, aStub(t, breakOff).address)
	options := map[string]func(int) agwp.WorkerOption{"prefetch": agwp.WithPrefetch, "max_pending_reports": agwp.WithMaxPendingReports}
	for name, option := range options {
		for _, value := range []int{0, 1000} {
			must(with(client, option(value))())(t)
		}
		for _, value := range []int{-1, 1001} {
			_, err := with(client, option(value))()
			equal(t, "error", fmt.Sprint(err), fmt.Sprintf("agwp: %s must be 0..1000, got %d", name, value))
		}
	}
}

func Test_pipeline_runs_each_job_once_within_the_concurrency(t *testing.T) {
	for _, sizes := range [][2]int{{0, 0}, {20, 0}, {0, 20}, {200, 400}} {
		t.Run(fmt.Sprint(sizes), func(t *testing.T) {
			p, client, queue := aProxy(t, sound), aClient(t, server(t)), aQueue()
			jobs := enqueueInOrder(t, client, queue, 60)
			var active, started atomic.Int64
			w := aWorker(t, p.address, queue, func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
				defer active.Add(-1)
				if now := active.Add(1); now > 3 {
					t.Errorf("%d handlers ran concurrently", now)
				}
				started.Add(1)
				_, err := client.GetJob(ctx, job.ID())
				return agwp.Passed(""), err
			}, agwp.WithConcurrency(3), agwp.WithPrefetch(sizes[0]), agwp.WithMaxPendingReports(sizes[1]))

			for _, job := range jobs {
				w.await(t, "reported passed", job.JobId)
			}
			equal(t, "handlers started", started.Load(), 60)
			first := p.of("claim")[0]
			ahead, _ := first.field("max_jobs_ahead").(float64)
			equal(t, "max_jobs of the first claim", first.field("max_jobs"), any(3.0))
			equal(t, "max_jobs_ahead of the first claim", int(ahead), sizes[0])
		})
	}
}

func Test_pipeline_claims_ahead_and_batches_reports_by_default(t *testing.T) {
	p, client, queue := aProxy(t, sound), aClient(t, server(t)), aQueue()
	jobs := enqueueInOrder(t, client, queue, 200)
	w := aWorker(t, p.address, queue, passes)

	for _, job := range jobs {
		w.await(t, "reported passed", job.JobId)
	}
	equal(t, "claimed ahead", slices.ContainsFunc(p.of("claim"), func(c call) bool { return c.field("max_jobs_ahead") != nil }), true)
	equal(t, "omitted jobs", slices.ContainsFunc(p.of("complete"), func(c call) bool { return c.field("omit_jobs") == true }), true)
	reports := 0
	for _, completion := range p.of("complete") {
		reports += strings.Count(completion.body, `"outcome"`)
	}
	equal(t, "reports sent", reports, len(jobs))
}

func Test_pipeline_releases_jobs_that_wait_behind_a_slow_handler(t *testing.T) {
	p, client, queue := aProxy(t, sound), aClient(t, server(t)), aQueue()
	enqueueInOrder(t, client, queue, 100)
	var finish sync.Once
	released := make(chan struct{})
	var runs atomic.Int64
	aWorker(t, p.address, queue, func(ctx context.Context, _ *agwp.ClaimedJob) (agwp.Outcome, error) {
		if runs.Add(1) == 30 {
			<-ctx.Done()
		}
		return agwp.Passed(""), nil
	}, agwp.WithListener(agwp.Listener{Released: func(agwp.Job) { finish.Do(func() { close(released) }) }}))

	receive(t, "a release", released)
	await(t, "only the running job is held", func() bool { return must(client.GetQueue(context.Background(), queue))(t).Depth.Claimed == 1 })
}

func Test_pipeline_keeps_the_slot_for_the_report_of_a_last_attempt(t *testing.T) {
	p, client, queue := aProxy(t, sound), aClient(t, server(t)), aQueue()
	job := must(client.EnqueueJob(context.Background(), agwp.EnqueueJobRequest{Queue: queue, MaxAttempts: agwp.Ptr[uint64](1)}))(t)
	w := aWorker(t, p.address, queue, passes, agwp.WithMaxPendingReports(10))

	w.await(t, "reported passed", job.JobId)
	equal(t, "claim_next", p.of("complete")[0].field("claim_next") != nil, true)
}

func Test_pipeline_releases_prefetched_jobs_after_a_fatal_error(t *testing.T) {
	handlerStarted := make(chan struct{})
	p := aProxy(t, func(got call, nth int) fault {
		if got.operation() == "claim" && nth > 1 {
			<-handlerStarted
			return unfenced
		}
		return pass
	})
	client, queue := aClient(t, server(t)), aQueue()
	jobs := enqueueInOrder(t, client, queue, 30)
	finish := make(chan struct{}, 1)
	w := aWorker(t, p.address, queue, func(ctx context.Context, _ *agwp.ClaimedJob) (agwp.Outcome, error) {
		close(handlerStarted)
		select {
		case <-finish:
		case <-ctx.Done():
		}
		return agwp.Passed(""), nil
	}, agwp.WithPrefetch(40), agwp.WithRequireFencing(), agwp.WithWaitSeconds(0), agwp.WithGrace(2*deadline))

	for _, job := range jobs[1:] {
		w.await(t, "released", job.JobId)
		equal(t, "state", theJob(t, client, job.JobId).State, agwp.JobStateQueued)
	}
	finish <- struct{}{}
	var unfencedServer *agwp.UnfencedServerError
	equal(t, "fatal error", errors.As(receive(t, "the end", w.ended), &unfencedServer), true)
	equal(t, "running job reported", w.heard("reported passed", jobs[0].JobId), true)
}

func Test_pipeline_stores_each_result_although_the_handler_reuses_its_map(t *testing.T) {
	client, queue := aClient(t, server(t)), aQueue()
	jobs := enqueueInOrder(t, client, queue, 20)
	nested, typed := []any{nil}, []string{""}
	result := agwp.Object{"nested": nested, "typed": typed}
	w := aWorker(t, aProxy(t, sound).address, queue, func(_ context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
		result["id"], nested[0], typed[0] = job.ID(), job.ID(), job.ID()
		return agwp.Passed("").WithResult(result), nil
	}, agwp.WithPrefetch(20), agwp.WithMaxPendingReports(20))

	for _, job := range jobs {
		w.await(t, "reported passed", job.JobId)
		equal(t, "result", fmt.Sprint(theJob(t, client, job.JobId).Result), fmt.Sprintf("map[id:%s nested:[%[1]s] typed:[%[1]s]]", job.JobId))
	}
}
