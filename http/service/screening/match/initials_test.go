package match

import (
	"fmt"
	"testing"

	"coffer/http/service/screening/list"
)

func people() *Index {
	temur := entry("temur", list.Person, "VORLANSKIKH, Temur Olegovich", "VORLANSKIKH, Temur")
	temur.Births = []list.Birth{born("1971-03-14")}
	all := []list.Entry{
		temur,
		entry("form", list.Person, "Sergei Antonovich Dunmarrov"),
		entry("yuriy", list.Person, "ZHELKOVSKIY, Yuriy Yevgenyevich"),
		entry("short", list.Person, "AL-ZARBA, Hamid Mansur"),
		entry("one", list.Person, "BRANDELOW, Ilse"),
		entry("johnson", list.Person, "JOHNSON, Harbel Quill"),
		entry("company", list.Company, "TEMUR OLEG QUILLMARK"),
	}
	for i := range 20 {
		all = append(all, entry(fmt.Sprint("many", i), list.Person, fmt.Sprintf("KORVEXOV, Pavel%d Ivanovich", i)))
	}
	return New(Source{"invented", all})
}

func TestARareSurnameHitsWithItsInitials(t *testing.T) {
	x := people()
	for kind, c := range map[string]struct{ name, want string }{
		"behind it":                   {"Vorlanskikh T.O.", "temur: initial"},
		"before it":                   {"MR T O VORLANSKIKH", "temur: initial"},
		"as one word":                 {"VORLANSKIKH TO", "temur: initial"},
		"only the first":              {"T. Vorlanskikh", "temur: initial"},
		"more than the list has":      {"Brandelow I.M.", "one: initial"},
		"that look like a legal form": {"Dunmarrov S.A.", "form: initial"},
		"in Cyrillic":                 {"Желковский Ю.Е.", "yuriy: spelling initial"},
		"of a sole trader":            {"ИП Ворланских Т.О.", "temur: initial"},
		"with a particle":             {"H.M. al-Zarba", "short: initial"},
		"with an address":             {"Vorlanskikh T.O. 12 Harbour Road", "temur: initial"},
		"in a joint account":          {"Ann Example & T.O. Vorlanskikh", "temur: initial joint"},
	} {
		t.Run(kind, func(t *testing.T) { expect(t, x, Query{Name: c.name}, c.want) })
	}
}

func TestInitialsThatDoNotHit(t *testing.T) {
	x := people()
	for kind, q := range map[string]Query{
		"wrong ones":                      {Name: "Vorlanskikh A.B."},
		"a wrong second one":              {Name: "Vorlanskikh T.B."},
		"in another order":                {Name: "Vorlanskikh O.T."},
		"only that of the middle name":    {Name: "O. Vorlanskikh"},
		"with a distant birth":            {Name: "Vorlanskikh T.O.", Birth: born("1995")},
		"with a typo in the surname":      {Name: "Vorlanspikh T.O."},
		"with a given name":               {Name: "Temur V.O."},
		"one with a short surname":        {Name: "H. Zarba"},
		"with a surname that many have":   {Name: "Korvexov P.I."},
		"with a surname that is not rare": {Name: "Johnson H.Q."},
		"with the last word of a company": {Name: "Quillmark T.O."},
		"that are a company's legal form": {Name: "Dunmarrov S.A.", Type: list.Company},
	} {
		t.Run(kind, func(t *testing.T) { expect(t, x, q, "") })
	}
}
