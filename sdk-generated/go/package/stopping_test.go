package agwp_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	agwp "agwp.dev/go"
)

// untilClosed returns a handler that ignores its cancellation, and sends its job when it starts.
func untilClosed(started chan<- *agwp.ClaimedJob, end <-chan struct{}) agwp.Handler {
	return func(_ context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
		started <- job
		<-end
		return agwp.Passed("late"), nil
	}
}

func TestAClosingWorkerWaitsForAHandlerAndRenewsItsLease(t *testing.T) {
	client, queue, logged := aClient(t, server(t)), aQueue(), captureWarnings(t)
	job, started, end := aJob(t, client, queue), make(chan *agwp.ClaimedJob, 1), make(chan struct{})
	w := aWorker(t, server(t), queue, untilClosed(started, end), agwp.WithLeaseSeconds(2))
	receive(t, "the start", started)
	time.AfterFunc(2500*time.Millisecond, func() { close(end) })

	w.Close()

	equal(t, "error", <-w.ended, nil)
	equal(t, "state", theJob(t, client, job.JobId).State, agwp.JobStateSucceeded)
	equal(t, "warnings", strings.Count(logged.String(), "worker w1 is waiting for handlers"), 1)
}

func TestASecondSignalAbandonsTheHandlerWithAnError(t *testing.T) {
	client, queue, logged := aClient(t, server(t)), aQueue(), captureWarnings(t)
	job, started, end := aJob(t, client, queue), make(chan *agwp.ClaimedJob, 1), make(chan struct{})
	defer close(end)
	worker, ended := must(agwp.NewWorker(client, "w", []string{queue}, untilClosed(started, end)))(t), make(chan error, 1)
	go func() { ended <- worker.RunUntilSignal(context.Background()) }()
	claimed, self := receive(t, "the start", started), must(os.FindProcess(os.Getpid()))(t)

	// The kernel merges pending signals of one kind.
	equal(t, "signals", errors.Join(self.Signal(os.Interrupt), self.Signal(syscall.SIGTERM)), nil)

	wantError(t, receive(t, "the end", ended), "were abandoned and are still running: "+job.JobId)
	equal(t, "lost", claimed.IsLost(), true)
	wantError(t, errors.New(logged.String()), "ERROR agwp: worker w stopped: ")
}

func TestAWorkerLogsWhyItStopped(t *testing.T) {
	denying, logged := aStub(t, answers(http.StatusUnauthorized, `{"code": "unauthenticated", "detail": "unknown token"}`)), captureWarnings(t)

	receive(t, "the end", aWorker(t, denying.address, "q", passes).ended)

	equal(t, logged.String(), strings.Count(logged.String(), "ERROR agwp: worker w1 stopped: unknown token (unauthenticated, HTTP 401)"), 1)
}

func TestFailuresAreMaskedInTheErrorAndTheLogs(t *testing.T) {
	const leak = "postgres://app:secret@1@db/x redis://:secret@cache jdbc:x://db?a=1&Password=secret&b=2 x://db;pwd=secret;c secret-token"
	const masked = "postgres://app:***@db/x redis://:***@cache jdbc:x://db?a=1&Password=***&b=2 x://db;pwd=***;c ***"
	ctx, logged := context.Background(), captureWarnings(t)
	client := aClient(t, aProxy(t, sound).address, agwp.WithTokenSource(func(context.Context) (string, error) { return "secret-token", nil }))
	for name, fail := range map[string]func() (agwp.Outcome, error){
		"error": func() (agwp.Outcome, error) { return nil, fmt.Errorf("connecting: %w", errors.New(leak)) },
		"panic": func() (agwp.Outcome, error) { panic(leak) },
		"dead":  func() (agwp.Outcome, error) { return agwp.Dead("r", leak), nil },
		"truncated": func() (agwp.Outcome, error) {
			return nil, errors.New(leak + " x://u:" + strings.Repeat("secret", 1000) + "@host")
		},
	} {
		job := must(client.EnqueueJob(ctx, agwp.EnqueueJobRequest{Queue: aQueue(), MaxAttempts: agwp.Ptr[uint64](1)}))(t)
		handler := func(context.Context, *agwp.ClaimedJob) (agwp.Outcome, error) { return fail() }
		worker := must(agwp.NewWorker(client, "w", []string{job.Queue}, handler))(t)
		go worker.Run(ctx)
		message := *must(client.AwaitJob(ctx, job.JobId, deadline))(t).LastError.Message
		worker.Close()

		log := string(must(client.GetJobLog(ctx, job.JobId))(t).Data)
		wantError(t, errors.New(message), masked)
		equal(t, name+" in the job's log", strings.Contains(log, masked), name != "dead")
		equal(t, name+" leaks", strings.Contains(message+log+logged.String(), "secret"), false)
	}
}
