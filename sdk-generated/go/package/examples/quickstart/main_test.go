package main

import (
	"context"
	"testing"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

func TestGreet(t *testing.T) {
	router := agwp.NewRouter()
	agwp.HandleResult(router, greeting, greet)

	attempt := agwptest.Run(context.Background(), router.Handler(), agwptest.NewJob(t, greeting.JobType, Greeting{Name: "Ada"}))

	if !must(greeting.Passed("", "Hello, Ada")).Equal(attempt.Outcome) || attempt.Log != "greeting Ada\n" {
		t.Fatalf("got %+v", attempt)
	}
}

func TestEnqueue(t *testing.T) {
	recorder := agwptest.NewRecorder(t)

	must(greeting.Enqueue(context.Background(), recorder.Client, Greeting{Name: "Ada"}))

	if got := agwptest.Payloads(t, recorder, greeting.JobType); len(got) != 1 || got[0].Name != "Ada" {
		t.Fatalf("got %+v", got)
	}
}
