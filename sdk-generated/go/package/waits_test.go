package agwp_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	agwp "agwp.dev/go"
)

func TestAJobWaitsForASignalAndSleepsDespiteLostResponses(t *testing.T) {
	t.Parallel()
	ctx, client, queue := context.Background(), aClient(t, server(t)), aQueue()
	p := aProxy(t, func(got call, nth int) fault {
		if (got.operation() == "wait" || got.operation() == "signals") && nth == 1 {
			return loseAnswer
		}
		return pass
	})
	job := must(client.EnqueueJob(ctx, agwp.EnqueueJobRequest{Queue: queue, UniqueKey: agwp.Ptr("order"), MaxAttempts: agwp.Ptr[uint64](1)}))(t)
	causes := make(chan error, 4)
	worker := aWorker(t, p.address, queue, func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
		value, err := agwp.WaitForSignal[division](ctx, job, "paid", time.Hour)
		if err == nil {
			// The sleep must not wait for the step that contains it.
			_, err = agwp.RunStep(ctx, job, "outer", func(ctx context.Context) (int, error) { return 0, job.Sleep(ctx, "pause", 50*time.Millisecond) })
		}
		if err != nil {
			causes <- errors.Join(err, context.Cause(ctx))
			return agwp.Passed("swallowed"), nil
		}
		return agwp.Passed(fmt.Sprint(value)), nil
	})
	const waited = "agwp: the job waits\nagwp: the job waits"
	equal(t, "wait", receive(t, "wait", causes).Error(), waited)
	worker.await(t, "released", job.JobId)

	signal := must(agwp.SendSignalByKey(ctx, aClient(t, p.address), queue, "order", "paid", division{3, 1}))(t)

	equal(t, "job", signal.JobId, job.JobId)
	sent := p.of("signals")
	equal(t, "one request ID", len(sent) == 2 && sent[0].field("request_id") != nil && sent[0].body == sent[1].body, true)
	equal(t, "sleep", receive(t, "sleep", causes).Error(), waited)
	job = must(client.AwaitJob(ctx, job.JobId, deadline))(t)
	equal(t, "state", job.State, agwp.JobStateSucceeded)
	equal(t, "summary", *job.Summary, "{3 1}")
}

func TestAWaitUnderTheNameOfAValueMakesTheJobDead(t *testing.T) {
	t.Parallel()
	client, queue := aClient(t, server(t)), aQueue()
	job := aJob(t, client, queue)
	aWorker(t, server(t), queue, func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
		if job.Attempts() > 1 {
			return agwp.Passed(fmt.Sprint(job.Sleep(ctx, "a", 0))), nil
		}
		_, err := agwp.RunStep(ctx, job, "a", func(context.Context) (int, error) { return 1, nil })
		return agwp.Postpone(0), errors.Join(err, job.SleepUntil(ctx, "past", time.Unix(0, 0)))
	})

	job = must(client.AwaitJob(context.Background(), job.JobId, deadline))(t)

	equal(t, "state", job.State, agwp.JobStateDead)
	equal(t, "reason", job.LastError.Reason, "invalid_step")
}

func TestASignalIsSentOnlyIfItWouldArriveUnchanged(t *testing.T) {
	t.Parallel()
	ctx, client := context.Background(), aClient(t, server(t))
	id := aJob(t, client, aQueue()).JobId

	wantError(t, errorOf(agwp.SendSignal(ctx, client, id, "s", order{private: "a"})), "signal.private would arrive with another value")
	wantError(t, errorOf(agwp.SendSignal(ctx, client, id, "s", math.NaN())), `cannot send signal "s"`)
	wantError(t, errorOf(agwp.SendSignal(ctx, client, id, "s", strings.Repeat("x", 64<<10))), "the limit is 65536")
	wantError(t, errorOf(agwp.SendSignalByKey(ctx, client, "q", "\xff", "s", 1)), "unique_key must be UTF-8")
	must(agwp.SendSignal(ctx, client, id, "s", 14))(t)
	must(agwp.SendSignal(ctx, client, id, "object", agwp.Object{"cents": 5}))(t)
	must(agwp.SendSignal(ctx, client, id, "null", (*division)(nil)))(t)
}

func TestAScheduleHasTheDefaultsOfItsTypeThatItAccepts(t *testing.T) {
	t.Parallel()
	ctx, client, queue := context.Background(), aClient(t, server(t)), aQueue()
	jobType := agwp.JobType[division]{Queue: queue, Name: "divide", Defaults: agwp.EnqueueJobRequest{
		Priority: agwp.Ptr[int32](7), DelaySeconds: agwp.Ptr[int32](5), RequestId: agwp.Ptr("once"), Name: agwp.Ptr("first"),
	}}
	settings := agwp.UpdateScheduleRequest{Cron: agwp.Ptr("@yearly"), Job: &agwp.EnqueueJobRequest{MaxAttempts: agwp.Ptr[uint64](2)}}

	job := must(jobType.Schedule(ctx, client, queue, division{3, 1}, settings))(t).Job

	equal(t, "job", fmt.Sprintln(*job.Type, *job.Priority, *job.MaxAttempts, job.Payload), "divide 7 2 map[quotient:3 remainder:1]\n")
	equal(t, "defaults", *jobType.Defaults.DelaySeconds, 5)
}

func TestAwaitResultFollowsOnlyReplacements(t *testing.T) {
	t.Parallel()
	ctx, client := context.Background(), aClient(t, server(t))
	echo := agwp.Returning[int](agwp.JobType[valueField]{Queue: aQueue(), Name: "echo"})
	enqueue := func(name, key string, mode agwp.SequenceMode, value int) string {
		jobType := agwp.JobType[valueField]{Queue: echo.Queue, Name: name}
		return must(jobType.Enqueue(ctx, client, valueField{value}, agwp.EnqueueJobRequest{SequenceKey: &key, SequenceMode: &mode}))(t).JobId
	}
	const replace = agwp.SequenceModeReplace
	first, _, last := enqueue("echo", "a", replace, 1), enqueue("echo", "a", replace, 2), enqueue("echo", "a", replace, 3)
	cancelled, _ := enqueue("echo", "b", replace, 1), enqueue("echo", "b", agwp.SequenceModeCancel, 2)
	retyped, _ := enqueue("echo", "c", replace, 1), enqueue("other", "c", replace, 2)

	var unfinished *agwp.UnfinishedError
	equal(t, "timeout", errors.As(errorOf(echo.AwaitResult(ctx, client, first, 0)), &unfinished) && unfinished.Job.JobId == last, true)
	wantError(t, errorOf(echo.AwaitResult(ctx, client, cancelled, deadline)), "job "+cancelled+" was cancelled")
	wantError(t, errorOf(echo.AwaitResult(ctx, client, retyped, deadline)), "has the type other, not echo")
	equal(t, "AwaitJob", must(client.AwaitJob(ctx, first, deadline))(t).State, agwp.JobStateCancelled)

	router := agwp.NewRouter()
	agwp.HandleResult(router, echo, func(_ context.Context, _ *agwp.ClaimedJob, payload valueField) (int, error) {
		return payload.Value, nil
	})
	aWorker(t, server(t), echo.Queue, router.Handler())
	equal(t, "result", must(echo.AwaitResult(ctx, client, first, deadline))(t), 3)
}
