package payment

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Total is what a rail has stated of money in, in one currency: all that was
// credited, and all that it took back. The accounts of the ledger must say the same.
type Total struct {
	Tenant    string        `cbor:"1,keyasint"`
	Rail      string        `cbor:"2,keyasint"`
	Currency  string        `cbor:"3,keyasint"`
	Credited  ledger.Amount `cbor:"4,keyasint"`
	TakenBack ledger.Amount `cbor:"5,keyasint,omitempty"`
}

// Left is what a rail has credited and not taken back.
func (t *Total) Left() ledger.Amount { return t.Credited - t.TakenBack }

func (t *Total) key() externalID { return externalOf(t.Tenant, t.Rail, t.Currency) }

var totals = store.NewTable("payment.totals", (*Total).key)

// total adds one payment's change to what its rail has stated.
func total(ctx *fsm.Context, p *Payment, credited, takenBack ledger.Amount) {
	t := Total{Tenant: p.Tenant, Rail: p.Rail, Currency: p.Currency}
	before, _ := totals.Get(ctx, t.key())
	t.Credited, t.TakenBack = before.Credited+credited, before.TakenBack+takenBack
	totals.Put(ctx, t)
}

// TotalOf returns what a rail has stated of money in.
func TotalOf(r store.Reader, tenant, rail, currency string) Total {
	t, _ := totals.Get(r, externalOf(tenant, rail, currency))
	return t
}

// Books are the money of a tenant in one currency, from sums that every movement
// keeps: nothing is added up when somebody asks.
type Books struct {
	Currency string
	Supply   ledger.Amount // in the appliance, what it has earned included
	Fees     ledger.Amount // of that, what it has earned
	Funded   ledger.Amount // came in
	Refunded ledger.Amount // of that, what went back the same way
	// Withdrawn went out at once, PaidOut over a rail; less what came back.
	Withdrawn, PaidOut ledger.Amount
	// Own and Returning are the parts of Supply that never were a customer's: capital and the bank's interest
	// less its charges and Stripe's fees, and what goes back to payers. BankIn and BankOut are their outer side.
	Own, Returning, BankIn, BankOut ledger.Amount
	// FromApps came from the other apps of VaultsPay, less what went to them.
	FromApps ledger.Amount
}

// Actual is what the appliance owes its customers: the inner side of all postings.
func (b *Books) Actual() ledger.Amount { return b.Supply - b.Fees - b.Own - b.Returning }

// Expected is what it should owe them: the outer side of all postings.
func (b *Books) Expected() ledger.Amount {
	return b.Funded + b.FromApps - b.Refunded - b.Withdrawn - b.PaidOut - b.Fees
}

// Network is the rail on which cards that are issued here pay. It has no payments of its own.
const Network = "network"

// Custody is the rail of chains, likewise. Its part of the fees is what they have taken.
const Custody = "custody"

// rails have accounts of their own; money without a rail is in the one without.
var rails = []string{"", Sandbox, Bank, Stripe, Network, Custody}

// BooksOf returns the books of a tenant, by currency.
func BooksOf(r store.Reader, tenant string) (list []Books) {
	for s := range ledger.Supplies(r, tenant) {
		fees, _ := ledger.Get(r, ledger.System(tenant, ledger.Fees, s.Currency))
		spent, _ := ledger.Get(r, ledger.Clearing(tenant, ledger.Fees, s.Currency, Custody))
		b := Books{Currency: s.Currency, Supply: s.Amount, Fees: fees.Balance() + spent.Balance()}
		for _, rail := range rails {
			in, _ := ledger.Get(r, ledger.Clearing(tenant, ledger.Funding, s.Currency, rail))
			out, _ := ledger.Get(r, ledger.Clearing(tenant, ledger.Payout, s.Currency, rail))
			b.Funded, b.Refunded = b.Funded+in.Debits, b.Refunded+in.Credits
			if rail == "" {
				b.Withdrawn = out.Balance()
			} else {
				b.PaidOut += out.Balance()
			}
		}
		balance := func(code string) ledger.Amount { return ledger.SystemBalance(r, tenant, code, s.Currency) }
		b.Own, b.Returning = balance(ledger.InterestEarned)+balance(ledger.InterestPaid)+balance(ledger.BankCharges), balance(ledger.Returning)
		b.Own += balance(ledger.Capital)
		blocked, _ := ledger.Get(r, blockedCredits(tenant, s.Currency))
		b.Returning += blocked.Balance()
		b.FromApps = -balance(ledger.BetweenApps)
		bank, _ := ledger.Get(r, ledger.System(tenant, ledger.Bank, s.Currency))
		b.BankIn, b.BankOut = bank.Debits, bank.Credits
		b.addProviderFees(r, tenant)
		funding := ledger.Legacy(r, tenant, ledger.Funding, s.Currency)
		earned, paid := ledger.Legacy(r, tenant, ledger.Fees, s.Currency), ledger.Legacy(r, tenant, ledger.Payout, s.Currency)
		b.Funded, b.Fees, b.Withdrawn = b.Funded+funding.Debits, b.Fees+earned.Balance(), b.Withdrawn+paid.Balance()
		list = append(list, b)
	}
	return list
}

// Faults says what is wrong with the books of a tenant, in words without amounts. It is
// cheap enough for every look at the state.
func Faults(r store.Reader, tenant string) (list []string) {
	for _, b := range BooksOf(r, tenant) {
		if b.Actual() != b.Expected() {
			list = append(list, fmt.Sprintf("drift: what is owed in %s is not what came in less what went out", b.Currency))
		}
		if stated := TotalOf(r, tenant, Stripe, b.Currency); stated.Left() != FundedBy(r, tenant, Stripe, b.Currency) {
			list = append(list, fmt.Sprintf("drift: what Stripe has stated in %s is not what the ledger has of it", b.Currency))
		}
	}
	if negative := ledger.Negative(r, tenant); negative > 0 {
		list = append(list, fmt.Sprintf("wallets below zero: %d", negative))
	}
	return list
}

// FundedBy returns what the ledger has of a rail: what came in, less what went back.
func FundedBy(r store.Reader, tenant, rail, currency string) ledger.Amount {
	a, _ := ledger.Get(r, ledger.Clearing(tenant, ledger.Funding, currency, rail))
	return a.Debits - a.Credits
}

func totalsAddUp(v *store.View) error {
	sums := map[externalID]Total{}
	for _, p := range payments.Scan(v, store.All{}, nil) {
		if p.Direction != In || p.External == "" {
			continue
		}
		t := Total{Tenant: p.Tenant, Rail: p.Rail, Currency: p.Currency}
		t.Credited, t.TakenBack = sums[t.key()].Credited+p.Amount, sums[t.key()].TakenBack+p.In.TakenBack
		sums[t.key()] = t
	}
	for _, t := range totals.Scan(v, store.All{}, nil) {
		if sums[t.key()] != t {
			return fmt.Errorf("payments add up to %+v, the total says %+v", sums[t.key()], t)
		}
		if funded := FundedBy(v, t.Tenant, t.Rail, t.Currency); funded != t.Left() {
			return fmt.Errorf("%+v, but the ledger has %d", t, funded)
		}
		delete(sums, t.key())
	}
	if len(sums) > 0 {
		return fmt.Errorf("%d payment channels have payments but no stored total", len(sums))
	}
	return nil
}
