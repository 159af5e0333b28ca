package agwp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"
)

const (
	leaseResponseMax = 10 * time.Second
	leaseRetryPause  = 200 * time.Millisecond
	// leaseReleaseMax is longer than a server takes to restart. A shorter try leaves time for another if the connection has died.
	leaseReleaseMax    = 5 * time.Second
	leaseReleaseTryMax = 2 * time.Second
	lateRenewalsMax    = 3
)

// ErrLeaseLost is matched by [errors.Is] when another holder may have had the paths of a [FileLease].
var ErrLeaseLost = errors.New("agwp: the file lease was lost")

// FileLeaseOptions are the arguments of [Client.AcquireFileLease].
type FileLeaseOptions struct {
	// Repo is the repository that contains the paths.
	Repo string
	// Holder distinguishes this program from others with the same principal: 1 to 128 characters of A-Z a-z 0-9 . _ : / @ -.
	Holder string
	// Paths are 1 to 1000 files and directories. A directory ends in a slash.
	Paths []string
	// TTL is how long the lease lasts without a renewal: whole seconds, from 1 second to 24 hours. Defaults to 1 minute.
	TTL time.Duration
	// MaxWait is how long to wait for conflicting leases to end. The default of 0 does not wait.
	MaxWait time.Duration
	// Grace is how long the program needs to stop its work, 0 or more. A lease that cannot be renewed counts as lost this long before it
	// expires, but at most a quarter of the TTL.
	Grace time.Duration
}

// FileLease is an exclusive lease on paths of a repository. It renews itself every third of its TTL until it is closed or lost.
//
// The lease is lost when the server reports that it has ended, or when it expires on the monotonic clock while renewals fail. A paused
// process can detect the loss late, so only a write that checks the fencing token is safe, such as [Client.Integrate].
// Goroutines may share a FileLease.
type FileLease struct {
	client     *Client
	lease      Lease
	holder     string
	ttl, grace time.Duration

	ctx          context.Context
	cancel       context.CancelCauseFunc
	stopRenewing context.CancelFunc
	closeOnce    func() error

	mutex sync.Mutex
	// renewedAt is when the last successful request was sent. The server counts from later, so the lease ends here first.
	renewedAt time.Time
	closed    bool
	lost      error
}

// AcquireFileLease acquires a lease that renews itself. The caller must call [FileLease.Close], even after ctx is done.
//
// If the paths are still held after MaxWait, the error is an [Error] with [ReasonLeaseHeld]. After the first response, the wait survives a
// server restart. A [NoAnswerError] is returned at most 10 seconds after the wait; a lease that was granted anyway expires by itself.
func (c *Client) AcquireFileLease(ctx context.Context, options FileLeaseOptions) (*FileLease, error) {
	ttl := cmp.Or(options.TTL, time.Minute)
	if ttl < time.Second || ttl > leaseSecondsMax*time.Second || ttl%time.Second != 0 {
		return nil, fmt.Errorf("agwp: the TTL must be whole seconds from 1s to 24h, got %v", ttl)
	}
	if options.Grace < 0 {
		return nil, fmt.Errorf("agwp: grace must not be negative, got %v", options.Grace)
	}
	l := &FileLease{client: c.lenient(), holder: options.Holder, ttl: ttl, grace: min(options.Grace, ttl/4), renewedAt: time.Now()}
	if err := l.acquire(ctx, options); err != nil {
		return nil, err
	}
	if l.remaining() <= 0 {
		_ = l.release(ctx)
		return nil, noAnswer(fmt.Sprintf("responses are too slow to keep a lease of %v; use a longer TTL", ttl), nil)
	}
	l.ctx, l.cancel = context.WithCancelCause(ctx)
	l.closeOnce = sync.OnceValue(l.close)
	var renewing context.Context
	renewing, l.stopRenewing = context.WithCancel(context.WithoutCancel(ctx))
	go l.keepRenewing(renewing)
	return l, nil
}

// Lease returns the lease as it was granted.
func (l *FileLease) Lease() Lease {
	return l.lease
}

// FencingToken returns the lease's token, which is higher than that of every earlier lease in the repository.
func (l *FileLease) FencingToken() uint64 {
	return l.lease.FencingToken
}

// Context returns the context for the work that needs the lease. It is cancelled when the lease is lost, with a [context.Cause] that matches
// [ErrLeaseLost]. It is also cancelled by Close and by the context of [Client.AcquireFileLease].
func (l *FileLease) Context() context.Context {
	return l.ctx
}

// Close stops the renewals and releases the lease. Check the error: it matches [ErrLeaseLost] if the lease was lost, which a paused process
// may first detect here. Any other error means that the lease was not released within 5 seconds and expires by itself. Later calls return the
// same result.
func (l *FileLease) Close() error {
	return l.closeOnce()
}

