package books

import (
	"encoding/json/v2"
	"testing"
	"unicode/utf8"
)

// Releases have stored hashes of what the library writes, and a repeated reference must give the same.
func FuzzEncodedTextsAreWhatTheLibraryWrites(f *testing.F) {
	f.Add("", "", "", "", uint8(0))
	f.Add("Rent", "", "", "", uint8(0))
	f.Add("", "order", "channel", "7", uint8(2))
	f.Add("<a href=\"x\">\u2028\n\x7f\\", "\uffff", "😀", "é\t", uint8(2))
	f.Fuzz(func(t *testing.T, description, first, second, value string, pairs uint8) {
		texts := Texts{Description: description, Metadata: map[string]string{}}
		for _, name := range []string{first, second}[:pairs%3] {
			texts.Metadata[name] = value
		}
		for _, text := range []string{description, first, second, value} {
			if !utf8.ValidString(text) {
				return // No request brings such a text.
			}
		}
		want, err := json.Marshal([]any{"id", texts, 7}, json.Deterministic(true))
		if err != nil {
			t.Fatal(err)
		}
		got, err := encodeFacts([]any{"id", texts.Encode(), 7})
		if err != nil || string(got) != string(want) {
			t.Errorf("got %s, %v; want %s", got, err, want)
		}
	})
}
