package agwp

import (
	"errors"
	"fmt"
	"log/slog"
	"math"
	"reflect"
	"slices"
	"strings"
	"time"
	"unicode/utf16"
)

const postponeMax = 30 * 24 * time.Hour

// textCharsMax is the longest summary or message that the contract takes, in characters.
const textCharsMax = 4096

// Outcome is how an attempt ended: with a [Verdict] ([Passed], [Failed]), which completes the job, or without one ([Retry], [RetryAfter],
// [Dead]), which fails the attempt. [Postpone] releases the job instead. Compare two with go-cmp or [reflect.DeepEqual], not with ==.
// One is printed as it was made: Dead("bad_payload", "no path").
type Outcome interface {
	// Word is passed, failed, or none without a verdict.
	Word() string
	// Text is what is said of it, for people; empty when nothing is.
	Text() string

	report() (completion *CompleteJobRequest, failure *FailJobRequest, release *ReleaseJobRequest)
}

// Verdict is the outcome of a validation that ran to its end.
type Verdict struct {
	request CompleteJobRequest
}

// Passed says that the validation ran to its end and found nothing wrong. The summary is for people, at most 4096 characters; it may be
// empty.
func Passed(summary string) Verdict {
	return Verdict{CompleteJobRequest{Outcome: JobOutcomePassed, Summary: orAbsent(summary)}}
}

// Failed says that the validation ran to its end and found something wrong. The summary is for people, at most 4096 characters; it may be
// empty.
func Failed(summary string) Verdict {
	return Verdict{CompleteJobRequest{Outcome: JobOutcomeFailed, Summary: orAbsent(summary)}}
}

// WithAttestation adds the evidence: its media type, for example application/vnd.in-toto+json, and 1 byte to 1 MiB, stored byte for byte.
func (v Verdict) WithAttestation(mediaType string, body []byte) Verdict {
	v.request.Attestation = &Attestation{MediaType: mediaType, Body: body}
	return v
}

// WithResult adds what was found, for programs: at most 256 KiB as JSON.
func (v Verdict) WithResult(result Object) Verdict {
	v.request.Result = result
	return v
}

// WithLogURL adds where the log is, an http or https URL of at most 2048 characters.
func (v Verdict) WithLogURL(logURL string) Verdict {
	v.request.LogUrl = &logURL
	return v
}

// Word is passed or failed.
func (v Verdict) Word() string {
	return string(v.request.Outcome)
}

// Text is the summary; empty when there is none.
func (v Verdict) Text() string {
	return orEmpty(v.request.Summary)
}

// Equal says whether both report the same.
func (v Verdict) Equal(other Outcome) bool {
	return reflect.DeepEqual(v, other)
}

// String is as Passed("3 lines"), without what was added.
func (v Verdict) String() string {
	if v.request.Outcome == JobOutcomePassed {
		return fmt.Sprintf("Passed(%q)", v.Text())
	}
	return fmt.Sprintf("Failed(%q)", v.Text())
}

// LogValue is its String, where a log in JSON would have nothing.
func (v Verdict) LogValue() slog.Value {
	return slog.StringValue(v.String())
}

func (v Verdict) report() (*CompleteJobRequest, *FailJobRequest, *ReleaseJobRequest) {
	return &v.request, nil, nil
}

type noVerdict struct {
	request FailJobRequest
}

// Retry says that there is no verdict and that the job is to be tried again after the server's backoff. The reason is a word for programs,
// 1 to 256 characters; the message a sentence for people, at most 4096 characters, and may be empty.
func Retry(reason, message string) Outcome {
	return noVerdict{FailJobRequest{Reason: &reason, Message: orAbsent(message)}}
}

// RetryAfter is as [Retry], with the time until the next attempt instead of the server's backoff: 0 to a year, rounded up to whole seconds.
func RetryAfter(reason, message string, delay time.Duration) Outcome {
	seconds := int32((min(delay, math.MaxInt32*time.Second) + time.Second - 1) / time.Second)
	return noVerdict{FailJobRequest{Reason: &reason, Message: orAbsent(message), RetryDelaySeconds: &seconds}}
}

// Dead says that there is no verdict and never will be one: the job ends dead. Reason and message are as for [Retry].
func Dead(reason, message string) Outcome {
	return noVerdict{FailJobRequest{Reason: &reason, Message: orAbsent(message), Terminal: Ptr(true)}}
}

