package staff_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"testing"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

const (
	serviceKey = "the-key-of-the-signer-in-these-tests"
	accountKey = "xpub6D4BDPcP2GT577Vvch3R8wDkScZWzQzMMUm3PWbmWvVJrZwQY4VUNgqFJPMM3No2dFDFGTsxxpG5uJh7n7epu4trkrX7x7DogT5Uv6fcLW5" // of BIP-32's first vector
	outside    = "bc1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqzk5jj0"
)

// custodian is a house with a customer who may withdraw bitcoin.
type custodian struct {
	house
	customer, officer pagetest.Person
	address           string
}

func openCustodian(t *testing.T, variables ...string) custodian {
	h := open(t, append(variables, "VIRTUOZ_SERVICE_KEY", serviceKey, "VIRTUOZ_XPUB_BITCOIN", accountKey, "VIRTUOZ_WITHDRAWAL_FEES", "BTC:0.0001")...)
	customer, officer := h.joins("zarina", rbac.Customer), h.joins("dana", rbac.Compliance)
	h.showsPassport(customer)
	h.post(officer, "/admin/kyc/"+customer.ID+"/decision", body{"decision": "approve"}, "")
	key := h.post(customer, "/auth/mfa/enroll", body{"password": pagetest.Password}, "secret")
	h.post(customer, "/auth/mfa/verify", body{"code": h.appCode(key)}, "")
	return custodian{h, customer, officer, h.post(customer, "/platform/crypto/address/allocate", body{"asset": "BTC", "network": "bitcoin"}, "address")}
}

func txID(n int) string { return fmt.Sprintf("%x", sha256.Sum256([]byte{byte(n)})) }

func (c custodian) hears(kind string, facts body) {
	facts["type"], facts["network"], facts["observed_at"] = kind, "bitcoin", c.Node.Now()
	c.post(pagetest.Person{Token: serviceKey}, "/platform/crypto/scanner/ingest", facts, "")
}

func (c custodian) receives(coin, confirmations int) {
	c.hears("transfer_in", body{"asset": "BTC", "txid": txID(coin), "output_index": 0, "address": c.address, "amount_native": "50000000", "confirmations": confirmations})
}

func (c custodian) withdraws(amount string) (id string) {
	return c.post(c.customer, "/platform/crypto/withdrawals/request", body{
		"asset": "BTC", "network": "bitcoin", "amount": amount, "to_address": outside, "beneficiary": body{"name": "Bo " + hostile}, "note": hostile,
	}, "withdrawal_id")
}

func TestAWithdrawalIsSignedInABrowser(t *testing.T) {
	c := openCustodian(t)
	r := pagetest.NewReader(t)
	c.receives(1, 3)
	c.receives(2, 1)
	c.withdraws("0.01")
	r.Open(c.URL + root + "/chains")
	r.SignsIn(c.officer)
	r.Reads("The blockchain scanner is reporting")
	r.Looks("virtuoz-chains")
	r.Open(c.URL + root + "/withdrawals")
	r.Reads("1 withdrawal")
	r.Looks("virtuoz-withdrawals")
	r.Presses("BTC on bitcoin")
	r.Reads("is waiting for signatures")
	r.Presses("Sign…")
	r.Looks("virtuoz-withdrawal")
	r.Presses("Sign 0.01")
	r.Reads("is waiting for the signing service")
}

func TestStaffWatchCoinsComeAndSignThemAway(t *testing.T) {
	c := openCustodian(t)
	officer, operator := c.enters(c.officer), c.enters(c.registers("timur", rbac.Operator))
	c.watch(operator)
	c.sign(officer, operator)
	c.rollBack(operator)
	c.keepApart(officer)
}

