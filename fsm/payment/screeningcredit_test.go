package payment_test

import (
	"fmt"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	accounts "coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/screening"
	"coffer/store"
)

// inbound is a bank account with screening on, and a credit of 700 that names one of its customers.
type inbound struct {
	*clearingDesk
	receipt payment.Receipt
}

func onEveryInbound(t *testing.T, test func(*inbound)) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		in := &inbound{d, payment.Receipt{External: "L1"}}
		for _, api := range []string{"QPAYNET", "QASH", "VAULTSPAY", "VIRTUOZ"} {
			d.Set(api+"_BANK_ACCOUNT", "Example Ltd;DE89370400440532013000;COBADEFFXXX")
		}
		d.Set("COFFER_SANDBOX", "0")
		if d.tenant == identity.AEVION {
			in.receipt.Reference = bank.By(d.Bank, d.owner, payment.GiveReference, payment.OfWallet{Wallet: d.to}).Reference
		}
		d.Read(in.namePayee)
		d.ImportList()
		test(in)
	})
}

func (in *inbound) namePayee(v *store.View) {
	switch in.tenant {
	case identity.Qash:
		partner, _ := identity.Partner(v, in.tenant, in.to)
		in.receipt.Reference = payment.PayInReference(partner)
	case identity.VaultsPay:
		a, _ := accounts.OfWallet(v, in.to)
		in.receipt.Account = a.Digits
	case identity.VirtuOZ:
		in.receipt.Reference = funds.PayInReference(v, in.to)
	}
}

// imports records the credit with a check, as a new line or as a known one.
func (in *inbound) imports(basis screening.Basis, check *screening.Check) payment.Credit {
	in.Helper()
	step := payment.Step{Tenant: in.tenant, Basis: basis}
	in.Read(func(v *store.View) { step.After = payment.IntakeOf(v, in.tenant).Steps })
	line := payment.Line{Number: 1, Day: 20260302, Amount: 700, Currency: "USD", References: []string{"L1"}}
	step.Lines = []payment.Stated{{Line: line, Receipt: in.receipt, Known: step.After > 0, Check: check}}
	return bank.By(in.Bank, bank.Root, payment.RecordLines, step).Rows[0]
}

// hit imports the credit of a listed payer, and returns its id as a subject.
func (in *inbound) hit(wayBack string) store.ID {
	in.Helper()
	in.Equal(in.imports(in.Basis(), &screening.Check{Findings: []screening.Finding{bank.Hit("payer")}, WayBack: wayBack}).Reason, payment.Screening)
	return in.line("L1").ID
}

// stands wants what the customer has got and what is blocked, in books without a fault.
func (in *inbound) stands(credited, blocked ledger.Amount) {
	in.Helper()
	var p payment.Payment
	in.Read(func(v *store.View) {
		p, _ = payment.Find(v, in.tenant, payment.Bank, "L1")
		in.Equal(payment.Faults(v, in.tenant), []string(nil))
	})
	in.Equal([]ledger.Amount{in.Balance(p.Wallet), in.Balance(ledger.Clearing(in.tenant, ledger.Blocked, "USD", ledger.BlockedCredits))}, []ledger.Amount{credited, blocked})
	in.CheckInvariants()
}

func (in *inbound) clears(as payment.ClearAs) error {
	return tryAs(in.Bank, in.first, payment.ClearLine, payment.Clear{Tenant: in.tenant, ID: in.line("L1").ID, As: as, To: in.to, Payer: "sealed"})()
}

func TestAClearCreditIsBookedAtOnce(t *testing.T) {
	onEveryInbound(t, func(in *inbound) {
		in.Equal(in.imports(in.Basis(), new(screening.Check)).Reason, "")
		in.stands(700, 0)
	})
}

func TestACreditWithoutACurrentCheckWaitsForTheLeaders(t *testing.T) {
	for _, check := range []*screening.Check{nil, {}} {
		onEveryInbound(t, func(in *inbound) {
			older := in.Basis()
			in.ImportList()
			in.Equal(in.imports(older, check).Reason, payment.Screening)
			in.stands(0, 0)
			in.PassChecks()
			in.stands(700, 0)
		})
	}
}

