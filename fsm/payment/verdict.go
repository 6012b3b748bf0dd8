package payment

import (
	"cmp"
	"fmt"

	"coffer/fsm"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Finding is what a bank's status report says of a payout.
type Finding string

// The findings. Only the first two can fail a payout.
const (
	// Unpayable is a rejection that every copy of the payout would get, as for a closed account.
	Unpayable Finding = "unpayable"
	Rejected  Finding = "rejected" // for any other reason that is stated and is not "duplicate"

	Checked  Finding = "checked"  // its file was taken, and the bank may still reject single payouts
	Accepted Finding = "accepted" // the bank will pay it, or has

	Duplicate    Finding = "duplicate"     // rejected, perhaps as a second copy of one that is paid
	Unexplained  Finding = "unexplained"   // rejected or stopped, and the report does not say why
	Contradicted Finding = "contradicted"  // rejected, although the bank has taken it before
	NameMismatch Finding = "name_mismatch" // the payee's bank knows the account by another name
)

// Accepts reports whether the bank has taken the payout.
func (f Finding) Accepts() bool { return f == Checked || f == Accepted }

// Fails reports whether the bank will not pay the payout.
func (f Finding) Fails() bool { return f == Unpayable || f == Rejected }

// Verdict is a finding about one payout.
type Verdict struct {
	Payout  store.ID `cbor:"1,keyasint"`
	Finding Finding  `cbor:"2,keyasint"`
	// External and Reason are those of the Outcome if the payout fails.
	External string `cbor:"3,keyasint,omitempty"`
	Reason   string `cbor:"4,keyasint,omitempty"`
}

// Verdicts is the input of RecordVerdicts.
type Verdicts struct {
	Tenant string    `cbor:"1,keyasint"`
	Rows   []Verdict `cbor:"2,keyasint"`
}

// Heeded is what one verdict has met, and how it was taken.
type Heeded struct {
	Before  Status  `cbor:"1,keyasint"` // of the payout
	Finding Finding `cbor:"2,keyasint"` // in the light of earlier verdicts
	// Late says that the bank has accepted a payout whose money was given back.
	Late bool `cbor:"3,keyasint,omitempty"`
}

// VerdictsRecorded has a row for each verdict, in order.
type VerdictsRecorded struct {
	Rows []Heeded `cbor:"1,keyasint"`
}

// AcceptedLate is the kind of the alarm about a batch that the bank has accepted after its
// rejection had given the money back. It stops no write, and an operator disarms it.
const AcceptedLate = "payout_accepted_late"

// RecordVerdicts remembers what a bank has accepted, and fails what it certainly will not pay.
// Money that may have left is never given back: any other rejection leaves its payout under way
// and in doubt, until a statement or a person ends it. The same verdicts once more change nothing.
var RecordVerdicts = fsm.Command[Verdicts, VerdictsRecorded]{
	Name: "payment.record_verdicts/1", Since: 3, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoPayout, wallet.ErrRefConflict},
}

func recordVerdicts(ctx *fsm.Context, c Verdicts) (VerdictsRecorded, error) {
	ctx.AttributeToBank()
	if ctx.Actor.Kind != fsm.Operator || len(c.Rows) > MaxBatch {
		return VerdictsRecorded{}, fsm.ErrNotPermitted
	}
	done := VerdictsRecorded{Rows: make([]Heeded, len(c.Rows))}
	for i, v := range c.Rows {
		p, ok := Get(ctx, c.Tenant, v.Payout)
		if !ok || p.Direction != Out || p.Rail != Bank {
			return VerdictsRecorded{}, ErrNoPayout
		}
		v.Finding = p.weigh(v.Finding)
		done.Rows[i] = Heeded{Before: p.Status, Finding: v.Finding, Late: p.acceptedLate(v.Finding)}
		if err := p.heed(ctx, v); err != nil {
			return VerdictsRecorded{}, err
		}
	}
	return done, nil
}

// weigh turns a rejection into a doubt if earlier reports say that another copy may be paid.
func (p *Payment) weigh(f Finding) Finding {
	switch {
	case !f.Fails():
		return f
	case p.Out.Doubt != "" && p.Out.Doubt != NameMismatch:
		return p.Out.Doubt
	case p.Out.Taken == Accepted, p.Out.Taken == Checked && f != Unpayable:
		return Contradicted
	}
	return f
}

func (p *Payment) acceptedLate(f Finding) bool {
	return f == Accepted && p.Out.Taken != Accepted && p.Status == Failed && !p.Out.Bounced
}

// heed applies a verdict to its payout. The caller has already decided which finding counts.
func (p *Payment) heed(ctx *fsm.Context, v Verdict) error {
	mayReplaceDoubt := p.Out.Doubt == "" || p.Out.Doubt == NameMismatch
	switch {
	case p.acceptedLate(v.Finding):
		p.Out.Taken = Accepted
		fsm.Raise(ctx, fsm.Alarm{Kind: AcceptedLate, Node: fmt.Sprintf("%s/%d", p.holder(), p.Out.Batch),
			Reason: fmt.Sprintf("the bank has accepted payout %s, whose money was given back; ask it which payouts of the batch it pays", p.ID)})
	case p.Status != Submitted:
		return nil
	case v.Finding.Fails():
		return p.release(ctx, cmp.Or(v.Reason, ReturnedByBank), v.External)
	case v.Finding.Accepts() && p.Out.Taken != Accepted:
		p.Out.Taken = v.Finding
	case !v.Finding.Accepts() && mayReplaceDoubt:
		p.Out.Doubt = v.Finding
	default:
		return nil
	}
	payments.Put(ctx, *p)
	return nil
}
