package wallet_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/ledgerchain"
	"coffer/store"
)

// trace is what a command left besides balances.
type trace struct {
	Chain  []string // kinds of entries
	Events []string
	Scores []string // of the acting user
	Audit  []string // of the acting user, both trails
}

// watch runs work and returns its trace.
func watch(b *bank.Bank, work func()) (found trace) {
	who := store.ID(b.Actor.ID)
	var size, scored uint64
	var audited [2]uint64
	before := queued(b)
	trails := [2]identity.Trail{identity.MoneyTrail, identity.AuthTrail}
	b.Read(func(v *store.View) {
		size, scored = ledgerchain.Size(v), uint64(reputation.Of(v, identity.AEVION, who).Events)
		for i, trail := range trails {
			audited[i] = identity.AuditCount(v, identity.AEVION, trail, who)
		}
	})
	work()
	found.Events = kinds(events(b, before))
	b.Read(func(v *store.View) {
		for i := size; i < ledgerchain.Size(v); i++ {
			f := ledger.FactAt(v, i)
			found.Chain = append(found.Chain, f.Kind)
		}
		for _, e := range reputation.Recent(v, identity.AEVION, who, int(uint64(reputation.Of(v, identity.AEVION, who).Events)-scored)) {
			found.Scores = append(found.Scores, e.Kind)
		}
		for i, trail := range trails {
			for _, row := range identity.AuditOf(v, identity.AEVION, trail, who, 0) {
				if identity.AuditCount(v, identity.AEVION, trail, who) == audited[i] {
					break
				}
				audited[i]++
				found.Audit = append(found.Audit, row.Action)
			}
		}
	})
	return found
}

func TestEveryTriggerHasItsEffectsAndNoOthers(t *testing.T) {
	b := newBank(t)
	bob := b.Register("bob@example.org")
	to := b.Open("KZT", "", 0)
	b.Register("ann@example.org")
	var from, own store.ID
	expect := func(want trace, work func()) {
		t.Helper()
		b.Equal(watch(b, work), want)
	}
	expect(trace{Events: []string{"wallet.opened"}, Audit: []string{"wallet_created"}}, func() { from = b.Open("KZT", "", 0) })
	expect(trace{Chain: []string{"deposit"}, Events: []string{"wallet.deposit"}, Audit: []string{"deposit"}}, func() {
		fsmtest.Must(b.Machine, wallet.DepositFunds, wallet.Payment{Wallet: from, Amount: 10_000})
	})
	expect(trace{Chain: []string{"transfer"}, Events: []string{"wallet.transferred"}, Scores: []string{bank.Transfers.Score}, Audit: []string{"transfer"}}, func() {
		fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{Booking: bank.Transfers, From: from, To: to, Amount: 100, Reference: "r"})
	})
	expect(trace{}, func() { // a replay has none
		fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{Booking: bank.Transfers, From: from, To: to, Amount: 100, Reference: "r"})
	})
	own = b.Open("KZT", "own", 0)
	expect(trace{Chain: []string{"transfer"}, Events: []string{"wallet.transferred"}, Audit: []string{"transfer"}}, func() {
		fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{Booking: bank.Transfers, From: from, To: own, Amount: 100})
	})
	expect(trace{}, func() {
		fsmtest.Rejects(b.Machine, wallet.TransferFunds, wallet.Transfer{From: from, To: "wal_0", Amount: 1}, wallet.ErrReceiverNotFound)
		fsmtest.Rejects(b.Machine, wallet.TransferFunds, wallet.Transfer{From: from, To: to, Amount: 100_000}, ledger.ErrInsufficient)
		fsmtest.Rejects(b.Machine, wallet.WithdrawFunds, wallet.Payment{Wallet: from, Amount: 100_000}, ledger.ErrInsufficient)
		fsmtest.Must(b.Machine, wallet.TransferMany, wallet.Transfers{Booking: bank.Transfers, Rows: []wallet.Transfer{{From: from, To: to, Amount: 90_000}, {From: from, To: from, Amount: 1}}})
	})
	expect(trace{Chain: []string{"withdrawal"}, Events: []string{"wallet.withdrawal"}, Scores: []string{bank.Withdrawals.Score}, Audit: []string{"withdraw"}}, func() {
		fsmtest.Must(b.Machine, wallet.WithdrawFunds, wallet.Payment{Booking: bank.Withdrawals, Wallet: from, Amount: 1000})
	})
	expect(trace{Audit: []string{"wallet_updated"}}, func() { fsmtest.Must(b.Machine, wallet.UpdateWallet, wallet.Update{ID: own, Name: "new"}) })
	expect(trace{Events: []string{"wallet.frozen"}, Audit: []string{"wallet_frozen"}}, func() {
		ann := b.Actor
		admin := b.Admin()
		b.As(admin)
		fsmtest.Must(b.Machine, wallet.FreezeWallet, wallet.Freeze{ID: own, Reason: "check it"})
		b.As(ann)
	})
	b.As(bob)
	b.Equal(b.Score(bob.ID), int64(1))
}

