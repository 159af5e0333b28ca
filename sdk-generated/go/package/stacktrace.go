package agwp

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

const failureHeading = "\nThe handler failed:\n"

// WithLogStackTraces sets whether a handler's failure is written to the job's log: an error with its causes, and a panic with its stack trace.
// Defaults to true.
func WithLogStackTraces(enabled bool) WorkerOption {
	return func(options *workerOptions) { options.logStackTraces = enabled }
}

// describeError returns an error and everything that it wraps. With %+v, libraries such as pkg/errors add their stack trace.
func describeError(err error) string {
	log := &strings.Builder{}
	fmt.Fprintf(log, "%s%T: %+v\n", failureHeading, err, err)
	// The limit ends a cycle.
	for causes, written := causesOf(err), 0; len(causes) > 0 && written < 100; written++ {
		fmt.Fprintf(log, "Caused by: %T: %v\n", causes[0], causes[0])
		causes = append(causes[1:], causesOf(causes[0])...)
	}
	return log.String()
}

func causesOf(err error) []error {
	if joined, is := err.(interface{ Unwrap() []error }); is {
		return slices.Clone(joined.Unwrap())
	}
	if cause := errors.Unwrap(err); cause != nil {
		return []error{cause}
	}
	return nil
}
