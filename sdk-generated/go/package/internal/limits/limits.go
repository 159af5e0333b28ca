// Package limits detects the JSON values that the server would reject. Its errors never quote a value.
package limits

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
)

const (
	// ObjectBytes is the size limit of a payload or a result.
	ObjectBytes = 256 << 10
	// StepBytes is the size limit of a step's or a signal's value.
	StepBytes = 64 << 10

	depthMax = 64
)

// Encode returns a value's JSON as the client sends it. A panic of a custom encoder is an error.
func Encode(value any) (_ []byte, err error) {
	defer func() {
		if recover() != nil {
			err = errors.New("a MarshalJSON or MarshalText method panicked")
		}
	}()
	var data bytes.Buffer
	encoder := json.NewEncoder(&data)
	encoder.SetEscapeHTML(false)
	switch err := encoder.Encode(value).(type) {
	case nil:
		return bytes.TrimSuffix(data.Bytes(), []byte("\n")), nil
	case *json.UnsupportedTypeError, *json.UnsupportedValueError:
		return nil, err
	case *json.MarshalerError:
		return nil, fmt.Errorf("the MarshalJSON or MarshalText method of %v failed", err.Type)
	}
	return nil, errors.New("a json.Number or a map key is invalid")
}

// Check returns why the server would reject the value of the named field, or nil.
func Check(field string, value any, bytesMax int) error {
	data, err := Encode(value)
	if err != nil {
		return Rejected(field, fmt.Sprintf("is not JSON (%v)", err))
	}
	if len(data) > bytesMax {
		return Rejected(field, fmt.Sprintf("has %d bytes of JSON, and the limit is %d", len(data), bytesMax))
	}
	for i, depth, inString := 0, 0, false; i < len(data); i++ {
		switch character := data[i]; {
		case character == '\\':
			if i++; bytes.HasPrefix(data[i:], []byte("u0000")) {
				return Rejected(field, "contains U+0000")
			}
		case character == '"':
			inString = !inString
		case inString:
		case character == '{' || character == '[':
			if depth++; depth > depthMax {
				return Rejected(field, fmt.Sprintf("is nested deeper than %d levels", depthMax))
			}
		case character == '}' || character == ']':
			depth--
		}
	}
	return nil
}

// Rejected returns the error for a field that violates a limit.
func Rejected(field, problem string) error {
	return fmt.Errorf("the server would reject the %s: it %s", field, problem)
}
