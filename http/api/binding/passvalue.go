package binding

import (
	"encoding/json/jsontext"
	"reflect"
)

// scalar names the types whose plain values Pass reads without the library.
type scalar uint8

const (
	scalarNone scalar = iota
	scalarText
	scalarTextPointer
	scalarBool
	scalarInt
	scalarIntPointer
	scalarInteger
	scalarPairs
)

func scalarOf(t reflect.Type) scalar {
	switch {
	case t == integerType:
		return scalarInteger
	case t == textPointer:
		return scalarTextPointer
	case t == rawType:
		return scalarPairs
	case decodesItself(t), t == durationType:
		return scalarNone
	case t.Kind() == reflect.String:
		return scalarText
	case t.Kind() == reflect.Bool:
		return scalarBool
	case reflect.Zero(t).CanInt():
		return scalarInt
	case t.Kind() == reflect.Pointer && scalarOf(t.Elem()) == scalarInt:
		return scalarIntPointer
	}
	return scalarNone
}

// plainValue reads the next value if it is plain and fits. Otherwise it takes nothing.
func (p *Pass) plainValue(s scalar, v reflect.Value) bool {
	switch s {
	case scalarText:
		text, isPlain := p.text()
		v.SetString(text)
		return isPlain
	case scalarTextPointer:
		text, isPlain := p.text()
		v.Set(reflect.ValueOf(&text))
		return isPlain
	case scalarBool:
		v.SetBool(p.takeWord("true"))
		return v.Bool() || p.takeWord("false")
	case scalarInt:
		return p.integer(v)
	case scalarIntPointer:
		number := reflect.New(v.Type().Elem())
		isPlain := p.integer(number.Elem())
		if isPlain {
			v.Set(number)
		}
		return isPlain
	case scalarInteger:
		isPlain := p.integer(v.Field(0))
		v.Field(1).SetBool(isPlain)
		return isPlain
	case scalarPairs:
		return p.plainPairs(v)
	default:
		return false
	}
}

func (p *Pass) text() (text string, isPlain bool) {
	length := plainText(p.Body[p.at:])
	if length == 0 {
		return "", false
	}
	text = p.Text[p.at+1 : p.at+length-1]
	p.advance(length)
	return text, true
}

func (p *Pass) integer(v reflect.Value) bool {
	number, length := plainInteger(p.Body[p.at:])
	if length == 0 || v.OverflowInt(number) {
		return false
	}
	v.SetInt(number)
	p.advance(length)
	return true
}

// libraryValue has the library decode the next value, and judge it unless it is plain.
func (p *Pass) libraryValue(v reflect.Value) bool {
	rest := p.Body[p.at:]
	length := plainScalar(rest)
	if length > 0 {
		p.advance(length)
		return decode(rest[:length], v, p.Strict) == nil
	}
	raw := jsontext.Value(rest[:valueLength(rest)])
	p.at += len(raw)
	if p.Canonical == nil {
		return raw.IsValid() && decode(raw, v, p.Strict) == nil
	}
	var err error
	p.Canonical, err = CanonicalJSON(p.Canonical, raw)
	return err == nil && decode(raw, v, p.Strict) == nil
}
