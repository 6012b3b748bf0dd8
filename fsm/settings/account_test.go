package settings_test

import (
	"testing"

	"coffer/fsm/settings"
)

func TestABankAccountIsWhole(t *testing.T) {
	const good = "Example Ltd;DE89370400440532013000;COBADEFFXXX"
	for text, right := range map[string]bool{
		"": true, good: true, "Example;GB82WEST12345698765432;WESTGB2L": true,
		"Example Ltd;DE89370400440532013001;COBADEFFXXX":   false, // a digit is wrong
		"Example Ltd;DE89 3704 0044 0532 0130 00;COBADEFF": false,
		"Example Ltd;DE89;COBADEFF":                        false,
		";DE89370400440532013000;COBADEFF":                 false,
		"Example Ltd;DE89370400440532013000;COBA":          false,
		"Example Ltd;DE89370400440532013000":               false,
		"Ex\nample;DE89370400440532013000;COBADEFF":        false,
	} {
		if err := settings.BankAccount.Check(text); (err == nil) != right {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestAnIBANOfTheWrongLengthIsKeptButNotSetAnew(t *testing.T) {
	const stored = "Example Ltd;AE2200300000000000000042;cobadeff"
	text, err := settings.BankAccount.Canonical(stored, nil)
	if err != nil || settings.BankAccount.Check(stored) != nil || settings.BankAccount.Check(text) != nil {
		t.Errorf("it would stop a node: %q, %v", text, err)
	}
	if settings.BankAccount.CheckNew(text) == nil {
		t.Error("an operator can set it")
	}
}
