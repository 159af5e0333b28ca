// Command quickstart takes a job from its producer to its end, in one program.
package main

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"os"

	agwp "agwp.dev/go"
)

func greet(ctx context.Context, job *agwp.ClaimedJob) (agwp.Outcome, error) {
	return agwp.Passed(fmt.Sprint("Hello, ", job.Payload()["name"])), nil
}

func main() {
	ctx := context.Background()
	client := must(agwp.NewClient(cmp.Or(os.Getenv("AGWP_SERVER"), "http://127.0.0.1:8080")))
	job := must(client.EnqueueJob(ctx, agwp.EnqueueJobRequest{Queue: "greetings", Payload: agwp.Object{"name": "Ada"}}))
	worker := must(agwp.NewWorker(client, "greeter-1", []string{"greetings"}, greet))
	go worker.Run(ctx)
	defer worker.Close()
	job = must(client.GetJobWith(ctx, job.JobId, agwp.GetJobQuery{WaitSeconds: agwp.Ptr(int32(30))}))
	if job.Summary == nil {
		log.Fatal("the job is ", job.State)
	}
	fmt.Println(job.State, *job.Summary)
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
