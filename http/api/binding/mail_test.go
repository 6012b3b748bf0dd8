package binding

import (
	"strings"
	"testing"
)

func TestOnePersonHasOneAddress(t *testing.T) {
	for text, want := range map[string]string{
		"a@b.c":                            "a@b.c",
		" Ann@Example.ORG\n":               "ann@example.org",
		"dana.o'neil+tag@example.org":      "dana.o'neil+tag@example.org",
		"j\u00f6rg@example.com":            "j\u00f6rg@example.com",
		"jo\u0308rg@example.com":           "j\u00f6rg@example.com", // letter and accent
		"J\u00d6RG@B\u00dcCHER.example":    "j\u00f6rg@xn--bcher-kva.example",
		"\uff21nn@example.org":             "ann@example.org",  // full width
		"\u212aate@example.org":            "kate@example.org", // the sign of kelvin
		"ann@example\u3002org":             "ann@example.org",  // an ideographic full stop
		"ann@xn--bcher-kva.example":        "ann@xn--bcher-kva.example",
		strings.Repeat("x", 249) + "@b.cd": strings.Repeat("x", 249) + "@b.cd",
	} {
		got, ok := CanonicalMail(text)
		if got != want || !ok {
			t.Errorf("%q is %q %v, want %q", text, got, ok, want)
		}
		if IsMail(text) != (text == want) || !IsMail(want) {
			t.Errorf("of %q and %q only the canonical one is an address", text, want)
		}
	}
}

func TestWhatIsNoAddress(t *testing.T) {
	for name, text := range map[string]string{
		"nothing": "", "no at": "a", "no dot": "a@b", "no name": "@b.c", "no domain": "a@", "an empty label": "a@.c",
		"a final dot": "a@b.", "a root": "a@b.c.", "two ats": "a@b@c.d", "a full-width at": "a\uff20b@c.d",
		"a space": "a b@c.d", "a space in the domain": "a@b .c", "a control": "a\x00@b.c", "a tab": "a\t@b.c",
		"a long s": "bo\u017fs@bank.example", "a ligature": "\ufb01ona@bank.example",
		"a zero-width space": "a\u200bb@b.c", "a joiner": "a\u200db@b.c", "a soft hyphen in the domain": "a@b\u00adb.c",
		"a variation selector": "a\ufe0f@b.c", "a turned direction": "a\u202eb@b.c", "a byte order mark": "a\ufeff@b.c",
		"an emoji": "\U0001F600@b.c", "bad punycode": "a@xn--\u00fc.c", "an underscore in the domain": "a@b_b.c",
		"too long": strings.Repeat("x", 250) + "@b.cd", "no text": "a\xff@b.c", "a list": "a,b@c.d",
	} {
		if got, ok := CanonicalMail(text); ok {
			t.Errorf("%s: %q is taken as %q", name, text, got)
		}
	}
}

// A canonical address is its own canonical form: else a user could register and
// never sign in again.
func FuzzCanonicalMail(f *testing.F) {
	for _, seed := range []string{"a@b.c", "J\u00d6RG@B\u00dcCHER.example", "\u0391\u03a3@b.c", "\u0130x@b.c"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		canonical, ok := CanonicalMail(text)
		if !ok {
			return
		}
		if again, ok := CanonicalMail(canonical); !ok || again != canonical {
			t.Fatalf("%q is %q, which is %q %v", text, canonical, again, ok)
		}
		if strings.Count(canonical, "@") != 1 || len(canonical) > maxMail || strings.ContainsAny(canonical, " \t\r\n\x00,:") {
			t.Fatalf("%q is an address", canonical)
		}
	})
}
