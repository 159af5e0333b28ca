package agwp

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const (
	firstPause = 100 * time.Millisecond
	pauseMax   = 10 * time.Second
	// Enough for the heartbeats of a worker with many jobs; Go keeps 2 by default and would open a connection for each of the rest.
	idleConnectionsMax = 100

	notReached  = "the connection was refused, or the host is unknown; check the URL and that the server is running"
	noFiles     = "this process may open no more files, and so no connection; close some, or raise ulimit -n"
	notTrusted  = "its certificate is not trusted, or is for another host; check the URL, or configure the client with the CA file"
	broke       = "the connection failed; if this persists, check whether the URL needs http or https, and check any proxy in front of the server"
	checkTheURL = "; check that the URL points to an AGWP server, and check any proxy in front of it"
)

// transport carries calls: typed errors, and repeats where they are safe.
type transport struct {
	server         string
	requestTimeout time.Duration
	triesMax       int
	token          TokenSource
	http           *http.Client

	idempotentEnqueue bool
	// A pointer, so that copies of the transport share the result of a probe.
	support *serverSupport
	secrets *secrets
	// If set, ignored fields cause this warning instead of an error.
	ignoredFieldsWarning *throttle
}

var userOfURL = regexp.MustCompile(`^([^/@]*//)?.*@`)

// shown is a URL as errors name it: without its user and password, however malformed it is.
func shown(server string) string {
	return userOfURL.ReplaceAllString(server, "$1")
}

func newTransport(server string, options clientOptions, trust *tls.Config) *transport {
	carrier := &http.Transport{Proxy: http.ProxyFromEnvironment, IdleConnTimeout: 90 * time.Second, TLSHandshakeTimeout: 10 * time.Second}
	// Libraries that trace calls put a wrapper in its place.
	if usual, is := http.DefaultTransport.(*http.Transport); is {
		carrier = usual.Clone()
	}
	carrier.DialContext = (&net.Dialer{Timeout: options.connectTimeout, KeepAlive: 30 * time.Second}).DialContext
	if trust != nil {
		carrier.TLSClientConfig, carrier.DialTLSContext, carrier.DialTLS = trust, nil, nil
	}
	// Not the limits that a program has set for its other calls: claims wait long, and heartbeats must not wait behind them.
	carrier.MaxConnsPerHost, carrier.ResponseHeaderTimeout = 0, 0
	// HTTP/1.1, though a proxy offers more: with HTTP/2 a call that times out leaves its connection in use, and each heartbeat would take the dead one.
	carrier.ForceAttemptHTTP2 = false
	carrier.TLSNextProto = map[string]func(string, *tls.Conn) http.RoundTripper{}
	if carrier.TLSClientConfig != nil {
		carrier.TLSClientConfig.NextProtos = nil
	}
	carrier.MaxIdleConns = 0
	carrier.MaxIdleConnsPerHost = idleConnectionsMax
	return &transport{
		server:         strings.TrimSuffix(server, "/"),
		requestTimeout: options.requestTimeout,
		triesMax:       options.triesMax,
		token:          options.token,
		http: &http.Client{
			Transport: cmp.Or[http.RoundTripper](options.roundTripper, carrier),
			// A redirect is not of the contract, and following it could turn a POST into a GET.
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
		idempotentEnqueue: options.idempotentEnqueue,
		support:           &serverSupport{},
		secrets:           &secrets{},
	}
}

// answer is what came back, whole.
type answer struct {
	status int
	header http.Header
	body   []byte
}

func (t *transport) tries(ctx context.Context, op operation, accept string) (*answer, error) {
	target, body, err := op.written()
	if err != nil {
		return nil, err
	}
	if err := t.checkBeforeSending(ctx, op); err != nil {
		return nil, err
	}
	for tries := 1; ; tries++ {
		got, err := t.once(ctx, op, target, body, accept)
		if err == nil {
			if err := t.checkResponse(ctx, op, got); err != nil {
				return nil, err
			}
		}
		if err == nil && got.status >= 200 && got.status < 300 {
			return got, nil
		}
		problem := t.problem(ctx, got, err)
		if op.ofHolder {
			problem = lostClaimTold(problem)
		}
		if tries == t.triesMax || !mayRepeat(ctx, op, got, err) || !pause(ctx, tries, retryAfter(problem)) {
			var last *Error
			if ctx.Err() != nil && errors.As(problem, &last) && mayPass(problem) && !errors.Is(problem, ctx.Err()) {
				// It ended between two tries, or with a cause of its own, which is what net/http then tells.
				last.cause = errors.Join(last.cause, ctx.Err())
			}
			return nil, problem
		}
	}
}

func (t *transport) once(ctx context.Context, op operation, target string, body []byte, accept string) (*answer, error) {
	ctx, cancel := context.WithTimeout(ctx, t.requestTimeout+op.wait())
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, op.method, t.server+target, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Accept", accept)
	request.Header.Set("User-Agent", "agwp-go/"+Version)
	request.Header.Set("Agwp-Contract", contractVersion)
	if op.body != nil {
		request.Header.Set("Content-Type", "application/json")
	}
	if t.token != nil {
		token, err := tokenFrom(ctx, t.token)
		if err != nil {
			return nil, err
		}
		t.secrets.token.Store(&token)
		request.Header.Set("Authorization", "Bearer "+token)
	}
	got, err := t.exchange(request)
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		// A network that drops one connection drops them all, and a heartbeat would try one after the other until its lease is over.
		t.http.CloseIdleConnections()
	}
	return got, err
}

