//go:build linux

package rig

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api/secret"
)

const (
	// accountKey is m/0'/1/2' of the first vector of BIP-32. With a key of its own the sandbox confirms nothing.
	accountKey = "xpub6D4BDPcP2GT577Vvch3R8wDkScZWzQzMMUm3PWbmWvVJrZwQY4VUNgqFJPMM3No2dFDFGTsxxpG5uJh7n7epu4trkrX7x7DogT5Uv6fcLW5"

	// In satoshi. That much needs the Travel Rule and two signatures.
	deposited, withdrawn, withdrawalFee = 100_000_000, 2_000_000, 10_000
)

// custodian is VirtuOZ on a cluster, with a customer who has coins. It holds everybody's token.
type custodian struct {
	*testing.T
	cluster                             *Cluster
	client                              *client
	customer, officer, operator, signer string
}

func newCustodian(t *testing.T) *custodian {
	c := &custodian{T: t, cluster: Prepare(t), client: newClient(Patience), signer: newServiceKey()}
	c.trust(c.signer)
	c.cluster.begin()
	_, c.officer = c.join(rbac.Compliance)
	_, c.operator = c.join(rbac.Operator)
	c.admitCustomer()
	address := c.insist(post(c.customer, "platform/crypto/address/allocate", object{"asset": "BTC", "network": "bitcoin"}))["address"]
	c.insist(c.report("transfer_in", object{
		"asset": "BTC", "txid": fmt.Sprintf("%064x", 1), "output_index": 0, "address": address, "amount_native": fmt.Sprint(deposited), "confirmations": 3,
	}))
	return c
}

func newServiceKey() string { return rand.Text() + rand.Text() }

// trust names the signer's keys for the next start of each node.
func (c *custodian) trust(keys string) {
	c.cluster.setEnv("VIRTUOZ_SERVICE_KEY="+keys, "VIRTUOZ_XPUB_BITCOIN="+accountKey, "VIRTUOZ_WITHDRAWAL_FEES=BTC:"+btc(withdrawalFee),
		"VIRTUOZ_RATE_READ=0", "VIRTUOZ_RATE_WRITE=0", "VIRTUOZ_RATE_MONEY=0", "VIRTUOZ_RATE_STRICT=0")
}

func btc(satoshi ledger.Amount) string { return asset.Format(satoshi, "BTC") }

func (c *custodian) join(role string) (id, token string) {
	email := role + "@example.org"
	id = fmt.Sprint(c.insist(post("", "auth/register", object{"email": email, "password": password, "display_name": role}))["user"].(map[string]any)["user_id"])
	if role != rbac.Customer {
		_, err := c.cluster.Leader().Operator().ChangeUser(c.Context(), "grant", identity.VirtuOZ, id, role)
		check(c, err)
	}
	return id, fmt.Sprint(c.insist(post("", "auth/login", object{"email": email, "password": password}))["access_token"])
}

// admitCustomer registers one with an approved identity and a second factor.
func (c *custodian) admitCustomer() {
	id, token := c.join(rbac.Customer)
	c.insist(post(token, "me/kyc", object{
		"full_name": "Ann Lee", "birth_date": "1990-04-01", "country": "GB", "address": "Leeds",
		"document": object{"type": "passport", "number": "N1234567", "country": "GB", "expires_on": "2099-01-01"},
		"files":    []object{{"kind": "front", "filename": "passport.pdf", "data": []byte("%PDF-1.7\n")}},
	}))
	c.insist(post(c.officer, "admin/kyc/"+id+"/decision", object{"decision": "approve"}))
	code, err := secret.AppCode(fmt.Sprint(c.insist(post(token, "auth/mfa/enroll", object{"password": password}))["secret"]), time.Now())
	check(c, err)
	c.customer = fmt.Sprint(c.insist(post(token, "auth/mfa/verify", object{"code": code}))["access_token"])
}

func post(token, path string, body object) call {
	return call{method: http.MethodPost, path: "/api/v1/" + path, token: token, key: rand.Text(), body: body.bytes()}
}

// report is a fact of the chain. It counts once without an idempotency key.
func (c *custodian) report(kind string, facts object) call {
	facts["type"], facts["network"], facts["observed_at"] = kind, "bitcoin", time.Now()
	what := post(c.signer, "platform/crypto/scanner/ingest", facts)
	what.key = ""
	return what
}

func (c *custodian) read(token, path string) object {
	c.Helper()
	return c.insist(call{method: http.MethodGet, path: "/api/v1/" + path, token: token, consistency: "linearizable"})
}

// insist repeats a call until a leader answers it, which has to be with a success.
func (c *custodian) insist(what call) (answer object) {
	c.Helper()
	r := c.answerOf(c.cluster.Leader(), what)
	if r.status >= http.StatusMultipleChoices || json.Unmarshal(r.body, &answer) != nil {
		c.Fatalf("%s answers %d: %s", what.path, r.status, r.body)
	}
	return answer
}

func (c *custodian) answerOf(n *Node, what call) (r reply) {
	c.Helper()
	Eventually(c, "an answer to "+what.path, func() bool {
		var err error
		r, err = c.client.do(c.Context(), n, what)
		return err == nil && r.status != http.StatusServiceUnavailable
	})
	return r
}

// finish wants the same state on all nodes, and every invariant in their files.
func (c *custodian) finish() {
	c.cluster.AwaitLevel()
	c.cluster.copiesAgree()
	for _, n := range c.cluster.Nodes {
		n.Stop()
		VerifyFiles(c, n)
	}
}
