package binding

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"reflect"
	"slices"
)

// Reading is one body on its way into a request. The JSON library refuses what
// is not strict JSON and decodes the values. Objects and lists are walked here, so
// that a list stops at its limit and the first fault is named in declaration order.
type Reading struct {
	*jsontext.Decoder
	Plan   *Plan
	Into   reflect.Value
	Text   string // the body, whose memory strings share
	Strict bool   // refuse unknown members
	// Accepts are members of the outermost object that are skipped, and do not count as unknown.
	Accepts []string
	Nulls   Nulls
	Found   Found

	Ignored Ignored // unknown members, unless they are refused
}

// Found is what reading has found out about the members of one struct.
type Found struct {
	there uint64     // steps that have a value, modulo 64
	first int        // step of the fault, -1 for an unknown member
	fault *Violation // of the earliest member, in declaration order, that could not be read
}

// Note keeps that a member was there, and its fault if it is the earliest.
func (f *Found) Note(step int, fault *Violation) {
	f.there |= 1 << (step & 63)
	if fault != nil && (f.fault == nil || step < f.first) {
		f.first, f.fault = step, fault
	}
}

// has reports whether a step may have a value. It is certain in a plan of up to 64 steps.
func (f *Found) has(step int) bool { return f.there&(1<<(step&63)) != 0 }

// UnmarshalJSONFrom fills the body members of a request. What does not fit them
// becomes the fault, not an error.
func (r *Reading) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	if kind := d.PeekKind(); kind != '{' && kind != jsontext.KindInvalid {
		return errNotObject
	}
	r.Decoder = d
	return r.object(r.Plan, r.Into, &r.Found)
}

// object fills v from the next object. A member that cannot be read is noted,
// and reading goes on.
func (r *Reading) object(p *Plan, v reflect.Value, f *Found) error {
	if _, err := r.ReadToken(); err != nil {
		return err
	}
	var nulls []int
	for r.PeekKind() != '}' {
		name, err := r.ReadValue()
		if err != nil {
			return err
		}
		i, known := p.byName[string(name[1:len(name)-1])]
		if !known {
			plain, _ := jsontext.AppendUnquote(nil, name) // the name is valid
			if i, known = p.byName[string(plain)]; !known {
				switch {
				case r.StackDepth() == 1 && slices.Contains(r.Accepts, string(plain)):
				case r.Strict:
					f.Note(-1, &Violation{Field: string(plain), Reason: ReasonUnknown, Code: UnknownField, Known: p.Names(FromBody)})
				default:
					r.ignore()
				}
				if err := r.SkipValue(); err != nil {
					return err
				}
				continue
			}
		}
		m := &p.Steps[i].Member
		if m.onNull != nil && r.PeekKind() == 'n' {
			nulls = append(nulls, i)
		}
		violation, err := r.member(m, At(v, m.Index))
		if err != nil {
			return err
		}
		f.Note(i, violation)
	}
	r.Nulls.judge(p, nulls, f)
	_, err := r.ReadToken()
	return err
}

// member reads the next value into v. It takes all of the value, also when it
// finds something wrong.
func (r *Reading) member(m *Member, v reflect.Value) (violation *Violation, err error) {
	if r.PeekKind() == 'n' && !m.nulls {
		return nil, r.SkipValue()
	}
	if m.limit > 0 {
		violation, err = r.list(m, v)
	} else {
		violation, err = r.value(m, v)
	}
	if violation == nil && err == nil && m.modify != nil {
		m.apply(v)
	}
	return violation, err
}

// value reads an object with a plan, or what the library decodes as a whole.
func (r *Reading) value(m *Member, v reflect.Value) (*Violation, error) {
	if m.nested == nil {
		raw, err := r.ReadValue()
		if err != nil {
			return nil, err
		}
		if end := int(r.InputOffset()); (m.scalar == scalarText || m.scalar == scalarTextPointer) && raw.Kind() == '"' && bytes.IndexByte(raw, '\\') < 0 {
			if m.scalar == scalarTextPointer {
				v.Set(reflect.ValueOf(new(string)))
				v = v.Elem()
			}
			v.SetString(r.Text[end-len(raw)+1 : end-1])
			return nil, nil
		}
		return decode(raw, v, r.Strict), nil
	}
	if r.PeekKind() != '{' {
		return Wrong(reasonObject), r.SkipValue()
	}
	if v.Kind() == reflect.Pointer {
		v.Set(reflect.New(v.Type().Elem()))
		v = v.Elem()
	}
	var f Found
	if err := r.object(m.nested, v, &f); err != nil {
		return nil, err
	}
	violation, _ := m.nested.Check(v, f)
	return violation, nil
}

// list reads and checks item by item, so that the first bad row of a long list
// is the one that is named, and what is beyond the limit takes no memory.
func (r *Reading) list(m *Member, v reflect.Value) (violation *Violation, err error) {
	if r.PeekKind() != '[' {
		return Wrong(reasonArray), r.SkipValue()
	}
	if _, err := r.ReadToken(); err != nil {
		return nil, err
	}
	v.Set(reflect.MakeSlice(v.Type(), 0, r.room(m.limit)))
	for i := 0; r.PeekKind() != ']'; i++ {
		switch {
		case i == m.limit: // A list that is too long is refused as such, whatever its items are.
			violation = &Violation{Reason: AtMost(m.limit, "items"), tag: "max"}
		case violation != nil:
			err = r.SkipValue()
		case r.PeekKind() == 'n':
			violation, err = Wrong("must not contain null").atRow(i), r.SkipValue()
		default:
			v.Grow(1)
			v.SetLen(i + 1)
			if violation, err = r.value(m, v.Index(i)); violation != nil {
				violation.atRow(i)
			}
		}
		if err != nil {
			return nil, err
		}
	}
	_, err = r.ReadToken()
	return violation, err
}

// room guesses how many rows a list of the body itself has, so that thousands are
// not moved while it grows.
func (r *Reading) room(limit int) int {
	if r.StackDepth() > 2 {
		return 0
	}
	return min(limit, bytes.Count(r.UnreadBuffer(), []byte("{")))
}

// decode has the JSON library decode one value.
func decode(raw jsontext.Value, v reflect.Value, strict bool) *Violation {
	if kind := raw.Kind(); kind == '{' || kind == '[' {
		raw = raw.Clone()
		_ = raw.Compact() // so that the length of free-form JSON is what counts
	}
	var err error
	if own, ok := v.Addr().Interface().(json.Unmarshaler); ok {
		err = own.UnmarshalJSON(raw)
	} else {
		err = json.Unmarshal(raw, v.Addr().Interface(), json.RejectUnknownMembers(strict))
	}
	if err == nil {
		return nil
	}
	return misfit(err)
}

// At is the field of v that an index leads to.
func At(v reflect.Value, index []int) reflect.Value {
	for _, i := range index {
		v = v.Field(i)
	}
	return v
}
