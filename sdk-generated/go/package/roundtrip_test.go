package agwp_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"net/netip"
	"strings"
	"testing"
	"time"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

type audit struct {
	Note any `json:"note"`
}

type order struct {
	audit
	Extra   map[string]any  `json:"extra"`
	Lines   []audit         `json:"lines,omitempty"`
	Exact   agwp.Object     `json:"exact"`
	Due     time.Time       `json:"due"`
	Total   *big.Rat        `json:"total"`
	Address netip.Addr      `json:"address"`
	Raw     json.RawMessage `json:"raw"`
	private string
}

var strictOrders = agwp.JobType[order]{Queue: "orders"}

func TestUntypedNumbersAreFloatsUnlessThatWouldRoundThem(t *testing.T) {
	var object agwp.Object
	var got order
	numbers := "[1, 0.10, 1152921504606846976, 9007199254740993, 1700000000123457000, 0.10000000000000001, 1e400]"
	data := `{"note": 1, "extra": {"n": ` + numbers + `}, "lines": [{"note": {"n": 2}}], "exact": {"n": 3}}`

	if err := errors.Join(object.UnmarshalJSON([]byte(data)), object.Decode(&got)); err != nil {
		t.Fatal(err)
	}

	var types []string
	for _, value := range append(got.Extra["n"].([]any), got.Note, got.Lines[0].Note.(map[string]any)["n"], got.Exact["n"]) {
		types = append(types, fmt.Sprintf("%T", value))
	}
	equal(t, "types", strings.Join(types, " "), "float64 float64 float64 json.Number float64 json.Number json.Number float64 float64 json.Number")
}

func TestALenientTypeWarnsOnceAndKeepsIntegersExact(t *testing.T) {
	warnings, jobType := captureWarnings(t), agwp.JobType[order]{Queue: aQueue(), Lenient: true}
	sent := order{Extra: map[string]any{"at": int64(1700000000123457000)}, private: "a"}
	var got any
	router := agwp.NewRouter()
	agwp.Handle(router, jobType, agwp.NoResult(func(_ context.Context, _ *agwp.ClaimedJob, payload order) error {
		got = payload.Extra["at"]
		return nil
	}))

	must(jobType.Request(sent))(t)
	agwptest.Run(context.Background(), router.Handler(), agwptest.NewJob(t, jobType, sent))

	equal[any](t, "value", got, json.Number("1700000000123457000"))
	equal(t, "warnings", strings.Count(warnings.String(), "payload.private would arrive with another value"), 1)
}

func TestAStrictTypeAcceptsWhatArrivesUnchanged(t *testing.T) {
	extra := map[string]any{"int": 1, "large": uint64(1<<63 + 1), "float": float32(0.1), "list": []string{"a"}, "map": map[string]int{"a": 1}}
	for _, sent := range []order{
		{},
		{Extra: extra, Lines: []audit{}, Exact: agwp.Object{"n": 0.5}, Due: time.Now(), Total: big.NewRat(2, 1), Address: netip.IPv6Loopback()},
		{Raw: json.RawMessage(`{"b": 1, "a": 2}`), audit: audit{agwp.Ptr("text")}},
	} {
		must(strictOrders.Request(sent))(t)
	}
}

func TestAStrictTypeNamesTheFieldThatWouldChange(t *testing.T) {
	for problem, sent := range map[string]order{
		"payload.private would arrive with another value":                    {private: "a"},
		"payload.Extra.at would arrive as string instead of time.Time":       {Extra: map[string]any{"at": time.Now()}},
		"payload.Extra.b would arrive as string instead of []uint8":          {Extra: map[string]any{"b": []byte("a")}},
		"payload.Extra.f would arrive as json.Number instead of float64":     {Extra: map[string]any{"f": float64(1 << 60)}},
		"payload.Lines[0].Note would arrive with another value":              {Lines: []audit{{"\xff"}}},
		"payload.audit.Note would arrive as map[string]interface {} instead": {audit: audit{audit{}}},
	} {
		_, err := strictOrders.Request(sent)
		wantError(t, err, "agwp: the payload for queue orders would not arrive as sent: "+problem)
	}
}

func runReturning(returned any) agwptest.Attempt {
	router := agwp.NewRouter()
	agwp.Handle(router, agwp.JobType[struct{}]{Queue: "q"}, func(context.Context, *agwp.ClaimedJob, struct{}) (any, error) {
		return returned, nil
	})
	return agwptest.Run(context.Background(), router.Handler(), agwp.Job{Queue: "q"})
}

