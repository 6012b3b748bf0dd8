package modules_test

import (
	"bytes"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// returnsItsRecord lists the commands whose result is a record outside the hash chain, which an erasure leaves as it is.
var returnsItsRecord = []string{"donation.refund/1", "escrow.fund/1", "escrow.release/1", "escrow.resolve/1"}

// A result is remembered for repeats, and no erasure reaches it.
func TestNoResultHasTheMemoOfItsEntry(t *testing.T) {
	recorded, b := bank.New(t, fsmtest.Options{Unchecked: true}), bank.New(t, fsmtest.Options{Unchecked: true})
	everything(recorded)
	var next uint64
	memos := 0
	for _, l := range recorded.History()[len(b.History()):] {
		entry, err := fsm.OpenEntry(l.Data)
		var request fsm.Request
		if err != nil || store.Decode(entry.Requests[0], &request) != nil {
			t.Fatalf("entry %d cannot be read: %v", l.Index, err)
		}
		result := store.Encode(b.Outcomes(b.Deliver(b.Log(l.Type, l.Data))[0])[0])
		b.Read(func(v *store.View) {
			for ; next < ledgerchain.Size(v); next++ {
				f := ledger.FactAt(v, next)
				memo := f.PrivateText("memo")
				if memo == "" {
					continue
				}
				memos++
				if bytes.Contains(result, []byte(memo)) && !slices.Contains(returnsItsRecord, request.Command) {
					t.Errorf("the result of %s has the memo %q", request.Command, memo)
				}
			}
		})
	}
	if memos < 3 {
		t.Errorf("the history has only %d memos", memos)
	}
}
