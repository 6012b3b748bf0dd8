package dev

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/testbed"
	"coffer/store"
)

// statusesBefore lists the statuses from which a payout can take each step.
var statusesBefore = map[testbed.PayoutStep][]string{
	testbed.SubmitPayout: {"approved"},
	testbed.SettlePayout: {"approved", "submitted"},
	testbed.RejectPayout: {"approved", "submitted"},
	testbed.ReturnPayout: {"settled"},
}

// testPayout is a payout with its way to the bank.
type testPayout struct {
	book.Payout
	batch  payment.Batch // zero until it is submitted
	byLink bool
	isACH  bool // it is in a NACHA file, or will be
}

// MovePayout takes one payout a step further, and leaves all others as they are.
func (t *Testbed) MovePayout(c testbed.Call, id store.ID, step testbed.PayoutStep, reason string) error {
	found, err := t.findPayout(c, id)
	if err != nil {
		return err
	}
	_, err = t.atBank(c, found.State.Tenant, found.State.Currency, func(b *playedBank) (string, error) {
		p, err := t.findPayout(c, id) // Another call may have moved it while this one waited.
		if err == nil {
			err = p.check(b.Account, step)
		}
		if err == nil {
			reason, err = codeFor(p.isACH, reason)
		}
		if err == nil && p.State.Status == payment.Approved {
			p.batch, err = t.export(c, &p)
		}
		if err == nil {
			err = t.handOver(c, b.Account, &p)
		}
		if err == nil {
			p.answer(b.Account, step, reason)
		}
		return "", err
	})
	return err
}

func (t *Testbed) findPayout(c testbed.Call, id store.ID) (p testPayout, err error) {
	err = t.read(c, func(v *store.View) (err error) {
		p.Payout, err = book.FindPayout(v, c.Ledger, id)
		if err == nil {
			p.batch, _ = payment.BatchOf(v, p.State.Tenant, p.State.Out.Batch)
			_, p.byLink = link.BatchOf(v, p.State.Tenant, p.State.Out.Batch)
			p.isACH = p.State.Out.ACH.Trace != "" || p.batch.Number == 0 && t.formatOf(v, &p.State) == bankfile.NACHA
		}
		return err
	})
	return p, err
}

func (p *testPayout) endToEnd() string { return strings.TrimPrefix(string(p.State.ID), "po_") }

func (p *testPayout) check(bank *double.Bank, step testbed.PayoutStep) error {
	wanted := statusesBefore[step]
	_, isPaid := bank.Paid[p.endToEnd()]
	isReturn := step == testbed.ReturnPayout
	switch {
	case !slices.Contains(wanted, p.Status()):
		reason := fmt.Sprintf("The payout is %s. To %s it, it must be %s.", p.Status(), step, strings.Join(wanted, " or "))
		return payment.ErrPayoutState.With(fsm.Text("reason", reason))
	case isReturn && !isPaid:
		return refusal("The bank has returned the payout already, or has never paid it. See the ledger's unmatched statement lines.")
	case !isReturn && isPaid:
		return refusal("The bank has paid the payout already.")
	case !isReturn && p.byLink:
		return refusal("The tour's bank connection has sent the payout, so the simulated bank pays it automatically.")
	}
	return nil
}

func (p *testPayout) answer(bank *double.Bank, step testbed.PayoutStep, reason string) {
	if step == testbed.RejectPayout && p.isACH { // ACH has no rejection, so the return comes before the statement with the debit.
		bank.Pay(p.endToEnd(), int64(p.State.Amount))
		step = testbed.ReturnPayout
	}
	switch step {
	case testbed.SettlePayout:
		bank.Pay(p.endToEnd(), int64(p.State.Amount))
	case testbed.RejectPayout:
		bank.Reject(bankfile.MessageID(p.batch), p.endToEnd(), reason)
	case testbed.ReturnPayout:
		bank.BringBackFor(p.endToEnd(), reason)
	}
}

// export puts a payout into a batch of its own, behind the checks of any export.
func (t *Testbed) export(c testbed.Call, p *testPayout) (batch payment.Batch, err error) {
	var plan bankexport.Plan
	err = t.read(c, func(v *store.View) (err error) {
		order := bankexport.Order{Tenant: p.State.Tenant, Format: t.formatOf(v, &p.State), Payout: p.State.ID}
		plan, err = order.Plan(v, t.Importer.Personal, store.TimeOf(t.Clock.Now()))
		return err
	})
	if len(plan.Unfit) > 0 {
		return batch, refusal("The payout cannot be written to a bank file: " + plan.Unfit[0].Reason)
	}
	if err == nil {
		batch, err = payment.ExportPayouts.Submit(asOperator{c}, t.Node, plan.Export)
	}
	if payment.ErrNothingApproved.Is(err) {
		return batch, refusal("The payout is on hold, for example because of a frozen account or a screening case.")
	}
	return batch, err
}
