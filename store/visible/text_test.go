package visible

import (
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"
)

func TestWhatATerminalObeysOrHidesBecomesAnEscape(t *testing.T) {
	for text, want := range map[string]string{
		"a\x00\a\b\x1b[8m\x7f":                  `a\x00\x07\x08\x1b[8m\x7f`,
		"a\r\n\tb":                              `a\r\n\tb`,
		"\u0085\u009b2J":                        `\u0085\u009b2J`,
		"a\u2028b\u2029":                        `a\u2028b\u2029`,
		"\u202e\u2066\u200f\u061c":              `\u202e\u2066\u200f\u061c`,
		"a\u200b\u2060\ufeff\u00ad":             `a\u200b\u2060\ufeff\u00ad`,
		"A\u200dn\u200cn":                       `A\u200dn\u200cn`,
		"\u200cی\u200c\u200c":                   `\u200c` + "ی\u200c" + `\u200c`,
		"😀\u200da":                              `😀\u200da`,
		"\u3164\u115f\u034f":                    `\u3164\u115f\u034f`,
		"a\ufe0f❤\ufe0f\ufe0f":                  `a\ufe0f` + "❤\ufe0f" + `\ufe0f`,
		"🏴\U000e0041\U000e007f":                 `🏴\U000e0041\U000e007f`,
		"\ue000\uffff":                          `\ue000\uffff`,
		"M\xe4rz\x9b\xe2\x80":                   `M\xe4rz\x9b\xe2\x80`,
		"\u0336a":                               `\u0336a`,
		"a" + strings.Repeat("\u0301", 7) + "b": "a" + strings.Repeat("\u0301", maxMarks) + `\u0301\u0301b`,
	} {
		if got := Text(text); got != want {
			t.Errorf("%+q is shown as %+q, want %+q", text, got, want)
		}
	}
}

func TestOrdinaryTextStaysAsItIs(t *testing.T) {
	for _, text := range []string{
		"", `C:\new "x" 100%`, "Müller\u00a0& Söhne", "Nguye\u0302\u0303n", "Оплата", "家賃\u3000葛\U000e0100", "שָׁלוֹם", "น้ำ", "\ufffd",
		"می\u200cخواهم", "क्\u200dष", "ශ්\u200dරී", "അവന്\u200d",
		"👩🏽\u200d💻", "❤\ufe0f\u200d🔥", "🏃\u200d♀\ufe0f", "1\ufe0f\u20e3", "🇰🇿", "\U0001fae9", taggedFlags[1],
	} {
		if got := Text(text); got != text {
			t.Errorf("%+q is shown as %+q", text, got)
		}
	}
}

func TestNoControlCharacterPassesBetweenLatinLetters(t *testing.T) {
	for r := range unicode.MaxRune {
		if unicode.In(r, unicode.Cc, unicode.Cf, unicode.Zl, unicode.Zp) && !isPlain(Text("a"+string(r)+"b")) {
			t.Errorf("%U passes", r)
		}
	}
}

func FuzzText(f *testing.F) {
	f.Add("a\x1b\u0301\xff\u202eی\u200c👩\u200d💻\n\ufe0f")
	f.Fuzz(func(t *testing.T, text string) {
		shown := Text(text)
		steers := func(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control) }
		if !utf8.ValidString(shown) || strings.ContainsFunc(shown, steers) || Text(shown) != shown {
			t.Errorf("%+q is shown as %+q", text, shown)
		}
	})
}