func TestRunFailsForWhatTheServerWouldReject(t *testing.T) {
	longest := strings.Repeat("é", (256<<10-len(`{"value":""}`))/2)
	nested := json.RawMessage(strings.Repeat("[", 63) + strings.Repeat("]", 63))
	for problem, returned := range map[string]any{
		"result: it has 262145 bytes":                longest + "x",
		"result: it contains U+0000":                 map[string]int{"a\x00": 1},
		"result: it is nested deeper than 64":        []any{nested},
		"summary or message: it is longer than 4096": agwp.Failed(strings.Repeat("x", 4097)),
	} {
		attempt, reason := runReturning(returned), "outcome_refused"
		if strings.HasPrefix(problem, "result") {
			reason = "invalid_result"
		}
		equal(t, "reason", agwp.ReasonOf(attempt.Outcome), reason)
		wantError(t, attempt.Err, "the server would reject the "+problem)
	}
	for _, returned := range []any{longest, nested, `\u0000`} {
		equal(t, "within the limits", runReturning(returned).Outcome.Word(), "passed")
	}
	untyped := func(context.Context, *agwp.ClaimedJob) (agwp.Outcome, error) { return agwp.Passed(""), nil }
	wantError(t, agwptest.Run(context.Background(), untyped, agwp.Job{Payload: agwp.Object{"a": "\x00"}}).Err, "reject the payload")
}

func forgetful(agwp.Handler) agwp.Handler {
	return func(context.Context, *agwp.ClaimedJob) (agwp.Outcome, error) { return nil, nil }
}

func TestTheMiddlewareThatReturnsNothingIsNamed(t *testing.T) {
	router := agwp.NewRouter(func(next agwp.Handler) agwp.Handler { return next }, forgetful)

	outcome := agwptest.Run(context.Background(), router.Handler(), agwp.Job{}).Outcome

	equal(t, "reason", agwp.ReasonOf(outcome), "no_outcome")
	equal(t, "message", outcome.Text(), "middleware 2 (agwp.dev/go_test.forgetful) returned no outcome; return that of the next handler")
}

// runWorker runs a job with a timeout of an hour, closes the worker when the handler has started, and returns the job.
func runWorker(t *testing.T, work func(ctx context.Context)) *agwp.Job {
	client, queue := aClient(t, server(t)), aQueue()
	job := must(client.EnqueueJob(context.Background(), agwp.EnqueueJobRequest{Queue: queue, TimeoutSeconds: agwp.Ptr[int32](3600)}))(t)
	running, stop := context.WithCancel(context.Background())
	defer stop()
	worker := must(agwp.NewWorker(client, "w", []string{queue}, func(ctx context.Context, _ *agwp.ClaimedJob) (agwp.Outcome, error) {
		stop()
		work(ctx)
		return agwp.Passed(""), nil
	}, agwp.WithGrace(0)))(t)
	if err := worker.Run(running); err != nil {
		t.Fatal(err)
	}
	return theJob(t, client, job.JobId)
}

func TestAJobsTimeoutIsTheDeadlineOfItsContext(t *testing.T) {
	minutesLeft := func(ctx context.Context) string {
		deadline, has := ctx.Deadline()
		return fmt.Sprint(has, " ", time.Until(deadline).Round(10*time.Minute))
	}
	var inWorker string

	runWorker(t, func(ctx context.Context) { inWorker = minutesLeft(ctx) })
	inTest := agwptest.Run(context.Background(), func(ctx context.Context, _ *agwp.ClaimedJob) (agwp.Outcome, error) {
		return agwp.Passed(minutesLeft(ctx)), nil
	}, agwp.Job{TimeoutSeconds: agwp.Ptr[int32](3600)})

	equal(t, "in a worker", inWorker, "true 1h0m0s")
	equal(t, "in a test", inTest.Outcome.Text(), "true 1h0m0s")
}

func TestEveryWayToSeeTheCancellationDiscardsALateResult(t *testing.T) {
	for name, isCancelled := range map[string]func(context.Context) bool{
		"Err":   func(ctx context.Context) bool { return ctx.Err() != nil },
		"Cause": func(ctx context.Context) bool { return context.Cause(ctx) != nil },
		"a child": func(ctx context.Context) bool {
			child, cancel := context.WithCancel(ctx)
			defer cancel()
			return child.Err() != nil
		},
	} {
		job := runWorker(t, func(ctx context.Context) {
			for !isCancelled(ctx) {
				time.Sleep(time.Millisecond)
			}
		})
		equal(t, name, job.State, agwp.JobStateQueued)
	}
}
