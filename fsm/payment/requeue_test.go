package payment_test

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

var (
	firstBatch   = payment.BatchNumber{Tenant: identity.AEVION, Number: 1}
	requeueFirst = payment.Requeuing{Tenant: identity.AEVION, Number: 1, Reference: "CASE-1"}
)

// refusedFile is batch 1 with two payouts. An operator acts.
type refusedFile struct {
	*counter
	ids []store.ID
}

func openRefusedFile(b *bank.Bank) *refusedFile {
	c := open(b, true)
	return &refusedFile{counter: c, ids: []store.ID{c.approved(100), c.submitted(200)}}
}

func (f *refusedFile) requeue() int64 {
	f.Helper()
	return fsmtest.Must(f.Machine, payment.RequeueBatch, requeueFirst).Count
}

// hears records verdicts about the first payout.
func (f *refusedFile) hears(verdicts ...payment.Verdict) {
	f.Helper()
	for _, v := range verdicts {
		v.Payout = f.ids[0]
		fsmtest.Must(f.Machine, payment.RecordVerdicts, payment.Verdicts{Tenant: identity.AEVION, Rows: []payment.Verdict{v}})
	}
}

func (f *refusedFile) answered(a payment.ACHAnswer) {
	f.Helper()
	a.Payout = f.ids[0]
	fsmtest.Must(f.Machine, payment.RecordACHAnswers, payment.ACHAnswers{Tenant: identity.AEVION, Rows: []payment.ACHAnswer{a}})
}

func (f *refusedFile) ends(returned bool) {
	f.Helper()
	rows := []payment.Outcome{{Payout: f.ids[0], Returned: returned, External: "letter"}}
	fsmtest.Must(f.Machine, payment.ImportOutcomes, payment.Outcomes{Tenant: identity.AEVION, Rows: rows})
}

// debited records a debit of today that names nothing.
func (f *refusedFile) debited(amount ledger.Amount) {
	f.Helper()
	var p payment.Payment
	f.Read(func(v *store.View) { p, _ = payment.Get(v, identity.AEVION, f.ids[0]) })
	l := payment.Line{Number: 1, Day: payment.DayOf(f.Clock), Amount: -amount, Currency: p.Currency}
	fsmtest.Must(f.Machine, payment.RecordLines, payment.Step{Tenant: identity.AEVION, Lines: []payment.Stated{{Line: l, Receipt: payment.Receipt{External: "D"}}}})
}

// wants compares the status, the batch and the doubt of both payouts.
func (f *refusedFile) wants(status payment.Status, batch uint64, doubt payment.Finding) {
	f.Helper()
	f.Read(func(v *store.View) {
		for _, id := range f.ids {
			p, _ := payment.Get(v, identity.AEVION, id)
			f.Equal([]any{p.Status, p.Out.Batch, p.Out.Doubt}, []any{status, batch, doubt})
		}
	})
}

func requeueRefusals() []bank.Refusal {
	return []bank.Refusal{
		bank.On(payment.RequeueBatch.Name, "not_permitted", func(b *bank.Bank) error { return bank.Submit(b, payment.RequeueBatch, requeueFirst) }),
		bank.On(payment.RequeueBatch.Name, "batch_not_requeued", func(b *bank.Bank) error {
			b.As(operator)
			return bank.Submit(b, payment.RequeueBatch, requeueFirst)
		}),
		bank.On(payment.FailLeftOut.Name, "payout_may_be_debited", func(b *bank.Bank) error {
			f := openRefusedFile(b)
			f.requeue()
			f.debited(7)
			fsmtest.Must(f.Machine, payment.LeaveOut, payment.Omissions{Tenant: identity.AEVION, Payouts: []payment.Omission{{Payout: f.ids[0]}}})
			return bank.Submit(b, payment.FailLeftOut, payment.Omitted{Tenant: identity.AEVION, Payout: f.ids[0]})
		}),
		bank.On(payment.NoteRewrite.Name, "not_permitted", func(b *bank.Bank) error { return bank.Submit(b, payment.NoteRewrite, firstBatch) }),
		bank.On(payment.NoteRewrite.Name, "batch_requeued", func(b *bank.Bank) error {
			openRefusedFile(b).requeue()
			return bank.Submit(b, payment.NoteRewrite, firstBatch)
		}),
	}
}

