package console

import (
	"bytes"
	"regexp"
	"unicode"
	"unicode/utf8"
)

// rightToLeft has the blocks of Unicode whose letters and digits run from right to left.
const rightToLeft = `\x{590}-\x{8FF}\x{FB1D}-\x{FDFF}\x{FE70}-\x{FEFC}\x{10800}-\x{10FFF}\x{1E800}-\x{1EFFF}`

// rightToLeftRun goes from one such character to the last one before a letter of another script.
var rightToLeftRun = regexp.MustCompile(`[` + rightToLeft + `](?:\PL*[` + rightToLeft + `])*\pM*`)

// withoutMarkup matches the start of an element in which a bdi would be shown or sent as text, or not be drawn.
var withoutMarkup = regexp.MustCompile(`^<(title|textarea|option|svg)[\s>]`)

// keepDirection makes a page in which no user's text moves what stands around it. A browser would
// draw an amount that follows a Hebrew or Arabic name in front of that name, so each such run of
// text gets a bdi element. Attributes and the values of fields stay as they are.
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

// mayHaveDirection spares most pages a copy. It decodes only what is not ASCII.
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

// mayRunRightToLeft is a quick test that holds for all of rightToLeft, but for no usual punctuation.
func mayRunRightToLeft(r rune) bool { return r >= 0x590 && r <= 0x8ff || r >= 0xfb1d }

// markupLength is that of the tag with which a page goes on, or of its whole element if that is withoutMarkup.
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

// undirected marks a character with which a name would turn round the digits behind it.
func undirected(r rune) rune {
	if r > unicode.MaxLatin1 && unicode.Is(unicode.Bidi_Control, r) {
		return unicode.ReplacementChar
	}
	return r
}
