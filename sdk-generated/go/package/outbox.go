package agwp

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"unicode/utf8"

	"agwp.dev/go/internal/limits"
)

const (
	keyCharsMax = 256
	labelsMax   = 16
)

var jobLabelPattern = regexp.MustCompile(`^[^,"\\\x00-\x1f]{1,128}$`)

// OutboxJSON returns the JSON for the request column of an outbox row, which agwp-server relay enqueues after your transaction commits.
// The arguments and errors are those of [JobType.Request]. It also returns an error for a job that exceeds the server's limits, so that
// you can roll back.
func (t JobType[P]) OutboxJSON(payload P, overrides ...EnqueueJobRequest) (string, error) {
	request, err := t.Request(payload, overrides...)
	if err != nil {
		return "", err
	}
	if err := checkKeys(request); err != nil {
		return "", err
	}
	if err := checkLimits(request); err != nil {
		return "", fmt.Errorf("agwp: %w", err)
	}
	data, err := marshal(request)
	return string(data), err
}

func checkLimits(request EnqueueJobRequest) error {
	problems := []error{limits.Check("payload", request.Payload, limits.ObjectBytes)}
	request.Payload = nil
	for field, name := range map[string]*string{"queue": &request.Queue, "name": request.Name, "request_id": request.RequestId} {
		if name != nil && !queuePattern.MatchString(*name) {
			problems = append(problems, limits.Rejected(field, "must be 1..128 characters of A-Z a-z 0-9 . _ : -"))
		}
	}
	keys := map[string]*string{"unique_key": request.UniqueKey, "concurrency_key": request.ConcurrencyKey, "sequence_key": request.SequenceKey}
	for field, key := range keys {
		if key != nil && (*key == "" || utf8.RuneCountInString(*key) > keyCharsMax) {
			problems = append(problems, limits.Rejected(field, fmt.Sprintf("must be 1..%d characters", keyCharsMax)))
		}
	}
	if len(request.Labels) > labelsMax || slices.ContainsFunc(request.Labels, func(label string) bool { return !jobLabelPattern.MatchString(label) }) {
		problems = append(problems, limits.Rejected("labels", fmt.Sprintf(
			"must have at most %d labels of 1..128 characters, without commas, double quotes, backslashes and control characters", labelsMax)))
	}
	return cmp.Or(errors.Join(problems...), limits.Check("request", request, math.MaxInt))
}
