package list

import (
	"bufio"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"

	"coffer/http/service/bank/statement"
)

var errSecondEncoding = errors.New("its XML names its encoding twice")

// checkXML refuses XML that is beyond a limit, and holds no more than one token of it. It leaves other faults to readXML, which stops at them too.
func checkXML(content []byte) error {
	source := &tokenLimit{Reader: bufio.NewReader(bytes.NewReader(content))}
	in := xml.NewDecoder(source)
	in.CharsetReader = source.decode
	var u xmlUsage
	for {
		source.used = 0
		token, err := in.RawToken()
		switch {
		case errors.Is(err, errLongPart):
			err = fmt.Errorf("a tag or a text of the XML is longer than the limit of %d KiB", statement.MaxRow>>10)
		case errors.Is(err, errSecondEncoding):
			err = errSecondEncoding
		case err != nil || u.isHopeless():
			return nil
		default:
			err = u.count(token, in.InputOffset())
		}
		if err != nil {
			line, _ := in.InputPos()
			return fmt.Errorf("line %d: %w", line, err)
		}
	}
}

// xmlUsage counts what XML has used of its limits.
type xmlUsage struct {
	parties       map[string]func() element // of the format that the root names
	depth, markup int
	entries       int
	entryDepth    int   // of the entry that is open, or zero
	entryOffset   int64 // at which that has begun
}

// isHopeless reports whether readXML stops at what has been counted: an unknown root, or an end without a start.
func (u *xmlUsage) isHopeless() bool { return u.depth < 0 || u.depth > 0 && u.parties == nil }

func (u *xmlUsage) count(token xml.Token, offset int64) error {
	switch t := token.(type) {
	case xml.StartElement:
		u.begin(t, offset)
	case xml.EndElement:
		if u.depth == u.entryDepth {
			u.entryDepth = 0
		}
		u.depth--
	case xml.Comment, xml.ProcInst, xml.Directive:
		u.markup++
	}
	switch {
	case u.depth > statement.MaxDepth:
		return fmt.Errorf("the XML is nested more than %d elements deep, which is the limit", statement.MaxDepth)
	case u.markup > MaxMarkup:
		return fmt.Errorf("the XML has more than %d elements, attributes and comments, which is the limit", MaxMarkup)
	case u.entries > MaxEntries:
		return errTooMany
	case u.entryDepth > 0 && offset-u.entryOffset > MaxEntryBytes:
		return fmt.Errorf("an entry is larger than the limit of %d MiB", MaxEntryBytes>>20)
	}
	return nil
}

func (u *xmlUsage) begin(start xml.StartElement, offset int64) {
	if u.parties == nil {
		u.parties = xmlFormats[start.Name.Local].parties
	}
	u.depth++
	u.markup += 1 + len(start.Attr)
	if u.entryDepth == 0 && u.parties[start.Name.Local] != nil {
		u.entries++
		u.entryDepth = u.depth
		u.entryOffset = offset
	}
}

// tokenLimit stops the decoder, which would buffer a token of any length.
type tokenLimit struct {
	*bufio.Reader
	used      int // bytes since the last token
	isDecoded bool
}

// ReadByte is the only way in which the decoder reads.
func (t *tokenLimit) ReadByte() (byte, error) {
	t.used++
	if t.used > statement.MaxRow+1 { // The decoder reads one byte ahead.
		return 0, errLongPart
	}
	return t.Reader.ReadByte()
}

// decode reads the rest in an encoding. It does so only once, since each further decoder would multiply the text of the one before.
func (t *tokenLimit) decode(label string, _ io.Reader) (io.Reader, error) {
	if t.isDecoded {
		return nil, errSecondEncoding
	}
	decoded, err := inEncoding(label, t.Reader)
	if err != nil {
		return nil, err
	}
	t.Reader = bufio.NewReader(decoded)
	t.isDecoded = true
	return t, nil
}
