package agwp

import (
	"fmt"
	"net/http"
	"net/url"
	"time"
)

const triesMaxMax = 100

// Client is a client of one server, with a method for each operation of the contract. Goroutines may share it.
//
// Every method returns an [Error] when the server refuses, and a [NoAnswerError] when no answer came or the context ended first. A call
// is repeated by itself, with growing random pauses, only where that can do no harm: when the connection was refused, when the server
// answered 429, and, for operations that are safe to repeat, when it answered 502 to 504 or the answer was lost. Each method says which it is.
type Client struct {
	transport *transport
	// A pointer keeps Client comparable, which the function in the options would prevent.
	options *clientOptions
}

// String names its server, without a user or a password.
func (c *Client) String() string {
	return "client of " + shown(c.transport.server)
}

type clientOptions struct {
	requestTimeout time.Duration
	connectTimeout time.Duration
	triesMax       int
	token          TokenSource
	malformedToken bool
	insecureToken  bool
	caFile         string

	idempotentEnqueue bool
	// roundTripper replaces the network for agwptest, also in the clients that With derives.
	roundTripper http.RoundTripper
}

// ClientOption changes how a client calls.
type ClientOption func(*clientOptions)

// WithRequestTimeout says how long each try of a call waits for its answer, beside what the call asks the server to wait. More than 0.
// Defaults to 30 seconds.
func WithRequestTimeout(timeout time.Duration) ClientOption {
	return func(options *clientOptions) { options.requestTimeout = timeout }
}

// WithConnectTimeout says how long to wait for a connection. More than 0. Defaults to 10 seconds.
func WithConnectTimeout(timeout time.Duration) ClientOption {
	return func(options *clientOptions) { options.connectTimeout = timeout }
}

// WithTriesMax says how often a call is tried in all, where it may be repeated. 1..100; 1 never repeats. Defaults to 5.
func WithTriesMax(tries int) ClientOption {
	return func(options *clientOptions) { options.triesMax = tries }
}

// NewClient makes a client of the server at an http or https URL such as http://127.0.0.1:8080. It fails when the URL is not one, or an
// option is out of its range.
func NewClient(server string, options ...ClientOption) (*Client, error) {
	defaults := clientOptions{requestTimeout: 30 * time.Second, connectTimeout: 10 * time.Second, triesMax: 5, idempotentEnqueue: true}
	return newClient(server, defaults, options)
}

// With makes a client that differs from this one in the options, for one call or for many. The two share their connections unless the
// options change how those are made. It fails when an option is out of its range.
func (c *Client) With(options ...ClientOption) (*Client, error) {
	other, err := newClient(c.transport.server, *c.options, options)
	if err == nil && other.options.connectTimeout == c.options.connectTimeout && other.options.caFile == c.options.caFile {
		other.transport.http = c.transport.http
	}
	return other, err
}

func newClient(server string, chosen clientOptions, options []ClientOption) (*Client, error) {
	address, err := url.Parse(server)
	if err != nil || address.Host == "" || (address.Scheme != "http" && address.Scheme != "https") ||
		address.RawQuery != "" || address.Fragment != "" {
		return nil, fmt.Errorf("agwp: the server must be an http or https URL such as http://127.0.0.1:8080, got %q", shown(server))
	}
	for _, option := range options {
		option(&chosen)
	}
	if chosen.requestTimeout <= 0 {
		return nil, fmt.Errorf("agwp: the request timeout must be more than 0, got %v", chosen.requestTimeout)
	}
	if chosen.connectTimeout <= 0 {
		return nil, fmt.Errorf("agwp: the connect timeout must be more than 0, got %v", chosen.connectTimeout)
	}
	if chosen.triesMax < 1 || chosen.triesMax > triesMaxMax {
		return nil, fmt.Errorf("agwp: tries_max must be 1..%d, got %d", triesMaxMax, chosen.triesMax)
	}
	if chosen.malformedToken {
		return nil, fmt.Errorf("agwp: %w", errNoToken)
	}
	if chosen.token != nil && !chosen.insecureToken && !isSafeAt(address) {
		return nil, fmt.Errorf("agwp: a token would be sent readable to %q; use https, or WithInsecureToken", shown(server))
	}
	trust, err := trustIn(chosen.caFile)
	if err != nil {
		return nil, err
	}
	return &Client{newTransport(server, chosen, trust), &chosen}, nil
}

// once makes one try of each call, within the time given: for a caller that has its own plan for what comes next.
func (c *Client) once(timeout time.Duration) *Client {
	hasty := *c.transport
	hasty.requestTimeout, hasty.triesMax = timeout, 1
	return &Client{&hasty, c.options}
}

// CloseIdleConnections closes the connections that wait for the next call, and so ends their goroutines. The client can still be used.
func (c *Client) CloseIdleConnections() {
	c.transport.http.CloseIdleConnections()
}
