// The SDK's worker for Go with a handler that does nothing. Says how long a queue took it, then works until it is ended.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"runtime"
	"strconv"
	"sync/atomic"
	"time"

	agwp "agwp.dev/go"
)

func main() {
	server, queue := os.Args[1], os.Args[2]
	callers, warmUpJobs, jobs := number(os.Args[3]), number(os.Args[4]), number(os.Args[5])
	client, err := agwp.NewClient(server)
	check(err)
	worker, err := agwp.NewWorker(client, "w1", []string{queue},
		func(context.Context, *agwp.ClaimedJob) (agwp.Outcome, error) {
			return agwp.Passed(""), nil
		},
		agwp.WithConcurrency(callers),
		agwp.WithListener(agwp.Listener{Reported: stopwatch(int64(warmUpJobs), int64(jobs))}))
	check(err)
	check(worker.Run(context.Background()))
}

// stopwatch starts after the jobs that warm up and stops after the last one.
func stopwatch(startAfter, count int64) func(agwp.Job, agwp.Outcome) {
	var reported, start atomic.Int64
	return func(agwp.Job, agwp.Outcome) {
		switch reported.Add(1) {
		case startAfter:
			start.Store(time.Now().UnixNano())
		case startAfter + count:
			seconds := float64(time.Now().UnixNano()-start.Load()) / 1e9
			fmt.Printf("RESULT %s: %d %f\n", runtime.Version(), count, seconds)
		}
	}
}

func number(text string) int {
	value, err := strconv.Atoi(text)
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
