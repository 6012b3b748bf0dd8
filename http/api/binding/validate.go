package binding

import (
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"

	"github.com/go-playground/validator/v10"
)

// rules is the validator library with the rules of our own: id, mail, object.
var rules = func() *validator.Validate {
	library := validator.New()
	err := errors.Join(
		library.RegisterValidation("id", func(f validator.FieldLevel) bool { return IsID(f.Field().String()) }),
		library.RegisterValidation("mail", func(f validator.FieldLevel) bool { return IsMail(f.Field().String()) }),
		library.RegisterValidation("object", func(f validator.FieldLevel) bool {
			raw := jsontext.Value(f.Field().Bytes())
			return len(raw) == 0 || raw.Kind() == '{'
		}))
	if err != nil {
		panic(err) // the names above are fixed
	}
	return library
}()

var (
	crossing = regexp.MustCompile(`(required|excluded)_|field`) // rules that look at other members
	siblings = regexp.MustCompile(`_with\w*=([^,]+)`)           // the fields that such rules name
)

// try has the library compile the rules of a field of owner, and asks it once
// and for all about an absent value: most members of a request are absent.
func (m *Member) try(p *Plan, owner reflect.Type, f reflect.StructField) (err error) {
	defer func() {
		if says := recover(); says != nil { // the library panics on what it does not know
			err = fmt.Errorf("validate tag %q: %v", m.rules, says)
		}
	}()
	subject := inside(f.Type)
	switch {
	case m.nested != nil && m.limit == 0 && m.rules != "" && m.rules != "required":
		return errors.New("an object has the rules of its members, or required")
	case subject == reflect.TypeFor[Time]() && strings.Contains(m.rules, "="):
		return errors.New("a Time has no bounds")
	case subject != f.Type && m.rules != "" && !strings.HasPrefix(m.rules, "required"):
		m.rules = "omitnil," + m.rules // an Integer, Optional or pointer that is absent
	}
	for _, match := range siblings.FindAllStringSubmatch(m.rules, -1) {
		for _, name := range strings.Fields(match[1]) {
			if _, there := owner.FieldByName(name); !there {
				return fmt.Errorf("validate tag %q names %s, which is no field of %s", m.rules, name, owner)
			}
		}
	}
	around := reflect.New(owner).Interface()
	_ = rules.VarWithValue(reflect.Zero(subject).Interface(), around, strings.ReplaceAll(m.rules, "omitempty,", ""))
	m.sure = shortcut(m.rules, f.Type)
	m.idle = !crossing.MatchString(m.rules) && m.verify(reflect.New(p.Of).Elem()) == nil
	return nil
}

// judge asks the library about one value. Rules over several members look at
// the struct around it.
func (m *Member) judge(v, around reflect.Value) *Violation {
	subject := v.Interface()
	if m.nested != nil && m.limit == 0 {
		subject = !v.IsZero() // the members have a plan of their own
	}
	err := rules.VarWithValue(subject, pointerTo(around), m.rules)
	if err == nil {
		return nil
	}
	fault := err.(validator.ValidationErrors)[0]
	violation := &Violation{Reason: reasonFor(fault), tag: fault.Tag()}
	if fault.Tag() == "oneof" {
		violation.Fields = []Field{{"allowed", strings.Fields(fault.Param())}}
	}
	if _, err := fmt.Sscanf(fault.Namespace(), "[%d]", &violation.Index); err == nil {
		violation.Indexed = true
	}
	return violation
}

// Check looks at all members in declaration order and returns the first
// violation, complete with the name and the code of its member.
func (p *Plan) Check(v reflect.Value, f Found) (*Violation, source) {
	if f.fault != nil && f.first < 0 {
		return f.fault, FromBody
	}
	for i := range p.Steps {
		s := &p.Steps[i]
		switch {
		case s.Check:
			if violation := pointerTo(At(v, s.Index)).(Checker).Check(); violation != nil {
				return violation, FromBody
			}
		case f.fault != nil && f.first == i:
			return s.named(f.fault), s.Source
		case !s.idle || f.has(i):
			if violation := s.verify(v); violation != nil {
				return s.named(violation), s.Source
			}
		}
	}
	return nil, FromBody
}

// verify checks a member of part. An object that was read has been checked
// then; one that is absent is checked as it is, empty.
func (m *Member) verify(part reflect.Value) *Violation {
	value := At(part, m.Index)
	if m.rules != "" && (m.sure == nil || !m.sure(value)) {
		if violation := m.judge(value, At(part, m.Index[:len(m.Index)-1])); violation != nil {
			return violation
		}
	}
	if m.nested != nil && value.Kind() == reflect.Struct && value.IsZero() {
		violation, _ := m.nested.Check(value, Found{})
		return violation
	}
	return nil
}

// named completes a violation with the name and the code of its member.
func (m *Member) named(v *Violation) *Violation {
	switch {
	case v.Field == "":
		v.Field = m.Name
	case !v.Indexed:
		v.Field = m.Name + "." + v.Field
	default:
		v.List = m.Name
	}
	if v.Code == "" {
		code, own := m.codes[v.tag]
		if !own {
			code = m.codes[""]
		}
		v.Code = code
	}
	v.tag = ""
	return v
}

// pointerTo is a pointer to v, also when v is embedded under a private name.
func pointerTo(v reflect.Value) any {
	return reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Interface()
}
