package agwptest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"unicode/utf8"

	agwp "agwp.dev/go"
)

const (
	jsonBytesMax = 256 << 10
	depthMax     = 64
	textCharsMax = 4096
)

// violation returns why the server would reject the payload or the outcome, or nil.
func violation(payload agwp.Object, outcome agwp.Outcome) error {
	if utf8.RuneCountInString(outcome.Text()) > textCharsMax {
		return rejected("summary or message", fmt.Sprintf("is longer than %d characters", textCharsMax))
	}
	return cmp.Or(violationIn("payload", payload, jsonBytesMax), violationIn("result", agwp.ResultOf(outcome), jsonBytesMax),
		violationIn("summary or message", outcome.Text(), jsonBytesMax))
}

func violationIn(field string, value any, bytesMax int) error {
	var data bytes.Buffer
	encoder := json.NewEncoder(&data)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return rejected(field, fmt.Sprintf("is not JSON (%v)", err))
	}
	if size := data.Len() - len("\n"); size > bytesMax {
		return rejected(field, fmt.Sprintf("has %d bytes of JSON, and the limit is %d", size, bytesMax))
	}
	decoder := json.NewDecoder(&data)
	decoder.UseNumber()
	depth := 0
	for token, err := decoder.Token(); err == nil; token, err = decoder.Token() {
		switch token {
		case json.Delim('{'), json.Delim('['):
			depth++
		case json.Delim('}'), json.Delim(']'):
			depth--
		}
		if depth > depthMax {
			return rejected(field, fmt.Sprintf("is nested deeper than %d levels", depthMax))
		}
		if text, isString := token.(string); isString && strings.ContainsRune(text, 0) {
			return rejected(field, "contains U+0000")
		}
	}
	return nil
}

func rejected(field, problem string) error {
	return fmt.Errorf("the server would reject the %s: it %s", field, problem)
}
