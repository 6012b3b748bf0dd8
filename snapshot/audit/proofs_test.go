package audit

import (
	"os"
	"testing"

	"golang.org/x/mod/sumdb/tlog"

	"coffer/ledgerchain"
)

// receipt has the path of a stock prover.
func (h *history) receipt(index int64) *ledgerchain.Receipt {
	files := h.files()
	tree, hashes := stockTree(files)
	r := &ledgerchain.Receipt{Index: uint64(index), Entry: h.rows[index].Entry, Opening: h.rows[index].Opening, Checkpoint: files[checkpointFile].Data}
	for _, hash := range must(tlog.ProveRecord(tree.N, index, hashes)) {
		r.Proof = append(r.Proof, ledgerchain.Hash(hash))
	}
	return r
}

func TestReceipts(t *testing.T) {
	type receipt = ledgerchain.Receipt
	for _, c := range []struct {
		change func(*receipt)
		code   int
		words  string
	}{
		{func(*receipt) {}, ExitOK, `transfer {"amountCents":2,`},
		{func(r *receipt) { r.Opening = nil }, ExitOK, "content not shown"},
		{func(r *receipt) { r.Checkpoint[0]++ }, ExitSignature, "bad_signature"},
		{func(r *receipt) { r.Checkpoint[len(r.Checkpoint)-107]++ }, ExitSignature, "no_quorum"}, // the name of the witness
		{func(r *receipt) { r.Proof[0][0]++ }, ExitTree, "entry 2: not_included"},
		{func(r *receipt) { r.Index++ }, ExitTree, "entry 3: not_included"},
		{func(r *receipt) { r.Opening[31]++ }, ExitChain, "commitment_mismatch"},
		{func(r *receipt) { r.Opening = r.Opening[:3] }, ExitDamaged, "damaged_file"},
	} {
		r := newHistory(5).receipt(2)
		c.change(r)
		expect(t, VerifyReceipt(policy, fileWith(t, r.Append(nil))), c.code, c.words)
	}
}

func TestNoByteOfAReceiptCanBeFlipped(t *testing.T) {
	skipIfShort(t)
	text := newHistory(5).receipt(2).Append(nil)
	file := must(os.OpenFile(fileWith(t, text), os.O_WRONLY, 0))
	defer file.Close()
	for offset := range text {
		text[offset] ^= 1
		must(file.WriteAt(text, 0))
		if r := VerifyReceipt(policy, file.Name()); r.ExitCode <= ExitUsage || r.Entry != nil {
			t.Errorf("byte %d: %+v", offset, r)
		}
		text[offset] ^= 1
	}
}

func TestConsistency(t *testing.T) {
	h, lines := newHistory(7), ""
	_, hashes := stockTree(h.files())
	for _, hash := range must(tlog.ProveTree(7, 3, hashes)) {
		lines += hash.String() + "\n"
	}
	older, newer, proof := fileWith(t, h.export(3).Signed), fileWith(t, h.export(7).Signed), fileWith(t, []byte(lines))
	fork, empty := fileWith(t, newHistory(2).append("note", "{}").export(3).Signed), fileWith(t, nil)
	h.witnesses = nil
	expect(t, VerifyConsistency(policy, older, newer, proof), ExitOK, "7 entries begin with the 3 before")
	expect(t, VerifyConsistency(policy, older, older, empty), ExitOK, "3 entries")
	expect(t, VerifyConsistency(policy, older, newer, proof+".gone"), ExitUsage, ".gone")
	expect(t, VerifyConsistency(policy, older, fileWith(t, h.export(7).Signed), proof), ExitSignature, "no_quorum")
	expect(t, VerifyConsistency(policy, newer, older, proof), ExitPin, "rollback")
	expect(t, VerifyConsistency(policy, newer, older, proof), ExitPin, "The older checkpoint goes first")
	expect(t, VerifyConsistency(policy, fork, newer, proof), ExitPin, "fork")
	expect(t, VerifyConsistency(policy, fork, older, empty), ExitPin, "fork")
	expect(t, VerifyConsistency(policy, older, newer, older), ExitDamaged, "no hash in line 1")
}
