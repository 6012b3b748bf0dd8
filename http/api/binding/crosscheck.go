package binding

import (
	"fmt"
	"reflect"
)

// This file lets the tests in allroutes hold each fast path against the general one.
// No request runs its code.

// AppendByLayout is AppendJSON without its second attempt.
func AppendByLayout(dst []byte, out any) ([]byte, error) { return appendAny(dst, reflect.ValueOf(out)) }

// AppendByLibrary is the second attempt of AppendJSON.
func AppendByLibrary(dst []byte, out any) ([]byte, error) { return appendByLibrary(dst, out) }

// HasFault reports whether a member could not be read.
func (f *Found) HasFault() bool { return f.fault != nil }

// Shape says which JSON a member takes.
type Shape struct {
	Nested   *Plan        // of an object, or of the rows of a list
	MaxItems int          // of a list; 0 for other types
	Scalar   reflect.Kind // Bool, Int or String if a Pass reads the value or its items itself
}

// Shape returns the shape of the member.
func (m *Member) Shape() Shape {
	shape := Shape{Nested: m.nested, MaxItems: m.limit}
	switch m.scalar {
	case scalarBool:
		shape.Scalar = reflect.Bool
	case scalarInt, scalarIntPointer, scalarInteger:
		shape.Scalar = reflect.Int
	case scalarText, scalarTextPointer:
		shape.Scalar = reflect.String
	}
	return shape
}

// CheckShortcuts returns an error if a shortcut accepts a member of v that the validator library refuses.
func (p *Plan) CheckShortcuts(v reflect.Value) error {
	for i := range p.Steps {
		m := &p.Steps[i].Member
		value := At(v, m.Index)
		if m.sure != nil && m.sure(value) && m.judge(value, At(v, m.Index[:len(m.Index)-1])) != nil {
			return fmt.Errorf("%s: the shortcut of %q accepts %+v", p.Of, m.rules, value)
		}
		inner := reflect.Indirect(value)
		if m.limit > 0 && value.Len() > 0 {
			inner = reflect.Indirect(value.Index(value.Len() - 1))
		}
		if m.nested == nil || inner.Kind() != reflect.Struct {
			continue
		}
		if err := m.nested.CheckShortcuts(inner); err != nil {
			return err
		}
	}
	return nil
}
