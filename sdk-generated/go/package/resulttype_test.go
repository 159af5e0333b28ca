package agwp_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/big"
	"reflect"
	"testing"
	"time"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

type division struct {
	Quotient  int `json:"quotient"`
	Remainder int `json:"remainder"`
}

type optionalFields struct {
	Count int     `json:"count,omitempty"`
	Note  *string `json:"note"`
}

type valueField struct {
	Value int `json:"value"`
}

// decodeStored decodes the result of a passed job. The JSON null stands for no result.
func decodeStored[R any](t *testing.T, stored string) (R, error) {
	job := agwp.Job{JobId: "j", State: agwp.JobStateSucceeded, Outcome: agwp.Ptr("passed"), FinishedAt: &time.Time{}}
	equal(t, "JSON", job.Result.UnmarshalJSON([]byte(stored)), nil)
	return agwp.Returning[R](invoices).ResultOf(&job)
}

func wantResult[R any](t *testing.T, stored string, want R) {
	t.Helper()
	if got, err := decodeStored[R](t, stored); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%s: got %#v, %v, want %#v", stored, got, err, want)
	}
}

func wantInvalidResult[R any](t *testing.T, stored, problem string) {
	t.Helper()
	_, err := decodeStored[R](t, stored)
	wantError(t, err, "the result of job j does not decode: "+problem)
	var invalid *agwp.InvalidResultError
	equal(t, "invalid result", errors.As(err, &invalid) && invalid.Job.JobId == "j", true)
}

func TestResultsOfTheDeclaredShapeDecode(t *testing.T) {
	wantResult(t, `{"quotient": 0, "remainder": 0}`, division{})
	wantResult(t, `{"Quotient": 3, "remainder": 1, "added": true}`, division{3, 1})
	wantResult(t, `{"value": [{"quotient": 3, "remainder": 1}]}`, []division{{3, 1}})
	wantResult(t, `{"value": 14}`, 14)
	wantResult(t, `{"value": 14}`, valueField{14})
	wantResult(t, `{"value": 14}`, map[string]int{"value": 14})
	wantResult(t, `{"value": 9223372036854775807}`, int64(math.MaxInt64))
	wantResult(t, `{"count": 0}`, optionalFields{})
	wantResult(t, `{"count": 2, "added": true}`, optionalFields{Count: 2})
	wantResult(t, `{}`, optionalFields{})
	wantResult(t, `null`, (*division)(nil))
	wantResult(t, `null`, []int(nil))
}

func TestResultsOfAnotherShapeAreErrorsNotZeroValues(t *testing.T) {
	wantInvalidResult[int](t, `null`, "there is no result")
	wantInvalidResult[optionalFields](t, `null`, "there is no result")
	wantInvalidResult[int](t, `{"value": null}`, "result is not a valid int")
	wantInvalidResult[int](t, `{"value": 1, "other": 2}`, "result is not a valid int")
	wantInvalidResult[int](t, `{"value": 1.5}`, "result is not a valid int")
	wantInvalidResult[division](t, `{"value": 14}`, "result is not a valid agwp_test.division")
	wantInvalidResult[division](t, `{}`, "result.quotient is missing or null")
	wantInvalidResult[division](t, `{"quotient": 3}`, "result.remainder is missing or null")
	wantInvalidResult[division](t, `{"quotient": 3, "remainder": null}`, "result.remainder is missing or null")
	wantInvalidResult[*division](t, `{"value": null}`, "result.quotient is missing or null")
	wantInvalidResult[[]division](t, `{"value": [{"lines": 3}]}`, "result[0].quotient is missing or null")
	wantInvalidResult[[]int](t, `{"value": [1, null]}`, "result[1] is missing or null")
	wantInvalidResult[[2]int](t, `{"value": [1]}`, "result has the length 1, not 2")
	wantInvalidResult[optionalFields](t, `{"value": 0}`, "result is not a valid agwp_test.optionalFields")
	wantInvalidResult[optionalFields](t, `{"lines": 0}`, "result has none of the expected fields")
	wantInvalidResult[map[string]optionalFields](t, `{"a": {"lines": 3}}`, "result.a has none of the expected fields")
}

