package staff_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

// latest returns a member of the first item of a list.
func (h house) latest(who pagetest.Person, list, member string) string {
	h.T.Helper()
	text, _ := pagetest.Read[struct{ Items []body }](h.Bank, who, "/api/v1"+list).Items[0][member].(string)
	return text
}

// amendsLatestTransfer returns the id of the transfer that it has changed.
func (c custodian) amendsLatestTransfer(with body) string {
	c.T.Helper()
	with["transfer_id"] = c.latest(c.officer, "/compliance/travel-rule/recent", "transfer_id")
	return c.post(c.officer, "/compliance/travel-rule", with, "transfer_id")
}

func TestIVMS101OfAWithdrawalHasTheAddressThatIsPaid(t *testing.T) {
	c := openCustodian(t, "VIRTUOZ_VASP", ownVASP)
	c.receives(1, 3)
	c.Clock.Advance(time.Second)
	c.withdraws("0.1")
	for _, change := range []body{
		{"beneficiary": body{"name": "Bo", "type": "natural", "account": "acct-88"}},
		{"ivms101": json.RawMessage(sentIn2020)},
	} {
		transfer := c.amendsLatestTransfer(change)
		message := c.ivms101Of(c.officer, transfer, `"accountNumber":["`+outside+`"]`)
		if strings.Contains(message, "acct-88") {
			t.Errorf("the message has an account that is not paid: %s", message)
		}
		c.enters(c.officer).Get(root+"/travel-rule/"+transfer).Reads("differs from the blockchain address that receives the money", "until you add a town and a country")
	}
	customer := body{"name": "Zarina", "account": c.customer.ID, "address": "Abay 1", "town": "Almaty", "country": "KZ"}
	c.ivms101Of(c.officer, c.amendsLatestTransfer(body{"originator": customer}), "Abay 1")
}

func TestIVMS101OfADepositHasTheAddressThatIsPaid(t *testing.T) {
	c := openCustodian(t, "VIRTUOZ_VASP", ownVASP)
	c.hears("transfer_in_gone", body{"txid": txID(2), "output_index": 0}) // This deposit is older than its transfer.
	for _, coin := range []int{1, 2} {
		c.Clock.Advance(time.Second)
		c.receives(coin, 3)
		transfer := c.amendsLatestTransfer(body{"ivms101": json.RawMessage(sentIn2020)})
		c.ivms101Of(c.officer, transfer, `"accountNumber":["`+c.address+`"]`, `"customerIdentification":"`+c.customer.ID)
		c.enters(c.officer).Get(root+"/travel-rule/"+transfer).Reads("Address paid", c.address)
	}
	typed := c.addsTransfer(c.officer, "incoming", body{"ivms101": json.RawMessage(sentIn2020)})
	c.ivms101Of(c.officer, typed, `"accountNumber":["acct-88"]`)
}

func TestIVMS101Of2020HasTheSameFactsInItsOwnSpelling(t *testing.T) {
	h := open(t, "VIRTUOZ_VASP", ownVASP)
	officer := h.joins("cora", rbac.Compliance)
	transfer := h.addsTransfer(officer, "incoming", body{"ivms101": json.RawMessage(sentIn2020)})
	message := string(h.Send("GET", officer, "/api/v1/compliance/travel-rule/"+transfer+"/ivms101?edition=2020", nil))
	for text, want := range map[string]int{
		`"originatorPersons"`: 1, `"beneficiaryPersons"`: 1, `"nameIdentifierType":"LEGL"`: 2, `"accountNumber"`: 2,
		`"customerNumber":"K-1"`: 1, `"customerIdentification":"K-2"`: 1, `"postCode":"10115"`: 1,
		`"originatingVASP":{"originatingVASP":`: 1, `"beneficiaryVASP":{"beneficiaryVASP":`: 1,
		"naturalPersonNameIdentifierType": 0, "postcode": 0, "payloadVersion": 0,
	} {
		if strings.Count(message, text) != want {
			t.Errorf("want %s %d times in %s", text, want, message)
		}
	}
	again := h.addsTransfer(officer, "incoming", body{"ivms101": json.RawMessage(message)})
	h.ivms101Of(officer, again, h.ivms101Of(officer, transfer))
	file := h.enters(officer).Get(root + "/travel-rule/" + transfer).Follows("Edition of 2020")
	if file.Body != message {
		t.Errorf("the console gives %s", file.Body)
	}
}

func TestIVMS101HasThePostalAddressOfACustomerWhoPays(t *testing.T) {
	h := open(t, "VIRTUOZ_VASP", ownVASP)
	officer := h.joins("cora", rbac.Compliance)
	customer := h.joins("ann", rbac.Customer)
	const address = "1 High Street, Leeds"
	h.post(customer, "/me/kyc", body{
		"full_name": "Ann Example", "birth_date": "1990-04-01", "country": "GB", "address": address,
		"document": body{"type": "passport", "number": "N1", "country": "KZ", "expires_on": "2099-01-01"},
		"files":    []body{{"kind": "front", "filename": "passport.pdf", "data": []byte(scan)}},
	}, "")
	for typed, want := range map[string]string{"": "Leeds", "Otley": "Otley"} {
		transfer := h.addsTransfer(officer, "outgoing", body{
			"originator":  body{"name": "Ann Example", "account": customer.ID, "address": address, "town": typed},
			"beneficiary": body{"name": "Bo", "account": outside, "type": "natural"},
		})
		h.ivms101Of(officer, transfer, `"townName":"`+want+`","addressLine":["`+address+`"],"country":"GB"`)
	}
}
