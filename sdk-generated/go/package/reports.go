package agwp

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"strings"
	"time"
)

const (
	// sharedBytesMax is the most evidence of a report that others wait for.
	sharedBytesMax = 16 << 10
	reportForMin   = 60 * time.Second
	reportPauseMax = 2 * time.Second
	freeKeyWithin  = 5 * time.Second
	// entryBytes is about the size of a batch entry without its variable parts.
	entryBytes = 200
	// concurrentFallbacks bounds the requests for single jobs that follow a failed batch, each of which needs a connection.
	concurrentFallbacks = 100
)

type reportResult int

const (
	reportTaken reportResult = iota
	reportLost
	reportUnknown
)

// reports tells the server how a claim ended. When no answer comes it looks the job up: the report may have been taken, and reporting it
// again would then be refused; or it was not, and is sent again.
type reports struct {
	client      *Client
	lease       time.Duration
	fallbacks   semaphore
	completions sharedCalls[JobCompletion]
	failures    sharedCalls[JobFailure]
}

func newReports(client *Client, lease time.Duration) *reports {
	fallbacks := make(semaphore, concurrentFallbacks)
	return &reports{
		fallbacks: fallbacks,
		client:    client,
		lease:     lease,
		completions: sharedCalls[JobCompletion]{
			one: func(ctx context.Context, each JobCompletion) (*Job, error) {
				return client.CompleteJob(ctx, each.JobId, each.Completion)
			},
			many: func(ctx context.Context, all []JobCompletion) ([]JobResult, error) {
				return resultsOf(client.CompleteJobsWith(ctx, CompleteJobsRequest{Completions: all, OmitJobs: Ptr(true)}))
			},
			fallbacks:    fallbacks,
			callsForMany: callsForMany{lease: lease},
		},
		failures: sharedCalls[JobFailure]{
			one: func(ctx context.Context, each JobFailure) (*Job, error) {
				return client.FailJob(ctx, each.JobId, each.Failure)
			},
			many:         client.FailJobs,
			fallbacks:    fallbacks,
			callsForMany: callsForMany{lease: lease},
		},
	}
}

// report tells the outcome, and with it what the worker is ready to do next; nil for nothing. The answer is nil when none was heard, or it
// was a refusal: what became of the report was found out by reading the job. An outcome that is refused is replaced by the
// one that is told instead.
func (r *reports) report(ctx context.Context, c *claim, outcome *Outcome, next *ClaimNext) (result reportResult, answer *Job) {
	result, answer, refused := r.send(ctx, c, *outcome, next)
	if refused == nil {
		return result, answer
	}
	var stranger *AccessRefusedError
	if errors.As(refused, &stranger) {
		// It says nothing of the outcome: to report another one in its place would make a failure of a success.
		slog.Warn("agwp: the server refuses this worker, the lease will run out", "job_id", c.job.JobId, "error", refused)
		return reportUnknown, nil
	}
	// The outcome itself was refused, for example a summary that is too long. Silence would leave the job to its lease.
	*outcome = inPlaceOf(*outcome, refused, c.secrets)
	slog.Warn("agwp: the outcome was refused", "job_id", c.job.JobId, "error", (*outcome).Text())
	if result, answer, refused = r.send(ctx, c, *outcome, next); refused == nil {
		return result, answer
	}
	slog.Warn("agwp: that an outcome was refused was refused too", "job_id", c.job.JobId, "error", refused)
	return reportUnknown, nil
}

func (r *reports) send(ctx context.Context, c *claim, outcome Outcome, next *ClaimNext) (reportResult, *Job, error) {
	completion, failure, _ := outcome.report()
	if completion != nil {
		return r.complete(ctx, c, *completion, next)
	}
	return r.fail(ctx, c, *failure, next)
}

func (r *reports) complete(ctx context.Context, c *claim, request CompleteJobRequest, next *ClaimNext) (reportResult, *Job, error) {
	request.Worker = c.label
	request.FencingToken = Ptr(c.fencingToken())
	request.ClaimNext = next
	digest := ""
	if request.Attestation != nil {
		digest = fmt.Sprintf("sha256:%x", sha256.Sum256(request.Attestation.Body))
	}
	size := evidenceBytes(request)
	traits := traitsOf(c, next, size*4/3+len(orEmpty(request.Summary))+len(orEmpty(request.LogUrl)))
	return r.untilKnown(ctx, c, func() (*Job, error) {
		if size > sharedBytesMax {
			return r.client.CompleteJob(ctx, c.job.JobId, request)
		}
		return r.completions.send(ctx, JobCompletion{JobId: c.job.JobId, Completion: request}, traits)
	}, func(now *Job) bool {
		return now.State == JobStateSucceeded && isOfHolder(c, now) && orEmpty(now.Outcome) == string(request.Outcome) &&
			orEmpty(now.AttestationDigest) == digest
	})
}

