package agwp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"regexp"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	jobsPerClaimMax     = 1_000
	unavailablePauseMax = 5 * time.Second
	releaseWithin       = 30 * time.Second
	// concurrentReleases bounds the requests that release jobs which never started.
	concurrentReleases = 16
	// A handler that obeys its cancellation within this time causes no warning.
	cancellationWithin = time.Second
	// For reports that are broken off to tell the listener so.
	tellWithin = time.Second
	// A worker that does not let the server wait must not keep it busy.
	emptyClaimsApartMin = 100 * time.Millisecond

	leaseSecondsMax = 86_400
	waitSecondsMax  = 60
	concurrencyMax  = 1_000
	queuesMax       = 32
)

var (
	labelPattern = regexp.MustCompile(`^[A-Za-z0-9._:/@-]{1,128}$`)
	queuePattern = regexp.MustCompile(`^[A-Za-z0-9._:-]{1,128}$`)
)

// Handler does the job and says how that ended. Its context is cancelled when the claim is lost or the job times out ([ErrClaimLost]), or
// the worker closes and its grace is over ([ErrWorkerClosed]); what it returns after that is not reported, unless the worker closes and
// the handler never called Done or saw an error from Err. The context's deadline is the job's timeout, after which Err is context.Canceled. An
// error, a panic and a nil outcome each fail the attempt, to be tried again after the server's backoff. A result that cannot be stored makes
// the job dead with the reason invalid_result.
type Handler func(ctx context.Context, job *ClaimedJob) (Outcome, error)

// Listener hears what a worker does, for logs and progress lines. Each function may be nil; they are called on the worker's goroutines: be
// quick, expect several calls at once, and do not panic, which ends the program.
type Listener struct {
	// Claimed hears that a job was claimed and its handler begins.
	Claimed func(job Job)
	// Reported hears that the server has taken the outcome.
	Reported func(job Job, outcome Outcome)
	// Released hears that the claim went back unused, since the worker closes, the handler postponed the job, or the job waits in a step.
	Released func(job Job)
	// Lost hears that the claim was lost or the job timed out, so the handler was stopped and nothing is reported; why is in words.
	Lost func(job Job, why string)
	// Unknown hears that no answer came to the outcome, so whether the server has it is not known; the lease will tell.
	Unknown func(job Job, outcome Outcome)
	// Unavailable hears that the server could not be reached for a claim; the worker tries again.
	Unavailable func(err error)
}

type workerOptions struct {
	leaseSeconds   int
	waitSeconds    int
	concurrency    int
	grace          time.Duration
	requireFencing bool
	listener       Listener

	// These sizes are adaptive if nil.
	prefetch          *int
	maxPendingReports *int

	logStackTraces       bool
	maxAbandonedHandlers int
}

// WorkerOption changes how a worker works.
type WorkerOption func(*workerOptions)

// WithLeaseSeconds says for how many seconds a claim is held without a heartbeat; one is sent at each third of it. 1..86400. Defaults to 60.
func WithLeaseSeconds(seconds int) WorkerOption {
	return func(options *workerOptions) { options.leaseSeconds = seconds }
}

// WithWaitSeconds says for how many seconds the server holds a claim open while there is no job. 0..60. Defaults to 20.
func WithWaitSeconds(seconds int) WorkerOption {
	return func(options *workerOptions) { options.waitSeconds = seconds }
}

// WithConcurrency says how many jobs run at once, each on a goroutine of its own. 1..1000. Defaults to 1.
func WithConcurrency(jobs int) WorkerOption {
	return func(options *workerOptions) { options.concurrency = jobs }
}

// WithGrace says how long a worker that closes lets its handlers run before it cancels them. 0 or more. Defaults to 10 seconds.
func WithGrace(grace time.Duration) WorkerOption {
	return func(options *workerOptions) { options.grace = grace }
}

// WithRequireFencing works only on servers that say they check fencing tokens: on another the worker
// hands back what it was given and ends with [UnfencedServerError]. Not required by default: the token is sent anyhow.
func WithRequireFencing() WorkerOption {
	return func(options *workerOptions) { options.requireFencing = true }
}

// WithListener says who hears what the worker does. Defaults to nobody.
func WithListener(listener Listener) WorkerOption {
	return func(options *workerOptions) { options.listener = listener }
}

