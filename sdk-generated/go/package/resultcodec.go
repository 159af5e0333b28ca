package agwp

import (
	"errors"
	"fmt"

	"agwp.dev/go/internal/limits"
)

const reasonInvalidResult = "invalid_result"

// unstorableResultError makes the job dead, because a retry would repeat work that is done.
type unstorableResultError struct{ error }

func (unstorableResultError) reason() string {
	return reasonInvalidResult
}

// checkResult returns an error if the server would reject the outcome's result.
func checkResult(outcome Outcome) error {
	if completion, _, _ := outcome.report(); completion != nil && completion.Result != nil {
		if err := limits.Check("result", completion.Result, limits.ObjectBytes); err != nil {
			return unstorableResultError{fmt.Errorf("agwp: %w", err)}
		}
	}
	return nil
}

func encodeResult(value any) (Object, error) {
	encoded, err := encodeStored(value)
	if err != nil {
		return nil, unstorableResultError{fmt.Errorf("agwp: cannot encode the handler's result: %w", err)}
	}
	return encoded, nil
}

// encodeStored returns the stored form of a result or a signal: a JSON object as it is, null as nil, and anything else as {"value": ...}.
func encodeStored(value any) (Object, error) {
	wrapped, err := encodeObject(Object{"value": value})
	if err != nil {
		return nil, err
	}
	switch result := wrapped["value"].(type) {
	case nil:
		return nil, nil
	case map[string]any:
		return result, nil
	default:
		return wrapped, nil
	}
}

// decodeResult reverses encodeResult.
func decodeResult[R any](stored Object) (R, error) {
	if stored == nil {
		result, err := decodeAs[R](nil, "result")
		if err != nil {
			err = errors.New("there is no result")
		}
		return result, err
	}
	return decodeStored[R](stored, "result")
}

// decodeStored tries the whole object first, because R itself can have a field named value.
func decodeStored[R any](stored Object, root string) (R, error) {
	result, err := decodeAs[R](map[string]any(stored), root)
	if member := stored["value"]; err != nil && member != nil && len(stored) == 1 {
		return decodeAs[R](member, root)
	}
	return result, err
}
