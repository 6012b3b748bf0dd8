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

func readXML(content []byte, b *budget) (*List, error) {
	content = bytes.TrimPrefix(content, byteOrderMark)
	if !b.isStored {
		if err := checkXML(content); err != nil {
			return nil, err
		}
	}
	r := xmlList{in: xml.NewDecoder(bytes.NewReader(content)), budget: b}
	r.in.CharsetReader = inEncoding
	for {
		token, err := r.in.Token()
		if errors.Is(err, io.EOF) {
			return &r.List, nil
		}
		if err != nil {
			return nil, r.damaged()
		}
		if err := r.take(token); err != nil {
			return nil, err
		}
	}
}

func inEncoding(label string, text io.Reader) (io.Reader, error) {
	encoding, err := htmlindex.Get(label)
	if err != nil {
		return nil, err
	}
	return encoding.NewDecoder().Reader(text), nil
}

// xmlList gathers the entries of an authority's XML.
type xmlList struct {
	List
	in      *xml.Decoder
	budget  *budget
	parties map[string]func() element // of the format that the root names
	isDate  bool                      // the last token has begun the date of the UK's list
}

func (r *xmlList) take(token xml.Token) error {
	if text, isText := token.(xml.CharData); isText && r.isDate {
		r.Published = parsePublished(string(text))
	}
	start, starts := token.(xml.StartElement)
	r.isDate = r.Format == UK && start.Name.Local == "DateGenerated"
	switch {
	case !starts:
		return nil
	case r.parties == nil:
		return r.takeRoot(start)
	case r.parties[start.Name.Local] == nil:
		return nil
	}
	party := r.parties[start.Name.Local]()
	if err := r.in.DecodeElement(party, &start); err != nil {
		return r.damaged()
	}
	e := party.entry()
	r.add(e)
	return r.budget.spend(new(Entry), &e)
}

func (r *xmlList) takeRoot(root xml.StartElement) error {
	format, known := xmlFormats[root.Name.Local]
	if !known {
		return fmt.Errorf("XML with the root %.40q is not the list of the UN, the EU or the UK. For OFAC's list, import its CSV files", root.Name.Local)
	}
	r.Format = format.name
	r.Published = publishedOf(root)
	r.parties = format.parties
	return nil
}

// damaged stands for a fault of the decoder, whose own message may quote a name.
func (r *xmlList) damaged() error {
	line, _ := r.in.InputPos()
	return fmt.Errorf("its XML is incomplete or damaged in line %d: download it again", line)
}

// add skips an entry that nothing could hit. A bank cannot mend an authority's file, and must not be left without its list.
func (l *List) add(e Entry) {
	if len(e.Names) == 0 && len(e.Identifiers) == 0 {
		l.Skipped++
		return
	}
	l.Entries = append(l.Entries, e)
}
