package agwp_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync"
	"testing"
	"time"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

func TestRecorderListsRequestsAndPayloadsInOrder(t *testing.T) {
	ctx, recorder, warnings := context.Background(), agwptest.NewRecorder(t, agwp.WithIdempotentEnqueue()), captureWarnings(t)
	derived := must(recorder.Client.With(agwp.WithConnectTimeout(time.Second)))(t)

	first := must(sendInvoice.Enqueue(ctx, recorder.Client, invoice{math.MaxInt64}, agwp.EnqueueJobRequest{DelaySeconds: agwp.Ptr[int32](5)}))(t)
	batch := must(derived.EnqueueJobs(ctx, []agwp.EnqueueJobRequest{
		must(invoices.Request(invoice{2}))(t), must(sendInvoice.Request(invoice{3}))(t), {Queue: "other", Type: &sendInvoice.Name},
	}))(t)
	recorder.Requests()[1].Payload["id"] = 9

	equal(t, "job", fmt.Sprint([]any{first.JobId, first.State, *first.Type, first.RunAt.Sub(first.CreatedAt)}), "[test-job-1 queued invoice.send 5s]")
	equal(t, "last of the batch", batch[2].JobId+" "+recorder.Requests()[3].Queue, "test-job-4 other")
	equal(t, "named", fmt.Sprint(agwptest.Payloads(t, recorder, sendInvoice)), "[{9223372036854775807} {3}]")
	equal(t, "unnamed", fmt.Sprint(agwptest.Payloads(t, recorder, invoices)), "[{2}]")
	equal(t, "request ID", recorder.Requests()[0].RequestId != nil, true)
	equal(t, "warnings", warnings.String(), "")
	recorder.Clear()
	equal(t, "cleared", len(recorder.Requests()), 0)
	equal(t, "next ID", aJob(t, recorder.Client, "q").JobId, "test-job-5")
}

func TestJobsInTheModeWaitDefaultTo14Attempts(t *testing.T) {
	key := agwp.Ptr("k")
	requests := []agwp.EnqueueJobRequest{
		{Queue: "q", SequenceKey: key},
		{Queue: "q", SequenceKey: key, SequenceMode: agwp.Ptr(agwp.SequenceModeWait)},
		{Queue: "q", SequenceKey: key, SequenceMode: agwp.Ptr(agwp.SequenceModeReplace)},
		{Queue: "q"},
	}
	var attempts []uint64
	for _, job := range must(agwptest.NewRecorder(t).Client.EnqueueJobs(context.Background(), requests))(t) {
		attempts = append(attempts, job.MaxAttempts)
	}
	claimed, _ := agwptest.Claim(agwp.Job{SequenceKey: key})

	equal(t, "recorded", fmt.Sprint(attempts), "[14 14 5 5]")
	equal(t, "claimed", claimed.Job().MaxAttempts, 14)
}

func TestRecorderRejectsInvalidRequestsAndOtherOperations(t *testing.T) {
	ctx, tries := context.Background(), 0
	recorder := agwptest.NewRecorder(t, agwp.WithTokenSource(func(context.Context) (string, error) {
		tries++
		return "token", nil
	}))
	cancelled, cancel := context.WithCancel(ctx)
	cancel()

	wantError(t, errorOf(recorder.Client.AwaitJob(ctx, "j", deadline)), "a recorder supports only EnqueueJob and EnqueueJobs, not GET /v1/jobs/j")
	equal(t, "tries", tries, 1)
	wantError(t, errorOf(invoices.Enqueue(ctx, recorder.Client, invoice{}, agwp.EnqueueJobRequest{UniqueKey: agwp.Ptr("\xff")})), "must be UTF-8")
	equal(t, "cancelled", errors.Is(errorOf(invoices.Enqueue(cancelled, recorder.Client, invoice{})), context.Canceled), true)
	equal(t, "recorded", len(recorder.Requests()), 0)
}

func TestGoroutinesCanShareARecorder(t *testing.T) {
	recorder := agwptest.NewRecorder(t)
	var producers sync.WaitGroup
	var ids sync.Map
	for range 20 {
		producers.Add(1)
		go func() {
			defer producers.Done()
			if job, err := invoices.Enqueue(context.Background(), recorder.Client, invoice{}); err != nil {
				t.Error(err)
			} else if _, duplicate := ids.LoadOrStore(job.JobId, true); duplicate {
				t.Errorf("two jobs have the ID %s", job.JobId)
			}
		}()
	}
	producers.Wait()

	equal(t, "recorded", len(recorder.Requests()), 20)
}
