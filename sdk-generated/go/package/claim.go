package agwp

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const heartbeatAgainMin = 200 * time.Millisecond

var errHandlerReturned = errors.New("agwp: the handler has already returned")

// ClaimedJob is a job that this worker holds. Goroutines may share it.
type ClaimedJob struct {
	claim *claim
	log   io.Writer
}

// Job is the job as it was when claimed.
func (j *ClaimedJob) Job() Job {
	return j.claim.job
}

// ID names the job.
func (j *ClaimedJob) ID() string {
	return j.claim.job.JobId
}

// Payload is what to do; never nil.
func (j *ClaimedJob) Payload() Object {
	if j.claim.job.Payload == nil {
		return Object{}
	}
	return j.claim.job.Payload
}

// Attempts is which claim of the job this is, counted from 1.
func (j *ClaimedJob) Attempts() uint64 {
	return j.claim.job.Attempts
}

// FencingToken is the number of this claim, 1 to 4294967295: larger than that of every earlier claim of the job. The worker sends it with
// every call; give it to every store you write to for the job, so that a paused worker cannot write over what its successor wrote.
func (j *ClaimedJob) FencingToken() uint64 {
	return j.claim.fencingToken()
}

// Progress says how far the work is, 0 to 100 percent, and what it is doing, for people, at most 4096 characters; empty leaves the last
// message. It is sent with the next heartbeat, U+0000 as U+FFFD. It fails, and changes nothing, when an argument is out of its range.
func (j *ClaimedJob) Progress(percent int, message string) error {
	if percent < 0 || percent > 100 {
		return fmt.Errorf("agwp: percent must be 0..100, got %d", percent)
	}
	// The server would refuse each heartbeat, and the claim would be lost by it.
	message = strings.ReplaceAll(message, "\x00", "\uFFFD")
	if cut(message) != message {
		return fmt.Errorf("agwp: the message must be at most %d characters", textCharsMax)
	}
	j.claim.progress(int32(percent), message)
	return nil
}

// Log returns the log of this attempt, for example for the Stdout and Stderr of an exec.Cmd. Writes never wait for the network and never
// fail, and goroutines may share the writer. The worker uploads the output within a second. Output written after the handler has returned
// or the claim is lost is discarded.
func (j *ClaimedJob) Log() io.Writer {
	return j.log
}

// IsLost is true once somebody else may work on the job: stop, and touch nothing outside any more. The context of the handler is
// cancelled then, with the cause [ErrClaimLost], [ErrWaiting] or [ErrWaitingForChildren].
func (j *ClaimedJob) IsLost() bool {
	j.claim.mutex.Lock()
	defer j.claim.mutex.Unlock()
	return j.claim.state == claimLost
}

type claimState int

const (
	claimHeld claimState = iota
	claimEnding
	claimEnded
	claimLost
)

// claim is one claim from when it was given until it is ended or lost. It heartbeats at a third of the lease; when the server cannot be
// reached the claim is kept until its lease has run out by this machine's own monotonic clock, since until then nobody else gets the job.
type claim struct {
	job          Job
	label        string
	leaseSeconds int32
	lease        time.Duration
	heartbeats   *heartbeats
	// handling is the context that the handler runs in, and stopHandler cancels it.
	handling    context.Context
	stopHandler context.CancelCauseFunc
	log         *logUploader
	// deadline is zero and timeout is nil if the job has no timeout.
	deadline    time.Time
	timeout     *time.Timer
	secrets     *secrets
	unreachable *throttle
	steps       *steps
	// mayBeReleased is set while a step that may wait is being saved.
	mayBeReleased atomic.Bool

	mutex     sync.Mutex
	state     claimState
	whyLost   string
	cancelled bool
	// waiting is the handler's cause if the state is claimLost only because the job waits in a step.
	waiting   error
	leaseEnds time.Time
	next      *time.Timer
	watch     *time.Timer
	percent   *int32
	message   *string
}

func (c *claim) fencingToken() uint64 {
	return c.job.Attempts
}

func (c *claim) isLastAttempt() bool {
	if used := c.job.AttemptsUsed; used != nil {
		return *used >= c.job.MaxAttempts
	}
	return c.job.Attempts >= c.job.MaxAttempts
}

// startTimeout treats the claim as lost when the job's timeout expires. The server ends the attempt by itself.
func (c *claim) startTimeout() {
	if seconds := c.job.TimeoutSeconds; seconds != nil && *seconds > 0 {
		c.deadline = time.Now().Add(time.Duration(*seconds) * time.Second)
		c.timeout = time.AfterFunc(c.untilTimeout(), c.timeOut)
	}
}

func (c *claim) timeOut() {
	c.lose(fmt.Sprintf("its timeout of %d s expired", *c.job.TimeoutSeconds))
}

// checkLost reports whether the claim is lost, and why. It reads the clock, because timers fire late in a process that was suspended.
func (c *claim) checkLost() (lost bool, why string) {
	c.mutex.Lock()
	leaseLeft := time.Until(c.leaseEnds)
	c.mutex.Unlock()
	if c.untilTimeout() <= 0 {
		c.timeOut()
	} else if leaseLeft <= 0 {
		c.lose("its lease expired before its handler started")
	}
	return c.lost()
}

func (c *claim) lost() (lost bool, why string) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return c.state == claimLost, c.whyLost
}

func (c *claim) untilTimeout() time.Duration {
	if c.deadline.IsZero() {
		return math.MaxInt64
	}
	return time.Until(c.deadline)
}

