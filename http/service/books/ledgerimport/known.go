package ledgerimport

import (
	"maps"
	"strings"
	"unicode"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api/personal"
	"coffer/http/service/books"
)

// lookUp returns the id that a transaction has in the ledger, or nothing. It compares what a journal shows, and not the
// hash of the reference, because a journal has neither metadata nor the order of the postings.
func (f *sorting) lookUp(t *Transaction) (bookedAs string, fault Fault) {
	earlier, found := f.byReference(t.Reference)
	// The file may be an export of this very ledger, or of one that has imported it.
	for _, id := range [...]string{t.ID, strings.TrimPrefix(t.Reference, idPrefix)} {
		if !found && id != "" {
			entry, err := book.FindEntry(f.view, f.ledger.Name, id)
			earlier, found = entry, err == nil
		}
	}
	if found {
		if what := f.difference(&earlier, t); what != "" {
			return earlier.TransactionID(), faultOf("the reference %q is booked already, as transaction %s, but with %s (%s)", t.Reference, earlier.TransactionID(), what, book.ErrReference.Code)
		}
		return earlier.TransactionID(), Fault{}
	}
	for _, alias := range t.aliases() {
		if earlier, found := f.byReference(alias); found && f.difference(&earlier, t) == "" {
			return earlier.TransactionID(), Fault{}
		}
	}
	return "", Fault{}
}

// aliases are the references under which an earlier form of the file may have booked a transaction.
func (t *Transaction) aliases() []string {
	bare := bareReference(t.Reference)
	all := spellings(bare)
	if bare != t.Reference {
		all = append(all, bare)
	}
	if t.ID != "" && idPrefix+t.ID != t.Reference {
		all = append(all, idPrefix+t.ID)
	}
	return all
}

func (f *sorting) byReference(text string) (ledger.Fact, bool) {
	height, found := book.ByReference(f.view, f.ledger.Name, text)
	if !found {
		return ledger.Fact{}, false
	}
	return ledger.FactAt(f.view, height-1), true
}

// difference names what a booked transaction has otherwise, if anything. A description that was
// erased, or that one side lacks, is no difference.
func (f *sorting) difference(earlier *ledger.Fact, t *Transaction) string {
	booked, nets := book.Heading(f.view, earlier), map[string]ledger.Amount{}
	for _, leg := range earlier.Legs {
		if leg.Net != 0 {
			nets[ledger.NameOf(f.view, leg.Account)] = -leg.Net
		}
	}
	wanted := t.nets()
	maps.DeleteFunc(wanted, func(_ string, net ledger.Amount) bool { return net == 0 })
	switch was, is := words(personal.Value[books.Texts](f.people, booked.Texts).Description), words(t.Description); {
	case booked.Day != t.Day:
		return "the date " + booked.Day.String()
	case !maps.Equal(nets, wanted):
		return "other accounts or amounts"
	case was != "" && is != "" && was != is:
		return "another description"
	}
	return ""
}

// words is what stays of a text when a spreadsheet changes its spaces, quotes and dashes.
func words(text string) string {
	return plainNumber(strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, text))
}
