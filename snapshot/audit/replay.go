package audit

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"coffer/ledgerchain"
)

// sealEntry is a seal with its place in the chain.
type sealEntry struct {
	ledgerchain.Seal
	index uint64
}

// kindOf reads the kind of a well-formed entry in place.
func kindOf(entry []byte) []byte {
	const kindAt = 25
	return entry[kindAt : len(entry)-3*ledgerchain.HashSize]
}

func isSeal(entry []byte) bool { return string(kindOf(entry)) == ledgerchain.KindSeal }

// noteErased refuses what no node erases: without a true seal, a false one behind it would be believed.
func (s *stretch) noteErased(index uint64, entry []byte) {
	s.erased, s.erasedBelow = append(s.erased, index), index+1
	switch kind := kindOf(entry); string(kind) {
	case ledgerchain.KindSeal, ledgerchain.KindSaltRotate, ledgerchain.KindEpoch:
		s.postings = cmp.Or(s.postings, found(ExitAccounts, "opening_needed", "the content of every "+string(kind), "none").at(index))
	}
}

func (s *stretch) noteSeal(index uint64, payload []byte) {
	seal, err := ledgerchain.ParseSeal(payload)
	if err != nil || seal.Size > index {
		s.postings = cmp.Or(s.postings, found(ExitAccounts, "malformed_seal", "the balances root of earlier entries", "something else").at(index))
		return
	}
	s.seals = append(s.seals, sealEntry{seal, index})
}

// checkBalances replays backwards, so that a snapshot needs no balances but its own. Without
// later postings they must be those of each seal, and without any they must be zero.
func (v *verification) checkBalances() (string, *Finding) {
	stated, wrong := v.readBalances()
	if wrong = cmp.Or(v.faults.postings, wrong); wrong != nil {
		return "", wrong
	}
	v.balances = stated
	seals, erasedBelow := v.reachableSeals()
	from := "the start"
	switch {
	case erasedBelow == 0:
		wrong = v.replayAll(stated)
	case len(seals) == 0:
		wrong = found(ExitAccounts, "erased_without_seal", "a seal that covers the erased opening", "none").at(erasedBelow - 1)
	default:
		from = fmt.Sprint("the seal at entry ", seals[0].index, ", which is taken on trust")
	}
	if wrong != nil {
		return "", wrong
	}
	return fmt.Sprintf("%d accounts, replayed from %s", len(stated), from), v.checkSeals(stated, seals)
}

// readBalances returns balances.jsonl if it has the root and the totals of the manifest.
func (v *verification) readBalances() ([]ledgerchain.Balance, *Finding) {
	key, wrong := readFile(v.Dir, sealKeyFile, new(bytes.Buffer))
	if len(key) != 32 {
		return nil, cmp.Or(wrong, damaged(sealKeyFile, "not 32 bytes"))
	}
	v.sealKey = [32]byte(key)
	file, wrong := openFile(v.Dir, balancesFile)
	if wrong != nil {
		return nil, wrong
	}
	defer file.Close()
	stated, wrong := parseBalances(file)
	if wrong != nil {
		return nil, wrong
	}
	m := &v.manifest
	return stated, cmp.Or(checkRoot(stated, &v.sealKey, m.balances, m.balancesRoot), checkTotals(totalsOf(stated), m.totals))
}

func checkRoot(balances []ledgerchain.Balance, key *[32]byte, count uint64, root ledgerchain.Hash) *Finding {
	if expected, actual := describeTree(count, root), describeTree(uint64(len(balances)), ledgerchain.BalancesRoot(balances, key)); actual != expected {
		return found(ExitAccounts, "balances_root_mismatch", expected, actual)
	}
	return nil
}

func checkTotals(totals, stated []total) *Finding {
	if expected, actual := totalLines(totals), totalLines(stated); actual != expected {
		return found(ExitAccounts, "total_mismatch", fmt.Sprintf("%q", expected), fmt.Sprintf("%q", actual)).in(manifestFile)
	}
	for _, t := range totals {
		if t.positive.CmpAbs(t.negative) != 0 {
			return found(ExitAccounts, "unbalanced_total", "a sum of 0 in "+t.currency, fmt.Sprint(t.positive, t.negative))
		}
	}
	return nil
}

// reachableSeals are those after which no opening is erased, the earliest first.
func (v *verification) reachableSeals() (seals []sealEntry, erasedBelow uint64) {
	for _, s := range v.stretches {
		seals, erasedBelow = append(seals, s.seals...), max(erasedBelow, s.erasedBelow)
	}
	seals = slices.DeleteFunc(seals, func(s sealEntry) bool { return s.Size < erasedBelow })
	slices.SortStableFunc(seals, func(a, b sealEntry) int { return cmp.Compare(a.Size, b.Size) })
	return seals, erasedBelow
}

func (v *verification) replayAll(stated []ledgerchain.Balance) *Finding {
	left := booksOf(stated)
	if wrong := left.undoAll(v.stretches); wrong != nil {
		return wrong
	}
	unexplained := left.balances()
	if len(unexplained) == 0 {
		return nil
	}
	first := unexplained[0]
	amount := *booksOf(stated).accountOf(first)
	return found(ExitAccounts, "balance_mismatch", fmt.Sprintf("%d %s on %s", amount-first.Amount, first.Currency, first.Account), amount).in(balancesFile)
}

func (b *books) undoAll(stretches []*stretch) (wrong *Finding) {
	for _, s := range stretches {
		wrong = cmp.Or(wrong, s.postings, b.undo(&s.books))
	}
	return wrong
}

// checkSeals checks every seal while it can: after an erasure a false one would be believed.
func (v *verification) checkSeals(stated []ledgerchain.Balance, seals []sealEntry) *Finding {
	earlier, to := booksOf(stated), v.manifest.size
	v.done.Store(0)
	for _, seal := range slices.Backward(seals) {
		since := v.spread(seal.Size/tileWidth, tileCount(to), func(s *stretch, first, end uint64) {
			s.replay(max(seal.Size, first*tileWidth), min(to, end*tileWidth))
		})
		if wrong := earlier.undoAll(since); wrong != nil {
			return wrong
		}
		if wrong := checkRoot(earlier.balances(), &v.sealKey, seal.Balances, seal.Root); wrong != nil {
			return wrong.at(seal.index)
		}
		to = seal.Size
	}
	return nil
}

// replay posts entries whose openings have been checked.
func (s *stretch) replay(from, to uint64) {
	v := s.of
	for from < to && s.postings == nil {
		openings, wrong := s.openings.openings(v.Dir, from/tileWidth, v.manifest.size)
		end := min(to, (from/tileWidth+1)*tileWidth)
		s.postings = cmp.Or(wrong, v.advance("seals", int(end-from)))
		for ; from < end; from++ {
			s.post(from, openings[from%tileWidth])
		}
	}
}
