// Command state prints the state of each job named on the command line.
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

func main() {
	client, err := agwp.NewClient(cmp.Or(os.Getenv("AGWP_SERVER"), "http://127.0.0.1:8080"))
	if err != nil {
		log.Fatal(err)
	}
	for _, jobID := range os.Args[1:] {
		if err := printState(context.Background(), client, jobID); err != nil {
			log.Fatal(err)
		}
	}
}

func printState(ctx context.Context, client *agwp.Client, jobID string) error {
	job, err := client.GetJob(ctx, jobID)
	var noResponse *agwp.NoAnswerError
	switch {
	case errors.As(err, &noResponse):
		fmt.Println("retry later:", noResponse)
	case errors.Is(err, &agwp.Error{Code: agwp.CodeNotFound}):
		fmt.Println("no such job")
	case err != nil:
		return err
	default:
		fmt.Println(job.State)
	}
	return nil
}
