package typeset

import (
	"bytes"
	"fmt"
	"strings"
	"unicode"

	"codeberg.org/go-pdf/fpdf"
	"golang.org/x/text/unicode/norm"
)

// Style is how a text looks.
type Style struct {
	Points float64
	Bold   bool
}

// Setter sets texts into one document, which gets only the glyphs that it uses. Lengths are in the
// document's unit. A failure becomes the document's error.
type Setter struct {
	pdf    *fpdf.Fpdf
	added  map[string]bool
	glyphs map[glyphKey]glyph
}

type glyphKey struct {
	char rune
	bold bool
}

type glyph struct {
	font  string  // its name in the document; empty if no font has the character
	width float64 // at a size of one point
}

// New returns the Setter of a document.
func New(pdf *fpdf.Fpdf) *Setter {
	return &Setter{pdf: pdf, added: map[string]bool{}, glyphs: map[glyphKey]glyph{}}
}

// Row is text that is ready to be drawn.
type Row struct {
	Width  float64 // with the indent
	indent float64
	chars  []rune // from left to right
	style  Style
}

// Wrap breaks one line of text into rows of at most a width: at spaces, and within a
// word that is too long. The rows of a right-to-left text end flush right. An empty text has no rows.
func (s *Setter) Wrap(text string, style Style, width float64) (rows []Row) {
	chars := joinArabic(s.printable(text, style), func(r rune) bool { return s.glyph(r, style).font != "" })
	levels, rightToLeft := levelsOf(chars)
	widest := 0.0
	for start := 0; start < len(chars); {
		end := start + s.fitting(chars[start:], style, width)
		row := Row{chars: reorder(chars[start:end], levels[start:end]), style: style}
		for _, r := range row.chars {
			row.Width += s.width(r, style)
		}
		rows, widest = append(rows, row), max(widest, row.Width)
		if start = end; start < len(chars) && chars[start] == ' ' {
			start++
		}
	}
	for i := 0; rightToLeft && i < len(rows); i++ {
		rows[i].indent, rows[i].Width = widest-rows[i].Width, widest
	}
	return rows
}

// Draw prints a row on the current page, from x on a baseline.
func (s *Setter) Draw(x, baseline float64, row Row) {
	x += row.indent
	for rest := row.chars; len(rest) > 0; {
		f, count, width := s.glyph(rest[0], row.style).font, 0, 0.0
		for ; count < len(rest) && s.glyph(rest[count], row.style).font == f; count++ {
			width += s.width(rest[count], row.style)
		}
		if f != "" {
			s.pdf.SetFont(f, "", row.style.Points)
			s.pdf.Text(x, baseline, string(rest[:count]))
		}
		x, rest = x+width, rest[count:]
	}
}

// printable composes letters with their accents, and spells out controls and the characters that no font has.
func (s *Setter) printable(text string, style Style) []rune {
	var chars []rune
	for _, r := range norm.NFC.String(strings.ToValidUTF8(text, "\uFFFD")) {
		if !unicode.In(r, unicode.Cc, unicode.Zp, unicode.Bidi_Control) && s.glyph(r, style).font != "" {
			chars = append(chars, r)
		} else {
			chars = append(chars, []rune(fmt.Sprintf("[%U]", r))...)
		}
	}
	return chars
}

// fitting is how many characters the next row takes: at least one.
func (s *Setter) fitting(chars []rune, style Style, width float64) int {
	lastBreak := 0
	for i, r := range chars {
		if r == ' ' || r == '[' { // The code of a character stays whole.
			lastBreak = i
		}
		if width -= s.width(r, style); width >= 0 {
			continue
		}
		if lastBreak > 0 {
			return lastBreak
		}
		return max(i, 1)
	}
	return len(chars)
}

func (s *Setter) width(r rune, style Style) float64 { return s.glyph(r, style).width * style.Points }

// maxRange bounds how many consecutive characters a font of the document has: the next one comes from a
// second copy. The library's time is cubic in that number, so a customer's texts could keep it busy for hours.
const maxRange = 128

// glyph finds the first font that has a character, and adds that font to the document.
func (s *Setter) glyph(r rune, style Style) glyph {
	key := glyphKey{r, style.Bold}
	g, known := s.glyphs[key]
	if known {
		return g
	}
	faces := []*face{bold, regular, asian}
	if !style.Bold {
		faces = faces[1:]
	}
	for _, f := range faces {
		loaded, err := f.load()
		if s.pdf.SetError(err); err != nil || !loaded.has(r) {
			continue
		}
		name := f.name
		if r%maxRange == 0 && r > 0xFF {
			name += "2"
		}
		if !s.added[name] {
			s.added[name] = true
			s.pdf.AddUTF8FontFromBytes(name, "", bytes.Clone(loaded.file)) // The library writes into the bytes as it cuts the font.
		}
		s.pdf.SetFont(name, "", 1)
		g = glyph{name, s.pdf.GetStringWidth(string(r))}
		break
	}
	s.glyphs[key] = g
	return g
}
