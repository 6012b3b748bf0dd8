package wire

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/http/api"
)

// Words say how rejections are answered: by a Code, by Code.At, or by Unknown.
type Words map[*fsm.Rejection]Word

// Word is the answer to one rejection.
type Word interface {
	answer(in reflect.Type) api.Answer
}

func (c Code) answer(reflect.Type) api.Answer {
	return api.Answer{Status: table[c].status, Code: strconv.Itoa(int(c)), Message: table[c].message}
}

// fault is a code with an entry of errors.
type fault struct {
	code          Code
	field, reason string
}

// At adds an entry to errors. In both texts <name> stands for that detail of the rejection.
// Its details "field" and "reason" make an entry by themselves.
func (c Code) At(field, reason string) Word { return fault{c, field, reason} }

// answer has the entry in the second line of its message, where documents show it.
func (f fault) answer(in reflect.Type) api.Answer {
	a := f.code.answer(in)
	a.Message += "\n" + f.field + ": " + f.reason
	return a
}

type unknown []string

// Unknown answers an id that names nothing: 1000 with the first of the fields that a route
// takes from body or query, and 1200 on a route that takes none of them.
func Unknown(fields ...string) Word { return unknown(fields) }

func (u unknown) answer(in reflect.Type) api.Answer {
	for _, field := range u {
		if slices.ContainsFunc(reflect.VisibleFields(in), func(f reflect.StructField) bool {
			name, _, _ := strings.Cut(f.Tag.Get("json")+f.Tag.Get("query"), ",")
			return name == field
		}) {
			return InvalidPayload.At(field, "does not exist").answer(in)
		}
	}
	return ResourceNotFound.answer(in)
}

// Saying gives a route words of its own, which count before those of its area.
func Saying(words Words, r api.Route) api.Route {
	own := make(api.Codes, len(words)+len(r.Spec.Words))
	for rejection, word := range words {
		own[rejection.Code] = word.answer(r.In)
	}
	for code, answer := range r.Spec.Words {
		own[code] = answer
	}
	r.Spec.Words = own
	return r
}
