package payment_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/wallet"
	"coffer/store"
)

// clearingDesk is one bank account with two people who clear its lines, and somebody to credit.
type clearingDesk struct {
	*bank.Bank
	tenant        string
	first, second fsm.Actor
	to            store.ID // see payment.Clear
	owner         fsm.Actor
	payee         string // the tenant in whose books to is
}

var bankHolders = []string{identity.AEVION, identity.Qash, identity.VaultsPay, identity.VirtuOZ}

func openClearing(b *bank.Bank, tenant string) *clearingDesk {
	d := &clearingDesk{Bank: b, tenant: tenant, payee: tenant}
	switch tenant {
	case identity.AEVION:
		d.owner = b.Register("ann@example.org")
		d.to = b.Open("USD", "", 0)
	case identity.Qash:
		d.to = b.NewPartner().Tenant.ID
		d.payee = string(d.to)
	case identity.VaultsPay:
		app := b.NewApp()
		d.to, d.payee = app.Account(b.VerifiedHolder("ann").Number, "USD").Wallet, string(app.Tenant.ID)
	case identity.VirtuOZ:
		b.Set("COFFER_SANDBOX", "0")
		d.to = store.ID(b.Customer("ann").ID)
	}
	d.first, d.second = d.hire("dana"), d.hire("timur")
	b.Set("AEVION_FOUR_EYES", "1")
	return d
}

func (d *clearingDesk) hire(name string) fsm.Actor {
	home, roles := payment.Clearers(d.tenant)
	if home == identity.VirtuOZ {
		return d.Staff(name, roles[0])
	}
	who := d.Register(name + "@example.org")
	d.grant(who, roles[0])
	return who
}

func (d *clearingDesk) grant(who fsm.Actor, role string) {
	bank.By(d.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}, Role: role})
}

func onEveryBankAccount(t *testing.T, test func(*clearingDesk)) {
	for _, tenant := range bankHolders {
		t.Run(tenant, func(t *testing.T) { test(openClearing(bank.New(t, fsmtest.Options{}), tenant)) })
	}
}

func (d *clearingDesk) states(r payment.Receipt) payment.Credit {
	d.Helper()
	return bank.By(d.Bank, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: d.tenant, Rail: payment.Bank, Rows: []payment.Receipt{r}}).Rows[0]
}

// strayLine waits on every bank account. A credit that is no reversal would go to VirtuOZ's suspense.
func strayLine(external string, amount ledger.Amount) payment.Receipt {
	return payment.Receipt{External: external, Amount: max(amount, -amount), Currency: "USD", Debit: amount < 0, Reversal: amount > 0}
}

func (d *clearingDesk) line(external string) (u payment.Unmatched) {
	d.Read(func(v *store.View) { u, _ = payment.FindUnmatched(v, d.tenant, payment.Bank, external) })
	return u
}

// order states a line, and returns what clears it in one way.
func (d *clearingDesk) order(r payment.Receipt, as payment.ClearAs) payment.Clear {
	d.states(r)
	return payment.Clear{Tenant: d.tenant, ID: d.line(r.External).ID, As: as, To: d.to, Payer: "sealed account", Note: "sealed note"}
}

// clear has two people clear a line. One alone changes nothing, nothing clears it twice, and it is
// known when it is stated again.
func (d *clearingDesk) clear(r payment.Receipt, as payment.ClearAs) payment.Unmatched {
	d.Helper()
	c, before := d.order(r, as), d.books(d.tenant)
	d.As(d.first)
	wish := approval.Decide{ID: fsmtest.Must(d.Machine, approval.AskFor, c.Act()).Wish.ID}
	twin := approval.Decide{ID: fsmtest.Must(d.Machine, approval.AskFor, c.Act()).Wish.ID}
	_ = fsmtest.Rejects(d.Machine, approval.ApproveWish, wish, identity.ErrSecondPerson)
	d.Equal([]any{d.line(r.External).EndedAt, d.books(d.tenant)}, []any{store.Time(0), before})
	d.As(d.second)
	fsmtest.Must(d.Machine, approval.ApproveWish, wish)
	_ = fsmtest.Rejects(d.Machine, approval.ApproveWish, twin, payment.ErrNoUnmatched)
	u, again := d.line(r.External), d.states(r)
	d.Equal([]any{u.Waits(), string(u.EndedBy), u.Ending, again.Repeated || again.Ended}, []any{false, d.first.ID, "sealed note", true})
	return u
}

// books are those in dollars, which must have no fault.
func (d *clearingDesk) books(tenant string) (books payment.Books) {
	d.Helper()
	d.Read(func(v *store.View) {
		d.Equal(payment.Faults(v, tenant), []string(nil))
		for _, b := range payment.BooksOf(v, tenant) {
			if b.Currency == "USD" {
				books = b
			}
		}
	})
	return books
}

