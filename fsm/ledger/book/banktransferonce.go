package book

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// A transfer between two bank accounts of a ledger can reach the books from the application, from staff, or from its two
// lines. This file keeps a second of those ways from booking what a first one has booked.

// ErrTransferBooked refuses a transaction that repeats a transfer which was booked from a statement line. Its detail
// "transactionId" names that booking.
var ErrTransferBooked = fsm.Reject(fsm.Conflict, "transfer_already_booked")

// checkTransferNotBooked refuses a transfer between a bank account and another asset account, if the latest such transfer of
// that amount near its day was booked from a statement line. The other account may be a clearing account, through which the
// application posts a transfer in two halves.
//
// Refusing a different transfer loses nothing, because its own lines will come. A forced transaction is not checked, and it
// becomes the latest transfer, so the application's later ones pass again.
func (c *postingContext) checkTransferNotBooked(t *ledger.Transaction) error {
	if legacyRepeatsBookedTransfers(c.ctx) || t.Overdraft || c.hasLineAt != nil {
		return nil
	}
	all := c.bankAccounts()
	if len(all) < 2 || slices.ContainsFunc(t.Private, namesOriginal) {
		return nil
	}
	for i := range all {
		for _, bound := range all[i].Accounts {
			side := payment.Line{Day: BankDayOf(t.Day), Amount: netDebitOf(t.Postings, bound.ID), Currency: bound.Currency}
			if side.Amount == 0 || !movesOtherAsset(c.ctx, legsOf(t.Postings), side.Amount) {
				continue
			}
			if booking, isBooked := all[i].latestTransferIfBooked(c.ctx, &side); isBooked {
				reason := fmt.Sprintf("repeat the transfer %s, which is already booked from a bank statement; "+
					"if yours is another transfer, send it with force, or leave it to the import of its statement lines", booking)
				return ErrTransferBooked.With(field("postings"), fsm.Text("reason", reason), fsm.Text("transactionId", booking))
			}
		}
	}
	return nil
}

func namesOriginal(m ledger.Member) bool { return m.Name == reversesMember || m.Name == refundsMember }

// legsOf returns two legs for each posting.
func legsOf(postings []ledger.Posting) []ledger.Leg {
	legs := make([]ledger.Leg, 0, 2*len(postings))
	for _, p := range postings {
		legs = append(legs, ledger.Leg{Account: p.Debit, Net: -p.Amount}, ledger.Leg{Account: p.Credit, Net: p.Amount})
	}
	return legs
}

// movesOtherAsset reports whether a transaction that changes a bank account by an amount changes an asset account in the
// opposite direction.
func movesOtherAsset(r store.Reader, legs []ledger.Leg, amount ledger.Amount) bool {
	return slices.ContainsFunc(legs, func(leg ledger.Leg) bool {
		a, _ := ledger.Get(r, leg.Account)
		return a.Kind == ledger.Asset && leg.Net != 0 && (leg.Net > 0) == (amount > 0)
	})
}

// latestTransferIfBooked looks for the latest transfer that gives the bank account a line like side. It returns the id of its
// transaction, if that was posted for a statement line and moves another bank account. It does not read the archive.
func (b *Bank) latestTransferIfBooked(r store.Reader, side *payment.Line) (transaction string, isBooked bool) {
	var latest ledger.Fact
	var latestHeight uint64
	consider := func(height uint64) {
		if height <= latestHeight || ledger.ArchivedAt(r, height) {
			return
		}
		if f := ledger.FactAt(r, height-1); movesOtherAsset(r, f.Legs, side.Amount) {
			latest, latestHeight = f, height
		}
	}
	for u := range b.unstatedNear(r, side) {
		consider(u.Height)
	}
	for height := range heightsOfLines(r, payment.Clue{Tenant: b.Tenant, Currency: side.Currency, Amount: side.Amount}, side.Day) {
		consider(height)
	}
	if latestHeight == 0 || latest.PrivateText(lineMember) == "" || b.Counterpart(r, latest.Legs, side.Currency) == "" {
		return "", false
	}
	return latest.TransactionID(), true
}

