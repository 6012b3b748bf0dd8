package payment

import (
	"crypto/sha256"
	"fmt"
	"strconv"

	"coffer/fsm"
	"coffer/store"
)

// The reasons why a ledger's statement line is unmatched, or was dismissed automatically.
const (
	NoMatch         = "no_match"
	Conflicting     = "conflicting_rules" // it names two transactions, or one transaction and another account
	PayoutLost      = "payout_lost"       // it names a payout that a restore has lost
	Split           = "split"             // it was split, and its parts are booked instead
	ReturnedToPayer = "returned_to_payer" // it is a credit that screening has rejected, or a line of that credit's return
)

// AsPosted marks a line that was resolved by a transaction in its ledger. Staff cannot choose it in a Clear.
const AsPosted ClearAs = "posted"

// LineStatus says whether a ledger's statement line is unmatched, booked or dismissed.
type LineStatus string

// The statuses. A line that moves no money itself has none.
const (
	LineWaiting   LineStatus = "waiting"
	LineBooked    LineStatus = "booked"
	LineDismissed LineStatus = "dismissed"
)

// LineState is what has become of a line of a ledger.
type LineState struct {
	Status LineStatus `cbor:"1,keyasint"`
	Reason string     `cbor:"2,keyasint,omitempty"`
	Payout store.ID   `cbor:"3,keyasint,omitempty"`
	// Transaction is the ledger transaction that books the line. A booked line lacks one only if its payout's return came
	// before the debit. The debit and the return then cancel each other, so nothing is posted.
	Transaction string `cbor:"4,keyasint,omitempty"`
}

const (
	linePrefix = "lin_"
	lineDigits = 12 // of the number in an id
)

// ID returns the public id of a ledger's line: its number, followed by a hash of its content. After a restore a different
// line may get the same number, and the hash keeps the two ids distinct.
func (l *Line) ID() store.ID {
	sum := sha256.Sum256(fmt.Appendln(nil, l.Tenant, l.External, l.Amount, l.Currency))
	return store.ID(fmt.Sprintf("%s%0*x%x", linePrefix, lineDigits, l.Number, sum[:10]))
}

// LineByID returns the line of a ledger whose Line.ID is id.
func LineByID(r store.Reader, tenant string, id store.ID) (Line, bool) {
	if len(id) < len(linePrefix)+lineDigits {
		return Line{}, false
	}
	number, err := strconv.ParseUint(string(id[len(linePrefix):][:lineDigits]), 16, 64)
	l, found := LineAt(r, tenant, number)
	if err != nil || !found || l.ID() != id {
		return Line{}, false
	}
	return l, true
}

// newUnmatchedID returns the id for a new Unmatched row. A ledger's line uses Line.ID, so that the client application and
// operators see the same id. The exception is a line that becomes unmatched again after a failed return, which gets a new
// id.
func newUnmatchedID(ctx *fsm.Context, tenant, external, reason string) store.ID {
	if IsBound(ctx, tenant) && reason != ReturnFailed {
		if l, stated := LineOf(ctx, tenant, external); stated {
			return l.ID()
		}
	}
	return ctx.NewID("unm")
}

// State works out what has become of a line of a ledger.
func (l *Line) State(r store.Reader) LineState {
	id := externalOf(l.Tenant, Bank, l.External)
	u, stated := unmatched.Get(r, id)
	switch {
	case stated && u.Waits():
		return LineState{Status: LineWaiting, Reason: u.Reason, Payout: u.Payment}
	case u.Cleared == AsPosted:
		return LineState{Status: LineBooked, Payout: u.Payment, Transaction: u.Transaction}
	case u.Cleared == AsReturn:
		return LineState{Status: LineDismissed, Reason: ReturnedToPayer, Payout: u.Payment}
	}
	p, debit, used := booked(r, id)
	isPayouts := used && p.Currency == l.Currency && p.Amount == max(l.Amount, -l.Amount)
	switch {
	case isPayouts && p.ReturnsLine():
		return LineState{Status: LineDismissed, Reason: ReturnedToPayer, Payout: p.ID}
	case isPayouts && debit:
		return LineState{Status: LineBooked, Payout: p.ID, Transaction: p.Transaction}
	case isPayouts:
		return LineState{Status: LineBooked, Payout: p.ID, Transaction: p.Out.ReturnTransaction}
	case stated:
		return LineState{Status: LineDismissed, Reason: u.Reason, Payout: u.Payment}
	}
	return LineState{}
}

// LineTouched is fired for a line of a ledger whose State may have changed.
var LineTouched = fsm.NewHook[*Line]("payment.line_touched")

func touchLine(ctx *fsm.Context, tenant, external string) {
	if !IsBound(ctx, tenant) {
		traceToPayment(ctx, tenant, external)
		return
	}
	if l, stated := LineOf(ctx, tenant, external); stated {
		_ = LineTouched.Fire(ctx, &l) // The listener only records the change, so there is no error to handle.
	}
}
