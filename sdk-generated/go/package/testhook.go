package agwp

import (
	"context"
	"io"
	"net/http"
	"time"

	"agwp.dev/go/internal/testhook"
)

func init() {
	testhook.Claim = func(job Job, log io.Writer, store any) *ClaimedJob {
		c := &claim{job: job, steps: newSteps(store.(stepStore)), stopHandler: func(error) {}}
		// Nothing is written to this uploader, so it needs no client.
		c.log = newLogUploader(context.Background(), nil, c)
		return &ClaimedJob{c, log}
	}
	testhook.Run = func(ctx context.Context, handler Handler, job *ClaimedJob) (outcome Outcome, typeStrict bool) {
		ctx, job.claim.stopHandler = context.WithCancelCause(ctx)
		handling := &handlerContext{Context: ctx}
		if seconds := job.Job().TimeoutSeconds; seconds != nil && *seconds > 0 {
			handling.deadline = time.Now().Add(time.Duration(*seconds) * time.Second)
		}
		outcome = runHandler(handling, handler, job, io.Discard)
		return outcome, job.claim.typeStrict.Load()
	}
	testhook.WithRoundTripper = func(roundTripper http.RoundTripper) ClientOption {
		return func(options *clientOptions) { options.roundTripper = roundTripper }
	}
	testhook.Decode = decodeExactly
}