func (c custodian) watch(operator *pagetest.Client) {
	const chains = root + "/chains"
	operator.Get(chains).Reads("The blockchain scanner is not reporting on bitcoin", "VIRTUOZ_XPUB_TRON is not set", "No deposit")
	c.hears("heartbeat", body{"block_height": 900_000})
	c.receives(1, 2)
	operator.Get(chains).Reads("The blockchain scanner is reporting", "900,000 1", "2 of 3 confirmations").Follows("zarina").Reads("Incoming", "0.50000000 BTC")
	c.hears("transfer_in_gone", body{"txid": txID(1), "output_index": 0})
	c.receives(2, 3)
	operator.Get(chains).Reads("No longer on the blockchain", "Credited").Follows("BTC on bitcoin").Reads("Crypto deposit of 0.50000000 BTC").Lacks("Bank’s reference " + txID(2))
}

func (c custodian) sign(officer, operator *pagetest.Client) {
	id := c.withdraws("0.25")
	officer.Get(root + "/withdrawals?status=awaiting_travel_rule").Follows("BTC on").Reads("is waiting for its Travel Rule check").Lacks("Sign…").
		Follows("trv_").Presses("Accept the transfer").Follows(id).Reads("is waiting for signatures")
	page := operator.Get(root).Reads("0.25000000 BTC will be sent to "+outside+" on bitcoin", "Bo "+hostile, "2 signatures", "0.00010000 BTC").Follows("Open the withdrawal")
	page.Reads(fmt.Sprintf("Digest %x", sha256.Sum256([]byte(page.Code()[0])))).
		Presses("Sign 0.25").Reads("Another approval is needed", "Signed by timur").Lacks("Sign…")
	officer.Get(root).Presses("Sign 0.25").Reads("The signing service can now fetch the withdrawal")
	c.hears("transfer_out", body{"withdrawal_id": id, "txid": txID(3), "confirmations": 1})
	operator.Get(page.Path).Reads("is waiting for confirmations", txID(3), "1 of 3").Lacks("Roll back…")
	c.hears("transfer_out", body{"withdrawal_id": id, "txid": txID(3), "confirmations": 3})
	operator.Get(page.Path).Follows("tx_").Follows(id).Reads("is confirmed", "Requested by zarina", "Signed by dana", "Seen on the chain").Presses("Compare with its history").Reads("The record matches its event history")
}

func (c custodian) rollBack(operator *pagetest.Client) {
	page := operator.Get(root + "/withdrawals/" + c.withdraws("0.01"))
	page.Presses("Roll back 0.01", "reason", "A wrong address").Reads("This withdrawal is rolled back", "A wrong address")
	page.Presses("Sign 0.01").Reads("Not signed")

	operator.Get(root+"/withdrawals/"+c.withdraws("0.01")).Presses("Sign 0.01").
		Presses("Roll back 0.01", "reason", "Asked").Reads("is being cancelled").Lacks("Roll back…").
		Follows("zarina").Reads("0.23980000 BTC 0.01010000 BTC").Follows("Their withdrawals").Reads("3 withdrawals of zarina")
}

// keepApart: a flag stops signatures, and who may not read transactions does not learn of it.
func (c custodian) keepApart(officer *pagetest.Client) {
	path := root + "/withdrawals/" + c.withdraws("0.01")
	support, auditor, editor := c.enters(c.registers("sam", rbac.Support)), c.enters(c.registers("aida", rbac.Auditor)), c.enters(c.registers("edith", rbac.Editor))
	c.walk(auditor, path, func(page *pagetest.Page) { page.Lacks("Sign…", "Roll back…") })
	officer.Get(path).Follows("tx_").Presses("Flag the", "note", "Unusual")
	officer.Get(path).Reads("The withdrawal’s transaction is flagged").Lacks("Sign…")
	c.walk(support, path, func(page *pagetest.Page) { page.Lacks("flagged", "Roll back…", "trv_") })
	for _, page := range []*pagetest.Page{support.Get(root + "/chains"), editor.Get(path), editor.Get(root + "/withdrawals")} {
		if page.Status != http.StatusForbidden {
			c.T.Errorf("%s answers %d", page.Path, page.Status)
		}
	}
}
