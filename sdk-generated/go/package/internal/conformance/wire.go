package main

import (
	"context"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	agwp "agwp.dev/go"
)

type wirePayload[T any] struct {
	Value T `json:"value"`
}

type wireResult[T any] struct {
	Text string `json:"text"`
	Echo T      `json:"echo"`
}

type color string

func (c *color) UnmarshalText(text []byte) error {
	if *c = color(text); !slices.Contains([]color{"red", "green", "blue"}, *c) {
		// The SDK must not pass this value on.
		return fmt.Errorf("unknown color %q", text)
	}
	return nil
}

type nested struct {
	N int64 `json:"n"`
}

// handleWireTypes registers the job types of compat-tests/wire-values.yaml.
func handleWireTypes(router *agwp.Router, queue string) {
	handleWire(router, queue, "integer", printed[int64])
	handleWire(router, queue, "double", printed[float64])
	handleWire(router, queue, "boolean", printed[bool])
	handleWire(router, queue, "string", printed[string])
	handleWire(router, queue, "enum", printed[color])
	handleWire(router, queue, "time", func(value time.Time) string { return printed(value.UnixMilli()) })
	handleWire(router, queue, "duration", func(value agwp.Duration) string { return printed(time.Duration(value).Milliseconds()) })
	handleWire(router, queue, "decimal", printed[string])
	handleWire(router, queue, "bytes", hex.EncodeToString)
	handleWire(router, queue, "list", func(value []int64) string { return strings.ReplaceAll(strings.Trim(printed(value), "[]"), " ", ",") })
	handleWire(router, queue, "nested", func(value nested) string { return printed(value.N) })
	handleWire(router, queue, "optional", func(value *string) string {
		if value == nil {
			return "absent"
		}
		return *value
	})
}

func handleWire[T any](router *agwp.Router, queue, name string, text func(T) string) {
	jobType := agwp.Returning[wireResult[T]](agwp.JobType[wirePayload[T]]{Queue: queue, Name: name})
	agwp.HandleResult(router, jobType, func(_ context.Context, _ *agwp.ClaimedJob, payload wirePayload[T]) (wireResult[T], error) {
		return wireResult[T]{text(payload.Value), payload.Value}, nil
	})
}

func printed[T any](value T) string {
	return fmt.Sprint(value)
}
