package payment

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// The kinds of chain entries that follow the balance at Stripe.
const (
	providerFeeEntry      = "provider-fee"
	providerPayoutEntry   = "provider-payout"
	providerExchangeEntry = "provider-exchange"
	providerOtherEntry    = "provider-other"
)

// disputeFees is the part of ledger.ProviderFees that disputes have cost.
const disputeFees = "stripe-disputes"

// providerMove is one posting between ledger.Provider and another system account of the tenant.
type providerMove struct {
	kind, currency string
	code, part     string        // of the other account
	amount         ledger.Amount // what the balance at Stripe gains
}

// moves returns the postings of an entry. The gross amount of a top-up was already posted to ledger.Funding when the wallet
// was credited, so it is posted here only if Stripe has converted it into another currency.
func (e *ProviderEntry) moves() []providerMove {
	fees := providerMove{providerFeeEntry, e.Currency, ledger.ProviderFees, Stripe, -e.Fee}
	var moves []providerMove
	switch e.Kind {
	case EntryUnreadable:
		return nil
	case EntryPayment, EntryDispute:
		if e.Kind == EntryDispute {
			fees.part = disputeFees
		}
		if e.OriginalCurrency != "" {
			moves = append(moves, providerMove{providerExchangeEntry, e.OriginalCurrency, ledger.Converted, Stripe, -e.Original},
				providerMove{providerExchangeEntry, e.Currency, ledger.Converted, Stripe, e.Amount})
		}
	case EntryFee:
		moves = append(moves, providerMove{providerFeeEntry, e.Currency, ledger.ProviderFees, Stripe, e.Amount})
	case EntryPayout:
		moves = append(moves, providerMove{providerPayoutEntry, e.Currency, ledger.InTransit, Stripe, e.Amount})
	default:
		moves = append(moves, providerMove{providerOtherEntry, e.Currency, ledger.ProviderOther, Stripe, e.Amount})
	}
	return append(moves, fees)
}

func (e *ProviderEntry) book(ctx *fsm.Context) error {
	for _, m := range e.moves() {
		balance, other := ledger.Clearing(e.Tenant, ledger.Provider, m.currency, Stripe), ledger.Clearing(e.Tenant, m.code, m.currency, m.part)
		t := ledger.Transaction{Tenant: e.Tenant, Kind: m.kind, Currency: m.currency}
		if err := postSigned(ctx, t, ledger.Posting{Debit: balance, Credit: other, Amount: m.amount}, e.ID); err != nil {
			return err
		}
	}
	if e.Kind == EntryPayout {
		return e.await(ctx)
	}
	return nil
}

// postSigned posts the transaction t with p as its only posting. A negative amount swaps debit and credit, and an amount of
// zero posts nothing.
func postSigned(ctx *fsm.Context, t ledger.Transaction, p ledger.Posting, external string) error {
	if p.Amount == 0 {
		return nil
	}
	if p.Amount < 0 {
		p = ledger.Posting{Debit: p.Credit, Credit: p.Debit, Amount: -p.Amount}
	}
	t.Module = t.Tenant
	t.Amount = int64(p.Amount)
	t.Postings = []ledger.Posting{p}
	t.Private = []ledger.Member{ledger.Text("externalRef", external)}
	_, err := ledger.Post(ctx, &t)
	return err
}

// ProviderBooks shows, for one currency, where the money from card payments is now.
type ProviderBooks struct {
	Currency string
	// Balance is what Stripe should hold, available and pending together. It excludes money that is still unmatched.
	Balance           ledger.Amount
	Fees, DisputeFees ledger.Amount
	InTransit, AtBank ledger.Amount // paid out, before and after a statement has shown it
	Converted         ledger.Amount // into this currency; below zero out of it
	Other             ledger.Amount // see EntryOther
}

// ProviderBooksOf returns the books of Stripe by currency, from the balances of their accounts.
func ProviderBooksOf(r store.Reader, tenant string) (list []ProviderBooks) {
	for _, currency := range providerCurrencies(r, tenant) {
		debits := func(code, part string) ledger.Amount {
			a, _ := ledger.Get(r, ledger.Clearing(tenant, code, currency, part))
			return -a.Balance()
		}
		b := ProviderBooks{
			Currency: currency, Balance: debits(ledger.Funding, Stripe) + debits(ledger.Provider, Stripe),
			Fees: debits(ledger.ProviderFees, Stripe), DisputeFees: debits(ledger.ProviderFees, disputeFees),
			InTransit: debits(ledger.InTransit, Stripe), AtBank: debits(ledger.Bank, Stripe),
			Converted: -debits(ledger.Converted, Stripe), Other: -debits(ledger.ProviderOther, Stripe),
		}
		if b != (ProviderBooks{Currency: currency}) {
			list = append(list, b)
		}
	}
	return list
}

// providerCurrencies returns, sorted, the currencies in which the tenant has money or in which Stripe has settled.
func providerCurrencies(r store.Reader, tenant string) []string {
	all := slices.Clone(ProviderCheckOf(r, tenant).Currencies)
	for s := range ledger.Supplies(r, tenant) {
		all = append(all, s.Currency)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// addProviderFees counts Stripe's fees as the operator's own expense.
func (b *Books) addProviderFees(r store.Reader, tenant string) {
	for _, part := range [...]string{Stripe, disputeFees} {
		a, _ := ledger.Get(r, ledger.Clearing(tenant, ledger.ProviderFees, b.Currency, part))
		b.Own += a.Balance()
		b.BankIn += a.Credits
		b.BankOut += a.Debits
	}
}
