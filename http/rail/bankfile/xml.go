package bankfile

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"regexp"
	"strings"

	"golang.org/x/text/encoding/charmap"

	"coffer/fsm/payment"
)

// located is an element with the line on which it begins.
type located[T any] struct {
	line    int
	element T
}

// repeated are the elements of one name, no more than a file may have rows.
type repeated[T any] []located[T]

// UnmarshalXML appends one element.
func (r *repeated[T]) UnmarshalXML(d *xml.Decoder, start xml.StartElement) error {
	var next located[T]
	next.line, _ = d.InputPos()
	if len(*r) == payment.MaxBatch {
		return tooMany(next.line)
	}
	err := d.DecodeElement(&next.element, &start)
	*r = append(*r, next)
	return err
}

// camtNamespace leaves out version 01, whose elements have other names.
var camtNamespace = regexp.MustCompile(`^urn:iso:std:iso:20022:tech:xsd:camt\.05[34]\.001\.(0[2-9]|1[0-9])$`)

// decodeCamt reads one document. A text that had a byte order mark is UTF-8 by now,
// whatever it declares.
func decodeCamt(text []byte, marked bool) (*camt, error) {
	d := xml.NewDecoder(bytes.NewReader(text))
	d.CharsetReader = func(name string, in io.Reader) (io.Reader, error) {
		if marked {
			return in, nil
		}
		return fromCharset(name, in)
	}
	message, err := onlyDocument(d)
	var broken *xml.SyntaxError
	var refused *Error
	switch line, _ := d.InputPos(); {
	case err == nil, errors.As(err, &refused):
		return message, err
	case errors.As(err, &broken):
		return nil, refuse(line, "is cut, or no XML: %s", clip(broken.Msg, 100))
	default:
		return nil, refuse(line, "%s", clip(err.Error(), 200))
	}
}

// onlyDocument reads to the end of the file, so that no second document is overlooked.
func onlyDocument(d *xml.Decoder) (message *camt, err error) {
	for {
		token, err := d.Token()
		start, starts := token.(xml.StartElement)
		text, _ := token.(xml.CharData)
		switch {
		case errors.Is(err, io.EOF) && message != nil:
			return message, nil
		case errors.Is(err, io.EOF):
			return nil, errors.New("is cut before the Document")
		case err != nil:
			return nil, err
		case starts && message != nil, len(bytes.TrimSpace(text)) > 0:
			return nil, errors.New("a file must have one Document and nothing else")
		case !starts:
			continue
		case start.Name.Local != "Document" || !camtNamespace.MatchString(start.Name.Space):
			return nil, errors.New("must be a Document of camt.053 or camt.054, version 001.02 or later")
		}
		message = new(camt)
		if err := d.DecodeElement(message, &start); err != nil {
			return nil, err
		}
	}
}

func fromCharset(name string, in io.Reader) (io.Reader, error) {
	switch strings.ToLower(name) {
	case "iso-8859-1", "latin1", "windows-1252", "us-ascii":
		return charmap.Windows1252.NewDecoder().Reader(in), nil // it has the letters of the others
	case "iso-8859-15":
		return charmap.ISO8859_15.NewDecoder().Reader(in), nil
	}
	return nil, errors.New("the encoding must be UTF-8 or ISO-8859-1")
}