// Worker claims jobs and runs a handler for each, heartbeats meanwhile and reports how it ended.
//
// When the server says that a claim is lost, or its lease has run out while the server could not be reached, the handler's context is
// cancelled and nothing is reported. A worker that closes claims no more, gives its handlers a grace time, then cancels them and hands
// their claims back.
type Worker struct {
	client      *Client
	label       string
	queues      []string
	handler     Handler
	options     workerOptions
	reports     *reports
	watchdog    watchdog
	unreachable throttle

	// claiming ends when the worker closes; draining is set when its grace is over.
	claiming     context.Context
	stopClaiming context.CancelFunc
	draining     atomic.Bool
	// waiting ends at a second signal.
	waiting     context.Context
	stopWaiting context.CancelFunc
	// handlers counts the running handlers, except the abandoned ones.
	handlers  activity
	releasing semaphore
	running   sync.WaitGroup
	started   atomic.Bool
	ended     chan struct{}
	// wasAnswered is set by the first claim that was.
	wasAnswered atomic.Bool
}

// session is what the goroutines of one run share: contexts that outlast the closing of the worker.
type session struct {
	// asked alone does not outlast it: it is that of Run, whose end closes the worker.
	asked    context.Context
	handling context.Context
	stop     context.CancelCauseFunc
	// reporting carries heartbeats and reports.
	reporting  context.Context
	heartbeats *heartbeats
	pipeline   *pipeline
	// stepClient makes the calls of handlers.
	stepClient *Client
}

// NewWorker makes a worker; Run starts it. The label names it beside others of the same principal, 1 to 128 characters of
// A-Z a-z 0-9 . _ : / @ -; two that run at once need different ones. There are 1 to 32 queues. It fails when an argument is out of its
// range; the error says which.
func NewWorker(client *Client, label string, queues []string, handler Handler, options ...WorkerOption) (*Worker, error) {
	chosen := workerOptions{leaseSeconds: 60, waitSeconds: 20, concurrency: 1, grace: 10 * time.Second, logStackTraces: true}
	for _, option := range options {
		option(&chosen)
	}
	if err := check(client, label, queues, handler, chosen); err != nil {
		return nil, err
	}
	client = client.lenient()
	w := &Worker{
		client:    client,
		label:     label,
		queues:    slices.Clone(queues),
		handler:   handler,
		options:   chosen,
		reports:   newReports(client, time.Duration(chosen.leaseSeconds)*time.Second),
		releasing: make(semaphore, concurrentReleases),
		ended:     make(chan struct{}),
	}
	w.claiming, w.stopClaiming = context.WithCancel(context.Background())
	w.waiting, w.stopWaiting = context.WithCancel(context.Background())
	w.watchdog.abandoned = make(chan struct{}, chosen.maxAbandonedHandlers)
	return w, nil
}

func check(client *Client, label string, queues []string, handler Handler, options workerOptions) error {
	if client == nil || handler == nil {
		return errors.New("agwp: a worker needs a client and a handler")
	}
	if !labelPattern.MatchString(label) {
		return fmt.Errorf("agwp: label must be 1..128 characters of A-Z a-z 0-9 . _ : / @ -, got %q", label)
	}
	if len(queues) < 1 || len(queues) > queuesMax {
		return fmt.Errorf("agwp: there must be 1..%d queues, got %d", queuesMax, len(queues))
	}
	for _, queue := range queues {
		if !queuePattern.MatchString(queue) {
			return fmt.Errorf("agwp: a queue must be 1..128 characters of A-Z a-z 0-9 . _ : -, got %q", queue)
		}
	}
	if options.grace < 0 {
		return fmt.Errorf("agwp: grace must not be negative, got %v", options.grace)
	}
	return errors.Join(
		inRange("lease_seconds", options.leaseSeconds, 1, leaseSecondsMax),
		inRange("wait_seconds", options.waitSeconds, 0, waitSecondsMax),
		inRange("concurrency", options.concurrency, 1, concurrencyMax),
		inRange("max_abandoned_handlers", options.maxAbandonedHandlers, 0, concurrencyMax),
		inRange("prefetch", *cmp.Or(options.prefetch, new(int)), 0, prefetchMax),
		inRange("max_pending_reports", *cmp.Or(options.maxPendingReports, new(int)), 0, pendingReportsMax))
}

func inRange(name string, value, least, most int) error {
	if value < least || value > most {
		return fmt.Errorf("agwp: %s must be %d..%d, got %d", name, least, most, value)
	}
	return nil
}

