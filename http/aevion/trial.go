package aevion

import (
	"slices"

	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/service/chainlog"
)

const (
	payer = "PAYER"
	payee = "PAYEE"
	admin = "ADMIN" // of every module
)

// Trial is the critical path of each module. With accounts of the operator's it moves the
// smallest amount there is, and back.
var Trial = api.Trial{
	Surface: "aevion",
	Register: api.Step{
		Say: "register", Method: "POST", Path: "/api/auth/register",
		Body: `{"email":"$EMAIL","password":"$PASSWORD"}`, Member: "token",
	},
	Login: api.Step{
		Say: "sign in", Method: "POST", Path: "/api/auth/login", Body: `{"email":"$EMAIL","password":"$PASSWORD"}`, Member: "token",
	},
	Close:  api.Step{Say: "close the account", Method: "DELETE", Path: "/api/auth/account", Body: `{"password":"$PASSWORD"}`},
	Logout: api.Step{Say: "sign out", Method: "POST", Path: "/api/auth/logout"},
	Staff:  []string{admin},
	Walks:  []api.Walk{authWalk, moneyWalk, chainWalk, scoreWalk, maskWalk, voteWalk, giftWalk},
}

// newWalletOf opens and fills a wallet for a person who was registered for the trial.
func newWalletOf(who, wallet string) []api.Check {
	return []api.Check{
		{Fresh: true, Step: api.Step{Say: "open a wallet", Method: "POST", Path: "/api/qpaynet/wallets", As: who,
			Body: `{"currency":"KZT"}`, Keep: wallet, Member: "id"}},
		{Fresh: true, Step: api.Step{Say: "deposit", Method: "POST", Path: "/api/qpaynet/deposit", As: who,
			Body: `{"walletId":"$` + wallet + `","amountKzt":100000}`, Keep: wallet + "_FILLED", Member: "transactionId"}},
	}
}

// walletOf finds the wallet of a person who pays or is paid. Who was registered for the
// trial opens one and fills it.
func walletOf(who, wallet string) []api.Check {
	find := api.Step{Say: "find the wallet", Method: "GET", Path: "/api/qpaynet/wallets?currency=KZT&status=active&limit=1", As: who,
		Keep: wallet, Member: "wallets.0.id"}
	return append(newWalletOf(who, wallet), api.Check{Step: find})
}

var wallets = slices.Concat(walletOf(payer, "WALLET"), walletOf(payee, "TILL"))

var authWalk = api.Walk{Module: "auth", Health: "/api/auth/health", Locked: "/api/auth/me", Checks: []api.Check{
	{Step: api.Step{Say: "read the profile", Method: "GET", Path: "/api/auth/me", As: payer, Keep: "SELF", Member: "user.id"}},
	{Want: "sub=$SELF", Step: api.Step{Say: "check that the session is valid", Method: "GET", Path: "/api/auth/whoami-strict", As: payer}},
}}

const payment = `{"fromWalletId":"$WALLET","toWalletId":"$TILL","amountKzt":1,"memo":"smoke test"}`

var moneyWalk = api.Walk{Module: "qpaynet", Health: "/api/qpaynet/health", Locked: "/api/qpaynet/wallets", Checks: slices.Concat(wallets, []api.Check{
	{Step: api.Step{Say: "transfer", Method: "POST", Path: "/api/qpaynet/transfer", As: payer, Key: "smoke-$RUN",
		Body: payment, Keep: "TRANSFER", Member: "transactionId"}},
	{Want: "transactionId=$TRANSFER", Step: api.Step{Say: "repeat the request with the same idempotency key", Method: "POST",
		Path: "/api/qpaynet/transfer", As: payer, Key: "smoke-$RUN", Body: payment}},
	{Step: api.Step{Say: "send the money back", Method: "POST", Path: "/api/qpaynet/transfer", As: payee,
		Body: `{"fromWalletId":"$TILL","toWalletId":"$WALLET","amountKzt":1,"memo":"smoke test"}`}},
	{Want: "walletId=$WALLET", Step: api.Step{Say: "find the transfer in the history", Method: "GET", Path: "/api/qpaynet/transactions/$TRANSFER", As: payer,
		Keep: "ENTRY", Member: "ledgerEntryId"}},
	{Want: "integrity=ok", Step: api.Step{Say: "find the transfer in the hash chain", Method: "GET", Path: "/api/veilnetx-ledger/entries/$ENTRY", As: payer}},
}, requestChecks, payoutChecks, webhookChecks, []api.Check{reconcileCheck}), Credential: []string{"WEBHOOK_URL"}, CredentialIsOptional: true}

var chainWalk = api.Walk{Module: "veilnetx-ledger", Health: "/api/veilnetx-ledger/health", Checks: []api.Check{
	{Optional: true, Excuses: []string{chainlog.ErrUnpublished.Code}, Step: api.Step{Say: "read the head of the hash chain", Method: "GET",
		Path: "/api/veilnetx-ledger/chain/head", Keep: "HEIGHT", Member: "height"}},
	{Optional: true, Needs: "HEIGHT", Want: "valid=true", Step: api.Step{Say: "verify the chain", Method: "GET", Path: "/api/veilnetx-ledger/chain/verify"}},
	{Optional: true, InPlaceOf: "HEIGHT", Want: "valid=true", Step: api.Step{Say: "verify the chain", Method: "GET", Path: "/api/veilnetx-ledger/chain/verify", As: payer}},
	{Fresh: true, Declined: "only staff can append entries", Step: api.Step{Say: "append an entry", Method: "POST", Path: "/api/veilnetx-ledger/entries", As: payer,
		Body: `{"module":"external","kind":"transfer","fromIdentifier":"smoke","amountCents":1}`, Keep: "NOTE", Member: "id"}},
	{Fresh: true, Want: "integrity=ok", Step: api.Step{Say: "read it", Method: "GET", Path: "/api/veilnetx-ledger/entries/$NOTE", As: payer}},
}}

