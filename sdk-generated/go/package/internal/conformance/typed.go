package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"strings"
	"time"

	agwp "agwp.dev/go"
	"agwp.dev/go/attest"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"
)

// typedCommand holds the fields that only the commands for typed jobs use.
type typedCommand struct {
	Queue          string  `json:"queue"`
	Type           string  `json:"type"`
	SumQueue       string  `json:"sum_queue"`
	ScriptQueue    string  `json:"script_queue"`
	SampleQueue    string  `json:"sample_queue"`
	WireQueue      string  `json:"wire_queue"`
	Strict         bool    `json:"strict"`
	Field          string  `json:"field"`
	A              int     `json:"a"`
	B              int     `json:"b"`
	Priority       *int32  `json:"priority"`
	TimeoutSeconds float64 `json:"timeout_seconds"`
	Statement      string  `json:"statement"`
	Envelope       string  `json:"envelope"`
	Key            string  `json:"key"`
}

type sum struct {
	A int `json:"a"`
	B int `json:"b"`
}

type script struct {
	Action string `json:"action"`
	Until  string `json:"until,omitempty"`
	Key    string `json:"key,omitempty"`
}

var typedCommands = map[string]func(command) (event, error){
	"enqueue_sum": enqueueSum, "enqueue_sample": enqueueSample, "await_job": awaitJob, "sign": sign, "verify": verify,
	"enqueue_named": enqueueNamed, "await_result": awaitResult, "send_signal": sendSignal, "schedule_sum": scheduleSum,
}

func (d *driver) respond(c command) {
	if body, err := typedCommands[c.Do](c); err != nil {
		d.tell(event{"event": "invalid", "id": c.ID, "message": err.Error()})
	} else {
		d.tell(event{"event": "answer", "id": c.ID, "body": body})
	}
}

func sumType(queue string) agwp.JobType[sum] {
	return agwp.JobType[sum]{Queue: queue, Defaults: agwp.EnqueueJobRequest{Priority: agwp.Ptr[int32](7), MaxAttempts: agwp.Ptr[uint64](3)}}
}

func enqueueSumIdempotently(c command) (event, error) {
	client, err := agwp.NewClient(c.Server)
	if err != nil {
		return nil, err
	}
	request, err := sumType(c.Queue).Request(sum{c.A, c.B})
	if err != nil {
		return nil, err
	}
	job, err := client.EnqueueJob(context.Background(), request)
	if err != nil {
		return nil, err
	}
	_, err = client.EnqueueJobs(context.Background(), []agwp.EnqueueJobRequest{request, request})
	return event{"job_id": job.JobId}, err
}

func enqueueSum(c command) (event, error) {
	var options []agwp.ClientOption
	switch c.Via {
	case "outbox":
		row, err := sumType(c.Queue).OutboxJSON(sum{c.A, c.B}, agwp.EnqueueJobRequest{SequenceKey: agwp.Ptr("sums")})
		return event{"row": row}, err
	case "idempotent":
		return enqueueSumIdempotently(c)
	case "unidentified":
		options = append(options, agwp.WithoutIdempotentEnqueue())
	}
	client, err := agwp.NewClient(c.Server, options...)
	if err != nil {
		return nil, err
	}
	job, err := sumType(c.Queue).Enqueue(context.Background(), client, sum{c.A, c.B}, agwp.EnqueueJobRequest{Priority: c.Priority})
	if err != nil {
		return nil, err
	}
	return event{"job_id": job.JobId}, nil
}

func awaitJob(c command) (event, error) {
	client, err := agwp.NewClient(c.Server)
	if err != nil {
		return nil, err
	}
	job, err := client.AwaitJob(context.Background(), c.JobID, seconds(c.TimeoutSeconds))
	if err != nil {
		return nil, err
	}
	return event{"state": job.State}, nil
}

func sign(c command) (event, error) {
	envelope, err := signWith([]byte(c.Key), []byte(c.Statement))
	return event{"envelope": string(envelope)}, err
}