// Run claims and works until the context ends or [Worker.Close] is called, which are the same: the worker claims no more, waits the grace
// for its handlers, then cancels them and hands their claims back, and Run returns nil. It waits without a limit for a handler that
// ignores the cancellation, and renews its lease.
//
// It closes in the same way and returns an error when the server refuses the claims themselves, for example for a queue name that is none
// ([Error]) or because it refuses the token ([AccessRefusedError]), or when fencing is required and the server does not check it
// ([UnfencedServerError]). It also returns an error if an abandoned handler is still running, or if reports are unanswered 30 seconds after the
// last handler has returned; the listener then receives Unknown. Run logs each error that it returns. A worker runs once.
func (w *Worker) Run(ctx context.Context) error {
	if !w.started.CompareAndSwap(false, true) {
		return w.logStop(errors.New("agwp: a worker runs once; make another"))
	}
	defer close(w.ended)
	defer context.AfterFunc(ctx, w.stopClaiming)()

	kept := context.WithoutCancel(ctx)
	handling, stop := context.WithCancelCause(kept)
	reporting, stopReporting := context.WithCancel(kept)
	defer stopReporting()
	run := &session{
		asked:      ctx,
		handling:   handling,
		stop:       stop,
		reporting:  reporting,
		heartbeats: newHeartbeats(w.client, w.reports.lease),
		stepClient: w.client.strict(),
	}
	run.pipeline = newPipeline(&w.options, func(c *claim) { w.startSlot(run, c) }, func(c *claim) { w.handBack(run, c) })

	err := w.logStop(w.claimUntilClosed(run))
	w.stopClaiming()
	run.pipeline.close()
	return errors.Join(err, w.logStop(errors.Join(w.drain(run, stopReporting), w.watchdog.abandonAll())))
}

// logStop logs and returns an error that stops the worker, because the caller of Run may be a go statement.
func (w *Worker) logStop(err error) error {
	if err != nil {
		message := fmt.Sprintf("agwp: worker %s stopped: %v", w.label, err)
		if rejection := (*Error)(nil); errors.As(err, &rejection) {
			message += fmt.Sprintf(" (%s, HTTP %d)", rejection.Code, rejection.Status)
		}
		slog.Error(w.client.transport.secrets.mask(message))
	}
	return err
}

// Close is as the end of Run's context, and waits until Run has returned. A handler or a listener would wait for itself: it says
// go worker.Close(), or cancels that context.
func (w *Worker) Close() {
	w.stopClaiming()
	if w.started.Load() {
		<-w.ended
	}
}

// isClosing asks the context of Run too: what follows its end runs on another goroutine, and may come after a claim.
func (w *Worker) isClosing(run *session) bool {
	return w.claiming.Err() != nil || run.asked.Err() != nil
}

func (w *Worker) claimUntilClosed(run *session) error {
	for !w.isClosing(run) {
		size, due := run.pipeline.demand()
		if !due {
			select {
			case <-run.pipeline.claimable:
			case <-w.claiming.Done():
			}
			continue
		}
		sent := time.Now()
		claims, err := w.claim(run, w.request(newRequestID(), w.options.waitSeconds, size), sent)
		if err != nil {
			return err
		}
		run.pipeline.add(claims, size)
		if len(claims) == 0 && size.free > 0 {
			sleep(w.claiming, emptyClaimsApartMin-time.Since(sent))
		}
	}
	return nil
}

func (w *Worker) request(requestID string, waitSeconds int, size demand) ClaimJobRequest {
	request := ClaimJobRequest{
		Queues:       w.queues,
		Worker:       w.label,
		LeaseSeconds: Ptr(int32(w.options.leaseSeconds)),
		WaitSeconds:  Ptr(int32(0)),
		RequestId:    &requestID,
	}
	if size.free > 0 {
		request.MaxJobs, request.WaitSeconds = Ptr(int32(size.free)), Ptr(int32(waitSeconds))
	}
	if size.ahead > 0 {
		request.MaxJobsAhead = Ptr(int32(size.ahead))
	}
	return request
}

