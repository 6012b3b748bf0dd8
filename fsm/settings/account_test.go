package settings_test

import (
	"errors"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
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

func TestEveryAccountMayHaveANationalNumberButNoMistypedIBAN(t *testing.T) {
	for number, right := range map[string]bool{
		"CA-0471-220-01": true, "SA-0471-220-01": true, "12-34-56/7890": true, "AB123456": true, "0012345678": true,
		"DE89-3704-0044-0532-0130-01": false, "DE8937040044053201300": false, "E89370400440532013000": false, "D389370400440532013000": false,
		"my-account": false, "CA-0471-": false,
	} {
		for _, s := range []settings.BankOf{settings.BankAccount, settings.QashBankAccount, settings.IssuerAccount, settings.VirtuOZBankAccount} {
			text := "Example Ltd;" + number + ";COBADEFF"
			if stored, anew := s.Check(text), s.CheckNew(text); (stored == nil) != right || (anew == nil) != right {
				t.Errorf("%s in %s: %v, %v", number, s.Name, stored, anew)
			}
		}
	}
}

func TestANumberWithLettersIsNotSetBeforeVersion2(t *testing.T) {
	m, name := ledgerAt(t, 1), settings.QashBankAccount.Name
	update := updateOf(name, "Example Ltd;CA-0471-220-01;COBADEFF")
	r := fsmtest.Request(m, settings.UpdateSettings, update)
	if refusal := m.Machine().Premature(&r, 1); !errors.Is(refusal, fsm.ErrNotFinalized) {
		t.Errorf("it may enter the log: %v", refusal)
	}
	m.Equal(m.Apply(r)[0].Rejection, settings.ErrInvalid.With(fsm.Text("name", name), fsm.Text("reason", "has an IBAN whose check digits are wrong")))
	fsmtest.Must(m, settings.UpdateSettings, updateOf(name, "Example Ltd;0012345678;COBADEFF"))
	fsmtest.Must(m, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	fsmtest.Must(m, settings.UpdateSettings, update)
}