// checkTransferIsNew refuses postings that would book a line as a transfer between two bank accounts, if the books may have
// that transfer already.
func (w *waitingLine) checkTransferIsNew(r store.Reader, postings []Posting) error {
	for _, other := range BanksOf(r, w.bank.Ledger()) {
		if other.Tenant == w.bank.Tenant || !other.isMovedBy(r, postings) {
			continue
		}
		refuse := func(format, posted string) error {
			return ErrLineMismatch.With(field("postings"), fsm.Text("reason", fmt.Sprintf(format, other.Name(), posted)), fsm.Text("transactionId", posted))
		}
		if posted, found := w.bank.postedTransfer(r, &w.line, other.Tenant); found {
			return refuse("would book a transfer with the bank account %s again, which the books have as %s; match the line with that transaction instead", posted)
		}
		if posted, found := w.bank.similarTransfer(r, &w.line, &other); found {
			return refuse("would book a transfer with the bank account %s, which the books may already have as %s; "+
				"match this line with that transaction, or else first match that transaction with its own line. "+
				"The console can also match it with several lines, or book a difference", posted)
		}
		if deposit, found := w.line.CreditTakenForDeposit(r, other.Tenant); found {
			return bookedAsDepositError("postings", &deposit)
		}
	}
	return nil
}

// postedTransfer is like unstatedTransfer, for a booking by staff. It also looks among the archived transactions.
func (b *Bank) postedTransfer(r store.Reader, l *payment.Line, counterpart string) (transaction string, found bool) {
	for height := range b.transferCandidates(r, l, counterpart) {
		if posted, fits := b.transferAt(r, height, l, counterpart); fits {
			return posted, true
		}
	}
	return "", false
}

// similarTransfer returns the id of a transaction near a line's day that lacks its line at this bank, and may contain the
// line's transfer with another bank account. It may differ by a bank's charge, have further postings, or go through a clearing
// account.
func (b *Bank) similarTransfer(r store.Reader, l *payment.Line, other *Bank) (transaction string, found bool) {
	bound, _ := b.In(l.Currency)
	first, last := transferDays(l)
	for u := range bound.indexedFrom(r, first) {
		if u.Day > last {
			break
		}
		if posted, resembles := b.resemblesTransfer(r, u, l, other); resembles {
			return posted, true
		}
	}
	for u := range b.unindexedNear(r, l) {
		if posted, resembles := b.resemblesTransfer(r, u, l, other); resembles {
			return posted, true
		}
	}
	return "", false
}

// resemblesTransfer makes the decision of similarTransfer for one transaction, and returns its id. It reads an archived
// transaction only if the amount is close to the line's, which keeps the need for the archive rare.
func (b *Bank) resemblesTransfer(r store.Reader, u Unstated, l *payment.Line, other *Bank) (transaction string, resembles bool) {
	hasCloseAmount := differsByCharge(u.Amount, l.Amount)
	if (u.Amount < 0) != (l.Amount < 0) || (ledger.ArchivedAt(r, u.Height) && !hasCloseAmount) {
		return "", false
	}
	f := ledger.FactAt(r, u.Height-1)
	there := other.Movement(f.Legs, l.Currency)
	isDirect := there != 0 && (differsByCharge(-there, l.Amount) || hasCloseAmount)
	isCleared := u.Amount == l.Amount && movesOtherAsset(r, f.Legs, l.Amount) && b.Counterpart(r, f.Legs, l.Currency) == ""
	return f.TransactionID(), isDirect || isCleared
}

// differsByCharge reports whether two amounts differ by at most a tenth of the second.
func differsByCharge(a, b ledger.Amount) bool { return max(a-b, b-a) <= max(b, -b)/10 }

func (b *Bank) isMovedBy(r store.Reader, postings []Posting) bool {
	for _, bound := range b.Accounts {
		if netDebit(postings, ledger.NameOf(r, bound.ID)) != 0 {
			return true
		}
	}
	return false
}

// depositForTransfer is for a debit that is about to be matched with a transaction. If that is a transfer which lacks its line
// at the other bank, it returns the credit there that was taken for a deposit, as payment.Line.CreditTakenForDeposit does.
func (b *Bank) depositForTransfer(r store.Reader, debit *payment.Line, transaction string) (deposit payment.Line, found bool) {
	if transaction == "" || debit.Names == 0 || !payment.HasSeveralAccounts(r, b.Tenant) {
		return payment.Line{}, false
	}
	height := ledger.HeightOf(transaction)
	counterpart := b.CounterpartAt(r, height, debit.Currency)
	if counterpart == "" || !IsUnstated(r, counterpart, height) {
		return payment.Line{}, false
	}
	return debit.CreditTakenForDeposit(r, counterpart)
}

func bookedAsDepositError(member string, deposit *payment.Line) error {
	reason := fmt.Sprintf("would record a transfer to the bank account %s, whose credit %s has this amount and reference, and is booked as a deposit; "+
		"if that credit is this transfer, undo it first, and otherwise first import the transfer's own credit", payment.BankAccountOf(deposit.Tenant), deposit.External)
	return ErrLineMismatch.With(field(member), fsm.Text("reason", reason))
}
