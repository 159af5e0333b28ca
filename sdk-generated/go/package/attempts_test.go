package agwp_test

import (
	"context"
	"fmt"
	"math"
	"os/exec"
	"testing"
	"time"

	agwp "agwp.dev/go"
)

func Test_the_log_receives_the_output_of_a_command(t *testing.T) {
	t.Parallel()
	client, queue := aClient(t, server(t)), aQueue()
	job := aJob(t, client, queue)

	worker := aWorker(t, server(t), queue, func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
		command := exec.CommandContext(ctx, "sh", "-c", `printf 'out\377'; sleep 1; printf err >&2`)
		command.Stdout, command.Stderr = job.Log(), job.Log()
		return agwp.Passed(""), command.Run()
	})

	worker.await(t, "reported passed", job.JobId)
	equal(t, "log", string(must(client.GetJobLog(context.Background(), job.JobId))(t).Data), "out\xfferr")
}

func Test_a_timeout_cancels_the_context_as_a_lost_claim_does(t *testing.T) {
	t.Parallel()
	client, queue, causes := aClient(t, server(t)), aQueue(), make(chan error, 1)
	request := agwp.EnqueueJobRequest{Queue: queue, TimeoutSeconds: agwp.Ptr(int32(1)), MaxAttempts: agwp.Ptr(uint64(1))}
	job := must(client.EnqueueJob(context.Background(), request))(t)

	worker := aWorker(t, server(t), queue, untilStopped(causes), agwp.WithLeaseSeconds(600))

	equal(t, "cause", receive(t, "the cancellation", causes), agwp.ErrClaimLost)
	worker.await(t, "lost", job.JobId)
}

func Test_a_postponement_is_rounded_up_and_limited(t *testing.T) {
	got := fmt.Sprint(agwp.Postpone(time.Millisecond), agwp.Postpone(-time.Hour), agwp.Postpone(math.MaxInt64))
	equal(t, "outcomes", got, "Postpone(1s) Postpone(0s) Postpone(2592000s)")
}
