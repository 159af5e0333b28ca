package agwp

import (
	"bytes"
	"encoding/json"
	"math/big"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// Decode stores the object in what into points to, by the rules of [json.Unmarshal]. A number in an interface value is a float64 if that is
// exact or is encoded with the same digits, and otherwise a [json.Number].
func (o Object) Decode(into any) error {
	return decodeValue(map[string]any(o), into, false)
}

// decodeValue is json.Unmarshal, except that a number in an interface value is a json.Number if a float64 would round it.
func decodeValue(value, into any, strict bool) error {
	data, err := json.Marshal(value)
	if err != nil {
		return err
	}
	if !hasInexactNumber(value) {
		return json.Unmarshal(data, into)
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	err = decoder.Decode(into)
	narrowNumbers(reflect.ValueOf(into), strict)
	return err
}

func hasInexactNumber(value any) bool {
	switch value := value.(type) {
	case json.Number:
		_, exact := exactFloat(value)
		return !exact
	case map[string]any:
		for _, member := range value {
			if hasInexactNumber(member) {
				return true
			}
		}
		return false
	case []any:
		return slices.ContainsFunc(value, hasInexactNumber)
	case nil, bool, string, float64:
		return false
	}
	// A value that the program has put into the object, such as an int64.
	return true
}

// exactFloat returns the number as a float64, and whether that is the same integer, or prints as the same decimal.
func exactFloat(number json.Number) (float64, bool) {
	float, err := number.Float64()
	if err != nil {
		return 0, false
	}
	if strings.ContainsAny(number.String(), ".eE") {
		return float, haveSameValue(number.String(), strconv.FormatFloat(float, 'g', -1, 64))
	}
	return float, strconv.FormatFloat(float, 'f', 0, 64) == number.String()
}

func haveSameValue(one, other string) bool {
	if one == other {
		return true
	}
	a, aIsValid := new(big.Rat).SetString(one)
	b, bIsValid := new(big.Rat).SetString(other)
	return aIsValid && bIsValid && a.Cmp(b) == 0
}

// isEncodedFloat returns whether encoding/json writes the float64 as this number. Beyond 2^53, its digits are not those of its exact value.
func isEncodedFloat(number json.Number, float float64) bool {
	return strconv.FormatFloat(float, 'f', -1, 64) == number.String()
}

// narrowNumbers replaces each json.Number that the decoder has put in an interface value with a float64, if that is exact. Unless strict is set,
// it also does so if the producer may have sent a float64, because handlers assert that type.
func narrowNumbers(value reflect.Value, strict bool) {
	if !value.IsValid() || reflect.PointerTo(value.Type()).Implements(reflect.TypeFor[json.Unmarshaler]()) {
		return
	}
	switch value.Kind() {
	case reflect.Interface:
		if number, isNumber := value.Interface().(json.Number); !isNumber {
			narrowNumbers(value.Elem(), strict)
		} else if float, exact := exactFloat(number); (exact || !strict && isEncodedFloat(number, float)) && value.CanSet() && value.NumMethod() == 0 {
			value.Set(reflect.ValueOf(float))
		}
	case reflect.Pointer:
		narrowNumbers(value.Elem(), strict)
	case reflect.Slice, reflect.Array:
		for i := range value.Len() {
			narrowNumbers(value.Index(i), strict)
		}
	case reflect.Map:
		for _, key := range value.MapKeys() {
			settable := reflect.New(value.Type().Elem()).Elem()
			settable.Set(value.MapIndex(key))
			narrowNumbers(settable, strict)
			value.SetMapIndex(key, settable)
		}
	case reflect.Struct:
		for i := range value.NumField() {
			field := value.Type().Field(i)
			// The exported fields of an embedded struct are decoded even if its type is not exported.
			if field.Tag.Get("json") != "-" && (field.IsExported() || field.Anonymous && field.Type.Kind() == reflect.Struct) {
				narrowNumbers(value.Field(i), strict)
			}
		}
	}
}
