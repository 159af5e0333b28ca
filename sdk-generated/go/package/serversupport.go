package agwp

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"sync/atomic"
)

const reasonServerTooOld = "server_too_old"

// serverSupport is what the probes of one client have found. A server older than 1.10.0 would ignore the fields and lack the operations
// that it does not know. Every server sends X-Request-Id, and servers from 2.0.0 also send Agwp-Version. After a response with only the
// first header, the transport probes GET / for the version.
type serverSupport struct {
	// supported stays set for the life of the client.
	supported atomic.Bool
	// tooOld is the result of the last conclusive probe.
	tooOld atomic.Bool
}

// isCore reports whether the call works on a 1.0.0 server, so that a worker can run jobs there.
func (op operation) isCore() bool {
	switch op.id {
	case "claimJob", "heartbeatJob", "heartbeatJobs", "completeJob", "completeJobs", "failJob", "failJobs":
		return true
	case "releaseJob":
		request, _ := op.body.(ReleaseJobRequest)
		return request.DelaySeconds == nil || *request.DelaySeconds == 0
	case "getJob":
		return op.wait() == 0
	}
	return false
}

// checkBeforeSending returns an error if the server was too old for the call and has not been upgraded.
func (t *transport) checkBeforeSending(ctx context.Context, op operation) error {
	if !t.support.tooOld.Load() || t.support.supported.Load() || op.isCore() {
		return nil
	}
	if version, tooOld := t.probe(ctx); tooOld {
		return serverTooOld(op, version)
	}
	return nil
}

// checkResponse returns an error if the response comes from a server that is too old for the call.
func (t *transport) checkResponse(ctx context.Context, op operation, response *answer) error {
	if t.support.supported.Load() || !isSuspect(op, response) {
		return nil
	}
	version, tooOld := t.probe(ctx)
	if !tooOld {
		return nil
	}
	err := serverTooOld(op, version)
	err.RequestID = response.header.Get("X-Request-Id")
	if response.status/100 == 2 && op.method != http.MethodGet {
		err.Detail += " The server applied the request, and ignored any field that it does not know."
	} else if response.status == http.StatusBadRequest {
		err.Detail += " " + t.problem(ctx, response, nil).Error()
	}
	return err
}

func isSuspect(op operation, response *answer) bool {
	if response.header.Get("X-Request-Id") == "" || response.header.Get("Agwp-Version") != "" {
		return false
	}
	switch response.status {
	case http.StatusBadRequest:
		return true
	case http.StatusUnauthorized, http.StatusForbidden, http.StatusTooManyRequests:
		return false
	}
	return response.status < 500 && !op.isCore()
}

// probe asks the server for its version, without retries, and records a conclusive result.
func (t *transport) probe(ctx context.Context) (version string, tooOld bool) {
	root, err := t.once(ctx, operation{method: http.MethodGet}, "/", nil, "application/json")
	if err != nil || root.status == http.StatusTooManyRequests || root.status >= 500 {
		return "", false
	}
	version, tooOld = versionOf(root)
	t.support.tooOld.Store(tooOld)
	if !tooOld {
		t.support.supported.Store(true)
	}
	return version, tooOld
}

func versionOf(root *answer) (version string, tooOld bool) {
	var body struct{ Version, Code string }
	_ = json.Unmarshal(root.body, &body)
	if root.status == http.StatusNotFound && body.Code == CodeNotFound {
		return "older than 1.6.0", true
	}
	var major, minor int
	_, err := fmt.Sscanf(body.Version, "%d.%d", &major, &minor)
	return body.Version, err == nil && (major < 1 || major == 1 && minor < 10)
}

func serverTooOld(op operation, version string) *Error {
	return &Error{
		Status: http.StatusNotImplemented,
		Code:   "unimplemented",
		Reason: reasonServerTooOld,
		Detail: fmt.Sprintf("%s needs AGWP server 1.10.0 or later, but the server is %s. Upgrade the server.", op.id, version),
	}
}
