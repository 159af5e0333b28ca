package agwptest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"sync"
	"testing"
	"time"

	agwp "agwp.dev/go"
	"agwp.dev/go/internal/testhook"
)

// Recorder records the jobs that a producer enqueues, without a server or a socket. It does not deduplicate or run jobs. Goroutines may
// share a recorder.
type Recorder struct {
	// Client accepts EnqueueJob and EnqueueJobs, and returns queued jobs. Any other operation returns an [agwp.Error], without retries.
	Client *agwp.Client

	mutex    sync.Mutex
	requests []agwp.EnqueueJobRequest
	lastID   int
}

// NewRecorder returns an empty recorder. It fails the test if [agwp.NewClient] would reject an option. So that requests can be
// compared, the client generates request IDs only with [agwp.WithIdempotentEnqueue].
func NewRecorder(t testing.TB, options ...agwp.ClientOption) *Recorder {
	t.Helper()
	recorder := &Recorder{}
	inMemory := testhook.WithRoundTripper.(func(http.RoundTripper) agwp.ClientOption)(recordingTransport{recorder})
	client, err := agwp.NewClient("https://recorder.invalid", append([]agwp.ClientOption{inMemory, agwp.WithoutIdempotentEnqueue()}, options...)...)
	if err != nil {
		t.Fatal(err)
	}
	recorder.Client = client
	return recorder
}

// Requests returns a copy of the recorded requests, in order and as a server would receive them.
func (r *Recorder) Requests() []agwp.EnqueueJobRequest {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	// The requests were decoded from JSON, so this cannot fail.
	requests, _ := throughJSON[[]agwp.EnqueueJobRequest](r.requests)
	return requests
}

// Clear discards the recorded requests. Job IDs are not reused.
func (r *Recorder) Clear() {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.requests = nil
}

// Payloads returns the recorded payloads with the job type's queue and name, in order and as its handler would receive them. It fails the
// test if a payload does not decode.
func Payloads[P any](t testing.TB, recorder *Recorder, jobType agwp.JobType[P]) []P {
	t.Helper()
	var payloads []P
	for _, request := range recorder.Requests() {
		if request.Queue != jobType.Queue || *cmp.Or(request.Type, new(string)) != jobType.Name {
			continue
		}
		var payload P
		if err := testhook.Decode.(func(agwp.Object, any) error)(request.Payload, &payload); err != nil {
			t.Fatalf("agwptest: a payload for queue %s does not decode: %v", request.Queue, err)
		}
		payloads = append(payloads, payload)
	}
	return payloads
}

func (r *Recorder) record(requests ...agwp.EnqueueJobRequest) ([]agwp.Job, error) {
	// A request and a job use the same field names.
	jobs, err := throughJSON[[]agwp.Job](requests)
	if err != nil {
		return nil, err
	}
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.requests = append(r.requests, requests...)
	now := time.Now()
	for i := range jobs {
		r.lastID++
		job := &jobs[i]
		job.JobId, job.State, job.MaxAttempts = fmt.Sprint("test-job-", r.lastID), agwp.JobStateQueued, maxAttempts(*job)
		job.CreatedAt, job.UpdatedAt = now, now
		job.RunAt = cmp.Or(job.RunAt, now.Add(time.Duration(*cmp.Or(job.DelaySeconds, new(int32)))*time.Second))
	}
	return jobs, nil
}

// recordingTransport serves a recorder's client in place of the network.
type recordingTransport struct{ recorder *Recorder }

func (t recordingTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	defer request.Body.Close()
	if err := request.Context().Err(); err != nil {
		return nil, err
	}
	status := http.StatusCreated
	response, err := t.serve(request)
	if err != nil {
		// No part of the SDK retries this status.
		status, response = http.StatusBadRequest, agwp.Error{Code: agwp.CodeInvalidArgument, Detail: "agwptest: " + err.Error()}
	}
	body, err := json.Marshal(response)
	if err != nil {
		return nil, err
	}
	return &http.Response{StatusCode: status, Body: io.NopCloser(bytes.NewReader(body))}, nil
}

func (t recordingTransport) serve(request *http.Request) (any, error) {
	switch operation := request.Method + " " + request.URL.Path; operation {
	case "POST /v1/jobs":
		var job agwp.EnqueueJobRequest
		if err := json.NewDecoder(request.Body).Decode(&job); err != nil {
			return nil, err
		}
		jobs, err := t.recorder.record(job)
		if err != nil {
			return nil, err
		}
		return jobs[0], nil
	case "POST /v1/jobs/batch":
		var batch agwp.EnqueueJobsRequest
		if err := json.NewDecoder(request.Body).Decode(&batch); err != nil {
			return nil, err
		}
		jobs, err := t.recorder.record(batch.Jobs...)
		return agwp.EnqueueJobsResponse{Jobs: jobs}, err
	default:
		return nil, fmt.Errorf("a recorder supports only EnqueueJob and EnqueueJobs, not %s; use agwptest.NewServer", operation)
	}
}
