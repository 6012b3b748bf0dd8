package payment

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Reopening is the input of ReopenLine.
type Reopening struct {
	ID store.ID `cbor:"1,keyasint"` // of the Unmatched
}

// Rejections of ReopenLine.
var (
	ErrNotDismissed = fsm.Reject(fsm.Conflict, "line_not_dismissed")
	// ErrRecallEnded rejects reopening a credit that the bank has taken back. The recall is already resolved, so nothing
	// would withhold the money if staff then booked the credit.
	ErrRecallEnded = fsm.Reject(fsm.Conflict, "recall_has_ended")
)

// RecallEndedAdvice is the explanation that every interface shows with ErrRecallEnded.
const RecallEndedAdvice = "The line belongs to a recall that is dismissed or booked, so its money may have left the bank. If the recall is dismissed, reopen the recall first. If it is booked in a ledger, undo that booking first."

// ReopenLine makes a statement line that a person has dismissed unmatched again, under the same id. It posts nothing, and
// needs the same roles and approvals as the dismissal.
var ReopenLine = fsm.Command[Reopening, Unmatched]{
	Name: "payment.reopen_line/1", Since: 6, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNotDismissed, ErrRecallEnded},
	Words: fsm.Words{
		RequestTitle: "Reopening of a statement line",
		Act:          "reopen {line:ID}",
		Button:       "Reopen the line",
		Warning:      "No balance changes, and the line becomes unmatched again. If its amount is already in the books, booking the line would count that money twice.",
		Group:        "money",
	},
	Guard: fsm.Guard[Reopening]{
		Operators: func(r store.Reader, _ Reopening) bool { return !legacyDismissesAlone(r) },
		Roles:     []string{identity.Treasurer},
		Staff:     reopeningRule,
	},
}

func reopeningRule(r store.Reader, name string, c Reopening) (fsm.Rule, error) {
	u := UnmatchedByID(r, c.ID)
	rule := fsm.Rule{Subject: string(u.ID)}
	if u.Ledger() != name || !IsBound(r, name) || !u.MayReopen(r) {
		return rule, ErrNotDismissed
	}
	return rule, nil
}

// MayReopen reports whether a person has dismissed the statement line, and it has been neither booked as a payment nor split
// since. A dismissal is recognized by its note in Ending, which a line closed by a payout or by a manual entry does not
// have.
func (u *Unmatched) MayReopen(r store.Reader) bool {
	if u.Rail != Bank || !u.isDismissed() || u.Ending == "" {
		return false
	}
	id := externalOf(u.Tenant, Bank, u.External)
	_, _, isBooked := booked(r, id)
	return !isBooked && !splits.Has(r, id)
}

func reopenLine(ctx *fsm.Context, c Reopening) (Unmatched, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Unmatched{}, fsm.ErrNotPermitted
	}
	u := UnmatchedByID(ctx, c.ID)
	if !identity.Operates(ctx, ctx.Actor, u.Ledger()) || !u.MayReopen(ctx) {
		return Unmatched{}, ErrNotDismissed
	}
	l, _ := LineOf(ctx, u.Tenant, u.External)
	if !u.Debit && l.hasEndedRecall(ctx) {
		return Unmatched{}, ErrRecallEnded
	}
	u.waitAgain(ctx, &l)
	return u, nil
}

// hasEndedRecall reports whether the credit l was taken back by a recall that is already resolved. If l is itself the
// reversal of a recall, it reports whether that recall is dismissed, because the two lines then cancel each other.
func (l *Line) hasEndedRecall(r store.Reader) bool {
	credit := l.uncut(r)
	for _, other := range slices.Concat(credit.linesWithItsIDs(r)...) {
		recall, isSetAside := FindUnmatched(r, l.Tenant, Bank, other.External)
		isRecall := other.Amount < 0 && other.Reversal
		waits := isSetAside && recall.Waits()
		if !isRecall || waits {
			continue
		}
		if credit.Reversal && recall.isDismissed() && other.Amount == -credit.Amount {
			return true
		}
		recalled, _ := other.findCredits(r)
		if !credit.Reversal && slices.Contains(recalled, credit.External) {
			return true
		}
	}
	return false
}

// uncut returns the original statement line from which a piece was cut. For a line that is not a piece, it returns the line
// itself. It relies on the format of the ids that addPiece gives out.
func (l *Line) uncut(r store.Reader) Line {
	whole := *l
	for whole.IsPiece {
		end := strings.LastIndex(whole.External, "+")
		whole, _ = LineOf(r, l.Tenant, whole.External[:end])
	}
	return whole
}
