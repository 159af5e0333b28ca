package agwp_test

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"testing"
	"time"

	agwp "agwp.dev/go"
)

func collected[T any](t *testing.T, items iter.Seq2[T, error]) (all []T) {
	t.Helper()
	for item, err := range items {
		all = append(all, must(item, err)(t))
	}
	return all
}

// aStubOfPages answers one page a call, and refuses when there is none left.
func aStubOfPages(t *testing.T, pages ...string) *stub {
	left := make(chan string, len(pages))
	for _, page := range pages {
		left <- page
	}
	close(left)
	return aStub(t, func(to http.ResponseWriter, got call) {
		if page, is := <-left; is {
			answers(200, page)(to, got)
		} else {
			answers(400, `{"code":"invalid_argument","detail":"no more"}`)(to, got)
		}
	})
}

func Test_ranging_gives_every_item_page_after_page_each_time(t *testing.T) {
	t.Parallel()
	client, queue := aClient(t, server(t)), aQueue()
	left := map[string]int{}
	for range 5 {
		left[aJob(t, client, queue).JobId] = 2
	}
	since := time.Now().Add(-time.Hour).In(time.FixedZone("", 7200))
	jobs := client.ListJobsAll(context.Background(), agwp.ListJobsQuery{Queue: &queue, PageSize: agwp.Ptr[int32](2), CreatedAfter: &since})
	for _, job := range append(collected(t, jobs), collected(t, jobs)...) {
		left[job.JobId]--
	}
	for id, times := range left {
		equal(t, id, times, 0)
	}
	equal(t, "older", len(collected(t, client.ListJobsAll(context.Background(), agwp.ListJobsQuery{Queue: &queue, CreatedBefore: &since}))), 0)
}

func Test_ranging_passes_an_empty_page_and_ends_with_an_error_or_a_break(t *testing.T) {
	page := `{"jobs":[{"job_id":"j1"}],"next_page_token":"t"}`
	s := aStubOfPages(t, page, `{"jobs":[],"next_page_token":"s"}`, page)
	jobs := aClient(t, s.address).ListJobsAll(context.Background(), agwp.ListJobsQuery{})
	for range jobs {
		break
	}
	equal(t, "calls until the break", len(s.all()), 1)
	var seen string
	for job, err := range jobs {
		seen += fmt.Sprintf("(%s %v)", job.JobId, err)
	}
	equal(t, "seen", seen, "(j1 <nil>)( no more)")
}

func Test_a_page_that_comes_again_ends_a_list_and_no_item_comes_twice(t *testing.T) {
	page := `{"events":[{"seq":7}]}`
	var seen []string
	for event, err := range aClient(t, aStubOfPages(t, page, page).address).ListAuditEventsAll(context.Background(), agwp.ListAuditEventsQuery{}) {
		seen = append(seen, fmt.Sprintf("%d %.24v", event.Seq, err))
	}
	equal(t, "seen", fmt.Sprint(seen), "[7 <nil> 0 the same page came again]")
}

func Test_a_list_that_is_null_is_empty(t *testing.T) {
	client := aClient(t, aStubOfPages(t, `{"jobs":null}`).address)
	equal(t, "jobs", len(must(client.ListJobs(context.Background(), agwp.ListJobsQuery{}))(t).Jobs), 0)
}

func Test_the_audit_log_goes_on_after_its_last_event(t *testing.T) {
	s := aStubOfPages(t, `{"events":[{"seq":1},{"seq":9007199254740993}]}`, `{"events":[]}`)
	equal(t, "events", len(collected(t, aClient(t, s.address).ListAuditEventsAll(context.Background(), agwp.ListAuditEventsQuery{}))), 2)
	equal(t, "asked", s.all()[1].query, "after=9007199254740993")
}

