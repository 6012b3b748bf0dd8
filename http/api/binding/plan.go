package binding

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"
)

// Plan is a request type, compiled: its members in declaration order, those of
// embedded structs in the place of the embedding.
type Plan struct {
	Of     reflect.Type
	Steps  []step
	byName map[string]int // body members, by wire name
	rowKey string         // wire name of the member with rowKeyTag; empty for none
}

// step is one thing to look at in declaration order: a member or a Checker.
type step struct {
	Member
	Check bool // index leads to a Checker, the rest of the step is empty
}

// Member is one field of a request type.
type Member struct {
	Name   string
	Source source
	Index  []int                    // from the struct of the plan
	nested *Plan                    // of an object, or of the rows of a list
	limit  int                      // most items of a list, 0 for other types
	scalar scalar                   // of the value, or of the items of a list
	nulls  bool                     // null is a value, not an absent one
	onNull *nullRule                // nil unless null may be refused
	rules  string                   // for the validator library
	idle   bool                     // the rules hold for an absent value
	sure   func(reflect.Value) bool // tells at once that the rules hold; may be nil
	codes  map[string]string        // by tag of the rule; "" for all
	modify func(string) string      // before the rules run
	Clamp  *clamp                   // instead of rules
}

// source is the part of a request that a member comes from.
type source uint8

// The parts of a request from which a member can come.
const (
	FromBody source = iota
	FromPath
	FromQuery
	FromHeader
	FromForm
)

// sourceTags are the struct tags that name the sources.
var sourceTags = [...]string{
	FromBody: "json", FromPath: "path", FromQuery: "query", FromHeader: "header", FromForm: "form",
}

// plans are those of all inputs, by type. A plan never changes.
var plans sync.Map

// PlanOf compiles an input once for all its routes and documents.
func PlanOf(t reflect.Type) (*Plan, error) {
	if p, known := plans.Load(t); known {
		return p.(*Plan), nil
	}
	p, err := compiler{}.plan(t)
	if err == nil {
		plans.Store(t, p)
	}
	return p, err
}

// compiler makes plans and keeps those it has made.
type compiler map[reflect.Type]*Plan

// plan compiles a struct type. Anything it does not know is an error.
func (c compiler) plan(t reflect.Type) (*Plan, error) {
	if p, begun := c[t]; begun {
		if p == nil {
			return nil, fmt.Errorf("%s contains itself, so its depth has no limit", t)
		}
		return p, nil
	}
	c[t] = nil
	p := &Plan{Of: t, byName: map[string]int{}}
	if err := c.add(p, t, nil); err != nil {
		return nil, err
	}
	if err := p.checkNullRules(); err != nil {
		return nil, err
	}
	c[t] = p
	return p, nil
}

// add appends the fields of t, which lies at index inside the plan's type.
func (c compiler) add(p *Plan, t reflect.Type, index []int) error {
	for i := range t.NumField() {
		f := t.Field(i)
		at := append(index[:len(index):len(index)], i)
		if err := c.addField(p, t, f, at); err != nil {
			return fmt.Errorf("%s.%s: %w", t, f.Name, err)
		}
	}
	if reflect.PointerTo(t).Implements(reflect.TypeFor[Checker]()) {
		p.Steps = append(p.Steps, step{Member: Member{Index: index}, Check: true})
	}
	return nil
}

func (c compiler) addField(p *Plan, owner reflect.Type, f reflect.StructField, index []int) error {
	m := Member{Index: index}
	named, err := m.from(f)
	switch {
	case err != nil:
		return err
	case !named && f.Anonymous && f.Type.Kind() == reflect.Struct:
		return c.add(p, f.Type, index)
	case !f.IsExported(), !named && f.Tag.Get("json") == "-":
		return nil
	case !named:
		return errors.New("has none of the tags json, path, query, header, form")
	}
	if err := c.complete(&m, p, owner, f); err != nil {
		return err
	}
	if m.Source == FromBody {
		if _, twice := p.byName[m.Name]; twice {
			return fmt.Errorf("member %q is declared twice", m.Name)
		}
		p.byName[m.Name] = len(p.Steps)
	}
	if _, isKey := f.Tag.Lookup(rowKeyTag); isKey {
		p.rowKey = m.Name
	}
	p.Steps = append(p.Steps, step{Member: m})
	return nil
}

// from reads which part of a request names the member, and how.
func (m *Member) from(f reflect.StructField) (named bool, err error) {
	for candidate, key := range sourceTags {
		tag, ok := f.Tag.Lookup(key)
		name, options, _ := strings.Cut(tag, ",")
		if !ok || name == "-" {
			continue
		}
		if named {
			return false, errors.New("has two of the tags json, path, query, header, form")
		}
		isASCII := utf8.RuneCountInString(name) == len(name)
		if name == "" || !isASCII || strings.Contains(options, "string") {
			return false, fmt.Errorf("tag %s needs a plain name", key)
		}
		m.Source, m.Name, named = source(candidate), name, true
	}
	return named, nil
}

// complete fills in how a member is read and what must hold for it.
func (c compiler) complete(m *Member, p *Plan, owner reflect.Type, f reflect.StructField) error {
	m.rules = f.Tag.Get("validate")
	err := c.shape(m, f.Type)
	if err != nil {
		return err
	}
	if m.Source != FromBody && (m.nested != nil || m.limit > 0 || !isParameter(f.Type)) {
		return fmt.Errorf("a %s cannot come from the %s", f.Type, sourceTags[m.Source])
	}
	if m.codes, err = parseCodes(f.Tag.Get("code")); err != nil {
		return err
	}
	if m.modify, err = parseModifiers(f.Tag.Get("mod"), f.Type); err != nil {
		return err
	}
	if m.Clamp, err = parseClamp(f); err != nil {
		return err
	}
	m.onNull, err = parseNullRule(f.Tag.Get("null"))
	if err != nil {
		return err
	}
	return m.try(p, owner, f)
}

// parseCodes reads the tag `code`: one code for all rules, or rule=code pairs.
func parseCodes(tag string) (map[string]string, error) {
	if tag == "" {
		return nil, nil
	}
	codes := map[string]string{}
	for pair := range strings.SplitSeq(tag, ",") {
		name, code, split := strings.Cut(pair, "=")
		if !split {
			name, code = "", name
		}
		if _, twice := codes[name]; twice || code == "" {
			return nil, fmt.Errorf("tag code %q is not code or rule=code", tag)
		}
		codes[name] = code
	}
	return codes, nil
}

// Codes adds the codes that tags of the plan name.
func (p *Plan) Codes(known map[string]bool) {
	for i := range p.Steps {
		s := &p.Steps[i]
		for _, code := range s.codes {
			known[code] = true
		}
		if s.nested != nil {
			s.nested.Codes(known)
		}
	}
}

// Names lists the members that come from one part of a request, in the order of their declaration.
func (p *Plan) Names(from source) (names []string) {
	for i := range p.Steps {
		if s := &p.Steps[i]; !s.Check && s.Source == from {
			names = append(names, s.Name)
		}
	}
	return names
}

// IsRequired reports whether the rules of the member refuse an absent or empty value.
func (m *Member) IsRequired() bool { return slices.Contains(strings.Split(m.rules, ","), "required") }