func (d *clearingDesk) own(code string) ledger.Amount {
	return d.Balance(ledger.System(d.tenant, code, "USD"))
}

func (d *clearingDesk) payment(id store.ID) (p payment.Payment) {
	d.Read(func(v *store.View) { p, _ = payment.Get(v, d.tenant, id) })
	return p
}

func TestAWaitingCreditGoesToWhomTwoPeopleChoose(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		p, books := d.payment(d.clear(strayLine("L1", 700), payment.AsCredit).Payment), d.books(d.payee)
		d.Equal([]any{p.External, p.Status, d.Balance(p.Wallet), books.Actual()}, []any{"L1", payment.Credited, ledger.Amount(700), ledger.Amount(700)})
		if p.Wallet != d.to && p.Owner != d.to && p.Wallet != settlement.Account(string(d.to), "USD") {
			t.Errorf("%+v is not for %s", p, d.to)
		}
		if d.tenant != identity.AEVION { // whose recalls wait for a person
			recall := d.states(payment.Receipt{External: "L1", Amount: 700, Currency: "USD", Debit: true, Reversal: true})
			d.Equal([]any{recall.Reason, d.Balance(p.Wallet)}, []any{"", ledger.Amount(0)})
		}
	})
}

func TestAWaitingCreditGoesBackToItsPayerInTheNextBatch(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		id, books := d.clear(strayLine("L1", 700), payment.AsReturn).Payment, d.books(d.tenant)
		d.Equal([]ledger.Amount{books.Actual(), books.Returning, d.own(ledger.Bank)}, []ledger.Amount{0, 700, -700})
		d.Read(func(v *store.View) {
			listed, _ := store.Collect(payment.Payouts(v, d.tenant, nil), 1)
			open, _ := store.Collect(payment.OpenReturns(v, d.tenant), 2)
			counts := []int64{payment.SumOf(v, d.tenant, payment.Approved).Count, payment.SumOf(v, payment.ReturnsOf(d.tenant), payment.Approved).Count}
			d.Equal([]any{len(listed), len(open), counts}, []any{0, 1, []int64{0, 1}})
		})
		d.Equal(bank.By(d.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: d.tenant}).Count, int64(1))
		d.CheckInvariants()
		d.Equal(d.states(payment.Receipt{External: "L2", Amount: 700, Currency: "USD", Debit: true, Payout: strings.TrimPrefix(string(id), "po_")}).Reason, "")
		p := d.payment(id)
		d.Equal([]any{p.Status, p.Destination, d.books(d.tenant)}, []any{payment.Settled, "sealed account", payment.Books{Currency: "USD", BankIn: 700, BankOut: 700}})
	})
}

func TestAReturnThatARestoreHasLostIsNotSentAgain(t *testing.T) {
	line := strayLine("L1", 700)
	sent := openClearing(bank.New(t, fsmtest.Options{}), identity.AEVION).clear(line, payment.AsReturn).Payment

	d := openClearing(bank.New(t, fsmtest.Options{}), identity.AEVION)
	d.Advance(store.Hour)
	d.AsNode(func() { fsmtest.Must(d.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	bank.By(d.Bank, bank.Root, payment.ResumeExports, sentAs(1, sent))
	credit := d.order(line, payment.AsCredit)
	d.As(d.first)
	_ = fsmtest.Rejects(d.Machine, payment.ClearLine, credit, payment.ErrLineUnfit)
	again := d.payment(d.clear(line, payment.AsReturn).Payment)
	d.Equal([]any{again.ID, again.Status, again.Out.Batch}, []any{sent, payment.Submitted, uint64(1)})
	d.As(bank.Root)
	_ = fsmtest.Rejects(d.Machine, payment.ExportPayouts, payment.Export{Tenant: d.tenant}, payment.ErrNothingApproved)
}

func TestALineWaitsAgainWhenItsReturnFailsOrComesBack(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		says := func(o payment.Outcome) {
			bank.By(d.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: d.tenant, Rows: []payment.Outcome{o}})
		}
		waitsAgain := func(id store.ID, status payment.Status) {
			u := d.line("L1")
			d.Equal([]any{u.Waits(), u.Reason, u.Amount, d.payment(id).Status}, []any{true, payment.ReturnFailed, ledger.Amount(700), status})
			d.Equal([]ledger.Amount{d.books(d.tenant).Supply, d.own(ledger.Bank)}, []ledger.Amount{0, 0})
		}
		id := d.clear(strayLine("L1", 700), payment.AsReturn).Payment
		says(payment.Outcome{Payout: id, Returned: true, External: "refused"})
		waitsAgain(id, payment.Failed)

		id = d.clear(strayLine("L1", 700), payment.AsReturn).Payment
		says(payment.Outcome{Payout: id, External: "left"})
		says(payment.Outcome{Payout: id, Returned: true, External: "came back"})
		waitsAgain(id, payment.Returned)

		p := d.payment(d.clear(strayLine("L1", 700), payment.AsCredit).Payment)
		says(payment.Outcome{Payout: id, Returned: true, External: "came back"})
		d.Equal([]any{d.Balance(p.Wallet), d.line("L1").Payment}, []any{ledger.Amount(700), p.ID})
	})
}

