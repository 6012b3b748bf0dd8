package audit

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"coffer/ledgerchain"
)

func TestThePinFollowsAGrowingLedger(t *testing.T) {
	h, pin := newHistory(1100), filepath.Join(t.TempDir(), "pin")
	words := "none yet: set to"
	for _, size := range []int{0, 1, 255, 256, 257, 512, 700, 1100} {
		expect(t, verify(t, Snapshot{Dir: filesOf(h.export(size)), Pin: pin}), ExitOK, fmt.Sprintln(words, size))
		expect(t, verify(t, Snapshot{Dir: filesOf(h.export(size)), Pin: pin}), ExitOK, "nothing that is newer than your pin")
		words = fmt.Sprintf("moved from %d to", size)
	}
	h.origin += "/e2"
	expect(t, verify(t, Snapshot{Dir: h.transfer(1).files(), Pin: pin}), ExitOK, words)
}

func TestThePinShowsRollbacksAndForks(t *testing.T) {
	pinned := newHistory(300).export(300).Signed
	pin := fileWith(t, pinned)
	expect(t, verify(t, Snapshot{Dir: newHistory(299).files(), Pin: pin}), ExitPin, "entry 299: rollback")
	fork := newHistory(299).append("note", "{}")
	expect(t, verify(t, Snapshot{Dir: fork.files(), Pin: pin}), ExitPin, "fork")
	fork.origin += "/e2"
	expect(t, verify(t, Snapshot{Dir: fork.transfer(300).files(), Pin: pin}), ExitPin, "fork")
	if !bytes.Equal(must(os.ReadFile(pin)), pinned) {
		t.Error("the pin has moved")
	}
	expect(t, verify(t, Snapshot{Dir: fork.files(), Pin: fileWith(t, nil)}), ExitSignature, "pin         FAILED")
}

func TestTheEarlierCheckWinsOverTheEarlierEntry(t *testing.T) {
	h, s := newHistory(1), Snapshot{}
	next := func(code int, words string) {
		t.Helper()
		s.Dir = h.files()
		expect(t, verify(t, s), code, words)
	}
	posting(`[["a"]]`)(h)
	next(ExitAccounts, "entry 1: malformed_postings")
	s.Salts = must(ledgerchain.NewKeyRing(otherSalt))
	next(ExitChain, "keyed       FAILED")
	h.append("note", `{"postings":[],"postings":[["a",1]]}`)
	next(ExitChain, "entry 2: payload_not_canonical")
	s.Pin = fileWith(t, newHistory(2).export(2).Signed)
	next(ExitPin, "fork")
	h.rows = append(h.rows, h.rows[0])
	next(ExitChain, "entry 3: sequence_gap")
	h.origin = "other"
	next(ExitSignature, "wrong_origin")
	h.origin = ledgerID + "/snapshot"
	next(ExitSignature, "the key for snapshot manifests")
}

func TestCosignaturesMayComeLater(t *testing.T) {
	h := newHistory(3)
	earlier, same := fileWith(t, h.export(2).Signed), fileWith(t, h.export(3).Signed)
	h.witnesses = []string{"stranger"}
	expect(t, verify(t, Snapshot{Dir: h.files()}), ExitSignature, "no_quorum")
	expect(t, verify(t, Snapshot{Dir: h.files(), Cosigned: earlier}), ExitTree, "tree_mismatch")
	expect(t, verify(t, Snapshot{Dir: h.files(), Cosigned: same}), ExitOK, "cosigned by w1")
}

func TestARotationMayEndATile(t *testing.T) {
	h, salts := newHistory(255).rotate(), must(ledgerchain.NewKeyRing(salt, otherSalt))
	if r := verify(t, Snapshot{Dir: h.files()}); !r.OK || !slices.Contains(r.Checks, Check{Name: "keyed", OK: true, Note: "keyed check not done", Skipped: true}) {
		t.Errorf("without a key, the checks are %+v", r.Checks)
	}
	expect(t, verify(t, Snapshot{Dir: h.transfer(1).files(), Salts: salts}), ExitOK, "257 recomputed\n")
	h = newHistory(255).rotate()
	h.state.Head.AnySalt, h.salt = true, salt
	expect(t, verify(t, Snapshot{Dir: h.transfer(1).files()}), ExitChain, "entry 256: salt_mismatch")
}

func TestNoManifestIsSignedThatCannotVerify(t *testing.T) {
	h := newHistory(3).seal().erase(1)
	if err := h.export(3).WriteArchive(io.Discard); !errors.Is(err, errErasedMeanwhile) {
		t.Errorf("without the seal of an erased entry: %v", err)
	}
	e := h.export(5)
	if h.rows[0].Entry[100]++; e.WriteArchive(io.Discard) == nil {
		t.Error("a damaged entry is exported")
	}
}

func TestOnlyAWholeArchiveIsUnpacked(t *testing.T) {
	var whole, foreign bytes.Buffer
	dir := t.TempDir()
	check(newHistory(3).export(3).WriteArchive(&whole))
	for cut := 0; cut < whole.Len()-1024; cut += 512 { // tar ends with two empty blocks
		if Unpack(bytes.NewReader(whole.Bytes()[:cut]), t.TempDir()) == nil {
			t.Errorf("%d of %d bytes pass as whole", cut, whole.Len())
		}
	}
	check(tar.NewWriter(&foreign).WriteHeader(&tar.Header{Name: "../outside"}))
	if foreign.Write(whole.Bytes()); Unpack(&foreign, t.TempDir()) == nil {
		t.Error("a file outside the directory is unpacked")
	}
	check(Unpack(&whole, dir))
	expect(t, verify(t, Snapshot{Dir: os.DirFS(dir)}), ExitOK, "3 match")
}

// BenchmarkVerify runs checks 1 to 5 and 7 on files with payloads of 300 bytes, on one core.
func BenchmarkVerify(b *testing.B) {
	const entries = 200_000
	s := Snapshot{Dir: os.DirFS(onDisk(b, newHistory(entries).files())), Policy: policy, Cores: 1}
	b.ReportAllocs()
	for b.Loop() {
		expect(b, s.Verify(b.Context()), ExitOK, "verified")
	}
	b.ReportMetric(float64(b.N)*entries/b.Elapsed().Seconds(), "entries/s")
}