func TestRequeuedPayoutsKeepTheirMoneyHeldAndLeaveInANewBatch(t *testing.T) {
	f := openRefusedFile(bank.New(t, fsmtest.Options{}))
	held := f.left(payment.Bank)
	f.hears(payment.Verdict{Finding: payment.Unexplained, Report: payment.Report{Status: "RJCT"}})
	f.answered(payment.ACHAnswer{Code: "REJ06030"})
	f.Equal(f.requeue(), int64(2))
	f.wants(payment.Approved, 0, "")
	f.Equal([]any{f.left(payment.Bank), slices.Contains(f.alarms(), "payout_in_doubt aevion")}, []any{held, false})
	fsmtest.Must(f.Machine, payment.ExportPayouts, exportAll)
	f.wants(payment.Submitted, 2, "")
}

func TestAFailedPayoutStaysInItsRefusedBatch(t *testing.T) {
	f := openRefusedFile(bank.New(t, fsmtest.Options{}))
	f.ends(true)
	f.Equal([]any{f.requeue(), f.status(f.ids[0]), f.status(f.ids[1])}, []any{int64(1), payment.Failed, payment.Approved})
}

func TestABatchThatTheBankMayPayIsNotRequeued(t *testing.T) {
	unexplained := payment.Verdict{Finding: payment.Unexplained}
	for reason, before := range map[string]func(*refusedFile){
		"has accepted":   func(f *refusedFile) { f.hears(payment.Verdict{Finding: payment.Checked}) },
		"has paid":       func(f *refusedFile) { f.ends(false) },
		"(duplicate)":    func(f *refusedFile) { f.hears(unexplained, payment.Verdict{Finding: payment.Duplicate}) },
		"(contradicted)": func(f *refusedFile) { f.hears(unexplained, payment.Verdict{Finding: payment.Contradicted}) },
		"(unexplained)": func(f *refusedFile) {
			f.hears(payment.Verdict{Finding: payment.Unexplained, Report: payment.Report{Status: "BLCK"}})
		},
		"has answered":        func(f *refusedFile) { f.answered(payment.ACHAnswer{Code: "R24"}) },
		"written again":       func(f *refusedFile) { fsmtest.Must(f.Machine, payment.NoteRewrite, firstBatch) },
		"before a restore":    func(f *refusedFile) { f.restored(2) },
		"to the queue before": func(f *refusedFile) { f.requeue() },
	} {
		t.Run(reason, func(t *testing.T) {
			f := openRefusedFile(bank.New(t, fsmtest.Options{}))
			before(f)
			got, _ := fsmtest.Rejects(f.Machine, payment.RequeueBatch, requeueFirst, payment.ErrNotRequeued).Detail("reason")
			if !strings.Contains(got.Text, reason) {
				t.Error(got.Text)
			}
		})
	}
}

func TestARequeueTakesTwoOperatorsAndEndsWithAnAcceptanceMeanwhile(t *testing.T) {
	for _, isAccepted := range []bool{false, true} {
		f := openRefusedFile(bank.New(t, fsmtest.Options{}))
		f.SwitchDualControlOn()
		f.As(bank.FirstOperator)
		id, _ := fsmtest.Rejects(f.Machine, payment.RequeueBatch, requeueFirst, fsm.ErrSecondOperator).Detail("approvalId")
		f.wants(payment.Submitted, 1, "")
		want := payment.Approved
		if isAccepted {
			f.hears(payment.Verdict{Finding: payment.Accepted})
			want = payment.Submitted
		}
		f.As(bank.SecondOperator)
		err := bank.Submit(f.Bank, approval.ApproveDanger, approval.Decide{ID: store.ID(id.Text)})
		f.Equal([]any{err != nil, f.status(f.ids[1])}, []any{isAccepted, want})
	}
}