func (t *transport) exchange(request *http.Request) (*answer, error) {
	response, err := t.http.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	if err != nil {
		return nil, err
	}
	return &answer{response.StatusCode, response.Header, content}, nil
}

func mayRepeat(ctx context.Context, op operation, got *answer, err error) bool {
	if ctx.Err() != nil {
		return false
	}
	if err != nil {
		var noToken *tokenError
		return !errors.As(err, &noToken) && (op.isSafeToRepeat() || notSent(err))
	}
	switch got.status {
	case http.StatusTooManyRequests:
		// The server says that it did nothing.
		return true
	case http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		// The database may have committed before its answer was lost, on the way to the server or to a proxy.
		return op.isSafeToRepeat()
	}
	return false
}

// notSent is true when there was no connection to send the call on.
func notSent(err error) bool {
	var network *net.OpError
	return errors.As(err, &network) && network.Op == "dial"
}

// pause waits a random time up to a bound that doubles, so that many clients do not come back at once. False when the context ended.
func pause(ctx context.Context, tries int, asked time.Duration) bool {
	return sleep(ctx, asked+rand.N(min(pauseMax, firstPause<<min(tries-1, 16))+1))
}

func sleep(ctx context.Context, wait time.Duration) bool {
	timer := time.NewTimer(wait)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}

func (t *transport) problem(ctx context.Context, got *answer, err error) error {
	if err != nil {
		return noAnswer(fmt.Sprintf("no response from %s: %s", shown(t.server), why(ctx, err)), err)
	}
	if got.status < 400 {
		return noAnswer(fmt.Sprintf("%s returned an invalid API response: status %d", shown(t.server), got.status)+checkTheURL, nil)
	}
	refusal := &Error{Status: got.status, RequestID: got.header.Get("X-Request-Id")}
	if seconds, err := strconv.Atoi(got.header.Get("Retry-After")); err == nil && seconds > 0 {
		refusal.retryAfter = min(pauseMax, time.Duration(min(seconds, 60))*time.Second)
	}
	// Each part by itself: a proxy on the way may answer with a page, or with a problem, of its own.
	var problem struct {
		Code, Detail, Reason json.RawMessage
		Errors               json.RawMessage
	}
	_ = json.Unmarshal(got.body, &problem)
	_ = json.Unmarshal(problem.Code, &refusal.Code)
	_ = json.Unmarshal(problem.Detail, &refusal.Detail)
	_ = json.Unmarshal(problem.Reason, &refusal.Reason)
	_ = json.Unmarshal(problem.Errors, &refusal.FieldErrors)
	if refusal.Code == "" {
		refusal.Code = CodeInternal
	}
	if refusal.Detail == "" {
		refusal.Detail = fmt.Sprintf("%s returned HTTP %d", shown(t.server), got.status) + checkTheURL
	}
	if got.status == http.StatusUnauthorized || got.status == http.StatusForbidden {
		return &AccessRefusedError{refusal}
	}
	return refusal
}

func why(ctx context.Context, err error) string {
	if ctx.Err() != nil {
		return "the caller's context ended: " + ctx.Err().Error()
	}
	var timeout net.Error
	timedOut := errors.As(err, &timeout) && timeout.Timeout()
	switch {
	case notSent(err) && timedOut:
		return "the connection timed out"
	case timedOut:
		return "the request timed out"
	}
	var failed *url.Error
	if errors.As(err, &failed) {
		err = failed.Err
	}
	var untrusted *tls.CertificateVerificationError
	var noToken *tokenError
	switch {
	case notSent(err) && errors.Is(err, syscall.EMFILE):
		return noFiles
	case notSent(err):
		return fmt.Sprintf("%s (%v)", notReached, err)
	case errors.As(err, &untrusted):
		return fmt.Sprintf("%s (%v)", notTrusted, err)
	case errors.As(err, &noToken):
		return err.Error()
	}
	return fmt.Sprintf("%s (%v)", broke, err)
}
