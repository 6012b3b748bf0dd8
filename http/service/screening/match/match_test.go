package match

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/http/service/screening/list"
	"coffer/node/tools/testenv"
)

// threshold is the default of COFFER_SCREENING_THRESHOLD.
const threshold = 85

func entry(id string, kind list.Type, names ...string) list.Entry {
	e := list.Entry{ID: id, Type: kind}
	for _, name := range names {
		text, weak := strings.CutPrefix(name, "weak: ")
		e.Names = append(e.Names, list.Name{Text: text, Weak: weak})
	}
	return e
}

func born(text string) list.Birth {
	birth, _ := list.ParseBirth(text)
	return birth
}

const wallet = "0x00112233445566778899aabbccddeeff00112233"

func invented() []list.Entry {
	vorlane := entry("vorlane", list.Person, "VORLANE, Temur", "DUNMARROW, Harbel", "weak: Grey Heron")
	vorlane.Births = []list.Birth{born("1971-03-14")}
	vorlane.Identifiers = []list.Identifier{{Kind: list.Document, Text: "P 4471902"}, {Kind: list.Address, Text: wallet}}
	bank := entry("quillmark", list.Company, "QUILLMARK OSTRAVEL BANK LIMITED")
	bank.Identifiers = []list.Identifier{{Kind: list.BIC, Text: "QUILZZ2X"}}
	ship := entry("ship", list.Vessel, "MARABEL STAR")
	ship.Identifiers = []list.Identifier{{Kind: list.Document, Text: "IMO 1234567"}}
	all := []list.Entry{
		vorlane, bank,
		entry("zhelkov", list.Person, "ZHELKOVSKIY, Yevgeniy Mikhaylovich"),
		entry("barqawi", list.Person, "AL-ZARBAQI, Abdul Hamid Mansur"),
		entry("brandelow", list.Person, "BRANDELOW, Ilse Marguerite"),
		entry("long", list.Company, "TRANSVELDORIAN PETROCHEMICAL ENGINEERING CONSORTIUM"),
		entry("korvex", list.Company, "KORVEX INTERNATIONAL TRADING"),
		entry("co", list.Person, "LE, Van Co"),
		ship,
	}
	for i := range 300 { // These make two words common.
		all = append(all, entry(fmt.Sprint("common", i), list.Company, fmt.Sprintf("FILLER%dX INTERNATIONAL TRADING", i)))
	}
	return all
}

var index = sync.OnceValue(func() *Index { return New(Source{"invented", invented()}) })

