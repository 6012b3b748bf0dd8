package statement

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// textLine is one line of a text file in UTF-8, without its line break.
type textLine struct {
	number int
	text   string
	ended  bool // a line break follows it
}

// textLines reads lines that end in CRLF, LF or CR, and holds no more than MaxRow bytes of one.
type textLines struct {
	in         *bufio.Reader
	ahead      []textLine // what head has read and next has not yet returned
	err        error      // what ended the reading: io.EOF, or a fault
	count      int
	raw        []byte
	cyrillic   bool
	fixedBytes int // after which a line ends without a line break; zero for most files
}

// head returns the first lines, at most so many. Next returns them again, and then any fault.
func (t *textLines) head(most int) []textLine {
	for len(t.ahead) < most {
		line, err := t.read()
		if err != nil {
			break
		}
		t.ahead = append(t.ahead, line)
	}
	return t.ahead
}

// next returns io.EOF after the last line.
func (t *textLines) next() (textLine, error) {
	if len(t.ahead) == 0 {
		return t.read()
	}
	line := t.ahead[0]
	t.ahead = t.ahead[1:]
	return line, nil
}

func (t *textLines) read() (textLine, error) {
	t.raw = t.raw[:0]
	for t.err == nil {
		_, t.err = t.in.Peek(1)
		if t.err != nil {
			break
		}
		buffered, _ := t.in.Peek(min(t.in.Buffered(), 512))
		end := bytes.IndexAny(buffered, "\r\n")
		room := t.fixedBytes - len(t.raw)
		overflows := t.fixedBytes > 0 && room < len(buffered) && (end < 0 || end > room)
		if overflows {
			end = room
		}
		if end >= 0 {
			buffered = buffered[:end]
		}
		t.raw = append(t.raw, buffered...)
		_, _ = t.in.Discard(len(buffered))
		if len(t.raw) > MaxRow {
			t.err = rowTooLong(t.count + 1)
		} else if t.count == MaxTextLines {
			t.err = refuse(t.count+1, "the file has more than %d lines, which is the limit: have the bank export a shorter period", MaxTextLines)
		} else if end >= 0 {
			if !overflows {
				t.skipBreak()
			}
			return t.decoded(true), nil
		}
	}
	// Programs for DOS end a file with the character SUB.
	t.raw = bytes.TrimRight(t.raw, "\x1a")
	if errors.Is(t.err, io.EOF) && len(t.raw) > 0 {
		return t.decoded(false), nil
	}
	return textLine{}, t.err
}

func (t *textLines) skipBreak() {
	if first, _ := t.in.ReadByte(); first != '\r' {
		return
	}
	var following []byte
	following, t.err = t.in.Peek(1)
	if t.err == nil && following[0] == '\n' {
		_, _ = t.in.Discard(1)
	}
}

func (t *textLines) decoded(ended bool) textLine {
	t.count++
	if utf8.Valid(t.raw) {
		// Files that were joined have a byte order mark in the middle.
		return textLine{t.count, strings.TrimPrefix(string(t.raw), "\uFEFF"), ended}
	}
	if lead := cyrillicLead(t.raw); lead != 0 {
		t.cyrillic = lead > 0
	}
	page := charmap.Windows1252
	if t.cyrillic {
		page = charmap.Windows1251
	}
	var text strings.Builder
	for _, b := range t.raw {
		text.WriteRune(page.DecodeByte(b))
	}
	return textLine{t.count, text.String(), ended}
}

// cyrillicLead is above zero for Windows-1251 and below for Windows-1252. Cyrillic words consist
// of bytes from 0xC0 alone, while a letter with an accent stands next to letters of ASCII.
func cyrillicLead(raw []byte) (lead int) {
	for i := 1; i < len(raw); i++ {
		low, high := min(raw[i-1], raw[i]), max(raw[i-1], raw[i])
		if low >= 0xC0 {
			lead++
		} else if high >= 0xC0 && low|0x20 >= 'a' && low|0x20 <= 'z' {
			lead--
		}
	}
	return lead
}

func rowTooLong(line int) error {
	return refuse(line, "this row or record is longer than the limit of %d KiB, or a quote in it is never closed: check its quotes and line breaks", MaxRow>>10)
}
