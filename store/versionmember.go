package store

import (
	"fmt"
	"reflect"
	"strconv"
	"unsafe"
)

// memberSince returns the version in the tag "since" of a struct field, or 0 if it has none. The tag names the version that
// adds the field:
//
//	Label string `cbor:"24,keyasint,omitempty" since:"2"`
//
// Such a field must encode to no bytes while it is empty, so that a value without it has the same encoding as in the
// previous release. memberSince panics if the declaration breaks this rule.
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

// NewestMember returns the highest version that any field of t declares, at any depth, or 0 if no field declares one.
func NewestMember(t reflect.Type) uint32 {
	if p := planOf(reflect.PointerTo(t)); p != nil {
		return p.newest
	}
	return 0
}

// VersionNeeded returns the highest version among the non-empty fields of the value that pointer points to, or 0 if all of
// those fields exist in the first version.
func VersionNeeded(pointer any) (needed uint32) {
	at := reflect.ValueOf(pointer)
	if p := planOf(at.Type()); p != nil && p.newest > 0 {
		p.eachLaterMember(at.UnsafePointer(), func(f *field, _ unsafe.Pointer) { needed = max(needed, f.since) })
	}
	return needed
}

// Trim clears the fields that do not exist yet in the given version, in the value that pointer points to. It works on a deep
// copy, so other values that share slices or pointers with this one are not affected.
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

// eachLaterMember visits the struct fields that declare a version and are not empty, at any depth.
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