func (c *claim) wasCancelled() bool {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return c.cancelled
}

func (c *claim) isWaiting() bool {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return c.waiting != nil
}

func (c *claim) errUnlessHeld() error {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	switch {
	case c.state == claimHeld && !c.steps.closed.Load():
		return nil
	case c.waiting != nil:
		return c.waiting
	case c.state == claimLost:
		return fmt.Errorf("%w: %s", ErrClaimLost, c.whyLost)
	}
	return errHandlerReturned
}

func (c *claim) progress(percent int32, message string) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.percent = &percent
	if message != "" {
		c.message = &message
	}
}

// beginEnd says that the outcome is about to be reported. False, and why, when the claim was lost before: nothing is to be reported then.
// From now on the answer to the report tells whether it is lost; heartbeats only keep it until end is called.
func (c *claim) beginEnd() (held bool, whyLost string) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.state == claimLost {
		return false, c.whyLost
	}
	c.state = claimEnding
	return true, ""
}

// end ends the heartbeats: what became of the report is known, or will not be.
func (c *claim) end() {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.state != claimLost {
		c.state = claimEnded
	}
	c.next.Stop()
	c.endWatch()
	if c.timeout != nil {
		c.timeout.Stop()
	}
	c.log.abort()
	c.steps.end(errHandlerReturned)
	c.heartbeats.forget(c)
	c.stopHandler(nil)
}

// heartbeatIn has the next heartbeat sent after the time given, unless the claim has ended.
func (c *claim) heartbeatIn(ctx context.Context, wait time.Duration) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.state != claimHeld && c.state != claimEnding {
		return
	}
	c.endWatch()
	if c.next != nil {
		// It may have gone with the heartbeat of another claim, before its own time came.
		c.next.Stop()
	}
	c.next = c.heartbeats.sendIn(ctx, wait, c)
}

// endWatch is called with the mutex held.
func (c *claim) endWatch() {
	if c.watch != nil {
		c.watch.Stop()
	}
}

// heartbeat is what is sent now. The lease is watched from outside that call, which a source of the token that ignores its context can hold
// up for ever; a call that ends in its time tells better what became of it.
func (c *claim) heartbeat() HeartbeatJobRequest {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.endWatch()
	if c.state == claimHeld {
		c.watch = time.AfterFunc(max(heartbeatAgainMin, time.Until(c.leaseEnds))+heartbeatAgainMin, c.runOut)
	}
	return HeartbeatJobRequest{
		Worker:        c.label,
		FencingToken:  Ptr(c.fencingToken()),
		LeaseSeconds:  &c.leaseSeconds,
		Progress:      c.percent,
		StatusMessage: c.message,
		OmitPayload:   Ptr(true),
	}
}

// mayTake is how long a heartbeat may take that is sent now, so that it can be sent again before the lease runs out.
func (c *claim) mayTake() time.Duration {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return max(heartbeatAgainMin, min(c.lease/3, time.Until(c.leaseEnds)))
}

// beat sends a heartbeat for this claim alone.
func (c *claim) beat(ctx context.Context) {
	sent := time.Now()
	_, err := c.heartbeats.client.once(c.mayTake()).HeartbeatJob(ctx, c.job.JobId, c.heartbeat())
	c.told(ctx, sent, err)
}

// told hears what came of a heartbeat.
func (c *claim) told(ctx context.Context, sent time.Time, err error) {
	var lost *LostClaimError
	switch {
	case errors.As(err, &lost):
		c.mutex.Lock()
		left := time.Until(c.leaseEnds)
		c.mutex.Unlock()
		if c.mayBeReleased.Load() && left > 0 {
			// The step's response decides whether this is a loss. If that response never arrives, a later heartbeat does.
			c.heartbeatIn(ctx, min(left, max(heartbeatAgainMin, c.lease/10)))
			return
		}
		c.rejected(lost)
	case err == nil:
		c.mutex.Lock()
		// From before the call: the server's lease began later, so this one ends first.
		c.leaseEnds = sent.Add(c.lease)
		c.mutex.Unlock()
		c.heartbeatIn(ctx, max(0, c.lease/3-time.Since(sent)))
	case ctx.Err() == nil:
		c.unreachable.warn(unreachableWarning, "error", err)
		c.mutex.Lock()
		left := time.Until(c.leaseEnds)
		c.mutex.Unlock()
		if left > 0 {
			// A server that asks for time gets half of what is left at most.
			c.heartbeatIn(ctx, min(left, max(heartbeatAgainMin, c.lease/10, min(retryAfter(err), left/2))))
			return
		}
		c.runOut()
	}
}

func (c *claim) runOut() {
	c.lose("its lease expired while the server was unreachable")
}

func (c *claim) rejected(lost *LostClaimError) {
	c.mutex.Lock()
	c.cancelled = c.cancelled || lost.refusal.Reason == ReasonJobCancelled
	c.mutex.Unlock()
	c.lose(lost.Error())
}

func (c *claim) lose(why string) {
	c.stop(why, ErrClaimLost)
}

// stop cancels the handler with the cause, and ensures that nothing is reported.
func (c *claim) stop(why string, cause error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	// A heartbeat that was under way when the claim ended finds it ended: that is no loss.
	if c.state == claimHeld {
		c.state = claimLost
		c.whyLost = why
		if errors.Is(cause, ErrWaiting) {
			c.waiting = cause
		}
		c.log.abort()
		c.stopHandler(cause)
		c.steps.end(cause)
	}
}
