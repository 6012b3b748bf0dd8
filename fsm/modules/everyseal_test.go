package modules_test

import (
	"errors"
	"testing"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/fsm/audit/seal"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/store"
)

var archivist = fsm.Actor{Kind: fsm.Operator, ID: "root"}

// sealedPeriod erases a note of the acting user, and goes on under another salt.
func sealedPeriod(b *bank.Bank) {
	note := fsmtest.Must(b.Machine, ledger.AppendExternal, ledger.External{Kind: "mint", Amount: 1, Currency: "EUR"})
	b.Erase(note.ID)
	defer b.As(b.Actor)
	b.As(bank.Root)
	fsmtest.Must(b.Machine, archive.Permit, archive.Permission{})
	fsmtest.Must(b.Machine, archive.Keep, archive.Keeping{Kept: true})
	fsmtest.Rejects(b.Machine, archive.AddFile, archive.Addition{File: store.ArchiveFile{Journal: "outbox.events", End: 256}}, archive.ErrChanged)
	fsmtest.Rejects(b.Machine, archive.Release, archive.Releasing{Journal: "outbox.events", Below: 256}, archive.ErrChanged)
	bank.By(b, archivist, seal.RotateSalt, seal.NextSalt{ID: bank.NextSalt.ID().String()})
}

func TestAllInvariantsOutliveWhateverMayBeErased(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	everything(b)
	var entries []string
	var alarms []fsm.Alarm
	b.Read(func(v *store.View) {
		alarms = fsm.Alarms(v)
		for index := range ledger.Size(v) {
			entries = append(entries, ledger.FactAt(v, index).ID)
		}
	})
	b.As(archivist)
	for _, a := range alarms {
		fsmtest.Must(b.Machine, fsm.DisarmAlarm, fsm.AlarmChange{Kind: a.Kind, Node: a.Node})
	}
	b.Seal()
	erased := 0
	for _, entry := range entries {
		if err := bank.Submit(b, seal.EraseOpenings, seal.Erasure{Entries: []string{entry}}); err == nil {
			erased++
			b.CheckInvariants()
		} else if !errors.Is(err, seal.ErrNeeded) {
			t.Fatal(err)
		}
	}
	if erased < len(entries)/3 {
		t.Errorf("only %d of %d openings may be erased", erased, len(entries))
	}
}
