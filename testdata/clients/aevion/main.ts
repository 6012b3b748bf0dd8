// Calls every method of AEVION's SDK through a proxy that loses the first answer of each call.
import { FintechClient, SDKError } from "coffer-aevion";

declare const process: { env: Record<string, string> };

const config = { baseUrl: process.env.PROXY, timeoutMs: 120_000 };
const anybody = new FintechClient(config);
const service = new FintechClient({ ...config, serviceKey: process.env.ZTIDE_SERVICE_KEY });
const [ann, bob, ada] = ["ANN", "BOB", "ADA"].map((name) => anybody.withToken(process.env[name]));

function equal<Value>(got: Value, want: NoInfer<Value>): void {
  if (JSON.stringify(got) !== JSON.stringify(want)) {
    throw new Error(`got ${JSON.stringify(got)}, want ${JSON.stringify(want)}`);
  }
}

async function has(user: FintechClient, balance: number): Promise<void> {
  equal((await user.qpaynet.listWallets({ currency: "KZT" })).wallets.map((wallet) => wallet.balanceKzt), [balance]);
}

async function isRefused(call: Promise<unknown>, status: number, code: string): Promise<void> {
  const error = await call.catch((thrown) => thrown);
  equal(error instanceof SDKError ? [error.status, error.code, error.final] : error, [status, code, true]);
}

// QPayNet takes a fee of 0.1 %.
const walletId = (await ann.qpaynet.openWallet()).id;
const till = (await bob.qpaynet.openWallet({ currency: "KZT" })).id;
equal((await anybody.qpaynet.getPublicWallet(till)).active, true);
await ann.qpaynet.deposit({ walletId, amountKzt: 1_000_000 });
await has(ann, 1_000_000);
const transfer = { fromWalletId: walletId, toEmail: "bob@example.org", amountKzt: 50_000 };
equal((await ann.qpaynet.transfer(transfer, { dryRun: true })).feeKzt, 50);
await ann.qpaynet.transfer(transfer);
await has(ann, 949_950);
await isRefused(ann.qpaynet.transfer({ ...transfer, amountKzt: 2_000_000 }), 400, "insufficient_balance");
// @ts-expect-error A transfer needs its wallet.
await isRefused(ann.qpaynet.transfer({ toWalletId: till, amountKzt: 1 }), 400, "validation_failed");
equal((await ann.qpaynet.listTransactions({ walletId, kind: "transfer_out" })).transactions.length, 1);

const { token } = await bob.qpaynet.createPaymentRequest({ toWalletId: till, amountKzt: 5_000 });
await ann.qpaynet.payPaymentRequest(token, { fromWalletId: walletId });
await has(ann, 944_945);
equal((await anybody.qpaynet.getPaymentRequest(token)).status, "paid");

// Only the lost answer has the secret of a key. So the key that charges is made without the proxy.
equal((await bob.qpaynet.mintMerchantKey({ walletId: till })).key, undefined);
equal((await bob.qpaynet.listMerchantKeys()).keys.length, 1);
const direct = new FintechClient({ ...config, baseUrl: process.env.URL, token: process.env.BOB });
const { key = "" } = await direct.qpaynet.mintMerchantKey({ walletId: till, requireSignature: true });
const charge = { customerWalletId: walletId, amountKzt: 3_000, memo: "Гүлдер" };
// With a memo the route reads before the log, so only the replay of its refusal ends the doubt.
const { code, idempotencyKey } = await anybody.qpaynet.merchantCharge(key, charge).catch((error) => error);
equal(code, "outcome_unknown");
await isRefused(anybody.qpaynet.merchantCharge(key, charge, { idempotencyKey }), 403, "payer_not_authorized");
await ann.qpaynet.updateWallet(walletId, { merchantCharges: "allow" });
await anybody.qpaynet.merchantCharge(key, charge);
await has(ann, 941_942);

