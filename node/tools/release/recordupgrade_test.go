//go:build linux

package release

import (
	"path/filepath"
	"testing"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// recordUpgradeLog records what the golden history cannot reach: a ledger of the first version is
// finalized and indexed, a key is allowed, a hold expires, and history is archived.
func recordUpgradeLog(t *testing.T, folder string) {
	b := bank.New(t, fsmtest.Options{Version: fsm.FirstVersion, Unchecked: true})
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
	buildIndexes(b)

	b.CreateLedger("shop")
	bank.By(b, bank.Root, book.AllowKey, book.WantedKey{Ledger: "shop", Scopes: []string{book.Write}})
	b.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "ann", "bob")
	yesterday := ledger.DayOf(b.Clock) - 1
	var batch book.Batch
	for range store.DropRows + 1 {
		batch.Drafts = append(batch.Drafts, book.Draft{Postings: []book.Posting{bank.Move("ann", "bob", 1)}, Day: yesterday})
	}
	fsmtest.Must(b.Machine, book.PostBatch, batch)
	hold := fsmtest.Must(b.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("bob", "ann", 5), ExpiresAt: b.Clock.Add(store.Hour)})
	b.Advance(2 * store.Hour)
	b.AsNode(func() { fsmtest.Must(b.Machine, ledger.ExpireHold, ledger.Expire{ID: hold.State.ID}) })

	b.CloseThrough("shop", yesterday)
	b.Seal()
	archiveFirstEntries(b)
	writeLog(t, filepath.Join(folder, "upgrade.log.gz"), b)
}

// buildIndexes does what the leader does after an upgrade has been finalized.
func buildIndexes(b *bank.Bank) {
	b.AsNode(func() {
		ready := false
		for !ready {
			fsmtest.Must(b.Machine, fsm.FillIndexes, fsm.Nothing{})
			fsmtest.Must(b.Machine, ledger.IndexLines, fsm.Nothing{})
			b.Read(func(v *store.View) { ready = ledger.Ready(v) })
		}
	})
}

// archiveFirstEntries lets the oldest unit of the chain leave the state. Applying reads no file, so none is written.
func archiveFirstEntries(b *bank.Bank) {
	chain := ledger.EntriesHistory.Journal
	file := store.ArchiveFile{Journal: chain.Name(), End: store.DropRows, SHA256: [32]byte{1}}
	rows := archive.NewDigest()
	var border uint64
	b.Read(func(v *store.View) {
		border, _ = archive.Border(v)
		for number := range file.End {
			rows.Add(chain.Get(v, number))
		}
	})
	b.As(bank.Root)
	fsmtest.Must(b.Machine, archive.Permit, archive.Permission{Entries: border})
	fsmtest.Must(b.Machine, archive.AddFile, archive.Addition{File: file})
	fsmtest.Must(b.Machine, archive.Release, archive.Releasing{Journal: file.Journal, Below: file.End, File: file.SHA256, Rows: rows.Sum()})
}
