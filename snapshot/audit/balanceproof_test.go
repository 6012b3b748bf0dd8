package audit

import (
	"bytes"
	"encoding/hex"
	"encoding/json/v2"
	"fmt"
	"os"
	"strings"
	"testing"

	"coffer/ledgerchain"
)

// closingPayload has places for the number of accounts and the root.
const closingPayload = `{"kind":"period-close","module":"audit","private":{"accounts":%d,"ledger":"shop","root":%q,"through":"2026-11-30"}}`

// provenBalance is the third of five balances, under an entry of a kind and payload.
func provenBalance(kind, payload string) (ledgerchain.BalanceProof, *ledgerchain.Receipt) {
	var leaves []ledgerchain.Hash
	proof := ledgerchain.BalanceProof{Index: 2}
	for i := range 5 {
		b := ledgerchain.ClosingBalance{Ledger: "shop", Account: fmt.Sprint("customers:", i), Currency: "EUR", Through: "2026-11-30", Balance: int64(-i), Decimals: 2}
		blind := bytes.Repeat([]byte{byte(i)}, ledgerchain.BlindSize)
		if leaves = append(leaves, b.Leaf(blind)); i == 2 {
			proof.ClosingBalance, proof.Salt = b, hex.EncodeToString(blind)
		}
	}
	for _, hash := range ledgerchain.PathIn(leaves, 2) {
		proof.Path = append(proof.Path, hash.String())
	}
	receipt := newHistory(2).append(kind, fmt.Sprintf(payload, len(leaves), ledgerchain.RootOf(leaves).String())).transfer(2).receipt(2)
	proof.Receipt = string(receipt.Append(nil))
	return proof, receipt
}

func soundProof() []byte {
	proof, _ := provenBalance(ledgerchain.KindClosing, closingPayload)
	return must(json.Marshal(proof))
}

func TestEveryMemberOfABalanceIsProven(t *testing.T) {
	type (
		proof   = ledgerchain.BalanceProof
		receipt = ledgerchain.Receipt
	)
	for _, c := range []struct {
		change func(*proof, *receipt)
		code   int
		words  string
	}{
		{func(*proof, *receipt) {}, ExitOK, "customers:2 in ledger shop had -0.02 EUR at the end of 2026-11-30"},
		{func(p *proof, _ *receipt) { p.Ledger = "rival" }, ExitAccounts, "other_closing"},
		{func(p *proof, _ *receipt) { p.Through = "2026-12-31" }, ExitAccounts, "other_closing"},
		{func(p *proof, _ *receipt) { p.Account = "customers:3" }, ExitTree, "balance_not_included"},
		{func(p *proof, _ *receipt) { p.Currency = "USD" }, ExitTree, "balance_not_included"},
		{func(p *proof, _ *receipt) { p.Balance = 2 }, ExitTree, "balance_not_included"},
		{func(p *proof, _ *receipt) { p.Decimals = 0 }, ExitTree, "balance_not_included"},
		{func(p *proof, _ *receipt) { p.Salt = "ff" + p.Salt[2:] }, ExitTree, "balance_not_included"},
		{func(p *proof, _ *receipt) { p.Index = 3 }, ExitTree, "balance_not_included"},
		{func(p *proof, _ *receipt) { p.Index += 8 }, ExitTree, "balance_not_included"},
		{func(p *proof, _ *receipt) { p.Path = p.Path[1:] }, ExitTree, "balance_not_included"},
		{func(p *proof, _ *receipt) { p.Path = append(p.Path, p.Path[0]) }, ExitTree, "balance_not_included"},
		{func(p *proof, _ *receipt) { p.Salt += "00" }, ExitDamaged, "salt"},
		{func(p *proof, _ *receipt) { p.Path[0] = "x" }, ExitDamaged, "path"},
		{func(_ *proof, r *receipt) { r.Checkpoint[0]++ }, ExitSignature, "bad_signature"},
		{func(_ *proof, r *receipt) { r.Checkpoint[len(r.Checkpoint)-107]++ }, ExitSignature, "no_quorum"},
		{func(_ *proof, r *receipt) { r.Proof[0][0]++ }, ExitTree, "not_included"},
		{func(_ *proof, r *receipt) { r.Opening[31]++ }, ExitChain, "commitment_mismatch"},
		{func(_ *proof, r *receipt) { r.Opening = nil }, ExitAccounts, "not_a_closing"},
	} {
		p, r := provenBalance(ledgerchain.KindClosing, closingPayload)
		c.change(&p, r)
		p.Receipt = string(r.Append(nil))
		report := VerifyBalance(policy, fileWith(t, must(json.Marshal(p))))
		if expect(t, report, c.code, c.words); (report.Balance != nil) != report.OK {
			t.Errorf("%s: the report has the balance %v", c.words, report.Balance)
		}
	}
}

func TestAProofShowsNothingThatItDoesNotProve(t *testing.T) {
	for _, more := range []string{`"balance":1000000,`, `"Balance":1000000,`, `"holder":"Eve",`} {
		expect(t, VerifyBalance(policy, fileWith(t, append([]byte("{"+more), soundProof()[1:]...))), ExitDamaged, "damaged_file")
	}
	expect(t, VerifyBalance(policy, fileWith(t, append([]byte("\uFEFF"), soundProof()...))), ExitOK, "verified")
	expect(t, VerifyBalance(policy, fileWith(t, nil)+".gone"), ExitUsage, ".gone")
}

func TestAUsersEntryOfTheSameKindProvesNothing(t *testing.T) {
	for _, entry := range [][2]string{
		{ledgerchain.KindClosing, strings.Replace(closingPayload, "audit", "external", 1)},
		{ledgerchain.KindClosing, `{"kind":"period-close","meta":` + closingPayload + `,"module":"external"}`},
		{"transfer", closingPayload},
	} {
		proof, _ := provenBalance(entry[0], entry[1])
		expect(t, VerifyBalance(policy, fileWith(t, must(json.Marshal(proof)))), ExitAccounts, "not_a_closing")
	}
}

func TestNoByteOfAProofCanBeFlipped(t *testing.T) {
	text := soundProof()
	path := fileWith(t, text)
	for offset := range text {
		text[offset] ^= 1
		check(os.WriteFile(path, text, 0o600))
		if r := VerifyBalance(policy, path); r.ExitCode <= ExitUsage || r.Balance != nil {
			t.Errorf("byte %d: %+v", offset, r)
		}
		text[offset] ^= 1
	}
}

// FuzzBalanceProof wants no file to prove another balance than the one whose salt and path it has.
func FuzzBalanceProof(f *testing.F) {
	sound, _ := provenBalance(ledgerchain.KindClosing, closingPayload)
	for _, seed := range [][]byte{soundProof(), soundProof()[:200], []byte("null"), []byte(`{"salt":"` + sound.Salt + `","path":null}`)} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		if r := VerifyBalance(policy, fileWith(t, text)); r.OK && *r.Balance != sound.ClosingBalance {
			t.Errorf("%+v is proven", r.Balance)
		}
	})
}
