// Package testhook gives agwptest access to unexported parts of agwp. The hooks have the type any because agwp imports this package.
package testhook

var (
	// Claim is a func(agwp.Job, io.Writer, any) *agwp.ClaimedJob that builds a claimed job with the given log and step store, and without a server.
	Claim any
	// Run is a func(context.Context, agwp.Handler, *agwp.ClaimedJob) (agwp.Outcome, bool) that calls a handler as a worker does. The second
	// result is whether the handler belongs to a strict job type.
	Run any
	// WithRoundTripper is a func(http.RoundTripper) agwp.ClientOption that replaces a client's network.
	WithRoundTripper any
	// Decode is a func(agwp.Object, any, bool) error that decodes a payload as a worker does. The third argument is the job type's Strict.
	Decode any
)