func TestACreditWithAHitCannotBeCreditedReturnedOrDismissed(t *testing.T) {
	onEveryInbound(t, func(in *inbound) {
		id := in.hit("sealed")
		for _, as := range []payment.ClearAs{payment.AsCredit, payment.AsReturn, payment.AsDismissed, payment.AsInterest, payment.AsCharge, payment.AsCapital} {
			in.Equal(payment.ErrLineScreened.Is(in.clears(as)), true)
		}
		in.As(bank.Root)
		in.Actor.Tenant = in.tenant
		_ = fsmtest.Rejects(in.Machine, payment.EndUnmatched, payment.Ending{ID: id}, payment.ErrLineScreened)
		again := in.receipt
		again.Amount = 700
		again.Currency = "USD"
		in.Equal([]string{in.states(again).Reason, in.imports(in.Basis(), new(screening.Check)).Reason}, []string{payment.Screening, payment.Screening})
		in.stands(0, 0)

		in.Decide(id, screening.FalseAlarm)
		in.stands(700, 0)
		in.Equal(in.imports(in.Basis(), new(screening.Check)).Repeated, true)
	})
}

func TestABlockedCreditReachesItsCustomerOnceItIsReleased(t *testing.T) {
	onEveryInbound(t, func(in *inbound) {
		id := in.hit("sealed")
		in.Decide(id, screening.Block)
		in.Equal([]bool{payment.ErrNoUnmatched.Is(in.clears(payment.AsCredit)), in.imports(in.Basis(), new(screening.Check)).Ended}, []bool{true, true})
		in.stands(0, 700)
		in.Decide(id, screening.Release)
		in.stands(700, 0)
	})
}

func TestARejectedCreditGoesBackToItsPayer(t *testing.T) {
	onEveryInbound(t, func(in *inbound) {
		in.Decide(in.hit("sealed payer"), screening.Reject)
		in.ImportList()
		bank.By(in.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: in.tenant})
		in.Read(func(v *store.View) {
			back, _ := payment.Get(v, in.tenant, in.line("L1").Payment)
			in.Equal([]any{back.Status, back.Destination, back.Amount}, []any{payment.Submitted, "sealed payer", ledger.Amount(700)})
		})
		in.stands(0, 0)
	})
}

func TestARejectedCreditWithoutAnAccountCanOnlyBeReturnedAndItsReturnIsScreened(t *testing.T) {
	onEveryInbound(t, func(in *inbound) {
		in.Decide(in.hit(""), screening.Reject)
		in.Equal([]any{payment.ErrLineScreened.Is(in.clears(payment.AsCredit)), in.clears(payment.AsReturn)}, []any{true, nil})
		back := in.Subject(in.line("L1").Payment).Ref
		in.Stop(back)
		in.Decide(back.ID, screening.Block)
		in.stands(0, 700)
	})
}

func TestACreditOnAListForReviewIsBookedAndOpensACase(t *testing.T) {
	onEveryInbound(t, func(in *inbound) {
		in.Equal(in.imports(in.Basis(), &screening.Check{Findings: []screening.Finding{{Pair: "exposed", Sealed: "sealed"}}}).Reason, "")
		in.stands(700, 0)
		in.Read(func(v *store.View) {
			open, _ := store.Collect(screening.Cases(v, screening.Open, nil), 10)
			in.Equal([]any{len(open), open[0].Allows(screening.Block), open[0].Allows(screening.Report)}, []any{1, false, true})
		})
	})
}

func TestALineThatHasWaitedForPeopleDoesSoAgainAfterAFalseAlarm(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		d.states(strayLine("L1", 700))
		before := d.line("L1")
		d.Stop(before.Ref())
		d.Equal(d.line("L1").Reason, payment.Screening)
		d.Decide(before.ID, screening.FalseAlarm)
		d.Equal(d.line("L1"), before)
		d.Equal(d.clear(strayLine("L1", 700), payment.AsCredit).Cleared, payment.AsCredit)
	})
}

func TestTheCaseOfAPaymentKeepsMoreThanAHundredStops(t *testing.T) {
	for version, want := range map[uint32]int{5: 100, 6: 101} {
		c := open(bank.New(t, fsmtest.Options{Version: version}), true)
		c.ImportList()
		payout := c.Subject(c.request(100)).Ref
		var hits []screening.Finding
		for i := range 100 {
			hits = append(hits, bank.Hit(fmt.Sprint(i)))
		}
		c.Check(payout, bank.Hit("listed"))
		c.Equal(len(c.Check(payout, hits...).Findings), want)
	}
}
