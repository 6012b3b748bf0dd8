package latin

import (
	"strings"
	"unicode"
)

// IsScriptOf reports whether all letters of a text are Latin, with or without accents.
func IsScriptOf(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return unicode.IsLetter(r) && !unicode.Is(unicode.Latin, r) })
}
