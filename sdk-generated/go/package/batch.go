package agwp

import "context"

// EnqueueJobs is [Client.EnqueueJobsWith] for a bare list of 1..1000 jobs, and answers them in the same order.
func (c *Client) EnqueueJobs(ctx context.Context, requests []EnqueueJobRequest) ([]Job, error) {
	answer, err := c.EnqueueJobsWith(ctx, EnqueueJobsRequest{Jobs: requests})
	if err != nil {
		return nil, err
	}
	return answer.Jobs, nil
}

// HeartbeatJobs is [Client.HeartbeatJobsWith] for a bare list of 1..100 heartbeats, and answers a result for each in the same order.
func (c *Client) HeartbeatJobs(ctx context.Context, heartbeats []JobHeartbeat) ([]JobResult, error) {
	return resultsOf(c.HeartbeatJobsWith(ctx, HeartbeatJobsRequest{Heartbeats: heartbeats}))
}

// CompleteJobs is [Client.CompleteJobsWith] for a bare list of 1..1000 completions, and answers a result for each in the same order.
func (c *Client) CompleteJobs(ctx context.Context, completions []JobCompletion) ([]JobResult, error) {
	return resultsOf(c.CompleteJobsWith(ctx, CompleteJobsRequest{Completions: completions}))
}

// FailJobs is [Client.FailJobsWith] for a bare list of 1..1000 failures, and answers a result for each in the same order.
func (c *Client) FailJobs(ctx context.Context, failures []JobFailure) ([]JobResult, error) {
	return resultsOf(c.FailJobsWith(ctx, FailJobsRequest{Failures: failures}))
}

func resultsOf(answer *JobResults, err error) ([]JobResult, error) {
	if err != nil {
		return nil, err
	}
	return answer.Results, nil
}
