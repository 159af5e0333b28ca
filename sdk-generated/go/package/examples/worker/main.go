// Command worker validates files: it counts the lines of the file that a job of the queue "validate" names.
package main

import (
	"bytes"
	"cmp"
	"context"
	"log"
	"os"

	agwp "agwp.dev/go"
)

type File struct {
	Path string `json:"path"`
}

type Report struct {
	Lines int `json:"lines"`
}

var validate = agwp.Returning[Report](agwp.JobType[File]{Queue: "validate", Name: "count-lines"})

func main() {
	if err := run(context.Background(), cmp.Or(os.Getenv("AGWP_SERVER"), "http://127.0.0.1:8080")); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, server string) error {
	client, err := agwp.NewClient(server)
	if err != nil {
		return err
	}
	router := agwp.NewRouter()
	agwp.HandleResult(router, validate, countLines)
	worker, err := router.NewWorker(client, "checker-1", agwp.WithConcurrency(2))
	if err != nil {
		return err
	}
	return worker.RunUntilSignal(ctx)
}

func countLines(ctx context.Context, job *agwp.ClaimedJob, file File) (Report, error) {
	content, err := os.ReadFile(file.Path)
	if err != nil {
		return Report{}, err // The job is retried.
	}
	if len(content) == 0 {
		return Report{}, &agwp.FailedError{Summary: "the file is empty"} // The job is not retried.
	}
	return Report{Lines: bytes.Count(content, []byte("\n"))}, nil
}
