package binding

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"reflect"
	"strconv"
)

// AppendJSON appends out as JSON. Equal values give equal bytes, a nil slice is
// [] and a nil map {}. Envelopes write their bodies with it.
func AppendJSON(dst []byte, out any) ([]byte, error) {
	appended, err := appendAny(dst, reflect.ValueOf(out))
	if err != nil {
		return appendByLibrary(dst, out) // Its error says where in the value the fault is.
	}
	return appended, nil
}

// Appender is a whole answer that appends itself. The library does not know this method, so it must not be part of another.
type Appender interface {
	AppendJSON(dst []byte) ([]byte, error)
}

// appendByLibrary defines the bytes that a layout must write.
func appendByLibrary(dst []byte, out any) ([]byte, error) {
	buffer := bytes.NewBuffer(dst)
	if err := json.MarshalWrite(buffer, out, json.Deterministic(true)); err != nil {
		return dst, err
	}
	return buffer.Bytes(), nil
}

func appendAny(dst []byte, v reflect.Value) ([]byte, error) {
	if !v.IsValid() {
		return append(dst, "null"...), nil
	}
	return layoutOf(v.Type()).append(dst, v)
}

func (l *layout) append(dst []byte, v reflect.Value) ([]byte, error) {
	switch l.form {
	case formText:
		return appendQuoted(dst, v.String())
	case formBool:
		return strconv.AppendBool(dst, v.Bool()), nil
	case formInt:
		return strconv.AppendInt(dst, v.Int(), 10), nil
	case formUint:
		return strconv.AppendUint(dst, v.Uint(), 10), nil
	case formTime:
		return Time(v.Int()).appendJSON(dst), nil
	case formRaw:
		return appendRaw(dst, v.Bytes())
	case formOptional:
		if !v.Field(optionalSet).Bool() || v.Field(optionalNull).Bool() {
			return append(dst, "null"...), nil
		}
		return l.element.append(dst, v.Field(optionalValue))
	case formAppender:
		return v.Interface().(Appender).AppendJSON(dst)
	case formList:
		return l.appendItems(dst, v)
	case formPointer:
		if v.IsNil() {
			return append(dst, "null"...), nil
		}
		return l.element.append(dst, v.Elem())
	case formAny:
		return appendAny(dst, v.Elem())
	case formStruct:
		return l.appendFields(dst, v)
	default:
		if v.CanAddr() { // This spares a copy.
			v = v.Addr()
		}
		return appendByLibrary(dst, v.Interface())
	}
}

func appendQuoted(dst []byte, text string) ([]byte, error) {
	for i := range len(text) {
		if !unescaped[text[i]] {
			return jsontext.AppendQuote(dst, text)
		}
	}
	dst = append(dst, '"')
	dst = append(dst, text...)
	return append(dst, '"'), nil
}

func appendRaw(dst []byte, raw JSON) ([]byte, error) {
	if isFlatObject(raw) || len(raw) > 0 && plainScalar(raw) == len(raw) {
		return append(dst, raw...), nil
	}
	return appendByLibrary(dst, raw)
}

func (l *layout) appendItems(dst []byte, v reflect.Value) (_ []byte, err error) {
	dst = append(dst, '[')
	for i := 0; i < v.Len() && err == nil; i++ {
		if i > 0 {
			dst = append(dst, ',')
		}
		dst, err = l.element.append(dst, v.Index(i))
	}
	return append(dst, ']'), err
}

func (l *layout) appendFields(dst []byte, v reflect.Value) (_ []byte, err error) {
	dst = append(dst, '{')
	first := len(dst)
	for i := range l.fields {
		f := &l.fields[i]
		value := At(v, f.index)
		if f.omitZero && f.isZero(value) {
			continue
		}
		before := len(dst)
		if before > first {
			dst = append(dst, ',')
		}
		dst = append(dst, f.label...)
		start := len(dst)
		dst, err = f.append(dst, value)
		if err != nil {
			return dst, err
		}
		if f.omitEmpty && isEmpty(dst[start:]) {
			dst = dst[:before]
		}
	}
	return append(dst, '}'), nil
}

// The fields of an Optional.
const (
	optionalValue = iota
	optionalSet
	optionalNull
)

func (l *layout) isZero(v reflect.Value) bool {
	if l.form == formOptional {
		return !v.Field(optionalSet).Bool()
	}
	return v.IsZero()
}

// isEmpty reports whether omitempty leaves a value out.
func isEmpty(value []byte) bool {
	switch string(value) {
	case `null`, `""`, `{}`, `[]`:
		return true
	}
	return false
}
