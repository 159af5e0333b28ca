package agwp

import (
	"math"
	"slices"
	"sync"
	"time"
)

const (
	prefetchMax       = 1_000
	pendingReportsMax = 1_000
	// windowsHeld bounds the waiting jobs and the pending reports together, in multiples of the window.
	windowsHeld = 3
	// slotWaitMax is how long a job waits for a slot before a worker with an adaptive prefetch releases it.
	slotWaitMax = time.Second
)

// WithPrefetch sets how many claimed jobs may wait for a free handler slot: 0..1000. The worker renews their leases, starts
// them in the order of their claims and releases them on shutdown. By default the worker claims about 0.1 s of work ahead,
// or nothing if its handlers are slow, and releases a job that has waited for a second.
func WithPrefetch(jobs int) WorkerOption {
	return func(options *workerOptions) { options.prefetch = &jobs }
}

// WithMaxPendingReports sets how many outcomes may await the server's acknowledgement without occupying a handler slot: 0..1000.
// A further outcome keeps its slot, as does that of a last attempt. The worker renews their leases and flushes them on shutdown.
// A listener receives a copy of such an outcome, in whose result any struct, pointer, typed slice or typed map has been decoded from JSON.
// By default, outcomes free their slots only while the handlers are fast.
func WithMaxPendingReports(reports int) WorkerOption {
	return func(options *workerOptions) { options.maxPendingReports = &reports }
}

// pipeline assigns claims to handler slots, and decides how many jobs to claim. A claim waits for a slot, runs, and then awaits the
// acknowledgement of its report, either in its slot or as a pending report.
type pipeline struct {
	options *workerOptions
	// start processes a claim in a slot, and release hands back claims that never started. Both are called with the mutex held, and must not block.
	start   func(*claim)
	release func(*claim)
	// claimable is signalled when demand may return true.
	claimable chan struct{}

	mutex  sync.Mutex
	window window
	// waiting is in claim order.
	waiting []waitingClaim
	// responses counts the claim responses.
	responses uint64
	slots     int
	pending   int
	// backlog is set if the last response had jobs that were claimed ahead.
	backlog bool
}

type waitingClaim struct {
	*claim
	response uint64
}

// demand is the size of a claim request: the jobs for free slots, and the jobs to claim ahead.
type demand struct{ free, ahead int }

func newPipeline(options *workerOptions, start, release func(*claim)) *pipeline {
	return &pipeline{
		options:   options,
		start:     start,
		release:   release,
		claimable: make(chan struct{}, 1),
		window:    window{concurrency: options.concurrency, now: time.Now},
	}
}

// demand returns the size of the next claim request, and whether to send that request now.
func (p *pipeline) demand() (demand, bool) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return p.demandLocked()
}

func (p *pipeline) demandLocked() (demand, bool) {
	allowed, least := p.sizeOrWindow(p.options.prefetch), 1
	if p.options.prefetch == nil {
		least = max(1, allowed/2)
		if p.options.maxPendingReports == nil {
			allowed = min(allowed, windowsHeld*allowed-p.pending)
		}
	}
	unused := p.freeSlots() - len(p.waiting)
	room := unused + allowed
	free := min(max(0, unused), room)
	return demand{free, min(jobsPerClaimMax, room-free)}, room >= least && (free >= 1 || p.backlog)
}

func (p *pipeline) sizeOrWindow(explicit *int) int {
	if explicit != nil {
		return *explicit
	}
	return p.window.size()
}

// freeSlots counts each pending report beyond the limit as occupying a slot.
func (p *pipeline) freeSlots() int {
	limit := p.options.concurrency + windowsHeld*jobsPerClaimMax
	if p.options.maxPendingReports != nil {
		limit = *p.options.maxPendingReports
	}
	return p.options.concurrency - p.slots - max(0, p.pending-limit)
}

// add starts or queues the claims of one response.
func (p *pipeline) add(claims []*claim, requested demand) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.backlog = len(claims) > requested.free
	p.responses++
	response := p.responses
	for _, c := range claims {
		p.waiting = append(p.waiting, waitingClaim{c, response})
	}
	p.advance()
	if p.backlog && p.options.prefetch == nil {
		time.AfterFunc(slotWaitMax, func() { p.releaseUpTo(response) })
	}
}

// next is called by a slot whose claim is done or pending. It returns the slot's next claim, or frees the slot and returns nil.
func (p *pipeline) next() *claim {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.slots--
	c := p.take()
	p.advance()
	return c
}

func (p *pipeline) hasWaiting() bool {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return len(p.waiting) > 0
}

func (p *pipeline) handlerRan(duration time.Duration) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.window.record(duration)
}

// beginPending returns whether a report may leave its slot. If so, the caller must call next, and endPending after the acknowledgement.
func (p *pipeline) beginPending() bool {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.sizeOrWindow(p.options.maxPendingReports) == 0 {
		return false
	}
	p.pending++
	return true
}

func (p *pipeline) endPending() {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.pending--
	p.advance()
}

// close releases the waiting claims. The worker must have stopped claiming.
func (p *pipeline) close() {
	p.releaseUpTo(math.MaxUint64)
}

// releaseUpTo releases the waiting claims of this response and the earlier ones. If there are any, it closes the window.
func (p *pipeline) releaseUpTo(response uint64) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.waiting = slices.DeleteFunc(p.waiting, func(each waitingClaim) bool {
		if each.response > response {
			return false
		}
		p.window.close()
		p.release(each.claim)
		return true
	})
	p.advance()
}

// take moves the first waiting claim into a free slot. It returns nil if there is no such claim or slot.
func (p *pipeline) take() *claim {
	if len(p.waiting) == 0 || p.freeSlots() <= 0 {
		return nil
	}
	first := p.waiting[0].claim
	p.waiting[0] = waitingClaim{}
	p.waiting = p.waiting[1:]
	p.slots++
	return first
}

func (p *pipeline) advance() {
	for c := p.take(); c != nil; c = p.take() {
		p.start(c)
	}
	if len(p.claimable) == 0 {
		if _, due := p.demandLocked(); due {
			p.claimable <- struct{}{}
		}
	}
}
