package agwp

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

const (
	callsPerRequestMax = 100
	// reportWaitMax is doubled for each further call under way: a server that is slow since it has much to do gets fewer and fuller ones.
	reportWaitMax        = 10 * time.Millisecond
	reportWaitDoubledMax = 6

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

	mutex   sync.Mutex
	waiting []*sharedCall[R]
	sending int
}

// sharedCall is a report that waits. One that was told neither a job nor an error is to be sent alone.
type sharedCall[R any] struct {
	report R
	told   chan struct{}
	job    *Job
	err    error
}

// send answers as the call for one does.
func (s *sharedCalls[R]) send(ctx context.Context, report R) (*Job, error) {
	if s.callsForMany.areTried() {
		mine := &sharedCall[R]{report: report, told: make(chan struct{})}
		s.add(ctx, mine)
		<-mine.told
		if mine.job != nil || mine.err != nil {
			return mine.job, mine.err
		}
	}
	return s.one(ctx, report)
}

func (s *sharedCalls[R]) add(ctx context.Context, mine *sharedCall[R]) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.waiting = append(s.waiting, mine)
	if s.sending == 0 {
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
		if len(s.waiting) > 0 {
			s.begin(ctx)
		}
	}()
}

func (s *sharedCalls[R]) next(ctx context.Context) []*sharedCall[R] {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	size := min(len(s.waiting), callsPerRequestMax)
	next := s.waiting[:size:size]
	s.waiting = s.waiting[size:]
	if len(s.waiting) > 0 {
		s.begin(ctx)
	}
	return next
}

func (s *sharedCalls[R]) sendTogether(ctx context.Context, calls []*sharedCall[R]) {
	if len(calls) == 0 {
		return
	}
	if len(calls) == 1 {
		calls[0].job, calls[0].err = s.one(ctx, calls[0].report)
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
			each.err = err
		} else if i < len(results) && (results[i].Error == nil || results[i].Error.Code != CodeUnavailable) {
			// A database that could not be reached is no verdict on the report.
			each.job, each.err = results[i].Job, results[i].Err()
		}
	}
}
