//go:build linux

package rig

import (
	"crypto/rand"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"coffer/http/service/evm/gethtest"
)

// business is a customer of the platform. It reaches the chain through a proxy of its own.
type business struct {
	*testing.T
	platform *platform
	chain    *gethtest.Chain
	rpc      *gethtest.Proxy
	id, key  string // the key pays; bob has made it
	hot      string
	wallet   string   // of its user ann
	owed     []string // recipient and amount of all that must have left the hot wallet
}

type chainTransaction struct {
	ID                                      string `json:"_id"`
	Type                                    string `json:"transacionType"`
	Status                                  string `json:"transacionStatus"`
	To                                      string `json:"toWalletAddress"`
	Amount                                  json.Number
	AmountBase, TxHash, FailureCode, Remark string
	BlockNumber, Confirmations              uint64
}

type businessStatus struct {
	Chain     struct{ Head uint64 }
	HotWallet struct{ Balance, Held, PayoutsLeft json.Number }
	Open      map[string]int
	Problems  []struct{ Code string }
}

type businessSettings struct {
	HotwalletAddress, PausedReason string
	Paused                         bool
}

// register makes a customer with an empty hot wallet. Its node has a host name.
func (p *platform) register(t *testing.T, chain *gethtest.Chain) *business {
	return p.registerUnder(t, chain, gethtest.Call.Forward)
}

// registerUnder has the customer's node fail from its first call on.
func (p *platform) registerUnder(t *testing.T, chain *gethtest.Chain, fault gethtest.Fault) *business {
	rpc := gethtest.NewProxy(chain.For(t))
	rpc.Inject(fault)
	return p.registerAt(t, chain, rpc)
}

// registerAt makes a customer whose node is the given proxy, which other customers may use too.
func (p *platform) registerAt(t *testing.T, chain *gethtest.Chain, rpc *gethtest.Proxy) *business {
	b := &business{T: t, platform: p, chain: chain.For(t), rpc: rpc}
	url := strings.Replace(b.rpc.URL, "127.0.0.1", "localhost", 1)
	b.id = resultOf[struct{ CustomerID string }](t, b.ask(p.ada, "POST customers/create", object{"name": "Arcade", "rpcUrl": url, "tokenAddress": chain.Token})).CustomerID
	owner := object{"email": "bob@example.org", "role": "owner"}
	b.says(b.ask(p.ada, "POST customers/{id}/access", owner), "Waiting for a second person")
	b.says(b.ask(p.amy, "POST customers/{id}/access", owner), "SUCCESS")
	b.key = resultOf[struct{ Token string }](t, b.ask(p.bob, "POST customers/{id}/access", object{"name": "server", "role": "payer"})).Token
	b.hot, b.wallet = b.settings().HotwalletAddress, b.provision("ann")
	return b
}

// funded gives the hot wallet gas and 1,000 tokens.
func (b *business) funded() *business {
	b.awaitHead()
	b.chain.Fund(b.hot, "10")
	b.chain.Give("1000", b.hot)
	b.await("the tokens are booked", func() bool { return b.status().HotWallet.Balance == "1000" })
	return b
}

// ask sends a request under a new idempotency key.
func (b *business) ask(token, route string, body object) envelope {
	method, path, _ := strings.Cut(strings.ReplaceAll(route, "{id}", b.id), " ")
	return b.platform.send(call{method: method, path: v1 + path, token: token, key: rand.Text(), body: body.bytes(), consistency: "linearizable"})
}

// together makes a change that takes two people.
func (b *business) together(route string, body object) {
	b.Helper()
	for i, token := range []string{b.platform.bob, b.platform.ada} {
		var got envelope
		b.await("the chain is read", func() bool {
			got = b.ask(token, route, body)
			return got.ResponseMessage != "Chain not read to its end yet"
		})
		b.says(got, []string{"Waiting for a second person", "SUCCESS"}[i])
	}
}

func (b *business) pause() {
	b.says(b.ask(b.platform.bob, "PATCH customers/{id}", object{"paused": true}), "SUCCESS")
}
func (b *business) resume() { b.Helper(); b.together("PATCH customers/{id}", object{"paused": false}) }

func (b *business) provision(user string) string {
	return resultOf[struct{ Address string }](b.T, b.ask(b.key, "POST customers/wallet", object{"userId": user})).Address
}

func (b *business) withdraw(to, amount, key string) envelope {
	body := object{"walletAddress": to, "userId": "ann", "amount": json.Number(amount)}
	return b.platform.send(call{method: "POST", path: v1 + "assetsTransaction/WithdrawAsset", token: b.key, key: key, body: body.bytes()})
}

// pay requests a payout to a new address.
func (b *business) pay(amount string) chainTransaction {
	b.Helper()
	return resultOf[chainTransaction](b.T, b.withdraw(gethtest.NewAddress(), amount, rand.Text()))
}

func (b *business) decide(token string, tx chainTransaction, approve bool) envelope {
	return b.ask(token, "POST assetsTransaction/withdraw/approve", object{"transactionId": tx.ID, "approve": approve})
}

func (b *business) cancel(tx chainTransaction) envelope {
	return b.ask(b.key, "POST assetsTransaction/withdraw/cancel", object{"transactionId": tx.ID})
}

func (b *business) reread(tx chainTransaction) chainTransaction {
	return resultOf[chainTransaction](b.T, b.ask(b.key, "GET assetsTransaction/transactions/"+tx.ID, nil))
}

// newest are the last 100 transactions.
func (b *business) newest() []chainTransaction {
	return resultOf[struct{ Transactions []chainTransaction }](b.T, b.ask(b.key, "GET assetsTransaction/transactions?limit=100", nil)).Transactions
}

func (b *business) status() businessStatus {
	return resultOf[businessStatus](b.T, b.ask(b.key, "GET customers/{id}/status", nil))
}

func (b *business) settings() businessSettings {
	return resultOf[businessSettings](b.T, b.ask(b.key, "GET customers/{id}", nil))
}

// deposited is the sum of a user's confirmed deposits.
func (b *business) deposited(user string) string {
	type details struct {
		Wallet struct{ TotalDeposit json.Number }
	}
	return resultOf[details](b.T, b.ask(b.key, "GET customers/wallet/details?userId="+user, nil)).Wallet.TotalDeposit.String()
}

func (b *business) has(problem string) bool {
	return slices.Contains(b.status().Problems, struct{ Code string }{problem})
}
