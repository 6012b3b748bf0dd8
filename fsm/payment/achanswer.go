package payment

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// ACHReturnFile is the file that has returned a payout. Banks credit its returns singly, or as one sum.
type ACHReturnFile struct {
	ID  uint64        `cbor:"1,keyasint,omitempty"` // a keyed hash of its records, and never zero
	Day Day           `cbor:"2,keyasint,omitempty"`
	Sum ledger.Amount `cbor:"3,keyasint,omitempty"` // of all credits that it is the first to return, whether or not they are payouts
}

// ACHAnswer is a return or a notification of change that is about one payout.
type ACHAnswer struct {
	Payout store.ID `cbor:"1,keyasint"` // for one that a restore has lost, "po_" and its ACHDigits
	Code   string   `cbor:"2,keyasint"` // such as R03 or C01

	// These belong to a return. The reason is encrypted.
	Amount ledger.Amount `cbor:"3,keyasint,omitempty"`
	Reason string        `cbor:"4,keyasint,omitempty"`
	File   ACHReturnFile `cbor:"5,keyasint,omitempty"`

	// These belong to a notification. See Correction for the details.
	Details string     `cbor:"6,keyasint,omitempty"`
	Old     AccountKey `cbor:"7,keyasint,omitempty"` // zero if the account stays the same
	New     AccountKey `cbor:"8,keyasint,omitempty"`
}

// IsChange reports whether the code is that of a notification of change.
func (a *ACHAnswer) IsChange() bool { return strings.HasPrefix(a.Code, "C") }

// mark tells the answers of a payout apart. A bank may send a second notification with the same code and other details.
func (a *ACHAnswer) mark() string {
	if a.IsChange() {
		return fmt.Sprintf("%s:%x", a.Code, uint64(a.New))
	}
	return a.Code
}

// IsDisputed reports whether a return leaves open where the money is. R24 returns a duplicate, whose twin
// may be paid. R61 to R77 dishonour or contest an earlier return.
func (a *ACHAnswer) IsDisputed() bool { return a.Code == "R24" || a.Code >= "R61" && a.Code <= "R77" }

// ACHAnswers is the input of RecordACHAnswers.
type ACHAnswers struct {
	Tenant string      `cbor:"1,keyasint"`
	Rows   []ACHAnswer `cbor:"2,keyasint"`
	Plan   Plan        `cbor:"3,keyasint,omitempty"`
}

// ACHResult is what an answer has done.
type ACHResult string

// The results.
const (
	ACHBooked   ACHResult = "booked"   // the payout has come back, or has a correction
	ACHKnown    ACHResult = "known"    // it has had this answer, or has come back in another way
	ACHUnbooked ACHResult = "unbooked" // no money has moved, and the alarm ACHReturnUnclear is up
	ACHKept     ACHResult = "kept"     // it counts when the lost payout is ordered again
)

// ACHAnswered has a result for each answer, in order.
type ACHAnswered struct {
	Rows     []ACHResult `cbor:"1,keyasint"`
	Followed Followed    `cbor:"2,keyasint,omitempty"`
}

// ACHReturnUnclear is the kind of the alarm about a return that has moved no money, and that a person has to
// settle with the bank. It stops no write, and an operator disarms it.
const ACHReturnUnclear = "ach_return_unclear"

// RecordACHAnswers applies the OutcomeRules to returns, and keeps notifications of change. A payout takes each
// answer once, so a file that comes again changes nothing.
var RecordACHAnswers = fsm.Command[ACHAnswers, ACHAnswered]{
	Name: "payment.record_ach_answers/1", Since: 5, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoPayout},
	Words: fsm.Words{
		Title: "ACH returns and corrections",
		Act:   "import the bank’s ACH answers on {payouts:Rows} of {Tenant}",
		Group: "money",
	},
}

func recordACHAnswers(ctx *fsm.Context, c ACHAnswers) (ACHAnswered, error) {
	ctx.AttributeToBank()
	if ctx.Actor.Kind != fsm.Operator || len(c.Rows) > MaxBatch {
		return ACHAnswered{}, fsm.ErrNotPermitted
	}
	ctx.Bulk()
	done := ACHAnswered{Rows: make([]ACHResult, len(c.Rows))}
	followed, err := c.Plan.follow(ctx, len(c.Rows), func(row int, departs bool) (_ func(*RowEffect), err error) {
		a := &c.Rows[row]
		p, _ := Get(ctx, c.Tenant, a.Payout)
		before := p
		switch {
		case p.Direction != Out || p.Rail != Bank:
			done.Rows[row], err = a.keepForLost(ctx, c.Tenant)
		case departs:
			done.Rows[row] = p.leaveUnbooked(ctx, a, "two people have approved its file without it")
		default:
			done.Rows[row], err = p.takeACHAnswer(ctx, a)
		}
		return func(e *RowEffect) {
			e.ByReturn = true
			e.completeForPayout(ctx, &before)
		}, err
	})
	done.Followed = followed
	return done, err
}

