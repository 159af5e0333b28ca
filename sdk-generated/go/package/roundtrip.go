package agwp

import (
	"errors"
	"fmt"
	"log/slog"
	"reflect"
	"sync"
)

// roundTrip checks the values of type T in one field of a job type's jobs, such as payload.
type roundTrip[T any] struct {
	field string
	route route
}

// warnedRoundTrips holds each roundTrip that has logged its warning. A JobType is a value, so it cannot remember that itself.
var warnedRoundTrips sync.Map

// check compares a value with the result of decoding its JSON. A difference is an error if strict is set, and otherwise causes one warning.
func (r roundTrip[T]) check(sent T, encoded Object, strict bool) error {
	if _, warned := warnedRoundTrips.Load(r); warned && !strict {
		return nil
	}
	found := r.difference(sent, encoded)
	if found == "" {
		return nil
	}
	problem := fmt.Sprintf("agwp: the %s for queue %s would not arrive as sent: %s", r.field, r.route.queue, found)
	if strict {
		return errors.New(problem)
	}
	if _, warned := warnedRoundTrips.LoadOrStore(r, true); !warned {
		slog.Warn(problem + "; a strict job type would reject it")
	}
	return nil
}

func (r roundTrip[T]) difference(sent T, encoded Object) (found string) {
	// A producer may have a type whose UnmarshalJSON has never run.
	defer func() {
		if recover() != nil {
			found = "decoding it panics"
		}
	}()
	received, err := decodeAs[T](map[string]any(encoded), r.field)
	if err != nil {
		return fmt.Sprintf("it does not decode (%v)", err)
	}
	if reflect.DeepEqual(sent, received) {
		return ""
	}
	return difference(reflect.ValueOf(&sent).Elem(), reflect.ValueOf(&received).Elem(), r.field, 0)
}
