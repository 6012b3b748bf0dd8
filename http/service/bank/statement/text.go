package statement

import (
	"iter"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

func unprintable(r rune) bool { return !unicode.IsPrint(r) }

// oneLine makes one space of all that separates words or cannot be printed.
func oneLine(text string) string {
	words := strings.FieldsFunc(strings.ToValidUTF8(text, "?"), func(r rune) bool { return r == ' ' || unprintable(r) })
	return strings.Join(words, " ")
}

// cut returns at most so many characters, in memory of their own: what is kept of a file must
// not hold on to the row that it came from.
func cut(text string, longest int) string {
	for at := range text {
		if longest--; longest < 0 {
			return strings.Clone(text[:at])
		}
	}
	return strings.Clone(text)
}

// field is a name, an account or a code as it is kept.
func field(text string) string { return cut(oneLine(text), MaxField) }

// freeText is the lines of a text as Detail.Text keeps them.
func freeText(lines ...string) string {
	kept := make([]string, 0, len(lines))
	for _, line := range lines {
		line = oneLine(line)
		if line != "" {
			kept = append(kept, line)
		}
	}
	return cut(strings.Join(kept, "\n"), MaxText)
}

// Compact is an account number as it is compared: without spaces, in upper case.
func Compact(number string) string {
	return strings.ToUpper(strings.Join(strings.Fields(number), ""))
}

// bankID is a bank's id as it may enter the log and an operator's terminal. It is empty where the
// bank has only filled the field.
func bankID(text string) string {
	text = strings.TrimSpace(text)
	if len(text) > MaxReference || !utf8.ValidString(text) || strings.ContainsFunc(text, unprintable) {
		return ""
	}
	if slices.Contains([]string{"NOTPROVIDED", "NONREF"}, Compact(text)) {
		return ""
	}
	return strings.Clone(text)
}

// FindPayout returns the first 32 hexadecimal digits that stand alone, in lower case. Banks
// carry no more of the id of a payout.
func FindPayout(text string) string {
	for digits := range Payouts(text) {
		return digits
	}
	return ""
}

// Payouts iterates over all that FindPayout would take for the id of a payout. A bank's own ids may look the same.
func Payouts(text string) iter.Seq[string] {
	const length = 32
	return func(yield func(string) bool) {
		for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !strings.ContainsRune("0123456789abcdefABCDEF", r) }) {
			if len(word) == length && !yield(strings.ToLower(word)) {
				return
			}
		}
	}
}
