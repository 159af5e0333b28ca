package agwp

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"
)

const (
	watchdogInterval    = 5 * time.Second
	stillRunningWarning = "agwp: the handler is still running after its cancellation"
)

// WithMaxAbandonedHandlers sets how many handlers may keep running without a slot. A handler is abandoned if it is still running 5 seconds
// after its job timed out or its claim was lost. It keeps its goroutine. [Worker.Run] does not wait for it, and returns an error if it is still
// running. 0..1000. Defaults to 0.
func WithMaxAbandonedHandlers(handlers int) WorkerOption {
	return func(options *workerOptions) { options.maxAbandonedHandlers = handlers }
}

// watchdog warns of or abandons the handlers that keep running after their claim is lost.
type watchdog struct {
	// abandoned holds one item for each abandoned handler that is still running.
	abandoned                     chan struct{}
	occupiesWarning, freedWarning throttle
	// unfinished has the *claim of each running handler as a key, including the abandoned ones.
	unfinished sync.Map
}

// abandonAll gives up the claims of the handlers that are still running, and returns an error that names their jobs.
func (d *watchdog) abandonAll() error {
	var jobIDs []string
	for key := range d.unfinished.Range {
		c := key.(*claim)
		c.lose("its handler did not stop when the worker closed")
		jobIDs = append(jobIDs, c.job.JobId)
	}
	if jobIDs == nil {
		return nil
	}
	return fmt.Errorf("agwp: the handlers of these jobs were abandoned and are still running: %s", strings.Join(jobIDs, ", "))
}

// await returns the handler's outcome, or nil when the handler is abandoned.
func (d *watchdog) await(handling context.Context, c *claim, ended <-chan Outcome) Outcome {
	select {
	case outcome := <-ended:
		return outcome
	case <-handling.Done():
	}
	for {
		select {
		case outcome := <-ended:
			return outcome
		case <-time.After(watchdogInterval):
		}
		if lost, why := c.lost(); lost && d.abandon(c, why) {
			go func() {
				<-ended
				<-d.abandoned
			}()
			return nil
		}
	}
}

func (d *watchdog) abandon(c *claim, why string) bool {
	select {
	case d.abandoned <- struct{}{}:
		d.freedWarning.warn(stillRunningWarning+", so it was abandoned and its slot is free", "job_id", c.job.JobId, "cause", why)
		return true
	default:
		const remedy = " and occupies a slot; set or raise WithMaxAbandonedHandlers to free it"
		d.occupiesWarning.warn(stillRunningWarning+remedy, "job_id", c.job.JobId, "cause", why)
		return false
	}
}
