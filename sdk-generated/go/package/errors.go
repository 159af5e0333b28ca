package agwp

import (
	"errors"
	"net/http"
	"strings"
	"time"
)

// Error is a call that was refused, or whose fate is not known. Every error that a method of [Client] returns for an answer, or for none,
// can be had as one with [errors.As]; decide by Code, and for a refused call on a job, a lease or an integration by Reason. A word that
// this release does not know is given as the server sent it.
type Error struct {
	// Code is the kind of problem, for example [CodeInvalidArgument]; [CodeUnavailable] when no answer came.
	Code string `json:"code"`
	// Reason says why a call on a job, a lease or an integration was refused, for example [ReasonStaleFencingToken]; any call can have
	// [ReasonSlowBody]. It is empty where none of them is why.
	// It is "server_too_old", with status 501, if the SDK detects that the server is too old for the call.
	Reason string `json:"reason,omitempty"`
	// Status is the HTTP status, 400 to 599; 0 when no answer came, and 200 for one call of many, which is refused within an answer.
	Status int `json:"-"`
	// Detail says what was wrong and what to send instead, for people.
	Detail string `json:"detail"`
	// FieldErrors are the fields at fault; empty where no field is.
	FieldErrors []FieldError `json:"errors,omitempty"`
	// RequestID is what the server's log calls the request; empty when no answer came, and for one call of many.
	RequestID string `json:"-"`

	cause error
	// retryAfter is the time that the server asked for with a refusal, 10 seconds at most.
	retryAfter time.Duration
}

// Error gives the detail.
func (e *Error) Error() string {
	return e.Detail
}

// Unwrap gives what broke the call off: the error of the network, or that of the context.
func (e *Error) Unwrap() error {
	return e.cause
}

// Is lets [errors.Is] ask for a code, a reason or both: errors.Is(err, &agwp.Error{Code: agwp.CodeNotFound}).
func (e *Error) Is(target error) bool {
	asked, is := target.(*Error)
	return is && asked != nil && asked.Code+asked.Reason != "" &&
		(asked.Code == "" || asked.Code == e.Code) && (asked.Reason == "" || asked.Reason == e.Reason)
}

// AccessRefusedError says that the server does not know the caller, [CodeUnauthenticated], or does not let it do this,
// [CodePermissionDenied]. This try did nothing, though an earlier one whose answer was lost may have. A repeat with the same token would
// be refused too. It wraps an [Error].
type AccessRefusedError struct{ refusal *Error }

// Error gives the detail.
func (e *AccessRefusedError) Error() string {
	return e.refusal.Detail
}

// Unwrap gives the [Error].
func (e *AccessRefusedError) Unwrap() error {
	return e.refusal
}

// LostClaimError says that the caller does not hold the job, or not any more: stop working on it. It wraps an [Error].
type LostClaimError struct{ refusal *Error }

// Error gives the detail.
func (e *LostClaimError) Error() string {
	return e.refusal.Detail
}

// Unwrap gives the [Error].
func (e *LostClaimError) Unwrap() error {
	return e.refusal
}

// NoAnswerError says that no answer came, or none of the contract, so that whether the server did what was asked is not known: read the
// job. It wraps an [Error] with status 0.
type NoAnswerError struct{ failure *Error }

// Error gives the detail.
func (e *NoAnswerError) Error() string {
	return e.failure.Detail
}

// Unwrap gives the [Error].
func (e *NoAnswerError) Unwrap() error {
	return e.failure
}

// UnfencedServerError ends a worker that requires fencing and met a server that does not say it checks fencing tokens. The jobs
// it gave were handed back. Upgrade the servers, all of them, before the workers require it.
type UnfencedServerError struct{}

// Error says what to do.
func (e *UnfencedServerError) Error() string {
	return "agwp: the server does not say that it checks fencing tokens (fencing_enforced); " +
		"what it gave was handed back. Upgrade the server, or work without WithRequireFencing"
}

// ErrClaimLost is the cause ([context.Cause]) of a handler's cancelled context when somebody else may work on the job, which
// includes an expired timeout.
var ErrClaimLost = errors.New("agwp: the claim was lost")

// ErrWorkerClosed is the cause ([context.Cause]) of a handler's cancelled context when its worker closes.
var ErrWorkerClosed = errors.New("agwp: the worker closes")

// terminalError makes the job dead if the handler returns it.
type terminalError interface {
	error
	reason() string
}

func noAnswer(detail string, cause error) error {
	return &NoAnswerError{&Error{Code: CodeUnavailable, Detail: detail, cause: cause}}
}

// mayPass is true when the same call may be answered later: no answer came, the call came too slowly, or the server is in trouble or
// has too much to do.
func mayPass(err error) bool {
	var failed *Error
	if !errors.As(err, &failed) || failed.Reason == reasonServerTooOld {
		return false
	}
	return failed.Status == 0 || failed.Status >= 500 || failed.Status == http.StatusTooManyRequests || failed.Status == http.StatusRequestTimeout ||
		failed.Reason == ReasonSlowBody
}

// withoutValue returns the message of a rejection up to the value that it quotes.
func withoutValue(rejection error) string {
	message, _, _ := strings.Cut(rejection.Error(), ", got ")
	return message
}

// retryAfter is the time that the server asked for; 0 where it did not.
func retryAfter(err error) time.Duration {
	var refused *Error
	if !errors.As(err, &refused) {
		return 0
	}
	return refused.retryAfter
}

// isOfNoOperation is true when the server has no such operation: there is none of this path, or none but those of a job with that name as
// its id.
func isOfNoOperation(err error) bool {
	var refused *Error
	return errors.As(err, &refused) && refused.Reason == "" &&
		(refused.Status == http.StatusNotFound || refused.Status == http.StatusMethodNotAllowed)
}

// isPageOfProxy is true for a 404 or 409 without a code, or with one that is not spelled as those of the contract: the page of a proxy.
func isPageOfProxy(err error) bool {
	var refused *Error
	return errors.As(err, &refused) && (refused.Code == CodeInternal || strings.Trim(refused.Code, "abcdefghijklmnopqrstuvwxyz_") != "") &&
		(refused.Status == http.StatusNotFound || refused.Status == http.StatusConflict)
}

// lostClaimTold turns the refusal of a holder's call into a [LostClaimError].
func lostClaimTold(err error) error {
	var refused *Error
	if !errors.As(err, &refused) || (refused.Status != http.StatusNotFound && refused.Status != http.StatusConflict) {
		return err
	}
	if isPageOfProxy(err) || !isLoss(refused.Reason) {
		return err
	}
	return &LostClaimError{refused}
}

// isLoss says whether a reason means that the claim is gone. A missing token, or an attestation the queue does not take, is no loss: the
// claim is held.
func isLoss(reason string) bool {
	return reason != ReasonFencingTokenRequired && !strings.HasPrefix(reason, "attestation_")
}
