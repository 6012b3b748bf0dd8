package match

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/http/service/screening/list"
)

// found returns the entries that a query hits, with the reasons.
func found(x *Index, q Query) string {
	var all []string
	for _, h := range x.Match(q, threshold, nil) {
		all = append(all, h.Entry.ID+": "+strings.Join(h.Why, " "))
	}
	return strings.Join(all, "; ")
}

func expect(t *testing.T, x *Index, q Query, want string) {
	t.Helper()
	if diff := cmp.Diff(want, found(x, q)); diff != "" {
		t.Errorf("%+v (-want +got):\n%s", q, diff)
	}
}

func companies() *Index {
	return New(Source{"invented", append(invented(),
		entry("quillback", list.Company, "Quillback Maritime Ltd", "weak: Petrel Lines"),
		entry("untyped", list.Any, "Nordvane Orlisk Bank"),
		entry("zenor", list.Company, "OOO ZENOR"),
		entry("coined", list.Company, "VELDORMASHZAVOD"),
		entry("nik", list.Company, "NIK LLC"),
		entry("plain", list.Company, "ONE TRADING INC"),
		entry("iran", list.Company, "BANK DORVESH IRAN"),
	)})
}

func TestACompanysWholeNameIsFoundBesideOtherWords(t *testing.T) {
	x := companies()
	for kind, c := range map[string]struct{ name, want string }{
		"a town and a country":         {"Quillback Maritime Ltd, Istanbul, Turkey", "quillback: extra_word"},
		"an unknown town":              {"QUILLBACK MARITIME OBERAU", "quillback: extra_word"},
		"a town in front":              {"Oberau Quillback Maritime", "quillback: extra_word"},
		"a country in brackets":        {"Quillback Maritime (Cyprus) Ltd", "quillback: extra_word"},
		"a branch":                     {"Nordvane Orlisk Bank Oberau Branch", "untyped: extra_word"},
		"a branch in front":            {"Oberau Branch of Zenor", "zenor: extra_word"},
		"a liquidation":                {"Zenor in liquidation", "zenor: extra_word"},
		"a typo too":                   {"Quillbock Maritime Ltd - Oberau", "quillback: spelling extra_word"},
		"joined words too":             {"QuillbackMaritime Ltd, Istanbul", "quillback: extra_word joined"},
		"one of its own words again":   {"Bank Dorvesh Iran, Tehran, Iran", "iran: extra_word"},
		"one word with its legal form": {"OOO Zenor Oberau", "zenor: extra_word"},
		"one made-up word":             {"Veldormashzavod Oberau", "coined: extra_word"},
		"ordinary words set apart":     {"One Trading, Oberau", "plain: extra_word"},
		"behind c/o":                   {"Ann Example c/o Quillback Maritime Ltd", "quillback: extra_word"},
		"behind c/o and a legal form":  {"Example S.A. C/O Zenor, Oberau, Germany", "zenor: extra_word"},
		"before care of":               {"Zenor care of Ann Example", "zenor: extra_word"},
	} {
		t.Run(kind, func(t *testing.T) { expect(t, x, Query{Name: c.name, Type: list.Any}, c.want) })
	}
}

func TestAPersonsAgentMayBeACompany(t *testing.T) {
	expect(t, companies(), Query{Name: "Ann Example c/o Zenor", Type: list.Person, Birth: born("1990")}, "zenor: extra_word")
}

func TestAPartOfAnotherNameIsNoCompany(t *testing.T) {
	x := companies()
	for kind, name := range map[string]string{
		"another rare word":                  "Harwick Maritime Ltd, Istanbul, Turkey",
		"half of the name":                   "Quillback, Istanbul, Turkey",
		"further words before a legal form":  "Quillback Maritime Museum Catering Ltd",
		"one word that begins another name":  "Zenor Bakery Ltd, Germany",
		"one word that may be a surname":     "Zenor, Annika",
		"one word that may be a town":        "Example Ltd, Zenor",
		"a legal form that is a syllable":    "Niksa Example",
		"ordinary words that end a name":     "Harwick One Trading Ltd",
		"a name in the midst of other words": "Harwick Quillback Maritime Museum",
		"a weak alias":                       "Petrel Lines, Istanbul",
	} {
		t.Run(kind, func(t *testing.T) { expect(t, x, Query{Name: name, Type: list.Any}, "") })
	}
}
