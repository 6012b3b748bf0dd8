package offline

import (
	"cmp"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
	"coffer/store"
)

// pass is the one reading of the chain, which serves the checks chain, tree, balances and invariants.
type pass struct {
	run *ledgerchain.Run // nil unless hashes are wanted and the ledger is founded
	// tileRoots are those of the first tiles, which were compared with their entries. badTile is the first difference.
	tileRoots []ledgerchain.Hash
	badTile   error

	replay   *ledger.Replay // nil unless the books are wanted
	replayed uint64
	damage   error // that has ended the replay

	err error // has ended the whole pass
}

// piece is one tile of entries, as a core has prepared it.
type piece struct {
	end     uint64
	run     *ledgerchain.Run
	leaves  []ledgerchain.Hash
	badTile error
	steps   [ledgerchain.TileWidth]ledger.Step
	count   int
	damage  error
}

// allRules are the invariants that share the pass. The first is the check of the balances.
func allRules() []ledger.Rule { return slices.Concat(ledger.Rules(), book.Rules()) }

// readChain makes the pass for the first check that needs it, which also shows its progress.
func (v *verifier) readChain(done *Check) (*pass, error) {
	if v.pass == nil {
		v.pass = new(pass)
		v.pass.err = catch(func() error { return v.makePass(v.pass, done.Name) })
	}
	return v.pass, v.pass.err
}

func (v *verifier) makePass(p *pass, name string) error {
	size := ledgerchain.Size(v.view)
	ledgerID, unfounded := ledgerchain.LedgerID(v.view)
	hashes := unfounded == nil && (v.wanted("chain") || v.wanted("tree"))
	if hashes {
		p.run = ledgerchain.NewRun(v.headBefore(ledgerID, v.firstEntry()), v.salts)
	}
	replays := v.wanted("balances") || v.wanted("invariants")
	if replays {
		p.damage = catch(func() error {
			p.replay = ledger.NewReplay(v.view, ledger.ReplayOptions{Stated: book.Stated(v.view), Rules: allRules(), SkipsArchive: v.skipsArchive(), Cores: v.given.Cores})
			return nil
		})
	}
	prepare := func(next *piece, tile uint64) {
		from := tile * ledgerchain.TileWidth
		next.end = min(size, from+ledgerchain.TileWidth)
		next.run = nil
		next.count = 0
		next.damage = catch(func() error {
			if hashes {
				next.beginRun(v.headBefore(ledgerID, from), v.salts)
			}
			next.read(v.view, from, replays)
			return nil
		})
	}
	var err error
	rules.InOrder(v.given.Cores, v.firstEntry()/ledgerchain.TileWidth, (size+ledgerchain.TileWidth-1)/ledgerchain.TileWidth, prepare, func(next *piece) bool {
		err = cmp.Or(v.ctx.Err(), p.add(next))
		v.progress(name, next.end, size)
		return err == nil
	})
	if err == nil {
		p.withReplay((*ledger.Replay).End)
	}
	return err
}

// headBefore takes the entry before an index at its word, which joining the pieces checks. Where that one
// is left out or damaged, it takes the word of the entry itself.
func (v *verifier) headBefore(ledgerID string, index uint64) ledgerchain.Head {
	if index == 0 {
		return ledgerchain.GenesisHead(ledgerID)
	}
	if index > v.firstEntry() {
		if head, err := ledgerchain.HeadBefore(v.view, index); err == nil {
			return head
		}
	}
	entry, _ := ledgerchain.EntryAt(v.view, index)
	return ledgerchain.Head{Size: index, Chain: entry.Prev, AnySalt: true}
}

func (p *piece) beginRun(head ledgerchain.Head, salts *ledgerchain.KeyRing) {
	p.leaves = p.leaves[:0]
	p.run = ledgerchain.NewRun(head, salts)
	p.run.RequireCanonical()
	p.run.OnLeaf(func(leaf ledgerchain.Hash) { p.leaves = append(p.leaves, leaf) })
}

func (p *piece) read(v *store.View, from uint64, replays bool) {
	for index, row := range ledgerchain.Journal().Scan(v, from, p.end) {
		switch {
		case p.run == nil:
		case row.Err != nil:
			p.run.Damaged(row.Err)
		default:
			p.run.Add(index, row.Bytes)
		}
		if replays {
			p.steps[p.count].Read(v, index, row)
			p.count++
		}
	}
	if len(p.leaves) == ledgerchain.TileWidth {
		p.badTile = catch(func() error { return ledgerchain.CheckLeaves(v, from/ledgerchain.TileWidth, p.leaves) })
	}
}

// add takes the next piece. A fault of the hashes does not end the replay, nor the other way round.
func (p *pass) add(next *piece) error {
	if _, lacksArchive := errors.AsType[*store.ArchiveError](next.damage); lacksArchive {
		return next.damage
	}
	p.withReplay(func(replay *ledger.Replay) {
		for i := 0; i < next.count && replay.Stopped() == nil; i++ {
			replay.Add(&next.steps[i])
			p.replayed++
		}
	})
	p.damage = cmp.Or(p.damage, next.damage)
	if p.run == nil {
		return nil
	}
	if next.run != nil {
		if err := p.run.Join(next.run); err != nil {
			return err
		}
	}
	if next.damage != nil {
		p.run.Damaged(next.damage)
	}
	if p.run.Fault() == nil && len(next.leaves) == ledgerchain.TileWidth {
		p.tileRoots = append(p.tileRoots, next.run.Leaves().First())
		p.badTile = cmp.Or(p.badTile, next.badTile)
	}
	return nil
}

func (p *pass) withReplay(work func(*ledger.Replay)) {
	if p.replay != nil && p.damage == nil {
		p.damage = catch(func() error {
			work(p.replay)
			return nil
		})
	}
}

// stopped says why the replay has not reached the end of the chain, if it has not.
func (p *pass) stopped() error {
	if p.damage != nil {
		return p.damage
	}
	if err := p.replay.Stopped(); err != nil {
		return finding{err}
	}
	return nil
}

// finding is what is wrong with the files. Every other error means that they could not be judged.
type finding struct{ error }

// catch turns the damage that some work runs into into a finding: a panic of ours or of bbolt, or a page that
// the disk does not give. An archive file that cannot be read gives a store.ArchiveError.
func catch(work func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if fault := recover(); fault != nil {
			err = finding{fmt.Errorf("%v", fault)}
		}
	}()
	defer store.CatchArchiveError(&err)
	return work()
}
