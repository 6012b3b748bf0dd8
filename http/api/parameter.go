package api

import (
	"maps"
	"net/url"
	"reflect"
	"slices"
	"strings"

	"coffer/http/api/binding"
)

// readParameters reads what comes from path, query and headers.
func (b *binder) readParameters(c *Call, v reflect.Value, f *binding.Found) *Problem {
	var query url.Values
	if (b.query || b.closed) && c.request.URL.RawQuery != "" {
		var err error
		if query, err = url.ParseQuery(c.request.URL.RawQuery); err != nil {
			return badRequest("query", "must be percent-encoded", err)
		}
		if violation := b.unknown(query); violation != nil {
			return Violated(violation)
		}
	}
	for i := range b.plan.Steps {
		s := &b.plan.Steps[i]
		if s.Check || s.Source == binding.FromBody || s.Source == binding.FromForm {
			continue
		}
		text, times := text(&s.Member, c, b.path, query)
		switch {
		case times > 1:
			f.Note(i, binding.Wrong(reasonOnce))
		case times == 1 && c.isEmptyFilter(&s.Member, text):
			f.Note(i, &Violation{Reason: ReasonEmpty, Code: CodeValidation})
		case times == 1, s.Clamp != nil:
			f.Note(i, s.Parse(text, binding.At(v, s.Index)))
		}
	}
	return nil
}

// ReasonEmpty is the reason for a parameter of the query that has no value.
const ReasonEmpty = "must not be empty"

// mayBeEmpty are the parameters that choose a page or the form of a response, but no rows. Without a value they have
// their default, such as the first page.
var mayBeEmpty = []string{"after", "cursor", "edition", "format", "include", "limit", "order", "page", "perPage", "size"}

// isEmptyFilter reports whether a parameter must be refused because it has no value. It would count as absent, so a client
// with an unset variable would get what belongs to somebody else. The forms of the console and of other pages submit
// their empty fields, and a required parameter has its own refusal.
func (c *Call) isEmptyFilter(m *binding.Member, text string) bool {
	if m.Source != binding.FromQuery || strings.TrimSpace(text) != "" {
		return false
	}
	isOwn := c.relay != nil || c.area.LaxQuery || c.target.Spec.Hidden
	return !isOwn && !m.IsRequired() && !slices.Contains(mayBeEmpty, m.Name)
}

// unknown finds a parameter that a read does not take: a filter that is written wrong
// would show everything.
func (b *binder) unknown(query url.Values) *Violation {
	if !b.closed {
		return nil
	}
	names := b.unknownParameters(query)
	if names == nil {
		return nil
	}
	return &Violation{Field: names[0], Reason: reasonNoParameter, Fields: []Field{{Name: "allowed", Value: b.parameters()}}}
}

const reasonNoParameter = "is no parameter here"

// parameters lists what the route takes from the query.
func (b *binder) parameters() []string {
	return append(append([]string{}, b.common...), b.plan.Names(binding.FromQuery)...)
}

// unknownParameters lists the others, sorted. What begins with _ keeps caches away and means nothing, and so does t.
func (b *binder) unknownParameters(query url.Values) (names []string) {
	allowed := append(b.parameters(), b.accepts...)
	for _, name := range slices.Sorted(maps.Keys(query)) {
		if !slices.Contains(allowed, name) && !strings.HasPrefix(name, "_") && name != "t" && (b.prefixed == "" || !strings.HasPrefix(name, b.prefixed)) {
			names = append(names, name)
		}
	}
	return names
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
	for i := range b.plan.Steps {
		if s := &b.plan.Steps[i]; !s.Check && s.Source == binding.FromQuery && query[s.Name] != nil {
			own[s.Name] = query[s.Name]
		}
	}
	return own.Encode()
}

const reasonOnce = "must be given only once"

// text finds a parameter in the request and how often it is there.
func text(m *binding.Member, c *Call, path []string, query url.Values) (text string, times int) {
	var values []string
	switch m.Source {
	case binding.FromPath:
		return c.params[slices.Index(path, m.Name)], 1
	case binding.FromQuery:
		values = query[m.Name]
	case binding.FromHeader:
		values = c.request.Header[m.Name]
	}
	if len(values) == 0 {
		return "", 0
	}
	return values[0], len(values)
}
