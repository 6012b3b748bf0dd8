package binding

import (
	"encoding/json/v2"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"github.com/go-playground/validator/v10"

	"coffer/store"
)

// Because is an error with a text for clients.
type Because string

func (r Because) Error() string { return string(r) }

// Reason is the error with which a type that decodes itself tells clients what is wrong.
func Reason(text string) error { return Because(text) }

// Wrong returns a violation whose member is not named yet.
func Wrong(reason string) *Violation { return &Violation{Reason: reason} }

// The reasons for a value of the wrong JSON type.
const (
	reasonString = "must be a string"
	ReasonBool   = "must be true or false"
	reasonObject = "must be an object"
	reasonArray  = "must be an array"
	reasonRange  = "is out of range"
	reasonForm   = "has the wrong form"
)

// misfit says why a value does not fit its member.
func misfit(err error) *Violation {
	if own, ok := errors.AsType[Because](err); ok {
		return Wrong(string(own))
	}
	if errors.Is(err, store.ErrCursor) {
		return &Violation{Reason: reasonForm, Code: InvalidCursor}
	}
	fault, ok := errors.AsType[*json.SemanticError](err)
	if !ok || fault.JSONPointer != "" || fault.GoType == nil {
		return Wrong(reasonForm)
	}
	kind := fault.GoType.Kind()
	switch {
	case errors.Is(err, strconv.ErrRange):
		return Wrong(reasonRange)
	case kind == reflect.Bool:
		return Wrong(ReasonBool)
	case kind >= reflect.Int && kind <= reflect.Int64:
		return Wrong(reasonInteger)
	case fault.JSONKind != '"' && (kind == reflect.String || isText(reflect.PointerTo(fault.GoType))):
		return Wrong(reasonString)
	}
	return Wrong(reasonForm)
}

func bounded(how string, limit int, unit string) string {
	verb := "be"
	if unit == "items" {
		verb = "have"
	}
	if limit == 1 {
		unit = strings.TrimSuffix(unit, "s")
	}
	return strings.TrimSpace(fmt.Sprintf("must %s %s %d %s", verb, how, limit, unit))
}

func atLeast(limit int, unit string) string { return bounded("at least", limit, unit) }

// AtMost is the reason for a value above its limit.
func AtMost(limit int, unit string) string  { return bounded("at most", limit, unit) }
func exactly(limit int, unit string) string { return bounded("exactly", limit, unit) }

// reasons are those of the validator library's rules that requests have used.
var reasons = map[string]string{
	"required":         "is required",
	"required_if":      "is required",
	"required_with":    "is required",
	"required_without": "is required",
	"excluded_with":    "must be absent",
	"email":            "must be an e-mail address",
	"mail":             "must be an e-mail address",
	"url":              "must be a URL",
	"http_url":         "must be an http or https URL",
	"uuid":             "must be a UUID",
	"number":           "must be digits",
	"alpha":            "must be letters",
	"printascii":       "must be printable ASCII",
	"numeric":          "must be digits",
	"alphanum":         "must be letters and digits",
	"hexadecimal":      "must be hexadecimal",
	"iso3166_1_alpha2": "must be an ISO 3166 country code of two capital letters, such as DE",
	"unique":           "must not repeat an item",
}

// reasonFor puts a broken rule into words.
func reasonFor(f validator.FieldError) string {
	limit, _ := strconv.Atoi(f.Param())
	switch f.Tag() {
	case "id":
		return "must be id"
	case "object":
		return reasonObject
	case "datetime":
		return "must be a date such as " + f.Param()
	case "oneof":
		return "must be one of " + strings.Join(strings.Fields(f.Param()), ", ")
	case "min", "gte":
		return atLeast(limit, unitOf(f.Type()))
	case "max", "lte":
		return AtMost(limit, unitOf(f.Type()))
	case "len":
		return exactly(limit, unitOf(f.Type()))
	}
	if reason, ok := reasons[f.Tag()]; ok {
		return reason
	}
	return strings.TrimSuffix("must satisfy "+f.Tag()+"="+f.Param(), "=")
}

// unitOf is what a limit of a type counts. A number counts itself.
func unitOf(t reflect.Type) string {
	switch {
	case t == rawType:
		return "bytes"
	case t.Kind() == reflect.String:
		return "characters"
	case t.Kind() == reflect.Slice, t.Kind() == reflect.Map:
		return "items"
	}
	return ""
}
