package binding

import (
	"encoding/json/jsontext"
	"reflect"
	"strings"
)

// Parse reads the text of a parameter into its member.
func (m *Member) Parse(text string, v reflect.Value) *Violation {
	if m.Clamp != nil {
		v.SetInt(m.Clamp.number(text))
		return nil
	}
	quoted, err := jsontext.AppendQuote(nil, text)
	if err != nil || strings.IndexByte(text, 0) >= 0 {
		return Wrong("must be valid text")
	}
	if m.scalar == scalarText {
		v.SetString(text)
	} else if violation := decode(unquoted(text, quoted, inside(v.Type()).Kind()), v, false); violation != nil {
		return violation
	}
	if m.modify != nil {
		m.apply(v)
	}
	return nil
}

// unquoted is how a body would write a parameter for a type of some kind: a
// string, unless the text is a number or a truth.
func unquoted(text string, quoted jsontext.Value, kind reflect.Kind) jsontext.Value {
	switch {
	case kind == reflect.Bool && (text == "true" || text == "1"):
		return jsontext.Value("true")
	case kind == reflect.Bool && (text == "false" || text == "0"):
		return jsontext.Value("false")
	case isInteger(text) && kind >= reflect.Int && kind <= reflect.Int64:
		return jsontext.Value(text)
	}
	return quoted
}
