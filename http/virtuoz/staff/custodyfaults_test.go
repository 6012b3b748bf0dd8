package staff_test

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/custody/address"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
	"coffer/http/service/page/pagetest"
	"coffer/node"
)

func (c custodian) newcomersAddress(name string) string {
	return c.post(c.joins(name, rbac.Customer), "/platform/crypto/address/allocate", body{"asset": "BTC", "network": "bitcoin"}, "address")
}

func TestARestoredBackupLosesNoFactOfTheChain(t *testing.T) {
	c := openCustodian(t, pagetest.Secrets()...)
	c.receives(1, 3)
	unsigned := c.withdraws("0.01")
	backup := c.BacksUp()
	forgotten := c.withdraws("0.002")
	c.address = c.newcomersAddress("bolat")

	c.Bank = c.Restored(backup)
	if c.newcomersAddress("erlan") == c.address {
		t.Errorf("%s has a second owner", c.address)
	}
	c.receives(2, 3)
	c.hears("transfer_out", body{"withdrawal_id": forgotten, "txid": txID(3), "confirmations": 3})
	officer := c.enters(c.officer)
	officer.Get(root).Reads("0.50000000 BTC are in the suspense account", "This withdrawal was lost when a backup was restored", forgotten, txID(3))
	officer.Get(root+"/withdrawals/"+unsigned).Presses("Roll back 0.01", "reason", "Asked").Reads("is being cancelled")
}

func TestSignersLearnOfWhatACustomerOwes(t *testing.T) {
	c := openCustodian(t)
	c.receives(1, 3)
	officer, first, second := c.enters(c.officer), c.withdraws("0.01"), root+"/withdrawals/"+c.withdraws("0.002")
	c.post(c.officer, "/platform/crypto/withdrawals/"+first+"/rollback", body{"reason": "Asked"}, "")
	officer.Get(second).Lacks("owes")
	c.hears("transfer_out", body{"withdrawal_id": first, "txid": txID(2), "confirmations": 3})
	officer.Get(second).Reads("The customer owes the company 0.01010000 BTC")
}

func TestReadinessWarnsOfASilentNetwork(t *testing.T) {
	c := openCustodian(t)
	says := func(want string) {
		if got := c.Send(http.MethodGet, pagetest.Person{}, "/readiness", nil); !strings.Contains(string(got), want) {
			t.Errorf("%s lacks %s", got, want)
		}
	}
	says(`"status":"warn","message":"the blockchain scanner has sent no report in the last 10 minutes for bitcoin"`)
	c.hears("heartbeat", body{"block_height": 1})
	says(`"status":"pass","message":"the blockchain scanner is reporting on every network"`)
}

func TestNoNodeStartsWithKeysThatOthersKnow(t *testing.T) {
	for _, c := range []struct {
		mode, name, value string
		refused           bool
	}{
		{settings.Development, "VIRTUOZ_SERVICE_KEY", "guessable", true},
		{settings.Development, "VIRTUOZ_SERVICE_KEY", serviceKey + ",guessable", true},
		{settings.Production, "VIRTUOZ_SERVICE_KEY", serviceKey, false},
		{settings.Production, "VIRTUOZ_XPUB_BITCOIN", address.TestKey(address.Bitcoin), true},
		{settings.Production, "VIRTUOZ_XPUB_TRON", address.TestKey(address.Ethereum), true},
		{settings.Production, "VIRTUOZ_XPUB_BITCOIN", accountKey, false},
		{settings.Development, "VIRTUOZ_XPUB_BITCOIN", address.TestKey(address.Bitcoin), false},
	} {
		err := new(node.Config).Complete(c.mode, func(name string) (string, bool) {
			value, ok := map[string]string{c.name: c.value}[name]
			return value, ok
		})
		if refused := err != nil && strings.Contains(err.Error(), c.name); refused != c.refused {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
