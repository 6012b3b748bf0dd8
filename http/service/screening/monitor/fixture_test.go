package monitor

import (
	"context"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

// views is an fsm.Reader of a test machine.
type views struct {
	*bank.Bank
	opened int
}

func (vs *views) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	defer store.CatchArchiveError(&err)
	vs.opened++
	vs.Bank.Read(func(v *store.View) { err = read(v) })
	return err
}

func backtestOf(b *bank.Bank, rule screening.Rule, from, to ledger.Day) Result {
	b.Helper()
	results, err := Backtest(b.Context(), &views{Bank: b}, []screening.Rule{rule}, from, to)
	b.Equal(err, nil)
	return results[0]
}

// judgeAll returns the alerts of a judge up to the end of the chain.
func judgeAll(b *bank.Bank, j *Judge) (all []screening.Raised) {
	b.Read(func(v *store.View) {
		for j.Height() < ledger.Size(v) {
			all = append(all, j.Step(v, ledger.Size(v), nil)...)
		}
	})
	return all
}

func rulesOf(rules ...screening.Rule) screening.Rules { return screening.Rules{Rules: rules} }

// alertsOn returns the heights of the transactions of each alert on a customer.
func alertsOn(b *bank.Bank, customer store.ID, rule screening.Rule) (alerts [][]uint64) {
	for _, raised := range judgeAll(b, NewJudge(rulesOf(rule), 0)) {
		if raised.Customer.ID == customer && raised.Rule == rule {
			alerts = append(alerts, heightsOf(raised))
		}
	}
	return alerts
}

func heightsOf(raised screening.Raised) (heights []uint64) {
	for _, id := range raised.Transactions {
		heights = append(heights, ledger.HeightOf(id))
	}
	return heights
}

func sizeOf(b *bank.Bank) (size uint64) {
	b.Read(func(v *store.View) { size = ledger.Size(v) })
	return size
}

var people = []string{"ann", "bob", "cy", "dee", "eve"}

// outside stands for a bank account in the place of a person.
const outside = "bank"

// books has the people as customers in KZT, and lets them pay each other.
type books struct {
	*bank.Bank
	ann store.ID
	pay func(from, to string, amount ledger.Amount)
}

// openLedger has accounts without parties, which may be overdrawn.
func openLedger(t testing.TB) books {
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Asset, "KZT", book.Unlimited, outside)
	b.OpenAccounts(ledger.Liability, "KZT", book.Unlimited, people...)
	return books{b, accountOf(b, "ann"), func(from, to string, amount ledger.Amount) { b.Book(bank.Move(from, to, amount)) }}
}

func accountOf(b *bank.Bank, name string) (id store.ID) {
	b.Read(func(v *store.View) { id, _ = ledger.OwnID(v, "shop", name) })
	return id
}

// openWallets has users whose wallets have money that no rule sees. They pay the usual fees.
func openWallets(t testing.TB) books {
	b := bank.New(t, fsmtest.Options{Unchecked: true}, testPostings)
	users, wallets := map[string]fsm.Actor{}, map[string]store.ID{}
	for _, name := range people {
		users[name] = b.Register(name + "@example.org")
		wallets[name] = b.Open("KZT", "", 0)
		post(b, ledger.System(b.Actor.Tenant, ledger.InterestPaid, "KZT"), wallets[name], 1_000_000)
	}
	return books{b, store.ID(users["ann"].ID), func(from, to string, amount ledger.Amount) {
		switch {
		case from == outside:
			bank.By(b, users[to], wallet.DepositFunds, wallet.Payment{Wallet: wallets[to], Amount: amount, Booking: bank.Deposits})
		case to == outside:
			bank.By(b, users[from], wallet.WithdrawFunds, wallet.Payment{Wallet: wallets[from], Amount: amount, Booking: bank.Withdrawals})
		default:
			bank.By(b, users[from], wallet.TransferFunds, wallet.Transfer{From: wallets[from], To: wallets[to], Amount: amount, Booking: bank.Transfers})
		}
	}}
}

type posting struct {
	Debit  store.ID      `cbor:"1,keyasint"`
	Credit store.ID      `cbor:"2,keyasint"`
	Amount ledger.Amount `cbor:"3,keyasint"`
}

var (
	postAny      = fsm.Command[posting, fsm.Nothing]{Name: "test.post/1"}
	testPostings = fsm.Module{Name: "test", Commands: []fsm.Handler{fsm.Handle(postAny, func(ctx *fsm.Context, p posting) (fsm.Nothing, error) {
		_, err := ledger.Post(ctx, &ledger.Transaction{
			Tenant: ctx.Actor.Tenant, Module: "test", Kind: "settlement", Currency: "KZT", Amount: int64(p.Amount), Postings: []ledger.Posting{ledger.Posting(p)},
		})
		return fsm.Nothing{}, err
	})}}
)

// post books between any accounts of the acting user's tenant.
func post(b *bank.Bank, debit, credit store.ID, amount ledger.Amount) {
	b.Helper()
	fsmtest.Must(b.Machine, postAny, posting{debit, credit, amount})
}

// nameParty puts a party that is clear behind some accounts of the acting key's ledger.
func nameParty(b *bank.Bank, name string, accounts ...string) store.ID {
	b.Helper()
	b.ImportList()
	p := fsmtest.Must(b.Machine, book.PutParty, book.Naming{Name: name, Who: book.Who{Sealed: "sealed", Facts: name}, Accounts: accounts})
	b.PassChecks()
	return p.Subject
}
