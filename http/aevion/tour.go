package aevion

import "coffer/http/api"

const transfer = `{"fromWalletId":"$WALLET","toEmail":"bob@example.org","amountKzt":250000,"memo":"first transfer"}`

// tour is the main job: two users, wallets, a deposit, a transfer with an
// idempotency key, its replay, the chain.
var tour = []api.Step{
	{Say: "Ann registers.", Method: "POST", Path: "/api/auth/register",
		Body: `{"email":"ann@example.org","password":"correct horse"}`, Keep: "ANN", Member: "token"},
	{Say: "Bob registers.", Method: "POST", Path: "/api/auth/register",
		Body: `{"email":"bob@example.org","password":"battery staple"}`, Keep: "BOB", Member: "token"},
	{Say: "Ann opens her primary wallet.", Method: "POST", Path: "/api/qpaynet/wallets", As: "ANN",
		Body: `{"currency":"KZT"}`, Keep: "WALLET", Member: "id"},
	{Say: "Bob opens his primary wallet.", Method: "POST", Path: "/api/qpaynet/wallets", As: "BOB", Body: `{"currency":"KZT"}`},
	{Say: "Ann deposits 10,000.00 KZT (amounts are minor units).", Method: "POST", Path: "/api/qpaynet/deposit", As: "ANN",
		Key: "tour-deposit-1", Body: `{"walletId":"$WALLET","amountKzt":1000000}`},
	{Say: "Ann sends Bob 2,500.00 KZT. The same atomic step raises both reputation scores and adds one entry to the hash chain.",
		Method: "POST", Path: "/api/qpaynet/transfer", As: "ANN", Key: "tour-transfer-1", Body: transfer},
	{Say: "Ann repeats the request with the same idempotency key. The response is the same, and no money moves twice.",
		Method: "POST", Path: "/api/qpaynet/transfer", As: "ANN", Key: "tour-transfer-1", Body: transfer},
	{Say: "Ann's history, newest first.", Method: "GET", Path: "/api/qpaynet/transactions", As: "ANN"},
	{Say: "Ann's reputation.", Method: "GET", Path: "/api/ztide/me", As: "ANN"},
	{Say: "Anybody can verify the ledger's hash chain.", Method: "GET", Path: "/api/veilnetx-ledger/chain/verify"},
}