// QMaskCard
const mask = await ann.qmaskcard.issueMask({
  label: "Music", kind: "merchant-locked", lockedToMerchant: "music.example", currency: "KZT", spendLimitCents: 10_000, walletId,
});
const purchase = { virtualPan: mask.virtualPan, merchantName: "music.example", amountCents: 1_200 };
const authorized = await bob.qmaskcard.authorize(purchase);
await has(ann, 940_742);
await has(bob, 59_200);
await ann.qmaskcard.revokeMask(mask.id);
await isRefused(bob.qmaskcard.authorize(purchase), 402, "mask_revoked");
equal((await ann.qmaskcard.listCharges({ maskId: mask.id })).charges.map(({ status }) => status), ["declined", "declined", "authorized"]);
equal((await ann.qmaskcard.listMasks({ includeRevoked: false })).total, 0);
equal((await ann.qmaskcard.listMasks({ includeRevoked: true })).total, 1);

// QGood
const campaign = await bob.qgood.createCampaign({ title: "Books", description: "Books for the school of our village.", targetKzt: 50_000 });
await ada.qgood.approveCampaign(campaign.id);
const fund = (await ada.qpaynet.openWallet()).id;
await ada.qpaynet.deposit({ walletId: fund, amountKzt: 100_000 });
const pool = await ada.qgood.createMatchingPool({ label: "Half again", walletId: fund, totalCents: 20_000, matchRatio: 0.5 });
await has(ada, 80_000);
equal((await ada.qgood.pauseMatchingPool(pool.id)).status, "paused");
await ada.qgood.resumeMatchingPool(pool.id);
await ann.qgood.donate(campaign.id, { walletId, amountKzt: 10_000, anonymous: false });
await has(ann, 930_742);
equal((await bob.qgood.getCampaign(campaign.id)).campaign.raisedKzt, 15_000);
equal((await anybody.qgood.listMatchingPools()).pools.map(({ id }) => id), [pool.id]);
equal((await anybody.qgood.listCampaigns()).total, 1);

// QChainGov
const proposal = await bob.qchaingov.createProposal({ title: "A new branch", summary: "Whether to build one.", body: "It is built if most people want it." });
await ada.qchaingov.openProposal(proposal.id);
equal((await ann.qchaingov.vote(proposal.id, { choice: "yes" })).passing, true);
equal((await ada.qchaingov.closeProposal(proposal.id)).outcome, "passed");
equal((await anybody.qchaingov.getProposal(proposal.id)).proposal.status, "executed");
equal((await anybody.qchaingov.listVotes(proposal.id)).total, 1);
equal((await anybody.qchaingov.listProposals()).total, 1);

// Z-Tide
const { userId, score } = await ann.ztide.me();
await service.ztide.emitEvent({ userId, kind: "qpaynet-payout", sourceModule: "qpaynet", weight: 3 });
await ann.ztide.loginStreak();
await isRefused(ann.ztide.loginStreak(), 429, "streak_cooldown");
equal((await ann.ztide.me()).score, score + 4);
equal((await ada.ztide.rank(userId)).userId, userId);
equal((await ada.ztide.leaderboard(1)).leaderboard.length, 1);

// VeilNetX
const { height } = await anybody.veilnetxLedger.chainHead();
const appended = await service.veilnetxLedger.appendEntry({ module: "external", kind: "mint", toIdentifier: "vault", amountCents: 7 });
equal(appended.height, height + 1);
const [entry] = (await ann.veilnetxLedger.listEntries({ actorUserId: userId, limit: 1 })).entries;
equal((await ann.veilnetxLedger.getEntry(entry.id)).integrity, "ok");
// The next entry has the hash too, as its prevHash.
equal((await ada.veilnetxLedger.search(entry.entryHash.slice(0, 16), 5)).matches.map((match) => match.height), [entry.height + 1, entry.height]);
equal((await anybody.veilnetxLedger.verifyChain()).valid, true);

// A new merchant signs in.
const account = { email: "sam@example.org", password: "correct horse battery" };
const registered = await anybody.auth.register(account);
const signIn = async () => anybody.withToken((await anybody.auth.login(account)).token);
const sam = await signIn();
equal((await sam.auth.me()).user.id, registered.user.id);
const sessions = await sam.auth.listSessions({ limit: 1 });
equal((await sam.auth.listSessions({ cursor: sessions.nextCursor })).items.map(({ id }) => id), [registered.sessionId]);
equal((await sam.auth.revokeSession(registered.sessionId)).revoked, true);
equal((await (await signIn()).auth.logout()).ok, true);
await signIn();
equal((await sam.auth.logoutAll()).revokedCount, 1);

