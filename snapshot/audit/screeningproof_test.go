package audit

import (
	"encoding/json/v2"
	"fmt"
	"testing"

	"coffer/ledgerchain"
)

func screeningPayload(private string) string {
	return fmt.Sprintf(`{"kind":"screening","module":"audit","private":{%s}}`, private)
}

// The entries of screenedHistory.
const (
	firstImport = iota + 1
	annsHit
	annsDecision
	secondImport
	round
	bobsHit
	forged
	payout
	plainPayment
	lateDecision
)

func screenedHistory() *history {
	h := newHistory(1)
	for _, private := range []string{
		`"event":"import","lists":[{"effect":"stop","list":"own","sha256":"aa","version":1}],"set":1`,
		`"event":"check","result":"hit","set":1,"subject":"ann"`,
		`"case":"cas_1","event":"decision","subject":"ann","verdict":"clear"`,
		`"event":"import","lists":[{"effect":"stop","list":"own","sha256":"aa","version":1},{"effect":"review","list":"pep","sha256":"bb","version":7}],"set":2`,
		`"event":"round","set":2`,
		`"event":"check","result":"hit","set":2,"subject":"bob"`,
	} {
		h.append(ledgerchain.KindScreening, screeningPayload(private))
	}
	h.append(ledgerchain.KindScreening, `{"kind":"screening","module":"qpaynet","private":{"event":"check","result":"clear","set":2,"subject":"bob"}}`)
	h.append("settlement", `{"kind":"settlement","module":"qpaynet","private":{"check":{"set":1,"subject":"po_1"}}}`)
	h.append("transfer", `{"kind":"transfer","module":"qpaynet"}`)
	return h.append(ledgerchain.KindScreening, screeningPayload(`"case":"cas_2","event":"decision","subject":"bob","verdict":"clear"`))
}

func screeningProof(h *history, payment int64, customers []string, entries ...int64) ledgerchain.ScreeningProof {
	proof := ledgerchain.ScreeningProof{Payment: string(h.receipt(payment).Append(nil)), Customers: customers}
	for _, index := range entries {
		proof.Entries = append(proof.Entries, string(h.receipt(index).Append(nil)))
	}
	return proof
}

func TestAProofOfScreeningSaysWhatItsEntriesSay(t *testing.T) {
	const both = "under set 2: own version 1, sha256 aa; pep version 7, sha256 bb, whose hits block no payment"
	h := screenedHistory()
	for _, c := range []struct {
		payment  int64
		customer string
		entries  []int64
		code     int
		words    string
	}{
		{payout, "ann", []int64{firstImport}, ExitOK, "\ncleared under set 1: own version 1, sha256 aa\nann: unchecked\n" + customersCaveat},
		{payout, "ann", []int64{secondImport}, ExitAccounts, "import_missing"},
		{payout, "ann", []int64{firstImport, annsHit}, ExitOK, "ann: stopped under set 1"},
		{plainPayment, "ann", []int64{round, secondImport, annsDecision, annsHit}, ExitOK, "ann: cleared " + both + "; people have decided clear on cas_1"},
		{plainPayment, "ann", []int64{round, secondImport, annsHit}, ExitOK, "ann: stopped " + both},
		{plainPayment, "bob", []int64{round, secondImport, bobsHit, annsDecision}, ExitOK, "records no sanctions check of an external payee or payer\nbob: stopped " + both + "\n"},
		{plainPayment, "bob", []int64{secondImport, bobsHit, forged}, ExitAccounts, "not_a_screening"},
		{plainPayment, "bob", []int64{secondImport, bobsHit, lateDecision}, ExitAccounts, "after_the_payment"},
		{plainPayment, "bob", []int64{payout}, ExitAccounts, "not_a_screening"},
		{payout, "ann: cleared under set 1", []int64{firstImport}, ExitDamaged, "the id of a customer"},
		{plainPayment, "bob", nil, ExitAccounts, "not_screened"},
	} {
		report := VerifyScreening(policy, fileWith(t, must(json.Marshal(screeningProof(h, c.payment, []string{c.customer}, c.entries...)))))
		expect(t, report, c.code, c.words)
		if (report.Screened != nil) != report.OK {
			t.Errorf("%s: the report has the results %v", c.words, report.Screened)
		}
	}
}

func TestARoundDoesNotClearWhomTheProofCallsUnchecked(t *testing.T) {
	proof := screeningProof(screenedHistory(), plainPayment, []string{"cy"}, round, secondImport)
	expect(t, VerifyScreening(policy, fileWith(t, must(json.Marshal(proof)))), ExitOK, "cy: cleared")
	proof.Unchecked = proof.Customers
	expect(t, VerifyScreening(policy, fileWith(t, must(json.Marshal(proof)))), ExitOK, "cy: unchecked")
}

func TestEveryReceiptOfAProofOfScreeningIsVerified(t *testing.T) {
	h := screenedHistory()
	for _, c := range []struct {
		change func(*ledgerchain.Receipt)
		code   int
	}{
		{func(r *ledgerchain.Receipt) { r.Checkpoint[0]++ }, ExitSignature},
		{func(r *ledgerchain.Receipt) { r.Proof[0][0]++ }, ExitTree},
		{func(r *ledgerchain.Receipt) { r.Opening[31]++ }, ExitChain},
		{func(r *ledgerchain.Receipt) { r.Opening = nil }, ExitAccounts},
	} {
		for _, index := range []int64{payout, firstImport} {
			receipts := map[int64]*ledgerchain.Receipt{payout: screenedHistory().receipt(payout), firstImport: screenedHistory().receipt(firstImport)}
			c.change(receipts[index])
			proof := ledgerchain.ScreeningProof{Payment: string(receipts[payout].Append(nil)), Entries: []string{string(receipts[firstImport].Append(nil))}}
			expect(t, VerifyScreening(policy, fileWith(t, must(json.Marshal(proof)))), c.code, "REFUSED")
		}
	}
	sound := must(json.Marshal(screeningProof(h, payout, nil, firstImport)))
	expect(t, VerifyScreening(policy, fileWith(t, append([]byte(`{"result":"cleared",`), sound[1:]...))), ExitDamaged, "damaged_file")
	expect(t, VerifyReceipt(policy, fileWith(t, sound)), ExitDamaged, "coffer verify screening")
}

func FuzzScreeningProof(f *testing.F) {
	f.Add(must(json.Marshal(screeningProof(screenedHistory(), payout, []string{"ann"}, firstImport, annsHit))))
	f.Fuzz(func(t *testing.T, text []byte) {
		report := VerifyScreening(policy, fileWith(t, text))
		if report.OK != (len(report.Screened) > 0) {
			t.Errorf("a report that is OK: %t has the results %v", report.OK, report.Screened)
		}
	})
}
