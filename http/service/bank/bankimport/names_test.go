package bankimport_test

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/bank/banklink/double"
	"coffer/store"
)

// banksOwnID looks like the id of a payout.
const banksOwnID = "0123456789abcdef0123456789abcdef"

func TestADebitNamesItsPayoutBehindIDsOfTheBank(t *testing.T) {
	for name, text := range map[string]func(*sentBatch) string{
		"a whole id behind another": func(*sentBatch) string { return banksOwnID + " FIRST" },
		"a cut id behind four":      func(b *sentBatch) string { return strings.Repeat(banksOwnID[:16]+" ", 4) + b.digits[0][:16] },
		"a batch behind eight":      func(*sentBatch) string { return strings.Repeat("BANK-20260302-99 ", 8) + "MESSAGE" },
	} {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 1)
			b.answer(notice("N", entry{day: 2, amount: -400, ref: "D", text: text(b)}))
			b.wants("", paid)
		})
	}
}

func TestASecondAccountInNinthPlaceLeavesACreditToAPerson(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	app := b.NewApp()
	b.Set("QASH_BANK_ACCOUNT", "Qash SAS;GB29NWBK60161331926819;NWBKGB2L")
	b.Set("VAULTSPAY_BANK_ACCOUNT", "Issuer LLC;"+iban+";COBADEFFXXX")
	first := app.Account(b.VerifiedHolder("Lina").Number, "AED")
	second := app.Account(b.VerifiedHolder("Omar").Number, "AED")
	eight := strings.Repeat(first.Digits+", ", 8)
	file := notice("N", entry{day: 2, amount: 50, ref: "A", text: eight}, entry{day: 2, amount: 70, ref: "B", text: eight + second.Digits})
	r := b.request(strings.ReplaceAll(file, "COP", "AED"))
	r.Tenant = identity.VaultsPay
	done, err := b.importer.Import(b.Context(), r)
	b.must(err)
	b.Equal([]any{len(done.Waiting), app.Funds(first.Number).Available}, []any{1, ledger.Amount(50)})
}

func TestACreditForAnACHReturnNamesItsPayoutBehindFourIDsOfTheBank(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 10)
	text := strings.Repeat(banksOwnID[:payment.ACHDigits]+" ", 4) + s.id(0)
	s.takeAll("01,B,U,260309,1200,1,,,2/\n02,U,B,1,260309,,USD,2/\n03,4400123456/\n16,257,10,Z,R,," + text + "\n49,10,3/\n98,10,1,5/\n99,10,1,7/\n")
	s.Read(func(v *store.View) {
		l, _ := payment.LineOf(v, "shop", "R")
		s.Equal(l.ReturnOf, s.id(0))
	})
}

func TestALineThatWasStoredWithoutItsPayoutIsKnownInTheSameFile(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 1)
	file := notice("N", entry{day: 2, amount: 400, ref: "R", text: banksOwnID + " " + b.digits[0] + " " + b.payIn})
	// Books that lack the payout read the line as release 0.5 did.
	other := newBooks(t, fsmtest.Options{})
	other.importer.Personal = b.importer.Personal
	other.take(file)
	l, _ := other.line("R")
	deposit := payment.Stated{Line: l, Receipt: payment.Receipt{External: "R", Reference: b.payIn}}
	bank.By(b.Bank, operator, payment.RecordLines, payment.Step{Tenant: identity.Qash, Lines: []payment.Stated{deposit}})
	before := b.standing()

	b.Equal(b.take(file).Known, int64(1))
	b.Equal(b.standing(), before)
	b.wants("", underWay)
}

func TestAnImportSaysThatATextIsCut(t *testing.T) {
	for length, want := range map[int]bool{999: false, 1001: true} {
		b := newBooks(t, fsmtest.Options{})
		notes := b.take(notice("N", entry{day: 2, amount: 50, ref: "A", text: strings.Repeat("ü", length)})).Notes
		b.Equal(strings.Contains(strings.Join(notes, " "), "1000 characters or more: 1."), want)
	}
}
