package agwp

import (
	"fmt"
	"strings"
)

// IgnoredFieldsError means that the server applied the request without fields that it does not know. Do not retry the call; upgrade the
// server. It wraps an [Error] with the code "unimplemented", the reason "ignored_fields" and the status of the successful response.
type IgnoredFieldsError struct {
	// Fields are the ignored fields and query parameters, such as jobs[0].timezone. A last item "..." stands for more.
	Fields []string
	// Result is the operation's response, such as a *[Job] or an *[EnqueueJobsResponse].
	Result any

	details *Error
}

// Error returns the message.
func (e *IgnoredFieldsError) Error() string {
	return e.details.Detail
}

// Unwrap returns the [Error].
func (e *IgnoredFieldsError) Unwrap() error {
	return e.details
}

// lenient returns a client that logs ignored fields instead of failing, because a worker or a file lease must act on every applied request.
func (c *Client) lenient() *Client {
	derived := *c.transport
	derived.ignoredFieldsWarning = &throttle{}
	return &Client{&derived, c.options}
}

// strict reverses lenient, for the calls that a handler makes.
func (c *Client) strict() *Client {
	derived := *c.transport
	derived.ignoredFieldsWarning = nil
	return &Client{&derived, c.options}
}

// checkIgnoredFields returns an error if a successful response names fields of the caller that the server ignored.
func (t *transport) checkIgnoredFields(op operation, response *answer, result any) error {
	generatesRequestIDs := t.idempotentEnqueue || len(jobsIn(op.body)) == 0
	var fields []string
	for _, name := range strings.Fields(strings.ReplaceAll(response.header.Get("Agwp-Ignored-Fields"), ",", " ")) {
		if !generatesRequestIDs || !strings.HasSuffix("."+name, ".request_id") {
			fields = append(fields, name)
		}
	}
	if len(fields) == 0 {
		return nil
	}
	detail := fmt.Sprintf("%s was applied, but the server ignored fields that it does not know: %s. Upgrade the server.",
		op.id, strings.Join(fields, ", "))
	if t.ignoredFieldsWarning != nil {
		t.ignoredFieldsWarning.warn("agwp: " + detail)
		return nil
	}
	return &IgnoredFieldsError{Fields: fields, Result: result, details: &Error{
		Status:    response.status,
		Code:      "unimplemented",
		Reason:    "ignored_fields",
		Detail:    detail,
		RequestID: response.header.Get("X-Request-Id"),
	}}
}
