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

// ACHReturnFile identifies the bank's file of ACH returns in which a payout came back. On the statement, a bank credits the
// returns of such a file either one by one or as a single sum.
type ACHReturnFile struct {
	ID  uint64 `cbor:"1,keyasint,omitempty"` // a keyed hash of its records, and never zero
	Day Day    `cbor:"2,keyasint,omitempty"`
	// Sum is the total of the ACH credits that this file is the first to return, whether or not they are known payouts.
	Sum ledger.Amount `cbor:"3,keyasint,omitempty"`
}

// ACHAnswer is the bank's response to the ACH entry of one payout: a return, a reject or a notification of change.
type ACHAnswer struct {
	Payout store.ID `cbor:"1,keyasint"` // if a restore has lost the payout, "po_" followed by its ACHDigits
	Code   string   `cbor:"2,keyasint"` // such as R03 or C01

	// Amount, Reason and File are set for a return. Reason is encrypted.
	Amount ledger.Amount `cbor:"3,keyasint,omitempty"`
	Reason string        `cbor:"4,keyasint,omitempty"`
	File   ACHReturnFile `cbor:"5,keyasint,omitempty"`

	// Details, Old and New are set for a notification of change. Details is as in Correction. Old and New identify the
	// payee's account before and after the change.
	Details string     `cbor:"6,keyasint,omitempty"`
	Old     AccountKey `cbor:"7,keyasint,omitempty"` // zero if the account stays the same
	New     AccountKey `cbor:"8,keyasint,omitempty"`

	// Refused is set if the answer has the trace number from a batch that the payout has left. See RequeueBatch.
	Refused uint64 `cbor:"9,keyasint,omitempty" since:"6"`

	// HasNoReference says of a return that the payout's entry had no deposit reference. So a line of a BAI2 statement that has
	// one is not this return's credit.
	HasNoReference bool `cbor:"10,keyasint,omitempty" since:"6"`
}

// IsChange reports whether the code is that of a notification of change.
func (a *ACHAnswer) IsChange() bool { return strings.HasPrefix(a.Code, "C") }

// mark returns the key by which a repeated response for a payout is recognized. For a notification of change it includes the
// new account, because a bank may send a second notification with the same code and different details.
func (a *ACHAnswer) mark() string {
	if a.IsChange() {
		return fmt.Sprintf("%s:%x", a.Code, uint64(a.New))
	}
	return a.Code
}

// IsDisputed reports whether the return code leaves it unclear who has the money. R24 returns a duplicate entry, whose
// original may have been paid. R61 to R77 dishonour or contest an earlier return.
func (a *ACHAnswer) IsDisputed() bool { return a.Code == "R24" || a.Code >= "R61" && a.Code <= "R77" }

// ACHAnswers is the input of RecordACHAnswers.
type ACHAnswers struct {
	Tenant string      `cbor:"1,keyasint"`
	Rows   []ACHAnswer `cbor:"2,keyasint"`
	Plan   Plan        `cbor:"3,keyasint,omitempty"`
}

// ACHResult is the effect that one ACHAnswer had.
type ACHResult string

// The results.
const (
	ACHBooked   ACHResult = "booked"   // the payout was returned, or its correction was stored
	ACHKnown    ACHResult = "known"    // the payout already had this response, or had come back in another way
	ACHUnbooked ACHResult = "unbooked" // no money has moved, and the alarm ACHReturnUnclear was raised
	ACHKept     ACHResult = "kept"     // a restore has lost the payout; the response applies when it is ordered again
	ACHDoubted  ACHResult = "doubted"  // the bank has rejected the entry, and the payout is in doubt; since version 6
)

// ACHAnswered is the result of RecordACHAnswers. It has one row for each ACHAnswer, in the order of the input.
type ACHAnswered struct {
	Rows     []ACHResult `cbor:"1,keyasint"`
	Followed Followed    `cbor:"2,keyasint,omitempty"`
}

// ACHReturnUnclear is the kind of alarm raised for an ACH return that was not booked, and that a person has to clarify with
// the bank. The alarm does not block writes, and stays until an operator disarms it.
const ACHReturnUnclear = "ach_return_unclear"

// RecordACHAnswers books ACH returns according to the OutcomeRules, and stores notifications of change. Each response is
// applied to its payout only once, so importing the same file again changes nothing.
var RecordACHAnswers = fsm.Command[ACHAnswers, ACHAnswered]{
	Name: "payment.record_ach_answers/1", Since: 5, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoPayout},
	Words: fsm.Words{
		Title: "ACH returns and corrections",
		Act:   "import the bank’s ACH answers on {payouts:Rows} of {Tenant}",
		Group: "money",
	},
}

