package console

import (
	"maps"
	"net/url"
	"strings"

	"coffer/fsm/ledger"
	"coffer/http/api"
)

// fill keeps what was typed, and returns the request with it.
func (a *act) fill(form url.Values) (r Request, err error) {
	r = a.Request
	r.Body = map[string]any{}
	maps.Copy(r.Body, a.Request.Body)
	for i := range a.Fields {
		f := &a.Fields[i]
		if f.Value = form.Get(f.Name); f.Value == "" && (f.Optional || f.Currency == "") {
			continue // not an amount: without one, the API may take all
		}
		value, ok := f.member()
		if setMember(r.Body, f.Name, value); !ok {
			err = api.Invalid(f.Name, "must be an amount such as 1250.50")
		}
	}
	return r, err
}

// member is the value as the API takes it. Only an amount can be wrong.
func (f *Field) member() (value any, ok bool) {
	switch {
	case f.Currency != "":
		return ledger.ParseDecimal(strings.TrimSpace(f.Value), ledger.Decimals(f.Currency))
	case f.Flag:
		return f.Value == "true", true
	case f.List:
		return strings.Fields(strings.ReplaceAll(f.Value, ",", " ")), true
	}
	return strings.ReplaceAll(f.Value, "\r\n", "\n") + f.Suffix, true
}

// setMember takes "a.b" for the member b of the object a.
func setMember(body map[string]any, name string, value any) {
	outer, inner, nested := strings.Cut(name, ".")
	if nested {
		object := map[string]any{}
		before, _ := body[outer].(map[string]any)
		maps.Copy(object, before)
		object[inner], value = value, object
	}
	body[outer] = value
}
