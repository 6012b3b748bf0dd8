package list

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"

	"golang.org/x/text/encoding/htmlindex"
)

var byteOrderMark = []byte("\xef\xbb\xbf")

func isXML(content []byte) bool {
	return bytes.HasPrefix(bytes.TrimSpace(bytes.TrimPrefix(content, byteOrderMark)), []byte("<"))
}

// element is one party in the XML of an authority.
type element interface{ entry() Entry }

// xmlFormats are by the root element, and their parties by the name of their element.
var xmlFormats = map[string]struct {
	name    string
	parties map[string]func() element
}{
	"CONSOLIDATED_LIST": {UN, map[string]func() element{
		"INDIVIDUAL": func() element { return &unParty{kind: Person} },
		"ENTITY":     func() element { return &unParty{kind: Company} },
	}},
	"export":       {EU, map[string]func() element{"sanctionEntity": func() element { return new(euParty) }}},
	"Designations": {UK, map[string]func() element{"Designation": func() element { return new(ukParty) }}},
}

func readXML(content []byte) (*List, error) {
	in := xml.NewDecoder(bytes.NewReader(bytes.TrimPrefix(content, byteOrderMark)))
	in.CharsetReader = func(label string, text io.Reader) (io.Reader, error) {
		encoding, err := htmlindex.Get(label)
		if err != nil {
			return nil, err
		}
		return encoding.NewDecoder().Reader(text), nil
	}
	l := new(List)
	var parties map[string]func() element
	for {
		token, err := in.Token()
		if errors.Is(err, io.EOF) {
			return l, nil
		}
		start, starts := token.(xml.StartElement)
		if starts && parties == nil {
			format, known := xmlFormats[start.Name.Local]
			if !known {
				return nil, fmt.Errorf("XML with the root %.40q is not the list of the UN, the EU or the UK. Of OFAC's take the CSV", start.Name.Local)
			}
			l.Format = format.name
			parties = format.parties
		}
		if begin := parties[start.Name.Local]; starts && begin != nil {
			party := begin()
			err = in.DecodeElement(party, &start)
			l.add(party.entry())
		}
		if err != nil {
			line, _ := in.InputPos()
			return nil, fmt.Errorf("its XML is cut or damaged in line %d", line)
		}
		if len(l.Entries) > MaxEntries {
			return nil, errTooMany
		}
	}
}

// add skips an entry that nothing could hit. A bank cannot mend an authority's file, and must not be left without its list.
func (l *List) add(e Entry) {
	if len(e.Names) == 0 && len(e.Identifiers) == 0 {
		l.Skipped++
		return
	}
	l.Entries = append(l.Entries, e)
}
