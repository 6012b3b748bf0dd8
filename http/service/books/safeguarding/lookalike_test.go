package safeguarding_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// withOpenCardPayments has 1,000 at the bank. The network has yet to settle a payment of 400 and its refund.
func withOpenCardPayments(t *testing.T) *desk {
	t.Helper()
	tenant := identity.VaultsPay
	d := newDesk(bank.New(t, fsmtest.Options{}, posting(tenant, "AED")), tenant, "AED")
	d.Set("COFFER_SANDBOX", "0")
	d.Set("VAULTSPAY_BANK_ACCOUNT", "Issuer;"+iban+";COBADEFFXXX")
	account := func(code, rail string) store.ID { return ledger.Clearing(tenant, code, "AED", rail) }
	holder, network := account(ledger.Settlement, ""), account(ledger.Payout, payment.Network)
	d.unstated = 1000
	bank.By(d.Bank, bank.Root, post, []ledger.Posting{
		{Debit: account(ledger.Bank, ""), Credit: holder, Amount: 1000},
		{Debit: holder, Credit: network, Amount: 400},
	})
	bank.By(d.Bank, bank.Root, post, []ledger.Posting{{Debit: network, Credit: holder, Amount: 400}})
	return d
}

func TestAClosedRepeatSettlesCardsOnlyAsANamelessCreditThatRepeatsNothing(t *testing.T) {
	for name, c := range map[string]struct {
		amount     ledger.Amount
		names      uint64
		isRestated bool // The bank has made two bookings, and a statement has the notice's under its reference.
		want       figures
	}{
		"the network's credit":       {400, 0, true, figures{1800, 1000, 0, 400, 400}},
		"a true repeat":              {400, 0, false, figures{1400, 1000, 0, 400}},
		"a customer's second credit": {400, 7, true, figures{1800, 1000, 0, 400, 0, 400}},
		"a second debit":             {-400, 0, true, figures{200, 1000, 0, -400, 0, -400}},
	} {
		t.Run(name, func(t *testing.T) {
			d := withOpenCardPayments(t)
			d.books(1, c.amount, payment.Receipt{External: "notice"})
			closeRepeat := func(external, reference string) {
				amend := func(l *payment.Line) {
					l.Like = 1
					l.Names = c.names
					l.References = append(l.References, reference)
					l.Mentions = []payment.Mention{{Format: "camt.053", Day: l.Day}}
				}
				d.booked = append(d.booked, bankLine{day: 1, amount: c.amount, receipt: payment.Receipt{External: external}, doubt: payment.Doubtful, amend: amend})
				d.state(1)
				d.dismiss(external)
			}
			closeRepeat("alike", "other")
			if c.isRestated {
				d.unstated += c.amount
				closeRepeat("again", "notice")
			}
			d.wants(c.want)
		})
	}
}
