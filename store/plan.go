package store

import (
	"encoding"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fxamacker/cbor/v2"
)

// plan is how values of one type are written and read, worked out once. Plans
// know the types that rows and commands are made of; a type with anything else
// in it has none, and goes through the library.
//
// Plans reach fields by address, without the checks of the compiler. That is
// sound because every offset and size comes from the type itself, and because
// new memory is allocated by package reflect as what it will hold.
type plan struct {
	form    form
	size    uintptr      // of a value in memory
	fields  []field      // of a structure, by ascending key
	element *plan        // of a list, or what a pointer points to
	typ     reflect.Type // what is planned
	pointer reflect.Type // by which planOf knows it
	texts   int          // fields that are texts, those of inner structures too
	newest  uint32       // highest version that a member declares, at any depth; set where planOf finds it
}

// field is a member of a structure.
type field struct {
	*plan
	key       byte
	omitEmpty bool
	since     uint32 // version from which it is stored; 0 for all
	offset    uintptr
}

// form is how a value lies in memory and in CBOR.
type form uint8

const (
	formBool form = iota
	formInt64
	formUint64
	formUint32
	formUint8
	formText
	formBytes
	formArray // of bytes
	formRaw
	formRawCopy // a cbor.RawMessage, which keeps its own memory
	formBinary  // what the type itself makes of it, as bytes
	formList
	formPointer
	formStructure
)

// forms are those that follow from the kind alone.
var forms = map[reflect.Kind]form{
	reflect.Bool: formBool, reflect.Int64: formInt64, reflect.Uint64: formUint64, reflect.Uint32: formUint32,
	reflect.Uint8: formUint8, reflect.String: formText, reflect.Slice: formList, reflect.Pointer: formPointer,
	reflect.Struct: formStructure,
}

var plans sync.Map // by type of the pointer to a value; a nil *plan for the library

// recentPlans spares most calls the map: a transfer makes twenty.
var recentPlans [1021]atomic.Pointer[plan]

// planOf returns the plan for what a pointer points to, or nil.
func planOf(pointer reflect.Type) *plan {
	recent := &recentPlans[reflect.ValueOf(pointer).Pointer()%uintptr(len(recentPlans))]
	p := recent.Load()
	if p == nil || p.pointer != pointer {
		p = findPlan(pointer)
		recent.Store(p)
	}
	return p
}

func findPlan(pointer reflect.Type) *plan {
	if known, ok := plans.Load(pointer); ok {
		return known.(*plan)
	}
	var p *plan
	if pointer.Kind() == reflect.Pointer {
		planner := planner{plans: map[reflect.Type]*plan{}}
		p = planner.plan(pointer.Elem())
		if planner.strange && planner.newest > 0 {
			panic("store: " + pointer.String() + " has members of later versions, and a type that needs the library")
		}
		if p.pointer, p.newest = pointer, planner.newest; planner.strange {
			p = nil
		}
	}
	plans.Store(pointer, p)
	return p
}

// Planned tells whether what a pointer points to is encoded without the library.
// Tests hold the types of commands and tables to it.
func Planned(pointer any) bool { return planOf(reflect.TypeOf(pointer)) != nil }

// planner makes the plans of a type and of all that is in it.
type planner struct {
	plans   map[reflect.Type]*plan // a type may contain itself
	strange bool                   // something is for the library
	newest  uint32                 // highest version that a member declares
}

func (l *planner) plan(t reflect.Type) *plan {
	if p := l.plans[t]; p != nil {
		return p
	}
	p, known := &plan{typ: t, size: t.Size()}, true
	l.plans[t] = p
	switch kind := t.Kind(); {
	case t == reflect.TypeFor[Raw]():
		p.form = formRaw
	case t == reflect.TypeFor[cbor.RawMessage]():
		p.form = formRawCopy
	case t == reflect.TypeFor[time.Time](), implements[cbor.Marshaler](t), implements[cbor.Unmarshaler](t):
		known = false
	case implements[encoding.BinaryMarshaler](t), implements[encoding.BinaryUnmarshaler](t):
		p.form = formBinary
		known = implements[encoding.BinaryAppender](t) && implements[encoding.BinaryUnmarshaler](t)
	case kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		p.form = formBytes
	case kind == reflect.Array:
		p.form, known = formArray, t.Elem().Kind() == reflect.Uint8
	default:
		p.form, known = forms[kind]
	}
	l.strange = l.strange || !known
	switch p.form {
	case formText:
		p.texts = 1
	case formList, formPointer:
		p.element = l.plan(t.Elem())
	case formStructure:
		l.planFields(p)
	}
	return p
}

func implements[Interface any](t reflect.Type) bool {
	return reflect.PointerTo(t).Implements(reflect.TypeFor[Interface]())
}

// maxShort is the highest number that fits into the first byte of a value. The
// number of a member goes up to 255, and takes a second byte above maxShort.
const maxShort = 23

// planFields wants numbered fields: names, embedded types and other options are
// for the library.
func (l *planner) planFields(p *plan) {
	for i := range p.typ.NumField() {
		f := p.typ.Field(i)
		tag := f.Tag.Get("cbor")
		if tag == "-" || !f.IsExported() && !f.Anonymous && f.Name != "_" {
			continue
		}
		number, options, _ := strings.Cut(tag, ",")
		key, err := strconv.ParseUint(number, 10, 8)
		omitEmpty := options == "keyasint,omitempty"
		if err != nil || f.Anonymous || !omitEmpty && options != "keyasint" {
			l.strange = true
			return
		}
		member := field{plan: l.plan(f.Type), key: byte(key), omitEmpty: omitEmpty, offset: f.Offset}
		member.since = memberSince(p.typ, f, member)
		p.fields, l.newest = append(p.fields, member), max(l.newest, member.since)
	}
	slices.SortFunc(p.fields, func(a, b field) int { return int(a.key) - int(b.key) })
	for i, f := range p.fields {
		p.texts += f.texts
		twice := i > 0 && p.fields[i-1].key == f.key
		l.strange = l.strange || twice || f.omitEmpty && f.form == formBinary // which may be empty in its own way
	}
	hides := len(p.fields) == 0 && p.typ.NumField() > 0 // as big.Int does
	l.strange = l.strange || hides
}
