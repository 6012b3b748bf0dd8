package payment

import (
	"cmp"
	"fmt"
	"slices"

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
	Rejected  Finding = "rejected" // for any other reported reason except "duplicate"

	Checked  Finding = "checked"  // the bank has accepted the file, but may still reject single payouts
	Accepted Finding = "accepted" // the bank will pay it; up to version 4 this also covers Paid
	Paid     Finding = "paid"     // the bank has paid it; since version 5
	Noted    Finding = "noted"    // a status that decides nothing, such as "pending"; since version 5

	Duplicate    Finding = "duplicate"     // rejected, perhaps as a second copy of one that is paid
	Unexplained  Finding = "unexplained"   // rejected or stopped, and the report does not say why
	Contradicted Finding = "contradicted"  // rejected, although the bank had accepted it before
	NameMismatch Finding = "name_mismatch" // the payee's bank knows the account by another name
)

// Accepts reports whether the finding is an acceptance by the bank: Checked, Accepted or Paid.
func (f Finding) Accepts() bool { return f.firmness() > 0 }

// firmness ranks the acceptances by certainty, from 1 for Checked to 3 for Paid. It is 0 for any other finding.
func (f Finding) firmness() int { return 1 + slices.Index([]Finding{Checked, Accepted, Paid}, f) }

// Fails reports whether the bank will not pay the payout.
func (f Finding) Fails() bool { return f == Unpayable || f == Rejected }

// Verdict is a finding about one payout.
type Verdict struct {
	Payout  store.ID `cbor:"1,keyasint"`
	Finding Finding  `cbor:"2,keyasint"`
	// External and Reason are those of the Outcome if the payout fails.
	External string `cbor:"3,keyasint,omitempty"`
	Reason   string `cbor:"4,keyasint,omitempty"`

	Report Report `cbor:"5,keyasint,omitempty" since:"5"`
	// The following describe a rejection.
	HasISOCause  bool `cbor:"6,keyasint,omitempty" since:"5"`
	HintsAtCopy  bool `cbor:"7,keyasint,omitempty" since:"5"` // the text suggests a duplicate, with words such as "already"
	OfFile       bool `cbor:"8,keyasint,omitempty" since:"5"` // the whole file is rejected
	FileWasTaken bool `cbor:"9,keyasint,omitempty" since:"5"` // an earlier report has accepted a part of that file
	// WithholdsCause says that the ISO code only states that the bank gives no reason. Such a rejection may be that of a
	// duplicate, so it fails only a payout that was sent once.
	WithholdsCause bool `cbor:"10,keyasint,omitempty" since:"6"`
	// Refused is set if the report is about a batch that the payout has left. See RequeueBatch.
	Refused uint64 `cbor:"11,keyasint,omitempty" since:"6"`
}

// Verdicts is the input of RecordVerdicts.
type Verdicts struct {
	Tenant string    `cbor:"1,keyasint"`
	Rows   []Verdict `cbor:"2,keyasint"`

	Plan Plan `cbor:"3,keyasint,omitempty" since:"5"`
}

// Heeded is the result of applying one Verdict to its payout.
type Heeded struct {
	Before  Status  `cbor:"1,keyasint"` // the payout's status before the verdict
	Finding Finding `cbor:"2,keyasint"` // the finding that was applied, which earlier reports may have changed
	// Late says that the bank has accepted a payout whose money was given back.
	Late bool `cbor:"3,keyasint,omitempty"`
}

// VerdictsRecorded has a row for each verdict, in order.
type VerdictsRecorded struct {
	Rows []Heeded `cbor:"1,keyasint"`

	Followed Followed `cbor:"2,keyasint,omitempty" since:"5"`
}

// AcceptedLate is the kind of alarm raised for a batch when the bank accepts a payout that had already failed and been
// refunded. The alarm does not block writes, and stays until an operator disarms it.
const AcceptedLate = "payout_accepted_late"

// RecordVerdicts applies the ReportRules to the bank's status reports. Recording the same verdicts again changes nothing.
var RecordVerdicts = fsm.Command[Verdicts, VerdictsRecorded]{
	Name: "payment.record_verdicts/1", Since: 3, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoPayout, wallet.ErrRefConflict},
	Words: fsm.Words{
		Title: "Status report of the bank",
		Act:   "import the bank’s answers on {payouts:Rows} of {Tenant}{returns:Rows}",
		Group: "money",
	},
}

