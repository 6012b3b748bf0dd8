package bank_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestTwoPeoplePayOutWhatADeletedCustomerHasLeft(t *testing.T) {
	o := consoletest.OpenOffice(t)
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	o.Send(http.MethodDelete, o.Ann, "/api/auth/account", map[string]any{"password": pagetest.Password})

	dana.Get(consoletest.WaitingPath).Reads("Unclaimed money", "10,000.00").
		Presses("Pay out the money", "name", "Ann Example", "account", "KZ86 125K ZT50 0410 0101", "note", "Her letter").Reads("Not requested", "check digits").
		Presses("Pay out the money", "name", "Ann Example", "account", "kz86 125k zt50 0410 0100", "bankCode", "125", "note", "Her letter").
		Reads("Nothing waits for you", "Waiting for another person")
	timur.Get(consoletest.WaitingPath).Reads("dana asked today", "Ann Example", "bank code 125", "its owner has left", "Her letter").Lacks("Nobody can access this money").
		Presses("Pay out 10,000.00 KZT").Reads("Approved the payout of 10,000.00 KZT", "to Ann Example")

	var file strings.Builder
	if _, err := o.Operator.ExportPayouts(t.Context(), identity.AEVION, "csv", 0, &file); err != nil {
		t.Fatal(err)
	}
	if want := "1000000,KZT,bank_transfer,KZ86125KZT5004100100,Ann Example"; !strings.Contains(file.String(), want) {
		t.Errorf("the file lacks %s:\n%s", want, file.String())
	}
}

func TestAnIdentityIsVerifiedUntilADayAndWithdrawn(t *testing.T) {
	o := consoletest.OpenOffice(t)
	dana := o.Enters(o.Dana)
	status := func() (s struct{ Status, ExpiresAt string }) {
		if err := json.Unmarshal(o.Send(http.MethodGet, o.Ann, "/api/qpaynet/kyc/status", nil), &s); err != nil {
			t.Fatal(err)
		}
		return s
	}
	o.Create("/api/qpaynet/kyc/submit", map[string]any{"fullName": "Ann Example", "iin": "900101300123"})
	dana.Get(consoletest.WaitingPath).Presses("Verify customer", "documentExpiresOn", "2020-01-31").Reads("Not verified", "must not be in the past").
		Presses("Verify customer", "documentExpiresOn", "2099-01-31").Reads("Verified ann")
	if got := status(); got.Status != "verified" || got.ExpiresAt != "2099-02-01T00:00:00.000Z" {
		t.Errorf("after the decision it is %+v", got)
	}
	dana.Get("/console/customers/"+o.Ann.ID).Presses("Withdraw the verification", "reason", "the passport is forged").
		Reads("Withdrew the verification").Lacks("Withdraw verification…")
	if got := status(); got.Status != "rejected" {
		t.Errorf("after the withdrawal it is %+v", got)
	}
}
