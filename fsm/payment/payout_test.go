package payment_test

import (
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/node/tools/testenv"
	"coffer/store"
)

var operator = fsm.Actor{Kind: fsm.Operator, ID: "root"}

// counter is where Ann has 10,000 KZT tiyin, and an administrator looks after payouts.
type counter struct {
	*bank.Bank
	ann, admin fsm.Actor
	wallet     store.ID
}

func open(b *bank.Bank, bankRail bool) *counter {
	c := &counter{Bank: b, admin: b.Admin()}
	c.ann = b.Register("ann@example.org")
	c.wallet = b.Open("KZT", "", 10_000)
	if bankRail {
		b.Set("COFFER_SANDBOX", "0")
		b.Set("QPAYNET_BANK_ACCOUNT", "Example Ltd;DE89370400440532013000;COBADEFFXXX")
	}
	return c
}

func (c *counter) request(amount ledger.Amount) store.ID {
	c.Helper()
	c.As(c.ann)
	done := fsmtest.Must(c.Machine, payment.RequestPayout, c.payout(amount))
	c.As(c.admin)
	return done.Payment.ID
}

func (c *counter) payout(amount ledger.Amount) payment.Payout {
	return payment.Payout{Method: "card", Destination: "sealed", Transfer: wallet.Transfer{From: c.wallet, Amount: amount, Booking: bank.Withdrawals}}
}

// approved requests a payout and lets it go.
func (c *counter) approved(amount ledger.Amount) store.ID {
	c.Helper()
	id := c.request(amount)
	fsmtest.Must(c.Machine, payment.ApprovePayout, payment.Review{ID: id})
	return id
}

// submitted gives a payout to the bank.
func (c *counter) submitted(amount ledger.Amount) store.ID {
	c.Helper()
	id := c.approved(amount)
	c.As(operator)
	fsmtest.Must(c.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION})
	return id
}

// left is what has left the wallet: still owed, paid out over a rail, and earned.
func (c *counter) left(rail string) []ledger.Amount {
	return []ledger.Amount{
		c.Balance(ledger.System(identity.AEVION, ledger.Leaving, "KZT")),
		c.Balance(ledger.Clearing(identity.AEVION, ledger.Payout, "KZT", rail)),
		c.Balance(ledger.System(identity.AEVION, ledger.Fees, "KZT")),
	}
}

func (c *counter) status(id store.ID) (s payment.Status) {
	c.Read(func(v *store.View) {
		p, _ := payment.Get(v, identity.AEVION, id)
		s = p.Status
	})
	return s
}

func outcomes(rows ...payment.Outcome) payment.Outcomes {
	return payment.Outcomes{Tenant: identity.AEVION, Rows: rows}
}

func TestAPayoutIsOwedUntilItHasArrived(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	id := c.submitted(1000)
	balances := func() []ledger.Amount {
		return append([]ledger.Amount{c.Balance(c.wallet)}, c.left(payment.Bank)...)
	}
	c.Equal([]any{balances(), c.Score(c.ann.ID)}, []any{[]ledger.Amount{8999, 1001, 0, 0}, int64(0)})
	arrived := payment.Outcome{Payout: id, External: "bank-1"}
	c.Equal(fsmtest.Must(c.Machine, payment.ImportOutcomes, outcomes(arrived)), payment.Imported{New: 1})
	c.Equal([]any{balances(), c.Score(c.ann.ID)}, []any{[]ledger.Amount{8999, 0, 1000, 1}, int64(3)})
	back := payment.Outcome{Payout: id, Returned: true, External: "bank-2"}
	c.Equal(fsmtest.Must(c.Machine, payment.ImportOutcomes, outcomes(arrived, back, back)), payment.Imported{New: 1, Known: 2})
	c.Equal([]any{balances(), c.status(id)}, []any{[]ledger.Amount{10_000, 0, 0, 0}, payment.Returned})
}

func TestAnImportIsAllOrNothing(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	id := c.submitted(1000)
	refused := fsmtest.Rejects(c.Machine, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: id, External: "a"}, payment.Outcome{Payout: "po_0", External: "b"}), payment.ErrNoPayout)
	index, _ := refused.Detail("index")
	c.Equal([]any{index.Number, c.status(id)}, []any{int64(1), payment.Submitted})
}

func TestAnEventShowsThePayoutAsItWas(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), false)
	id := c.approved(1000)
	fsmtest.Must(c.Machine, payment.SettlePayout, payment.Review{ID: id, External: "a"})
	fsmtest.Must(c.Machine, payment.RejectPayout, payment.Review{ID: id, Reason: "sealed"})
	type seen struct {
		Kind               string
		Status             payment.Status
		External, Reason   string
		Approved, Returned bool
	}
	var told []seen
	c.Read(func(v *store.View) {
		for number := range outbox.Length(v) {
			if e := outbox.At(v, number); strings.HasPrefix(e.Kind, "payout.") {
				p := payment.OfEvent(v, &e)
				told = append(told, seen{e.Kind, p.Status, p.External, p.Reason, p.ApprovedAt != 0, p.Out.ReturnedAt != 0})
			}
		}
	})
	c.Equal(told, []seen{
		{"payout.requested", payment.Requested, "", "", false, false}, {"payout.approved", payment.Approved, "", "", true, false},
		{"payout.paid", payment.Settled, "a", "", true, false}, {"payout.rejected", payment.Returned, "a", "sealed", true, true},
	})
}

