package agwp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"regexp"
)

var typeNamePattern = regexp.MustCompile(`^[A-Za-z0-9._:-]{1,256}$`)

// JobType defines a kind of job for both its producers and its workers. P is the payload type, which encoding/json must encode as an object.
// [Returning] adds a result type.
//
//	var greeting = agwp.JobType[Greeting]{Queue: "greetings", Name: "greet", Defaults: agwp.EnqueueJobRequest{Priority: agwp.Ptr[int32](7)}}
type JobType[P any] struct {
	// Queue is the queue of these jobs, 1 to 128 characters of A-Z a-z 0-9 . _ : -.
	Queue string
	// Name becomes the Type of each job, so that several job types can share a queue. It is empty, or 1 to 256 characters of
	// A-Z a-z 0-9 . _ : -. It is unrelated to a job's Name.
	Name string
	// Defaults holds the default fields of each job. Its Queue, Payload and Type must be unset.
	Defaults EnqueueJobRequest
	// Strict has no effect, because a job type is strict unless Lenient is set.
	Strict bool
	// Lenient accepts a payload that a handler would not receive as it was sent, such as one with a value in an unexported field. The first
	// such payload causes a warning. Handlers decode payloads by the same rules either way.
	Lenient bool
}

// Enqueue enqueues one job. It returns the errors of [JobType.Request] and [Client.EnqueueJob].
func (t JobType[P]) Enqueue(ctx context.Context, client *Client, payload P, overrides ...EnqueueJobRequest) (*Job, error) {
	request, err := t.Request(payload, overrides...)
	if err != nil {
		return nil, err
	}
	return client.EnqueueJob(ctx, request)
}

// Request builds the request for one job, for example for a batch in [Client.EnqueueJobs]. Each non-nil field of an override replaces the
// default. It returns an error if the payload does not encode as a JSON object, if it would not arrive as sent and the type is not
// lenient, if the type's Name is invalid, or if the defaults or an override set Queue, Payload or Type.
func (t JobType[P]) Request(payload P, overrides ...EnqueueJobRequest) (EnqueueJobRequest, error) {
	if err := t.checkName(); err != nil {
		return EnqueueJobRequest{}, err
	}
	encoded, err := encodeObject(payload)
	if err != nil {
		return EnqueueJobRequest{}, fmt.Errorf("agwp: cannot encode the payload for queue %q: %w", t.Queue, err)
	}
	if err := (roundTrip[P]{"payload", t.route()}).check(payload, encoded, !t.Lenient); err != nil {
		return EnqueueJobRequest{}, err
	}
	request := EnqueueJobRequest{Queue: t.Queue, Type: orAbsent(t.Name), Payload: encoded}
	merged := reflect.ValueOf(&request).Elem()
	for _, fields := range append([]EnqueueJobRequest{t.Defaults}, overrides...) {
		if fields.Queue != "" || fields.Payload != nil {
			return EnqueueJobRequest{}, errors.New("agwp: the defaults and overrides of a job type must not set Queue or Payload")
		}
		if fields.Type != nil {
			return EnqueueJobRequest{}, errors.New("agwp: the defaults and overrides of a job type must not set Type; set the job type's Name")
		}
		source := reflect.ValueOf(fields)
		for i := range source.NumField() {
			if !source.Field(i).IsZero() {
				merged.Field(i).Set(source.Field(i))
			}
		}
	}
	return request, nil
}

// Schedule creates or updates a schedule that enqueues jobs of this type. A new schedule needs settings.Cron. If settings.Job is set, it
// overrides the defaults, as in [JobType.Request]. Defaults that apply only to a single job, such as DelaySeconds and RequestId, are
// omitted. It returns the errors of [JobType.Request] and [Client.UpdateSchedule].
func (t JobType[P]) Schedule(ctx context.Context, client *Client, schedule string, payload P, settings UpdateScheduleRequest) (*Schedule, error) {
	defaults := &t.Defaults
	defaults.RunAt, defaults.DelaySeconds, defaults.MaxDelaySeconds, defaults.StartBy = nil, nil, nil, nil
	defaults.RequestId, defaults.SequenceVersion = nil, nil
	defaults.Name, defaults.After, defaults.OnDependencyFailure = nil, nil, nil
	job, err := t.Request(payload, *cmp.Or(settings.Job, &EnqueueJobRequest{}))
	if err != nil {
		return nil, err
	}
	settings.Job = &job
	return client.UpdateSchedule(ctx, schedule, settings)
}

func (t JobType[P]) checkName() error {
	if t.Name != "" && !typeNamePattern.MatchString(t.Name) {
		return fmt.Errorf("agwp: the name of a job type must be 1..256 characters of A-Z a-z 0-9 . _ : -, got %q", t.Name)
	}
	return nil
}

func (t JobType[P]) route() route {
	return route{t.Queue, t.Name}
}
