package payment

import (
	"cmp"
	"strings"

	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// TracedLines returns the statement lines that have booked the entry at a height or are matched with it, in the order of
// their import. It knows those that were cleared from version 6 on.
func TracedLines(r store.Reader, height uint64) (traced []Line) {
	for _, t := range traces.Scan(r, store.Uint64(height), nil) {
		l, _ := LineAt(r, t.Tenant, t.Line)
		traced = append(traced, l)
	}
	return traced
}

// BankLine describes the line as one that stands for the entry at a height.
func (l *Line) BankLine(r store.Reader, height uint64) ledgerchain.BankLine {
	line := ledgerchain.BankLine{Index: height - 1, Reference: l.External, Statement: l.statementName(r)}
	if !l.Undated {
		line.Date = l.Day.String()
	}
	return line
}

// statementName names the statement that has reported the line. A line from before version 6 does not have the
// bank's id of it, so the name is then made of the statement's number and closing day, if a statement with balances is known.
func (l *Line) statementName(r store.Reader) string {
	if l.ReportedIn != "" {
		return l.ReportedIn
	}
	s, _ := l.Statement(r)
	return StatementName("", s.Sequence, s.Closing.Day)
}

// StatementName names a statement by the bank's id of it, its number and its closing day, as in "STMT-7 no. 41 of 2026-03-05".
// It leaves out what is empty or zero.
func StatementName(id, sequence string, closing Day) string {
	name := id
	if sequence != "" {
		name += " no. " + sequence
	}
	if closing != 0 {
		name = cmp.Or(name, "statement") + " of " + closing.String()
	}
	return strings.TrimSpace(name)
}

// RecordLookup finds out what an entry of a domain with transaction records of its own was posted for. It returns the payment
// that carries the record, or else the bank's id of a debit that staff have charged to a customer. Both are zero for an entry
// of another domain.
type RecordLookup func(r store.Reader, tenant string, f *ledger.Fact) (carrier Payment, external string)

var recordLookups []RecordLookup

// AddRecordLookup must be called while the program starts, by each domain whose payments are Carried. This package cannot import them.
func AddRecordLookup(lookup RecordLookup) { recordLookups = append(recordLookups, lookup) }

// UntracedLine returns the line of a payment API's entry that has no trace because the line was cleared before version 6.
// It goes by what the entry names.
func UntracedLine(r store.Reader, f *ledger.Fact) (Line, bool) {
	movement := bankMovement(f)
	if movement == 0 && f.Kind != releaseEntry {
		return Line{}, false
	}
	u := UnmatchedByID(r, store.ID(f.PrivateText(unmatchedID)))
	if u.ID != "" {
		return LineOf(r, u.Tenant, u.External)
	}
	a, _ := ledger.Get(r, f.Legs[0].Account)
	p, external := paymentOfEntry(r, a.Tenant, f)
	isReturn := p.Direction != Funding && (p.Direction == Out) == (movement >= 0)
	switch {
	case external != "":
	case p.Rail != Bank:
		return Line{}, false
	case p.ReturnsLine() && p.Transaction == f.TransactionID():
		external = p.Out.Line
	case p.ReturnsLine() && p.Height == 0 && p.Status == Failed, isReturn:
		external = p.Out.ReturnedBy
	default:
		external = p.debitOrCredit(r)
	}
	u, isSetAside := FindUnmatched(r, p.holder(), Bank, external)
	if isSetAside && u.Waits() {
		return Line{}, false
	}
	return LineOf(r, p.holder(), external)
}

// debitOrCredit returns the id under which the bank has booked the payment itself. For a payout that was settled before its
// line came, that is the id of the line that was attached to it.
func (p *Payment) debitOrCredit(r store.Reader) string {
	if p.Out.SettledBy != ByLine || !debitsOfPayment.Ready(r) {
		return p.External
	}
	for _, u := range debitsOfPayment.Scan(r, p.ID, nil) {
		if u.isAttachedTo(p) {
			return u.External
		}
	}
	return p.External
}

func paymentOfEntry(r store.Reader, tenant string, f *ledger.Fact) (p Payment, external string) {
	p, found := payments.Get(r, cmp.Or(NamedIn(f), store.ID(f.PrivateText(fundingID))))
	if found {
		return p, ""
	}
	for _, lookup := range recordLookups {
		p, external = lookup(r, tenant, f)
		if p.ID != "" || external != "" {
			return p, external
		}
	}
	p, _ = byTransaction.Get(r, store.Text(f.Transaction()))
	return p, ""
}

// bankMovement returns by how much an entry of a payment API changes the money at the bank. It has the sign of a line.
func bankMovement(f *ledger.Fact) (movement ledger.Amount) {
	for _, leg := range f.Legs {
		code, _, _ := strings.Cut(string(leg.Account), ":")
		isClearing := code == ledger.Funding || code == ledger.Payout
		if code == ledger.Bank || isClearing && ledger.RailOf(leg.Account) == Bank {
			movement -= leg.Net
		}
	}
	return movement
}
