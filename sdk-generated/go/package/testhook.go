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
		c := &claim{job: job, steps: newSteps(context.Background(), store.(stepStore)), secrets: &secrets{}, stopHandler: func(error) {}}
		// Nothing is written to this uploader, so it needs no client.
		c.log = newLogUploader(context.Background(), nil, c)
		return &ClaimedJob{c, log}
	}
	testhook.Run = func(ctx context.Context, handler Handler, job *ClaimedJob) Outcome {
		ctx, job.claim.stopHandler = context.WithCancelCause(ctx)
		handling := &handlerContext{Context: ctx}
		if seconds := job.Job().TimeoutSeconds; seconds != nil && *seconds > 0 {
			handling.deadline = time.Now().Add(time.Duration(*seconds) * time.Second)
		}
		return job.claim.settle(runHandler(handling, handler, job, io.Discard))
	}
	testhook.WithRoundTripper = func(roundTripper http.RoundTripper) ClientOption {
		return func(options *clientOptions) { options.roundTripper = roundTripper }
	}
	testhook.EncodeSignal = encodeSignal
	testhook.Decode = func(payload Object, into any) error { return decodeInto(map[string]any(payload), into, "payload") }
}
