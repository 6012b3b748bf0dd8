package safeguarding_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/books"
	"coffer/store"
)

// post books what another domain would.
var post = fsm.Command[[]ledger.Posting, fsm.Nothing]{Name: "test.post/1"}

func posting(tenant, currency string) fsm.Module {
	return fsm.Module{Name: "test", Commands: []fsm.Handler{fsm.Handle(post, func(ctx *fsm.Context, postings []ledger.Posting) (fsm.Nothing, error) {
		_, err := ledger.Post(ctx, &ledger.Transaction{Tenant: tenant, Module: "test", Kind: "test", Currency: currency, Postings: postings})
		return fsm.Nothing{}, err
	})}}
}

func qash(b *bank.Bank) (*desk, *bank.Partner) {
	p := b.NewPartner()
	b.Set("COFFER_SANDBOX", "0")
	b.Set("QASH_BANK_ACCOUNT", "Qash SAS;"+iban+";COBADEFFXXX")
	return newDesk(b, identity.Qash, "COP"), p
}

func TestPartnersCountTogetherAndARecallLeavesADebt(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	other := b.NewPartner()
	d, p := qash(b)
	d.books(1, 5000, payment.Receipt{External: "a", Reference: payment.PayInReference(p.Tenant)})
	d.books(1, 300, payment.Receipt{External: "b", Reference: payment.PayInReference(other.Tenant)})
	d.state(1)
	p.Deposit(p.Pesos, 4000)
	d.books(2, -5000, payment.Receipt{External: "a", Reversal: true})
	d.on(3)
	d.state(3)
	d.wants(figures{5300, 5300}, figures{300, 5300, 0, 0, -5000}, figures{300, 4300, -4000})

	for name, want := range map[string]books.Position{identity.Qash: {Owed: 4300, Own: -4000}, string(other.Tenant.ID): {Owed: 300}} {
		var g books.Group
		d.must(d.Read(t.Context(), fsm.Stale, func(v *store.View) (err error) {
			g, err = books.OpenGroup(t.Context(), v, d, name)
			return err
		}))
		got, err := g.Positions(0)
		d.must(err)
		want.Currency, want.Decimals = "COP", 2
		d.Equal(got, []books.Position{want})
	}
}

func TestTheBooksOfAllLedgersHaveAPlatformsOwnAccounts(t *testing.T) {
	tenant := identity.Qash
	d, _ := qash(bank.New(t, fsmtest.Options{}, posting(tenant, "COP")))
	bank.By(d.Bank, bank.Root, post, []ledger.Posting{{Debit: ledger.System(tenant, ledger.BankCharges, "COP"), Credit: ledger.System(tenant, ledger.Bank, "COP"), Amount: 9}})
	var all *books.Live
	d.must(d.Read(t.Context(), fsm.Stale, func(v *store.View) (err error) {
		all, err = books.Open(t.Context(), v, d, nil, "")
		return err
	}))
	var names []string
	for row, err := range all.Rows(books.Scope{}, "") {
		d.must(err)
		names = append(names, row.Name)
	}
	d.Equal(names, []string{"qash:bank-charges:COP", "qash:bank:COP"})
}

func TestFundingByHandIsTheLineThatWasClosedForIt(t *testing.T) {
	d, p := qash(bank.New(t, fsmtest.Options{}))
	p.Book(payment.Funded, 900, "typed")
	d.books(2, 900, payment.Receipt{External: "stated"})
	d.on(3)
	d.state(2)
	d.wants(figures{0, 900, 0, 0, -900}, figures{900, 900, 0, 900, -900})
	d.dismiss("stated")
	d.wants(figures{0, 900, 0, 0, -900}, figures{900, 900})
}

func TestTwoAPIsOnOneBankAccountCountEachLineOnce(t *testing.T) {
	d := funded(t)
	_, p := qash(d.Bank)
	d.books(1, -30, payment.Receipt{External: "fee"})
	d.state(1)
	d.api = identity.Qash
	d.state(1)
	d.wants(figures{9970, 10_000, 0, -30})
	d.dismiss("in")
	d.dismiss("fee")
	d.wants(figures{9970, 10_000, 0, -30})
	p.Book(payment.Funded, 900, "typed")
	items := d.report(1).Items
	d.Equal([]any{len(items), items[0].API, items[0].Currency, items[0].Owed}, []any{2, "aevion+qash", "COP", ledger.Amount(900)})
}

func TestCardPaymentsAreInTransitUntilTheNetworkIsPaid(t *testing.T) {
	tenant := identity.VaultsPay
	d := newDesk(bank.New(t, fsmtest.Options{}, posting(tenant, "AED")), tenant, "AED")
	d.Set("COFFER_SANDBOX", "0")
	d.Set("VAULTSPAY_BANK_ACCOUNT", "Issuer;"+iban+";COBADEFFXXX")
	account := func(code, rail string) store.ID { return ledger.Clearing(tenant, code, "AED", rail) }
	holder, network := account(ledger.Settlement, ""), account(ledger.Payout, payment.Network)
	d.unstated = 1000
	bank.By(d.Bank, bank.Root, post, []ledger.Posting{
		{Debit: account(ledger.Bank, ""), Credit: holder, Amount: 1000}, {Debit: holder, Credit: network, Amount: 400},
		{Debit: holder, Credit: account(ledger.Exchange, ""), Amount: 10}, {Debit: account(ledger.Funding, payment.Custody), Credit: holder, Amount: 55},
	})
	d.books(2, -400, payment.Receipt{External: "network"})
	d.books(3, -50, payment.Receipt{External: "theft"})
	d.on(3)
	d.state(3)
	d.wantsOn(2, figures{600, 590, 10, -400, 400})
	d.dismiss("network")
	d.dismiss("theft")
	d.wants(figures{1000, 590, 10, 0, 400}, figures{600, 590, 10}, figures{550, 590, 10, 0, 0, -50})
}

func TestSuspenseIsOwedAndOpeningMoneyOfVirtuOZIsNot(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}), identity.VirtuOZ, "USD")
	d.Customer("ann")
	d.Set("COFFER_SANDBOX", "0")
	d.Set("VIRTUOZ_BANK_ACCOUNT", "VirtuOZ;"+iban+";COBADEFFXXX")
	d.books(1, 800, payment.Receipt{External: "a"})
	d.state(1)
	d.books(2, -800, payment.Receipt{External: "a", Reversal: true})
	d.on(3)
	d.state(3)
	d.wants(figures{800, 800}, figures{0, 800, 0, 0, -800}, figures{})
}

func TestCapitalOutOfSuspenseIsOwnAndNoLongerOwed(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}), identity.VirtuOZ, "USD")
	operator, officer := d.Staff("otto", rbac.Operator), d.Staff("cora", rbac.Compliance)
	d.Set("COFFER_SANDBOX", "0")
	d.Set("VIRTUOZ_BANK_ACCOUNT", "VirtuOZ;"+iban+";COBADEFFXXX")
	d.books(1, 800, payment.Receipt{External: "a"})
	d.state(1)
	d.wants(figures{800, 800})
	var flagged []funds.Transaction
	d.Bank.Read(func(v *store.View) { flagged, _ = store.Collect(funds.Waiting(v, funds.AllWaiting, nil), 1) })
	entry := bank.By(d.Bank, operator, funds.EnterOwn, funds.OwnEntry{Source: flagged[0].ID, Type: funds.Capital})
	bank.By(d.Bank, officer, funds.Resolve, funds.Decision{ID: entry.ID, Outcome: funds.Approve})
	d.wants(figures{800, 0, 800})
}
