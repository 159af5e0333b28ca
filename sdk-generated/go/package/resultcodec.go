package agwp

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// encodeResult returns the stored form of a value: a JSON object as it is, null as nil, and anything else as {"value": ...}.
func encodeResult(value any) (Object, error) {
	wrapped, err := fieldsOf(Object{"value": value})
	if err != nil {
		return nil, fmt.Errorf("agwp: cannot encode the handler's result: %w", err)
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

// decodeResult reverses encodeResult. It tries the whole object first, because R itself can have a field named value.
func decodeResult[R any](stored Object) (R, error) {
	if stored == nil {
		result, err := decodeChecked[R](nil)
		if err != nil {
			err = errors.New("there is no result")
		}
		return result, err
	}
	result, err := decodeChecked[R](map[string]any(stored))
	if member := stored["value"]; err != nil && member != nil && len(stored) == 1 {
		return decodeChecked[R](member)
	}
	return result, err
}

// decodeChecked decodes a JSON value, and rejects one of another shape, for which encoding/json would leave zero values. Encoding the
// decoded value again reveals those zero values, and respects struct tags and custom codecs.
func decodeChecked[R any](stored any) (none R, err error) {
	var result R
	if err := decodeValue(stored, &result, true); err != nil {
		return none, err
	}
	decoded, err := fieldsOf(Object{"value": result})
	if err == nil {
		err = checkShape(stored, decoded["value"], "result", hasUnknownFields[R](stored))
	}
	if err != nil {
		return none, err
	}
	return result, nil
}

// hasUnknownFields reports whether a value that decodes as R has a field, at any depth, that R lacks.
func hasUnknownFields[R any](stored any) bool {
	data, _ := json.Marshal(stored)
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	decoder.DisallowUnknownFields()
	return decoder.Decode(new(R)) != nil
}

// checkShape returns an error if decoded has a value that did not come from stored. Both are generic JSON values.
func checkShape(stored, decoded any, path string, hasUnknown bool) error {
	if stored == nil && decoded != nil {
		return fmt.Errorf("%s is missing or null", path)
	}
	switch decoded := decoded.(type) {
	case []any:
		items, isArray := stored.([]any)
		if isArray && len(items) != len(decoded) {
			return fmt.Errorf("%s has the length %d, not %d", path, len(items), len(decoded))
		}
		for i, item := range items {
			if err := checkShape(item, decoded[i], fmt.Sprintf("%s[%d]", path, i), hasUnknown); err != nil {
				return err
			}
		}
	case map[string]any:
		if members, isObject := stored.(map[string]any); isObject {
			return checkMembers(members, decoded, path, hasUnknown)
		}
	}
	return nil
}

func checkMembers(stored, decoded map[string]any, path string, hasUnknown bool) error {
	matches := len(stored) == 0
	for _, name := range slices.Sorted(maps.Keys(decoded)) {
		member, found := findMember(stored, name)
		if err := checkShape(member, decoded[name], path+"."+name, hasUnknown); err != nil {
			return err
		}
		matches = matches || found
	}
	// A struct whose fields are all optional would accept any object. Without unknown fields, the members were only omitted as empty.
	if !matches && hasUnknown {
		return fmt.Errorf("%s has none of the expected fields", path)
	}
	return nil
}

// findMember matches names as encoding/json does, without regard to case.
func findMember(object map[string]any, name string) (member any, found bool) {
	if member, found := object[name]; found {
		return member, true
	}
	for key, member := range object {
		if strings.EqualFold(key, name) {
			return member, true
		}
	}
	return nil, false
}
