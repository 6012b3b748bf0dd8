package carddata

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/http/api/secret"
	"coffer/store"
)

// reach is every place that a ledger draws from in a thousand tries for each of its free ones.
func reach(b *bank.Bank) (p places, drawn map[uint64]bool) {
	b.Read(func(v *store.View) { p = placesAt(v, b.Clock) })
	drawn = map[uint64]bool{}
	for i := range 1000 * min(p.count, 100) {
		drawn[p.draw(int(i%mostDraws))] = true
	}
	return p, drawn
}

func TestNoCardNumberOfALostHistoryIsDrawnAfterOneOrTwoRestores(t *testing.T) {
	hashes, err := secret.NewTokens(keyFrom(0), nil)
	if err != nil {
		t.Fatal(err)
	}
	given, clock := map[uint64]int{}, store.Time(0)
	for history := range 3 { // the original, and two restores of its backup
		b := bank.New(t, fsmtest.Options{Unchecked: true})
		if b.Clock = max(b.Clock, clock); history > 0 {
			b.AsNode(func() { fsmtest.Must(b.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
		}
		b.Advance(10 * store.Second)
		p, drawn := reach(b)
		if clock = b.Clock; history > 0 && (len(drawn) != int(p.count) || len(drawn) < 99 || len(drawn) > 101) {
			t.Errorf("ten seconds after a restore %d of %d places are drawn, want 100", len(drawn), p.count)
		}
		for place := range drawn {
			if (place >= half) != (history > 0) || place >= perBIN {
				t.Fatalf("history %d draws place %d", history, place)
			}
			if history == 0 && place%20 != 0 { // a sample of them is enough
				continue
			}
			digits := Keys{hashes}.digitsAt("11111100", place)
			if earlier, used := given[digits]; used || digits >= perBIN {
				t.Fatalf("history %d draws %07d, as history %d has", history, digits, earlier)
			}
			given[digits] = history
		}
	}
}
