// Command quickstart enqueues a job, runs a worker and prints the result.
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

type Greeting struct {
	Name string `json:"name"`
}

var greeting = agwp.Returning[string](agwp.JobType[Greeting]{Queue: "greetings", Name: "greet"})

func greet(ctx context.Context, job *agwp.ClaimedJob, payload Greeting) (string, error) {
	fmt.Fprintln(job.Log(), "greeting", payload.Name)
	return "Hello, " + payload.Name, nil
}

func main() {
	ctx := context.Background()
	client := must(agwp.NewClient(cmp.Or(os.Getenv("AGWP_SERVER"), "http://127.0.0.1:8080")))
	job := must(greeting.Enqueue(ctx, client, Greeting{Name: "Ada"}))

	router := agwp.NewRouter()
	agwp.HandleResult(router, greeting, greet)
	worker := must(router.NewWorker(client, "greeter-1"))
	go worker.Run(ctx)
	defer worker.Close()

	fmt.Println(must(greeting.AwaitResult(ctx, client, job.JobId, 30*time.Second)))
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
