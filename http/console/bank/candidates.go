package bank

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/console"
)

// maxOffered is how many candidates a form lists. All are compared, and the form says if more fit.
const maxOffered = 20

// Why a candidate is suggested, from the weakest reason to the best.
type fit int

const (
	noFit fit = iota
	hasAmount
	hasAccount
	isSimilarTransfer
	hasAmountAndAccount
	isSameTransfer
	namedByLine
)

var fitWords = map[fit]string{
	hasAmount:           "Same amount",
	hasAccount:          "Different amount, but the line’s deposit reference belongs to this account",
	hasAmountAndAccount: "Same amount, and the line’s deposit reference belongs to this account",
	isSimilarTransfer:   "Different amount, but a transfer with the bank account that the line names",
	isSameTransfer:      "Same amount, and a transfer with the bank account that the line names",
	namedByLine:         "The statement line contains this item’s reference",
}

// candidate is a transaction, a payout or a batch without a line.
type candidate struct {
	amount ledger.Amount // with the sign of a line
	fit    fit
	height uint64 // of a transaction
	// describe returns the id and the label. It may need the archive, so it is called only for what may be listed.
	describe func() (id string, label console.HTML)
}

// offer is what the form for matching lists.
type offer struct {
	ticks        []console.Tick
	hasMore      bool // more fit than are listed
	lacksArchive bool
}

// caveat tells the reader what the list leaves out.
func (o *offer) caveat() string {
	switch {
	case o.lacksArchive:
		return " Older transactions could not be compared, because the archive is not mounted."
	case o.hasMore:
		return " Not all possible matches are listed. Search by reference, amount or description to narrow the list."
	}
	return ""
}

// candidates lists the suggestions first. Nothing is booked on a suggestion, because a payer can write any reference.
func (f *lineForms) candidates() (o offer) {
	suggested, isClear, unreadable := f.suggested()
	unlisted := console.TryArchive(func() {
		for i := range suggested {
			f.list(&o, &suggested[i], isClear && i == 0)
		}
		if f.browse {
			f.listOthers(&o, f.payoutCandidates(true), suggested)
		}
	})
	o.lacksArchive = unreadable != nil || unlisted != nil
	return o
}

// suggested returns the candidates that fit the line, the best first, and reports whether the first may be ticked. The error
// says that the archive is missing, so that some may be left out.
func (f *lineForms) suggested() (suggested []candidate, isClear bool, unreadable error) {
	suggested = slices.DeleteFunc(f.payoutCandidates(false), func(c candidate) bool { return c.fit == noFit })
	unreadable = console.TryArchive(func() { f.suggestTransactions(&suggested) })
	slices.SortStableFunc(suggested, func(a, b candidate) int { return cmp.Compare(b.fit, a.fit) })
	return suggested, unreadable == nil && f.isClear(suggested), unreadable
}

// isClear reports whether the first suggestion may be ticked. It must be the only one with its reason. An equal
// amount is not enough if other lines have that amount too, because the candidate may then wait for another payer's line.
func (f *lineForms) isClear(suggested []candidate) bool {
	switch {
	case len(suggested) == 0, suggested[0].fit == hasAccount, suggested[0].fit == isSimilarTransfer, f.u.Undone:
		return false
	case MayCountTwice(&f.u) && (suggested[0].fit != hasAmountAndAccount || !f.v.MayBePosted(&f.u)):
		return false
	case len(suggested) > 1 && suggested[1].fit == suggested[0].fit:
		return false
	}
	return suggested[0].fit > hasAmount || !f.isAmountCommon() && !f.mayAwaitOtherLine(&suggested[0])
}

// mayAwaitOtherLine reports whether a candidate is a deposit whose own line would have a pay-in reference that this line lacks.
func (f *lineForms) mayAwaitOtherLine(c *candidate) (found bool) {
	if c.height == 0 {
		return false
	}
	unreadable := console.TryArchive(func() { _, found = f.otherPayee(c.height) })
	return found || unreadable != nil
}

func (f *lineForms) isAmountCommon() bool {
	stated, _ := payment.LineOf(f.v.View, f.u.Tenant, f.u.External)
	clue := payment.Clue{Tenant: f.u.Tenant, Currency: f.u.Currency, Amount: f.sum()}
	for other := range payment.Lines(f.v.View, clue, stated.Day.Plus(-payment.LateEntryDays), stated.Day.Plus(payment.LateEntryDays)) {
		if other.Number != stated.Number {
			return true
		}
	}
	return false
}

// listOthers adds the payouts and transactions that are not suggested.
func (f *lineForms) listOthers(o *offer, payouts, suggested []candidate) {
	for i := range payouts {
		if payouts[i].fit == noFit {
			f.list(o, &payouts[i], false)
		}
	}
	isSuggested := map[uint64]bool{}
	for _, c := range suggested {
		isSuggested[c.height] = true
	}
	for u := range f.unstated().All() {
		if o.hasMore {
			return
		}
		if !isSuggested[u.Height] {
			f.list(o, new(f.transaction(u, noFit)), false)
		}
	}
}

// list adds a candidate that the search finds, or notes that the list is full.
func (f *lineForms) list(o *offer, c *candidate, isTicked bool) {
	if o.hasMore {
		return
	}
	id, label := c.describe()
	if c.fit != noFit {
		label += console.Text(" <small>Suggested: %v</small>", fitWords[c.fit])
	}
	if !f.searchFinds(c, id, label) {
		return
	}
	if len(o.ticks) == maxOffered {
		o.hasMore = true
		return
	}
	o.ticks = append(o.ticks, console.Tick{
		Value: id, Label: label, Amount: console.Change(c.amount, f.u.Currency), Units: int64(c.amount),
		On: isTicked, IsSure: isTicked && c.fit >= hasAmountAndAccount && c.amount == f.sum(),
	})
}

func (f *lineForms) searchFinds(c *candidate, id string, label console.HTML) bool {
	text := strings.ToLower(id + " " + string(label))
	if strings.Contains(text, strings.ToLower(string(console.Plain(f.search)))) {
		return true
	}
	if height, isReference := book.ByReference(f.v.View, f.u.Ledger(), f.search); isReference {
		return height == c.height
	}
	amount, err := money.ReadAmount(strings.TrimLeft(f.search, "+-−"), f.u.Currency)
	return err == nil && ledger.Amount(amount) == max(c.amount, -c.amount)
}
