package binding

import (
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"
)

// maxPlainPairs bounds the search for a name that comes twice.
const maxPlainPairs = 32

// plainPairs reads free-form JSON if it is an object of plain texts, as metadata nearly always is.
// Otherwise it takes nothing.
func (p *Pass) plainPairs(v reflect.Value) bool {
	at, canonical := p.at, p.Canonical
	compact, ok := p.readPairs()
	if !ok {
		p.at, p.Canonical = at, canonical
		return false
	}
	v.SetBytes(compact)
	return true
}

// readPairs returns an object of plain texts without its blanks.
func (p *Pass) readPairs() (compact []byte, ok bool) {
	if !p.take('{') {
		return nil, false
	}
	var room [256]byte
	object := append(room[:0], '{')
	members := make([]span, 0, usualMembers)
	for more := true; more; more = p.take(',') {
		start := len(p.Canonical)
		name, value, isPlain := p.pair()
		isKnown := slices.ContainsFunc(members, func(m span) bool { return m.name == name })
		if !isPlain || isKnown || len(members) == maxPlainPairs {
			return nil, false
		}
		members = append(members, span{name, start, len(p.Canonical)})
		for _, part := range [...]string{`"`, name, `":"`, value, `",`} {
			object = append(object, part...)
		}
	}
	if p.Canonical != nil {
		p.Canonical = sortMembers(p.Canonical, members)
	}
	object[len(object)-1] = '}'
	return slices.Clone(object), p.take('}')
}

// pair reads a member whose name is ASCII, so that the order of its bytes is that of RFC 8785.
func (p *Pass) pair() (name, value string, isPlain bool) {
	p.skipBlanks()
	name, isPlain = p.text()
	if !isPlain || utf8.RuneCountInString(name) != len(name) || !p.take(':') {
		return "", "", false
	}
	p.skipBlanks()
	value, isPlain = p.text()
	return name, value, isPlain
}

// PlainPairs splits free-form JSON that a request has brought, if it is an object of texts without
// escapes. That needs no parser, because such JSON is valid and has no blanks.
func PlainPairs(raw JSON) (pairs map[string]string, ok bool) {
	rest := string(raw)
	if !strings.HasPrefix(rest, `{"`) || strings.Contains(rest, `\`) {
		return nil, false
	}
	pairs = map[string]string{}
	for rest != "}" {
		var name, value string
		name, rest, _ = strings.Cut(rest[len(`{"`):], `"`)
		rest, ok = strings.CutPrefix(rest, `:"`)
		if !ok {
			return nil, false
		}
		value, rest, _ = strings.Cut(rest, `"`)
		if rest != "}" && !strings.HasPrefix(rest, `,"`) {
			return nil, false
		}
		pairs[name] = value
	}
	return pairs, true
}
