// Package typeset prints any text into a PDF with fonts that the program holds. The PDF library places one
// glyph for each character, from left to right. This package chooses the font, joins Arabic letters, wraps
// rows and orders right-to-left text. A character that no font has is printed as its code: [U+1F600].
package typeset

import (
	"bytes"
	"compress/gzip"
	_ "embed" // for the font of Chinese, Japanese and Korean
	"fmt"
	"io"
	"sync"

	"codeberg.org/go-fonts/dejavu/dejavusans"
	"codeberg.org/go-fonts/dejavu/dejavusansbold"
	"golang.org/x/image/font/sfnt"
)

//go:embed DroidSansFallback.ttf.gz
var packedDroid []byte

// face is a font that is read when a PDF first needs it.
type face struct {
	name string
	load func() (*font, error)
}

type font struct {
	file   []byte
	glyphs *sfnt.Font
}

var (
	regular = newFace("DejaVuSans", func() ([]byte, error) { return dejavusans.TTF, nil })
	bold    = newFace("DejaVuSansBold", func() ([]byte, error) { return dejavusansbold.TTF, nil })
	asian   = newFace("DroidSansFallback", func() ([]byte, error) {
		unpacked, err := gzip.NewReader(bytes.NewReader(packedDroid))
		if err != nil {
			return nil, err
		}
		return io.ReadAll(unpacked)
	})
)

func newFace(name string, read func() ([]byte, error)) *face {
	return &face{name, sync.OnceValues(func() (*font, error) {
		file, err := read()
		if err != nil {
			return nil, fmt.Errorf("read the font %s: %w", name, err)
		}
		glyphs, err := sfnt.Parse(file)
		if err != nil {
			return nil, fmt.Errorf("parse the font %s: %w", name, err)
		}
		return &font{file, glyphs}, nil
	})}
}

// has is false for all characters above U+FFFF, which the PDF library cannot write.
func (f *font) has(r rune) bool {
	index, err := f.glyphs.GlyphIndex(nil, r)
	return r <= 0xFFFF && err == nil && index != 0
}
