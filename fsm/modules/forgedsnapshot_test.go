package modules_test

import (
	"bytes"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/ledgerchain"
	"coffer/node/tools/testenv"
	"coffer/snapshot/audit"
)

// exported is the snapshot at the latest checkpoint, after the company has changed what it signs.
func exported(b *bank.Bank, change func(*audit.Export)) fstest.MapFS {
	v := b.View()
	defer v.Close()
	signed, _ := checkpoint.Latest(v)
	signer, _ := checkpoint.InForce(v)
	export := audit.Export{
		LedgerID: signer.LedgerID, Created: b.Clock.Std(), Signed: signed.Note, Signer: must(ledgerchain.NewSigner(signer.SnapshotName(), manifestKey)),
		Checkpoint: ledgerchain.Checkpoint{Origin: signed.Origin, Size: signed.Size, Root: signed.Root},
		Balances:   ledger.Balances(v), BalancesAt: ledger.Size(v), Stated: book.Stated(v), RecordsErasures: true,
		Rows: func(from, to uint64, visit func(ledgerchain.Row)) error {
			for index := from; index < to; index++ {
				visit(ledgerchain.RowAt(v, index))
			}
			return nil
		},
	}
	change(&export)
	files := fstest.MapFS{}
	b.Equal(export.Write(func(path string, content []byte) error {
		files[path] = &fstest.MapFile{Data: slices.Clone(content)}
		return nil
	}), nil)
	return files
}

// rowsOfFile splits a file into its entries, openings, hashes or lines, each with its length or line end.
func rowsOfFile(path string, content []byte) (rows [][]byte) {
	for len(content) > 0 {
		var rest []byte
		switch {
		case strings.HasPrefix(path, "tile/entries/"):
			_, rest, _ = ledgerchain.CutTileEntry(content)
		case strings.HasPrefix(path, "openings/"):
			_, rest, _ = ledgerchain.CutTileOpening(content)
		case strings.HasPrefix(path, "tile/"):
			rest = content[ledgerchain.HashSize:]
		default:
			_, rest, _ = bytes.Cut(content, []byte("\n"))
		}
		rows = append(rows, content[:len(content)-len(rest)])
		content = rest
	}
	return rows
}

// withRows replaces a file, and the hashes beside a tile of entries.
func withRows(files fstest.MapFS, path string, rows [][]byte) fstest.MapFS {
	files = maps.Clone(files)
	files[path] = &fstest.MapFile{Data: bytes.Join(rows, nil)}
	if tile, hasEntries := strings.CutPrefix(path, "tile/entries/"); hasEntries {
		hashes := new(fstest.MapFile)
		for _, row := range rows {
			leaf := ledgerchain.Leaf(row[2:])
			hashes.Data = append(hashes.Data, leaf[:]...)
		}
		files["tile/0/"+tile] = hashes
	}
	return files
}

func TestT30AForgedFileOfASnapshotIsRefused(t *testing.T) {
	b, policy := sealedBank(t)
	sound := exported(b, func(*audit.Export) {})
	passes := func(files fstest.MapFS) bool {
		return audit.Snapshot{Dir: files, Policy: policy}.Verify(t.Context()).OK
	}
	b.Equal(passes(sound), true)
	f := forger{rand.New(rand.NewPCG(testenv.Seed(t), 0)), true}
	for _, path := range slices.Sorted(maps.Keys(sound)) {
		rows := rowsOfFile(path, sound[path].Data)
		for _, how := range slices.Repeat(forgeries, 3*forgeryRounds()) {
			forged := f.forge(how, rows)
			repeatsSignature := path == "manifest" && !f.differs(append(slices.Clip(rows), rows[len(rows)-1]), forged)
			if f.differs(rows, forged) && !repeatsSignature && passes(withRows(sound, path, forged)) {
				t.Errorf("%s of a row of %s is verified", how, path)
			}
		}
		for i := 0; i < len(rows) && strings.HasPrefix(path, "openings/"); i++ {
			emptied := slices.Clone(rows)
			emptied[i] = ledgerchain.AppendTileOpening(nil, nil)
			if f.differs(rows, emptied) && passes(withRows(sound, path, emptied)) {
				t.Errorf("%s is verified without opening %d", path, i)
			}
		}
	}
}

func TestACompanyCannotSignASnapshotThatHidesWhatTheRulesNeed(t *testing.T) {
	b, policy := sealedBank(t)
	for reason, change := range map[string]func(*audit.Export){
		"closing_key_missing": func(e *audit.Export) { e.Stated.Closings = nil },
		"calendar_mismatch":   func(e *audit.Export) { e.Stated.Calendar = nil },
		"unknown_account":     func(e *audit.Export) { e.Stated.Accounts = nil },
		"owners_mismatch":     func(e *audit.Export) { e.Stated.ListsAccounts = false },
	} {
		report := audit.Snapshot{Dir: exported(b, change), Policy: policy}.Verify(t.Context())
		if report.OK || report.Finding.Reason != reason {
			t.Errorf("want %s, got %+v", reason, report.Finding)
		}
	}
}
