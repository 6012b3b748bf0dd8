package visible

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	nonJoiner = '\u200c'
	joiner    = '\u200d'
	keycap    = "\u20e3"

	// maxMarks is how many accents one letter may carry. A higher pile reaches into the next line.
	maxMarks = 5
)

// joiningScripts are those whose spelling needs the joiner or the non-joiner.
var joiningScripts = []*unicode.RangeTable{
	unicode.Arabic, unicode.Syriac, unicode.Nko, unicode.Mongolian, unicode.Devanagari, unicode.Bengali, unicode.Gurmukhi, unicode.Gujarati,
	unicode.Oriya, unicode.Tamil, unicode.Telugu, unicode.Kannada, unicode.Malayalam, unicode.Sinhala, unicode.Myanmar, unicode.Khmer,
}

// taggedFlags are the only emoji that are spelled with tag characters: England, Scotland and Wales.
var taggedFlags = []string{
	"🏴\U000e0067\U000e0062\U000e0065\U000e006e\U000e0067\U000e007f",
	"🏴\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f",
	"🏴\U000e0067\U000e0062\U000e0077\U000e006c\U000e0073\U000e007f",
}

// Text returns a value as part of one line that steers no terminal and hides nothing. Control characters,
// line separators, direction controls, other invisible characters and invalid UTF-8 become escapes such
// as \n, \x1b and \u202e. Joiners and variation selectors stay where a script or an emoji needs them.
//
// A backslash stays as it is. So a second call changes nothing, and the result cannot be decoded.
func Text(text string) string {
	if isPlain(text) {
		return text
	}
	var shown strings.Builder
	var current cluster
	for text != "" {
		r, size := utf8.DecodeRuneInString(text)
		flag := leadingFlag(text)
		switch {
		case flag != "":
			size = len(flag)
			shown.WriteString(flag)
			current = cluster{}
		case r == utf8.RuneError && size == 1:
			fmt.Fprintf(&shown, `\x%02x`, text[0])
			current = cluster{}
		case current.allows(r, text[size:]):
			shown.WriteRune(r)
			current.add(r)
		default:
			shown.WriteString(escape(r))
			current = cluster{}
		}
		text = text[size:]
	}
	return shown.String()
}

// cluster is the latest character that was shown, with what has been attached to it.
type cluster struct {
	base, last rune // 0 at the beginning of a value, and after an escape
	marks      int
}

// allows reports whether r may be shown as it is, between the cluster and the rest of the value.
func (c *cluster) allows(r rune, rest string) bool {
	switch {
	case r == joiner || r == nonJoiner:
		next, _ := utf8.DecodeRuneInString(rest)
		joinsEmoji := r == joiner && isEmoji(c.base) && isEmoji(next)
		isRepeated := c.last == joiner || c.last == nonJoiner
		return !isRepeated && (joinsEmoji || unicode.In(c.base, joiningScripts...))
	case isHidden(r):
		return false
	case unicode.Is(unicode.Variation_Selector, r):
		hasVariants := c.base >= utf8.RuneSelf || c.base != 0 && strings.HasPrefix(rest, keycap)
		return hasVariants && c.last == c.base
	case isMark(r):
		return c.base != 0 && c.marks < maxMarks
	}
	return true
}

func (c *cluster) add(r rune) {
	switch {
	case isMark(r):
		c.marks++
	case r != joiner && r != nonJoiner:
		*c = cluster{base: r}
	}
	c.last = r
}

func isPlain(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' })
}

// isHidden reports whether a character has no shape of its own that a reader could rely on.
func isHidden(r rune) bool {
	return !unicode.IsGraphic(r) && !isPictograph(r) || unicode.Is(unicode.Other_Default_Ignorable_Code_Point, r)
}

// isMark reports whether a character is drawn onto the one before it.
func isMark(r rune) bool { return unicode.In(r, unicode.Mn, unicode.Me) }

// isPictograph covers whole blocks, so that emoji which are newer than Go's tables stay readable.
func isPictograph(r rune) bool { return r >= 0x1f300 && r <= 0x1faff }

// isEmoji adds the arrows and symbols that emoji are joined with.
func isEmoji(r rune) bool { return isPictograph(r) || r >= 0x2190 && r <= 0x2bff }

func leadingFlag(text string) string {
	for _, flag := range taggedFlags {
		if strings.HasPrefix(text, flag) {
			return flag
		}
	}
	return ""
}

func escape(r rune) string {
	switch {
	case r == '\n':
		return `\n`
	case r == '\r':
		return `\r`
	case r == '\t':
		return `\t`
	case r < utf8.RuneSelf:
		return fmt.Sprintf(`\x%02x`, r)
	case r <= 0xffff:
		return fmt.Sprintf(`\u%04x`, r)
	}
	return fmt.Sprintf(`\U%08x`, r)
}
