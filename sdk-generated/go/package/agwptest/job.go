package agwptest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"testing"
	"unicode/utf8"

	agwp "agwp.dev/go"
	"agwp.dev/go/internal/limits"
	"agwp.dev/go/internal/testhook"
)

const textCharsMax = 4096

// NewJob builds the job that [agwp.JobType.Enqueue] would create, without a server, and fails the test if [agwp.JobType.Request] fails.
// You can change the job's fields, such as Attempts and ScheduledFor, before you pass it to [Run] or [Claim].
func NewJob[P any](t testing.TB, jobType agwp.JobType[P], payload P, overrides ...agwp.EnqueueJobRequest) agwp.Job {
	t.Helper()
	request, err := jobType.Request(payload, overrides...)
	if err != nil {
		t.Fatal(err)
	}
	// A request and a job use the same field names.
	var job agwp.Job
	data, err := json.Marshal(request)
	if err == nil {
		err = json.Unmarshal(data, &job)
	}
	if err != nil {
		t.Fatal(err)
	}
	return job
}

// Claim turns a job into a claimed job without a server, for calling a handler directly. The second result returns the log so far.
// Unset fields default to the ID test-job, the first attempt, the server's default MaxAttempts and the holder local|test.
func Claim(job agwp.Job) (claimed *agwp.ClaimedJob, log func() string) {
	return claim(job, &Steps{})
}

func claim(job agwp.Job, steps *Steps) (claimed *agwp.ClaimedJob, log func() string) {
	job.JobId = cmp.Or(job.JobId, "test-job")
	job.State = agwp.JobStateClaimed
	job.Attempts = cmp.Or(job.Attempts, 1)
	job.AttemptsUsed = cmp.Or(job.AttemptsUsed, &job.Attempts)
	job.MaxAttempts = maxAttempts(job)
	job.ClaimedBy = cmp.Or(job.ClaimedBy, agwp.Ptr("local|test"))
	// With told set, output only collects.
	written := &output{told: true}
	return testhook.Claim.(func(agwp.Job, io.Writer, any) *agwp.ClaimedJob)(job, written, stepStore{steps}), written.String
}

// maxAttempts returns the job's MaxAttempts, or the server's default if they are unset.
func maxAttempts(job agwp.Job) uint64 {
	if job.SequenceKey != nil && (job.SequenceMode == nil || *job.SequenceMode == string(agwp.SequenceModeWait)) {
		return cmp.Or(job.MaxAttempts, 14)
	}
	return cmp.Or(job.MaxAttempts, 5)
}

// Attempt is the result of [Run].
type Attempt struct {
	// Outcome is what a worker would report. An error or a panic becomes a retry with the reason handler_failed. A job that waits
	// for its children has Postpone(0).
	Outcome agwp.Outcome
	// Err is the error that the handler returned, or else the problem with a step, the result or a limit of the server.
	Err error
	// Log is the output that the handler wrote to the job's log.
	Log string
}

// Run claims a job as [Claim] does and calls the handler as a worker would. To test typed handlers with their middleware, pass
// [agwp.Router.Handler]. The job's timeout is the context's deadline, but Run does not enforce it. Each run starts without
// steps; to resume a run or to supply signals and the outcomes of children, use [Steps]. Sleeps return immediately.
//
// Run sets Err if the server would reject the payload or the outcome, for example for a result over 256 KiB or a string with U+0000. The outcome
// then has the reason invalid_result or outcome_refused.
func Run(ctx context.Context, handler agwp.Handler, job agwp.Job) Attempt {
	return run(ctx, handler, job, &Steps{})
}

// RunStrict is the same as [Run].
func RunStrict(ctx context.Context, handler agwp.Handler, job agwp.Job) Attempt {
	return Run(ctx, handler, job)
}

func run(ctx context.Context, handler agwp.Handler, job agwp.Job, steps *Steps) Attempt {
	var attempt Attempt
	recordError := func(ctx context.Context, job *agwp.ClaimedJob) (outcome agwp.Outcome, err error) {
		outcome, attempt.Err = handler(ctx, job)
		return outcome, attempt.Err
	}
	claimed, log := claim(job, steps)
	outcome := testhook.Run.(func(context.Context, agwp.Handler, *agwp.ClaimedJob) agwp.Outcome)(ctx, recordError, claimed)
	attempt.Outcome, attempt.Log = outcome, log()
	if err := violation(job.Payload, outcome.Text()); err != nil {
		attempt.Outcome, attempt.Err = agwp.Dead("outcome_refused", err.Error()), cmp.Or(attempt.Err, err)
	} else if attempt.Err == nil && slices.Contains([]string{"invalid_result", "invalid_step", "children_mismatch"}, agwp.ReasonOf(outcome)) {
		attempt.Err = errors.New(outcome.Text())
	}
	return attempt
}

// violation returns why the server would reject the payload or the outcome's text, or nil.
func violation(payload agwp.Object, text string) error {
	if utf8.RuneCountInString(text) > textCharsMax {
		return limits.Rejected("summary or message", fmt.Sprintf("is longer than %d characters", textCharsMax))
	}
	return cmp.Or(limits.Check("payload", payload, limits.ObjectBytes), limits.Check("summary or message", text, limits.ObjectBytes))
}
