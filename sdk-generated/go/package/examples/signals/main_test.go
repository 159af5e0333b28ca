package main

import (
	"context"
	"slices"
	"testing"
	"time"

	agwp "agwp.dev/go"
	"agwp.dev/go/agwptest"
)

func TestAPaidOrderShipsAfterAnHour(t *testing.T) {
	router := agwp.NewRouter()
	agwp.HandleResult(router, orders, fulfil)
	steps := &agwptest.Steps{Signals: map[string]any{"payment": Payment{Receipt: "r-77"}}}
	attempt := steps.Run(context.Background(), router.Handler(), agwptest.NewJob(t, orders.JobType, Order{Item: "tea"}))

	if agwp.ResultOf(attempt.Outcome)["value"] != "shipped tea for r-77" {
		t.Errorf("got %+v", attempt)
	}
	if !slices.Equal(steps.Sleeps(), []agwptest.Sleep{{Name: "cooling-off", Duration: time.Hour}}) {
		t.Errorf("got %+v", steps.Sleeps())
	}
}

func TestAnUnpaidOrderFails(t *testing.T) {
	router := agwp.NewRouter()
	agwp.HandleResult(router, orders, fulfil)

	attempt := agwptest.Run(context.Background(), router.Handler(), agwptest.NewJob(t, orders.JobType, Order{Item: "tea"}))

	if !agwp.Failed("not paid").Equal(attempt.Outcome) {
		t.Errorf("got %+v", attempt)
	}
}
