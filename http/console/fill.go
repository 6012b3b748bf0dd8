package console

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"

	"coffer/fsm/money"
	"coffer/http/api"
)

// fill keeps what was typed, and returns the request with it.
func (a *act) fill(form url.Values) (r Request, err error) {
	r = a.Request
	r.Body = map[string]any{}
	maps.Copy(r.Body, a.Request.Body)
	for i := range a.Fields {
		f := &a.Fields[i]
		for j := range f.Ticks {
			f.Ticks[j].On = slices.Contains(form[f.Name], f.Ticks[j].Value)
		}
		if f.Value = form.Get(f.Name); f.Value == "" && (f.Optional || !f.IsAmount()) {
			continue // not an amount: without one, the API may take all
		}
		value, wrong := f.member(form)
		if setMember(r.Body, f.Name, value); wrong != nil {
			err = api.Invalid(f.Name, wrong.Error())
		}
	}
	return r, err
}

// IsAmount tells that money is typed into the field.
func (f Field) IsAmount() bool { return f.Currency != "" || f.CurrencyIn != "" }

// member is the value as the API takes it. Only an amount can be wrong.
func (f *Field) member(form url.Values) (value any, err error) {
	switch {
	case f.IsAmount():
		currency := cmp.Or(f.Currency, form.Get(f.CurrencyIn))
		units, err := money.ReadAmount(f.Value, currency)
		if f.Decimal {
			return money.Format(units, currency), err
		}
		return units, err
	case f.Ticks != nil:
		return form[f.Name], nil
	case f.Flag:
		return f.Value == "true", nil
	case f.List:
		return strings.Fields(strings.ReplaceAll(f.Value, ",", " ")), nil
	}
	return strings.ReplaceAll(f.Value, "\r\n", "\n") + f.Suffix, nil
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
