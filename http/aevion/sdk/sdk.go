// Package sdk holds AEVION's SDK for TypeScript, which coffer client aevion writes. The tests of this package generate
// its methods and types from Modules and the OpenAPI document. It sends and retries with the code of the ledger's client.
package sdk

import (
	"embed"
	"strings"
)

// Sources has the compiled SDK below the folder typescript, without the files that it shares with the ledger's client.
//
//go:embed typescript/package.json typescript/schemas.d.ts typescript/compiled
var Sources embed.FS

// Quickstart is a program with six first calls. It reads the variables URL and TOKEN.
//
//go:embed typescript/quickstart.mjs
var Quickstart string

// Module is one member of FintechClient.
type Module struct {
	Member, Class string
	// Prefix begins the paths of all its methods.
	Prefix  string
	Methods []Method
}

// Method gives a route its name in the SDK.
type Method struct {
	// Signature names the arguments, and marks optional ones with "?". The names body and query mean these parts of the
	// request, and secret is a merchant's key. Any other fills the gap of the path, or else is one parameter of the query.
	Signature string
	route     string
}

// Route returns the HTTP method and the whole path of one of the module's methods.
func (m Module) Route(method Method) (verb, path string) {
	verb, pattern, _ := strings.Cut(method.route, " ")
	return verb, m.Prefix + pattern
}

var (
	health = Method{"health()", "GET /health"}
	stats  = Method{"stats()", "GET /stats"}
)

// Modules keep the names of AEVION's own package, and add what a merchant needs beyond it.
// After a change, run make golden and make compiled-client.
var Modules = []Module{
	{"auth", "Auth", "/api/auth", []Method{
		{"register(body)", "POST /register"},
		{"login(body)", "POST /login"},
		{"me()", "GET /me"},
		{"listSessions(query?)", "GET /sessions"},
		{"revokeSession(id)", "DELETE /sessions/{id}"},
		{"logout()", "POST /logout"},
		{"logoutAll()", "POST /logout-all"},
	}},
	{"qpaynet", "QPayNet", "/api/qpaynet", []Method{
		{"openWallet(body?)", "POST /wallets"},
		{"listWallets(query?)", "GET /wallets"},
		{"getWallet(id)", "GET /wallets/{id}"},
		{"updateWallet(id, body)", "PATCH /wallets/{id}"},
		{"getPublicWallet(id)", "GET /wallets/{id}/public"},
		{"deposit(body)", "POST /deposit"},
		{"createCheckout(body)", "POST /deposit/checkout"},
		{"getCheckout(id)", "GET /deposit/checkout/{id}"},
		{"listCheckouts(query?)", "GET /me/deposits"},
		{"confirmStubCheckout(body)", "POST /deposit/confirm-stub"},
		{"transfer(body)", "POST /transfer"},
		{"listTransactions(query?)", "GET /transactions"},
		{"getTransaction(id)", "GET /transactions/{id}"},
		{"createPaymentRequest(body)", "POST /requests"},
		{"getPaymentRequest(token)", "GET /requests/{id}"},
		{"payPaymentRequest(token, body)", "POST /requests/{id}/pay"},
		{"listPaymentRequests(query?)", "GET /requests"},
		{"cancelPaymentRequest(id)", "DELETE /requests/{id}"},
		{"mintMerchantKey(body)", "POST /merchant/keys"},
		{"listMerchantKeys()", "GET /merchant/keys"},
		{"revokeMerchantKey(id)", "DELETE /merchant/keys/{id}"},
		{"merchantCharge(secret, body)", "POST /merchant/charge"},
		{"listMerchantCharges(secret, query?)", "GET /merchant/charges"},
		{"merchantRefund(secret, body)", "POST /merchant/refund"},
		{"requestPayout(body)", "POST /payouts"},
		{"listPayouts(query?)", "GET /payouts"},
		{"submitKyc(body)", "POST /kyc/submit"},
		{"getKycStatus()", "GET /kyc/status"},
		{"subscribeWebhook(body)", "POST /webhook-subs"},
		{"listWebhooks(query?)", "GET /webhook-subs"},
		{"revokeWebhook(id)", "DELETE /webhook-subs/{id}"},
		health, stats,
	}},
	{"qmaskcard", "QMaskCard", "/api/qmaskcard", []Method{
		{"issueMask(body)", "POST /masks"},
		{"listMasks(query?)", "GET /masks"},
		{"revokeMask(id)", "POST /masks/{id}/revoke"},
		{"authorize(body)", "POST /charges"},
		{"listCharges(query?)", "GET /charges"},
		{"refundCharge(id, body?)", "POST /charges/{id}/refund"},
		health, stats,
	}},
	{"veilnetxLedger", "VeilNetXLedger", "/api/veilnetx-ledger", []Method{
		{"appendEntry(body)", "POST /entries"},
		{"listEntries(query?)", "GET /entries"},
		{"getEntry(id)", "GET /entries/{id}"},
		{"search(hash, limit?)", "GET /search"},
		{"chainHead()", "GET /chain/head"},
		{"verifyChain(query?)", "GET /chain/verify"},
		health, stats,
	}},
	{"ztide", "ZTide", "/api/ztide", []Method{
		{"emitEvent(body)", "POST /events"},
		{"me()", "GET /me"},
		{"loginStreak()", "POST /me/login-streak"},
		{"leaderboard(limit?)", "GET /leaderboard"},
		{"rank(userId)", "GET /rank/{userId}"},
		health, stats,
	}},
	{"qchaingov", "QChainGov", "/api/qchaingov", []Method{
		{"createProposal(body)", "POST /proposals"},
		{"listProposals(query?)", "GET /proposals"},
		{"getProposal(id)", "GET /proposals/{id}"},
		{"openProposal(id, body?)", "POST /proposals/{id}/open"},
		{"vote(proposalId, body)", "POST /proposals/{id}/votes"},
		{"listVotes(proposalId, query?)", "GET /proposals/{id}/votes"},
		{"closeProposal(id)", "POST /proposals/{id}/close"},
		health, stats,
	}},
	{"qgood", "QGood", "/api/qgood", []Method{
		{"createCampaign(body)", "POST /campaigns"},
		{"listCampaigns(query?)", "GET /campaigns"},
		{"getCampaign(id)", "GET /campaigns/{id}"},
		{"approveCampaign(id, body?)", "POST /campaigns/{id}/approve"},
		{"donate(campaignId, body)", "POST /campaigns/{id}/donations"},
		{"createMatchingPool(body)", "POST /matching-pools"},
		{"listMatchingPools(query?)", "GET /matching-pools"},
		{"pauseMatchingPool(id)", "POST /matching-pools/{id}/pause"},
		{"resumeMatchingPool(id)", "POST /matching-pools/{id}/resume"},
		health, stats,
	}},
}
