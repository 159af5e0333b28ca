// Command producer enqueues a job for each file named on the command line, in the queue "validate".
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"os"

	agwp "agwp.dev/go"
)

type File struct {
	Path string `json:"path"`
}

var validate = agwp.JobType[File]{Queue: "validate", Name: "count-lines"}

func main() {
	client, err := agwp.NewClient(cmp.Or(os.Getenv("AGWP_SERVER"), "http://127.0.0.1:8080"))
	if err != nil {
		log.Fatal(err)
	}
	for _, path := range os.Args[1:] {
		job, err := enqueue(context.Background(), client, path)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(job.JobId, job.State)
	}
}

func enqueue(ctx context.Context, client *agwp.Client, path string) (*agwp.Job, error) {
	job, err := validate.Enqueue(ctx, client, File{Path: path}, agwp.EnqueueJobRequest{UniqueKey: agwp.Ptr("validate:" + path)})
	var rejected *agwp.Error
	if errors.As(err, &rejected) {
		return nil, fmt.Errorf("%s: %w %v", rejected.Code, err, rejected.FieldErrors)
	}
	return job, err
}
