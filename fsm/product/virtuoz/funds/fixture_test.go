package funds_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// step is the input of the commands that stand in for later domains.
type step struct {
	User   store.ID      `cbor:"1,keyasint"`
	Status member.Status `cbor:"2,keyasint"`
	Seller store.ID      `cbor:"3,keyasint"`
}

var (
	verify      = fsm.Command[step, fsm.Nothing]{Name: "test.verify/1"}
	split       = fsm.Command[step, fsm.Nothing]{Name: "test.split/1", Rejects: fsm.Rejections{funds.ErrInsufficient}}
	resetFactor = fsm.Command[step, member.Member]{Name: "test.reset_factor/1"}
	setStatus   = fsm.Command[step, member.Member]{Name: "test.set_status/1", Rejects: fsm.Rejections{member.ErrState}}
)

var later = fsm.Module{Name: "test", Commands: []fsm.Handler{
	fsm.Handle(verify, func(ctx *fsm.Context, c step) (fsm.Nothing, error) {
		m, _ := member.Get(ctx, c.User)
		return fsm.Nothing{}, cmp.Or(kyc.Apply(ctx, m.User, kyc.Application{FullName: "sealed", Details: "sealed", Person: string(c.User)}),
			kyc.Assess(ctx, kyc.Of(ctx, identity.VirtuOZ, c.User), kyc.Verified, "", ctx.Now.Add(30*store.Day)))
	}),
	fsm.Handle(split, func(ctx *fsm.Context, c step) (_ fsm.Nothing, err error) {
		stake := funds.Stake{Escrow: "esc_1", Buyer: c.User, Seller: c.Seller, Amount: 800, Currency: "USD"}
		if _, err = funds.Lock(ctx, stake); err == nil {
			_, err = funds.Unlock(ctx, stake, funds.Shares{Type: funds.EscrowSplit, Buyer: 300, Seller: 500, Fee: 5})
		}
		return fsm.Nothing{}, err
	}),
	fsm.Handle(resetFactor, func(ctx *fsm.Context, c step) (member.Member, error) {
		m, _ := member.Get(ctx, c.User)
		return member.ResetFactor(ctx, m)
	}),
	fsm.Handle(setStatus, func(ctx *fsm.Context, c step) (member.Member, error) {
		m, _ := member.Get(ctx, c.User)
		return member.SetStatus(ctx, m, c.Status)
	}),
}}

// fixture is on the bank rail. Ann is verified, and a statement has brought her 1000 cents.
type fixture struct {
	*bank.Bank
	ann, operator, officer, admin fsm.Actor
	user, deposit                 store.ID
}

func start(t *testing.T) *fixture { return newFixture(bank.New(t, fsmtest.Options{}, later)) }

func newFixture(b *bank.Bank) *fixture {
	b.Set("COFFER_SANDBOX", "0")
	b.Set("VIRTUOZ_BANK_ACCOUNT", "VirtuOZ;0012345678;TESTUS33")
	f := &fixture{Bank: b, ann: b.Customer("ann"), officer: b.Staff("cora", rbac.Compliance), admin: b.Staff("ada", rbac.Admin), operator: b.Staff("otto", rbac.Operator)}
	f.user = store.ID(f.ann.ID)
	bank.By(b, f.admin, verify, step{User: f.user})
	f.state(payment.Receipt{External: "first", Amount: 1000, Reference: f.reference()})
	f.deposit = f.latest().ID
	return f
}

func (f *fixture) reference() (text string) {
	f.Read(func(v *store.View) { text = funds.PayInReference(v, f.user) })
	return text
}

// state imports a line of a statement.
func (f *fixture) state(r payment.Receipt) payment.Credit {
	f.Helper()
	r.Currency, r.Payout = cmp.Or(r.Currency, "USD"), strings.TrimPrefix(r.Payout, "pay_")
	return bank.By(f.Bank, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: identity.VirtuOZ, Rail: payment.Bank, Rows: []payment.Receipt{r}}).Rows[0]
}

func (f *fixture) latest() (t funds.Transaction) {
	f.Read(func(v *store.View) {
		page, _ := store.Collect(funds.OfUser(v, f.user, nil), 1)
		t = page[0]
	})
	return t
}

func (f *fixture) waiting() (page []funds.Transaction) {
	f.Read(func(v *store.View) { page, _ = store.Collect(funds.Waiting(v, funds.AllWaiting, nil), 10) })
	return page
}

func payout(amount ledger.Amount) funds.Payout {
	return funds.Payout{Amount: amount, Currency: "USD", Destination: "sealed"}
}

func (f *fixture) payout(amount ledger.Amount) store.ID {
	f.Helper()
	return bank.By(f.Bank, f.ann, funds.RequestPayout, payout(amount)).ID
}

// entry is a debit for an amount below zero.
func (f *fixture) entry(amount ledger.Amount, external string, source store.ID) funds.Entry {
	return funds.Entry{Debit: amount < 0, User: f.user, Amount: max(amount, -amount), Currency: "USD", External: external, Source: source}
}

func (f *fixture) enter(amount ledger.Amount, external string, source store.ID) store.ID {
	f.Helper()
	return bank.By(f.Bank, f.operator, funds.Enter, f.entry(amount, external, source)).ID
}

func (f *fixture) flag(id store.ID) store.ID {
	f.Helper()
	return bank.By(f.Bank, f.operator, funds.Flag, funds.Doubt{ID: id, Reason: "fraud", Hold: true}).ID
}

func (f *fixture) resolve(id store.ID, o funds.Outcome) store.ID {
	f.Helper()
	return bank.By(f.Bank, f.officer, funds.Resolve, funds.Decision{ID: id, Outcome: o}).ID
}

func (f *fixture) cannot(id store.ID, o funds.Outcome) {
	f.Helper()
	f.As(f.officer)
	fsmtest.Rejects(f.Machine, funds.Resolve, funds.Decision{ID: id, Outcome: o}, member.ErrState)
}

func (f *fixture) becomes(s member.Status) {
	f.Helper()
	bank.By(f.Bank, f.admin, setStatus, step{User: f.user, Status: s})
}

// has wants the customer's money, and books without a fault.
func (f *fixture) has(available, held ledger.Amount) {
	f.Helper()
	f.Read(func(v *store.View) {
		f.Helper()
		f.Equal(funds.BalancesOf(v, f.user)[0], funds.Balance{Currency: "USD", Available: available, Held: held})
		f.Equal(payment.Faults(v, identity.VirtuOZ), []string(nil))
	})
}

func legs(t funds.Transaction) string {
	text := string(t.Type)
	for _, leg := range t.Legs {
		text += fmt.Sprint(" ", funds.CodeOf(leg.Account), " ", leg.Net)
	}
	return text
}