func TestABankMayConfirmWhatAPersonHas(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	id := c.submitted(1000)
	c.As(c.admin)
	fsmtest.Must(c.Machine, payment.SettlePayout, payment.Review{ID: id})
	c.As(operator)
	c.Equal(fsmtest.Must(c.Machine, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: id, External: "a"})), payment.Imported{Known: 1})
	fsmtest.Rejects(c.Machine, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: id, External: "b"}), payment.ErrPayoutState)
	c.Equal(c.Balance(c.wallet), ledger.Amount(8999))
}

func TestAPayoutIsInOneBatchOnly(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	first := c.submitted(10)
	c.As(operator)
	fsmtest.Rejects(c.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION}, payment.ErrNothingApproved)
	second := c.submitted(20)
	c.Read(func(v *store.View) {
		for number, want := range map[uint64]store.ID{1: first, 2: second} {
			for _, p := range payment.InBatch(v, identity.AEVION, number) {
				c.Equal(p.ID, want)
			}
		}
	})
}

func TestOfTwoWhoApproveAtOnceOneDoes(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), false)
	id := c.request(1000)
	approve := func() fsm.Request { return fsmtest.Request(c.Machine, payment.ApprovePayout, payment.Review{ID: id}) }
	settle := func() fsm.Request { return fsmtest.Request(c.Machine, payment.SettlePayout, payment.Review{ID: id}) }
	reject := fsmtest.Request(c.Machine, payment.RejectPayout, payment.Review{ID: id})
	var done []bool
	for _, o := range c.Apply(approve(), approve(), settle(), settle(), reject, reject) { // the last one is repeated
		done = append(done, o.Rejection == nil)
	}
	c.Equal(done, []bool{true, false, true, false, true, true})
	c.Equal(c.Balance(c.wallet), ledger.Amount(10_000))
}

func TestOfPayoutTransferAndClosingAtOnceNoneLosesMoney(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), false)
	bob := c.Register("bob@example.org")
	to := c.Open("KZT", "", 0)
	c.As(c.ann)
	all := c.payout(9990) // with its fee all that is there
	moved := fsmtest.Request(c.Machine, wallet.TransferFunds, wallet.Transfer{From: c.wallet, To: to, Amount: 1})
	closed := fsmtest.Request(c.Machine, wallet.CloseWallet, wallet.Close{ID: c.wallet})
	out := c.Apply(fsmtest.Request(c.Machine, payment.RequestPayout, all), moved, closed)
	c.Equal([]bool{out[0].Rejection == nil, ledger.ErrInsufficient.Is(out[1].Rejection), wallet.ErrPayouts.Is(out[2].Rejection)}, []bool{true, true, true})
	c.Equal(bob.ID != "", true)
}

func TestWhoLeavesGetsBackWhatNoBankHas(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	sent, waits := c.submitted(1000), c.request(8990)
	c.As(c.ann)
	fsmtest.Must(c.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	c.Equal([]any{c.status(sent), c.status(waits), c.Balance(c.wallet)}, []any{payment.Submitted, payment.Failed, ledger.Amount(8999)})
	c.As(operator)
	fsmtest.Must(c.Machine, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: sent, Returned: true, External: "x"}))
	c.Equal(c.Balance(c.wallet), ledger.Amount(10_000)) // frozen, and owed
}

func TestNothingLeavesWhileAnOwnerIsSuspended(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	ready := c.approved(1000)
	c.As(operator)
	who := identity.Subject{Tenant: identity.AEVION, User: store.ID(c.ann.ID)}
	fsmtest.Must(c.Machine, identity.SuspendUser, who)
	fsmtest.Rejects(c.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION}, payment.ErrNothingApproved)
	c.As(c.admin)
	fsmtest.Rejects(c.Machine, payment.SettlePayout, payment.Review{ID: ready}, wallet.ErrInactive)
	c.As(operator)
	fsmtest.Must(c.Machine, identity.ResumeUser, who)
	fsmtest.Must(c.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION})
}

// Whatever becomes of payouts, nobody gains or loses a tiyin: the invariants of the
// books are checked at the end, the sum here.
func TestMoneyIsConservedWhateverBecomesOfPayouts(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	rail := []string{payment.Sandbox, payment.Bank}[random.IntN(2)]
	c := open(bank.New(t, fsmtest.Options{}), rail == payment.Bank)
	var ids []store.ID
	for step := 0; step < 300 || len(ids) <= 10 && step < 5000; step++ {
		var id store.ID
		if len(ids) > 0 {
			id = ids[random.IntN(len(ids))]
		}
		c.As(c.admin)
		review := payment.Review{ID: id, External: strconv.Itoa(random.IntN(60))}
		switch random.IntN(7) {
		case 0, 1:
			c.As(c.ann)
			amount := ledger.Amount(1 + random.IntN(2500))
			if len(ids) <= 10 {
				amount = min(amount, c.Balance(c.wallet)/3) // Money must be left for more than ten payouts.
			}
			if p, err := payment.RequestPayout.Submit(c.Caller(), c.Proposer(), c.payout(amount)); err == nil {
				ids = append(ids, p.Payment.ID)
			}
		case 2:
			_ = bank.Submit(c.Bank, payment.ApprovePayout, review)
		case 3:
			_ = bank.Submit(c.Bank, payment.SettlePayout, review)
		case 4:
			_ = bank.Submit(c.Bank, payment.RejectPayout, payment.Review{ID: id})
		case 5:
			c.As(operator)
			_ = bank.Submit(c.Bank, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION})
		case 6:
			c.As(operator)
			_ = bank.Submit(c.Bank, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: id, Returned: random.IntN(2) == 0, External: review.External}))
		}
		sum := c.Balance(c.wallet)
		for _, part := range c.left(rail) {
			sum += part
		}
		if sum != 10_000 {
			t.Fatalf("step %d: %d are there", step, sum)
		}
	}
	c.Equal(len(ids) > 10, true)
}
