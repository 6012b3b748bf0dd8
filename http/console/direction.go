package console

import (
	"bytes"
	"regexp"
	"unicode"
	"unicode/utf8"
)

// rightToLeft lists the Unicode blocks whose letters and digits run from right to left, for use in a character class.
const rightToLeft = `\x{590}-\x{8FF}\x{FB1D}-\x{FDFF}\x{FE70}-\x{FEFC}\x{10800}-\x{10FFF}\x{1E800}-\x{1EFFF}`

// rightToLeftRun matches a run of right-to-left text: from one such character to the last one before a letter of another
// script.
var rightToLeftRun = regexp.MustCompile(`[` + rightToLeft + `](?:\PL*[` + rightToLeft + `])*\pM*`)

// withoutMarkup matches the start tag of an element that cannot contain a bdi element. Inside these, a browser would show or
// submit the bdi tags as text, or would not draw their content.
var withoutMarkup = regexp.MustCompile(`^<(title|textarea|option|svg)[\s>]`)

// keepDirection rewrites an HTML page so that no text from a user can reorder the text around it. A browser would draw an
// amount that follows a Hebrew or Arabic name in front of that name, so each right-to-left run is wrapped in a bdi element. No
// such element is added to attributes or to the values of form fields. Direction control characters are replaced everywhere.
//
// The page must come from the templates, which escape every < and > that is not part of a tag.
func keepDirection(page []byte) []byte {
	if !mayHaveDirection(page) {
		return page
	}
	page = bytes.Map(undirected, page)
	kept := make([]byte, 0, len(page))
	for len(page) > 0 {
		textEnd := bytes.IndexByte(page, '<')
		if textEnd < 0 {
			textEnd = len(page)
		}
		text := page[:textEnd]
		if bytes.ContainsFunc(text, mayRunRightToLeft) {
			text = rightToLeftRun.ReplaceAll(text, []byte("<bdi>$0</bdi>"))
		}
		markupEnd := textEnd + markupLength(page[textEnd:])
		kept = append(kept, text...)
		kept = append(kept, page[textEnd:markupEnd]...)
		page = page[markupEnd:]
	}
	return kept
}

// mayHaveDirection reports whether a page may contain right-to-left text or a direction control character. Most pages do not,
// which saves keepDirection a copy. It decodes only the bytes that are not ASCII.
func mayHaveDirection(page []byte) bool {
	for i := 0; i < len(page); i++ {
		if page[i] < utf8.RuneSelf {
			continue
		}
		r, size := utf8.DecodeRune(page[i:])
		if mayRunRightToLeft(r) || undirected(r) != r {
			return true
		}
		i += size - 1
	}
	return false
}

// mayRunRightToLeft is a cheap filter. It is true for every character in rightToLeft and for some others, but not for common
// punctuation.
func mayRunRightToLeft(r rune) bool { return r >= 0x590 && r <= 0x8ff || r >= 0xfb1d }

// markupLength returns the length of the tag at the start of page. If the tag matches withoutMarkup, it returns the length of
// the whole element.
func markupLength(page []byte) int {
	end := ">"
	if element := withoutMarkup.FindSubmatch(page); element != nil {
		end = "</" + string(element[1]) + ">"
	}
	at := bytes.Index(page, []byte(end))
	if at < 0 {
		return len(page)
	}
	return at + len(end)
}

// undirected maps a direction control character to the replacement character, and any other rune to itself. A name could use
// such a character to reverse the digits that follow it.
func undirected(r rune) rune {
	if r > unicode.MaxLatin1 && unicode.Is(unicode.Bidi_Control, r) {
		return unicode.ReplacementChar
	}
	return r
}
