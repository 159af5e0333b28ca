package agwp

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"runtime"
	"slices"
	"time"
)

const unknownTypeDelaySecondsMax = 300

// Middleware wraps every handler of a [Router]. The payload is decoded inside next.
type Middleware func(next Handler) Handler

// Router dispatches each job to the handler that [Handle] registered for the job's queue and type. The zero value is ready to use.
// Configure a router from one goroutine: later changes do not affect the workers and handlers that it has already created.
type Router struct {
	handlers   map[route]Handler
	middleware []Middleware
}

// route identifies a job type. The name is empty for jobs without a type.
type route struct{ queue, name string }

// NewRouter returns a router with the given middleware. The first middleware is the outermost.
func NewRouter(middleware ...Middleware) *Router {
	return &Router{middleware: slices.Clone(middleware)}
}

// Handle registers the handler of a job type. Like http.Handle, it panics if the handler is nil, the type's Name is invalid, P contains
// a type that JSON cannot decode, or the router already has a handler for this queue and name. For a job type with a result type, use
// [HandleResult] or [HandleOutcome].
//
// The payload is decoded by encoding/json, and unknown fields are ignored. A field may be missing or null only if it can be nil or is tagged
// omitempty or omitzero. If decoding fails, the job becomes dead with the reason invalid_payload. Otherwise the handler's return values decide:
//
//   - An [Outcome] is reported unchanged.
//   - Any other value passes the job and becomes its result: a JSON object as it is, null as no result, and anything else as {"value": ...}.
//   - A [FailedError] completes the job with the outcome failed.
//   - A value that cannot be stored makes the job dead with the reason invalid_result.
//   - Any other error or a panic fails the attempt with the reason handler_failed. The job is retried.
func Handle[P, R any](router *Router, jobType JobType[P], handler func(ctx context.Context, job *ClaimedJob, payload P) (R, error)) {
	register(router, jobType, handler, func(value R) (Outcome, error) { return outcomeOf(value) })
}

func register[P, R any](router *Router, jobType JobType[P], handler func(context.Context, *ClaimedJob, P) (R, error), end func(R) (Outcome, error)) {
	if handler == nil {
		panic(fmt.Sprintf("agwp: the handler for queue %q is nil", jobType.Queue))
	}
	if err := jobType.checkName(); err != nil {
		panic(err.Error())
	}
	mustBeDecodable[P](jobType.Queue, "payload")
	if router.handlers[jobType.route()] != nil {
		if jobType.Name != "" {
			panic(fmt.Sprintf("agwp: queue %q already has a handler for the type %s", jobType.Queue, jobType.Name))
		}
		panic(fmt.Sprintf("agwp: queue %q already has a handler", jobType.Queue))
	}
	if router.handlers == nil {
		router.handlers = map[route]Handler{}
	}
	router.handlers[jobType.route()] = func(ctx context.Context, job *ClaimedJob) (Outcome, error) {
		payload, err := decodeAs[P](map[string]any(job.Payload()), "payload")
		if err != nil {
			return Dead("invalid_payload", cut(err.Error())), nil
		}
		value, err := handler(ctx, job, payload)
		if err != nil {
			return nil, err
		}
		outcome, err := end(value)
		if err != nil {
			return nil, err
		}
		return outcome, nil
	}
}

func mustBeDecodable[T any](queue, root string) {
	if err := checkDecodable(reflect.TypeFor[T](), root, map[reflect.Type]bool{}); err != nil {
		panic(fmt.Sprintf("agwp: the job type for queue %q is unusable: %v", queue, err))
	}
}

// NoResult adapts a handler that returns only an error, for [Handle]. A nil error passes the job without a result.
func NoResult[P any](handler func(ctx context.Context, job *ClaimedJob, payload P) error) func(context.Context, *ClaimedJob, P) (any, error) {
	return func(ctx context.Context, job *ClaimedJob, payload P) (any, error) {
		return nil, handler(ctx, job, payload)
	}
}

// NewWorker creates a worker for all registered queues. The arguments and errors are those of [NewWorker].
func (r *Router) NewWorker(client *Client, label string, options ...WorkerOption) (*Worker, error) {
	var queues []string
	for route := range r.handlers {
		queues = append(queues, route.queue)
	}
	slices.Sort(queues)
	return NewWorker(client, label, slices.Compact(queues), r.Handler(), options...)
}

// Handler returns the router and its middleware as an ordinary handler. That handler postpones a job whose type is not registered, and
// returns an error for a job without a type if the queue has no unnamed job type.
func (r *Router) Handler() Handler {
	handlers := maps.Clone(r.handlers)
	var unknownType throttle
	chain := convertFailedError(func(ctx context.Context, job *ClaimedJob) (Outcome, error) {
		key := route{job.Job().Queue, orEmpty(job.Job().Type)}
		if handler := handlers[key]; handler != nil {
			return handler(ctx, job)
		}
		if key.name == "" {
			return nil, fmt.Errorf("agwp: queue %q has no handler for jobs without a type", key.queue)
		}
		seconds := min(job.Job().Attempts, unknownTypeDelaySecondsMax)
		fmt.Fprintf(job.Log(), "This worker has no handler for the type %s, so it postponed the job by %d s.\n", key.name, seconds)
		unknownType.warn("agwp: postponed a job because this worker has no handler for its type", "queue", key.queue, "type", key.name)
		return Postpone(time.Duration(seconds) * time.Second), nil
	})
	for index, middleware := range slices.Backward(r.middleware) {
		chain = convertFailedError(wrap(middleware, index+1, chain))
	}
	return chain
}

func wrap(middleware Middleware, position int, next Handler) Handler {
	handler := middleware(next)
	return func(ctx context.Context, job *ClaimedJob) (Outcome, error) {
		outcome, err := handler(ctx, job)
		if outcome != nil || err != nil {
			return outcome, err
		}
		name := runtime.FuncForPC(reflect.ValueOf(middleware).Pointer()).Name()
		return Retry("no_outcome", fmt.Sprintf("middleware %d (%s) returned no outcome; return that of the next handler", position, name)), nil
	}
}

// FailedError completes a job with the outcome failed, so the job is not retried. A [Router] recognizes the error, also if it is wrapped,
// and passes the outcome to the surrounding middleware.
type FailedError struct {
	// Summary is the human-readable summary, truncated to 4096 characters.
	Summary string
	// Result is the optional result, at most 256 KiB as JSON.
	Result Object
}

// Error returns the summary.
func (e *FailedError) Error() string {
	return e.Summary
}

func convertFailedError(next Handler) Handler {
	return func(ctx context.Context, job *ClaimedJob) (Outcome, error) {
		outcome, err := next(ctx, job)
		if err != nil && job != nil && job.claim.isWaiting() {
			// Middleware that records errors must not record this one.
			return Postpone(0), nil
		}
		var failed *FailedError
		if errors.As(err, &failed) {
			return Failed(cut(failed.Summary)).WithResult(failed.Result), nil
		}
		return outcome, err
	}
}

func outcomeOf(value any) (Outcome, error) {
	if outcome, ok := value.(Outcome); ok {
		return outcome, nil
	}
	result, err := encodeResult(value)
	if err != nil {
		return nil, err
	}
	return Passed("").WithResult(result), nil
}