func TestChargesAndInterestChangeNothingThatIsOwed(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		d.clear(strayLine("charge", -900), payment.AsCharge)
		d.clear(strayLine("refund", 200), payment.AsCharge)
		d.clear(strayLine("earned", 50), payment.AsInterest)
		d.clear(strayLine("paid", -7), payment.AsInterest)
		d.Equal([]ledger.Amount{d.own(ledger.BankCharges), d.own(ledger.InterestEarned), d.own(ledger.InterestPaid), d.own(ledger.Bank)}, []ledger.Amount{-700, 50, -7, 657})
		books := d.books(d.tenant)
		d.Equal([]any{books, books.Actual()}, []any{payment.Books{Currency: "USD", Supply: -657, Own: -657, BankIn: 250, BankOut: 907}, ledger.Amount(0)})
		d.Read(func(v *store.View) {
			charges, _ := ledger.Get(v, ledger.System(d.tenant, ledger.BankCharges, "USD"))
			d.Equal(charges.Kind, ledger.Expense)
		})
	})
}

func TestADismissedLineChangesNoBalance(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		d.clear(strayLine("L1", 700), payment.AsDismissed)
		d.Equal([]payment.Books{d.books(d.tenant), d.books(d.payee)}, []payment.Books{{}, {}})
	})
}

func TestAChargeInAnotherCurrencyNeedsNoRateForLimits(t *testing.T) {
	d := openClearing(bank.New(t, fsmtest.Options{}), identity.AEVION)
	d.clear(payment.Receipt{External: "L1", Amount: 5, Currency: "NOK", Debit: true}, payment.AsCharge)
	d.Read(func(v *store.View) { d.Equal(len(modules.Alarms(v)), 0) })
}

func TestALineIsCreditedToNobodyOfAnotherKindOrCurrency(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		foreign := strayLine("L2", 700)
		foreign.Currency = "NOK"
		c, other := d.order(strayLine("L1", 700), payment.AsCredit), d.order(foreign, payment.AsCredit)
		d.As(d.first)
		_ = fsmtest.Rejects(d.Machine, payment.ClearLine, other, ledger.ErrCurrency)
		for _, c.To = range []store.ID{"", "wal_0", store.ID(d.second.ID)} {
			_ = fsmtest.Rejects(d.Machine, payment.ClearLine, c, payment.ErrNoPayee)
		}
	})
}

func TestTheStaffOfOneBankAccountClearNoLineOfAnother(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		for _, tenant := range append([]string{identity.MyPayVerse}, bankHolders...) {
			if tenant == d.tenant {
				continue
			}
			other := clearingDesk{Bank: d.Bank, tenant: tenant}
			c := other.order(strayLine("L1", -5), payment.AsCharge)
			d.As(d.first)
			_ = fsmtest.Rejects(d.Machine, payment.ClearLine, c, identity.ErrForbidden)
			c.Tenant = d.tenant
			_ = fsmtest.Rejects(d.Machine, payment.ClearLine, c, payment.ErrNoUnmatched)
		}
	})
}

func TestNobodyApprovesALineIntoTheirOwnWallet(t *testing.T) {
	d := openClearing(bank.New(t, fsmtest.Options{}), identity.AEVION)
	d.grant(d.owner, identity.MoneyAdmin)
	wish := bank.By(d.Bank, d.first, approval.AskFor, d.order(strayLine("L1", 700), payment.AsCredit).Act()).Wish
	d.As(d.owner)
	_ = fsmtest.Rejects(d.Machine, approval.ApproveWish, approval.Decide{ID: wish.ID}, identity.ErrSecondPerson)
}

