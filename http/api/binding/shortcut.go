package binding

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

// test reports whether a value certainly keeps a rule.
type test func(reflect.Value) bool

// shortcut makes a test of the usual rules, or nil if there is another among them. It only ever says yes
// for the validator library, which takes 0.3 µs a member and words every refusal.
func shortcut(rules string, t reflect.Type) test {
	if t == integerType {
		sure := shortcut(strings.TrimPrefix(rules, "omitnil,"), t.Field(0).Type)
		if sure == nil {
			return nil
		}
		return func(v reflect.Value) bool { return v.Field(1).Bool() && sure(v.Field(0)) }
	}
	size := sizeOf(t)
	if size == nil || strings.ContainsAny(rules, "|'") {
		return nil
	}
	var tests []test
	for rule := range strings.SplitSeq(strings.TrimPrefix(rules, "omitempty,"), ",") {
		holds := testOf(rule, t, size)
		if holds == nil {
			return nil
		}
		tests = append(tests, holds)
	}
	return func(v reflect.Value) bool {
		return !slices.ContainsFunc(tests, func(holds test) bool { return !holds(v) })
	}
}

// sizeOf returns what min and max measure in a type, or nil for a type that is left to the library.
func sizeOf(t reflect.Type) func(reflect.Value) int64 {
	_, standsForAnother := reflect.PointerTo(t).MethodByName("ValidatorValue")
	switch {
	case standsForAnother:
		return nil
	case t.Kind() == reflect.String:
		return func(v reflect.Value) int64 { return int64(utf8.RuneCountInString(v.String())) }
	case t.Kind() == reflect.Slice:
		return func(v reflect.Value) int64 { return int64(v.Len()) }
	case reflect.Zero(t).CanInt():
		return reflect.Value.Int
	}
	return nil
}

func testOf(rule string, t reflect.Type, size func(reflect.Value) int64) test {
	name, parameter, _ := strings.Cut(rule, "=")
	bound, err := strconv.ParseInt(parameter, 0, 64)
	isText := t.Kind() == reflect.String
	switch {
	case name == "required":
		return func(v reflect.Value) bool { return !v.IsZero() }
	case name == "min" && err == nil:
		return func(v reflect.Value) bool { return size(v) >= bound }
	case name == "max" && err == nil:
		return func(v reflect.Value) bool { return size(v) <= bound }
	case name == "len" && err == nil:
		return func(v reflect.Value) bool { return size(v) == bound }
	case name == "object" && t == rawType:
		return func(v reflect.Value) bool { return v.Len() > 0 && v.Bytes()[0] == '{' }
	case name == "id" && isText:
		return func(v reflect.Value) bool { return IsID(v.String()) }
	case name == "oneof" && isText:
		allowed := strings.Fields(parameter)
		return func(v reflect.Value) bool { return slices.Contains(allowed, v.String()) }
	}
	return nil
}
