// Package settlement keeps what a partner has paid in and not yet given to its users. A
// deposit moves money from there to a wallet and creates none, so a partner's users
// hold only what a rail has confirmed or the operator has lent.
package settlement

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/wallet"
	"coffer/store"
)

// creditLimit is how far below zero a settlement balance may go. Each that has ever moved
// has one.
type creditLimit struct {
	Tenant   string        `cbor:"1,keyasint"`
	Currency string        `cbor:"2,keyasint"`
	Amount   ledger.Amount `cbor:"3,keyasint,omitempty"`
}

// Show is what a second person sees of it.
func (l *creditLimit) Show() fsm.Object {
	limit := fsm.Field{Name: "credit limit", Value: money.Text(l.Amount, l.Currency)}
	return fsm.Object{Kind: fsm.AccountKind, ID: string(Account(l.Tenant, l.Currency)), Fields: []fsm.Field{limit}}
}

type ofTenant = store.Pair[store.Text, store.Text]

func keyOf(tenant, name string) ofTenant { return store.PairOf(store.Text(tenant), store.Text(name)) }

var creditLimits = store.NewTable("settlement.credit_limits", func(l *creditLimit) ofTenant { return keyOf(l.Tenant, l.Currency) })

func limitOf(r store.Reader, tenant, currency string) creditLimit {
	l, _ := creditLimits.Get(r, keyOf(tenant, currency))
	return creditLimit{Tenant: tenant, Currency: currency, Amount: l.Amount}
}

// Account is where a partner's settlement balance stands. Each movement is one of its
// lines, see wallet.Line.
func Account(tenant, currency string) store.ID {
	return ledger.System(tenant, ledger.Settlement, currency)
}

// Position is a partner's money in one currency.
type Position struct {
	Balance     ledger.Amount // not yet given to users
	CreditLimit ledger.Amount
	Users       ledger.Amount // in their wallets
	Leaving     ledger.Amount // in payouts that have not arrived
}

// PositionOf reads a partner's money from running sums.
func PositionOf(r store.Reader, tenant, currency string) Position {
	balance := func(code string) ledger.Amount { return ledger.SystemBalance(r, tenant, code, currency) }
	p := Position{Balance: balance(ledger.Settlement), CreditLimit: limitOf(r, tenant, currency).Amount, Leaving: balance(ledger.Leaving)}
	p.Users = ledger.SupplyOf(r, tenant, currency) - p.Balance - p.Leaving - balance(ledger.Exchange) - balance(ledger.Fees)
	return p
}

// SetCreditLimit lets a settlement balance go so far below zero.
func SetCreditLimit(ctx *fsm.Context, tenant, currency string, amount ledger.Amount) {
	creditLimits.Put(ctx, creditLimit{Tenant: tenant, Currency: currency, Amount: amount})
}

// ErrUncovered answers what a partner has no money for.
var ErrUncovered = fsm.Reject(fsm.Conflict, "insufficient_settlement_balance")

// Covered tells that no balance of a partner is beyond its credit limit. One is when a
// bank has taken money back that users hold already, in whatever currency they do now.
func Covered(r store.Reader, tenant string) bool {
	for _, l := range creditLimits.Scan(r, store.Text(tenant), nil) {
		if !l.covers(r) {
			return false
		}
	}
	return true
}

// covers tells that the balance is within its limit.
func (l creditLimit) covers(r store.Reader) bool {
	a, _ := ledger.Get(r, Account(l.Tenant, l.Currency))
	return a.Spendable(r) >= -l.Amount
}

// AddLine puts a transaction that has just moved a settlement balance on its statement.
func AddLine(ctx *fsm.Context, tenant, currency, transaction string) {
	creditLimits.Put(ctx, limitOf(ctx, tenant, currency)) // so that Covered knows of the currency
	wallet.AddLine(ctx, transaction, Account(tenant, currency))
}

func statementsAddUp(v *store.View) error {
	for _, l := range creditLimits.Scan(v, store.All{}, nil) {
		account, sum := Account(l.Tenant, l.Currency), ledger.Amount(0)
		for number := range wallet.LineCount(v, account) {
			m, balance := wallet.Line(v, account, number+1)
			if sum += m.NetOf(account); sum != balance {
				return fmt.Errorf("line %d of %s leaves %d, the lines add up to %d", number+1, account, balance, sum)
			}
		}
		if balance := wallet.Balance(v, account); sum != balance {
			return fmt.Errorf("%s holds %d, its lines add up to %d", account, balance, sum)
		}
	}
	return nil
}
