package carddata

import (
	"strings"
	"testing"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

func TestNamesKeepTheirLettersOnACard(t *testing.T) {
	for name, want := range map[string]string{
		"Əli Məmmədov": "ALI MAMMADOV", "Łucja Groß": "LUCJA GROSS", "İpek Işık": "IPEK ISIK", "Ɛsi Ɔpɔku": "ESI OPOKU",
		"Nguyễn\u00a0Þór": "NGUYEN THOR", "Zoe\u0308": "ZOE", "Oʻtkir": "OTKIR", "Әлия Нұрғалиқызы": "ALIIA NURGALIKYZY",
		"Игорь Подъячев": "IGOR PODIACHEV", "Петър": "PETAR", "Γιώργος": "GIORGOS", "علي إبراهيم": "ALY IBRAHYM", "فاطمة": "FATMA",
		"אברהם": "ABRHM", "李明": "LI MING", "김민수": "GIMMINSU", "Ξένια": "KSENIA", "Aǂa": "AXA",
	} {
		if got := capitals(name); got != want {
			t.Errorf("%s is written %q, want %q", name, got, want)
		}
	}
}

func TestNoLetterVanishesFromACard(t *testing.T) {
	for letter := range rune(0x30000) {
		// NFKC turns a few presentation forms into marks, or into the signs that stand for no letter.
		sign := !strings.ContainsFunc(norm.NFKC.String(string(letter)), func(r rune) bool {
			return unicode.In(r, unicode.Ll, unicode.Lu, unicode.Lo) && !strings.ContainsRune("ьЬءᄋ", r)
		})
		if unicode.IsLetter(letter) && !sign && capitals(string(letter)) == "" {
			t.Errorf("%c (%U) vanishes", letter, letter)
		}
	}
}