// claim repeats one claim request until it is answered: an answer that was lost must not strand the jobs in it. They may have been given as
// early as sent. It answers no jobs when the worker closes.
func (w *Worker) claim(run *session, request ClaimJobRequest, sent time.Time) ([]*claim, error) {
	// A job may be given at the start of a wait as well as at its end, so no wait excuses more than half of the lease.
	lateAfter := min(time.Duration(*request.WaitSeconds)*time.Second+w.reports.lease/3, w.reports.lease/2)
	for {
		answer, err := w.client.ClaimJob(w.claiming, request)
		if err == nil && w.options.requireFencing && (answer.FencingEnforced == nil || !*answer.FencingEnforced) {
			w.handBack(run, w.holdAll(run, answer.Jobs, false)...)
			return nil, &UnfencedServerError{}
		}
		if err == nil {
			w.wasAnswered.Store(true)
			return w.holdAll(run, answer.Jobs, time.Since(sent) > lateAfter), nil
		}
		if w.claiming.Err() != nil {
			break
		}
		// A proxy has no route while its servers are replaced; before the first answer the URL is more likely wrong.
		if !mayPass(err) && !(w.wasAnswered.Load() && isPageOfProxy(err)) {
			return nil, err
		}
		w.unreachable.warn(unreachableWarning, "error", err)
		if w.options.listener.Unavailable != nil {
			w.options.listener.Unavailable(err)
		}
		sleep(w.claiming, retryAfter(err)+rand.N(unavailablePauseMax))
	}
	w.takeBack(run, *request.RequestId)
	return nil, nil
}

// takeBack hands back what a claim that was broken off may have been given. Asked again under its id the server names it.
func (w *Worker) takeBack(run *session, requestID string) {
	w.running.Add(1)
	go func() {
		defer w.running.Done()
		answer, err := w.client.ClaimJob(run.reporting, w.request(requestID, 0, demand{free: 1}))
		if err != nil {
			slog.Debug("agwp: could not ask for the jobs of the last claim, their leases will run out", "error", err)
			return
		}
		w.handBack(run, w.holdAll(run, answer.Jobs, false)...)
	}()
}

// handBack releases claims whose handlers never started. It does not block.
func (w *Worker) handBack(run *session, claims ...*claim) {
	for _, c := range claims {
		w.running.Add(1)
		go func() {
			defer w.running.Done()
			defer c.end()
			w.releasing.acquire()
			defer w.releasing.release()
			w.release(run, c, nil)
		}()
	}
}

func (w *Worker) holdAll(run *session, jobs []Job, late bool) []*claim {
	claims := make([]*claim, len(jobs))
	for i := range jobs {
		claims[i] = w.hold(run, &jobs[i], late)
	}
	return claims
}

// hold starts to renew the job's lease, immediately if the claim is late: it may then be older than the response.
func (w *Worker) hold(run *session, job *Job, late bool) *claim {
	c := &claim{
		job:          *job,
		label:        w.label,
		leaseSeconds: int32(w.options.leaseSeconds),
		lease:        w.reports.lease,
		heartbeats:   run.heartbeats,
		unreachable:  &w.unreachable,
		steps:        newSteps(run.reporting, run.stepClient),
		secrets:      w.client.transport.secrets,
		leaseEnds:    time.Now().Add(w.reports.lease),
	}
	c.handling, c.stopHandler = context.WithCancelCause(run.handling)
	c.log = newLogUploader(run.reporting, w.client, c)
	c.startTimeout()
	wait := c.lease / 3
	if late {
		wait = 0
	}
	c.heartbeatIn(run.reporting, wait)
	return c
}

// startSlot processes claims on one goroutine until the pipeline has none for it.
func (w *Worker) startSlot(run *session, c *claim) {
	w.running.Add(1)
	go func() {
		defer w.running.Done()
		for c != nil {
			if c = w.work(run, c); c == nil {
				c = run.pipeline.next()
			}
		}
	}()
}

// work returns when the claim no longer needs its slot. It returns the job that the report claimed for that slot, or nil.
func (w *Worker) work(run *session, c *claim) *claim {
	outcome := w.execute(run, c)
	if outcome == nil {
		c.end()
		return nil
	}
	if c.isLastAttempt() || !run.pipeline.beginPending() {
		return w.report(run, c, outcome, !run.pipeline.hasWaiting() && !w.isClosing(run))
	}
	copied := snapshot(outcome)
	w.running.Add(1)
	go func() {
		defer w.running.Done()
		defer run.pipeline.endPending()
		w.report(run, c, copied, false)
	}()
	return nil
}

