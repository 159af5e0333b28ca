package agwp

import (
	"fmt"
	"slices"
	"unicode/utf8"
)

// WithIdempotentEnqueue gives each enqueued job a random RequestId, unless the job has one, and therefore retries an enqueue after a lost
// response. This is the default.
func WithIdempotentEnqueue() ClientOption {
	return func(options *clientOptions) { options.idempotentEnqueue = true }
}

// WithoutIdempotentEnqueue generates no RequestId. After a lost response, an enqueue is then retried only if every job has a RequestId, or
// every job has a UniqueKey.
func WithoutIdempotentEnqueue() ClientOption {
	return func(options *clientOptions) { options.idempotentEnqueue = false }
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
	jobs := jobsIn(body)
	if signal, isSignal := body.(SignalJobRequest); isSignal {
		jobs = []EnqueueJobRequest{{UniqueKey: signal.UniqueKey}}
	}
	for _, job := range jobs {
		for name, key := range map[string]*string{"unique_key": job.UniqueKey, "sequence_key": job.SequenceKey} {
			if key != nil && !utf8.ValidString(*key) {
				return fmt.Errorf("agwp: %s must be UTF-8, got %q; write bytes in hex", name, *key)
			}
		}
	}
	return nil
}
