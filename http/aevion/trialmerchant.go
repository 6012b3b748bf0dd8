package aevion

import "coffer/http/api"

// The steps of this file are optional, so a smoke test that lacks their credentials still passes.

// requestChecks ask for a payment by a link. Only the test's own users also pay one.
var requestChecks = []api.Check{
	{Optional: true, Step: api.Step{Say: "create a payment request", Method: "POST", Path: "/api/qpaynet/requests", As: payee,
		Body: paymentRequest, Keep: "REQUEST", Member: "id"}},
	{Optional: true, Needs: "REQUEST", Cleans: true, Want: "ok=true", Step: api.Step{Say: "cancel the payment request", Method: "DELETE",
		Path: "/api/qpaynet/requests/$REQUEST", As: payee}},
	{Optional: true, Fresh: true, Step: api.Step{Say: "create a payment request that will be paid", Method: "POST", Path: "/api/qpaynet/requests", As: payee,
		Body: paymentRequest, Keep: "LINK", Member: "token"}},
	{Optional: true, Needs: "LINK", Step: api.Step{Say: "pay the payment request", Method: "POST", Path: "/api/qpaynet/requests/$LINK/pay", As: payer,
		Body: `{"fromWalletId":"$WALLET"}`, Keep: "LINK_PAID", Member: "transactionId"}},
	{Optional: true, Needs: "LINK_PAID", Want: "status=paid", Step: api.Step{Say: "see that the payment request is paid", Method: "GET",
		Path: "/api/qpaynet/requests/$LINK"}},
}

const (
	paymentRequest = `{"toWalletId":"$TILL","amountKzt":1,"memo":"smoke test"}`
	payout         = `{"walletId":"$WALLET","amountKzt":100,"method":"kaspi","destination":"+70000000000","payeeName":"Smoke Test"}`
)

// payoutChecks request a payout only if an administrator can reject it, so that none stays in the queue of the staff.
var payoutChecks = []api.Check{
	{Optional: true, Step: api.Step{Say: "list payouts", Method: "GET", Path: "/api/qpaynet/payouts?limit=1", As: payer, Keep: "PAYOUTS", Member: "payouts"}},
	{Optional: true, Fresh: true, Excuses: []string{"rail_unavailable", "payout_exceeds_max", "kyc_required"}, Want: "status=requested", Step: api.Step{
		Say: "try a payout as a dry run", Method: "POST", Path: "/api/qpaynet/payouts?dryRun=true", As: payer, Body: payout, Keep: "PAYOUT_TRIED", Member: "status"}},
	{Optional: true, Needs: "PAYOUT_TRIED", Step: api.Step{Say: "review payouts", Method: "GET", Path: "/api/qpaynet/admin/payouts?limit=1", As: admin,
		Keep: "PAYOUT_QUEUE", Member: "payouts"}},
	{Optional: true, Needs: "PAYOUT_QUEUE", Want: "status=requested", Step: api.Step{Say: "request a payout", Method: "POST", Path: "/api/qpaynet/payouts", As: payer,
		Body: payout, Keep: "PAYOUT", Member: "id"}},
	{Optional: true, Needs: "PAYOUT", Cleans: true, Want: "status=rejected", Step: api.Step{Say: "reject the payout", Method: "POST",
		Path: "/api/qpaynet/admin/payouts/$PAYOUT/reject", As: admin, Body: `{"reason":"smoke test"}`}},
}

// webhookChecks subscribe to an event that the test does not cause. So the server calls only a URL that the operator has
// named, and only with the test event.
var webhookChecks = []api.Check{
	{Optional: true, Fresh: true, Step: api.Step{Say: "subscribe to webhooks", Method: "POST", Path: "/api/qpaynet/webhook-subs", As: payee,
		Body: `{"url":"https://smoke.invalid/","events":["kyc.rejected"]}`, Keep: "IDLE_HOOK", Member: "id"}},
	{Optional: true, Needs: "IDLE_HOOK", Cleans: true, Want: "ok=true", Step: api.Step{Say: "end the subscription", Method: "DELETE",
		Path: "/api/qpaynet/webhook-subs/$IDLE_HOOK", As: payee}},
	{Optional: true, Needs: "WEBHOOK_URL", Excuses: []string{"too_many_subscriptions"}, Step: api.Step{Say: "subscribe your receiver to webhooks", Method: "POST",
		Path: "/api/qpaynet/webhook-subs", As: payee, Body: `{"url":"$WEBHOOK_URL","events":["kyc.rejected"]}`, Keep: "HOOK", Member: "id"}},
	{Optional: true, Needs: "HOOK", Step: api.Step{Say: "send a test event", Method: "POST", Path: "/api/qpaynet/webhook-subs/$HOOK/test", As: payee,
		Keep: "DELIVERY", Member: "deliveryId"}},
	{Optional: true, Needs: "DELIVERY", Awaited: true, Want: "items.0.status=delivered", Step: api.Step{Say: "see that the test event is delivered", Method: "GET",
		Path: "/api/qpaynet/webhook-subs/$HOOK/deliveries", As: payee}},
	{Optional: true, Needs: "HOOK", Cleans: true, Want: "ok=true", Step: api.Step{Say: "end your receiver's subscription", Method: "DELETE",
		Path: "/api/qpaynet/webhook-subs/$HOOK", As: payee}},
}

// reconcileCheck looks at the drift and not at ok, which is also false while a dispute leaves a wallet negative.
var reconcileCheck = api.Check{Optional: true, Want: "drift_tiin=0", Step: api.Step{
	Say: "reconcile the books", Method: "GET", Path: "/api/qpaynet/admin/reconcile", As: admin}}

// serviceKeyCheck is a dry run, so it changes no score.
var serviceKeyCheck = api.Check{
	Optional: true, Needs: "SERVICE_KEY", Headers: []api.CheckHeader{{Name: "X-Ztide-Service-Key", Value: "$SERVICE_KEY"}}, Want: "userId=smoke-$RUN",
	Step: api.Step{Say: "try an event with the service key as a dry run", Method: "POST", Path: "/api/ztide/events?dryRun=true",
		Body: `{"userId":"smoke-$RUN","kind":"smoke-test","sourceModule":"qpaynet","weight":1}`},
}

// donationRefundChecks begin with a dry run, so that no request is left waiting for a second administrator.
var donationRefundChecks = []api.Check{
	{Optional: true, Fresh: true, Step: api.Step{Say: "try the donation's refund as a dry run", Method: "POST",
		Path: "/api/qgood/donations/$DONATION/refund?dryRun=true", As: admin, Body: `{"reason":"smoke test"}`, Keep: "REFUND_TRIED", Member: "donationId"}},
	{Optional: true, Needs: "REFUND_TRIED", Want: "donationId=$DONATION", Step: api.Step{Say: "refund the donation", Method: "POST",
		Path: "/api/qgood/donations/$DONATION/refund", As: admin, Body: `{"reason":"smoke test"}`}},
}
