package banklink_test

import (
	"slices"
	"testing"

	"coffer/fsm/payment/link"
	"coffer/http/service/bank/banklink"
)

func TestDroppedFlagsAreThoseThatReturnToTheirDefaults(t *testing.T) {
	configOf := func(v banklink.Values) *link.Config {
		v.Send, v.Fetch = "file:///bank/in", "file:///bank/out"
		c, err := v.Config("shop", nil)
		if err != nil {
			t.Fatal(err)
		}
		return &c
	}
	full := banklink.Values{Trust: "channel", Cutoff: "09:00", Zone: "Europe/Berlin", FetchOnly: "camt*.xml"}
	encrypted := configOf(banklink.Values{})
	encrypted.BankKey = []byte("the bank's key")
	for name, c := range map[string]struct {
		before, after *link.Config
		dropped       []string
	}{
		"all are repeated":       {configOf(full), configOf(full), nil},
		"all are left out":       {configOf(full), configOf(banklink.Values{}), []string{"--trust", "--cutoff", "--zone", "--fetch-only"}},
		"the bank's key is gone": {encrypted, configOf(banklink.Values{}), []string{"--pgp"}},
		"values are added":       {configOf(banklink.Values{}), configOf(full), nil},
		"a value changes":        {configOf(banklink.Values{Cutoff: "09:00"}), configOf(banklink.Values{Cutoff: "10:00"}), nil},
		"a default changes":      {configOf(banklink.Values{}), configOf(banklink.Values{Format: "nacha"}), nil},
	} {
		if got := banklink.DroppedFlags(c.before, c.after); !slices.Equal(got, c.dropped) {
			t.Errorf("%s: the dropped flags are %v, want %v", name, got, c.dropped)
		}
	}
}
