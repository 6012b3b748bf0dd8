package staff_test

import (
	"fmt"
	"testing"

	"coffer/fsm/custody/address"
	"coffer/http/service/page/pagetest"
)

func TestTheSignersWordOnFinalityDecidesInPlaceOfConfirmations(t *testing.T) {
	c := openCustodian(t, "VIRTUOZ_XPUB_ETHEREUM", accountKey)
	to := c.post(c.customer, "/platform/crypto/address/allocate", body{"asset": "ETH", "network": "ethereum"}, "address")
	report := func(coin, confirmations int, finalized bool) {
		c.post(pagetest.Person{Token: serviceKey}, "/platform/crypto/scanner/ingest", body{
			"type": "transfer_in", "network": "ethereum", "observed_at": "2026-01-01T00:00:00Z", "asset": "ETH", "txid": txID(coin), "output_index": 0,
			"address": to, "amount_native": "1000000000000000000", "confirmations": confirmations, "finalized": finalized,
		}, "")
	}
	officer := c.enters(c.officer)
	report(1, 120, false)
	officer.Get(root + "/chains").Reads("95 of 96 confirmations").Lacks("Credited")
	report(2, 3, true)
	officer.Get(root + "/chains").Reads("Credited")
}

func TestASecondRestoreGivesOtherAddressesAndKeepsTheCoinsOfTheFirstApart(t *testing.T) {
	c := openCustodian(t, pagetest.Secrets()...)
	backup := c.BacksUp()
	c.Bank = c.Restored(backup)
	lost := c.newcomersAddress("bolat")
	heard := pagetest.Call[struct{ Branches []struct{ Branch uint32 } }](c.Bank, pagetest.Person{Token: serviceKey}, "/api/v1/platform/crypto/scanner/ingest",
		body{"type": "heartbeat", "network": "bitcoin", "observed_at": c.Node.Now(), "block_height": 1})
	branch := heard.Branches[0].Branch
	c.enters(c.officer).Get(root + "/chains").Reads(fmt.Sprintf("/%d/*", branch))
	if want, err := address.DeriveOn(address.Bitcoin, accountKey, branch, 0); lost != want || err != nil {
		t.Errorf("the first address is %s, want %s: %v", lost, want, err)
	}

	c.Bank = c.Restored(backup)
	if c.newcomersAddress("erlan") == lost {
		t.Errorf("%s has a second owner", lost)
	}
	c.hears("transfer_in", body{
		"asset": "BTC", "txid": txID(1), "output_index": 0, "address": lost, "amount_native": "50000000", "confirmations": 3,
		"address_branch": branch, "address_index": 0,
	})
	c.enters(c.officer).Get(root).Reads("0.50000000 BTC are in the suspense account")
}
