package store

import (
	"fmt"
	"reflect"
	"strconv"
	"unsafe"
)

// memberSince reads the tag by which a member names the version that adds it:
//
//	Label string `cbor:"24,keyasint,omitempty" since:"2"`
//
// Such a member must leave no bytes while it is empty, so that a value without it has the
// bytes that it had in the release before. A declaration that breaks this rule panics.
func memberSince(owner reflect.Type, declared reflect.StructField, f field) uint32 {
	tag, tagged := declared.Tag.Lookup("since")
	if !tagged {
		return 0
	}
	version, err := strconv.ParseUint(tag, 10, 32)
	if err != nil || version <= FirstVersion {
		panic(fmt.Sprintf("store: %s.%s: since %q is no later version", owner, declared.Name, tag))
	}
	if !f.omitEmpty || !f.empty(reflect.New(declared.Type).UnsafePointer()) {
		panic(fmt.Sprintf("store: %s.%s: a member of a later version needs omitempty, and a type that can be empty", owner, declared.Name))
	}
	return uint32(version)
}

// NewestMember returns the highest version that a member of a type declares, at any depth,
// and 0 if none does.
func NewestMember(t reflect.Type) uint32 {
	if p := planOf(reflect.PointerTo(t)); p != nil {
		return p.newest
	}
	return 0
}

// VersionNeeded returns the highest version of the members that are set in what a pointer
// points to, and 0 if all of them are of the first version.
func VersionNeeded(pointer any) (needed uint32) {
	at := reflect.ValueOf(pointer)
	if p := planOf(at.Type()); p != nil && p.newest > 0 {
		p.eachLaterMember(at.UnsafePointer(), func(f *field, _ unsafe.Pointer) { needed = max(needed, f.since) })
	}
	return needed
}

// Trim empties the members that a version does not have yet in what a pointer points to. Lists
// and pointers that the value shares with others are copied first, so nobody else sees the change.
func Trim(pointer any, version uint32) {
	if VersionNeeded(pointer) <= version {
		return
	}
	value := reflect.ValueOf(pointer).Elem()
	own := reflect.New(value.Type())
	if err := Decode(Encode(pointer), own.Interface()); err != nil {
		panic(fmt.Errorf("store: trim: %w", err))
	}
	planOf(own.Type()).eachLaterMember(own.UnsafePointer(), func(f *field, at unsafe.Pointer) {
		if f.since > version {
			reflect.NewAt(f.typ, at).Elem().SetZero()
		}
	})
	value.Set(own.Elem())
}

// eachLaterMember visits the members that declare a version and are not empty, at any depth.
func (p *plan) eachLaterMember(at unsafe.Pointer, visit func(f *field, at unsafe.Pointer)) {
	switch p.form {
	case formList:
		list := reflect.NewAt(p.typ, at).Elem()
		for i := range list.Len() {
			p.element.eachLaterMember(list.Index(i).Addr().UnsafePointer(), visit)
		}
	case formPointer:
		if target := *(*unsafe.Pointer)(at); target != nil {
			p.element.eachLaterMember(target, visit)
		}
	case formStructure:
		for i := range p.fields {
			f := &p.fields[i]
			member := unsafe.Add(at, f.offset)
			if f.since > 0 && !f.empty(member) {
				visit(f, member)
			}
			f.eachLaterMember(member, visit)
		}
	}
}
