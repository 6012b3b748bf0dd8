package ivms101

import (
	"encoding/json"
	"strings"
	"testing"
)

const person = `{"naturalPerson":{"name":{"nameIdentifier":[{"primaryIdentifier":"Example","nameIdentifierType":"LEGL"}]}}}`

func TestAMessageThatCannotBeReadIsRefusedWithItsCause(t *testing.T) {
	originators := func(persons string) string { return `{"originator":{"originatorPerson":[` + persons + `]}}` }
	for text, cause := range map[string]string{
		`{"Beneficiary":{"beneficiaryPersons":[],"accountNumber":["r1"]}}`:                                             "names no originator and no beneficiary",
		`{"originator":{"accountNumber":"one"}}`:                                                                       "wrong type at originator.accountNumber",
		originators(strings.Replace(person, `"name"`, `"dateAndPlaceOfBirth":{"dateOfBirth":"31/01/1990"},"name"`, 1)): "dateOfBirth that is not like",
		originators(`{}`): "either a naturalPerson or a legalPerson as originator",
		originators(strings.Replace(person, "LEGL", "ALIA", 1)):      "no nameIdentifier of the type LEGL",
		originators(strings.Repeat(person+",", MaxPersons) + person): "more than 10 persons",
		strings.Repeat(" ", MaxBytes) + "{}":                         "at most 65536 bytes",
	} {
		_, err := Read([]byte(text))
		if err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("the error is %v, want one that says %q", err, cause)
		}
	}
}

func TestAnAddressKeepsEveryWordWithinTheLinesOfTheStandard(t *testing.T) {
	for _, text := range []string{strings.Repeat("Straße 12, ", 27), strings.Repeat("ü", 300), strings.Repeat(strings.Repeat("x", 47)+" ", 6)} {
		lines := AddressOf(text, "Town", "DE").Lines
		for _, line := range lines {
			if len([]rune(line)) > maxLine {
				t.Errorf("the line %q is too long", line)
			}
		}
		if len(lines) > 7 || strings.ReplaceAll(strings.Join(lines, ""), " ", "") != strings.ReplaceAll(text, " ", "") {
			t.Errorf("%q has become %q", text, lines)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add(`{"Originator":{"originatorPersons":[` + person + `],"accountNumber":["a"]},"beneficiaryVASP":{"beneficiaryVASP":` + person + `}}`)
	f.Fuzz(func(t *testing.T, text string) {
		m, err := Read([]byte(text))
		if err != nil {
			return
		}
		written, err := json.Marshal(m.Payload())
		if err == nil && len(written) <= MaxBytes {
			_, err = Read(written)
		}
		if err != nil {
			t.Errorf("what was read cannot be read again: %v", err)
		}
	})
}