func recordVerdicts(ctx *fsm.Context, c Verdicts) (VerdictsRecorded, error) {
	attributeToFile(ctx, c.Tenant, c.Plan.File)
	if ctx.Actor.Kind != fsm.Operator || len(c.Rows) > MaxBatch {
		return VerdictsRecorded{}, fsm.ErrNotPermitted
	}
	done := VerdictsRecorded{Rows: make([]Heeded, len(c.Rows))}
	followed, err := c.Plan.follow(ctx, len(c.Rows), func(row int, departs bool) (_ func(*RowEffect), err error) {
		v := c.Rows[row]
		p, ok := Get(ctx, c.Tenant, v.Payout)
		if !ok || p.Direction != Out || p.Rail != Bank {
			return nil, ErrNoPayout
		}
		if departs && !p.WasIn(ctx, v.Refused) { // The refund was not approved, so put the payout in doubt instead.
			v.Finding = Unexplained
		}
		before := p
		done.Rows[row], err = p.takeVerdict(ctx, v)
		return func(e *RowEffect) {
			e.ByReport = true
			e.completeForPayout(ctx, &before)
		}, err
	})
	done.Followed = followed
	return done, err
}

// Copies says whether the bank may have received the file of a batch more than once. Only the bank link records uploads, so
// nothing is known about a file that a person has delivered.
type Copies struct {
	Tenant string
	Batch  uint64

	SentOnce          bool // the bank link has uploaded it, with no resend, export or restore since
	Resent            bool
	MayHaveLostResend bool // a restore may have lost the record of a resend
	AwaitsUpload      bool // the bank link has yet to send it
	Rewritten         bool // an operator has got its file after the bank link or another operator had it
}

// CopiesAsked asks the bank link to fill in what it knows about the uploads of a batch.
var CopiesAsked = fsm.NewHook[*Copies]("payment.copies_asked")

func (p *Payment) takeVerdict(ctx *fsm.Context, v Verdict) (Heeded, error) {
	if legacyWeighsVerdicts(ctx) {
		return p.takeVerdictInVersion4(ctx, v)
	}
	if p.WasIn(ctx, v.Refused) {
		return p.takeFormerVerdict(ctx, &v), nil
	}
	a := answer{Verdict: v, payout: p, copies: Copies{Tenant: p.holder(), Batch: p.Out.Batch}}
	if v.Finding.Fails() || p.Status == Failed {
		_ = CopiesAsked.Fire(ctx, &a.copies) // The listener only reads, so there is no error to handle.
	}
	rule := ruleFor(ReportRules, &a)
	heeded := Heeded{Before: p.Status, Finding: cmp.Or(rule.doubt, v.Finding), Late: rule.Result == RaisesAlarm}
	before := *p
	switch rule.Result {
	case ChangesNothing:
		return heeded, nil
	case RaisesAlarm:
		p.raiseAcceptedLate(ctx)
	case BecomesFailed:
		p.Out.Report.update(v.Report)
		return heeded, p.release(ctx, cmp.Or(v.Reason, ReturnedByBank), v.External)
	case GetsDoubt:
		if p.Attention() != InDoubt {
			p.Out.Doubt = heeded.Finding
		}
		p.hardenDoubt(ctx, &v)
		heeded.Finding = p.Out.Doubt
	case GetsNameCheck:
		p.Out.Doubt = NameMismatch
	case EndsNameCheck:
		p.Out.Doubt = ""
	default:
	}
	if v.Finding.firmness() > p.Out.Taken.firmness() {
		p.Out.Taken = v.Finding
	}
	p.Out.Report.update(v.Report)
	if p.Out.Report != before.Out.Report || p.Out.Taken != before.Out.Taken || p.Out.Doubt != before.Out.Doubt {
		payments.Put(ctx, *p)
		p.announce(ctx, &before)
	}
	return heeded, nil
}

func (p *Payment) raiseAcceptedLate(ctx *fsm.Context) {
	fsm.Raise(ctx, fsm.Alarm{Kind: AcceptedLate, Node: fmt.Sprintf("%s/%d", p.holder(), p.Out.Batch),
		Reason: fmt.Sprintf("the bank has accepted payout %s, whose money was given back; ask it which payouts of the batch it pays", p.ID)})
}
