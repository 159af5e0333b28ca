package agwp

import (
	"context"
	"fmt"

	"agwp.dev/go/internal/limits"
)

// SendSignal sends a value that the job's handler receives from [WaitForSignal] with the same name and type. The value is stored like a
// result, and is at most 64 KiB as JSON. SendSignal returns an error if the value would not arrive as sent, and otherwise the errors of
// [Client.SignalJob]. A lost response is retried safely.
func SendSignal[T any](ctx context.Context, client *Client, jobID, name string, value T) (*Signal, error) {
	return sendSignal(ctx, client, SignalJobRequest{JobId: &jobID, Name: name}, value)
}

// SendSignalByKey is [SendSignal] for the unfinished job with this unique key in the queue.
func SendSignalByKey[T any](ctx context.Context, client *Client, queue, uniqueKey, name string, value T) (*Signal, error) {
	return sendSignal(ctx, client, SignalJobRequest{Queue: &queue, UniqueKey: &uniqueKey, Name: name}, value)
}

func sendSignal[T any](ctx context.Context, client *Client, request SignalJobRequest, value T) (_ *Signal, err error) {
	if request.Value, err = encodeSignal(request.Name, value); err != nil {
		return nil, err
	}
	// A job receives each name once, so a wrong value cannot be corrected.
	received, err := decodeSignal[T](request.Value)
	if err != nil {
		return nil, fmt.Errorf("agwp: the value of signal %q would not decode: %w", request.Name, err)
	}
	if found := changeIn(value, received, "signal"); found != "" {
		return nil, fmt.Errorf("agwp: the value of signal %q would not arrive as sent: %s", request.Name, found)
	}
	return client.SignalJob(ctx, request)
}

func encodeSignal(name string, value any) (Object, error) {
	encoded, err := encodeStored(value)
	if err == nil {
		err = limits.Check("value", encoded, limits.StepBytes)
	}
	if err != nil {
		return nil, fmt.Errorf("agwp: cannot send signal %q: %w", name, err)
	}
	if encoded == nil {
		return Object{}, nil
	}
	return encoded, nil
}

// decodeSignal reverses encodeSignal. An empty object stands for null, unless it decodes as T.
func decodeSignal[T any](stored Object) (T, error) {
	value, err := decodeStored[T](stored, "signal")
	if err != nil && len(stored) == 0 {
		if null, err := decodeAs[T](nil, "signal"); err == nil {
			return null, nil
		}
	}
	return value, err
}
