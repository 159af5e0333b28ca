package agwp

import (
	"fmt"
	"slices"
	"unicode/utf8"
)

// WithIdempotentEnqueue gives each enqueued job a random RequestId, unless the job has one, and therefore retries an enqueue after a lost
// response. Every replica of the server must run 1.10.0 or later; an older one would create the job again.
func WithIdempotentEnqueue() ClientOption {
	return func(options *clientOptions) { options.idempotentEnqueue = true }
}

// jobsIn returns the jobs that a request enqueues.
func jobsIn(body any) []EnqueueJobRequest {
	switch request := body.(type) {
	case EnqueueJobRequest:
		return []EnqueueJobRequest{request}
	case EnqueueJobsRequest:
		return request.Jobs
	case SaveStepRequest:
		return request.Jobs
	}
	return nil
}

// withRequestIDs returns a copy, because a caller who reuses a request means another job.
func withRequestIDs(body any) any {
	switch request := body.(type) {
	case EnqueueJobRequest:
		request.RequestId = givenOrNew(request.RequestId)
		return request
	case EnqueueJobsRequest:
		request.Jobs = slices.Clone(request.Jobs)
		for i := range request.Jobs {
			request.Jobs[i].RequestId = givenOrNew(request.Jobs[i].RequestId)
		}
		return request
	}
	return body
}

// hasRequestIDs reports whether a request enqueues jobs, and each has a request ID.
func hasRequestIDs(body any) bool {
	jobs := jobsIn(body)
	return len(jobs) > 0 && !slices.ContainsFunc(jobs, func(job EnqueueJobRequest) bool { return job.RequestId == nil })
}

// checkKeys rejects a key that is not UTF-8. Its invalid bytes would all be written as U+FFFD, so different keys would become equal.
func checkKeys(body any) error {
	for _, job := range jobsIn(body) {
		for name, key := range map[string]*string{"unique_key": job.UniqueKey, "sequence_key": job.SequenceKey} {
			if key != nil && !utf8.ValidString(*key) {
				return fmt.Errorf("agwp: %s must be UTF-8, got %q; write bytes in hex", name, *key)
			}
		}
	}
	return nil
}

// checkEcho warns if a job of the response lacks a field of its request.
func (t *transport) checkEcho(body, response any) {
	var jobs []Job
	switch message := response.(type) {
	case *Job:
		jobs = []Job{*message}
	case *EnqueueJobsResponse:
		jobs = message.Jobs
	}
	requests := jobsIn(body)
	for i := range min(len(requests), len(jobs)) {
		if field := ignoredField(requests[i], jobs[i]); field != "" {
			t.ignored.warn(fmt.Sprintf("agwp: the server ignored the %s of job %s; upgrade every replica to 1.10.0 or later", field, jobs[i].JobId))
		}
	}
}

func ignoredField(request EnqueueJobRequest, job Job) string {
	switch {
	case request.UniqueKey != nil:
		// The response may be an existing job that has other fields.
		return ""
	case request.Type != nil && job.Type == nil:
		return "type"
	case request.RequestId != nil && job.RequestId == nil:
		return "request_id"
	case request.SequenceKey != nil && job.SequenceKey == nil:
		return "sequence_key"
	case request.StartBy != nil && job.StartBy == nil:
		return "start_by"
	case request.DelaySeconds != nil && job.DelaySeconds == nil:
		return "delay_seconds"
	}
	return ""
}
