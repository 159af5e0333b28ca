package agwp

import (
	"context"
	"reflect"
	"runtime"
	"sync"
	"sync/atomic"
)

// steps is the state of one attempt's steps.
type steps struct {
	store stepStore
	// held ends with the claim.
	held context.Context
	end  context.CancelCauseFunc
	// turn allows one request at a time, so that no request mistakes the release by another for a lost claim.
	turn      chan struct{}
	usedNames sync.Map
	// running counts the calls of RunStep, except those whose function is in a call that may release the claim.
	running activity
	// closed is set when the handler and its steps have returned.
	closed atomic.Bool
	// fatal is the first error that makes the job dead.
	fatal atomic.Pointer[InvalidStepError]
}

func newSteps(ctx context.Context, store stepStore) *steps {
	s := &steps{store: store, turn: make(chan struct{}, 1)}
	s.held, s.end = context.WithCancelCause(ctx)
	return s
}

// takeTurn waits for the turn and, if idle is set, until no step is running. A step that starts later needs the turn for its first request.
func (s *steps) takeTurn(ctx context.Context, idle bool) error {
	turn, busy := s.turn, (<-chan struct{})(nil)
	for {
		select {
		case turn <- struct{}{}:
			if busy = s.running.busy(); busy == nil || !idle {
				return nil
			}
			s.endTurn()
			turn = nil
		case <-busy:
			turn, busy = s.turn, nil
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-s.held.Done():
			return context.Cause(s.held)
		}
	}
}

func (s *steps) endTurn() {
	<-s.turn
}

// close waits for the running steps while the claim is held, and prevents further steps.
func (s *steps) close() {
	if s.takeTurn(s.held, true) == nil {
		defer s.endTurn()
	}
	s.closed.Store(true)
}

// call marks both the context and the stack of a step's function, for enclosing.
func (s *steps) call(ctx context.Context, function func(context.Context)) {
	depth, _ := ctx.Value(s).(int)
	function(context.WithValue(ctx, s, depth+1))
}

// suspendEnclosing excludes the caller's own steps from the running ones until resume is called, because they cannot finish before it.
func (s *steps) suspendEnclosing(ctx context.Context) (resume func()) {
	enclosing := s.enclosing(ctx)
	s.running.add(-enclosing)
	return func() { s.running.add(enclosing) }
}

// enclosing returns how many step functions the caller is in. The context reveals those of other goroutines, and the stack reveals those that
// ignore their context parameter.
func (s *steps) enclosing(ctx context.Context) int {
	marker := runtime.FuncForPC(reflect.ValueOf((*steps).call).Pointer()).Name()
	callers, onStack := make([]uintptr, 1024), 0
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	for frame, more := frames.Next(); more; frame, more = frames.Next() {
		if frame.Function == marker {
			onStack++
		}
	}
	inContext, _ := ctx.Value(s).(int)
	return max(onStack, inContext)
}
