package agwp

import (
	"context"
	"time"
)

// Proxies commonly close a request after 30 or 60 seconds.
const awaitPollMax = 20 * time.Second

// AwaitJob returns the job when it has finished, or when the timeout has passed. In the second case the job's FinishedAt is nil and there is
// no error. The timeout is rounded to whole seconds, and 0 or less reads the job once. It returns an error of [Client.GetJob] if the server
// rejects the request, or is still unreachable when the timeout has passed.
func (c *Client) AwaitJob(ctx context.Context, jobID string, timeout time.Duration) (*Job, error) {
	return c.awaitJob(ctx, jobID, time.Now().Add(max(0, timeout)), awaitPollMax)
}

// awaitJob retries transient errors until the deadline. If pollMax is 0, it returns the first job that it reads.
func (c *Client) awaitJob(ctx context.Context, jobID string, deadline time.Time, pollMax time.Duration) (*Job, error) {
	var unreachable throttle
	for {
		sent := time.Now()
		wait := min(max(0, deadline.Sub(sent)), pollMax).Round(time.Second)
		job, err := c.GetJobWith(ctx, jobID, GetJobQuery{WaitSeconds: Ptr(int32(wait / time.Second))})
		// A proxy has no route while its servers are replaced.
		if left := time.Until(deadline); (mayPass(err) || isPageOfProxy(err)) && left > 0 && ctx.Err() == nil {
			unreachable.warn(unreachableWarning, "error", err)
			sleep(ctx, min(time.Second, left))
			continue
		}
		if err != nil || job.FinishedAt != nil || wait == 0 {
			return job, err
		}
		// A server may respond early, for example when it shuts down. Pause, so that this loop does not spin.
		if time.Since(sent) < wait {
			sleep(ctx, min(time.Second, time.Until(deadline)))
		}
	}
}
