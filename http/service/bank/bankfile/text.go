package bankfile

import (
	"strings"
	"unicode"
)

func unprintable(r rune) bool { return !unicode.IsPrint(r) }

// oneLine makes one space of all that separates words or cannot be printed.
func oneLine(text string) string {
	words := strings.FieldsFunc(strings.ToValidUTF8(text, "?"), func(r rune) bool { return r == ' ' || unprintable(r) })
	return strings.Join(words, " ")
}

// clip is one line of at most so many characters.
func clip(text string, longest int) string {
	letters := []rune(oneLine(text))
	return string(letters[:min(len(letters), longest)])
}