func (l *FileLease) acquire(ctx context.Context, options FileLeaseOptions) error {
	if ctx.Err() != nil {
		return noAnswer("the lease was not requested: "+ctx.Err().Error(), ctx.Err())
	}
	// All tries share one request ID, because a try whose response was lost may have been granted the lease. The first try does not wait,
	// so an unreachable server is reported early.
	request := AcquireLeaseRequest{Repo: options.Repo, Holder: l.holder, Paths: options.Paths, TtlSeconds: l.ttlSeconds(),
		WaitSeconds: Ptr[int32](0), RequestId: Ptr(newRequestID())}
	deadline, giveUp := time.Now().Add(options.MaxWait), time.Now().Add(leaseResponseMax)
	for waiting := false; ; waiting = true {
		err := l.tryAcquire(ctx, request, giveUp)
		if err == nil {
			return nil
		}
		if ctx.Err() != nil {
			l.abandon(ctx, request)
			return err
		}
		held := errors.Is(err, &Error{Reason: ReasonLeaseHeld}) || errors.Is(err, &Error{Reason: ReasonStaleFencingToken})
		if !held && !(waiting && isTransient(err)) || time.Until(deadline) <= 0 {
			return err
		}
		if waiting {
			sleep(ctx, leaseRetryPause)
		}
		wait := min(max(0, time.Until(deadline)), waitSecondsMax*time.Second)
		request.WaitSeconds = Ptr(int32((wait + time.Second - 1) / time.Second))
		giveUp = time.Now().Add(wait + leaseResponseMax)
	}
}

func (l *FileLease) tryAcquire(ctx context.Context, request AcquireLeaseRequest, giveUp time.Time) error {
	ctx, cancel := context.WithDeadline(ctx, giveUp)
	defer cancel()
	lease, err := l.client.AcquireLease(ctx, request)
	if err != nil {
		return err
	}
	l.lease = *lease
	// After a wait or a late response, only a renewal establishes how long the lease still lasts.
	for renewals := 0; err == nil && renewals < lateRenewalsMax && l.age() > l.ttl/2; renewals++ {
		err = l.renew(ctx, l.client)
	}
	return err
}

// abandon releases the lease that a cancelled request may have been granted. If the repeated request creates a lease, it lasts one second.
func (l *FileLease) abandon(ctx context.Context, request AcquireLeaseRequest) {
	request.WaitSeconds, request.TtlSeconds = Ptr[int32](0), Ptr[int32](1)
	if lease, err := l.client.once(leaseReleaseTryMax).AcquireLease(context.WithoutCancel(ctx), request); err == nil {
		l.lease = *lease
		_ = l.release(ctx)
	}
}

func (l *FileLease) keepRenewing(ctx context.Context) {
	// The watchdog detects expiry even if a token source or a logger blocks this goroutine.
	watchdog := time.AfterFunc(l.ttl, func() { l.lose(errors.New("no renewal succeeded in time")) })
	defer watchdog.Stop()
	watchdog.Stop()
	for pause := l.ttl/3 - l.age(); sleep(ctx, pause); {
		watchdog.Reset(max(leaseRetryPause, l.remaining()) + leaseRetryPause)
		err := l.renew(ctx, l.client.once(max(leaseRetryPause, min(l.ttl/3, l.remaining()))))
		switch {
		case err == nil:
			watchdog.Stop()
			pause = l.ttl/3 - l.age()
		case hasLeaseEnded(err) || l.remaining() <= 0:
			l.lose(err)
			return
		case ctx.Err() == nil:
			slog.Warn("agwp: could not renew the file lease, retrying", "lease_id", l.lease.LeaseId, "error", err)
			pause = min(l.remaining(), max(leaseRetryPause, l.ttl/10))
		}
	}
}

func (l *FileLease) renew(ctx context.Context, client *Client) error {
	sent := time.Now()
	_, err := client.RenewLease(ctx, l.lease.LeaseId, RenewLeaseRequest{Holder: l.holder, FencingToken: l.FencingToken(), TtlSeconds: l.ttlSeconds()})
	if err == nil {
		l.mutex.Lock()
		defer l.mutex.Unlock()
		l.renewedAt = sent
	}
	return err
}

func (l *FileLease) lose(cause error) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	// A renewal that overlaps Close finds the lease released, which is not a loss.
	if !l.closed && l.lost == nil {
		l.lost = fmt.Errorf("%w: %w", ErrLeaseLost, cause)
		l.cancel(l.lost)
		l.stopRenewing()
	}
}

func (l *FileLease) close() error {
	l.mutex.Lock()
	l.closed = true
	lost := l.lost
	l.mutex.Unlock()
	if lost != nil {
		return lost
	}
	l.stopRenewing()
	l.cancel(nil)
	expired := l.remaining() <= 0
	err := l.release(l.ctx)
	if err == nil {
		return nil
	}
	// The monotonic clock stops while a machine sleeps, so another holder can have the paths before the lease expires here.
	if expired || errors.Is(err, &Error{Reason: ReasonStaleFencingToken}) && l.age() < l.ttl {
		return fmt.Errorf("%w: %w", ErrLeaseLost, err)
	}
	return fmt.Errorf("agwp: could not release the file lease, which expires by itself: %w", err)
}

// release ignores the cancellation of ctx.
func (l *FileLease) release(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), leaseReleaseMax)
	defer cancel()
	request := ReleaseLeaseRequest{Holder: l.holder, FencingToken: l.FencingToken()}
	for {
		_, err := l.client.once(leaseReleaseTryMax).ReleaseLease(ctx, l.lease.LeaseId, request)
		if !isTransient(err) || !sleep(ctx, leaseRetryPause) {
			return err
		}
	}
}

func (l *FileLease) age() time.Duration {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	return time.Since(l.renewedAt)
}

func (l *FileLease) remaining() time.Duration {
	return l.ttl - l.grace - l.age()
}

func (l *FileLease) ttlSeconds() *int32 {
	return Ptr(int32(l.ttl / time.Second))
}

func isTransient(err error) bool {
	return mayPass(err) || isPageOfProxy(err)
}

func hasLeaseEnded(err error) bool {
	return errors.Is(err, &Error{Code: CodeNotFound}) || errors.Is(err, &Error{Code: CodeFailedPrecondition})
}