func Test_a_job_is_waited_for_beside_the_time_limit(t *testing.T) {
	t.Parallel()
	client := aClient(t, server(t))
	job, began := aJob(t, client, aQueue()), time.Now()
	hasty := must(client.With(agwp.WithRequestTimeout(2500*time.Millisecond), agwp.WithTriesMax(1)))(t)
	must(hasty.GetJobWith(context.Background(), job.JobId, agwp.GetJobQuery{WaitSeconds: agwp.Ptr[int32](3)}))(t)
	if checksElapsedTime {
		equal(t, "waited", time.Since(began) > 2500*time.Millisecond, true)
	}
}

func Test_other_options_leave_the_first_client_as_it_was(t *testing.T) {
	s := aStub(t, answers(503, `{"code":"unavailable"}`))
	client := aClient(t, s.address, agwp.WithTriesMax(2))
	_, _ = must(client.With(agwp.WithTriesMax(1)))(t).GetJob(context.Background(), "j")
	equal(t, "tries of the other", len(s.all()), 1)
	_, _ = client.GetJob(context.Background(), "j")
	equal(t, "tries of both", len(s.all()), 3)
	_, err := client.With(agwp.WithTriesMax(0))
	equal(t, "refusal", fmt.Sprint(err), "agwp: tries_max must be 1..100, got 0")
}

func Test_errors_is_asks_for_a_code_or_a_reason(t *testing.T) {
	_, err := aClient(t, server(t)).HeartbeatJob(context.Background(), "none", agwp.HeartbeatJobRequest{Worker: "w"})
	equal(t, "its code", errors.Is(err, &agwp.Error{Code: agwp.CodeNotFound}), true)
	equal(t, "its reason", errors.Is(err, &agwp.Error{Reason: agwp.ReasonUnknownJob}), true)
	equal(t, "another code", errors.Is(err, &agwp.Error{Code: agwp.CodeInternal}), false)
	equal(t, "another reason", errors.Is(err, &agwp.Error{Code: agwp.CodeNotFound, Reason: agwp.ReasonNotHolder}), false)
	equal(t, "nothing", errors.Is(err, &agwp.Error{}), false)
}

func Test_a_unique_key_that_is_not_utf8_is_refused_and_not_taken_for_another(t *testing.T) {
	t.Parallel()
	client, queue := aClient(t, server(t)), aQueue()
	good := agwp.EnqueueJobRequest{Queue: queue, UniqueKey: agwp.Ptr("caf\uFFFD")}
	odd := agwp.EnqueueJobRequest{Queue: queue, UniqueKey: agwp.Ptr("caf\xe9")}
	const refusal = `agwp: unique_key must be UTF-8, got "caf\xe9"; write bytes in hex`
	must(client.EnqueueJob(context.Background(), good))(t)
	_, err := client.EnqueueJob(context.Background(), odd)
	equal(t, "alone", fmt.Sprint(err), refusal)
	_, err = client.EnqueueJobs(context.Background(), []agwp.EnqueueJobRequest{{Queue: queue}, odd})
	equal(t, "among others", fmt.Sprint(err), refusal)
	equal(t, "jobs", len(collected(t, client.ListJobsAll(context.Background(), agwp.ListJobsQuery{Queue: &queue}))), 1)
}

func Test_the_example_of_the_readme_retries_what_is_dead(t *testing.T) {
	t.Parallel()
	client, queue := aClient(t, server(t)), aQueue()
	job := aJob(t, client, queue)
	must(client.ClaimJob(context.Background(), agwp.ClaimJobRequest{Queues: []string{queue}, Worker: "w"}))(t)
	must(client.FailJob(context.Background(), job.JobId, agwp.FailJobRequest{Worker: "w", Terminal: agwp.Ptr(true)}))(t)
	equal(t, "told", execute(t, ".", nil, "go", "run", "./examples/retrydead", queue), job.JobId+"\n")
	equal(t, "state", theJob(t, client, job.JobId).State, agwp.JobStateQueued)
}
