package agwp

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// childKey is what a request and its stored child have in common.
type childKey struct{ queue, jobType, name, payload string }

func (k childKey) String() string {
	if k.jobType == "" {
		return fmt.Sprintf("(queue %s, no type)", k.queue)
	}
	return fmt.Sprintf("(queue %s, type %s)", k.queue, k.jobType)
}

func keyOfChild(queue string, jobType, name *string, payload Object) childKey {
	// The payload has just been sent or received, so it encodes.
	generic, _ := fieldsOf(payload)
	canonical, _ := json.Marshal(canonicalValue(generic))
	return childKey{queue, orEmpty(jobType), orEmpty(name), string(canonical)}
}

// canonicalValue returns a copy of a decoded JSON value in which equal numbers have the same spelling, a nil object is empty, and
// null members are absent, as they are before an optional field is added.
func canonicalValue(value any) any {
	switch value := value.(type) {
	case map[string]any:
		members := make(map[string]any, len(value))
		for name, member := range value {
			if member != nil {
				members[name] = canonicalValue(member)
			}
		}
		return members
	case []any:
		items := make([]any, len(value))
		for i, item := range value {
			items[i] = canonicalValue(item)
		}
		return items
	case json.Number:
		unsigned := strings.TrimPrefix(value.String(), "-")
		mantissa, exponent, _ := strings.Cut(strings.ToLower(unsigned), "e")
		whole, fraction, _ := strings.Cut(mantissa, ".")
		digits := strings.TrimRight(whole+fraction, "0")
		if digits == "" {
			return json.Number("0")
		}
		power, _ := strconv.Atoi(exponent)
		sign := strings.TrimSuffix(value.String(), unsigned)
		return json.Number(fmt.Sprintf("%s%se%d", sign, strings.TrimLeft(digits, "0"), power+len(whole)-len(digits)))
	}
	return value
}

// matchChildren returns the stored children in the order of the requests. Equal requests keep their relative order.
func matchChildren(step string, requests []EnqueueJobRequest, stored []Job) ([]Job, error) {
	keys, positions := make([]childKey, len(requests)), map[childKey][]int{}
	for i, request := range requests {
		keys[i] = keyOfChild(request.Queue, request.Type, request.Name, request.Payload)
		positions[keys[i]] = append(positions[keys[i]], i)
	}
	children := make([]Job, len(requests))
	var notStored, notRequested []string
	for _, child := range stored {
		key := keyOfChild(child.Queue, child.Type, child.Name, child.Payload)
		if open := positions[key]; len(open) > 0 {
			children[open[0]], positions[key] = child, open[1:]
		} else {
			notRequested = append(notRequested, fmt.Sprintf("the stored child %s %v is not requested", child.JobId, key))
		}
	}
	for i, child := range children {
		if child.JobId == "" {
			notStored = append(notStored, fmt.Sprintf("jobs[%d] %v is not stored", i, keys[i]))
		}
	}
	if differences := slices.Concat(firstAndCount(notStored), firstAndCount(notRequested)); len(differences) > 0 {
		return nil, &InvalidStepError{Reason: "children_mismatch", message: fmt.Sprintf(
			"the children of step %s differ from the stored ones: %s. Compute varying values in a step.", step, strings.Join(differences, "; "))}
	}
	return children, nil
}

func firstAndCount(differences []string) []string {
	if len(differences) > 1 {
		return []string{fmt.Sprintf("%s (and %d more)", differences[0], len(differences)-1)}
	}
	return differences
}