func signWith(pem, statement []byte) ([]byte, error) {
	key, err := attest.ParseSigningKey(pem)
	if err != nil {
		return nil, err
	}
	return attest.Sign(statement, key)
}

func verify(c command) (event, error) {
	key, err := attest.ParseVerificationKey([]byte(c.Key))
	if err != nil {
		return nil, err
	}
	if _, err = attest.Verify([]byte(c.Envelope), key); errors.Is(err, attest.ErrNotSigned) {
		return event{"signed": false}, nil
	}
	return event{"signed": true}, err
}

func (d *driver) serve(c command) error {
	client, err := agwp.NewClient(c.Server)
	if err != nil {
		return err
	}
	router := agwp.NewRouter(agwp.OpenTelemetry(propagation.TraceContext{}), bracket("outer"), bracket("inner"))
	agwp.Handle(router, sumType(c.SumQueue), func(_ context.Context, job *agwp.ClaimedJob, payload sum) (int, error) {
		fmt.Fprint(job.Log(), "sum")
		return payload.A + payload.B, nil
	})
	agwp.Handle(router, agwp.JobType[sample]{Queue: c.SampleQueue}, describeSample)
	agwp.Handle(router, agwp.JobType[script]{Queue: c.ScriptQueue}, d.runScript)
	handleNamed(router, c)
	if c.WireQueue != "" {
		handleWireTypes(router, c.WireQueue)
	}
	worker, err := router.NewWorker(client, "typed", append(options(c), agwp.WithConcurrency(2), agwp.WithLeaseSeconds(3))...)
	if err != nil {
		return err
	}
	return worker.RunUntilSignal(context.Background())
}

func bracket(name string) agwp.Middleware {
	return func(next agwp.Handler) agwp.Handler {
		return func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
			fmt.Fprint(job.Log(), name, "(")
			outcome, err := next(ctx, job)
			if err != nil {
				fmt.Fprint(job.Log(), "!")
			}
			fmt.Fprint(job.Log(), ")")
			return outcome, err
		}
	}
}

func (d *driver) runScript(ctx context.Context, job *agwp.ClaimedJob, s script) (any, error) {
	switch s.Action {
	case "object":
		return map[string]bool{"ok": true}, nil
	case "list":
		return []int{1, 2}, nil
	case "nothing":
		return nil, nil
	case "return_failed":
		return agwp.Failed("found 2 problems"), nil
	case "raise_failed":
		return nil, &agwp.FailedError{Summary: "found 2 problems"}
	case "error":
		return nil, errors.New("disk full")
	case "huge":
		return strings.Repeat("x", 300_000), nil
	case "nan":
		return math.NaN(), nil
	case "nul":
		return "a\x00b", nil
	case "leak":
		return nil, errors.New(s.Key)
	case "trace":
		return trace.SpanContextFromContext(ctx).TraceID().String(), nil
	case "wait":
		d.tell(event{"event": "claimed", "job_id": job.ID()})
		return nil, awaitFile(ctx, s.Until)
	case "attest":
		return attestJob(job, s.Key, agwp.Passed(""), nil)
	}
	return nil, fmt.Errorf("unknown action %q", s.Action)
}

func awaitFile(ctx context.Context, path string) error {
	for _, err := os.Stat(path); err != nil; _, err = os.Stat(path) {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(20 * time.Millisecond):
		}
	}
	return nil
}

func attestJob(job *agwp.ClaimedJob, keyFile string, passed agwp.Verdict, extra agwp.Object) (agwp.Outcome, error) {
	pem, err := os.ReadFile(keyFile)
	if err != nil {
		return nil, err
	}
	statement, err := attest.Statement(job, agwp.JobOutcomePassed, extra)
	if err != nil {
		return nil, err
	}
	envelope, err := signWith(pem, statement)
	return passed.WithAttestation(attest.EnvelopeMediaType, envelope), err
}
