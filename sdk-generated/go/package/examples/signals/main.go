// Command signals runs a worker that waits for an order's payment, sleeps for an hour and ships the order.
package main

import (
	"cmp"
	"context"
	"errors"
	"log"
	"os"
	"time"

	agwp "agwp.dev/go"
)

type Order struct {
	Item string `json:"item"`
}

type Payment struct {
	Receipt string `json:"receipt"`
}

var orders = agwp.Returning[string](agwp.JobType[Order]{Queue: "orders", Name: "fulfil"})

func main() {
	client, err := agwp.NewClient(cmp.Or(os.Getenv("AGWP_SERVER"), "http://127.0.0.1:8080"))
	if err != nil {
		log.Fatal(err)
	}
	router := agwp.NewRouter()
	agwp.HandleResult(router, orders, fulfil)
	worker, err := router.NewWorker(client, "orders-1")
	if err == nil {
		err = worker.RunUntilSignal(context.Background())
	}
	if err != nil {
		log.Fatal(err)
	}
}

func fulfil(ctx context.Context, job *agwp.ClaimedJob, order Order) (string, error) {
	payment, err := agwp.WaitForSignal[Payment](ctx, job, "payment", 24*time.Hour)
	if errors.As(err, new(*agwp.SignalTimeoutError)) {
		return "", &agwp.FailedError{Summary: "not paid"}
	} else if err != nil {
		return "", err // Includes ErrWaiting.
	}
	if err := job.Sleep(ctx, "cooling-off", time.Hour); err != nil {
		return "", err
	}
	return "shipped " + order.Item + " for " + payment.Receipt, nil
}
