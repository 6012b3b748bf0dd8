package typeset

import (
	"io"
	"strings"
	"testing"

	"codeberg.org/go-pdf/fpdf"
	"github.com/google/go-cmp/cmp"
)

func TestRowsStandAsTheyAreRead(t *testing.T) {
	setter := New(fpdf.New("P", "mm", "A4", ""))
	for _, c := range []struct {
		name, text string
		want       []string // from left to right
	}{
		{"words wrap at spaces", "one two three four five six seven eight", []string{"one two three four five six", "seven eight"}},
		{"a long word is cut", strings.Repeat("0", 30), []string{strings.Repeat("0", 22), strings.Repeat("0", 8)}},
		{"accents are composed", "Vie\u0323\u0302t", []string{"Vi\u1EC7t"}},
		{"a character without a glyph is spelled out", "😀 \u0915 \xff", []string{"[U+1F600] [U+0915] \uFFFD"}},
		{"Arabic letters join", "محمد", []string{"\uFEAA\uFEE4\uFEA4\uFEE3"}},
		{"lam and alef are one sign that joins no next letter", "سلام", []string{"\u0645\uFEFC\uFEB3"}},
		{"lam and alef are one sign around a vowel", "ل\u064Eا", []string{"\u064E\uFEFB"}},
		{"a vowel sign does not part letters", "ب\u064Eب", []string{"\uFE90\u064E\uFE91"}},
		{"a non-joiner parts them", "ب\u200Cب", []string{"بب"}},
		{"Persian letters join", "پیک", []string{"\uFB8F\uFBFF\uFB58"}},
		{"numbers and brackets in Hebrew", "\u05D0\u05D1 12.50 (\u05D2)", []string{"(\u05D2) 12.50 \u05D1\u05D0"}},
		{"a number belongs to the Hebrew around it", "to \u05D0 12 \u05D1 now", []string{"to \u05D1 12 \u05D0 now"}},
		{"a number belongs to the Hebrew before it", "to \u05D0 5% now", []string{"to 5% \u05D0 now"}},
		{"brackets stay with their Latin word", "\u05D0 ab (cd)", []string{"ab (cd) \u05D0"}},
		{"nothing has no rows", "", nil},
	} {
		var got []string
		for _, row := range setter.Wrap(c.text, Style{Points: 8}, 40) {
			got = append(got, string(row.chars))
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", c.name, diff)
		}
	}
}

func TestAllCharactersFitIntoOneDocument(t *testing.T) {
	pdf := fpdf.New("P", "mm", "A4", "")
	pdf.AddPage()
	setter := New(pdf)
	var text strings.Builder
	for r := ' '; r < 0x10100; r++ {
		text.WriteRune(r)
	}
	for _, row := range setter.Wrap(text.String(), Style{Points: 8}, 100) {
		setter.Draw(10, 10, row)
	}
	if err := pdf.Output(io.Discard); err != nil {
		t.Error(err)
	}
}

func FuzzNoRowIsTooWide(f *testing.F) {
	f.Add("Rent إيجار ١٢٣ (לא) 家賃 😀 لل\u200Dا")
	setter := New(fpdf.New("P", "mm", "A4", ""))
	f.Fuzz(func(t *testing.T, text string) {
		for _, row := range setter.Wrap(text, Style{Points: 8}, 20) {
			if row.Width > 20.01 {
				t.Errorf("%q is %f wide", string(row.chars), row.Width)
			}
		}
	})
}
