package payment_test

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

func screeningRefusals() []bank.Refusal {
	inactive, screened := wallet.ErrInactive.Code, payment.ErrLineScreened.Code
	// ofLine asks for something about a waiting credit of 700 that the first list has not met yet.
	ofLine := func(command string, ask func(*clearingDesk, payment.Clear) error) bank.Refusal {
		return bank.On(command, screened, func(b *bank.Bank) error {
			d := openClearing(b, identity.AEVION)
			c := d.order(strayLine("L1", 700), payment.AsCredit)
			b.ImportList()
			b.As(d.first)
			return ask(d, c)
		})
	}
	return []bank.Refusal{
		bank.On(payment.RejectPayout.Name, inactive, func(b *bank.Bank) error {
			b.ImportList()
			c := open(b, true)
			b.PassChecks()
			return bank.Submit(b, payment.RejectPayout, payment.Review{ID: c.request(1)})
		}),
		bank.On(payment.PayUnclaimed.Name, inactive, func(b *bank.Bank) error {
			c := open(b, true)
			claim := c.comesBackLate()
			b.Stop(bank.CustomerRef(c.ann))
			return bank.Submit(b, payment.PayUnclaimed, claim)
		}),
		bank.OfPartner(payment.OrderPayout, inactive, func(p *bank.Partner) payment.Order {
			ordered(p)
			p.Stop(bank.CustomerRef(p.User))
			return bank.Payout(1, "second")
		}),
		ofLine(payment.ClearLine.Name, func(d *clearingDesk, c payment.Clear) error { return bank.Submit(d.Bank, payment.ClearLine, c) }),
		ofLine(payment.EndUnmatched.Name, func(d *clearingDesk, c payment.Clear) error {
			return bank.Submit(d.Bank, payment.EndUnmatched, payment.Ending{ID: c.ID})
		}),
		ofLine(payment.ConfirmCheckout.Name, func(d *clearingDesk, c payment.Clear) error {
			d.Set("QPAYNET_BANK_ACCOUNT", "Example Ltd;DE89370400440532013000;COBADEFFXXX")
			opened := bank.By(d.Bank, d.owner, payment.OpenCheckout, payment.Checkout{Prefix: "chk", Wallet: c.To, Amount: 700, Rail: payment.Bank})
			return bank.Submit(d.Bank, payment.ConfirmCheckout, payment.Confirm{ID: opened.Payment.ID, External: "L1", Amount: 700})
		}),
	}
}

func TestPeopleCanEndAPayoutThatIsClear(t *testing.T) {
	for way := range 2 {
		withEveryPayer(t, func(p *payer) {
			p.ImportList()
			p.Check(p.payout.Ref())
			if p.holder == identity.VirtuOZ && way == 1 { // Its staff decline an approved payout only while it is held up.
				p.Stop(screening.Ref{ID: p.payout.Owner, Kind: screening.Customer, Tenant: p.holder, Owner: p.payout.Owner})
			}
			p.Equal(p.byHand[way](), nil)
		})
	}
}

func TestAPayoutIsCheckedAgainUnderEachNewSet(t *testing.T) {
	withEveryPayer(t, func(p *payer) {
		p.ImportList()
		p.isHeld()
		p.Check(p.payout.Ref())
		p.ImportList()
		p.isHeld()
		p.Check(p.payout.Ref())
		p.Equal(p.exported(), true)
		p.ImportList()
		p.bankSays(payment.Outcome{External: "paid"})
		p.stands(payment.Settled, 0)
		p.Read(func(v *store.View) {
			entry := ledger.FactAt(v, p.Subject(p.payout.ID).Paid-1)
			p.Equal(strings.Contains(string(entry.Private), `"check":{"set":2,"subject":"`+string(p.payout.ID)), true)
		})
	})
}

func TestAPayoutWithAHitKeepsItsMoneyUntilItIsCleared(t *testing.T) {
	withEveryPayer(t, func(p *payer) {
		before := p.available()
		p.Stop(p.payout.Ref())
		p.isHeld()
		p.stands(payment.Approved, 0)
		p.Decide(p.payout.ID, screening.FalseAlarm)
		p.Equal([]any{p.available(), p.exported()}, []any{before, true})
	})
}

