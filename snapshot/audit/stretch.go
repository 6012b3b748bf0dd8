package audit

import (
	"cmp"

	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
)

// faults holds the first finding of each check that reads the entries. One pass serves
// them all, so a finding must not end the checks that rank before it.
type faults struct{ tree, chain, opening, keyed, stated *Finding }

func (f *faults) join(later faults) {
	*f = faults{
		cmp.Or(f.tree, later.tree), cmp.Or(f.chain, later.chain), cmp.Or(f.opening, later.opening),
		cmp.Or(f.keyed, later.keyed), cmp.Or(f.stated, later.stated),
	}
}

// stretch is what one core learns of one tile.
type stretch struct {
	faults
	of         *verification
	number     uint64
	run        *ledgerchain.Run
	root       ledgerchain.Hash
	pinnedPart []ledgerchain.Hash // the root of what the pin covers of the tile, if it ends inside it
	read       [tileWidth]rules.Entry

	entries, openings, hashes tileReader
	leaves                    []ledgerchain.Hash
}

// scan hashes the tiles on all cores, and hands their entries to the rules in order.
func (v *verification) scan() {
	v.head = ledgerchain.GenesisHead(v.manifest.ledgerID)
	prepare := func(s *stretch, number uint64) {
		s.of = v
		s.number = number
		s.faults = faults{}
		s.pinnedPart = nil
		s.tree = s.scanTile(number)
	}
	rules.InOrder(v.Cores, 0, tileCount(v.manifest.size), prepare, v.join)
}

// join takes the next tile, whose run has taken its first entry at its word.
func (v *verification) join(s *stretch) (goOn bool) {
	v.faults.tree = cmp.Or(s.tree, v.advance("entries", len(s.leaves)))
	if v.faults.tree != nil {
		return false
	}
	if link := ledgerchain.NewRun(v.head, nil); !link.AddEntry(s.number*tileWidth, s.entries.items[0], nil) {
		s.chain = brokenChain(link.Fault())
	}
	v.faults.join(s.faults)
	v.head = s.run.End()
	v.unkeyed += s.run.Unkeyed()
	v.erased += s.run.Erased()
	v.roots = append(v.roots, s.root)
	v.pinnedPart = append(v.pinnedPart, s.pinnedPart...)
	for i := 0; i < len(s.leaves) && v.faults == (faults{}); i++ {
		_ = v.books.Add(&s.read[i]) // Finish returns the fault again.
	}
	return true
}

func brokenChain(fault *ledgerchain.Fault) *Finding {
	code := ExitChain
	if fault.Reason == ledgerchain.DamagedRow {
		code = ExitDamaged
	}
	return found(code, string(fault.Reason), fault.Expected, fault.Found).at(fault.Index)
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
	first, _ := ledgerchain.ParseEntry(entries[0]) // The run finds a malformed one.
	s.startRun(ledgerchain.Head{Size: number * tileWidth, Chain: first.Prev, AnySalt: true})
	for i := 0; i < len(entries) && s.chain == nil; i++ {
		s.add(number*tileWidth+uint64(i), entries[i], openings[i])
	}
	return nil
}

func (s *stretch) hash(number uint64, entries [][]byte) *Finding {
	v := s.of
	s.leaves = s.leaves[:0]
	for _, entry := range entries {
		s.leaves = append(s.leaves, ledgerchain.Leaf(entry))
	}
	s.root = rootOf(s.leaves)
	if part := int(v.pinned.Size % tileWidth); number == v.pinned.Size/tileWidth && part > 0 && part <= len(s.leaves) {
		s.pinnedPart = []ledgerchain.Hash{rootOf(s.leaves[:part])}
	}
	return s.hashes.compare(v.Dir, tileOf(ledgerchain.HashTile, number, v.manifest.size), s.leaves)
}

// add checks one entry. If its opening or keyed hash is wrong, it checks it again without.
func (s *stretch) add(index uint64, entry, opening []byte) {
	for !s.run.AddEntry(index, entry, opening) {
		fault := s.run.Fault()
		wrong := brokenChain(fault)
		switch fault.Reason {
		case ledgerchain.CommitmentMismatch, ledgerchain.PayloadNotCanonical:
			s.opening, opening = cmp.Or(s.opening, wrong), nil
		case ledgerchain.EntryHashMismatch:
			s.keyed = wrong
		default:
			s.chain = wrong
			return
		}
		s.startRun(s.run.End())
	}
	s.read[index%tileWidth].Read(index, ledgerchain.Row{Entry: entry, Opening: opening})
}
