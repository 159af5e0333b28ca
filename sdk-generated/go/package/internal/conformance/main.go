// Command conformance is the driver by which the tests of the whole project run this SDK: one JSON object a line on standard input and output.
package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"reflect"
	"runtime"
	"strings"
	"sync"
	"time"

	agwp "agwp.dev/go"
)

const (
	lineBytesMax = 16 << 20
	ordersMax    = 16
)

// command is a line that came in; Do says which of the fields count.
type command struct {
	Do  string `json:"do"`
	Via string `json:"via"`

	Server         string   `json:"server"`
	Queues         []string `json:"queues"`
	Label          string   `json:"label"`
	LeaseSeconds   *int     `json:"lease_seconds"`
	WaitSeconds    *int     `json:"wait_seconds"`
	Concurrency    *int     `json:"concurrency"`
	GraceSeconds   *float64 `json:"grace_seconds"`
	RequireFencing bool     `json:"require_fencing"`
	Stubborn       bool     `json:"stubborn"`

	Blocking             bool  `json:"blocking"`
	LogStackTraces       *bool `json:"log_stack_traces"`
	MaxAbandonedHandlers int   `json:"max_abandoned_handlers"`

	Prefetch          *int `json:"prefetch"`
	MaxPendingReports *int `json:"max_pending_reports"`
	Quick             bool `json:"quick"`

	JobID             string   `json:"job_id"`
	Outcome           string   `json:"outcome"`
	Summary           string   `json:"summary"`
	RetryDelaySeconds *float64 `json:"retry_delay_seconds"`
	Attestation       *string  `json:"attestation"`
	Percent           int      `json:"percent"`
	Message           string   `json:"message"`
	Until             string   `json:"until"`
	Text              string   `json:"text"`
	DelaySeconds      float64  `json:"delay_seconds"`

	Operation string          `json:"operation"`
	Token     string          `json:"token"`
	Path      []string        `json:"path"`
	Request   json.RawMessage `json:"request"`
	Query     json.RawMessage `json:"query"`
	ID        json.RawMessage `json:"id"`

	// Value is any JSON for step, and a string for enqueue_sample.
	Value json.RawMessage `json:"value"`

	typedCommand
	stepCommand
	signalCommand
}

type event map[string]any

type driver struct {
	writing sync.Mutex
	out     *json.Encoder

	// Only who reads the commands touches these two.
	clients map[string]*agwp.Client
	workers []*agwp.Worker

	// handlers has the *handler of the latest claim of each job.
	handlers sync.Map
	calls    sync.WaitGroup
}

type handler struct {
	job    *agwp.ClaimedJob
	orders chan command
}

func main() {
	slog.SetDefault(slog.New(slog.NewTextHandler(os.Stderr, nil)))
	out := json.NewEncoder(os.Stdout)
	out.SetEscapeHTML(false)
	d := &driver{out: out, clients: map[string]*agwp.Client{}}
	d.tell(event{"event": "ready"})
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, lineBytesMax)
	for lines.Scan() {
		var c command
		if err := json.Unmarshal(lines.Bytes(), &c); err != nil {
			d.tell(event{"event": "invalid", "message": err.Error()})
			continue
		}
		d.do(c)
	}
	closeAll(d.workers)
	d.calls.Wait()
}

func (d *driver) tell(e event) {
	d.writing.Lock()
	defer d.writing.Unlock()
	if err := d.out.Encode(e); err != nil {
		slog.Error("an event could not be written", "error", err)
	}
}

func (d *driver) do(c command) {
	switch c.Do {
	case "start":
		if err := d.start(c); err != nil {
			d.tell(event{"event": "invalid", "message": err.Error()})
		}
	case "finish", "postpone", "burn", "progress", "log", "step", "children", "step_beside_children", "sleep", "wait_for_signal":
		if latest, runs := d.handlers.Load(c.JobID); runs {
			d.pass(c, latest.(*handler))
		}
	case "close":
		workers := d.workers
		d.workers = nil
		clear(d.clients)
		go func() {
			closeAll(workers)
			d.tell(event{"event": "closed"})
		}()
	case "enqueue_sum", "enqueue_sample", "enqueue_named", "await_job", "await_result", "sign", "verify", "send_signal", "schedule_sum":
		d.calls.Add(1)
		go func() {
			defer d.calls.Done()
			d.respond(c)
		}()
	case "serve":
		if err := d.serve(c); err != nil {
			d.tell(event{"event": "invalid", "message": err.Error()})
			os.Exit(1)
		}
		os.Exit(0)
	case "clock":
		d.tell(event{"event": "clock", "id": c.ID, "now_ms": time.Now().UnixMilli()})
	case "call":
		d.calls.Add(1)
		go func() {
			defer d.calls.Done()
			d.call(c)
		}()
	default:
		d.tell(event{"event": "invalid", "message": "unknown command " + c.Do})
	}
}

