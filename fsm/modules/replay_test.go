package modules_test

import (
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/store"
)

// differences replays every user, contract and transaction, and names the fields that differ.
func differences(v *store.View) (found []string) {
	for number := range history.Length(v) {
		e := history.At(v, number)
		if e.Sequence != 1 {
			continue
		}
		p := new(history.Replay)
		switch e.Kind.Aggregate() {
		case history.User:
			p = member.Replay(v, e.Object)
			funds.ReplayWallets(v, e.Object, p)
		case history.Escrow:
			c, _ := escrow.Get(v, e.Object)
			p = c.Replay(v)
		case history.Transaction:
			t, _ := funds.Get(v, e.Object)
			p = t.Replay(v)
		}
		for _, d := range p.Differences {
			found = append(found, string(e.Kind.Aggregate())+" "+d.Field)
		}
	}
	return found
}

func TestAReplayFindsWhereEventsChainAndStateDisagree(t *testing.T) {
	sound := bank.New(t, fsmtest.Options{Unchecked: true})
	everything(sound)
	sound.Read(func(v *store.View) { sound.Equal(differences(v), []string(nil)) })
	for _, c := range []struct {
		bucket string
		change func(f fields) bool
		want   string
	}{
		{"escrow.contracts", once(with(2, "released"), 2, "funded"), "escrow status"},
		{"escrow.contracts", once(with(2, "released"), 7, uint64(7)), "escrow fee"},
		{"history.events", once(with(1, "escrow.funded"), 8, uint64(0)), "escrow in_escrow"},
		{"history.events", once(with(1, "escrow.released"), 11, uint64(0)), "escrow events"},
		{"history.events", once(with(1, "wallet.updated"), 8, uint64(0)), "user postings.USD"},
		{"member.accounts", once(with(3, "customer"), 3, "admin"), "user role"},
		{"funds.transactions", once(with(3, "posted"), 5, uint64(7)), "transaction amount"},
		{"funds.transactions", once(with(3, "posted"), 10, []any{}), "transaction postings"},
	} {
		t.Run(c.want, func(t *testing.T) {
			b := &bank.Bank{Machine: sound.Copy(t)}
			b.Equal(doctor(b, c.bucket, c.change), 1)
			b.Read(func(v *store.View) {
				if got := differences(v); !slices.Contains(got, c.want) {
					t.Errorf("what differs is %q", got)
				}
			})
		})
	}
}
