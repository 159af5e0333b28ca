package agwp

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	reportsPerRequestMax = 1_000
	claimsPerRequestMax  = 100
	// requestBytesMax leaves a margin below the 1 MiB body limit that proxies commonly have, because sizes are estimates.
	requestBytesMax = 768 << 10
	// reportWaitMax is doubled for each further call under way: a server that is slow since it has much to do gets fewer and fuller ones.
	reportWaitMax        = 10 * time.Millisecond
	reportWaitDoubledMax = 3
	// urgentRequestsMax lets the reports of quick single-attempt jobs share requests.
	urgentRequestsMax = 2

	leasesWithoutCallsForMany = 2
)

// callsForMany says whether a call for many is worth a try. A 1.0.0 server has none; after two leases it may have been upgraded.
type callsForMany struct {
	lease time.Duration
	again atomic.Pointer[time.Time]
}

func (m *callsForMany) areTried() bool {
	again := m.again.Load()
	return again == nil || time.Now().After(*again)
}

func (m *callsForMany) refused(err error) {
	if isOfNoOperation(err) {
		m.again.Store(Ptr(time.Now().Add(leasesWithoutCallsForMany * m.lease)))
	}
}

// sharedCalls sends reports of one kind, those that wait at the same moment in one call (ADR-0030). One that finds none under way is sent at
// once; those that come meanwhile go together when it is answered, or after 10 ms: none waits for the lost answer to another.
type sharedCalls[R any] struct {
	one  func(ctx context.Context, report R) (*Job, error)
	many func(ctx context.Context, reports []R) ([]JobResult, error)

	callsForMany callsForMany
	// fallbacks is shared with [reports].
	fallbacks semaphore

	mutex   sync.Mutex
	waiting []*sharedCall[R]
	sending int
	// sendingUrgent counts the requests in flight that carry an urgent report.
	sendingUrgent int
	// starting is set while a goroutine is about to collect the waiting reports.
	starting bool
}

// reportTraits is what batching needs to know about a report.
type reportTraits struct {
	// bytes is the approximate size of the report as JSON.
	bytes      int
	claimsNext bool
	// urgent starts a request immediately, unless urgentRequestsMax requests with urgent reports are in flight.
	urgent bool
}

// sharedCall is a report that waits. If the batch does not settle it, it is sent alone.
type sharedCall[R any] struct {
	reportTraits
	report  R
	told    chan struct{}
	settled bool
	job     *Job
	err     error
}

// send returns what the call for one does, except that the job may be nil unless the report claims the next job.
func (s *sharedCalls[R]) send(ctx context.Context, report R, traits reportTraits) (*Job, error) {
	if s.callsForMany.areTried() {
		mine := &sharedCall[R]{reportTraits: traits, report: report, told: make(chan struct{})}
		s.add(ctx, mine)
		<-mine.told
		if mine.settled {
			return mine.job, mine.err
		}
	}
	s.fallbacks.acquire()
	defer s.fallbacks.release()
	return s.one(ctx, report)
}

func (s *sharedCalls[R]) add(ctx context.Context, mine *sharedCall[R]) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.waiting = append(s.waiting, mine)
	if s.sending == 0 || mine.urgent && s.sendingUrgent < urgentRequestsMax {
		s.begin(ctx)
	} else if len(s.waiting) == 1 {
		time.AfterFunc(reportWaitMax<<min(s.sending-1, reportWaitDoubledMax), func() {
			s.mutex.Lock()
			defer s.mutex.Unlock()
			if len(s.waiting) > 0 && s.waiting[0] == mine {
				s.begin(ctx)
			}
		})
	}
}

// begin is called with the mutex held.
func (s *sharedCalls[R]) begin(ctx context.Context) {
	if s.starting {
		return
	}
	s.starting = true
	s.sending++
	go func() {
		calls := s.next(ctx)
		s.sendTogether(ctx, calls)
		for _, each := range calls {
			close(each.told)
		}
		s.mutex.Lock()
		defer s.mutex.Unlock()
		s.sending--
		if hasUrgent(calls) {
			s.sendingUrgent--
		}
		if len(s.waiting) > 0 {
			s.begin(ctx)
		}
	}()
}

func (s *sharedCalls[R]) next(ctx context.Context) []*sharedCall[R] {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.starting = false
	size, bytes, claims := 0, 0, 0
	for ; size < min(len(s.waiting), reportsPerRequestMax) && bytes < requestBytesMax && claims < claimsPerRequestMax; size++ {
		bytes += s.waiting[size].bytes
		if s.waiting[size].claimsNext {
			claims++
		}
	}
	next := slices.Clone(s.waiting[:size])
	clear(s.waiting[:size])
	s.waiting = s.waiting[size:]
	if hasUrgent(next) {
		s.sendingUrgent++
	}
	if len(s.waiting) > 0 {
		s.begin(ctx)
	}
	return next
}

func hasUrgent[R any](calls []*sharedCall[R]) bool {
	return slices.ContainsFunc(calls, func(call *sharedCall[R]) bool { return call.urgent })
}

func (s *sharedCalls[R]) sendTogether(ctx context.Context, calls []*sharedCall[R]) {
	if len(calls) == 0 {
		return
	}
	if len(calls) == 1 {
		calls[0].job, calls[0].err = s.one(ctx, calls[0].report)
		calls[0].settled = true
		return
	}
	reports := make([]R, len(calls))
	for i, each := range calls {
		reports[i] = each.report
	}
	results, err := s.many(ctx, reports)
	if err != nil && !mayPass(err) {
		// For the fault of one of them, or by a server without batch calls.
		s.callsForMany.refused(err)
		return
	}
	for i, each := range calls {
		if err != nil {
			each.settled, each.err = true, err
		} else if i < len(results) && (results[i].Error == nil || results[i].Error.Code != CodeUnavailable) {
			// A database that could not be reached is no verdict on the report.
			each.settled, each.job, each.err = true, results[i].Job, results[i].Err()
		}
	}
}
