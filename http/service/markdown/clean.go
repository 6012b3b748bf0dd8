package markdown

import (
	"errors"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"

	"coffer/fsm/product/virtuoz/content"
)

// Limits of what costs more to render than its length suggests.
const (
	maxMarks     = 4000        // in one paragraph
	maxNesting   = 32          // quotes and lists that begin in one line
	maxIndent    = 256         // columns before a line's text: lists nest by them, and each later line visits all
	maxCells     = 50_000      // of all tables
	maxLinkBytes = 1 << 20     // of all addresses and titles, as often as they are referred to
	maxSteps     = 200_000_000 // of parsing a whole document: about a second
	maxVariables = 500
	maxPasses    = 5 // dropping a tag may join the halves of another
)

// ErrIntricate refuses a text beyond these limits. It reads as a reason behind the name of a field.
var ErrIntricate = errors.New("has too much markup: nesting, table cells, links or variables")

// Clean returns content without raw HTML in its bodies. Code keeps its tags, which are shown as text.
func Clean(c content.Content) (_ content.Content, err error) {
	c.Sections = slices.Clone(c.Sections)
	var spent weight
	for i := range c.Sections {
		if c.Sections[i].Body, err = spent.clean(c.Sections[i].Body); err != nil {
			return c, err
		}
	}
	c.Body, err = spent.clean(c.Body)
	return c, err
}

// weight is what a document comes to: its parsing, and its links as often as they are referred to.
type weight struct{ steps, bytes, variables int }

func (w *weight) link(address, title []byte) {
	if w.bytes += len(address) + len(title); w.bytes <= maxLinkBytes {
		w.variables += strings.Count(string(address)+string(title), standIn)
	}
}

func (w *weight) clean(source string) (string, error) {
	for pass := 0; pass < maxPasses && !intricate(source); pass++ {
		if w.steps += steps(source); w.steps > maxSteps {
			break
		}
		raw, links := inspect(source)
		if len(raw) == 0 {
			return source, w.add(source, links)
		}
		source = without(source, raw)
	}
	return "", ErrIntricate
}

// add counts the links of a source, also as Fill reads it: without braces and blanks more is a link.
func (w *weight) add(source string, links weight) error {
	var filled weight
	if text := content.Fill(source, func(string) string { return standIn }); text != source {
		_, filled = inspect(text)
	}
	w.bytes, w.variables = w.bytes+max(links.bytes, filled.bytes), w.variables+filled.variables
	if w.bytes > maxLinkBytes || w.variables > maxVariables {
		return ErrIntricate
	}
	return nil
}

// intricate judges without parsing, since parsing is what would take long.
func intricate(source string) bool {
	var marks, columns, cells int
	for line := range strings.Lines(source) {
		if strings.Trim(line, " \t\r\n") == "" {
			marks, columns = 0, 0
		}
		for _, mark := range []string{"[", "<", "*", "_", "~", "`"} {
			marks += strings.Count(line, mark)
		}
		columns = max(columns, strings.Count(line, "|"))
		if cells += columns; marks > maxMarks || cells > maxCells || deep(line) {
			return true
		}
	}
	return strings.Count(source, "{{") > maxVariables
}

// deep tells that a line begins or continues too many quotes and lists.
func deep(line string) bool {
	lead := leadOf(line)
	return max(strings.Count(lead, ">"), len(strings.Fields(lead))) > maxNesting || indent(lead) > maxIndent
}

func leadOf(line string) string {
	return line[:len(line)-len(strings.TrimLeft(line, ">-+*.)0123456789 \t"))]
}

func indent(lead string) int { return strings.Count(lead, " ") + 4*strings.Count(lead, "\t") }

// steps estimates the worst of parsing: each bracket searches the rest of its paragraph, and each
// line visits all open lists.
func steps(source string) (sum int) {
	const visit = 16
	var brackets, deepest int
	for line := range strings.Lines(source) {
		if strings.Trim(line, " \t\r\n") == "" {
			brackets = 0
		}
		brackets, deepest = brackets+strings.Count(line, "["), max(deepest, indent(leadOf(line)))
		sum += brackets*len(line) + visit*deepest
	}
	return sum
}

// inspect finds the raw HTML of a source, and weighs its links.
func inspect(source string) (raw []text.Segment, links weight) {
	_ = ast.Walk(converter.Parser().Parse(text.NewReader([]byte(source))), func(node ast.Node, entering bool) (ast.WalkStatus, error) { // it never fails
		if !entering {
			return ast.WalkContinue, nil
		}
		switch n := node.(type) {
		case *ast.RawHTML:
			raw = append(raw, n.Segments.Sliced(0, n.Segments.Len())...)
		case *ast.HTMLBlock:
			if raw = append(raw, n.Lines().Sliced(0, n.Lines().Len())...); n.HasClosure() {
				raw = append(raw, n.ClosureLine)
			}
		case *ast.Link:
			links.link(n.Destination, n.Title)
		case *ast.Image:
			links.link(n.Destination, n.Title)
		}
		return ast.WalkContinue, nil
	})
	return raw, links
}

// without cuts parts out of a source. Their line ends stay, so that paragraphs stay apart.
func without(source string, parts []text.Segment) string {
	var kept strings.Builder
	from := 0
	for _, part := range parts {
		kept.WriteString(source[from:max(from, part.Start)])
		from = max(from, len(strings.TrimSuffix(source[:part.Stop], "\n")))
	}
	return kept.String() + source[from:]
}
