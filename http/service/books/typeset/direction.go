package typeset

import (
	"slices"
	"strings"
	"unicode"

	"github.com/go-text/typesetting/bidi"
)

// levelsOf returns each character's level in Unicode's bidirectional algorithm, where odd levels run from
// right to left. The first letter decides the direction of the whole.
func levelsOf(chars []rune) (levels []int, rightToLeft bool) {
	levels = make([]int, len(chars))
	if !slices.ContainsFunc(chars, runsLeft) {
		return levels, false
	}
	first := slices.IndexFunc(chars, unicode.IsLetter)
	direction := bidi.LeftToRight
	if rightToLeft = first >= 0 && runsLeft(chars[first]); rightToLeft {
		direction = bidi.RightToLeft
	}
	runs := new(bidi.Paragraph).Segment(chars, direction)
	for i := range runs.NumRuns() {
		// The library returns levels 0 and 2 as one run. In left-to-right text only numbers have level 2:
		// those in Arabic digits, and one that follows a right-to-left word.
		run, number := runs.Run(i), 0
		if i > 0 {
			number = numberLength(chars[run.Start:run.End])
		}
		for at := run.Start; at < run.End; at++ {
			if !run.IsLeftToRight() {
				levels[at] = 1
			} else if rightToLeft || at < run.Start+number || chars[at] >= '\u0660' && chars[at] <= '\u066C' {
				levels[at] = 2
			}
		}
	}
	return levels, rightToLeft
}

func runsLeft(r rune) bool { return unicode.In(r, unicode.Arabic, unicode.Hebrew, unicode.Nko) }

// numberLength is the length of the number that a text begins with, such as "$1,250.50" or "5%".
func numberLength(chars []rune) (length int) {
	digits := false
	for i, r := range chars {
		switch {
		case unicode.IsDigit(r):
			length, digits = i+1, true
		case unicode.Is(unicode.Sc, r) || strings.ContainsRune("#%°\u066A", r):
			if digits {
				length = i + 1
			}
		case !strings.ContainsRune(".,:/+-\u066B\u066C", r):
			return length
		}
	}
	return length
}

var mirrored = map[rune]rune{'(': ')', ')': '(', '[': ']', ']': '[', '{': '}', '}': '{', '<': '>', '>': '<', '«': '»', '»': '«'}

// reorder returns the characters of a row as they stand from left to right.
func reorder(chars []rune, levels []int) []rune {
	shown := slices.Clone(chars)
	for i, r := range shown {
		if other, ok := mirrored[r]; ok && levels[i] == 1 {
			shown[i] = other
		}
	}
	for level := 2; level > 0; level-- {
		for start, end := 0, 0; start < len(shown); start = end + 1 {
			for end = start; end < len(shown) && levels[end] >= level; {
				end++
			}
			slices.Reverse(shown[start:end])
		}
	}
	return shown
}
