package agwp

import (
	"cmp"
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"

	"agwp.dev/go/internal/limits"
)

// jsonType describes how encoding/json decodes a Go type.
type jsonType struct {
	// custom is set if the type has its own UnmarshalJSON or UnmarshalText.
	custom bool
	// nullable is set if the type can be nil, or is custom and encodes its zero value as null, as uuid.NullUUID does.
	nullable bool
	fields   []jsonField
}

type jsonField struct {
	name   string
	goType reflect.Type
	index  []int
	// pointer is the index of the innermost embedded pointer that contains the field, or nil.
	pointer                   []int
	tagged, omittable, quoted bool
}

var (
	jsonTypes sync.Map
	// encoding/json ignores any other name in a tag.
	tagNamePattern = regexp.MustCompile(`^[\pL\p{Nd}!#$%&()*+\-./:;<=>?@\[\]^_{|}~ ]+$`)
)

func jsonTypeOf(t reflect.Type) *jsonType {
	if cached, found := jsonTypes.Load(t); found {
		return cached.(*jsonType)
	}
	pointer := reflect.PointerTo(t)
	described := &jsonType{
		custom:   pointer.Implements(reflect.TypeFor[json.Unmarshaler]()) || pointer.Implements(reflect.TypeFor[encoding.TextUnmarshaler]()),
		nullable: slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Interface, reflect.Slice, reflect.Map}, t.Kind()),
	}
	if described.custom {
		zero, _ := limits.Encode(reflect.New(t).Interface())
		described.nullable = described.nullable || string(zero) == "null"
	} else if t.Kind() == reflect.Struct {
		described.fields = visibleFields(declaredFields(t, jsonField{}, nil))
	}
	jsonTypes.Store(t, described)
	return described
}

// declaredFields lists the fields of a struct and of its embedded structs. The outer types end a cycle of embedded pointers.
func declaredFields(t reflect.Type, parent jsonField, outer []reflect.Type) (fields []jsonField) {
	if slices.Contains(outer, t) {
		return nil
	}
	for i := range t.NumField() {
		declared := t.Field(i)
		tag, target := declared.Tag.Get("json"), declared.Type
		if target.Kind() == reflect.Pointer {
			target = target.Elem()
		}
		embedded := declared.Anonymous && target.Kind() == reflect.Struct
		if tag == "-" || !declared.IsExported() && !embedded {
			continue
		}
		parts := strings.Split(tag, ",")
		field := jsonField{
			name: declared.Name, goType: declared.Type, index: append(slices.Clone(parent.index), i), pointer: parent.pointer,
			tagged:    tagNamePattern.MatchString(parts[0]),
			omittable: slices.Contains(parts[1:], "omitempty") || slices.Contains(parts[1:], "omitzero"),
			quoted:    slices.Contains(parts[1:], "string") && (target.Kind() <= reflect.Float64 || target.Kind() == reflect.String),
		}
		if field.tagged {
			field.name = parts[0]
		} else if embedded {
			if target != declared.Type {
				field.pointer = field.index
			}
			fields = append(fields, declaredFields(target, field, append(outer, t))...)
			continue
		}
		fields = append(fields, field)
	}
	return fields
}

// visibleFields resolves equal names as encoding/json does: the shallowest field wins, then a tagged one, and a tie hides all.
func visibleFields(fields []jsonField) []jsonField {
	return slices.DeleteFunc(slices.Clone(fields), func(field jsonField) bool {
		return slices.ContainsFunc(fields, func(other jsonField) bool {
			depth := cmp.Compare(len(other.index), len(field.index))
			return other.name == field.name && !slices.Equal(other.index, field.index) && (depth < 0 || depth == 0 && (other.tagged || !field.tagged))
		})
	})
}

// checkDecodable returns an error if the type contains one that no JSON value decodes into. The seen types end a cycle.
func checkDecodable(t reflect.Type, path string, seen map[reflect.Type]bool) error {
	described := jsonTypeOf(t)
	if described.custom || seen[t] {
		return nil
	}
	seen[t] = true
	switch kind := t.Kind(); {
	case kind == reflect.Pointer, kind == reflect.Slice, kind == reflect.Array, kind == reflect.Map:
		return checkDecodable(t.Elem(), path, seen)
	case kind == reflect.Chan, kind == reflect.Func, kind == reflect.Complex64, kind == reflect.Complex128,
		kind == reflect.Interface && t.NumMethod() > 0:
		return fmt.Errorf(`%s has the type %v, which JSON cannot decode; use another type, or tag the field json:"-"`, path, t)
	}
	for _, field := range described.fields {
		if err := checkDecodable(field.goType, path+"."+field.name, seen); err != nil {
			return err
		}
	}
	return nil
}
