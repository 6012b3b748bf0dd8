package settings_test

import (
	"testing"

	"coffer/fsm/settings"
)

func TestValuesOfCardIssuingAreChecked(t *testing.T) {
	for _, c := range []struct {
		setting     *settings.Setting
		good, wrong string
	}{
		{settings.BINs.Setting, "VISA=11111200, VISA=11111300", "VISA=1111120"},
		{settings.DayOffset.Setting, "-03:30", "Europe/Berlin"},
		{settings.VerifyHolders.Setting, "false", "no"},
		{settings.Tiers.Setting, `[{"id":4,"title":"Gold"}]`, `[{"id":4,"title":"Gold","expiry":3}]`},
		{settings.Tiers.Setting, `[]`, `[{"id":4,"title":"Gold"},{"id":4,"title":"Lead"}]`},
		{settings.Limits.Setting, `[{"transactionType":"TRANSFER","frequency":"DAILY","limitType":"COUNT","limit":"2","allowedLimit":3}]`,
			`[{"transactionType":"TRANSFER","frequency":"DAILY","limitType":"COUNT","limit":"4","allowedLimit":3}]`},
		{settings.Charges.Setting, `[{"transactionType":"PURCHASE","foreign":true,"fixed":0,"percent":"2.00"}]`, `[{"transactionType":"PURCHASE","fixed":-1}]`},
		{settings.CardRates.Setting, `{"USD/AED":"3.6725"}`, `{"USD/AED":"0.0"}`},
	} {
		if err := c.setting.Check(c.good); err != nil {
			t.Errorf("%s refuses %s: %v", c.setting.Name, c.good, err)
		}
		if c.setting.Check(c.wrong) == nil {
			t.Errorf("%s takes %s", c.setting.Name, c.wrong)
		}
	}
}