func TestABlockedPayoutIsPaidOnceItIsReleased(t *testing.T) {
	withEveryPayer(t, func(p *payer) {
		before := p.available()
		p.Stop(p.payout.Ref())
		p.Decide(p.payout.ID, screening.Block)
		p.isHeld()
		p.stands(payment.Approved, 400)
		p.Equal(p.available(), before)
		p.Stop(screening.Ref{ID: p.payout.Owner, Kind: screening.Customer, Tenant: p.payout.Tenant, Owner: p.payout.Owner})
		p.Decide(p.payout.ID, screening.Release)
		p.stands(payment.Approved, 0)
		p.Equal([]any{p.available(), p.exported()}, []any{before, false})
		p.Decide(p.payout.Owner, screening.FalseAlarm)
		p.Equal(p.exported(), true)
		p.bankSays(payment.Outcome{External: "paid"})
		p.stands(payment.Settled, 0)
	})
}

func TestARejectedPayoutGoesBackWithItsFee(t *testing.T) {
	withEveryPayer(t, func(p *payer) {
		before := p.available()
		p.Stop(p.payout.Ref())
		rejected := p.Decide(p.payout.ID, screening.Reject)
		p.stands(payment.Failed, 0)
		p.Equal([]any{p.available(), p.now().Reason, rejected.Report != ""}, []any{before + 400 + p.payout.Fee, payment.Declined, true})
	})
}

func TestWhatABankHasDoneOvertakesABlock(t *testing.T) {
	for status, outcome := range map[payment.Status]payment.Outcome{payment.Settled: {External: "paid"}, payment.Failed: {External: "back", Returned: true}} {
		withEveryPayer(t, func(p *payer) {
			p.Stop(p.payout.Ref())
			p.Decide(p.payout.ID, screening.Block)
			p.bankSays(outcome)
			p.stands(status, 0)
			c := p.CaseOf(p.payout.ID)
			p.Equal([]any{c.Status, c.Overtaken, c.Allows(screening.Block), c.Allows(screening.Reject)}, []any{screening.Open, true, false, false})
			p.Decide(p.payout.ID, screening.Report)
			p.stands(status, 0)
		})
	}
}

func TestAPayoutThatTheBankHasCannotBeBlocked(t *testing.T) {
	withEveryPayer(t, func(p *payer) {
		p.ImportList()
		c := p.Check(p.payout.Ref(), screening.Finding{Pair: "exposed", Sealed: "sealed"})
		p.Equal(p.exported(), true)
		for _, v := range []screening.Verdict{screening.Block, screening.Reject} {
			_, err := p.DecideAs(bank.Root, bank.Decision(c, v))
			p.Equal(screening.ErrUnfit.Is(err), true)
		}
		p.stands(payment.Submitted, 0)
	})
}

func TestAPayoutIsCheckedAtItsRequestAndWhenItsPayeeIsNamed(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	c.ImportList()
	review := payment.Review{ID: c.request(100), Payee: "sealed name"}
	_ = fsmtest.Rejects(c.Machine, payment.ApprovePayout, review, wallet.ErrInactive)
	c.PassChecks()
	fsmtest.Must(c.Machine, payment.ApprovePayout, review)
	_ = fsmtest.Rejects(c.Machine, payment.SettlePayout, review, wallet.ErrInactive)
	c.PassChecks()
	c.Equal(fsmtest.Must(c.Machine, payment.SettlePayout, review).Status, payment.Settled)
}

func TestDeletingAnAccountBringsNoBlockedMoneyBack(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	c.ImportList()
	id := c.request(1000)
	c.Stop(c.Subject(id).Ref)
	c.Decide(id, screening.Block)
	bank.By(c.Bank, c.ann, identity.DeleteAccount, identity.Delete{Version: 1})
	c.Equal([]any{c.status(id), c.Balance(c.wallet), c.CaseOf(id).Status}, []any{payment.Requested, ledger.Amount(8999), screening.WasBlocked})
}
