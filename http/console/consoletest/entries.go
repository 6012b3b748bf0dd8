package consoletest

import (
	"encoding/hex"
	"encoding/json"
	"testing"

	"coffer/http/service/page/pagetest"
	"coffer/ledgerchain"
)

// Transferred is the answer to a transfer.
type Transferred struct{ TransactionID, LedgerEntryID string }

// AnnPaysBob writes two entries: a deposit of 10,000.00 KZT, and a transfer of 2,500.00.
func AnnPaysBob(b *pagetest.Bank) (ann pagetest.Person, from, to string, done Transferred) {
	ann = b.Joins("ann")
	from = b.Wallet(ann, 10_000_00)
	to = pagetest.Call[struct{ ID string }](b, b.Joins("bob"), "/api/qpaynet/wallets", map[string]any{"name": pagetest.Hostile}).ID
	return ann, from, to, pagetest.Call[Transferred](b, ann, "/api/qpaynet/transfer", map[string]any{
		"fromWalletId": from, "toWalletId": to, "amountKzt": 2_500_00, "memo": "Ann's " + pagetest.Hostile, "paymentRef": "order-17",
	})
}

// ProvedEntry checks the proof of an entry as somebody outside would.
func ProvedEntry(t *testing.T, c *pagetest.Client, path string) ledgerchain.Entry {
	t.Helper()
	var proof struct {
		LeafIndex, TreeSize uint64
		Entry, RootHash     string
		AuditPath           []string
	}
	if err := json.Unmarshal([]byte(c.Get(path).Follows("Download proof").Body), &proof); err != nil {
		t.Fatal(err)
	}
	var hashes []ledgerchain.Hash
	for _, digits := range append([]string{proof.RootHash}, proof.AuditPath...) {
		hash, _ := ledgerchain.ParseHash(digits) // what is none fails the proof
		hashes = append(hashes, hash)
	}
	raw, _ := hex.DecodeString(proof.Entry)
	entry, _ := ledgerchain.ParseEntry(raw)
	if err := ledgerchain.CheckInclusion(hashes[1:], proof.TreeSize, hashes[0], proof.LeafIndex, ledgerchain.Leaf(raw)); err != nil {
		t.Fatal(err)
	}
	return entry
}