func (r *reports) fail(ctx context.Context, c *claim, request FailJobRequest, next *ClaimNext) (reportResult, *Job, error) {
	request.Worker = c.label
	request.FencingToken = Ptr(c.fencingToken())
	request.ClaimNext = next
	traits := traitsOf(c, next, len(orEmpty(request.Reason))+len(orEmpty(request.Message)))
	return r.untilKnown(ctx, c, func() (*Job, error) {
		return r.failures.send(ctx, JobFailure{JobId: c.job.JobId, Failure: request}, traits)
	}, func(now *Job) bool {
		return now.State != JobStateClaimed && now.Attempts == c.job.Attempts && now.LastError != nil &&
			now.LastError.Reason == orEmpty(request.Reason)
	})
}

// freeKey reports that the handler of a cancelled job has stopped. The server rejects the call, but frees a key that the queue has kept.
func (r *reports) freeKey(ctx context.Context, c *claim) {
	_, _ = r.client.once(freeKeyWithin).ReleaseJob(ctx, c.job.JobId, ReleaseJobRequest{Worker: c.label, FencingToken: Ptr(c.fencingToken())})
}

func (r *reports) release(ctx context.Context, c *claim, delaySeconds *int32) reportResult {
	request := ReleaseJobRequest{Worker: c.label, FencingToken: Ptr(c.fencingToken()), DelaySeconds: delaySeconds}
	result, _, refused := r.untilKnown(ctx, c, func() (*Job, error) {
		return r.client.ReleaseJob(ctx, c.job.JobId, request)
	}, func(now *Job) bool {
		return now.State == JobStateQueued && now.Attempts == c.job.Attempts
	})
	if refused != nil {
		slog.Warn("agwp: a release was refused", "job_id", c.job.JobId, "error", refused)
		return reportUnknown
	}
	return result
}

// untilKnown answers an error when the request itself was refused.
func (r *reports) untilKnown(
	ctx context.Context, c *claim, send func() (*Job, error), wasTaken func(*Job) bool,
) (reportResult, *Job, error) {
	giveUp := time.Now().Add(max(reportForMin, r.lease))
	for {
		answer, err := send()
		if err == nil {
			return reportTaken, answer, nil
		}
		var lost *LostClaimError
		if errors.As(err, &lost) {
			// An earlier try may have been taken, and a server of 1.0.0 refuses the repeat.
			if known, taken := r.lookUp(ctx, c, wasTaken); known && taken {
				return reportTaken, nil, nil
			}
			return reportLost, nil, nil
		}
		if !mayPass(err) && !isPageOfProxy(err) {
			return reportUnknown, nil, err
		}
		if known, taken := r.lookUp(ctx, c, wasTaken); known {
			if taken {
				return reportTaken, nil, nil
			}
			return reportLost, nil, nil
		}
		if time.Now().After(giveUp) || !sleep(ctx, retryAfter(err)+rand.N(reportPauseMax)) {
			return reportUnknown, nil, nil
		}
	}
}

// lookUp says whether the report was taken; known is false when the job is held as before or cannot be read.
func (r *reports) lookUp(ctx context.Context, c *claim, wasTaken func(*Job) bool) (known, taken bool) {
	r.fallbacks.acquire()
	defer r.fallbacks.release()
	now, err := r.client.GetJob(ctx, c.job.JobId)
	if err != nil || (now.State == JobStateClaimed && isOfHolder(c, now)) {
		return false, false
	}
	return true, wasTaken(now)
}

func traitsOf(c *claim, next *ClaimNext, contentBytes int) reportTraits {
	traits := reportTraits{bytes: entryBytes + len(c.label) + contentBytes, claimsNext: next != nil, urgent: c.isLastAttempt()}
	if next != nil {
		for _, queue := range next.Queues {
			traits.bytes += len(queue)
		}
	}
	return traits
}

func evidenceBytes(request CompleteJobRequest) int {
	size := 0
	if request.Attestation != nil {
		size = len(request.Attestation.Body)
	}
	if request.Result != nil {
		result, _ := json.Marshal(request.Result)
		size += len(result)
	}
	return size
}

func isOfHolder(c *claim, now *Job) bool {
	// A label holds no bar, so what follows the last one is the label.
	return now.Attempts == c.job.Attempts && strings.HasSuffix(orEmpty(now.ClaimedBy), "|"+c.label)
}