func TestAJobWithoutAResultIsADistinctError(t *testing.T) {
	finished := func(state string, job agwp.Job) agwp.Job {
		job.Type, job.State, job.FinishedAt = &sendInvoice.Name, state, &time.Time{}
		return job
	}
	failed, unpaid := agwp.Ptr("failed"), agwp.Ptr("unpaid")
	lastError := &agwp.JobError{Reason: "handler_failed", Message: agwp.Ptr("disk full")}
	for want, job := range map[string]agwp.Job{
		"UnfinishedError: job j has not finished":                       {Type: &sendInvoice.Name},
		"NotPassedError: job j failed":                                  finished("succeeded", agwp.Job{Outcome: failed}),
		"NotPassedError: job j failed: unpaid":                          finished("succeeded", agwp.Job{Outcome: failed, Summary: unpaid}),
		"NotPassedError: job j is dead: handler_failed: disk full":      finished("dead", agwp.Job{LastError: lastError}),
		"NotPassedError: job j is dead: expired":                        finished("dead", agwp.Job{LastError: &agwp.JobError{Reason: "expired"}}),
		"NotPassedError: job j was cancelled":                           finished("cancelled", agwp.Job{LastError: lastError}),
		"InvalidResultError: job j has the type void, not invoice.send": {Type: agwp.Ptr("void"), State: "dead", FinishedAt: &time.Time{}},

		"InvalidResultError: job j has no type, but invoice.send was expected": {},
	} {
		job.JobId = "j"
		err := errorOf(agwp.Returning[int](sendInvoice).ResultOf(&job))
		equal(t, "error", fmt.Sprintf("%T: %v", err, err), "*agwp."+want)
	}
	wantError(t, errorOf(agwp.Returning[int](invoices).ResultOf(&agwp.Job{Type: agwp.Ptr("void")})), "has the type void, but no type was expected")
}

var invoiceJob = agwp.Job{Queue: "invoices", Payload: agwp.Object{"id": 1}}

func runWithResult[R any](result R) agwp.Outcome {
	router := agwp.NewRouter()
	agwp.HandleResult(router, agwp.Returning[R](invoices), returns(result))
	return agwptest.Run(context.Background(), router.Handler(), invoiceJob).Outcome
}

func changedResult(problem string) agwp.Outcome {
	return agwp.Dead("invalid_result", "agwp: the result for queue invoices would not arrive as sent: "+problem)
}

func TestAResultThatWouldChangeMakesTheJobDead(t *testing.T) {
	equal(t, "unexported field", fmt.Sprint(runWithResult(order{private: "a"})),
		fmt.Sprint(changedResult("result.private would arrive with another value")))
	equal(t, "ambiguous", fmt.Sprint(runWithResult[any](14)),
		fmt.Sprint(changedResult("result would arrive as map[string]interface {} instead of int")))
}

func TestHandleOutcomeChecksOnlyPassedOutcomes(t *testing.T) {
	jobType := agwp.Returning[division](invoices)
	signed := must(jobType.Passed("done", division{3, 1}))(t).WithAttestation("text/plain", []byte("a"))
	equal(t, "stored form", reflect.DeepEqual(agwp.ResultOf(signed), agwp.ResultOf(runWithResult(division{3, 1}))), true)
	for _, test := range [][2]agwp.Outcome{
		{signed, signed},
		{agwp.Failed("unpaid"), agwp.Failed("unpaid")},
		{agwp.Postpone(time.Second), agwp.Postpone(time.Second)},
		{nil, agwp.Retry("no_outcome", "the handler returned no outcome")},
		{agwp.Passed(""), changedResult("it does not decode (there is no result)")},
		{
			agwp.Passed("").WithResult(agwp.Object{"quotient": 3}),
			changedResult("it does not decode (result.remainder is missing or null, but the type int is required)"),
		},
	} {
		router := agwp.NewRouter()
		agwp.HandleOutcome(router, jobType, returns(test[0]))
		if got := agwptest.Run(context.Background(), router.Handler(), invoiceJob).Outcome; !reflect.DeepEqual(got, test[1]) {
			t.Errorf("got %v, want %v", got, test[1])
		}
	}
}

func wantResultThroughServer[R any](t *testing.T, sent R) {
	t.Helper()
	ctx, client, router := context.Background(), aClient(t, server(t)), agwp.NewRouter()
	jobType := agwp.Returning[R](agwp.JobType[invoice]{Queue: aQueue(), Name: "echo"})
	job := must(jobType.Enqueue(ctx, client, invoice{}))(t)
	var unfinished *agwp.UnfinishedError
	equal(t, "timeout", errors.As(errorOf(jobType.AwaitResult(ctx, client, job.JobId, 0)), &unfinished) && unfinished.Job.JobId == job.JobId, true)

	agwp.HandleResult(router, jobType, returns(sent))
	worker := must(router.NewWorker(client, "w"))(t)
	go worker.Run(ctx)
	defer worker.Close()

	if got, err := jobType.AwaitResult(ctx, client, job.JobId, deadline); err != nil || !reflect.DeepEqual(got, sent) {
		t.Errorf("got %#v, %v, want %#v", got, err, sent)
	}
}

func TestAwaitResultReturnsWhatTheHandlerReturned(t *testing.T) {
	wantResultThroughServer(t, division{3, 1})
	wantResultThroughServer(t, new(big.Int).Lsh(big.NewInt(1), 100))
	wantResultThroughServer(t, (*division)(nil))
	wantResultThroughServer(t, []int(nil))
	wantResultThroughServer(t, []int{})
	wantResultThroughServer(t, struct{}{})
	wantResultThroughServer(t, optionalFields{})
}
