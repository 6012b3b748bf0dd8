package compliance

import (
	"strings"
	"testing"

	"coffer/fsm/product/virtuoz/compliance"
	"coffer/http/api/secret"
)

func message(birth string) []byte {
	return []byte(`{"originator":{"accountNumber":["a-1"],"originatorPerson":[{"naturalPerson":{"dateAndPlaceOfBirth":{"dateOfBirth":"` + birth + `"},
		"name":{"nameIdentifier":[{"primaryIdentifier":"Example","nameIdentifierType":"LEGL"}]}}}]},
		"beneficiary":{"accountNumber":["b-1"],"beneficiaryPerson":[{"legalPerson":{
		"name":{"nameIdentifier":[{"legalPersonName":"Mallory Ltd","legalPersonNameIdentifierType":"LEGL"}]}}}]}}`)
}

func (r exchangeRequest) appliedTo(t *testing.T, old parties) parties {
	t.Helper()
	key, err := secret.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	now, err := r.sealParties(key, old, new(compliance.Exchange))
	if err != nil {
		t.Fatal(err)
	}
	return now
}

func TestAfterTheMoneyHasLeftOnlyEmptyFieldsCanBeFilled(t *testing.T) {
	bob := func(family, given, town string) *Person {
		return &Person{Name: "Bob van Sample", Account: "b-1", FamilyName: family, GivenName: given, Town: town}
	}
	old := exchangeRequest{IVMS101: message("1970-01-01"), Beneficiary: bob("", "", "Berlin")}.appliedTo(t, parties{})
	for name, c := range map[string]struct {
		request exchangeRequest
		want    bool
	}{
		"dividing the name":  {exchangeRequest{Beneficiary: bob("van Sample", "Bob", "Berlin")}, true},
		"the same message":   {exchangeRequest{IVMS101: message("1970-01-01"), Beneficiary: bob("", "", "Berlin")}, true},
		"another name":       {exchangeRequest{Beneficiary: bob("Other", "Carl", "Berlin")}, false},
		"another town":       {exchangeRequest{Beneficiary: bob("", "", "Bonn")}, false},
		"no town":            {exchangeRequest{Beneficiary: bob("", "", "")}, false},
		"another birth":      {exchangeRequest{IVMS101: message("1980-01-01"), Beneficiary: bob("", "", "Berlin")}, false},
		"a further provider": {exchangeRequest{VASP: &VASP{Name: "Other", Country: "AT"}}, false},
	} {
		now := c.request.appliedTo(t, old)
		if now.extends(&old) != c.want {
			t.Errorf("%s is allowed: %t", name, !c.want)
		}
	}
	if old.beneficiary.Stated != "Mallory Ltd" {
		t.Errorf("the message has called our side %q", old.beneficiary.Stated)
	}
}

func TestACompanyNameThatIsTooLongIsNamedAsMissing(t *testing.T) {
	s := side{Person: Person{Name: strings.Repeat("x", 101), Account: "b-1", Type: legalPerson}}
	if _, missing := s.party("beneficiary", false); len(missing) != 1 {
		t.Errorf("missing are %q", missing)
	}
}
