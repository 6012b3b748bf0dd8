package secret

import (
	"strings"
	"unicode"
)

// TypedCode reads a one-time code as people type or paste it. It drops spaces, dashes and invisible
// marks, and writes letters as capitals and the digits of any script as 0 to 9.
func TypedCode(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.In(r, unicode.White_Space, unicode.Dash, unicode.Cf):
			return -1
		case unicode.IsDigit(r):
			zero := r
			for unicode.IsDigit(zero - 1) { // Unicode keeps digits in runs from zero to nine
				zero--
			}
			return '0' + (r-zero)%10
		}
		return unicode.ToUpper(r)
	}, text)
}