func (d *driver) pass(c command, to *handler) {
	if c.Do == "log" {
		fmt.Fprint(to.job.Log(), c.Text)
	} else if c.Do != "progress" {
		to.orders <- c
	} else if err := to.job.Progress(c.Percent, c.Message); err != nil {
		d.tell(event{"event": "invalid", "message": err.Error()})
	}
}

func (d *driver) start(c command) (err error) {
	if d.clients[c.Server] == nil {
		if d.clients[c.Server], err = agwp.NewClient(c.Server); err != nil {
			return err
		}
	}
	handle := func(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) { return d.handle(ctx, job, c) }
	worker, err := agwp.NewWorker(d.clients[c.Server], c.Label, c.Queues, handle, append(options(c), agwp.WithListener(d.listener()))...)
	if err != nil {
		return err
	}
	d.workers = append(d.workers, worker)
	d.tell(event{"event": "started"})
	go func() {
		ended := event{"event": "ended"}
		if err := worker.Run(context.Background()); err != nil {
			ended["error"] = err.Error()
			ended["type"] = typeOf(err)
		}
		d.tell(ended)
	}()
	return nil
}

func options(c command) []agwp.WorkerOption {
	var options []agwp.WorkerOption
	if c.Prefetch != nil {
		options = append(options, agwp.WithPrefetch(*c.Prefetch))
	}
	if c.MaxPendingReports != nil {
		options = append(options, agwp.WithMaxPendingReports(*c.MaxPendingReports))
	}
	if c.LeaseSeconds != nil {
		options = append(options, agwp.WithLeaseSeconds(*c.LeaseSeconds))
	}
	if c.WaitSeconds != nil {
		options = append(options, agwp.WithWaitSeconds(*c.WaitSeconds))
	}
	if c.Concurrency != nil {
		options = append(options, agwp.WithConcurrency(*c.Concurrency))
	}
	if c.GraceSeconds != nil {
		options = append(options, agwp.WithGrace(seconds(*c.GraceSeconds)))
	}
	if c.LogStackTraces != nil {
		options = append(options, agwp.WithLogStackTraces(*c.LogStackTraces))
	}
	if c.MaxAbandonedHandlers != 0 {
		options = append(options, agwp.WithMaxAbandonedHandlers(c.MaxAbandonedHandlers))
	}
	if c.RequireFencing {
		options = append(options, agwp.WithRequireFencing())
	}
	return options
}

func (d *driver) listener() agwp.Listener {
	return agwp.Listener{
		Reported: func(job agwp.Job, outcome agwp.Outcome) {
			d.tell(event{"event": "reported", "job_id": job.JobId, "outcome": outcome.Word()})
		},
		Released: func(job agwp.Job) { d.tell(event{"event": "released", "job_id": job.JobId}) },
		Lost: func(job agwp.Job, why string) {
			d.tell(event{"event": "lost", "job_id": job.JobId, "why": why})
		},
		Unknown:     func(job agwp.Job, _ agwp.Outcome) { d.tell(event{"event": "unknown", "job_id": job.JobId}) },
		Unavailable: func(error) { d.tell(event{"event": "unavailable"}) },
	}
}

func (d *driver) handle(ctx context.Context, job *agwp.ClaimedJob, start command) (agwp.Outcome, error) {
	mine := &handler{job, make(chan command, ordersMax)}
	d.handlers.Store(job.ID(), mine)
	defer d.handlers.CompareAndDelete(job.ID(), mine)
	claimed := event{"event": "claimed", "job_id": job.ID(), "attempts": job.Attempts(), "fencing_token": job.FencingToken()}
	if scheduledFor := job.Job().ScheduledFor; scheduledFor != nil {
		claimed["scheduled_for_ms"] = scheduledFor.UnixMilli()
	}
	d.tell(claimed)
	if start.Quick && job.Payload()["hold"] != true {
		return agwp.Passed(""), nil
	}
	var stop <-chan struct{}
	if !start.Blocking || start.Stubborn {
		stop = ctx.Done()
	}
	for {
		select {
		case c := <-mine.orders:
			if c.Do == "finish" {
				return outcome(c)
			}
			if c.Do == "postpone" {
				return agwp.Postpone(seconds(c.DelaySeconds)), nil
			}
			switch c.Do {
			case "step":
				d.step(ctx, job, c)
			case "children", "step_beside_children":
				if c.Do != "children" {
					d.startStep(ctx, job, c)
					c.Name = "parts"
				}
				if waiting := d.children(ctx, job, c); waiting != nil && c.Swallow {
					return agwp.Passed(""), nil
				} else if waiting != nil {
					return nil, waiting
				}
			case "sleep", "wait_for_signal":
				if err := d.wait(ctx, job, c); errors.Is(err, agwp.ErrWaiting) && c.Swallow {
					return agwp.Passed(""), nil
				} else if err != nil {
					return nil, err
				}
			default:
				d.burn(c)
			}
		case <-stop:
			d.tell(event{"event": "stopped", "job_id": job.ID()})
			if !start.Stubborn {
				return nil, context.Cause(ctx)
			}
			stop = nil
		}
	}
}

