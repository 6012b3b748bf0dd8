package modules_test

import (
	"encoding/json/v2"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet"
	"coffer/http/aevion"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/store"
)

// walletEntry is the change of one wallet by one entry of the chain.
type walletEntry struct {
	wallet store.ID
	height uint64
}

// toldBalance is one message balance.updated.
type toldBalance struct {
	user      store.ID
	balance   ledger.Amount
	isOfBatch bool
}

// toldBalances returns what AEVION tells of balances over all events. It fails the test for a change that is told twice.
func toldBalances(t *testing.T, v *store.View) map[walletEntry]toldBalance {
	surface := aevion.New(api.Services{Secret: func(string) string { return strings.Repeat("5a", 32) }})
	told := map[walletEntry]toldBalance{}
	for at := (outbox.Position{}); at.Event < outbox.Length(v); {
		e, behind := at.Next(v)
		letters, err := surface.Tell(v, e, at.Entry)
		if err != nil {
			t.Fatal(err)
		}
		for _, l := range letters {
			if l.Type != "balance.updated" {
				continue
			}
			id, balance := balanceIn(t, l)
			change := walletEntry{id, e.First}
			if _, isRepeated := told[change]; isRepeated {
				t.Errorf("%s tells the balance of %s after entry %d again", e.Kind, id, e.First)
			}
			told[change] = toldBalance{l.User, balance, at.Entry+e.Count > 1}
		}
		at = behind
	}
	return told
}

func balanceIn(t *testing.T, l api.Letter) (store.ID, ledger.Amount) {
	data, err := binding.AppendJSON(nil, l.Data)
	if err != nil {
		t.Fatal(err)
	}
	var view struct {
		ID    store.ID `json:"id"`
		Kzt   int64    `json:"balanceKzt"`
		Cents int64    `json:"balanceCents"`
	}
	if err := json.Unmarshal(data, &view); err != nil {
		t.Fatal(err)
	}
	return view.ID, ledger.Amount(view.Kzt + view.Cents)
}

// checkBalancesAreTold compares the messages with the postings of the whole chain, and returns the kinds of the entries
// that have changed a wallet of AEVION.
func checkBalancesAreTold(t *testing.T, v *store.View) map[string]bool {
	told := toldBalances(t, v)
	kinds := map[string]bool{}
	sums := map[store.ID]ledger.Amount{}
	for height := uint64(1); height <= ledger.Size(v); height++ {
		for _, m := range ledger.MovementsAt(v, height) {
			w, isWallet := wallet.Get(v, identity.AEVION, m.Account)
			if !isWallet {
				continue
			}
			kinds[m.Kind] = true
			sums[w.ID] += m.Net
			got, isTold := told[walletEntry{w.ID, height}]
			want := toldBalance{w.Owner, sums[w.ID], got.isOfBatch}
			if got.isOfBatch {
				want.balance = wallet.Balance(v, w.ID)
			}
			delete(told, walletEntry{w.ID, height})
			if !isTold && isToldLaterInBatch(v, told, w.ID, height) {
				continue
			}
			if got != want {
				t.Errorf("entry %d (%s of %s) changes %s: told %+v, want %+v", height, m.Kind, m.Module, w.ID, got, want)
			}
		}
	}
	if len(told) > 0 {
		t.Errorf("these balances were told without a change: %+v", told)
	}
	return kinds
}

// isToldLaterInBatch reports whether one batch has both the entry and a later message for the wallet.
func isToldLaterInBatch(v *store.View, told map[walletEntry]toldBalance, id store.ID, height uint64) bool {
	for number := range outbox.Length(v) {
		e := outbox.At(v, number)
		for later := height + 1; e.First <= height && later < e.First+e.Count; later++ {
			if _, isTold := told[walletEntry{id, later}]; isTold {
				return true
			}
		}
	}
	return false
}

func TestEveryChangeOfABalanceIsToldOnce(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	everything(b)
	b.Read(func(v *store.View) {
		kinds := checkBalancesAreTold(t, v)
		for _, kind := range []string{"deposit", "withdrawal", "transfer", "settlement", "refund", "donation", wallet.CardCharge, "escrow-lock", "escrow-release"} {
			if !kinds[kind] {
				t.Errorf("no entry of the kind %s has changed a wallet", kind)
			}
		}
	})
}

func TestEachWalletThatPaysInABatchIsTold(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("bob@example.org")
	to := b.Open("KZT", "", 0)
	b.Register("ann@example.org")
	first, second := b.Open("KZT", "", 1000), b.Open("KZT", "savings", 1000)
	fsmtest.Must(b.Machine, wallet.TransferMany, wallet.Transfers{Rows: []wallet.Transfer{
		{From: first, To: to, Amount: 10}, {From: first, To: to, Amount: 10}, {From: second, To: to, Amount: 10},
	}})
	b.Read(func(v *store.View) {
		checkBalancesAreTold(t, v)
		told, last := toldBalances(t, v), ledger.Size(v)
		b.Equal(told[walletEntry{first, last - 1}].balance, ledger.Amount(978))
		_, isToldEarly := told[walletEntry{first, last - 2}]
		b.Equal(isToldEarly, false)
	})
}
