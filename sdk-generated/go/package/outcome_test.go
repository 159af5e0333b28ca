package agwp_test

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"math"
	"strings"
	"testing"
	"time"

	agwp "agwp.dev/go"
)

type panicking struct{}

func (panicking) MarshalJSON() ([]byte, error) {
	panic("no JSON")
}

func differentOutcomes() []agwp.Outcome {
	return []agwp.Outcome{
		agwp.Passed("a"), agwp.Passed("b"), agwp.Failed("a"), agwp.Passed("a").WithResult(agwp.Object{"n": 1}),
		agwp.Passed("a").WithAttestation("text/plain", []byte("a")), agwp.Retry("r", "a"), agwp.Retry("s", "a"),
		agwp.RetryAfter("r", "a", time.Second), agwp.Dead("r", "a"),
	}
}

func Test_outcomes_are_equal_only_where_they_report_the_same(t *testing.T) {
	for i, one := range differentOutcomes() {
		for j, other := range differentOutcomes() {
			// As go-cmp asks.
			equal(t, fmt.Sprint(one, " and ", other), one.(interface{ Equal(agwp.Outcome) bool }).Equal(other), i == j)
		}
	}
}

func Test_an_outcome_is_printed_and_logged_as_it_was_made(t *testing.T) {
	for told, outcome := range map[string]agwp.Outcome{
		`Passed("a")`:                       agwp.Passed("a"),
		`Failed("")`:                        agwp.Failed(""),
		`Retry("r", "a")`:                   agwp.Retry("r", "a"),
		`RetryAfter("r", "a", 2147483647s)`: agwp.RetryAfter("r", "a", math.MaxInt64),
		`Dead("r", "a")`:                    agwp.Dead("r", "a"),
	} {
		var log bytes.Buffer
		slog.New(slog.NewJSONHandler(&log, nil)).Info("", "outcome", outcome)

		equal(t, "printed", fmt.Sprint(outcome), told)
		equal(t, log.String(), strings.Contains(log.String(), fmt.Sprintf(`"outcome":%q`, told)), true)
	}
}

func Test_a_job_that_is_to_end_dead_in_words_that_the_server_refuses_is_not_tried_again(t *testing.T) {
	t.Parallel()
	client, queue := aClient(t, server(t)), aQueue()
	job := aJob(t, client, queue)

	aWorker(t, server(t), queue, func(context.Context, *agwp.ClaimedJob) (agwp.Outcome, error) {
		return agwp.Dead("never", strings.Repeat("x", 4097)), nil
	}).await(t, "reported none", job.JobId)

	now := theJob(t, client, job.JobId)
	equal(t, "state", now.State, agwp.JobStateDead)
	equal(t, "reason", now.LastError.Reason, "outcome_refused")
}