// execute runs the handler, uploads its log and returns the outcome to report. It returns nil if the claim was released or lost.
func (w *Worker) execute(run *session, c *claim) Outcome {
	if lost, why := c.checkLost(); lost {
		w.endLost(run, c, why)
		return nil
	}
	// Counted before the check, so that a closing worker misses no handler.
	w.handlers.add(1)
	if w.isClosing(run) {
		w.handlers.add(-1)
		// The answer and the closing crossed.
		w.release(run, c, nil)
		return nil
	}
	if w.options.listener.Claimed != nil {
		w.options.listener.Claimed(c.job)
	}
	ctx := &handlerContext{Context: c.handling, deadline: c.deadline}
	started := time.Now()
	outcome := w.watchdog.await(c.handling, c, w.startHandler(ctx, c))
	run.pipeline.handlerRan(time.Since(started))
	w.handlers.add(-1)
	if c.untilTimeout() <= 0 {
		// A handler that obeys the deadline may return before the timer fires.
		c.timeOut()
	}
	lost, why := c.lost()
	if outcome == nil {
		// The handler is still running, so the job's concurrency key is not freed.
		w.tellLost(c, why)
		return nil
	}
	if w.draining.Load() && c.steps.fatal.Load() == nil && (isRetry(outcome) || ctx.observed.Load()) {
		if !isRetry(outcome) && !lost {
			slog.Warn("agwp: the outcome was discarded, because the handler may have stopped early for the shutdown; the job will run again",
				"job_id", c.job.JobId)
		}
		w.release(run, c, nil)
		return nil
	}
	if _, _, release := outcome.report(); release != nil {
		w.release(run, c, release.DelaySeconds)
		return nil
	}
	if held, why := c.beginEnd(); !held {
		w.endLost(run, c, why)
		return nil
	}
	c.log.close()
	return outcome
}

// report sends the outcome and ends the claim. With claimNext, it returns the job that the report claimed, or nil.
func (w *Worker) report(run *session, c *claim, outcome Outcome, claimNext bool) *claim {
	defer c.end()
	var next *ClaimNext
	if claimNext {
		next = &ClaimNext{Queues: w.queues, LeaseSeconds: Ptr(int32(w.options.leaseSeconds)), RequestId: Ptr(newRequestID())}
	}
	sent := time.Now()
	result, answer := w.reports.report(run.reporting, c, &outcome, next)
	listener := w.options.listener
	switch {
	case result == reportLost:
		w.tellLost(c, "the server refused its outcome: the claim was lost before")
	case result == reportTaken && listener.Reported != nil:
		listener.Reported(c.job, outcome)
	case result == reportUnknown && listener.Unknown != nil:
		listener.Unknown(c.job, outcome)
	}
	if next == nil {
		return nil
	}
	return w.given(run, *next.RequestId, answer, sent)
}

// given is the job that a report brought. When nobody heard the answer it is asked for under the same id, which claims one if the report did
// not.
func (w *Worker) given(run *session, requestID string, answer *Job, sent time.Time) *claim {
	if answer != nil {
		if answer.NextJob == nil {
			return nil
		}
		return w.hold(run, answer.NextJob, time.Since(sent) > w.reports.lease/3)
	}
	jobs, err := w.claim(run, w.request(requestID, 0, demand{free: 1}), sent)
	if err != nil {
		slog.Debug("agwp: the claims are refused, as the next one of the worker will hear too", "error", err)
	}
	if len(jobs) == 0 {
		return nil
	}
	return jobs[0]
}

// startHandler runs the handler in a goroutine of its own, which runtime.Goexit may end.
func (w *Worker) startHandler(ctx *handlerContext, c *claim) <-chan Outcome {
	var failures io.Writer = c.log
	if !w.options.logStackTraces {
		failures = io.Discard
	}
	ended := make(chan Outcome)
	w.watchdog.unfinished.Store(c, nil)
	go func() {
		outcome := Retry("handler_failed", "the handler ended its goroutine, as t.Fatal does")
		defer func() {
			outcome = c.settle(outcome)
			w.watchdog.unfinished.Delete(c)
			ended <- outcome
		}()
		outcome = runHandler(ctx, w.handler, &ClaimedJob{c, c.log}, failures)
	}()
	return ended
}

