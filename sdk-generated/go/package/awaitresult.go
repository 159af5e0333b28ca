package agwp

import (
	"context"
	"fmt"
	"time"
)

// AwaitResult waits as [Client.AwaitJob] does, and returns the job's result. It returns the errors of [Client.AwaitJob] and
// [JobTypeWithResult.ResultOf]; a timeout is an [UnfinishedError].
//
// If a job with the sequence mode replace has superseded the job, as in a debounce, AwaitResult waits for that successor instead. It follows
// any number of successors within the one timeout.
func (t JobTypeWithResult[P, R]) AwaitResult(ctx context.Context, client *Client, jobID string, timeout time.Duration) (none R, err error) {
	deadline := time.Now().Add(max(0, timeout))
	job, err := client.awaitJob(ctx, jobID, deadline, awaitPollMax)
	for err == nil && job.State == JobStateCancelled && job.SupersededBy != nil && orEmpty(job.Type) == t.Name {
		var successor *Job
		if successor, err = client.awaitJob(ctx, *job.SupersededBy, deadline, 0); err != nil {
			break
		}
		if orEmpty(successor.SequenceMode) != string(SequenceModeReplace) {
			break
		}
		if job = successor; job.FinishedAt == nil && orEmpty(job.Type) == t.Name {
			job, err = client.awaitJob(ctx, job.JobId, deadline, awaitPollMax)
		}
	}
	if err != nil {
		return none, err
	}
	return t.ResultOf(job)
}

// ResultOf decodes the result of a passed job, such as one from [ClaimedJob.Children]. Otherwise it returns an [UnfinishedError], a
// [NotPassedError] or an [InvalidResultError].
//
// Like a payload, a result must have every field of R, except those that are tagged omitempty or omitzero or that can be nil. Unknown
// fields are ignored, unless an object has no other values. A job without a result is valid only if R can be nil.
func (t JobTypeWithResult[P, R]) ResultOf(job *Job) (none R, err error) {
	switch actual := orEmpty(job.Type); {
	case actual != t.Name:
		return none, &InvalidResultError{Job: job, Err: wrongType(job.JobId, actual, t.Name)}
	case job.FinishedAt == nil:
		return none, &UnfinishedError{job}
	case job.State != JobStateSucceeded || orEmpty(job.Outcome) != string(JobOutcomePassed):
		return none, &NotPassedError{job}
	}
	result, err := decodeResult[R](job.Result)
	if err != nil {
		return none, &InvalidResultError{Job: job, Err: fmt.Errorf("the result of job %s does not decode: %w", job.JobId, err)}
	}
	return result, nil
}

func wrongType(jobID, actual, expected string) error {
	switch {
	case actual == "":
		return fmt.Errorf("job %s has no type, but %s was expected", jobID, expected)
	case expected == "":
		return fmt.Errorf("job %s has the type %s, but no type was expected", jobID, actual)
	}
	return fmt.Errorf("job %s has the type %s, not %s", jobID, actual, expected)
}

// UnfinishedError means that a job has no result yet. Waiting again may succeed.
type UnfinishedError struct {
	// Job is the job as it was last read.
	Job *Job
}

// Error names the job.
func (e *UnfinishedError) Error() string {
	return fmt.Sprintf("job %s has not finished", e.Job.JobId)
}

// NotPassedError means that a job has the outcome failed, is dead or was cancelled.
type NotPassedError struct {
	// Job is the finished job.
	Job *Job
}

// Error describes how the job finished, with its summary or last error.
func (e *NotPassedError) Error() string {
	switch job := e.Job; {
	case job.State == JobStateSucceeded:
		return fmt.Sprintf("job %s failed%s", job.JobId, afterColon(job.Summary))
	case job.State == JobStateCancelled:
		return fmt.Sprintf("job %s was cancelled", job.JobId)
	case job.LastError != nil:
		return fmt.Sprintf("job %s is %s: %s%s", job.JobId, job.State, job.LastError.Reason, afterColon(job.LastError.Message))
	default:
		return fmt.Sprintf("job %s is %s", job.JobId, job.State)
	}
}

func afterColon(detail *string) string {
	if orEmpty(detail) == "" {
		return ""
	}
	return ": " + *detail
}

// InvalidResultError means that a job has another type than the expected one, or a result that does not decode.
type InvalidResultError struct {
	// Job is the job, with its stored result.
	Job *Job
	// Err describes the problem.
	Err error
}

// Error returns the message of Err.
func (e *InvalidResultError) Error() string {
	return e.Err.Error()
}

// Unwrap returns Err.
func (e *InvalidResultError) Unwrap() error {
	return e.Err
}
