// Command retries enqueues a job with its own retry and timeout settings.
package main

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"os"
	"time"

	agwp "agwp.dev/go"
)

type Report struct {
	Month string `json:"month"`
}

var reports = agwp.JobType[Report]{Queue: "reports", Name: "monthly"}

func main() {
	client, err := agwp.NewClient(cmp.Or(os.Getenv("AGWP_SERVER"), "http://127.0.0.1:8080"))
	if err != nil {
		log.Fatal(err)
	}
	job, err := enqueue(context.Background(), client)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(job.State)
}

func enqueue(ctx context.Context, client *agwp.Client) (*agwp.Job, error) {
	retrying, err := client.With(agwp.WithTriesMax(10), agwp.WithRequestTimeout(5*time.Second))
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute) // For all tries together.
	defer cancel()
	// Your own RequestId also covers a later call, for example after a crash.
	return reports.Enqueue(ctx, retrying, Report{Month: "2026-12"}, agwp.EnqueueJobRequest{RequestId: agwp.Ptr("report:2026-12")})
}