func recordACHAnswers(ctx *fsm.Context, c ACHAnswers) (ACHAnswered, error) {
	attributeToFile(ctx, c.Tenant, c.Plan.File)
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

// maxAnswers is the number of ACH responses after which a payout accepts no further notification of change. Before version 6
// it also limits how many responses are kept for a payout that a restore has lost.
const maxAnswers = 10

// keepForLost stores a response for a ledger's payout that a restore has lost, so that Enter can apply it when the payout is
// ordered again. It returns ErrNoPayout if there is no such lost payout.
func (a *ACHAnswer) keepForLost(ctx *fsm.Context, tenant string) (ACHResult, error) {
	lost, found := lostPayouts.Get(ctx, a.Payout)
	if !found || !IsBound(ctx, tenant) || !lost.isOf(tenant) {
		return "", ErrNoPayout
	}
	isKept := slices.ContainsFunc(lost.Answers, func(kept ACHAnswer) bool { return kept.mark() == a.mark() })
	if !isKept && !legacyKeepsNoMoreAnswers(ctx, &lost) {
		lost.Answers = append(slices.Clip(lost.Answers), *a)
		lostPayouts.Put(ctx, lost)
	}
	return ACHKept, nil
}

// takeKeptAnswers applies the ACH responses that arrived for a payout while it was lost, and then reloads p from the store.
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
	if result := p.takeFormerACHAnswer(ctx, a); result != "" {
		return result, nil
	}
	if a.IsReject() && !legacyTakesRejectAsReturn(ctx) {
		return p.takeACHReject(ctx, a), nil
	}
	taken := strings.Fields(p.Out.ACH.Codes)
	if slices.Contains(taken, a.mark()) {
		p.noteFileOfUnclearReturn(ctx, a)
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
		// Staff may have failed the payout by hand on the bank's advice. The statement will still show both its debit and
		// the credit for the return.
		p.Out.Bounced = p.Out.Bounced || p.Status == Failed && p.Out.ACH.Trace != ""
		if p.hasLeft() && !p.hasReturnLine(ctx) && p.Out.ACH.ReturnedIn.ID == 0 {
			p.Out.ACH.ReturnedIn = a.File
		}
		p.save(ctx)
		return ACHKnown, nil
	}
	if l, found := p.creditBookedAlready(ctx, a); found {
		p.save(ctx)
		return p.leaveUnbooked(ctx, a, fmt.Sprintf("a credit of %s, which is booked already, may be this return", l.Day)), nil
	}
	p.Out.ACH.ReturnedIn = a.File
	// The return is booked under an id that no statement has. The bank's credit is attached to the payout when it arrives.
	matched, err := p.matchPayout(ctx, &Receipt{External: "RETURN " + string(p.ID), Amount: p.Amount, Currency: p.Currency, Reversal: true, Reason: a.Reason})
	if wallet.ErrRefConflict.Is(err) { // An imported file of outcomes has already used this id.
		matched.Reason, err = OtherFacts, nil
	}
	if err != nil || matched.Reason == "" {
		return ACHBooked, err
	}
	return p.leaveUnbooked(ctx, a, "it cannot be booked ("+matched.Reason+")"), nil
}

// noteFileOfUnclearReturn is for a return that was left unbooked, and that staff have since confirmed by an outcome. With its
// file, the payout can take its credit, also out of a net debit.
func (p *Payment) noteFileOfUnclearReturn(ctx *fsm.Context, a *ACHAnswer) {
	isReturn := !a.IsChange() && !a.IsDisputed() && a.Amount == p.Amount
	if !legacyIgnoresRepeatedReturn(ctx) && isReturn && p.Out.ACH.ReturnedIn.ID == 0 && p.AwaitsReturn(ctx) {
		p.Out.ACH.ReturnedIn = a.File
		p.save(ctx)
	}
}

// leaveUnbooked raises the alarm ACHReturnUnclear for a response that cannot be booked. Each payout gets a separate alarm,
// so that disarming one does not hide the others.
func (p *Payment) leaveUnbooked(ctx *fsm.Context, a *ACHAnswer, cause string) ACHResult {
	reason := fmt.Sprintf("the bank has answered the payout with %s, and no money has moved, because %s; ask the bank, and book its statement line", a.Code, cause)
	fsm.Raise(ctx, fsm.Alarm{Kind: ACHReturnUnclear, Node: p.holder() + "/" + string(p.ID), Reason: reason})
	return ACHUnbooked
}
