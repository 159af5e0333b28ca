// Package testhook gives agwptest access to unexported parts of agwp. The hooks have the type any because agwp imports this package.
package testhook

var (
	// Claim is a func(agwp.Job, io.Writer, any) *agwp.ClaimedJob that builds a claimed job with the given log and step store, and without a server.
	Claim any
	// Run is a func(context.Context, agwp.Handler, *agwp.ClaimedJob) agwp.Outcome that calls a handler as a worker does.
	Run any
	// WithRoundTripper is a func(http.RoundTripper) agwp.ClientOption that replaces a client's network.
	WithRoundTripper any
	// EncodeSignal is a func(string, any) (agwp.Object, error) that encodes the value of the named signal as a sender does.
	EncodeSignal any
	// Decode is a func(agwp.Object, any) error that decodes a payload as a worker does.
	Decode any
)