// maxAnswers is after how many answers a payout takes no further notification. Before version 6 no more are kept for a lost payout.
const maxAnswers = 10

// keepForLost keeps an answer for Enter.
func (a *ACHAnswer) keepForLost(ctx *fsm.Context, tenant string) (ACHResult, error) {
	lost, found := lostPayouts.Get(ctx, a.Payout)
	if !found || !IsBound(ctx, tenant) {
		return "", ErrNoPayout
	}
	isKept := slices.ContainsFunc(lost.Answers, func(kept ACHAnswer) bool { return kept.mark() == a.mark() })
	hasRoom := ctx.Version >= 6 || len(lost.Answers) < maxAnswers
	if !isKept && hasRoom {
		lost.Answers = append(slices.Clip(lost.Answers), *a)
		lostPayouts.Put(ctx, lost)
	}
	return ACHKept, nil
}

// takeKeptAnswers applies the answers that have come for a payout while it was lost, and reads it again.
func (p *Payment) takeKeptAnswers(ctx *fsm.Context, answers []ACHAnswer) error {
	for i := range answers {
		*p, _ = payments.Get(ctx, p.ID)
		if _, err := p.takeACHAnswer(ctx, &answers[i]); err != nil {
			return err
		}
	}
	*p, _ = payments.Get(ctx, p.ID)
	return nil
}

func (p *Payment) takeACHAnswer(ctx *fsm.Context, a *ACHAnswer) (ACHResult, error) {
	taken := strings.Fields(p.Out.ACH.Codes)
	if slices.Contains(taken, a.mark()) {
		return ACHKnown, nil
	}
	if a.IsChange() && len(taken) >= maxAnswers {
		return p.leaveUnbooked(ctx, a, fmt.Sprintf("it has had %d answers", maxAnswers)), nil
	}
	p.Out.ACH.Codes += " " + a.mark()
	switch {
	case a.IsChange():
		p.correct(ctx, a)
		return ACHBooked, nil
	case a.IsDisputed():
		p.Out.Report.Reason = cmp.Or(p.Out.Report.Reason, a.Code)
		p.save(ctx)
		return p.leaveUnbooked(ctx, a, "that code does not say who has the money"), nil
	case a.Amount != p.Amount:
		return p.leaveUnbooked(ctx, a, "the return has another amount"), nil
	}
	p.Out.Report.Reason = a.Code
	if p.Status == Returned || p.Status == Failed {
		// People may have failed it on the bank's word. The statement still has its debit and its credit.
		p.Out.Bounced = p.Out.Bounced || p.Status == Failed && p.Out.ACH.Trace != ""
		if p.hasLeft() && !p.hasReturnLine(ctx) && p.Out.ACH.ReturnedIn.ID == 0 {
			p.Out.ACH.ReturnedIn = a.File
		}
		p.save(ctx)
		return ACHKnown, nil
	}
	if l, found := p.creditBookedAlready(ctx, a.File); found {
		p.save(ctx)
		return p.leaveUnbooked(ctx, a, fmt.Sprintf("a credit of %s, which is booked already, may be this return", l.Day)), nil
	}
	p.Out.ACH.ReturnedIn = a.File
	// No statement has this id, so the bank's credit is attached when it comes.
	matched, err := p.matchPayout(ctx, &Receipt{External: "RETURN " + string(p.ID), Amount: p.Amount, Currency: p.Currency, Reversal: true, Reason: a.Reason})
	if wallet.ErrRefConflict.Is(err) { // A file of outcomes has used that id.
		matched.Reason, err = OtherFacts, nil
	}
	if err != nil || matched.Reason == "" {
		return ACHBooked, err
	}
	return p.leaveUnbooked(ctx, a, "it cannot be booked ("+matched.Reason+")"), nil
}

// leaveUnbooked raises an alarm of its own for each payout, so that disarming one hides no other.
func (p *Payment) leaveUnbooked(ctx *fsm.Context, a *ACHAnswer, cause string) ACHResult {
	reason := fmt.Sprintf("the bank has answered the payout with %s, and no money has moved, because %s; ask the bank, and book its statement line", a.Code, cause)
	fsm.Raise(ctx, fsm.Alarm{Kind: ACHReturnUnclear, Node: p.holder() + "/" + string(p.ID), Reason: reason})
	return ACHUnbooked
}
