package agwp_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

type Owner struct {
	First string `json:"first"`
	Last  string `json:"last"`
}

type nullableInt struct{ sql.NullInt64 }

func (n nullableInt) MarshalJSON() ([]byte, error) {
	value, _ := n.Value()
	return json.Marshal(value)
}

func (n *nullableInt) UnmarshalJSON(data []byte) error {
	if string(data) == "null" {
		return nil
	}
	return n.Scan(string(data))
}

type shipment struct {
	invoice
	*Owner
	Parts    []division          `json:"parts"`
	ByName   map[string]division `json:"by_name"`
	Weight   int8                `json:"weight,omitempty"`
	Serial   int64               `json:"serial,string,omitempty"`
	At       time.Time           `json:"at,omitzero"`
	Within   agwp.Duration       `json:"within,omitempty"`
	Nanos    time.Duration       `json:"nanos,omitempty"`
	Count    nullableInt         `json:"count"`
	Excluded int                 `json:"-"`
}

// deliver returns what the handler of a lenient job type receives, and the outcome.
func deliver(t *testing.T, payload string) (received shipment, outcome agwp.Outcome) {
	job, router := agwp.Job{Queue: "q"}, agwp.NewRouter()
	equal(t, "JSON", job.Payload.UnmarshalJSON([]byte(payload)), nil)
	agwp.Handle(router, agwp.JobType[shipment]{Queue: "q", Lenient: true}, agwp.NoResult(func(_ context.Context, _ *agwp.ClaimedJob, s shipment) error {
		received = s
		return nil
	}))
	before := fmt.Sprint(job.Payload)
	outcome = agwptest.Run(context.Background(), router.Handler(), job).Outcome
	equal(t, "the job's payload", fmt.Sprint(job.Payload), before)
	return received, outcome
}

func TestOptionalFieldsMayBeAbsentOrNull(t *testing.T) {
	for _, payload := range []string{`{"id": 1}`, `{"ID": 1, "added": 2}`, `{"id": 1, "parts": null, "weight": null, "at": null, "count": null}`} {
		received, outcome := deliver(t, payload)
		equal(t, payload, fmt.Sprint(outcome, received.ID, received.Owner), `Passed("") 1 <nil>`)
	}
	received, _ := deliver(t, `{"id": 1, "serial": "7", "at": "2027-03-27t09:00:00.5z", "within": "P1DT2H", "first": "A", "last": "L"}`)
	equal(t, "values", fmt.Sprint(received.Serial, received.At.UnixMilli(), time.Duration(received.Within), received.Owner),
		"7 1806138000500 26h0m0s &{A L}")
}

func TestAnInvalidPayloadIsDescribedWithoutItsValue(t *testing.T) {
	for fields, want := range map[string]string{
		`"id": null`:                            "payload.id is missing or null, but the type int64 is required",
		`"first": "secret"`:                     "payload.last is missing or null",
		`"parts": [null]`:                       "payload.parts[0] is missing or null",
		`"parts": [{"quotient": 4242}]`:         "payload.parts[0].remainder is missing or null",
		`"by_name": {"a": {"remainder": 4242}}`: "payload.by_name.a.quotient is missing or null",
		`"weight": 4242`:                        "payload.weight is not a valid int8",
		`"serial": "secret"`:                    "payload.serial is not a valid int64 in a string",
		`"at": "secret"`:                        "payload.at is not a valid time.Time",
		`"count": "secret"`:                     "payload.count is not a valid agwp_test.nullableInt",
		`"within": 4242`:                        "payload.within is not a valid agwp.Duration (an ISO 8601 string",
		`"nanos": "PT4242S"`:                    "for an ISO 8601 string, use agwp.Duration",
	} {
		_, outcome := deliver(t, `{"id": 1, `+fields+`}`)
		equal(t, fields, agwp.ReasonOf(outcome), "invalid_payload")
		wantError(t, errors.New(outcome.Text()), want)
		equal(t, outcome.Text(), strings.Contains(outcome.Text(), "secret") || strings.Contains(outcome.Text(), "4242"), false)
	}
}

func TestDurationsUseISO8601(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"PT0S": 0, "PT10S": 10 * time.Second, "PT26H": 26 * time.Hour, "-PT1M0.5S": -60500 * time.Millisecond,
		"-PT2562047H47M16.854775808S": math.MinInt64,
	} {
		var parsed agwp.Duration
		equal(t, text, parsed.UnmarshalText([]byte(text)), nil)
		equal(t, text, time.Duration(parsed), want)
		equal(t, text, string(must(json.Marshal(parsed))(t)), `"`+text+`"`)
	}
	var parsed agwp.Duration
	equal(t, "signed components", parsed.UnmarshalText([]byte("PT-1M-010.5S")), nil)
	equal(t, "signed components", time.Duration(parsed), -70500*time.Millisecond)
	for _, text := range []string{"", "P", "PT", "P1DT", "P1Y", "P1M", "P1W", "5s", "PT2562048H"} {
		wantError(t, parsed.UnmarshalText([]byte(text)), "a duration must be")
	}
}

func TestRegisteringAnUndecodableTypePanics(t *testing.T) {
	type report struct{ Causes []error }
	thrown := panicOf(func() { agwp.HandleResult(agwp.NewRouter(), agwp.Returning[report](invoices), returns(report{})) })
	wantError(t, fmt.Errorf("%v", thrown), "result.Causes has the type error, which JSON cannot decode")
}

func TestOutboxJSONRejectsWhatTheServerWouldReject(t *testing.T) {
	notes := agwp.JobType[audit]{Queue: "notes"}
	var deep any
	for range 64 {
		deep = []any{deep}
	}
	for problem, note := range map[string]any{"contains U+0000": "a\x00", "has 300011 bytes": strings.Repeat("x", 300_000), "is nested deeper": deep} {
		wantError(t, errorOf(notes.OutboxJSON(audit{note})), "the server would reject the payload: it "+problem)
	}
	for field, override := range map[string]agwp.EnqueueJobRequest{
		"request":    {SequenceKey: agwp.Ptr("a\x00")},
		"unique_key": {UniqueKey: agwp.Ptr(strings.Repeat("é", 257))},
		"labels":     {Labels: []string{"a,b"}},
	} {
		wantError(t, errorOf(notes.OutboxJSON(audit{}, override)), "the server would reject the "+field)
	}
	wantError(t, errorOf(agwp.JobType[audit]{Queue: "a b"}.OutboxJSON(audit{})), "the server would reject the queue")
	must(notes.OutboxJSON(audit{deep.([]any)[0]}, agwp.EnqueueJobRequest{UniqueKey: agwp.Ptr(strings.Repeat("é", 256))}))(t)
}

func TestALostEnqueueResponseCreatesOneJobByDefault(t *testing.T) {
	p, queue := aProxy(t, at("jobs", loseAnswer)), aQueue()

	aJob(t, aClient(t, p.address), queue)

	equal(t, "tries", len(p.all()), 2)
	equal(t, "jobs", len(must(aClient(t, server(t)).ListJobs(context.Background(), agwp.ListJobsQuery{Queue: &queue}))(t).Jobs), 1)
}
