package statement

import (
	"bufio"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"iter"
	"strings"
)

// xmlReader walks through XML and holds no more than one token of it. It knows elements by their
// local names: banks use national namespaces, wrong ones and none. After its first fault it
// yields nothing more, so that a caller checks err once, at the end.
type xmlReader struct {
	in      tokenLimit
	decoder *xml.Decoder
	budget  *budget
	open    []xml.Name       // the elements that have begun and not ended
	path    []byte           // their local names, each after a slash
	begun   xml.StartElement // the element that has begun last
	content []byte           // the buffer of text
	err     error
}

// readXML reads all messages of a file, in whatever envelope they stand.
func readXML(in io.Reader, b *budget, into *File) error {
	x := &xmlReader{in: tokenLimit{Reader: bufio.NewReader(in)}, budget: b}
	x.decoder = xml.NewDecoder(&x.in)
	x.decoder.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil } // toUTF8 has done it
	for range x.elements() {
		switch name := x.begun.Name.Local; strings.TrimSuffix(name, "V01") {
		case "BkToCstmrAcctRpt":
			x.camt(Camt052, "Rpt", into)
		case "BkToCstmrStmt":
			x.camt(Camt053, "Stmt", into)
		case "BkToCstmrDbtCdtNtfctn":
			x.camt(Camt054, "Ntfctn", into)
		case "CstmrPmtStsRpt", "pain.002.001.01", "pain.002.001.02":
			into.Reports = append(into.Reports, x.statusReport())
		case "html", "HTML":
			if len(into.Statements)+len(into.Reports) == 0 && len(x.open) == 1 {
				return notABankFile(x.line(), "the file is a web page, not a bank file: "+askForExport)
			}
		}
	}
	if x.err == nil && len(into.Statements)+len(into.Reports) == 0 {
		return notABankFile(1, "the file is XML, but holds no camt.052, camt.053, camt.054 or pain.002: have the bank export one of these formats")
	}
	return x.err
}

// fail ends the reading, unless err is nil.
func (x *xmlReader) fail(err error) {
	if x.err == nil {
		x.err = err
	}
}

// line is where the reading stands.
func (x *xmlReader) line() int {
	line, _ := x.decoder.InputPos()
	return line
}

// elements reads to the end of the element that has just begun. It yields each element inside it,
// at any depth, by its path from there, such as "Refs/UETR". The body of the loop may read that
// element with text or elements, after which the path is no longer valid.
func (x *xmlReader) elements() iter.Seq[[]byte] {
	depth, from := len(x.open), len(x.path)+1
	return func(yield func([]byte) bool) {
		for len(x.open) >= depth {
			switch x.next().(type) {
			case nil:
				return
			case xml.StartElement:
				if !yield(x.path[from:]) {
					return
				}
			}
		}
	}
}

// text reads the element that has just begun, and returns all text in it without the space around.
func (x *xmlReader) text() string {
	x.content = x.content[:0]
	for depth := len(x.open); len(x.open) >= depth && x.err == nil; {
		if data, ok := x.next().(xml.CharData); ok {
			x.content = append(x.content, data...)
			if len(x.content) > MaxRow {
				x.fail(x.explain(errLongToken))
			}
		}
	}
	return string(bytes.TrimSpace(x.content))
}

// next returns a token, or nil at the end of the file and after a fault. The decoder expands no
// entity of a DTD.
func (x *xmlReader) next() xml.Token {
	if x.err != nil {
		return nil
	}
	x.in.used = 0
	token, err := x.decoder.RawToken()
	if err != nil {
		if err != io.EOF || len(x.open) > 0 {
			x.fail(x.explain(err))
		}
		return nil
	}
	switch t := token.(type) {
	case xml.StartElement:
		if len(x.open) == MaxDepth {
			x.fail(refuse(x.line(), "the XML is nested more than %d elements deep, which is the limit: ask the bank for a corrected file", MaxDepth))
			return nil
		}
		x.open = append(x.open, t.Name)
		x.path = append(append(x.path, '/'), t.Name.Local...)
		x.begun = t
	case xml.EndElement:
		if len(x.open) == 0 || x.open[len(x.open)-1] != t.Name {
			x.fail(refuse(x.line(), "the file is damaged XML: </%s> does not close the element that is open. Download it again", cut(oneLine(t.Name.Local), 40)))
			return nil
		}
		x.open = x.open[:len(x.open)-1]
		x.path = x.path[:len(x.path)-len(t.Name.Local)-1]
	case xml.CharData:
		if len(x.open) == 0 && len(bytes.Trim(t, " \t\r\n"+byteOrderMark)) > 0 {
			x.fail(refuse(x.line(), "the file is damaged XML: there is text outside of all elements. Download it again"))
		}
	}
	return token
}

// explain words a fault of the decoder, whose own message may quote a payer's text.
func (x *xmlReader) explain(err error) error {
	cause := err.Error()
	if broken, ok := errors.AsType[*xml.SyntaxError](err); ok {
		cause = broken.Msg
	}
	switch {
	case errors.Is(err, errLongToken):
		return refuse(x.line(), "a tag or a text of the XML is longer than the limit of %d KiB: ask the bank for a corrected file", MaxRow>>10)
	case err == io.EOF, strings.HasPrefix(cause, "unexpected EOF"):
		return refuse(x.line(), "the file is incomplete: the XML ends before its last element is closed. Download it again")
	case strings.HasPrefix(cause, "invalid character entity"):
		cause = "an & does not begin an XML entity such as &amp;"
	}
	cause, _, _ = strings.Cut(cause, "name: ")
	return refuse(x.line(), "the file is incomplete, or damaged XML: %s. Download it again, or ask the bank", cut(oneLine(cause), 100))
}

var errLongToken = errors.New("long token")

// tokenLimit stops the decoder, which would buffer a token of any length.
type tokenLimit struct {
	*bufio.Reader
	used int // bytes since the last token
}

// ReadByte is the only way in which the decoder reads.
func (t *tokenLimit) ReadByte() (byte, error) {
	if t.used++; t.used > MaxRow+1 { // the decoder reads one byte ahead
		return 0, errLongToken
	}
	return t.Reader.ReadByte()
}