var scoreWalk = api.Walk{Module: "ztide", Health: "/api/ztide/health", Locked: "/api/ztide/me", Checks: []api.Check{
	{Unless: wire.ErrPrivate.Code, Step: api.Step{Say: "read the leaderboard", Method: "GET", Path: "/api/ztide/leaderboard?limit=1"}},
	{Step: api.Step{Say: "read your own score", Method: "GET", Path: "/api/ztide/me", As: payer, Keep: "USER", Member: "userId"}},
	{Want: "userId=$USER", Unless: wire.ErrPrivate.Code, Step: api.Step{Say: "read your public score", Method: "GET", Path: "/api/ztide/rank/$USER"}},
	serviceKeyCheck,
}, Credential: []string{"SERVICE_KEY"}, CredentialIsOptional: true}

var maskWalk = api.Walk{Module: "qmaskcard", Health: "/api/qmaskcard/health", Locked: "/api/qmaskcard/masks", Checks: append(slices.Clip(wallets), []api.Check{
	{Step: api.Step{Say: "issue a mask for an hour", Method: "POST", Path: "/api/qmaskcard/masks", As: payer,
		Body: `{"label":"smoke test","kind":"recurring","currency":"KZT","spendLimitCents":100,"ttlHours":1,"walletId":"$WALLET"}`,
		Keep: "MASK", Member: "id"}},
	{Step: api.Step{Say: "find the mask's number", Method: "GET", Path: "/api/qmaskcard/masks?limit=1", As: payer, Keep: "MASK_PAN", Member: "masks.0.virtualPan"}},
	{Want: "status=authorized", Step: api.Step{Say: "charge it", Method: "POST", Path: "/api/qmaskcard/charges", As: payee,
		Body: `{"virtualPan":"$MASK_PAN","amountCents":1,"currency":"KZT","merchantName":"smoke test"}`, Keep: "CHARGE", Member: "id"}},
	{Want: "ok=true", Step: api.Step{Say: "refund the charge", Method: "POST", Path: "/api/qmaskcard/charges/$CHARGE/refund", As: payee}},
	{Want: "ok=true", Step: api.Step{Say: "revoke the mask", Method: "POST", Path: "/api/qmaskcard/masks/$MASK/revoke", As: payer}},
}...)}

// The administrator votes: whoever was registered a moment ago has not proved an address.
var voteWalk = api.Walk{Module: "qchaingov", Health: "/api/qchaingov/health", Checks: []api.Check{
	{Step: api.Step{Say: "list proposals", Method: "GET", Path: "/api/qchaingov/proposals?limit=1", Keep: "PROPOSALS", Member: "proposals"}},
	{Fresh: true, Step: api.Step{Say: "read the profile", Method: "GET", Path: "/api/auth/me", As: admin}},
	{Fresh: true, Step: api.Step{Say: "propose", Method: "POST", Path: "/api/qchaingov/proposals", As: payer,
		Body: `{"title":"Smoke test","summary":"Whether votes are counted","body":"This proposal tries the vote and decides nothing."}`,
		Keep: "PROPOSAL", Member: "id"}},
	{Fresh: true, Want: "ok=true", Step: api.Step{Say: "open the vote", Method: "POST", Path: "/api/qchaingov/proposals/$PROPOSAL/open", As: admin}},
	{Fresh: true, Want: "tallyNow.yes=1", Step: api.Step{Say: "vote", Method: "POST", Path: "/api/qchaingov/proposals/$PROPOSAL/votes", As: admin,
		Body: `{"choice":"yes"}`}},
	{Fresh: true, Want: "totalVotes=1", Step: api.Step{Say: "close it", Method: "POST", Path: "/api/qchaingov/proposals/$PROPOSAL/close", As: admin}},
}}

var giftWalk = api.Walk{Module: "qgood", Health: "/api/qgood/health", Checks: slices.Concat([]api.Check{
	{Step: api.Step{Say: "list campaigns", Method: "GET", Path: "/api/qgood/campaigns?limit=1", Keep: "CAMPAIGNS", Member: "campaigns"}},
	{Fresh: true, Step: api.Step{Say: "read the profile", Method: "GET", Path: "/api/auth/me", As: admin}},
	{Fresh: true, Step: api.Step{Say: "start a campaign", Method: "POST", Path: "/api/qgood/campaigns", As: payee,
		Body: `{"title":"Smoke test","description":"This campaign tries donations and ends at once.","targetKzt":100000}`,
		Keep: "CAMPAIGN", Member: "id"}},
	{Fresh: true, Want: "ok=true", Step: api.Step{Say: "approve it", Method: "POST", Path: "/api/qgood/campaigns/$CAMPAIGN/approve", As: admin}},
}, newWalletOf(payer, "WALLET"), []api.Check{
	{Fresh: true, Step: api.Step{Say: "donate", Method: "POST", Path: "/api/qgood/campaigns/$CAMPAIGN/donations", As: payer,
		Body: `{"walletId":"$WALLET","amountKzt":100}`, Keep: "DONATION", Member: "donationId"}},
	{Fresh: true, Want: "campaignId=$CAMPAIGN", Step: api.Step{Say: "read the receipt", Method: "GET", Path: "/api/qgood/donations/$DONATION/receipt", As: payer}},
}, donationRefundChecks, []api.Check{
	{Fresh: true, Want: "ok=true", Step: api.Step{Say: "close the campaign", Method: "POST", Path: "/api/qgood/campaigns/$CAMPAIGN/close", As: payee}},
})}
