package match

import (
	"testing"

	"coffer/http/service/screening/list"
)

func TestAPersonIsFoundBeforeAPlace(t *testing.T) {
	for _, kind := range []list.Type{list.Person, list.Any} {
		x := New(Source{"own", append(invented(), entry("edda", kind, "Edda Quillmark"))})
		for _, name := range []string{
			"Edda Quillmark, Ghent, Belgium", "Quillmark, Edda, Ghent, Belgium", "Mrs Edda Quilmark, Gent, België", "E. Quillmark, Ghent, BE",
			"Edda Quillmark (Ghent, Belgium)", "Edda Quillmark - Ghent - BEL", "EDDA QUILLMARK\nGHENT\nBELGIUM", "EDDA QUILLMARK    GHENT BE",
			"EDDA QUILLMARK GHENT BELGIUM", "EDDA QUILLMARK GHENT BE", "EDDA QUILLMARK SANTA ROSA UNITED STATES", "EDDA QUILLMARK ANTWERP",
			"EDDA QUILLMARK BE-9000 GENT", "EDDA QUILLMARK/GHENT/BE", "1/EDDA QUILLMARK 3/BE/GHENT", "Edda Quillmark, Ghent",
			"Edda Quillmark, Belgium", "Edda Quillmark, Ghent, East Flanders, Belgium", "Bob Example & Edda Quillmark, Ghent, Belgium",
		} {
			hits := x.Match(Query{Name: name, Type: list.Any}, threshold, nil)
			if len(hits) != 1 || hits[0].Entry.ID != "edda" {
				t.Errorf("%q, listed as %s, has the hits %v", name, kind, hits)
			}
		}
	}
}

func TestAPlaceMakesNoHitOfSomebodyElse(t *testing.T) {
	for _, name := range []string{
		"Gustav Vorlane, Ghent, Belgium", "Vorlane, Ghent, Belgium", "Temur Example, Ghent, Belgium", "Marabel Star, Ghent, Belgium",
		"Temur Vorlane Memorial Hospital Trust", "1/ILSE MARGUERITE SMITH 3/BE/GHENT",
	} {
		expect(t, index(), Query{Name: name, Type: list.Any}, "")
	}
	expect(t, index(), Query{Name: "Temur Vorlane, Ghent, Belgium", Birth: born("1995")}, "")
}

func TestATownIsTakenOnlyFromAnAddressThatSetsItApart(t *testing.T) {
	for address, want := range map[string]string{
		"1 High Street, Leeds":                    "Leeds",
		"1 High Street, Leeds, LS1 4AP, England":  "Leeds",
		"Hauptstrasse 1, 60311 Frankfurt am Main": "Frankfurt am Main",
		"Flat 2, High Street":                     "",
		"050000 Almaty, Abay 1":                   "",
		"1 High Street Leeds, UK":                 "",
		"1 High Street, Leeds, Yorkshire":         "",
		"Ring 1, 80331 München, Bayern":           "",
		"12 Main St Austin, TX 78701":             "",
		"":                                        "",
	} {
		got := TownOf(address)
		if got != want {
			t.Errorf("%q lies in %q, want %q", address, got, want)
		}
	}
}
