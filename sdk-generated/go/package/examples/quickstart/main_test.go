package main

import (
	"context"
	"testing"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

func TestGreet(t *testing.T) {
	ctx, client := context.Background(), agwptest.NewServer(t).Client
	worker, err := agwp.NewWorker(client, "test", []string{"greetings"}, greet)
	if err != nil {
		t.Fatal(err)
	}
	go worker.Run(ctx)
	defer worker.Close()

	job, err := client.EnqueueJob(ctx, agwp.EnqueueJobRequest{Queue: "greetings", Payload: agwp.Object{"name": "Ada"}})
	if err != nil {
		t.Fatal(err)
	}
	job, err = client.GetJobWith(ctx, job.JobId, agwp.GetJobQuery{WaitSeconds: agwp.Ptr(int32(30))})

	if err != nil || job.Summary == nil || *job.Summary != "Hello, Ada" {
		t.Fatalf("got %+v, %v", job, err)
	}
}
