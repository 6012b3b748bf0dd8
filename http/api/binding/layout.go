package binding

import (
	"encoding"
	"encoding/json/v2"
	"reflect"
	"regexp"
	"slices"
	"sync"
)

// layout is how values of one type are appended as JSON, worked out once. It knows what most answers are made of,
// and leaves every other type to the library, at whatever depth it stands.
type layout struct {
	form    form
	fields  []field // of a struct, with those of embedded structs in their place
	element *layout // of a slice, a pointer or an Optional
}

type form uint8

const (
	formLibrary form = iota
	formText
	formBool
	formInt
	formUint
	formTime
	formRaw
	formOptional
	formAppender
	formList
	formPointer
	formAny
	formStruct
)

type field struct {
	*layout
	label     string // the quoted name and its colon
	index     []int
	omitEmpty bool
	omitZero  bool
}

var layouts sync.Map // by type

func layoutOf(t reflect.Type) *layout {
	known, found := layouts.Load(t)
	if !found {
		known = newLayout(t, nil)
		layouts.Store(t, known)
	}
	return known.(*layout)
}

// newLayout leaves a type to the library where it stands within itself, because the library notices cycles.
func newLayout(t reflect.Type, within []reflect.Type) *layout {
	if slices.Contains(within, t) {
		return &layout{}
	}
	within = append(within, t)
	l := &layout{form: formOf(t)}
	if l.form == formList || l.form == formPointer {
		l.element = newLayout(t.Elem(), within)
	}
	if l.form == formOptional {
		l.element = newLayout(t.Field(0).Type, within)
	}
	if l.form == formStruct && !l.addFields(t, nil, within) {
		return &layout{}
	}
	return l
}

func formOf(t reflect.Type) form {
	switch kind := t.Kind(); {
	case t == reflect.TypeFor[Time]():
		return formTime
	case t == rawType:
		return formRaw
	case t == reflect.TypeFor[any]():
		return formAny
	case isOptional(t) && t.PkgPath() == integerType.PkgPath():
		return formOptional
	case kind == reflect.Struct && t.Implements(reflect.TypeFor[Appender]()):
		return formAppender
	case encodesItself(t), t == durationType:
		return formLibrary
	case kind == reflect.String:
		return formText
	case kind == reflect.Bool:
		return formBool
	case reflect.Zero(t).CanInt():
		return formInt
	case reflect.Zero(t).CanUint():
		return formUint
	case kind == reflect.Slice && t.Elem().Kind() != reflect.Uint8:
		return formList
	case kind == reflect.Pointer:
		return formPointer
	case kind == reflect.Struct:
		return formStruct
	}
	return formLibrary
}

func encodesItself(t reflect.Type) bool {
	return implements[json.Marshaler](t) || implements[json.MarshalerTo](t) || implements[encoding.TextMarshaler](t) || implements[encoding.TextAppender](t)
}

func implements[Interface any](t reflect.Type) bool {
	wanted := reflect.TypeFor[Interface]()
	return reflect.PointerTo(t).Implements(wanted) || t.Kind() == reflect.Interface && t.Implements(wanted)
}

// addFields reports whether it understands all fields of a struct, and has found some.
func (l *layout) addFields(t reflect.Type, index []int, within []reflect.Type) bool {
	before := len(l.fields)
	for f := range t.Fields() {
		at := slices.Concat(index, f.Index)
		tag, isTagged := f.Tag.Lookup("json")
		understood := true
		switch {
		case tag == "-":
		case f.Anonymous:
			understood = !isTagged && formOf(f.Type) == formStruct && l.addFields(f.Type, at, within)
		case f.IsExported():
			understood = l.addField(f.Type, tag, at, within)
		default:
			understood = !isTagged
		}
		if !understood {
			return false
		}
	}
	return len(l.fields) > before
}

var usualTag = regexp.MustCompile(`^(\w+)(,omitempty)?(,omitzero)?$`)

// addField does not understand a field that hides another, or whose type has its own idea of zero.
func (l *layout) addField(t reflect.Type, tag string, index []int, within []reflect.Type) bool {
	parts := usualTag.FindStringSubmatch(tag)
	if parts == nil {
		return false
	}
	f := field{layout: newLayout(t, within), label: `"` + parts[1] + `":`, index: index, omitEmpty: parts[2] != "", omitZero: parts[3] != ""}
	isTwice := slices.ContainsFunc(l.fields, func(other field) bool { return other.label == f.label })
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	hasOwnZero := f.omitZero && f.form != formTime && f.form != formOptional && implements[interface{ IsZero() bool }](t)
	l.fields = append(l.fields, f)
	return !isTwice && !hasOwnZero
}