// KYC
equal((await sam.qpaynet.getKycStatus()).status, "none");
equal((await sam.qpaynet.submitKyc({ fullName: "Sam Seitov", iin: "900101300126" })).status, "pending");
await ada.request("POST", `/api/qpaynet/admin/kyc/${registered.user.id}/verify`);
equal((await sam.qpaynet.getKycStatus()).status, "verified");

// Checkouts
const shop = (await sam.qpaynet.openWallet()).id;
const checkout = await sam.qpaynet.createCheckout({ walletId: shop, amountKzt: 20_000, provider: "stub" });
const { transactionId } = await sam.qpaynet.confirmStubCheckout({ id: checkout.id });
equal((await sam.qpaynet.getCheckout(checkout.id)).status, "paid");
equal((await sam.qpaynet.listCheckouts()).deposits.map(({ id }) => id), [checkout.id]);
equal((await sam.qpaynet.getTransaction(transactionId)).amountKzt, 20_000);
equal((await sam.qpaynet.getWallet(shop)).balanceKzt, 20_000);

const unwanted = await sam.qpaynet.createPaymentRequest({ toWalletId: shop, amountKzt: 100 });
await sam.qpaynet.cancelPaymentRequest(unwanted.id);
equal((await sam.qpaynet.listPaymentRequests({ status: "cancelled" })).requests.map(({ id }) => id), [unwanted.id]);

// Refunds, with a key that requires signatures.
const minted = await direct.withToken((await anybody.auth.login(account)).token).qpaynet
  .mintMerchantKey({ walletId: shop, scopes: ["charge", "read", "refund"], requireSignature: true });
const merchantKey = minted.key ?? "";
const order = { paymentRef: "order-1" };
await anybody.qpaynet.merchantCharge(merchantKey, { customerWalletId: walletId, amountKzt: 3_000, ...order });
equal((await anybody.qpaynet.merchantRefund(merchantKey, { ...order, amountKzt: 1_000 })).remainingKzt, 2_000);
await has(sam, 22_000);
equal((await anybody.qpaynet.listMerchantCharges(merchantKey, order)).charges.map(({ refundedKzt }) => refundedKzt), [1_000]);
await ann.request("POST", "/api/qpaynet/merchant/refund", order, { merchantKey });
await has(sam, 20_000);
equal(await anybody.request("GET", "/api/qpaynet/merchant/charges", { paymentRef: "order-2" }, { merchantKey }), { charges: [] });
await sam.qpaynet.revokeMerchantKey(minted.id);
equal(await anybody.qpaynet.listMerchantCharges(merchantKey).catch((error) => error.code), "invalid_or_revoked_key");
equal((await bob.qmaskcard.refundCharge(authorized.id, { amountCents: 200 })).remainingCents, 1_000);

// Payouts
const payout = await sam.qpaynet.requestPayout({ walletId: shop, amountKzt: 10_000, method: "kaspi", destination: "+77011234567" });
await has(sam, 9_990);
equal((await sam.qpaynet.listPayouts({ status: "requested" })).payouts.map(({ id }) => id), [payout.id]);
equal(await sam.request("GET", "/api/qpaynet/payouts", { status: "paid" }), { payouts: [] });
equal(await sam.request("GET", "/api/qpaynet/payouts?limit=1", undefined, { query: { status: "paid" } }), { payouts: [] });
// @ts-expect-error A payout has no such status.
await isRefused(sam.qpaynet.listPayouts({ status: "sent" }), 400, "validation_failed");

// Webhooks, for an event that does not happen here.
const subscription = await sam.qpaynet.subscribeWebhook({ url: "https://shop.invalid/events", events: ["kyc.rejected"] });
await sam.qpaynet.revokeWebhook(subscription.id);
equal((await sam.qpaynet.listWebhooks({ limit: 5 })).subscriptions.map(({ active }) => active), [false]);

for (const module of [ada.qpaynet, ada.qmaskcard, ada.veilnetxLedger, ada.ztide, ada.qchaingov, ada.qgood]) {
  const health = await module.health();
  equal([health.status, health.service], ["ok", (await module.stats()).service]);
}