func clearRefusals() []bank.Refusal {
	on := func(code string, change func(*clearingDesk, *payment.Clear)) bank.Refusal {
		return bank.On("payment.clear_line/1", code, func(b *bank.Bank) error {
			d := openClearing(b, identity.AEVION)
			c := d.order(strayLine("L1", 700), payment.AsCredit)
			change(d, &c)
			b.As(d.first)
			return bank.Submit(b, payment.ClearLine, c)
		})
	}
	other := func(r payment.Receipt, as payment.ClearAs) func(*clearingDesk, *payment.Clear) {
		return func(d *clearingDesk, c *payment.Clear) { *c = d.order(r, as) }
	}
	return []bank.Refusal{
		on("forbidden", func(d *clearingDesk, _ *payment.Clear) { d.first = d.owner }),
		on("forbidden", func(d *clearingDesk, _ *payment.Clear) { d.first = bank.Root }),
		on("second_person_required", func(d *clearingDesk, c *payment.Clear) { d.As(d.first); c.To = d.Open("USD", "", 0) }),
		on("unmatched_not_found", func(_ *clearingDesk, c *payment.Clear) { c.ID = "unm_0" }),
		on("line_cannot_be_cleared_so", other(strayLine("L2", -700), payment.AsCredit)),
		on("line_cannot_be_cleared_so", other(strayLine("L2", -700), payment.AsReturn)),
		on("line_cannot_be_cleared_so", func(_ *clearingDesk, c *payment.Clear) { c.As, c.Payer = payment.AsReturn, "" }),
		on("line_payee_not_found", func(_ *clearingDesk, c *payment.Clear) { c.To = "wal_0" }),
		on("wallet_inactive", func(d *clearingDesk, _ *payment.Clear) {
			bank.By(d.Bank, d.owner, wallet.CloseWallet, wallet.Close{ID: d.to})
		}),
		on("currency_mismatch", other(payment.Receipt{External: "L2", Amount: 1, Currency: "EUR"}, payment.AsCredit)),
		on("amount_overflow", other(strayLine("L2", -ledger.MaxAmount-1), payment.AsCharge)),
		bank.On(payment.ClearLine.Name, "line_may_be_payout", func(b *bank.Bank) error {
			c := open(b, true)
			id := c.submitted(100)
			var p payment.Payment
			b.Read(func(v *store.View) { p, _ = payment.Get(v, identity.AEVION, id) })
			d := clearingDesk{Bank: b, tenant: identity.AEVION, to: p.Wallet}
			debit := d.order(payment.Receipt{External: "cut", Amount: 100, Currency: p.Currency, Debit: true}, payment.AsDebit)
			b.As(c.admin)
			return bank.Submit(b, payment.ClearLine, debit)
		}),
		on("payment_ref_conflict", func(d *clearingDesk, c *payment.Clear) {
			id := d.clear(strayLine("L2", 5), payment.AsReturn).Payment
			d.states(payment.Receipt{External: "L3", Amount: 5, Currency: "USD", Debit: true, Payout: strings.TrimPrefix(string(id), "po_")})
			d.states(payment.Receipt{External: "L4", Amount: 5, Currency: "USD", Reversal: true, Payout: strings.TrimPrefix(string(id), "po_")})
			*c = d.order(strayLine("L4", 6), payment.AsCredit)
		}),
	}
}

func TestCapitalAndDrawingsAreEquityAndLeaveTheResultAlone(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		d.clear(strayLine("paid in", 5000), payment.AsCapital)
		d.clear(strayLine("drawn", -2000), payment.AsCapital)
		books := d.books(d.tenant)
		d.Equal([]ledger.Amount{d.own(ledger.Capital), d.own(ledger.Bank), books.Own, books.Actual()}, []ledger.Amount{3000, -3000, 3000, 0})
		d.Equal(ledger.KindOf(ledger.System(d.tenant, ledger.Capital, "USD")), ledger.Equity)
	})
}

func TestCapitalWaitsForVersion5(t *testing.T) {
	d := openClearing(bank.New(t, fsmtest.Options{Version: 4}), identity.AEVION)
	order := d.order(strayLine("paid in", 5000), payment.AsCapital)
	d.As(d.first)
	_ = fsmtest.Rejects(d.Machine, payment.ClearLine, order, payment.ErrLineUnfit)
}

func TestALineCanGoBackWhenTheUserIsDeletedUnderARequestToCreditIt(t *testing.T) {
	d := openClearing(bank.New(t, fsmtest.Options{}), identity.AEVION)
	line := strayLine("L1", 700)
	credit := d.order(line, payment.AsCredit)
	wish := approval.Decide{ID: bank.By(d.Bank, d.first, approval.AskFor, credit.Act()).Wish.ID}
	bank.By(d.Bank, d.owner, identity.DeleteAccount, identity.Delete{Version: 1})
	d.As(d.second)
	_ = fsmtest.Rejects(d.Machine, approval.ApproveWish, wish, wallet.ErrInactive)
	d.Equal([]any{new(d.line("L1")).Waits(), d.Balance(d.to)}, []any{true, ledger.Amount(0)})
	fsmtest.Must(d.Machine, approval.RejectWish, wish)
	d.Equal(d.payment(d.clear(line, payment.AsReturn).Payment).Amount, ledger.Amount(700))
}