// ReasonOf is the word for programs of [Retry], [RetryAfter] and [Dead]; empty for a verdict.
func ReasonOf(outcome Outcome) string {
	if _, failure, _ := outcome.report(); failure != nil {
		return orEmpty(failure.Reason)
	}
	return ""
}

// ResultOf returns the result of a [Verdict], or nil if the outcome has none.
func ResultOf(outcome Outcome) Object {
	verdict, _ := outcome.(Verdict)
	return verdict.request.Result
}

// AttestationOf returns the attestation of a [Verdict], or nil if the outcome has none.
func AttestationOf(outcome Outcome) *Attestation {
	verdict, _ := outcome.(Verdict)
	return verdict.request.Attestation
}

func (n noVerdict) Word() string {
	return "none"
}

func (n noVerdict) Text() string {
	return orEmpty(n.request.Message)
}

func (n noVerdict) Equal(other Outcome) bool {
	return reflect.DeepEqual(n, other)
}

func (n noVerdict) String() string {
	switch {
	case n.request.Terminal != nil:
		return fmt.Sprintf("Dead(%q, %q)", ReasonOf(n), n.Text())
	case n.request.RetryDelaySeconds != nil:
		return fmt.Sprintf("RetryAfter(%q, %q, %ds)", ReasonOf(n), n.Text(), *n.request.RetryDelaySeconds)
	}
	return fmt.Sprintf("Retry(%q, %q)", ReasonOf(n), n.Text())
}

func (n noVerdict) LogValue() slog.Value {
	return slog.StringValue(n.String())
}

func (n noVerdict) report() (*CompleteJobRequest, *FailJobRequest, *ReleaseJobRequest) {
	return nil, &n.request, nil
}

type postponement struct {
	delaySeconds int32
}

// Postpone releases the job without using up an attempt, and the listener receives Released. The job can be claimed again after the delay,
// which is rounded up to whole seconds and limited to between 0 and 30 days.
func Postpone(delay time.Duration) Outcome {
	return postponement{int32((min(max(delay, 0), postponeMax) + time.Second - 1) / time.Second)}
}

func (p postponement) Word() string {
	return "none"
}

func (p postponement) Text() string {
	return ""
}

func (p postponement) Equal(other Outcome) bool {
	return reflect.DeepEqual(p, other)
}

func (p postponement) String() string {
	return fmt.Sprintf("Postpone(%ds)", p.delaySeconds)
}

func (p postponement) LogValue() slog.Value {
	return slog.StringValue(p.String())
}

func (p postponement) report() (*CompleteJobRequest, *FailJobRequest, *ReleaseJobRequest) {
	return nil, nil, &ReleaseJobRequest{DelaySeconds: &p.delaySeconds}
}

// inPlaceOf is what is reported when the server has rejected an outcome. Only a retry stays one: after a completion, the work is done.
func inPlaceOf(outcome Outcome, refusal error, secrets *secrets) Outcome {
	var rejection *Error
	isResult := func(each FieldError) bool { return each.Field == "result" }
	if errors.As(refusal, &rejection) && (rejection.Reason == ReasonContractViolation || slices.ContainsFunc(rejection.FieldErrors, isResult)) {
		return Dead(reasonInvalidResult, cut("the server rejected the result: "+withoutValue(refusal)))
	}
	why := cut(secrets.mask("the outcome was refused: " + refusal.Error()))
	if isRetry(outcome) {
		return Retry("outcome_refused", why)
	}
	return Dead("outcome_refused", why)
}

func isRetry(outcome Outcome) bool {
	_, failure, _ := outcome.report()
	return failure != nil && failure.Terminal == nil
}

func orAbsent(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

func orEmpty(text *string) string {
	if text == nil {
		return ""
	}
	return *text
}

// cut shortens a text of ours, such as the message of an error, to what the contract takes. It counts UTF-16 units, the largest count
// that any server makes of the characters.
func cut(text string) string {
	text = strings.ReplaceAll(text, "\x00", "\uFFFD")
	units := 0
	for at, character := range text {
		if units += utf16.RuneLen(character); units > textCharsMax {
			return text[:at]
		}
	}
	return text
}
