package staff_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

const ownVASP = "Example Bank AG;Hauptstrasse;1;10115;Berlin;DE;529900T8BM49AURSDO55"

// sentIn2020 has the spelling of 2020, capitalized, with a company and its director.
const sentIn2020 = `{
  "Originator": {"accountNumber": ["acct-77"], "originatorPersons": [
    {"legalPerson": {"name": {"nameIdentifier": [{"legalPersonName": "Muster & <Söhne> GmbH", "legalPersonNameIdentifierType": "LEGL"}]}, "customerNumber": "K-1"}},
    {"naturalPerson": {"name": {"nameIdentifier": [{"primaryIdentifier": "Muster", "secondaryIdentifier": "Erika", "nameIdentifierType": "LEGL"}]},
      "dateAndPlaceOfBirth": {"dateOfBirth": "1970-08-12", "placeOfBirth": "Köln"}}}]},
  "Beneficiary": {"accountNumber": ["acct-88"], "beneficiaryPersons": [{"naturalPerson": {
    "name": {"nameIdentifier": [{"primaryIdentifier": "Example", "secondaryIdentifier": "Ann", "nameIdentifierType": "LEGL"}]}, "customerNumber": "K-2"}}]},
  "OriginatingVASP": {"originatingVASP": {"legalPerson": {
    "name": {"nameIdentifier": [{"legalPersonName": "Other VASP", "legalPersonNameIdentifierType": "LEGL"}]}, "countryOfRegistration": "AT",
    "geographicAddress": [{"addressType": "GEOG", "streetName": "Ring", "buildingNumber": "2", "townName": "Wien", "country": "AT"}]}}}
}`

// validateIVMS101 has npm's ivms101 judge a message as one of 2023.
func validateIVMS101(t *testing.T, message string) {
	t.Helper()
	cache, _ := os.UserCacheDir()
	module := filepath.Join(cache, "coffer", "ivms101", "node_modules", "ivms101")
	_, err := os.Stat(module)
	if err != nil {
		t.Skip("npm's ivms101 is not installed")
	}
	command := exec.CommandContext(t.Context(), "node", "-e", `require(process.argv[1]).validate(JSON.parse(require('fs').readFileSync(0, 'utf8')))`, module)
	command.Stdin = strings.NewReader(message)
	out, err := command.CombinedOutput()
	if err != nil {
		t.Errorf("ivms101 refuses %s:\n%.2000s", message, out[max(0, len(out)-2000):])
	}
}

func (h house) addsTransfer(officer pagetest.Person, direction string, particulars body) string {
	particulars["direction"] = direction
	particulars["asset"] = "BTC"
	particulars["network"] = "bitcoin"
	particulars["amount"] = "0.25"
	return h.post(officer, "/compliance/travel-rule", particulars, "transfer_id")
}

func (h house) ivms101Of(officer pagetest.Person, transfer string, wanted ...string) string {
	h.T.Helper()
	message := string(h.Send("GET", officer, "/api/v1/compliance/travel-rule/"+transfer+"/ivms101", nil))
	for _, text := range wanted {
		if !strings.Contains(message, text) {
			h.T.Errorf("the export lacks %s: %s", text, message)
		}
	}
	return message
}

func TestIVMS101OfTypedPartiesIsValidAndDividesNoName(t *testing.T) {
	h := open(t, "VIRTUOZ_VASP", ownVASP)
	officer := h.joins("cora", rbac.Compliance)
	transfer := h.addsTransfer(officer, "outgoing", body{
		"originator":        body{"name": "Зарина Примерова", "account": "a-1"},
		"beneficiary":       body{"name": "María del Mar Ejemplo López", "account": "bc1q"},
		"counterparty_vasp": body{"name": "Only a name", "country": "ES"},
	})
	page := h.enters(officer).Get(root + "/travel-rule/" + transfer).
		Reads("Needs originator.family_name, originator.address, originator.town, originator.country, beneficiary.family_name")
	page.Presses("Save the transfer",
		"originator.family_name", "Примерова", "originator.given_name", "Зарина", "originator.address", strings.Repeat("Long Street ", 20),
		"originator.town", "Almaty", "originator.country", "KZ",
		"beneficiary.type", "natural", "beneficiary.address", "Calle Mayor 1", "beneficiary.town", "Madrid", "beneficiary.country", "ES",
	).Reads("Saved the transfer", "Download")
	validateIVMS101(t, h.ivms101Of(officer, transfer,
		`"primaryIdentifier":"PRIMEROVA","secondaryIdentifier":"ZARINA"`, `"localNameIdentifier":[{"primaryIdentifier":"Примерова"`,
		`"primaryIdentifier":"María del Mar Ejemplo López","natural`, `"originatingVASP":{"legalPerson"`, "529900T8BM49AURSDO55", `"101.2023"`))
}

func TestIVMS101OfEitherEditionIsImportedWhole(t *testing.T) {
	h := open(t, "VIRTUOZ_VASP", ownVASP)
	officer := h.joins("cora", rbac.Compliance)
	first := h.addsTransfer(officer, "incoming", body{"ivms101": json.RawMessage(sentIn2020), "status": "accepted"})
	h.enters(officer).Get(root+"/travel-rule/"+first).Reads("Muster & <Söhne> GmbH", "acct-77", "Ann Example", "Other VASP").
		Presses("Save the transfer", "txid", "abc")
	exported := h.ivms101Of(officer, first, `"customerIdentification":"K-1"`, `"placeOfBirth":"Köln"`, `"townName":"Wien"`, `"beneficiaryVASP":{"legalPerson"`)
	again := h.addsTransfer(officer, "incoming", body{"ivms101": json.RawMessage(exported)})
	h.ivms101Of(officer, again, exported)
	validateIVMS101(t, exported)
}

func TestAnImportLeavesOurOwnCustomerAsKYCHasThem(t *testing.T) {
	h := open(t, "VIRTUOZ_VASP", ownVASP)
	officer, ann := h.joins("cora", rbac.Compliance), h.registers("ann", rbac.Customer)
	transfer := h.addsTransfer(officer, "incoming", body{"beneficiary": body{"name": "Anna Verified", "account": ann.ID}})
	stated := h.post(officer, "/compliance/travel-rule", body{"transfer_id": transfer, "ivms101": json.RawMessage(sentIn2020)}, "stated_customer_name")
	if stated != "Ann Example" {
		t.Errorf("the other side calls our customer %q", stated)
	}
	h.ivms101Of(officer, transfer, `"primaryIdentifier":"Anna Verified"`, `"customerIdentification":"`+ann.ID)
}
