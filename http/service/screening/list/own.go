package list

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"coffer/http/service/bank/statement"
)

var ownColumns = []string{"id", "type", "name", "birth", "identifier"}

// ParseType reads a type as people write it. An empty one is Any.
func ParseType(text string) (Type, bool) {
	kind, known := map[string]Type{
		"": Any, "any": Any, "person": Person, "individual": Person, "company": Company, "entity": Company, "vessel": Vessel,
	}[strings.ToLower(strings.TrimSuffix(strings.TrimSpace(text), "."))]
	return kind, known
}

// readOwn reads a bank's own CSV. Further rows with the same id add names, dates of birth and identifiers.
func readOwn(content []byte, b *budget) (*List, error) {
	sheet, err := statement.OpenSheet(bytes.NewReader(content), ownColumns, []string{"id"}, []string{"name"})
	if err != nil {
		return nil, fmt.Errorf("it is not a list of OFAC, the UN, the EU or the UK, and not a CSV with the header %s: %w", strings.Join(ownColumns, ","), err)
	}
	if !sheet.Has("identifier") && len(sheet.Others(ownColumns...)) > 0 {
		return nil, fmt.Errorf("line %d: the header has unknown columns, and none is called identifier: rename the one with identifiers, or add an empty one", sheet.Line())
	}
	own := ownList{budget: b, places: map[string]int{}}
	if err := sheet.Each(own.addRow); err != nil {
		return nil, err
	}
	layouts := layoutsOf(own.births)
	for i, text := range own.births {
		e := &own.entries[own.bornPlaces[i]]
		birth, _ := parseBirth(text, layouts)
		e.Births = append(e.Births, birth)
	}
	return &List{Format: Own, Entries: own.entries}, nil
}

// ownList gathers rows. Dates of birth wait until all are known, because one may say how the others are written.
type ownList struct {
	budget     *budget
	entries    []Entry
	places     map[string]int // in entries, by id
	births     []string
	bornPlaces []int // of each of the births
}

func (l *ownList) addRow(row statement.SheetRow) error {
	id := withoutPoint(row.Cell("id"))
	if strings.EqualFold(id, "total") && row.Cell("name") == "" {
		return nil
	}
	place, known := l.places[id]
	if !known {
		place = len(l.entries)
		l.places[id] = place
		l.entries = append(l.entries, Entry{ID: id, Type: Any})
	}
	if len(l.entries) > MaxEntries {
		return errTooMany
	}
	before := l.entries[place]
	if fault := l.entries[place].addRow(row); fault != "" {
		return cmp.Or(row.Surplus(), fmt.Errorf("line %d: %s", row.Line(), fault))
	}
	if birth := valueOf(row, "birth"); birth != "" {
		l.births = append(l.births, birth)
		l.bornPlaces = append(l.bornPlaces, place)
		l.budget.facts++
	}
	return l.budget.spend(&before, &l.entries[place])
}

// addRow returns what is wrong with a row. It quotes no cell, since those are personal.
func (e *Entry) addRow(row statement.SheetRow) (fault string) {
	kind, isType := ParseType(valueOf(row, "type"))
	birth := valueOf(row, "birth")
	identifier := withoutPoint(valueOf(row, "identifier"))
	_, isBirth := ParseBirth(birth)
	switch {
	case e.ID == "":
		return "the id is missing: if the row is a note, delete it"
	case !isType:
		return "the type must be person, company, vessel or any"
	case kind != Any && !slices.Contains([]Type{Any, kind}, e.Type):
		return "an earlier row with this id has another type: use one type for each id"
	case birth != "" && !isBirth:
		return "the column birth must be a date with four digits for the year, such as 1980-02-01, or a year"
	case statement.Rounded(identifier) || statement.Rounded(e.ID):
		return "a spreadsheet has rounded a number, as in 1.23E+11: format the column as text, and save again"
	case identifier != "" && !e.addIdentifier(KindOf(identifier), identifier):
		return "the identifier must be a crypto address, a BIC, or a number of at least 6 letters and digits"
	}
	if kind != Any {
		e.Type = kind
	}
	e.addName(false, row.Cell("name"))
	if len(e.Names) == 0 && len(e.Identifiers) == 0 {
		return "the first row of an id needs a name or an identifier: if the row is a note, delete it"
	}
	return ""
}

// nothing is what people and programs write into a cell that has no value.
var nothing = []string{"-", "–", "—", "n/a", "na", "nan", "null", "none", "unknown"}

// valueOf returns a cell that is no name, with the usual letters and digits in the place of wide ones.
func valueOf(row statement.SheetRow, column string) string {
	text := norm.NFKC.String(row.Cell(column))
	if slices.Contains(nothing, strings.ToLower(text)) {
		return ""
	}
	return text
}

var wholeNumber = regexp.MustCompile(`^(\d+)\.0$`)

// withoutPoint undoes what a program does that takes a column of digits for numbers.
func withoutPoint(text string) string { return wholeNumber.ReplaceAllString(text, "$1") }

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
