package audit

import (
	"cmp"
	"runtime"
	"sync"

	"coffer/ledgerchain"
)

// faults holds the first finding of each check that reads the entries. One pass serves
// them all, so a finding must not end the checks that rank before it.
type faults struct{ tree, chain, opening, keyed, postings *Finding }

func (f *faults) join(later faults) {
	*f = faults{
		cmp.Or(f.tree, later.tree), cmp.Or(f.chain, later.chain), cmp.Or(f.opening, later.opening),
		cmp.Or(f.keyed, later.keyed), cmp.Or(f.postings, later.postings),
	}
}

// stretch is what one core learns of consecutive tiles.
type stretch struct {
	faults
	of          *verification
	run         *ledgerchain.Run
	roots       []ledgerchain.Hash // of its tiles
	pinnedPart  []ledgerchain.Hash // the root of what the pin covers of a tile, if it ends inside one
	books       books
	seals       []sealEntry
	erased      []uint64 // indexes, rising
	erasedBelow uint64   // the index after the last erased opening

	entries, openings, hashes tileReader
	leaves                    []ledgerchain.Hash
}

// spread shares out the tiles from first up to end among the cores, and returns their stretches in order.
func (v *verification) spread(first, end uint64, work func(s *stretch, first, end uint64)) []*stretch {
	cores := uint64(cmp.Or(v.Cores, runtime.GOMAXPROCS(0)))
	share := (end - first + cores - 1) / cores
	var stretches []*stretch
	var workers sync.WaitGroup
	for begin := first; begin < end; begin += share {
		s := &stretch{of: v}
		stretches = append(stretches, s)
		workers.Go(func() { work(s, begin, min(end, begin+share)) })
	}
	workers.Wait()
	return stretches
}

func (s *stretch) scan(first, end uint64) {
	s.startRun(s.headBefore(first))
	for number := first; number < end && s.tree == nil; number++ {
		s.tree = s.scanTile(number)
	}
}

// headBefore takes the entry before a tile at its word. What is wrong there, the stretch before finds.
func (s *stretch) headBefore(number uint64) ledgerchain.Head {
	v := s.of
	if number == 0 {
		return ledgerchain.GenesisHead(v.manifest.ledgerID)
	}
	entries, _ := s.entries.entries(v.Dir, number-1, v.manifest.size)
	openings, _ := s.openings.openings(v.Dir, number-1, v.manifest.size)
	if len(entries) != tileWidth {
		return ledgerchain.Head{}
	}
	last, _ := ledgerchain.ParseEntry(entries[tileWidth-1])
	run := ledgerchain.NewRun(ledgerchain.Head{Size: last.Index, Chain: last.Prev, AnySalt: true}, nil)
	if run.AddEntry(last.Index, entries[tileWidth-1], openings[tileWidth-1]) {
		return run.End()
	}
	return ledgerchain.Head{Size: last.Index + 1, Chain: last.Chain, Time: last.Time, AnySalt: true}
}

func (s *stretch) startRun(head ledgerchain.Head) {
	salts := s.of.Salts
	if s.keyed != nil {
		salts = nil
	}
	s.run = ledgerchain.NewRun(head, salts)
	s.run.RequireCanonical()
	s.run.SkipTree()
}

func (s *stretch) scanTile(number uint64) *Finding {
	v := s.of
	entries, wrong := s.entries.entries(v.Dir, number, v.manifest.size)
	if wrong = cmp.Or(wrong, s.hash(number, entries)); wrong != nil {
		return wrong
	}
	openings, wrong := s.openings.openings(v.Dir, number, v.manifest.size)
	s.opening = cmp.Or(s.opening, wrong)
	for i := 0; i < len(entries) && s.chain == nil; i++ {
		s.add(number*tileWidth+uint64(i), entries[i], openings[i])
	}
	return v.advance("entries", len(entries))
}

func (s *stretch) hash(number uint64, entries [][]byte) *Finding {
	v := s.of
	s.leaves = s.leaves[:0]
	for _, entry := range entries {
		s.leaves = append(s.leaves, ledgerchain.Leaf(entry))
	}
	s.roots = append(s.roots, rootOf(s.leaves))
	if part := int(v.pinned.Size % tileWidth); number == v.pinned.Size/tileWidth && part > 0 && part <= len(s.leaves) {
		s.pinnedPart = []ledgerchain.Hash{rootOf(s.leaves[:part])}
	}
	return s.hashes.compare(v.Dir, tileOf(ledgerchain.HashTile, number, v.manifest.size), s.leaves)
}

// add checks one entry. If its opening or keyed hash is wrong, it checks it again without.
func (s *stretch) add(index uint64, entry, opening []byte) {
	for !s.run.AddEntry(index, entry, opening) {
		fault := s.run.Fault()
		wrong := found(ExitChain, string(fault.Reason), fault.Expected, fault.Found).at(index)
		switch fault.Reason {
		case ledgerchain.CommitmentMismatch, ledgerchain.PayloadNotCanonical:
			s.opening, opening = cmp.Or(s.opening, wrong), nil
		case ledgerchain.EntryHashMismatch:
			s.keyed = wrong
		case ledgerchain.DamagedRow:
			wrong.code = ExitDamaged
			fallthrough
		default:
			s.chain = wrong
			return
		}
		s.startRun(s.run.End())
	}
	if len(opening) == 0 {
		s.noteErased(index, entry)
		return
	}
	s.post(index, opening)
	if isSeal(entry) {
		s.noteSeal(index, opening[ledgerchain.BlindSize:])
	}
}

func (s *stretch) post(index uint64, opening []byte) {
	if wrong := s.books.post(ledgerchain.Row{Opening: opening}.Payload()); wrong != nil && s.postings == nil {
		s.postings = wrong.at(index)
	}
}
