package agwp_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	agwp "agwp.dev/go"
)

const (
	notFound = `{"code":"not_found","detail":"no such path"}`
	applied  = " The server applied the request, and ignored any field that it does not know."
)

type responder = func(http.ResponseWriter, call)

// aVersion1Server sends the headers of a 1.x server. It responds to the probe with root.
func aVersion1Server(t *testing.T, root, other responder) (*stub, *agwp.Client) {
	s := aStub(t, func(writer http.ResponseWriter, got call) {
		writer.Header().Set("X-Request-Id", "r1")
		if got.path == "/" {
			root(writer, got)
		} else {
			other(writer, got)
		}
	})
	return s, aClient(t, s.address)
}

func version(number string) responder {
	return answers(200, `{"version":"`+number+`"}`)
}

func enqueueOne(client *agwp.Client) error {
	return errorOf(client.EnqueueJob(context.Background(), agwp.EnqueueJobRequest{Queue: "q"}))
}

func paths(s *stub) string {
	var all []string
	for _, each := range s.all() {
		all = append(all, each.path)
	}
	return strings.Join(all, " ")
}

func wantTooOld(t *testing.T, err error, operation, version, suffix string) {
	t.Helper()
	rejection, is := err.(*agwp.Error)
	if !is {
		t.Fatalf("got %#v, want an *agwp.Error", err)
	}
	equal(t, "status", rejection.Status, 501)
	equal(t, "code and reason", rejection.Code+" "+rejection.Reason, "unimplemented server_too_old")
	equal(t, "detail", rejection.Detail, operation+" needs AGWP server 1.10.0 or later, but the server is "+version+". Upgrade the server."+suffix)
}

func TestOldServerIsRejectedUntilItIsUpgraded(t *testing.T) {
	var current atomic.Value
	current.Store("1.9.0")
	s, client := aVersion1Server(t, func(writer http.ResponseWriter, got call) { version(current.Load().(string))(writer, got) },
		answers(201, minimalJob))

	wantTooOld(t, enqueueOne(client), "enqueueJob", "1.9.0", applied)
	wantTooOld(t, enqueueOne(client), "enqueueJob", "1.9.0", "")
	current.Store("1.10.0")
	equal(t, "after the upgrade", errors.Join(enqueueOne(client), enqueueOne(client)), nil)

	equal(t, "requests", paths(s), "/v1/jobs / / / /v1/jobs /v1/jobs")
}

func TestCoreCallsWorkOnAnOldServer(t *testing.T) {
	s, client := aVersion1Server(t, answers(404, notFound), answers(200, minimalJob))
	ctx := context.Background()

	wantTooOld(t, errorOf(client.AwaitJob(ctx, "j1", time.Minute)), "getJob", "older than 1.6.0", "")
	wantTooOld(t, errorOf(client.ReleaseJob(ctx, "j1", agwp.ReleaseJobRequest{DelaySeconds: agwp.Ptr[int32](1)})), "releaseJob", "older than 1.6.0", "")
	must(client.AwaitJob(ctx, "j1", 0))(t)
	must(client.ReleaseJob(ctx, "j1", agwp.ReleaseJobRequest{DelaySeconds: agwp.Ptr[int32](0)}))(t)
	must(client.FailJob(ctx, "j1", agwp.FailJobRequest{}))(t)

	equal(t, "requests", paths(s), "/v1/jobs/j1 / / /v1/jobs/j1 /v1/jobs/j1/release /v1/jobs/j1/fail")
}

func TestInvalidCoreCallOnAnOldServerKeepsTheServersDetail(t *testing.T) {
	_, client := aVersion1Server(t, version("1.7.0"), answers(400, `{"code":"invalid_argument","detail":"max_jobs must be 1..100"}`))

	wantTooOld(t, errorOf(client.ClaimJob(context.Background(), agwp.ClaimJobRequest{})), "claimJob", "1.7.0", " max_jobs must be 1..100")
}

func TestMissingOperationOfAnOldServerIsNotALostClaim(t *testing.T) {
	_, client := aVersion1Server(t, answers(404, notFound), answers(404, notFound))

	wantTooOld(t, errorOf(client.FindStep(context.Background(), "j1", agwp.FindStepRequest{})), "findStep", "older than 1.6.0", "")
}

func TestOnlyAConclusiveProbeIsRemembered(t *testing.T) {
	for name, each := range map[string]struct {
		root responder
		want string
	}{
		"page of a proxy": {answers(404, "Not Found"), "/v1/jobs / /v1/jobs"},
		"rate limit":      {answers(429, ""), "/v1/jobs / /v1/jobs /"},
		"server error":    {answers(503, ""), "/v1/jobs / /v1/jobs /"},
	} {
		s, client := aVersion1Server(t, each.root, answers(201, minimalJob))

		equal(t, name, errors.Join(enqueueOne(client), enqueueOne(client)), nil)
		equal(t, name, paths(s), each.want)
	}
}

func TestCurrentServerAndDeniedAccessCauseNoProbe(t *testing.T) {
	current, client := aVersion1Server(t, version("1.9.0"), func(writer http.ResponseWriter, got call) {
		writer.Header().Set("Agwp-Version", "2.0.0")
		answers(201, minimalJob)(writer, got)
	})
	equal(t, "current", enqueueOne(client), nil)
	equal(t, "current", paths(current), "/v1/jobs")

	denying, client := aVersion1Server(t, version("1.9.0"), answers(403, `{"code":"permission_denied","detail":"denied"}`))
	wantError(t, enqueueOne(client), "denied")
	equal(t, "denied", paths(denying), "/v1/jobs")
}
