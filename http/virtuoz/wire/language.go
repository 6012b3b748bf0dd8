package wire

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/product/virtuoz/platform"

	"coffer/http/api"
)

const (
	localeParameter = "vtoz_locale"
	maxLanguages    = 10
)

var localeSources = []api.Parameter{
	{In: "query", Name: localeParameter, Doc: "The language of texts and refusals. It wins over Accept-Language."},
	{Name: "Accept-Language", Doc: "The languages that the caller prefers for texts and refusals."},
}

// Locales lists the languages that a request asks for, the dearest first.
func Locales(r *http.Request) (locales []string) {
	if chosen := r.URL.Query().Get(localeParameter); chosen != "" {
		return []string{chosen}
	}
	weights := map[string]float64{}
	items := strings.SplitN(r.Header.Get("Accept-Language"), ",", maxLanguages+1)
	for _, item := range items[:min(len(items), maxLanguages)] {
		locale, quality, _ := strings.Cut(strings.ReplaceAll(item, " ", ""), ";q=")
		if weight, _ := strconv.ParseFloat(cmp.Or(quality, "1"), 64); weight > 0 {
			locales, weights[locale] = append(locales, locale), weight
		}
	}
	slices.SortStableFunc(locales, func(a, b string) int { return cmp.Compare(weights[b], weights[a]) })
	return locales
}

// Fill puts values where a text has their {names}.
func Fill[V any](text string, values map[string]V) string {
	var pairs []string
	for name, value := range values {
		pairs = append(pairs, "{"+name+"}", fmt.Sprint(value))
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// translate replaces the message of a fault if operators have worded it.
func (s refuser) translate(f *fault, r *http.Request) {
	v := s.Latest()
	defer v.Close()
	if text, ok := platform.Translate(v, "error."+f.Code, Locales(r)...); ok {
		f.Message = Fill(text.Words, f.Details)
	}
}
