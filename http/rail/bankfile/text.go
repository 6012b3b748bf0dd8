package bankfile

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// isID tells that a bank's id is fit for the log and for an operator's terminal.
func isID(text string, longest int) bool {
	return strings.TrimSpace(text) != "" && len(text) <= longest && utf8.ValidString(text) && !strings.ContainsFunc(text, unprintable)
}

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

// compact is an account number as it is compared: without spaces, in upper case.
func compact(number string) string {
	return strings.ToUpper(strings.Join(strings.Fields(number), ""))
}