func (d *driver) burn(c command) {
	for range runtime.GOMAXPROCS(0) - 1 {
		go spin(c.Until)
	}
	d.tell(event{"event": "burning", "job_id": c.JobID})
	spin(c.Until)
}

func spin(until string) {
	for _, err := os.Stat(until); err != nil; _, err = os.Stat(until) {
		// Long enough that the processor must be taken away, and is not given up by the look at the file.
		for range 50_000_000 {
		}
	}
}

func outcome(c command) (agwp.Outcome, error) {
	switch c.Outcome {
	case "passed":
		return attested(agwp.Passed(c.Summary), c), nil
	case "failed":
		return attested(agwp.Failed(c.Summary), c), nil
	case "retry":
		if c.RetryDelaySeconds == nil {
			return agwp.Retry("driver_retry", c.Summary), nil
		}
		return agwp.RetryAfter("driver_retry", c.Summary, seconds(*c.RetryDelaySeconds)), nil
	case "panic":
		panic("thrown by the driver")
	default:
		return nil, fmt.Errorf("thrown by the driver: %w", errors.New("disk full"))
	}
}

func attested(verdict agwp.Verdict, c command) agwp.Verdict {
	if c.Attestation == nil {
		return verdict
	}
	return verdict.WithAttestation("text/plain", []byte(*c.Attestation))
}

func seconds(number float64) time.Duration {
	return time.Duration(number * float64(time.Second))
}

func closeAll(workers []*agwp.Worker) {
	for _, worker := range workers {
		worker.Close()
	}
}

func (d *driver) call(c command) {
	var options []agwp.ClientOption
	if c.Token != "" {
		options = append(options, agwp.WithToken(c.Token))
	}
	client, err := agwp.NewClient(c.Server, options...)
	if err == nil {
		var body any
		if body, err = answer(client, c); err == nil {
			d.tell(event{"event": "answer", "id": c.ID, "body": body})
			return
		}
	}
	var refused *agwp.Error
	if !errors.As(err, &refused) {
		d.tell(event{"event": "invalid", "id": c.ID, "message": err.Error()})
		return
	}
	told := event{
		"event": "refused", "id": c.ID, "type": typeOf(err),
		"code": refused.Code, "status": refused.Status, "detail": refused.Detail,
	}
	if refused.Reason != "" {
		told["reason"] = refused.Reason
	}
	d.tell(told)
}

// answer calls the method that is named as the operation is: the parameters of the path, then the request, the list in it, or the query.
func answer(client *agwp.Client, c command) (any, error) {
	name := strings.ToUpper(c.Operation[:1]) + c.Operation[1:]
	method := reflect.ValueOf(client).MethodByName(name)
	if with := reflect.ValueOf(client).MethodByName(name + "With"); with.IsValid() && c.Request == nil && c.Query != nil {
		method = with
	}
	if !method.IsValid() {
		return nil, fmt.Errorf("unknown operation %q", c.Operation)
	}
	arguments := []reflect.Value{reflect.ValueOf(context.Background())}
	for _, parameter := range c.Path {
		arguments = append(arguments, reflect.ValueOf(parameter))
	}
	if len(arguments) < method.Type().NumIn() {
		text := c.Request
		if text == nil {
			text = c.Query
		}
		given := reflect.New(method.Type().In(len(arguments)))
		if err := read(text, given); err != nil {
			return nil, err
		}
		arguments = append(arguments, given.Elem())
	}
	results := method.Call(arguments)
	err, _ := results[1].Interface().(error)
	if content, ok := results[0].Interface().([]byte); ok {
		return map[string][]byte{"body": content}, err
	}
	return results[0].Interface(), err
}

// read is strict: what the SDK's type does not have is an error, as it would be for the compiler. A list is given as the one member of its
// message.
func read(text json.RawMessage, into reflect.Value) error {
	if into.Elem().Kind() == reflect.Slice {
		var message map[string]json.RawMessage
		if err := json.Unmarshal(text, &message); err != nil {
			return err
		}
		for _, list := range message {
			text = list
		}
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	return decoder.Decode(into.Interface())
}

func typeOf(err error) string {
	var unfenced *agwp.UnfencedServerError
	var lost *agwp.LostClaimError
	var none *agwp.NoAnswerError
	var refused *agwp.Error
	switch {
	case errors.As(err, &unfenced):
		return "UnfencedServer"
	case errors.As(err, &lost):
		return "LostClaim"
	case errors.As(err, &none):
		return "NoAnswer"
	case errors.As(err, &refused):
		return "Agwp"
	}
	return fmt.Sprintf("%T", err)
}
