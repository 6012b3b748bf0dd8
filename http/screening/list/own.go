package list

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"coffer/http/rail/statement"
)

var ownColumns = []string{"id", "type", "name", "birth", "identifier"}

// ParseType reads a type as people write it. An empty one is Any.
func ParseType(text string) (Type, bool) {
	kind, known := map[string]Type{
		"": Any, "any": Any, "person": Person, "individual": Person, "company": Company, "entity": Company, "vessel": Vessel,
	}[strings.ToLower(strings.TrimSpace(text))]
	return kind, known
}

// readOwn reads a bank's own CSV. Further rows with the same id add names, dates of birth and identifiers.
func readOwn(content []byte) (*List, error) {
	sheet, err := statement.OpenSheet(bytes.NewReader(content), ownColumns, []string{"id"}, []string{"name"})
	if err != nil {
		return nil, fmt.Errorf("it is no list of OFAC, the UN, the EU or the UK, and no CSV with the header %s: %w", strings.Join(ownColumns, ","), err)
	}
	l := &List{Format: Own}
	places := map[string]int{}
	err = sheet.Each(func(row statement.SheetRow) error {
		id := row.Cell("id")
		if _, known := places[id]; !known {
			places[id] = len(l.Entries)
			l.Entries = append(l.Entries, Entry{ID: id, Type: Any})
		}
		if fault := l.Entries[places[id]].addRow(row); fault != "" {
			return fmt.Errorf("line %d: %s", row.Line(), fault)
		}
		return nil
	})
	return l, err
}

// addRow returns what is wrong with a row. It quotes no cell, since those are personal.
func (e *Entry) addRow(row statement.SheetRow) (fault string) {
	kind, isType := ParseType(row.Cell("type"))
	birth, identifier := row.Cell("birth"), row.Cell("identifier")
	_, isBirth := ParseBirth(birth)
	switch {
	case e.ID == "":
		return "the id is missing"
	case !isType:
		return "the type must be person, company, vessel or any"
	case kind != Any && !slices.Contains([]Type{Any, kind}, e.Type):
		return "an earlier row with this id has another type"
	case birth != "" && !isBirth:
		return "the birth must be a date with four digits for the year, such as 1980-02-01, or a year"
	case statement.Rounded(identifier) || statement.Rounded(e.ID):
		return "a spreadsheet has rounded a number, as in 1.23E+11: format the column as text, and save again"
	case identifier != "" && !e.addIdentifier(KindOf(identifier), identifier):
		return "the identifier must be a crypto address, a BIC, or a number of at least 6 letters and digits"
	}
	if kind != Any {
		e.Type = kind
	}
	e.addName(false, row.Cell("name"))
	e.addBirth(birth)
	return ""
}

var (
	bicForm     = regexp.MustCompile(`^[A-Z]{6}[A-Z0-9]{2}([A-Z0-9]{3})?$`)
	addressForm = regexp.MustCompile(`^[A-Za-z0-9]{26,}$`)
)

// KindOf tells the kind of an identifier by its form. A long IBAN counts as an address, and is compared in the same way.
func KindOf(identifier string) string {
	switch {
	case bicForm.MatchString(Plain(identifier)):
		return BIC
	case addressForm.MatchString(identifier):
		return Address
	}
	return Document
}
