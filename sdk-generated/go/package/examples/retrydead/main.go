// Command retrydead retries the dead jobs of each queue named on the command line.
package main

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"os"

	agwp "agwp.dev/go"
)

func main() {
	ctx := context.Background()
	client, err := agwp.NewClient(cmp.Or(os.Getenv("AGWP_SERVER"), "http://127.0.0.1:8080"))
	if err != nil {
		log.Fatal(err)
	}
	for _, queue := range os.Args[1:] {
		if err := retryDead(ctx, client, queue); err != nil {
			log.Fatal(err)
		}
	}
}

func retryDead(ctx context.Context, client *agwp.Client, queue string) error {
	for job, err := range client.ListJobsAll(ctx, agwp.ListJobsQuery{Queue: &queue, State: agwp.Ptr(agwp.JobStateDead)}) {
		if err != nil {
			return err
		}
		if _, err := client.RetryJob(ctx, job.JobId); err != nil {
			return err
		}
		fmt.Println(job.JobId)
	}
	return nil
}
