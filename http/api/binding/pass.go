package binding

import (
	"reflect"
	"strings"
)

// Pass decodes a body, checks its objects and rows, and writes its canonical form, all in one pass. It takes only
// bodies in which Reading would find no fault and no unknown member, and gives the same result. It gives up on
// all others, so that every refusal has its words from Reading.
type Pass struct {
	Body   []byte // that CheckShape has accepted
	Text   string // the same bytes, whose memory strings share
	Strict bool   // as in Reading
	Nulls  Nulls

	// Canonical gets what CanonicalJSON would append to it, unless it is nil.
	Canonical []byte
	// KeyedRows gets the canonical form of each row that has a key of its own, without that key, in the order
	// of the body. See rowKeyTag. It stays nil if Canonical is.
	KeyedRows [][]byte

	at    int    // in Body
	depth int    // of objects
	rows  []byte // the memory of KeyedRows
}

// Read fills the zero value of a request. If it gives up, it leaves the value zero, and Canonical and KeyedRows are of no use.
func (p *Pass) Read(plan *Plan, into reflect.Value) (f Found, ok bool) {
	ok = p.object(plan, into, &f)
	p.skipBlanks()
	if ok && p.at == len(p.Body) {
		return f, true
	}
	into.SetZero()
	return Found{}, false
}

func (p *Pass) object(plan *Plan, v reflect.Value, f *Found) bool {
	if !p.take('{') {
		return false
	}
	if p.take('}') {
		return true
	}
	p.depth++
	members := make([]span, 0, usualMembers)
	var nulls []int
	for more := true; more; more = p.take(',') {
		start := len(p.Canonical)
		i, known := p.name(plan)
		if !known || f.has(i) {
			return false
		}
		m := &plan.Steps[i].Member
		if m.onNull != nil && p.isAtNull() {
			nulls = append(nulls, i)
		}
		if !p.member(m, At(v, m.Index)) {
			return false
		}
		f.Note(i, nil)
		members = append(members, span{m.Name, start, len(p.Canonical)})
	}
	if nulls != nil {
		p.Nulls.judge(plan, nulls, f)
	}
	p.depth--
	if p.Canonical != nil && plan.rowKey != "" && p.depth > 0 {
		p.keepRow(plan, members)
	}
	if p.Canonical != nil {
		p.Canonical = sortMembers(p.Canonical, members)
	}
	return f.fault == nil && p.take('}')
}

func (p *Pass) isAtNull() bool {
	p.skipBlanks()
	return strings.HasPrefix(p.Text[p.at:], "null")
}

// name reads up to the value of a member, and returns its step.
func (p *Pass) name(plan *Plan) (step int, known bool) {
	p.skipBlanks()
	name, isPlain := p.text()
	step, known = plan.byName[name]
	return step, isPlain && known && p.take(':')
}

func (p *Pass) member(m *Member, v reflect.Value) (ok bool) {
	p.skipBlanks()
	switch {
	case !m.nulls && p.takeWord("null"):
		return true
	case m.limit > 0:
		ok = p.list(m, v)
	default:
		ok = p.value(m, v)
	}
	if ok && m.modify != nil {
		m.apply(v)
	}
	return ok
}

func (p *Pass) list(m *Member, v reflect.Value) bool {
	if !p.take('[') {
		return false
	}
	if p.take(']') {
		v.Set(reflect.MakeSlice(v.Type(), 0, 0))
		return true
	}
	start := p.at
	for i := range m.limit {
		if i == 1 && p.depth == 1 { // The thousands of rows of a batch are about as long as the first.
			v.Grow(min(m.limit, (len(p.Body)-start)/(p.at-start)*9/8))
		}
		v.Grow(1)
		v.SetLen(i + 1)
		p.skipBlanks()
		if p.takeWord("null") || !p.value(m, v.Index(i)) {
			return false
		}
		if !p.take(',') {
			return p.take(']')
		}
	}
	return false
}

func (p *Pass) value(m *Member, v reflect.Value) bool {
	if m.nested == nil {
		return p.plainValue(m.scalar, v) || p.libraryValue(v)
	}
	if v.Kind() == reflect.Pointer {
		v.Set(reflect.New(v.Type().Elem()))
		v = v.Elem()
	}
	var f Found
	if !p.object(m.nested, v, &f) {
		return false
	}
	violation, _ := m.nested.Check(v, f)
	return violation == nil
}

// take passes blanks, and then a character if it is the next one.
func (p *Pass) take(c byte) bool {
	p.skipBlanks()
	if p.at == len(p.Body) || p.Body[p.at] != c {
		return false
	}
	p.at++
	if p.Canonical != nil {
		p.Canonical = append(p.Canonical, c)
	}
	return true
}

func (p *Pass) takeWord(word string) bool {
	if p.at == len(p.Text) || p.Text[p.at] != word[0] || !strings.HasPrefix(p.Text[p.at:], word) {
		return false
	}
	p.advance(len(word))
	return true
}

// advance passes bytes that are canonical as they stand.
func (p *Pass) advance(length int) {
	if p.Canonical != nil {
		p.Canonical = append(p.Canonical, p.Body[p.at:][:length]...)
	}
	p.at += length
}

func (p *Pass) skipBlanks() {
	for p.at < len(p.Body) && p.Body[p.at] <= ' ' && isBlank(p.Body[p.at]) {
		p.at++
	}
}
