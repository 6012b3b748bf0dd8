package audit

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/mod/sumdb/note"

	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
)

// Export is a ledger at a signed checkpoint, ready to be written as a snapshot.
type Export struct {
	LedgerID    string
	Created     time.Time
	Term, Index uint64 // of the Raft log
	Checkpoint  ledgerchain.Checkpoint
	Signed      []byte // the note of Checkpoint
	Balances    []ledgerchain.Balance
	// BalancesAt is the size at which Balances were read. Postings beyond the checkpoint are taken back.
	BalancesAt uint64
	Stated     rules.Stated
	// RecordsErasures says that version 5 is in force, so that an entry must name each erasure.
	RecordsErasures bool
	Signer          note.Signer // the snapshot key
	// Rows visits entries in order. Nothing is sent meanwhile, so a slow reader holds no view open.
	Rows func(from, to uint64, visit func(ledgerchain.Row)) error
}

var errErasedMeanwhile = errors.New("the content of some entries was erased after the checkpoint of this export was signed; export again")

// exporter writes one snapshot.
type exporter struct {
	*Export
	put                       func(path string, content []byte) error
	manifest                  manifest
	entries, openings, hashes []byte
	leaves, roots             []ledgerchain.Hash
	erasedBelow, sealedBelow  uint64
	unrecorded                int // erased openings, less those that entries record
}

// Write hands each file to put, which keeps no content. The manifest comes last: what is cut off is no snapshot.
func (e *Export) Write(put func(path string, content []byte) error) error {
	x := &exporter{Export: e, put: put, manifest: manifest{
		ledgerID: e.LedgerID, created: uint64(e.Created.Unix()), term: e.Term, index: e.Index,
		size: e.Checkpoint.Size, root: e.Checkpoint.Root, head: ledgerchain.Genesis(e.LedgerID),
	}}
	for _, write := range []func() error{x.writeListed, x.writeStated, x.writeTiles, x.noteHead, x.writeManifest} {
		if err := write(); err != nil {
			return fmt.Errorf("export snapshot: %w", err)
		}
	}
	return nil
}

func (x *exporter) writeListed() error {
	balances, err := x.balancesAtCheckpoint()
	if err != nil {
		return err
	}
	m := &x.manifest
	m.balances, m.balancesRoot, m.totals = uint64(len(balances)), ledgerchain.BalancesRoot(balances, &x.Stated.SealKey), totalsOf(balances)
	return errors.Join(x.list(balancesFile, balanceLines(balances)), x.list(checkpointFile, x.Signed), x.list(sealKeyFile, x.Stated.SealKey[:]))
}

func (x *exporter) list(path string, content []byte) error {
	x.manifest.files = append(x.manifest.files, listedFile{path, int64(len(content)), sha256.Sum256(content)})
	return x.put(path, content)
}

func (x *exporter) balancesAtCheckpoint() ([]ledgerchain.Balance, error) {
	all := slices.Clone(x.Balances)
	var later rules.Entry
	index := x.Checkpoint.Size
	err := x.Rows(index, x.BalancesAt, func(row ledgerchain.Row) {
		later.Read(index, row)
		for _, leg := range later.Legs {
			all = append(all, ledgerchain.Balance{Account: string(leg.ID), Currency: string(leg.Currency), Amount: -leg.Net})
		}
		if index++; row.Erased() {
			x.erasedBelow = index
		}
	})
	ledgerchain.SortBalances(all)
	for i := 1; i < len(all); i++ {
		if compareBalances(all[i-1], all[i]) == 0 {
			all[i].Amount += all[i-1].Amount
			all[i-1].Amount = 0
		}
	}
	return slices.DeleteFunc(all, func(b ledgerchain.Balance) bool { return b.Amount == 0 }), err
}

func (x *exporter) writeTiles() error {
	for number := range tileCount(x.Checkpoint.Size) {
		if err := x.writeTile(number); err != nil {
			return err
		}
	}
	for tile, hashes := range upperTiles(x.roots[:x.Checkpoint.Size/tileWidth]) {
		if err := x.putHashes(tile, hashes); err != nil {
			return err
		}
	}
	return nil
}

func (x *exporter) writeTile(number uint64) error {
	size := x.Checkpoint.Size
	x.entries, x.openings, x.leaves = x.entries[:0], x.openings[:0], x.leaves[:0]
	if err := x.Rows(number*tileWidth, min(size, (number+1)*tileWidth), x.add); err != nil {
		return err
	}
	x.roots = append(x.roots, rootOf(x.leaves))
	return errors.Join(
		x.putHashes(tileOf(ledgerchain.HashTile, number, size), x.leaves),
		x.put(tileOf(ledgerchain.EntriesTile, number, size).Path(), x.entries),
		x.put(tileOf(ledgerchain.OpeningTile, number, size).Path(), x.openings),
	)
}

func (x *exporter) add(row ledgerchain.Row) {
	x.entries = ledgerchain.AppendTileEntry(x.entries, row.Entry)
	x.openings = ledgerchain.AppendTileOpening(x.openings, row.Opening)
	x.leaves = append(x.leaves, ledgerchain.Leaf(row.Entry))
	if row.Erased() {
		x.erasedBelow = max(x.erasedBelow, uint64(len(x.roots)*tileWidth+len(x.leaves)))
		x.unrecorded++
	} else if ledgerchain.HasKind(row.Entry, ledgerchain.KindErasure) {
		x.unrecorded -= len(rules.ErasedBy(row.Payload()))
	} else if ledgerchain.HasKind(row.Entry, ledgerchain.KindSeal) {
		seal, _ := ledgerchain.ParseSeal(row.Payload()) // a malformed one is for the auditor to see
		x.sealedBelow = max(x.sealedBelow, seal.Size)
	}
}

func (x *exporter) putHashes(tile ledgerchain.Tile, hashes []ledgerchain.Hash) error {
	x.hashes = x.hashes[:0]
	for i := range hashes {
		x.hashes = append(x.hashes, hashes[i][:]...)
	}
	return x.put(tile.Path(), x.hashes)
}

func (x *exporter) noteHead() (malformed error) {
	err := x.Rows(max(1, x.Checkpoint.Size)-1, x.Checkpoint.Size, func(row ledgerchain.Row) {
		var last ledgerchain.Entry
		last, malformed = ledgerchain.ParseEntry(row.Entry)
		x.manifest.head, x.manifest.saltID = last.Chain, last.SaltID
		if last.Kind == ledgerchain.KindSaltRotate {
			x.manifest.saltID, malformed = ledgerchain.RotatedSaltID(row.Payload())
		}
	})
	return errors.Join(err, malformed)
}

func (x *exporter) writeManifest() error {
	if x.erasedBelow > x.sealedBelow || x.RecordsErasures && x.unrecorded > 0 {
		return errErasedMeanwhile
	}
	if root := rootOf(x.roots); root != x.Checkpoint.Root {
		return fmt.Errorf("the entries give the root %s, the checkpoint has %s", root, x.Checkpoint.Root)
	}
	signed, err := note.Sign(&note.Note{Text: x.manifest.text()}, x.Signer)
	if err != nil {
		return err
	}
	return x.put(manifestFile, signed)
}