func TestEachKindOfSpellingHitsAndSaysWhy(t *testing.T) {
	for _, c := range []struct {
		kind       string
		query      Query
		entry, why string
	}{
		{"as listed", Query{Name: "VORLANE, Temur"}, "vorlane", "exact"},
		{"words in another order", Query{Name: "temur vorlane"}, "vorlane", "exact"},
		{"a company's words in another order", Query{Name: "Bank Quillmark Ostravel"}, "quillmark", "order"},
		{"accents", Query{Name: "Témür Vörlanè"}, "vorlane", "exact"},
		{"wide and invisible characters", Query{Name: "Ｔｅｍｕｒ Vor\u200blane"}, "vorlane", "exact"},
		{"Cyrillic letters that pass for Latin ones", Query{Name: "T\u0435mur V\u043erlane"}, "vorlane", "exact"},
		{"an alias", Query{Name: "Harbel Dunmarrow"}, "vorlane", "exact alias"},
		{"a title", Query{Name: "Mr. Dr. Temur Vorlane"}, "vorlane", "exact"},
		{"no legal form", Query{Name: "Quillmark Ostravel Bank"}, "quillmark", "exact"},
		{"another legal form", Query{Name: "Quillmark Ostravel Bank S.A.R.L."}, "quillmark", "exact"},
		{"a person's name of particles and a legal form", Query{Name: "Le Van Co"}, "co", "exact"},
		{"a wrong letter", Query{Name: "Temur Vorlame"}, "vorlane", "typo"},
		{"a missing letter", Query{Name: "Temur Volane"}, "vorlane", "typo"},
		{"swapped letters", Query{Name: "Temur Volrane"}, "vorlane", "typo"},
		{"an initial", Query{Name: "Ilse M. Brandelow"}, "brandelow", "initial"},
		{"no middle name", Query{Name: "Ilse Brandelow"}, "brandelow", "missing_word"},
		{"a further middle name", Query{Name: "Ilse Marguerite Anna Brandelow"}, "brandelow", "extra_word"},
		{"no common word", Query{Name: "Korvex Trading"}, "korvex", "missing_word"},
		{"joined words", Query{Name: "QuillmarkOstravel Bank"}, "quillmark", "joined"},
		{"a divided word", Query{Name: "Quill Mark Ostravel Bank"}, "quillmark", "joined"},
		{"a cut at 35 characters", Query{Name: "TRANSVELDORIAN PETROCHEMICAL ENGINE"}, "long", "cut"},
		{"an address behind the name", Query{Name: "Temur Vorlane 12 Harbour Road Sampletown"}, "vorlane", "address"},
		{"the lines of a SWIFT message", Query{Name: "1/TEMUR VORLANE 2/HARBOUR ROAD 12 3/ZZ/SAMPLETOWN"}, "vorlane", "address"},
		{"Cyrillic", Query{Name: "Евгений Михайлович Желковский"}, "zhelkov", "spelling"},
		{"a German transliteration", Query{Name: "Jewgeni Michailowitsch Schelkowski"}, "zhelkov", "spelling"},
		{"Abdul in one word", Query{Name: "Abdelhamid Mansur Zarbaqi"}, "barqawi", "exact"},
		{"Arabic by its consonants", Query{Name: "عبد الحميد منصور الزرباقي"}, "barqawi", "consonants"},
		{"the same birth", Query{Name: "Temur Vorlame", Birth: born("1971-03-14")}, "vorlane", "typo same_birth"},
		{"a near year of birth", Query{Name: "Temur Vorlane", Birth: born("1973")}, "vorlane", "exact other_birth"},
		{"a weak alias with the day of birth", Query{Name: "Grey Heron", Birth: born("1971-03-14")}, "vorlane", "exact weak_alias same_birth"},
		{"another type", Query{Name: "Temur Vorlane", Type: list.Company}, "vorlane", "exact other_type"},
		{"the first holder of a joint account", Query{Name: "Temur Vorlane & Annika Lindqvist"}, "vorlane", "exact joint"},
		{"the second holder, with the birth of the first", Query{Name: "Annika Lindqvist and Temur Vorlane", Birth: born("1995")}, "vorlane", "exact joint"},
		{"holders who share a surname", Query{Name: "Temur und Annika Marie Vorlane"}, "vorlane", "exact joint"},
		{"holders behind their surname", Query{Name: "Vorlane, Annika Marie / Temur"}, "vorlane", "exact joint"},
		{"a birth that stands for none", Query{Name: "Temur Vorlane", Birth: born("1900-01-01")}, "vorlane", "exact"},
		{"a birth in the future", Query{Name: "Temur Vorlane", Birth: born("2971-03-14")}, "vorlane", "exact"},
		{"a ship", Query{Name: "Marabel Star"}, "ship", "exact"},
		{"a name in a text", Query{Name: "Invoice 17 for Temur Vorlane, with thanks", IsText: true}, "vorlane", "in_text"},
		{"a name in a text that has one of its words twice", Query{Name: "Bank transfer, invoice 17, Quillmark Ostravel Bank", IsText: true}, "quillmark", "in_text"},
		{"a crypto address in a text", Query{Name: "send to " + strings.ToUpper(wallet) + ".", IsText: true}, "vorlane", "identifier"},
		{"the BIC of a branch", Query{Identifiers: []list.Identifier{{Kind: list.BIC, Text: "QUILZZ2X123"}}}, "quillmark", "identifier"},
		{"a document's number", Query{Name: "Ann Example", Identifiers: []list.Identifier{{Kind: list.Document, Text: "p-4471902"}}}, "vorlane", "identifier"},
	} {
		t.Run(c.kind, func(t *testing.T) {
			var got []string
			for _, h := range index().Match(c.query, threshold, nil) {
				got = append(got, h.Entry.ID+": "+strings.Join(h.Why, " "))
			}
			if diff := cmp.Diff([]string{c.entry + ": " + c.why}, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestWhatDoesNotHit(t *testing.T) {
	for kind, q := range map[string]Query{
		"nothing":                            {},
		"the words of two holders":           {Name: "Temur Lindqvist & Annika Vorlane"},
		"a surname alone":                    {Name: "Vorlane"},
		"another given name":                 {Name: "Gustav Vorlane"},
		"common words without the rare one":  {Name: "Sample International Trading"},
		"a legal form alone":                 {Name: "Limited"},
		"a weak alias alone":                 {Name: "Grey Heron"},
		"a weak alias with only the year":    {Name: "Grey Heron", Birth: born("1971")},
		"a distant year of birth":            {Name: "Temur Vorlane", Birth: born("1995-03-14")},
		"a person with the name of a ship":   {Name: "Marabel Star", Type: list.Person},
		"a crypto address with one change":   {Name: wallet[:41] + "4"},
		"another bank's BIC":                 {Identifiers: []list.Identifier{{Kind: list.BIC, Text: "QUILZZ3X"}}},
		"a document's number with a change":  {Identifiers: []list.Identifier{{Kind: list.Document, Text: "P4471903"}}},
		"a document's number within a text":  {Name: "order P4471902", IsText: true},
		"a name behind the limit of a query": {Name: strings.Repeat(" ", MaxText) + "Temur Vorlane", IsText: true},
	} {
		if hits := index().Match(q, threshold, nil); len(hits) > 0 {
			t.Errorf("%s: %+v", kind, hits[0])
		}
	}
}

func TestOnlyADistantBirthLowersTheScore(t *testing.T) {
	var scores []int
	for _, birth := range []string{"", "1971-03-14", "1972", "1973", "1976", "2001"} {
		scores = append(scores, index().Match(Query{Name: "Temur Vorlane", Birth: born(birth)}, 50, nil)[0].Score)
	}
	if want := []int{100, 100, 100, 95, 80, 80}; !slices.Equal(scores, want) {
		t.Errorf("got %v, want %v", scores, want)
	}
}

func TestHitsComeBestFirstAndCanBeNarrowed(t *testing.T) {
	x := New(Source{"b", []list.Entry{entry("1", list.Person, "Temur Vorlame"), entry("2", list.Person, "Other Name", "Temur Vorlane")}},
		Source{"a", []list.Entry{entry("3", list.Any, "Temur Vorlane")}})
	found := func(among func(list, id string) bool) (all []string) {
		for _, h := range x.Match(Query{Name: "Temur Vorlane"}, threshold, among) {
			all = append(all, h.List+h.Entry.ID+" "+h.Name)
		}
		return all
	}
	got := [][]string{found(nil), found(func(list, id string) bool { return list == "b" && id == "1" })}
	if diff := cmp.Diff([][]string{{"a3 Temur Vorlane", "b2 Temur Vorlane", "b1 Temur Vorlame"}, {"b1 Temur Vorlame"}}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// odd are pieces of names that are hard on a matcher.
var odd = []string{
	"a", "a ", "s.a.", ",", "1/", "1 ", "abdul", "ab ", "limited ", "international trading ", "korvextrading", "\xff\xfe", "\x00", "\u0301", "\u202e", "ﷺ", "㍿",
	"x c/o ", "dubai branch ", "t.o. ", "imo 123456 ", "(", "ال", "الءءء ", "عبدال", "ثجذضظقژ ", "ـ", "王", "김 ", "ъь ", "щ", "ก", "नाम ", "Ω", "😀", "٣ ",
}

func TestANameOfAnyLengthOrScriptIsAnsweredQuickly(t *testing.T) {
	for _, piece := range odd {
		for _, isText := range []bool{false, true} {
			began := time.Now()
			hits := index().Match(Query{Name: strings.Repeat(piece, 1<<20/len(piece)), IsText: isText}, threshold, nil)
			took := time.Since(began)
			isLate := testenv.Deadlines() && took > 5*time.Second
			if isLate || len(hits) > 0 {
				t.Errorf("%q has %d hits after %v", piece, len(hits), took)
			}
		}
	}
}

func TestRepeatedWordsAreLeftOutAndHideNoName(t *testing.T) {
	q := Query{Name: strings.Repeat("ﷺ ", 900) + "Temur Vorlane", IsText: true}
	words := len(index().readingsOf(&q)[0].words)
	if hits := index().Match(q, threshold, nil); words > 4*maxRepetitions+2 || len(hits) != 1 {
		t.Errorf("%d words and %d hits", words, len(hits))
	}
}

func FuzzMatch(f *testing.F) {
	for _, piece := range odd {
		f.Add("Temur "+piece+" Vorlane", piece+piece+" temur", false)
		f.Add(piece, strings.Repeat(piece, 40), true)
	}
	f.Fuzz(func(t *testing.T, listed, asked string, isText bool) {
		x := New(Source{"fuzz", []list.Entry{entry("person", list.Person, listed), entry("any", list.Any, listed), entry("company", list.Company, listed)}})
		q := Query{Name: asked, IsText: isText}
		for _, h := range slices.Concat(x.Match(q, 50, nil), index().Match(q, 50, nil)) {
			if h.Score < 50 || h.Score > 100 || len(h.Why) == 0 {
				t.Errorf("%+v", h)
			}
		}
		words := len(split(listed))
		if words == 0 || words > maxRepetitions || len(listed) > MaxName || strings.HasPrefix(listed, "weak: ") || strings.Contains(listed, "1/") {
			return
		}
		if hits := x.Match(Query{Name: listed}, threshold, nil); len(hits) != 3 {
			t.Errorf("%q hits %d of its three entries", listed, len(hits))
		}
	})
}

func TestSubsidiariesDoNotHideTheNameOfTheirParent(t *testing.T) {
	var subsidiaries []list.Entry
	for i := range 500 {
		subsidiaries = append(subsidiaries, entry(fmt.Sprint("branch", i), list.Company, fmt.Sprintf("ZORBANK BRANCH%dX", i)))
	}
	x := New(Source{"authority", []list.Entry{entry("parent", list.Company, "PJSC ZORBANK")}}, Source{"own", subsidiaries})
	for _, name := range []string{"Zorbank", "ПАО Зорбанк", "Zorbank Ltd"} {
		if hits := x.Match(Query{Name: name, Type: list.Any}, threshold, nil); len(hits) == 0 || hits[0].Entry.ID != "parent" {
			t.Errorf("%s has the hits %v", name, hits)
		}
	}
}
