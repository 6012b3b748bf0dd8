package wire

import (
	"bytes"
	"encoding/json/jsontext"
	"slices"
)

// object is a JSON object whose members keep their order, and their values as they came.
type object []rawMember

type rawMember struct {
	name  string
	value jsontext.Value
}

// parseObject takes a text apart if it is one valid JSON object without repeated names.
func parseObject(text jsontext.Value) (object, bool) {
	if text.Kind() != '{' || !text.IsValid() {
		return nil, false
	}
	members, err := readObject(jsontext.NewDecoder(bytes.NewReader(text)))
	return members, err == nil
}

// readObject reads the object that comes next.
func readObject(from *jsontext.Decoder) (members object, err error) {
	if _, err := from.ReadToken(); err != nil {
		return nil, err
	}
	for from.PeekKind() == '"' {
		token, err := from.ReadToken()
		if err != nil {
			return nil, err
		}
		name := token.String() // the next read spoils the token
		value, err := from.ReadValue()
		if err != nil {
			return nil, err
		}
		members = append(members, rawMember{name, value.Clone()})
	}
	_, err = from.ReadToken()
	return members, err
}

// index is the place of a member, or -1.
func (o object) index(name string) int {
	return slices.IndexFunc(o, func(m rawMember) bool { return m.name == name })
}

// with adds a member unless there is one of that name.
func (o object) with(name string, value jsontext.Value) object {
	if o.index(name) >= 0 {
		return o
	}
	return append(o, rawMember{name, value})
}

func (o object) encode() (text []byte, err error) {
	text = append(text, '{')
	for i, m := range o {
		if i > 0 {
			text = append(text, ',')
		}
		if text, err = jsontext.AppendQuote(text, m.name); err != nil {
			return nil, err
		}
		text = append(append(text, ':'), m.value...)
	}
	return append(text, '}'), nil
}
