// Command steps runs a worker whose jobs save a step, fan out to children and collect their outcomes.
package main

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"

	agwp "agwp.dev/go"
)

func main() {
	client, err := agwp.NewClient(cmp.Or(os.Getenv("AGWP_SERVER"), "http://127.0.0.1:8080"))
	if err != nil {
		log.Fatal(err)
	}
	worker, err := agwp.NewWorker(client, "splitter-1", []string{"validate-all"}, validateAll)
	if err == nil {
		err = worker.RunUntilSignal(context.Background())
	}
	if err != nil {
		log.Fatal(err)
	}
}

func validateAll(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
	paths, err := agwp.RunStep(ctx, job, "list", func(context.Context) ([]string, error) { return filepath.Glob("*.go") })
	if err != nil {
		return nil, err
	}
	var requests []agwp.EnqueueJobRequest
	for _, path := range paths {
		requests = append(requests, agwp.EnqueueJobRequest{Queue: "validate", Payload: agwp.Object{"path": path}})
	}
	children, err := job.Children(ctx, "validate", requests)
	if err != nil {
		return nil, err // Includes ErrWaitingForChildren.
	}
	return agwp.Passed(fmt.Sprint(len(children), " jobs finished")), nil
}
