package agwp

import (
	"context"
	"fmt"
	"reflect"
)

// JobTypeWithResult is a [JobType] whose jobs pass with a result of type R. [Returning] creates one.
type JobTypeWithResult[P, R any] struct {
	JobType[P]
}

// Returning declares the result type of a job type. The stored result has the same form as with [Handle].
//
//	var greeting = agwp.Returning[string](agwp.JobType[Greeting]{Queue: "greetings", Name: "greet"})
func Returning[R, P any](jobType JobType[P]) JobTypeWithResult[P, R] {
	return JobTypeWithResult[P, R]{jobType}
}

// Passed returns a passed outcome with a typed result, to which a handler can add an attestation. The summary may be empty. It returns an
// error if [JobTypeWithResult.ResultOf] would not return an equal value, for example because of a value in an unexported field. If the
// handler returns that error, the job becomes dead with the reason invalid_result.
func (t JobTypeWithResult[P, R]) Passed(summary string, result R) (Verdict, error) {
	encoded, err := encodeResult(result)
	if err != nil {
		return Verdict{}, err
	}
	received, err := t.receive(encoded)
	if err != nil {
		return Verdict{}, err
	}
	if found := changeIn(result, received, "result"); found != "" {
		return Verdict{}, t.changedResult(found)
	}
	return Passed(summary).WithResult(encoded), nil
}

// changeIn describes how a value differs after decoding, or returns "".
func changeIn[T any](sent, received T, root string) string {
	if reflect.DeepEqual(sent, received) {
		return ""
	}
	return difference(reflect.ValueOf(&sent).Elem(), reflect.ValueOf(&received).Elem(), root, 0)
}

// receive decodes a result that the worker is about to report.
func (t JobTypeWithResult[P, R]) receive(encoded Object) (R, error) {
	received, err := decodeResult[R](encoded)
	if err != nil {
		err = t.changedResult(fmt.Sprintf("it does not decode (%v)", err))
	}
	return received, err
}

func (t JobTypeWithResult[P, R]) changedResult(problem string) error {
	return unstorableResultError{fmt.Errorf("agwp: the result for queue %s would not arrive as sent: %s", t.Queue, problem)}
}

// HandleResult is [Handle] for a handler that returns the declared result. If the result would not arrive as sent, the job becomes dead with
// the reason invalid_result.
func HandleResult[P, R any](router *Router, jobType JobTypeWithResult[P, R], handler func(context.Context, *ClaimedJob, P) (R, error)) {
	mustBeDecodable[R](jobType.Queue, "result")
	register(router, jobType.JobType, handler, func(result R) (Outcome, error) { return jobType.Passed("", result) })
}

// HandleOutcome is [HandleResult] for a handler that returns an [Outcome], for example to attach an attestation or to postpone the job. Build
// a passed outcome with [JobTypeWithResult.Passed]. If a passed outcome's result does not decode as R, the job becomes dead with the reason
// invalid_result.
func HandleOutcome[P, R any](router *Router, jobType JobTypeWithResult[P, R], handler func(context.Context, *ClaimedJob, P) (Outcome, error)) {
	mustBeDecodable[R](jobType.Queue, "result")
	register(router, jobType.JobType, handler, func(outcome Outcome) (Outcome, error) {
		if outcome == nil || outcome.Word() != string(JobOutcomePassed) {
			return outcome, nil
		}
		completion, _, _ := outcome.report()
		// The handler's own map can hold any Go value.
		encoded, err := encodeResult(completion.Result)
		if err == nil {
			_, err = jobType.receive(encoded)
		}
		return outcome, err
	})
}
