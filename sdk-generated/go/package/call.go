package agwp

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"time"
)

// operation is a call as the generated methods describe it (ADR-0042).
type operation struct {
	// The operationId of the contract.
	id     string
	method string
	path   string
	query  any
	body   any
	// A change may be repeated after a lost answer always, or with the field that is named here, or else never.
	repeatAlways bool
	repeatWith   string
	// How long the server may wait before it answers.
	waitSeconds *int32
	// Whether a refusal can mean that the caller's claim is lost.
	ofHolder bool
}

// paging is of the contract's x-page: the field that says what is next (of a list: its last item), and the parameter that takes that.
type paging struct{ next, parameter string }

// call makes a call and reads its answer as a T.
func call[T any](ctx context.Context, t *transport, op operation) (*T, error) {
	if t.idempotentEnqueue {
		op.body = withRequestIDs(op.body)
	}
	response, err := t.tries(ctx, op, "application/json")
	if err != nil {
		return nil, err
	}
	result, err := read[T](t, response.body)
	if err != nil {
		return nil, err
	}
	if err := t.checkIgnoredFields(op, response, result); err != nil {
		return nil, err
	}
	return result, nil
}

func callForBytes(ctx context.Context, t *transport, op operation) ([]byte, error) {
	response, err := t.tries(ctx, op, "*/*")
	if err != nil {
		return nil, err
	}
	if err := t.checkIgnoredFields(op, response, response.body); err != nil {
		return nil, err
	}
	return response.body, nil
}

func read[T any](t *transport, body []byte) (*T, error) {
	message := new(T)
	err := json.Unmarshal(body, message)
	if err == nil {
		err = hasFirstField(reflect.ValueOf(message).Elem(), body)
	}
	if err != nil {
		return nil, noAnswer(fmt.Sprintf("%s returned an invalid API response: %v", shown(t.server), err)+checkTheURL, err)
	}
	if special, is := any(message).(interface{ received() }); is {
		special.received()
	}
	return message, nil
}

// hasFirstField fails when the first field that a message must have, as job_id, is missing: the {"status": "ok"} of a gateway is no job.
func hasFirstField(message reflect.Value, body []byte) error {
	if message.Kind() != reflect.Struct || message.NumField() == 0 || !message.Field(0).IsZero() {
		return nil
	}
	name, _, isOptional := strings.Cut(message.Type().Field(0).Tag.Get("json"), ",")
	var given map[string]json.RawMessage
	// A stub in Go writes an empty list as null.
	isList := message.Field(0).Kind() == reflect.Slice
	if !isOptional && (json.Unmarshal(body, &given) != nil || given[name] == nil || !isList && string(given[name]) == "null") {
		return fmt.Errorf("it has no %s", name)
	}
	return nil
}

func all[Page, Item any](ctx context.Context, t *transport, first operation, by paging, items func(*Page) []Item) iter.Seq2[Item, error] {
	return func(yield func(Item, error) bool) {
		for op := &first; op != nil; {
			page, err := call[Page](ctx, t, *op)
			if err == nil {
				op, err = op.after(page, by)
			}
			if err != nil {
				var none Item
				yield(none, err)
				return
			}
			for _, item := range items(page) {
				if !yield(item, nil) {
					return
				}
			}
		}
	}
}

// after gives the call for the page after this one, nil when it is the last.
func (op operation) after(page any, by paging) (*operation, error) {
	fields, err := fieldsOf(page)
	next := valuesAt(fields, by.next)
	if err != nil || len(next) == 0 || isNone(next[len(next)-1]) {
		return nil, err
	}
	query, err := fieldsOf(op.query)
	if err != nil {
		return nil, err
	}
	if query[by.parameter] == next[len(next)-1] {
		return nil, noAnswer("the same page came again; see that no cache or proxy before the server ignores the query", nil)
	}
	query[by.parameter] = next[len(next)-1]
	op.query = query
	return &op, nil
}

// written gives the path with its query, and the body.
func (op operation) written() (target string, body []byte, err error) {
	if op.path == "" {
		return "", nil, errors.New(`agwp: an id or name in the path must not be empty, "." or ".."`)
	}
	if err := checkKeys(op.body); err != nil {
		return "", nil, err
	}
	parameters, err := fieldsOf(op.query)
	if err == nil && op.body != nil {
		body, err = marshal(op.body)
	}
	if err != nil {
		return "", nil, fmt.Errorf("agwp: the request cannot be written as JSON: %w", err)
	}
	query := url.Values{}
	for name := range parameters {
		for _, value := range valuesAt(parameters, name) {
			query.Add(name, fmt.Sprint(value))
		}
	}
	return strings.TrimSuffix(op.path+"?"+query.Encode(), "?"), body, nil
}

// isSafeToRepeat says whether a repeat does no harm when the server has done the call already.
func (op operation) isSafeToRepeat() bool {
	if hasRequestIDs(op.body) {
		return true
	}
	if op.repeatWith == "" {
		return op.repeatAlways || op.method == http.MethodGet
	}
	fields, err := fieldsOf(op.body)
	return err == nil && !slices.ContainsFunc(valuesAt(fields, op.repeatWith), isNone)
}

func (op operation) wait() time.Duration {
	if op.waitSeconds == nil {
		return 0
	}
	return time.Duration(max(0, *op.waitSeconds)) * time.Second
}

// fieldsOf gives a message by the names on the wire, which are those that the contract's keys use.
func fieldsOf(message any) (map[string]any, error) {
	if message == nil {
		return nil, nil
	}
	var fields Object
	data, err := marshal(message)
	if err == nil {
		err = fields.UnmarshalJSON(data)
	}
	return fields, err
}

// valuesAt gives the values at a path such as jobs.unique_key: one for each item of a list on the way, nil where there is none.
func valuesAt(value any, path string) (values []any) {
	if items, is := value.([]any); is {
		for _, item := range items {
			values = append(values, valuesAt(item, path)...)
		}
		return values
	}
	if path == "" {
		return []any{value}
	}
	name, rest, _ := strings.Cut(path, ".")
	fields, _ := value.(map[string]any)
	return valuesAt(fields[name], rest)
}

// isNone is true for 0 too: a fencing token of 0 is none.
func isNone(value any) bool {
	return value == nil || value == "" || value == json.Number("0")
}

// pathOf puts the escaped arguments in the place of the names in the path, in their order. An empty one would name another path, so it
// leaves none.
func pathOf(path string, arguments ...string) string {
	for _, argument := range arguments {
		before, rest, _ := strings.Cut(path, "{")
		_, after, _ := strings.Cut(rest, "}")
		if argument == "" || argument == "." || argument == ".." {
			return ""
		}
		path = before + url.PathEscape(argument) + after
	}
	return path
}
