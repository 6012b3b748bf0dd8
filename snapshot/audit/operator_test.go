package audit

import (
	"math"
	"testing"

	"golang.org/x/mod/sumdb/note"

	"coffer/ledgerchain"
)

func TestATrueSealCannotBeErasedToHideAFalseOne(t *testing.T) {
	h := newHistory(3).seal().book("KZT", "a", "b", 5).seal().erase(4)
	expect(t, verify(t, Snapshot{Dir: h.files()}), ExitAccounts, "entry 4: opening_needed")
}

func TestRestoresAndRotationsCannotBeErased(t *testing.T) {
	for _, h := range []*history{newHistory(3).append(ledgerchain.KindEpoch, "{}"), newHistory(3).rotate()} {
		expect(t, verify(t, Snapshot{Dir: h.seal().erase(3).files()}), ExitAccounts, "entry 3: opening_needed")
	}
}

func TestTheReportNamesTheSealThatItCannotCheck(t *testing.T) {
	h := newHistory(3).book("KZT", "a", "b", 5).seal().erase(0)
	expect(t, verify(t, Snapshot{Dir: h.files()}), ExitOK, "the seal at entry 4, which is taken on trust")
}

func TestAnEndlessTotalIsNotRead(t *testing.T) {
	files := newHistory(3).files()
	resign(files, func(m *manifest) { m.totals[0].positive.Lsh(m.totals[0].positive, 4096) })
	expect(t, verify(t, Snapshot{Dir: files}), ExitDamaged, "neither a total")
}

func TestASignedSizeBeyondAllFilesIsRefused(t *testing.T) {
	witness := must(ledgerchain.NewCosigner("w1", keyOf("w1"))).At(1790000002)
	for _, size := range []uint64{1 << 40, math.MaxInt64, math.MaxUint64} {
		e := newHistory(3).export(3)
		files := filesOf(e)
		e.Checkpoint.Size = size
		files[checkpointFile].Data = must(note.Sign(&note.Note{Text: e.Checkpoint.Text()}, signerOf(ledgerID), witness))
		resign(files, func(m *manifest) { m.size = size })
		expect(t, verify(t, Snapshot{Dir: files}), ExitDamaged, "REFUSED")
	}
}
