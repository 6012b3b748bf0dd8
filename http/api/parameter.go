package api

import (
	"maps"
	"net/url"
	"reflect"
	"slices"
	"strings"

	"github.com/go-json-experiment/json/jsontext"
)

// readParameters reads what comes from path, query and headers.
func (b *binder) readParameters(c *Call, v reflect.Value, f *found) *Problem {
	var query url.Values
	if (b.query || b.closed) && c.request.URL.RawQuery != "" {
		var err error
		if query, err = url.ParseQuery(c.request.URL.RawQuery); err != nil {
			return badRequest("query", "must be percent-encoded", err)
		}
		if violation := b.unknown(query); violation != nil {
			return violation.Problem()
		}
	}
	for i := range b.plan.steps {
		s := &b.plan.steps[i]
		if s.check || s.source == fromBody || s.source == fromForm {
			continue
		}
		text, times := s.text(c, b.path, query)
		switch {
		case times > 1:
			f.note(i, wrong(reasonOnce))
		case times == 1, s.clamp != nil:
			f.note(i, s.parse(text, at(v, s.index)))
		}
	}
	return nil
}

// unknown finds a parameter that a read does not take: a filter that is written wrong
// would show everything. What begins with _ keeps caches away and is no filter, and so does t.
func (b *binder) unknown(query url.Values) *Violation {
	if !b.closed {
		return nil
	}
	allowed := append([]string{}, b.common...)
	for i := range b.plan.steps {
		if s := &b.plan.steps[i]; !s.check && s.source == fromQuery {
			allowed = append(allowed, s.name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(query)) {
		if !slices.Contains(allowed, name) && !strings.HasPrefix(name, "_") && name != "t" {
			return &Violation{Field: name, Reason: "is no parameter here", Fields: []Field{{"allowed", allowed}}}
		}
	}
	return nil
}

// hasRows tells that an answer holds a list.
func hasRows(answer reflect.Type) bool {
	return answer.Kind() == reflect.Struct && slices.ContainsFunc(reflect.VisibleFields(answer), func(f reflect.StructField) bool {
		return f.Tag.Get("json") != "" && f.Type.Kind() == reflect.Slice && f.Type.Elem().Kind() != reflect.Uint8
	})
}

// taken are the parameters of a query that the input has members for, sorted.
func (b *binder) taken(query url.Values) string {
	own := url.Values{}
	for i := range b.plan.steps {
		if s := &b.plan.steps[i]; !s.check && s.source == fromQuery && query[s.name] != nil {
			own[s.name] = query[s.name]
		}
	}
	return own.Encode()
}

const reasonOnce = "must be there once"

// parse reads the text of a parameter into its member.
func (m *member) parse(text string, v reflect.Value) *Violation {
	if m.clamp != nil {
		v.SetInt(m.clamp.number(text))
		return nil
	}
	quoted, err := jsontext.AppendQuote(nil, text)
	if err != nil || strings.IndexByte(text, 0) >= 0 {
		return wrong("must be valid text")
	}
	if m.plain {
		v.SetString(text)
	} else if violation := decode(unquoted(text, quoted, inside(v.Type()).Kind()), v, false); violation != nil {
		return violation
	}
	if m.modify != nil {
		m.apply(v)
	}
	return nil
}

// unquoted is how a body would write a parameter for a type of some kind: a
// string, unless the text is a number or a truth.
func unquoted(text string, quoted jsontext.Value, kind reflect.Kind) jsontext.Value {
	switch {
	case kind == reflect.Bool && (text == "true" || text == "1"):
		return jsontext.Value("true")
	case kind == reflect.Bool && (text == "false" || text == "0"):
		return jsontext.Value("false")
	case isInteger(text) && kind >= reflect.Int && kind <= reflect.Int64:
		return jsontext.Value(text)
	}
	return quoted
}

// text finds a parameter in the request and how often it is there.
func (m *member) text(c *Call, path []string, query url.Values) (text string, times int) {
	var values []string
	switch m.source {
	case fromPath:
		return c.params[slices.Index(path, m.name)], 1
	case fromQuery:
		values = query[m.name]
	case fromHeader:
		values = c.request.Header[m.name]
	}
	if len(values) == 0 {
		return "", 0
	}
	return values[0], len(values)
}
