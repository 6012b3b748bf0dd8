package binding

import (
	"encoding"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"
)

var (
	integerType  = reflect.TypeFor[Integer]()
	durationType = reflect.TypeFor[time.Duration]()
	textPointer  = reflect.TypeFor[*string]()
	rawType      = reflect.TypeFor[jsontext.Value]()
)

// shape finds out how values of a type are read: objects and lists here, all
// others as a whole by the JSON library.
func (c compiler) shape(m *Member, t reflect.Type) (err error) {
	switch {
	case isWhole(t):
		m.scalar = scalarOf(t)
		m.nulls = isOptional(t) && m.limit == 0
		return nil
	case t.Kind() == reflect.Slice && t.Elem().Kind() != reflect.Uint8 && m.limit == 0:
		if m.limit = listLimit(m.rules); m.limit == 0 {
			return errors.New("a list needs a limit: validate max")
		}
		err = c.shape(m, t.Elem())
		if m.nested != nil && strings.Contains(m.rules, "dive") {
			return errors.New("rows are checked without dive")
		}
		return err
	case t.Kind() == reflect.Pointer && t.Elem().Kind() == reflect.Struct:
		return c.shape(m, t.Elem())
	case t.Kind() == reflect.Struct && !isOptional(t):
		if m.nested, err = c.plan(t); err != nil {
			return err
		}
		return m.nested.bodyOnly()
	}
	return fmt.Errorf("no rule how to read a %s", t)
}

// isWhole tells whether the JSON library reads values of a type. It would also
// read floats, bytes and any, which no request may have.
func isWhole(t reflect.Type) bool {
	switch {
	case isOptional(t):
		return isWhole(t.Field(0).Type)
	case decodesItself(t):
		return true
	}
	switch t.Kind() {
	case reflect.String, reflect.Bool, reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return true
	case reflect.Pointer:
		return isWhole(t.Elem())
	case reflect.Map:
		return t.Key().Kind() == reflect.String && t.Elem().Kind() == reflect.String
	}
	return false
}

// isParameter tells whether text outside a body can be a value of the type.
func isParameter(t reflect.Type) bool { return t != rawType && t.Kind() != reflect.Map }

func decodesItself(t reflect.Type) bool {
	t = reflect.PointerTo(t)
	return isText(t) || t.Implements(reflect.TypeFor[json.Unmarshaler]()) || t.Implements(reflect.TypeFor[json.UnmarshalerFrom]())
}

func isText(t reflect.Type) bool { return t.Implements(reflect.TypeFor[encoding.TextUnmarshaler]()) }

// inside is the type that rules and modifiers look at: what a pointer, an
// Optional or an Integer holds.
func inside(t reflect.Type) reflect.Type {
	switch {
	case t.Kind() == reflect.Pointer:
		return inside(t.Elem())
	case t == integerType, isOptional(t):
		return inside(t.Field(0).Type)
	}
	return t
}

// listLimit is the most items that the rules of a list allow, 0 without a limit.
func listLimit(rules string) int {
	list, _, _ := strings.Cut(rules, "dive")
	for word := range strings.SplitSeq(list, ",") {
		if limit, ok := strings.CutPrefix(word, "max="); ok {
			items, _ := strconv.Atoi(limit)
			return items
		}
	}
	return 0
}

// bodyOnly tells whether all members come from the body, as those of a nested
// struct must.
func (p *Plan) bodyOnly() error {
	for i := range p.Steps {
		if s := &p.Steps[i]; !s.Check && s.Source != FromBody {
			return fmt.Errorf("%s is part of a body, so its member %s must be too", p.Of, s.Name)
		}
	}
	return nil
}
