package asset_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/settings"
	"coffer/store"
)

func TestValuesAreRoundedDownAndSayHowManyDecide(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	for _, c := range []struct {
		currency      string
		amount, cents ledger.Amount
		people        int
	}{
		{"USD", 99_999, 99_999, 1}, {"USD", 100_000, 100_000, 2}, {"EUR", 90_909, 99_999, 1}, {"USDT", 50_000e6, 5_000_000, 3},
		{"KRW", 13, 0, 1}, {"KWD", 1000, 325, 1}, {"BTC", 25_000_000, 1_500_000, 2}, {"ETH", 1e9, 300_000, 2},
		{"GBP", ledger.MaxAmount, asset.Unrated, 3}, {"COP", 1, asset.Unrated, 3},
	} {
		b.Read(func(v *store.View) {
			b.Equal(asset.USD(v, c.amount, c.currency), c.cents)
			b.Equal(asset.People(v, c.amount, c.currency), c.people)
		})
	}
	b.Set("VIRTUOZ_USD_RATES", "JPY:999999999")
	b.Set("VIRTUOZ_OPENING_BALANCE", "BTC:0.5,USD:0")
	b.Read(func(v *store.View) {
		b.Equal(asset.USD(v, ledger.MaxAmount, "JPY"), asset.Unrated)
		b.Equal(asset.Opening(v), []asset.Money{{Amount: 50_000_000, Currency: "BTC"}})
	})
	b.Set("COFFER_SANDBOX", "0")
	b.Read(func(v *store.View) { b.Equal(len(asset.Opening(v)), 0) })
}

func TestNoSettingLiftsALimitByMistake(t *testing.T) {
	for setting, texts := range map[*settings.Setting][]string{
		settings.USDRates.Setting:     {"BTC:0", "BTC:-1", "BTC:1,BTC:2", "btc:1"},
		settings.Approvals.Setting:    {"", "0:0", "1:1", "0:2,10:1", "0:1,0:2"},
		settings.EscrowLimits.Setting: {"", "1", "2,1", "1,99999999999999999"},
		settings.StaffMFA.Setting:     {"", "yes"},
	} {
		for _, text := range texts {
			if setting.Check(text) == nil {
				t.Errorf("%s takes %q", setting.Name, text)
			}
		}
	}
}
