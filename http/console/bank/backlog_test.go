package bank_test

import (
	"fmt"
	"io"
	"net/http"
	"path"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestAPartnersTokensAreNotToBeSentAgainBehind500NewerRequests(t *testing.T) {
	t.Parallel()
	const token = "7f3a9c1e5b8d2046e1c7a5930b6d4f28"
	b := pagetest.OpenProduction(t, append(consoletest.NoRateLimits(), "QASH_ADMIN_TOKEN", "root:"+token, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")...)
	ana := b.Enters(b.Hires("ana", identity.QashOperator))
	s := consoletest.PartnerServer{Bank: b, Header: http.Header{"X-Admin-Token": {token}}}
	partner := s.Postf("/admin/qash/partners", `{"name":"Acme"}`).Data.Partner
	other := s.Postf("/admin/qash/partners", `{"name":"Other"}`).Data.Partner
	consoletest.BankStates(b, identity.Qash, "IN,5000000,USDC,"+partner.Reference)
	suspension, err := http.NewRequest(http.MethodPut, b.URL+"/api/v1/admin/qash/partners/"+partner.ID+"/status", strings.NewReader(`{"status":"suspended"}`))
	if err != nil {
		t.Fatal(err)
	}
	suspension.Header = s.Header
	b.Answer(suspension)
	card := ana.Get(consoletest.WaitingPath).Follows("Unclaimed money").Reads("Send the USDC to the partner")
	card.Presses("Book 5.0", "bankReference", "OUT")

	for i := range 500 {
		s.Postf("/admin/qash/entries", `{"type":"FUNDING","partnerId":%q,"amount":100,"asset":"USD","bankReference":"WIRE-%d"}`, other.ID, i)
	}
	ana.Get(card.Path).Reads("Do not send the money again").Lacks("Send the USDC to the partner")
}

func TestUnclaimedMoneyIsNotOfferedAgainBehind500NewerRequests(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t, consoletest.NoRateLimits()...)
	dana, bob := o.Enters(o.Dana), o.Joins("bob")
	o.Transfer(o.Wallet(bob, 0), 5000)
	o.Send(http.MethodDelete, bob, "/api/auth/account", map[string]any{"password": pagetest.Password})
	card := dana.Get(consoletest.WaitingPath).Follows("Unclaimed money")
	card.Presses("Pay out the money", "name", "Bob Example", "account", payerIBAN, "note", "His letter").Reads("A second person must approve this")
	o.Backlog(500)
	dana.Get(card.Path).Reads("This item is not in your queue").Lacks("Pay out…")
}

func TestTheDebitThatHasPaidUnclaimedMoneyIsOfferedBehind50NewerOnes(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	o.Send(http.MethodDelete, o.Ann, "/api/auth/account", map[string]any{"password": pagetest.Password})
	b := o.Restored(o.BacksUp())
	_, err := b.Operator.ResumeExports(t.Context(), identity.AEVION, nil, false, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	consoletest.BankStates(b, identity.AEVION, "LOST,-1000000,KZT,to Ann")
	consoletest.StrayLines(b, identity.AEVION, "KZT", -1000, console.PageRows)
	b.Enters(o.Dana).Get(consoletest.WaitingPath+"/"+o.WalletID).Reads("Paid by debit LOST of 10,000.00 KZT", "1 more debit is unmatched, but only the largest 50")
}

func TestNoPayeeIsFilledInIfAnotherFitsBehind1000OpenDeposits(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t, consoletest.NoRateLimits()...)
	bob := o.Joins("bob")
	o.Announce(50_000)
	for range 999 {
		o.Announce(10_000)
	}
	o.Send(http.MethodPost, bob, "/api/qpaynet/deposit/checkout", map[string]any{"walletId": o.Wallet(bob, 0), "amountKzt": 50_000})
	consoletest.BankStates(o.Bank, identity.AEVION, "BARE,50000,KZT,for me")
	suggests(t, o.Enters(o.Dana).Get(consoletest.WaitingPath).Reads("May be for ann", "May be for bob").Lacks("Suggested"), "")
}

func TestTheRestOfABatchThatOneSplitCannotTakeGoesOnWaiting(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t, consoletest.NoRateLimits()...)
	for range payment.MaxParts + 1 {
		o.Send(http.MethodPost, o.Dana, "/api/qpaynet/admin/payouts/"+path.Base(o.Payout(100))+"/approve", map[string]any{})
	}
	exported(o.Bank, identity.AEVION)
	consoletest.BankStates(o.Bank, identity.AEVION, fmt.Sprintf("B-77,%d,KZT,bulk order", -100*(payment.MaxParts+1)))
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	dana.Get(consoletest.WaitingPath).Presses("Match 1,001.00 KZT", "ids", "1").Reads("A second person must approve this")
	timur.Get(consoletest.WaitingPath).Presses("Match 1,000.00 KZT").Reads("1 decision waits", "Unmatched debit B-77#")
	dana.Get(consoletest.WaitingPath).Presses("Match 1.00 KZT", "ids", "1").Reads("A second person must approve this")
	timur.Get(consoletest.WaitingPath).Presses("Match 1.00 KZT").Reads("Nothing waits for you").Lacks("Waiting for the bank")
}
