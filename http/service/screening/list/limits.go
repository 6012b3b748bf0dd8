package list

import (
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"
)

// Limits of one list. Its rows of CSV, and the tokens and the depth of its XML, have those of a bank's file: statement.MaxRow and statement.MaxDepth.
const (
	MaxBytes      = 64 << 20 // of all its files, unpacked
	MaxEntries    = 200_000
	MaxName       = 500       // characters
	MaxFacts      = 2000      // of each kind in one entry: names, dates of birth, identifiers
	MaxAllFacts   = 1_000_000 // of all kinds in all entries, counted each time that they are written
	MaxAllNames   = 16 << 20  // bytes of all names, which bounds the memory of their index
	MaxEntryBytes = 2 << 20   // of one entry in XML, and of OFAC's remarks on one
	MaxMarkup     = 4_000_000 // elements, attributes and comments of XML
)

var (
	errTooMany  = fmt.Errorf("the list has more than %d entries, which is the limit", MaxEntries)
	errLongPart = errors.New("a row or a token is too long")
)

// budget counts what a list has used of its limits, so that reading stops as soon as one is passed.
type budget struct {
	isStored         bool // a release has accepted the list, perhaps under wider limits
	facts, nameBytes int
}

// spend counts the facts that an entry has gained since it was as before.
func (b *budget) spend(before, e *Entry) error {
	b.facts += e.facts() - before.facts()
	for _, n := range e.Names[len(before.Names):] {
		b.nameBytes += len(n.Text)
	}
	switch {
	case b.isStored:
		return nil
	case b.facts > MaxAllFacts:
		return fmt.Errorf("the list has more than %d names, dates of birth and identifiers, which is the limit", MaxAllFacts)
	case b.nameBytes > MaxAllNames:
		return fmt.Errorf("the names in the list have more than %d MiB, which is the limit", MaxAllNames>>20)
	}
	return nil
}

func (e *Entry) facts() int { return len(e.Names) + len(e.Births) + len(e.Identifiers) }

// check refuses a list that has been read, and is empty, too large or inconsistent.
func (l *List) check() error {
	if len(l.Entries) == 0 {
		return errors.New("the list has no entries")
	}
	if len(l.Entries) > MaxEntries {
		return errTooMany
	}
	const fewSkipped = 100
	if l.Skipped > max(fewSkipped, len(l.Entries)) {
		return fmt.Errorf("%d aliases and remarks belong to entries that the list lacks, so the files are not of one list: "+
			"download all its files again, at the same time", l.Skipped)
	}
	seen := make(map[string]bool, len(l.Entries))
	tooLong := func(n Name) bool { return utf8.RuneCountInString(n.Text) > MaxName }
	for i, e := range l.Entries {
		switch {
		case e.ID == "" || len(e.ID) > 100 || seen[e.ID]:
			return fmt.Errorf("entry number %d needs a unique id of at most 100 bytes", i+1)
		case len(e.Names) == 0 && len(e.Identifiers) == 0:
			return fmt.Errorf("the entry %q has neither a name nor an identifier", e.ID)
		case slices.ContainsFunc(e.Names, tooLong):
			return fmt.Errorf("the entry %q has a name of more than %d characters", e.ID, MaxName)
		case max(len(e.Names), len(e.Births), len(e.Identifiers)) > MaxFacts:
			return fmt.Errorf("the entry %q has more than %d names, dates of birth or identifiers", e.ID, MaxFacts)
		}
		seen[e.ID] = true
	}
	return nil
}
