package visible

import (
	"fmt"
	"io"
	"unicode/utf16"
	"unicode/utf8"
)

// JSON returns a writer for JSON text, which spells with \u what encoders leave raw and a terminal would
// obey or hide. The text decodes to the same values. It may be written in any pieces, and needs no flush.
func JSON(out io.Writer) io.Writer { return &jsonWriter{out: out} }

type jsonWriter struct {
	out     io.Writer
	partial []byte // the first bytes of a character that the next piece completes
}

func (w *jsonWriter) Write(piece []byte) (int, error) {
	if len(w.partial) == 0 && isBelowDelete(piece) {
		return w.out.Write(piece)
	}
	rest := append(w.partial, piece...)
	shown := make([]byte, 0, len(rest))
	for utf8.FullRune(rest) {
		r, size := utf8.DecodeRune(rest)
		isInvalid := r == utf8.RuneError && size == 1
		if isInvalid || r > '~' && isHidden(r) {
			for _, unit := range utf16.AppendRune(nil, r) {
				shown = fmt.Appendf(shown, `\u%04x`, unit)
			}
		} else {
			shown = append(shown, rest[:size]...)
		}
		rest = rest[size:]
	}
	w.partial = append([]byte(nil), rest...)
	if _, err := w.out.Write(shown); err != nil {
		return 0, err
	}
	return len(piece), nil
}

// isBelowDelete reports whether a piece is safe as it is. JSON has control characters below the space only as white space between values.
func isBelowDelete(piece []byte) bool {
	for _, c := range piece {
		if c > '~' {
			return false
		}
	}
	return true
}
