package screening_test

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

// identifies submits an identity check of AEVION.
func (b bank) identifies(who pagetest.Person, name, iin string) {
	b.T.Helper()
	b.Send(http.MethodPost, who, "/api/qpaynet/kyc/submit", object{
		"fullName": name, "iin": iin, "address": "1 Quince Lane " + hostile, "documents": []object{{"type": "passport", "reference": "N1234560"}},
	})
}

func TestACustomersCaseShowsTheIdentityCheckUntilTheyLeave(t *testing.T) {
	b := openBank(t)
	who := b.Joins("tv")
	b.identifies(who, "Temur Vorlane", "710402300122")
	page := caseOf(b.olga, "Customer tv").
		Reads("Names Temur Vorlane tv", "Born 1971-04-02", "1 Quince Lane "+hostile, "710402300122", "passport N1234560", "Identity check pending", "the dates of birth agree")
	shown, err := b.Operator.Case(t.Context(), strings.TrimPrefix(page.Path, allCases+"/"))
	if err != nil || shown.Facts.Party.Birth != "1971-04-02" {
		t.Errorf("an operator gets %+v, %v", shown.Facts, err)
	}

	b.Send(http.MethodDelete, who, "/api/auth/account", object{"password": pagetest.Password})
	b.olga.Get(page.Path).Reads("account is deleted", "VORLANE, Temur").Lacks("Quince Lane", "N1234560", "710402300122")
}

func TestTheBirthInAnIINClearsANamesakeAndTheirOwnPayouts(t *testing.T) {
	b := openBank(t)
	b.identifies(b.Ann, "Temur Vorlane", "900101300126")
	b.paysOut(b.Ann, b.WalletID, "Rent")
	b.olga.Get(allCases).Reads("0 cases")
}

func TestABirthThatACustomerGivesAPayeeClearsOnlyASimilarName(t *testing.T) {
	b := openBank(t)
	pays := func(name, birth string) {
		b.Create("/api/qpaynet/payouts", object{
			"walletId": b.WalletID, "amountKzt": 5000, "method": "bank_transfer", "destination": iban, "payeeName": name, "payeeBirthDate": birth,
			"payeeBic": "COBADEFF", "payeeAddress": object{"town": "Leeds", "country": "GB"}, "payeeReference": "Violin lessons", "memo": "<b>May</b>",
		})
	}
	pays("Temur Vorlanne", "1990-01-01")
	b.olga.Get(allCases).Reads("0 cases")
	pays("Temur Vorlane", "1990")
	caseOf(b.olga, "Payout of ann").
		Reads("Payee Temur Vorlane", "Born 1990", "Leeds, GB", iban, "COBADEFF", "Status requested", "Violin lessons <b>May</b>").Lacks("at the bank")
}

func TestALedgersPayeeHasABirthThatNoBankGets(t *testing.T) {
	b := openBank(t)
	shop, _ := consoletest.OpenBoundShop(b.Bank)
	payee := object{"name": "Temur Vorlane", "iban": consoletest.PayeeIBAN, "birth": "1990-06-17"}
	order := object{"reference": "pay-1", "debit": "customers:ann", "amount": 100, "payee": payee}
	if made := string(b.Send(http.MethodPost, shop.Key, "/ledger/v1/payouts", order)); !strings.Contains(made, `"birth":"1990-06-17"`) {
		t.Errorf("the payout lacks the birth: %s", made)
	}
	var file strings.Builder
	_, err := b.Operator.ExportPayouts(t.Context(), "shop", "pain.001", 0, &file)
	if err != nil || !strings.Contains(file.String(), "Temur Vorlane") || strings.Contains(file.String(), "1990-06-17") {
		t.Errorf("the bank gets %s, %v", &file, err)
	}
}

func TestACaseSaysThatItsPayoutIsAtTheBank(t *testing.T) {
	b := openBank(t)
	consoletest.ImportList(b.Bank, "exposed", "review", "7,person,Odo Pellworth,,")
	shop, _ := consoletest.OpenBoundShop(b.Bank)
	shop.Posts("/payouts", object{"reference": "pay-1", "debit": "customers:ann", "amount": 100, "payee": object{"name": "Odo Pellworth", "iban": consoletest.PayeeIBAN}})
	page := caseOf(b.olga, "Payout pay-1").Reads(consoletest.PayeeIBAN).Lacks("at the bank")
	if _, err := b.Operator.ExportPayouts(t.Context(), "shop", "pain.001", 0, new(strings.Builder)); err != nil {
		t.Fatal(err)
	}
	b.olga.Get(page.Path).Reads("already at the bank, in batch 1", "call the bank", "Status already at the bank")
	b.olga.Get(allCases).Reads("Already at the bank")
}

func TestACreditsCaseShowsItsPayer(t *testing.T) {
	b := openBank(t)
	payer := "<RltdPties><Dbtr><Pty><Nm>Ilse Quandrill</Nm></Pty></Dbtr><DbtrAcct><Id><IBAN>" + iban + "</IBAN></Id></DbtrAcct></RltdPties>"
	consoletest.BankSays(b.Bank, identity.AEVION, consoletest.Notice("CRDT", "HIT", payer+"<RmtInf><Ustrd>For the cake</Ustrd></RmtInf>"))
	caseOf(b.olga, "Credit HIT").Reads("Payer Ilse Quandrill", "Account "+iban, "For the cake", "Status waiting")
}

func TestAMailboxOrAFirstNameStandsForNoCompanyOrShip(t *testing.T) {
	b := openBank(t)
	consoletest.ImportList(b.Bank, "more", "stop", "7,vessel,ODALINE,,\n8,company,Tamrik Company,,")
	registers(b.Bank, "odaline", "")
	registers(b.Bank, "tamrik", "")
	joinsVirtuOZ(b.Bank, "o", "Odaline")
	who := b.Joins("olsen")
	b.identifies(who, "Tamrik Olsen", "900101300126")
	b.Send(http.MethodPatch, who, "/api/auth/me", object{"name": "Tamrik"})
	b.olga.Get(allCases).Reads("0 cases")

	registers(b.Bank, "ilse.quandrill", "")
	registers(b.Bank, "office", "Tamrik")
	b.olga.Get(allCases).Reads("2 cases", "Customer ilse.quandrill", "Customer Tamrik")
}