func TestChainEntriesSayWhatTheContractSays(t *testing.T) {
	b := newBank(t)
	from, to := two(b)
	ann := store.ID(b.Actor.ID)
	sent := fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{Booking: bank.Transfers, From: from, To: to, Amount: 1001, Memo: "secret", Reference: "ref"})
	out := fsmtest.Must(b.Machine, wallet.WithdrawFunds, wallet.Payment{Booking: bank.Withdrawals, Wallet: from, Amount: 5})
	b.Set("QPAYNET_DAILY_DEPOSIT_CAP", "1000000")
	in := fsmtest.Must(b.Machine, wallet.DepositFunds, wallet.Payment{Booking: bank.Deposits, Wallet: from, Amount: 7})
	funding, payout := ledger.System(identity.AEVION, ledger.Funding, "KZT"), ledger.System(identity.AEVION, ledger.Payout, "KZT")
	b.Read(func(v *store.View) {
		for i, want := range []struct {
			kind        string
			from, to    store.ID
			amount, fee int64
			legs        int
			transaction string
		}{
			{"deposit", funding, from, 50_000_000, 0, 2, ""},
			{"transfer", from, to, 1001, 2, 3, sent.Out},
			{"withdrawal", from, payout, 5, 1, 3, out.Out},
			{"deposit", funding, from, 7, 0, 2, in.In}, // what its user knows
		} {
			f := ledger.FactAt(v, uint64(i))
			payer, payee := f.Sides()
			b.Equal([]any{f.Module, f.Kind, payer, payee, f.Amount, f.Currency, len(f.Legs)},
				[]any{"bank", want.kind, string(want.from), string(want.to), want.amount, "KZT", want.legs})
			b.Equal(f.Actor(), ann)
			if want.transaction != "" {
				b.Equal(f.Transaction(), want.transaction)
			}
			fee, ok := ledgerchain.Member(f.Meta, "fee")
			b.Equal(ok, want.fee > 0)
			if ok {
				n, _ := ledgerchain.ParseInt(fee)
				b.Equal(n, want.fee)
			}
		}
		deposit := ledger.FactAt(v, 0)
		b.Equal(string(deposit.Meta), `{"provider":"direct"}`)
		f := ledger.FactAt(v, 1)
		b.Equal(string(f.Private), `{"actor":"`+string(ann)+`","memo":"secret","paymentRef":"ref","source":"customer"}`)
		m, ok := ledger.Find(v, sent.In)
		b.Equal(ok, true)
		b.Equal([]any{m.Account, m.Net, m.Sibling(0), m.Entry}, []any{to, ledger.Amount(1001), sent.Out, sent.Entry})
	})
}

// The receiver's balance is shown or not by a setting, at the time of the
// transfer.
func TestTheReceiversBalanceMayBeHidden(t *testing.T) {
	b := newBank(t)
	from, to := two(b)
	b.Equal(fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{Booking: bank.Transfers, From: from, To: to, Amount: 5}).HideTo, false)
	b.Set("QPAYNET_HIDE_COUNTERPARTY_BALANCE", "1")
	b.Equal(fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{Booking: bank.Transfers, From: from, To: to, Amount: 5}).HideTo, true)
}

// A dry run of money says what the real thing says and moves nothing.
func TestADryRunOfATransfer(t *testing.T) {
	b := newBank(t)
	from, to := two(b)
	for _, amount := range []ledger.Amount{1000, 49_999_999} {
		transfer := wallet.Transfer{From: from, To: to, Amount: min(amount, 10_000_000), Reference: "r"}
		if amount > 10_000_000 {
			transfer.From, transfer.To = to, from
		}
		digest, dump := b.Digest(), b.Dump()
		caller := b.Caller()
		caller.From.DryRun = true
		tried, triedErr := wallet.TransferFunds.Submit(caller, b.Proposer(), transfer)
		b.Equal(b.Digest(), digest)
		b.Equal(fsmtest.FirstDifference(b.Dump(), dump), "")
		caller = b.Caller()
		real, err := wallet.TransferFunds.Submit(caller, b.Proposer(), transfer)
		refused, _ := fsm.AsRejection(err)
		triedRefused, _ := fsm.AsRejection(triedErr)
		b.Equal(triedRefused, refused)
		b.Equal([]any{tried.Amount, tried.Fee, tried.FromBalance, tried.ToBalance}, []any{real.Amount, real.Fee, real.FromBalance, real.ToBalance})
		b.Equal(tried.HideTo, err == nil)
		b.Equal(caller.Outcome.Replayed, false)
	}
}

// Who gets money finds one notification of a command for each wallet, however many
// movements it has, and none of what moves between wallets of one's own.
func TestNotificationsOfOneCommandAreMerged(t *testing.T) {
	b := newBank(t)
	from, to := two(b)
	own := b.Open("KZT", "own", 0)
	notices := func(work func()) int {
		count := func() (rows int) {
			for _, row := range b.Dump() {
				if strings.HasPrefix(row, "outbox.notices ") {
					rows++
				}
			}
			return rows
		}
		before := count()
		work()
		return count() - before
	}
	transfer := func(to store.ID) func() {
		return func() { fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{From: from, To: to, Amount: 1}) }
	}
	b.Equal([]int{notices(transfer(to)), notices(transfer(own))}, []int{1, 0})
	b.Equal(notices(func() {
		rows := []wallet.Transfer{{From: from, To: to, Amount: 1}, {From: from, To: own, Amount: 1}, {From: from, To: to, Amount: 2}}
		fsmtest.Must(b.Machine, wallet.TransferMany, wallet.Transfers{Rows: rows})
	}), 1)
}
