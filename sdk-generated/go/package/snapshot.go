package agwp

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
)

// snapshot copies a verdict's result and attestation, which the next handler may reuse before they are sent.
func snapshot(outcome Outcome) Outcome {
	v, isVerdict := outcome.(Verdict)
	if !isVerdict || v.request.Attestation == nil && v.request.Result == nil {
		return outcome
	}
	if attestation := v.request.Attestation; attestation != nil {
		v = v.WithAttestation(attestation.MediaType, bytes.Clone(attestation.Body))
	}
	return v.WithResult(copyMembers(v.request.Result))
}

func copyMembers(members map[string]any) map[string]any {
	copied := maps.Clone(members)
	for name, member := range copied {
		copied[name] = copyValue(member)
	}
	return copied
}

// copyValue keeps the types of scalars and untyped containers, and copies any other value through JSON.
func copyValue(value any) any {
	switch value := value.(type) {
	case nil, bool, string, json.Number, int, int8, int16, int32, int64, uint, uint8, uint16, uint32, uint64, float32, float64:
		return value
	case Object:
		return Object(copyMembers(value))
	case map[string]any:
		return copyMembers(value)
	case []any:
		copied := slices.Clone(value)
		for i, item := range copied {
			copied[i] = copyValue(item)
		}
		return copied
	}
	var decoded Object
	if encoded, err := json.Marshal(Object{"value": value}); err != nil || decoded.UnmarshalJSON(encoded) != nil {
		// The report rejects a result that is not JSON.
		return value
	}
	return decoded["value"]
}
