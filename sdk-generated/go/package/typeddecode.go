package agwp

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"agwp.dev/go/internal/limits"
)

// decodeAs decodes a payload, a result, a signal or a step's value, which root names. It rejects what encoding/json would turn into a zero value.
// Its errors name the path and the expected type, and never the value.
func decodeAs[T any](value any, root string) (none T, err error) {
	var decoded T
	if err := decodeInto(value, &decoded, root); err != nil {
		return none, err
	}
	return decoded, nil
}

func decodeInto(value, into any, root string) error {
	t, check := reflect.TypeOf(into).Elem(), shapeCheck{needsKnownField: root == "result" || root == "signal"}
	prepared, problem := check.prepare(value, t)
	if problem == nil {
		if decodeValue(prepared, into, true) == nil {
			return nil
		}
		// The decoder's error can quote the value, and has no complete path.
		check.decodesLeaves = true
		if _, problem = check.prepare(value, t); problem == nil {
			problem = wrongValue(t)
		}
	}
	return fmt.Errorf("%s%s %s", root, problem.path, problem.text)
}

// shapeCheck compares a JSON value with a Go type.
type shapeCheck struct {
	// needsKnownField rejects an object that has only unknown fields. Otherwise a struct of optional fields would accept any result.
	needsKnownField bool
	// decodesLeaves also decodes each scalar and custom value, to locate an error.
	decodesLeaves bool
}

type shapeProblem struct{ path, text string }

func (p *shapeProblem) under(segment string) *shapeProblem {
	return &shapeProblem{segment + p.path, p.text}
}

func wrongValue(t reflect.Type) *shapeProblem {
	hint := ""
	switch t {
	case reflect.TypeFor[time.Time]():
		hint = " (an RFC 3339 string with an offset)"
	case reflect.TypeFor[time.Duration]():
		hint = " (an integer of nanoseconds); for an ISO 8601 string, use agwp.Duration"
	case reflect.TypeFor[Duration]():
		hint = " (an ISO 8601 string with days or smaller units, such as PT5S)"
	case reflect.TypeFor[[]byte]():
		hint = " (a base64 string with padding)"
	}
	return &shapeProblem{text: fmt.Sprintf("is not a valid %v%s", t, hint)}
}

// prepare returns a copy of the value for encoding/json, with exact field names and upper-case times.
func (c shapeCheck) prepare(value any, t reflect.Type) (any, *shapeProblem) {
	switch value.(type) {
	case nil, bool, string, json.Number, []any, map[string]any:
	default:
		// A test's payload can hold any Go value.
		wrapped, err := encodeObject(Object{"value": value})
		if err != nil {
			return nil, wrongValue(t)
		}
		value = wrapped["value"]
	}
	described, kind := jsonTypeOf(t), t.Kind()
	items, isArray := value.([]any)
	members, isObject := value.(map[string]any)
	switch {
	case value == nil && described.nullable:
		return nil, nil
	case value == nil:
		return nil, &shapeProblem{text: fmt.Sprintf("is missing or null, but the type %v is required", t)}
	case described.custom:
		if text, isString := value.(string); isString && t == reflect.TypeFor[time.Time]() {
			value = strings.ToUpper(text)
		}
	case kind == reflect.Pointer:
		return c.prepare(value, t.Elem())
	case isArray && kind == reflect.Array && len(items) != t.Len():
		return nil, &shapeProblem{text: fmt.Sprintf("has the length %d, not %d", len(items), t.Len())}
	case isArray && (kind == reflect.Slice || kind == reflect.Array):
		return c.prepareItems(items, t.Elem())
	case isObject && kind == reflect.Map:
		return c.prepareEntries(members, t.Elem())
	case isObject && kind == reflect.Struct:
		return c.prepareFields(members, described.fields)
	}
	if c.decodesLeaves && decodeValue(value, reflect.New(t).Interface(), true) != nil {
		return nil, wrongValue(t)
	}
	return value, nil
}

func (c shapeCheck) prepareItems(items []any, t reflect.Type) (_ any, problem *shapeProblem) {
	prepared := make([]any, len(items))
	for i, item := range items {
		if prepared[i], problem = c.prepare(item, t); problem != nil {
			return nil, problem.under(fmt.Sprintf("[%d]", i))
		}
	}
	return prepared, nil
}

func (c shapeCheck) prepareEntries(entries map[string]any, t reflect.Type) (_ any, problem *shapeProblem) {
	prepared := make(map[string]any, len(entries))
	for key, entry := range entries {
		if prepared[key], problem = c.prepare(entry, t); problem != nil {
			return nil, problem.under("." + key)
		}
	}
	return prepared, nil
}

func (c shapeCheck) prepareFields(members map[string]any, fields []jsonField) (_ any, problem *shapeProblem) {
	prepared := make(map[string]any, len(fields))
	for _, field := range fields {
		member, found := findMember(members, field.name, fields)
		switch {
		case !found && (field.omittable || jsonTypeOf(field.goType).nullable || isInNilPointer(field, members, fields)):
		case member == nil && field.omittable:
			prepared[field.name] = nil
		case member != nil && field.quoted:
			prepared[field.name] = member
			if text, _ := member.(string); text == "null" || c.decodesLeaves && json.Unmarshal([]byte(text), reflect.New(field.goType).Interface()) != nil {
				problem = &shapeProblem{text: fmt.Sprintf("is not a valid %v in a string", field.goType)}
			}
		default:
			prepared[field.name], problem = c.prepare(member, field.goType)
		}
		if problem != nil {
			return nil, problem.under("." + field.name)
		}
	}
	if c.needsKnownField && len(prepared) == 0 && len(members) > 0 {
		return nil, &shapeProblem{text: "has none of the expected fields"}
	}
	return prepared, nil
}

// findMember matches names as encoding/json does: exactly, or else without regard to case.
func findMember(members map[string]any, name string, fields []jsonField) (member any, found bool) {
	if member, found := members[name]; found {
		return member, true
	}
	last := ""
	for key := range members {
		if key > last && strings.EqualFold(key, name) && !slices.ContainsFunc(fields, func(other jsonField) bool { return other.name == key }) {
			last = key
		}
	}
	if last == "" {
		return nil, false
	}
	return members[last], true
}

// isInNilPointer reports whether the field belongs to an embedded pointer that stays nil, because all its fields are absent.
func isInNilPointer(field jsonField, members map[string]any, fields []jsonField) bool {
	depth := len(field.pointer)
	return depth > 0 && !slices.ContainsFunc(fields, func(other jsonField) bool {
		_, found := findMember(members, other.name, fields)
		return found && len(other.index) > depth && slices.Equal(other.index[:depth], field.pointer)
	})
}

// encodeObject returns the JSON object of a value that encodes as one. Its errors never quote the value.
func encodeObject(value any) (encoded Object, err error) {
	data, err := limits.Encode(value)
	if err == nil && (encoded.UnmarshalJSON(data) != nil || encoded == nil) {
		err = fmt.Errorf("it must encode as a JSON object, but this %T does not", value)
	}
	return encoded, err
}