func TestARequeuedPayoutCanBeRejected(t *testing.T) {
	f := openRefusedFile(bank.New(t, fsmtest.Options{}))
	f.requeue()
	for _, id := range f.ids {
		bank.By(f.Bank, f.admin, payment.RejectPayout, payment.Review{ID: id})
	}
	f.Equal(f.left(payment.Bank), []ledger.Amount{0, 0, 0})
}

func TestARequeuedPayoutThatMayBeDebitedIsNotRejected(t *testing.T) {
	f := openRefusedFile(bank.New(t, fsmtest.Options{}))
	f.requeue()
	f.debited(305)
	f.As(f.admin)
	_ = fsmtest.Rejects(f.Machine, payment.RejectPayout, payment.Review{ID: f.ids[0]}, payment.ErrPayoutState)
}

func TestResumePassesOverAFileThatTheBackupHasAsRefused(t *testing.T) {
	f := openRefusedFile(bank.New(t, fsmtest.Options{}))
	f.requeue()
	f.restored(2)
	fsmtest.Must(f.Machine, payment.ResumeExports, sentAs(1, f.ids...))
	f.wants(payment.Approved, 0, "")
	fsmtest.Must(f.Machine, payment.ResumeExports, sentAs(2, f.ids...))
	f.wants(payment.Submitted, 2, "")
}

func TestAfterALostRequeueThePayoutsAreInDoubtInTheLaterFile(t *testing.T) {
	for name, c := range map[string]struct {
		hasFirstBatch bool
		files         []uint64
	}{
		"the backup has the old batch, and both files are given":  {true, []uint64{1, 2, 1, 2}},
		"the backup has the old batch, and the new file is given": {true, []uint64{2}},
		"the backup has no batch":                                 {false, []uint64{1, 2, 1, 2}},
		"the backup has no batch, and the old file comes last":    {false, []uint64{2, 1}},
	} {
		t.Run(name, func(t *testing.T) {
			f := &refusedFile{counter: open(bank.New(t, fsmtest.Options{}), true)}
			f.ids = []store.ID{f.approved(100), f.approved(200)}
			if c.hasFirstBatch {
				bank.By(f.Bank, operator, payment.ExportPayouts, exportAll)
			}
			f.restored(2)
			for _, number := range c.files {
				fsmtest.Must(f.Machine, payment.ResumeExports, sentAs(number, f.ids...))
			}
			f.hears(payment.Verdict{Finding: payment.Rejected, HasISOCause: true, External: "RJCT"})
			f.wants(payment.Submitted, 2, payment.Duplicate)
			_ = fsmtest.Rejects(f.Machine, payment.NoteRewrite, firstBatch, payment.ErrRequeued)
			_ = fsmtest.Rejects(f.Machine, payment.ExportPayouts, exportAll, payment.ErrNothingApproved)
		})
	}
}

func TestARequeuedPayoutIsScreenedAgainOnEveryAPI(t *testing.T) {
	withEveryPayer(t, func(p *payer) {
		p.ImportList()
		p.Check(p.payout.Ref())
		p.Equal(p.exported(), true)
		available := p.available()
		bank.By(p.Bank, bank.Root, payment.RequeueBatch, payment.Requeuing{Tenant: p.holder, Number: 1, Reference: "CASE-1"})
		p.stands(payment.Approved, 0)
		p.isHeld()
		p.Check(p.payout.Ref())
		p.Equal([]any{p.exported(), p.available()}, []any{true, available})
		p.bankSays(payment.Outcome{External: "paid"})
		p.stands(payment.Settled, 0)
	})
}