// runHandler writes an error or a panic to failures.
func runHandler(handling context.Context, handler Handler, job *ClaimedJob, failures io.Writer) (outcome Outcome) {
	mask := job.claim.secrets.mask
	// The worker's boundary: whatever a handler does ends its attempt, never this program, and never in silence.
	defer func() {
		if thrown := recover(); thrown != nil {
			message := mask(fmt.Sprint(thrown))
			slog.Warn("agwp: the handler panicked", "job_id", job.ID(), "panic", message, "stack", string(debug.Stack()))
			fmt.Fprintf(failures, "%spanic: %s\n\n%s", failureHeading, message, debug.Stack())
			outcome = Retry("handler_failed", cut("panic: "+message))
		}
	}()
	outcome, err := handler(handling, job)
	if job.claim.isWaiting() {
		return Postpone(0)
	}
	if err == nil && outcome == nil {
		return Retry("no_outcome", "the handler returned no outcome")
	}
	if err == nil {
		if err = checkResult(outcome); err == nil {
			return outcome
		}
	}
	message := mask(err.Error())
	var terminal terminalError
	if errors.As(err, &terminal) || handling.Err() == nil {
		slog.Warn("agwp: the handler failed", "job_id", job.ID(), "error", message)
		fmt.Fprint(failures, mask(describeError(err)))
	}
	if terminal != nil {
		return Dead(terminal.reason(), cut(message))
	}
	return Retry("handler_failed", cut(message))
}

// settle waits for the steps that outlive the handler, and returns the outcome of the attempt.
func (c *claim) settle(outcome Outcome) Outcome {
	c.steps.close()
	if c.isWaiting() {
		return Postpone(0)
	}
	if fatal := c.steps.fatal.Load(); fatal != nil {
		outcome = Dead(fatal.Reason, cut(fatal.message))
	}
	return c.secrets.maskFailure(outcome)
}

func (w *Worker) endLost(run *session, c *claim, why string) {
	w.tellLost(c, why)
	if c.wasCancelled() && !c.isWaiting() && c.job.ConcurrencyKey != nil {
		w.reports.freeKey(run.reporting, c)
	}
}

func (w *Worker) release(run *session, c *claim, delaySeconds *int32) {
	if held, why := c.beginEnd(); !held {
		w.endLost(run, c, why)
		return
	}
	c.log.close()
	switch w.reports.release(run.reporting, c, delaySeconds) {
	case reportTaken:
		if w.options.listener.Released != nil {
			w.options.listener.Released(c.job)
		}
	case reportLost:
		w.tellLost(c, "the server refused the release: the claim was lost before")
	case reportUnknown:
		slog.Warn("agwp: no answer to the release, the lease will run out", "job_id", c.job.JobId)
	}
}

func (w *Worker) tellLost(c *claim, why string) {
	if c.isWaiting() {
		if w.options.listener.Released != nil {
			w.options.listener.Released(c.job)
		}
	} else if w.options.listener.Lost != nil {
		w.options.listener.Lost(c.job, why)
	}
}

// drain waits for running handlers for the grace time, then cancels them and waits until their claims are handed back.
func (w *Worker) drain(run *session, stopReporting func()) error {
	finished := make(chan struct{})
	go func() {
		w.running.Wait()
		close(finished)
	}()
	defer run.stop(ErrWorkerClosed)
	select {
	case <-finished:
		return nil
	case <-time.After(w.options.grace):
	case <-w.waiting.Done():
	}
	w.draining.Store(true)
	run.stop(ErrWorkerClosed)
	w.awaitHandlers()
	err := errors.New("agwp: a second signal ended the shutdown; the remaining leases will expire")
	select {
	case <-finished:
		return nil
	case <-time.After(releaseWithin):
		err = fmt.Errorf("agwp: the last reports did not end within %v; their leases will expire", releaseWithin)
	case <-w.waiting.Done():
	}
	stopReporting()
	select {
	case <-finished:
	case <-time.After(tellWithin):
	}
	return err
}

// awaitHandlers waits for the cancelled handlers until a second signal. Their heartbeats continue.
func (w *Worker) awaitHandlers() {
	slow := time.After(cancellationWithin)
	for busy := w.handlers.busy(); busy != nil; busy = w.handlers.busy() {
		select {
		case <-busy:
		case <-slow:
			slog.Warn(fmt.Sprintf("agwp: worker %s is waiting for handlers that have not stopped, and keeps renewing their leases", w.label))
		case <-w.waiting.Done():
			return
		}
	}
}
