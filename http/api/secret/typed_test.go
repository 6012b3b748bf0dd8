package secret

import "testing"

func TestCodesAreReadAsPeopleTypeThem(t *testing.T) {
	for typed, want := range map[string]string{
		"123456": "123456", "123 456": "123456", " 12 34 56\n": "123456", "123\u00a0456": "123456", "123\u202f456": "123456",
		"123-456": "123456", "123\u2011456": "123456", "123 – 456": "123456", "123\u2212456": "123456", "\u200e123\u200b456": "123456",
		"１２３４５６": "123456", "٠١٢٧٨٩": "012789", "۰۱۲۷۸۹": "012789", "abcde-fg234": "ABCDEFG234", "123.456": "123.456", " - ": "",
	} {
		if got := TypedCode(typed); got != want {
			t.Errorf("%q is read as %q, want %q", typed, got, want)
		}
	}
}
