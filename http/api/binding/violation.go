package binding

import "strings"

// Field is one public member of a problem beside its code. Its value is a
// string, an int64, a bool or a []string.
type Field struct {
	Name  string
	Value any
}

// Violation is the first rule a request breaks: which member, and why.
type Violation struct {
	Field   string   // as the client wrote it
	Reason  string   // for people, such as "must be id"
	Code    string   // instead of CodeValidation, when not empty
	Index   int      // of the row, from 0, when Indexed
	Indexed bool     // the member belongs to a row of a list
	Fields  []Field  // further public members of the answer
	Known   []string // the fields that would be accepted in place of an unknown one

	List string // whose row has the member
	tag  string // of the rule, to choose the code of a member
}

// NotOneOf is the violation of a member that holds none of the allowed words.
func NotOneOf(field string, allowed []string) *Violation {
	return &Violation{Field: field, Reason: "must be one of " + strings.Join(allowed, ", "), Fields: []Field{{"allowed", allowed}}}
}

// Checker is a request, or an embedded part of one, with a rule over several
// members. It runs after the members of its type, in declaration order.
type Checker interface {
	// Check returns nil, or what is wrong.
	Check() *Violation
}

// atRow says in which row of a list it happened. The outermost list counts.
func (v *Violation) atRow(index int) *Violation {
	v.Index, v.Indexed = index, true
	return v
}

// ReasonUnknown is the reason of a violation with the code UnknownField.
const ReasonUnknown = "is not known"

// The codes of the violations that are not the usual failed validation.
const (
	InvalidCursor = "invalid_cursor"
	UnknownField  = "unknown_field"
)
