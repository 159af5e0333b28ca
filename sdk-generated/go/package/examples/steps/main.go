// Command steps runs a worker that totals an order. It saves a step, and fans out to one child for each item's price.
package main

import (
	"cmp"
	"context"
	"log"
	"os"
	"time"

	agwp "agwp.dev/go"
)

type Order struct {
	Quantities map[string]int `json:"quantities"`
}

type Quote struct {
	Item string    `json:"item"`
	At   time.Time `json:"at"`
}

var (
	totals = agwp.Returning[int](agwp.JobType[Order]{Queue: "orders", Name: "total"})
	quotes = agwp.Returning[int](agwp.JobType[Quote]{Queue: "quotes", Name: "quote"})
)

func main() {
	client, err := agwp.NewClient(cmp.Or(os.Getenv("AGWP_SERVER"), "http://127.0.0.1:8080"))
	if err != nil {
		log.Fatal(err)
	}
	router := agwp.NewRouter()
	agwp.HandleResult(router, totals, total)
	agwp.HandleResult(router, quotes, func(_ context.Context, _ *agwp.ClaimedJob, quote Quote) (int, error) {
		return 100 * len(quote.Item), nil
	})
	worker, err := router.NewWorker(client, "orders-1")
	if err == nil {
		err = worker.RunUntilSignal(context.Background())
	}
	if err != nil {
		log.Fatal(err)
	}
}

func total(ctx context.Context, job *agwp.ClaimedJob, order Order) (cents int, err error) {
	at, err := agwp.RunStep(ctx, job, "time", func(context.Context) (time.Time, error) { return time.Now(), nil })
	if err != nil {
		return 0, err
	}
	var requests []agwp.EnqueueJobRequest
	var quantities []int
	for item, quantity := range order.Quantities {
		request, err := quotes.Request(Quote{Item: item, At: at})
		if err != nil {
			return 0, err
		}
		requests, quantities = append(requests, request), append(quantities, quantity)
	}
	children, err := job.Children(ctx, "quotes", requests)
	if err != nil {
		return 0, err // Includes ErrWaitingForChildren.
	}
	for i, child := range children {
		price, err := quotes.ResultOf(&child)
		if err != nil {
			return 0, &agwp.FailedError{Summary: err.Error()} // The child has not passed.
		}
		cents += price * quantities[i]
	}
	return cents, nil
}
