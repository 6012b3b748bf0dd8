export class Auth {
    #send;
    constructor(send) {
        this.#send = send;
    }
    /** Create an account */
    register(body, options) {
        return this.#send({ method: "POST", path: "/api/auth/register", body }, options);
    }
    /** Exchange e-mail and password for a token */
    login(body, options) {
        return this.#send({ method: "POST", path: "/api/auth/login", body }, options);
    }
    /** Current profile */
    me(options) {
        return this.#send({ method: "GET", path: "/api/auth/me" }, options);
    }
    /** Own sessions, newest first */
    listSessions(query, options) {
        return this.#send({ method: "GET", path: "/api/auth/sessions", query }, options);
    }
    /** Revoke one own session */
    revokeSession(id, options) {
        return this.#send({ method: "DELETE", path: "/api/auth/sessions/{id}", id: id }, options);
    }
    /** Revoke the current session */
    logout(options) {
        return this.#send({ method: "POST", path: "/api/auth/logout" }, options);
    }
    /** Revoke all other sessions */
    logoutAll(options) {
        return this.#send({ method: "POST", path: "/api/auth/logout-all" }, options);
    }
}
export class QPayNet {
    #send;
    constructor(send) {
        this.#send = send;
    }
    /** Create a wallet */
    openWallet(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/wallets", body }, options);
    }
    /** List own wallets with balances */
    listWallets(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/wallets", query }, options);
    }
    /** One own wallet */
    getWallet(id, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/wallets/{id}", id: id }, options);
    }
    /** Rename, metadata, charge policy */
    updateWallet(id, body, options) {
        return this.#send({ method: "PATCH", path: "/api/qpaynet/wallets/{id}", id: id, body }, options);
    }
    /** Public-safe wallet card for receive links */
    getPublicWallet(id, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/wallets/{id}/public", id: id }, options);
    }
    /** Direct top-up (sandbox rail) */
    deposit(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/deposit", body }, options);
    }
    /** Top up by card or bank transfer */
    createCheckout(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/deposit/checkout", body }, options);
    }
    /** One own checkout */
    getCheckout(id, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/deposit/checkout/{id}", id: id }, options);
    }
    /** Own checkouts, newest first */
    listCheckouts(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/me/deposits", query }, options);
    }
    /** Pay a checkout of the sandbox */
    confirmStubCheckout(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/deposit/confirm-stub", body }, options);
    }
    /** Move money between two wallets, 0.1% fee */
    transfer(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/transfer", body }, options);
    }
    /** Own transaction history, newest first */
    listTransactions(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/transactions", query }, options);
    }
    /** One own transaction */
    getTransaction(id, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/transactions/{id}", id: id }, options);
    }
    /** Ask for a payment by a link */
    createPaymentRequest(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/requests", body }, options);
    }
    /** What the link of a payment request shows */
    getPaymentRequest(token, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/requests/{id}", id: token }, options);
    }
    /** Pay a payment request, 0.1% fee */
    payPaymentRequest(token, body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/requests/{id}/pay", id: token, body }, options);
    }
    /** Own payment requests, newest first */
    listPaymentRequests(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/requests", query }, options);
    }
    /** Cancel a pending payment request */
    cancelPaymentRequest(id, options) {
        return this.#send({ method: "DELETE", path: "/api/qpaynet/requests/{id}", id: id }, options);
    }
    /** Create a merchant key */
    mintMerchantKey(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/merchant/keys", body }, options);
    }
    /** List own merchant keys */
    listMerchantKeys(options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/merchant/keys" }, options);
    }
    /** Revoke a merchant key */
    revokeMerchantKey(id, options) {
        return this.#send({ method: "DELETE", path: "/api/qpaynet/merchant/keys/{id}", id: id }, options);
    }
    /** Charge a customer's wallet, 0.1% fee */
    merchantCharge(secret, body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/merchant/charge", merchantKey: secret, body }, options);
    }
    /** Charges of the key's wallet, newest first */
    listMerchantCharges(secret, query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/merchant/charges", merchantKey: secret, query }, options);
    }
    /** Give a customer money of a charge back */
    merchantRefund(secret, body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/merchant/refund", merchantKey: secret, body }, options);
    }
    /** Request a payout, 0.1% fee */
    requestPayout(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/payouts", body }, options);
    }
    /** List own payouts */
    listPayouts(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/payouts", query }, options);
    }
    /** Submit KYC data */
    submitKyc(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/kyc/submit", body }, options);
    }
    /** Own KYC state and limits */
    getKycStatus(options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/kyc/status" }, options);
    }
    /** Subscribe a URL to events */
    subscribeWebhook(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/webhook-subs", body }, options);
    }
    /** List own subscriptions */
    listWebhooks(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/webhook-subs", query }, options);
    }
    /** End a subscription */
    revokeWebhook(id, options) {
        return this.#send({ method: "DELETE", path: "/api/qpaynet/webhook-subs/{id}", id: id }, options);
    }
    /** Liveness, storage, wallet count */
    health(options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/health" }, options);
    }
    /** Public aggregates */
    stats(options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/stats" }, options);
    }
}
export class QMaskCard {
    #send;
    constructor(send) {
        this.#send = send;
    }
    /** Issue a mask */
    issueMask(body, options) {
        return this.#send({ method: "POST", path: "/api/qmaskcard/masks", body }, options);
    }
    /** List own masks, newest first */
    listMasks(query, options) {
        return this.#send({ method: "GET", path: "/api/qmaskcard/masks", query }, options);
    }
    /** End a mask for good */
    revokeMask(id, options) {
        return this.#send({ method: "POST", path: "/api/qmaskcard/masks/{id}/revoke", id: id }, options);
    }
    /** Charge a mask */
    authorize(body, options) {
        return this.#send({ method: "POST", path: "/api/qmaskcard/charges", body }, options);
    }
    /** Charges of own masks, or those that the caller has made, newest first */
    listCharges(query, options) {
        return this.#send({ method: "GET", path: "/api/qmaskcard/charges", query }, options);
    }
    /** Give money of a charge back */
    refundCharge(id, body, options) {
        return this.#send({ method: "POST", path: "/api/qmaskcard/charges/{id}/refund", id: id, body: arguments.length > 1 ? (body ?? null) : undefined }, options);
    }
    /** Liveness */
    health(options) {
        return this.#send({ method: "GET", path: "/api/qmaskcard/health" }, options);
    }
    /** What the caller's masks were used for */
    stats(options) {
        return this.#send({ method: "GET", path: "/api/qmaskcard/stats" }, options);
    }
}
export class VeilNetXLedger {
    #send;
    constructor(send) {
        this.#send = send;
    }
    /** Append an entry (module external only) */
    appendEntry(body, options) {
        return this.#send({ method: "POST", path: "/api/veilnetx-ledger/entries", body, takesServiceKey: true }, options);
    }
    /** List entries, newest first */
    listEntries(query, options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/entries", query }, options);
    }
    /** One entry with chain context */
    getEntry(id, options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/entries/{id}", id: id }, options);
    }
    /** Find entries by hash prefix */
    search(hash, limit, options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/search", query: { hash, limit } }, options);
    }
    /** Current head */
    chainHead(options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/chain/head" }, options);
    }
    /** Verify the chain */
    verifyChain(query, options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/chain/verify", query }, options);
    }
    /** Liveness and last entry time */
    health(options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/health" }, options);
    }
    /** Entry counts */
    stats(options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/stats" }, options);
    }
}
export class ZTide {
    #send;
    constructor(send) {
        this.#send = send;
    }
    /** Ingest a reputation event */
    emitEvent(body, options) {
        return this.#send({ method: "POST", path: "/api/ztide/events", body, takesServiceKey: true }, options);
    }
    /** Own score, rank and the last 50 events */
    me(options) {
        return this.#send({ method: "GET", path: "/api/ztide/me" }, options);
    }
    /** Claim the daily login point */
    loginStreak(options) {
        return this.#send({ method: "POST", path: "/api/ztide/me/login-streak" }, options);
    }
    /** Top scores */
    leaderboard(limit, options) {
        return this.#send({ method: "GET", path: "/api/ztide/leaderboard", query: { limit } }, options);
    }
    /** Public rank and score of a user */
    rank(userId, options) {
        return this.#send({ method: "GET", path: "/api/ztide/rank/{userId}", id: userId }, options);
    }
    /** Liveness and ranked-user count */
    health(options) {
        return this.#send({ method: "GET", path: "/api/ztide/health" }, options);
    }
    /** Distribution */
    stats(options) {
        return this.#send({ method: "GET", path: "/api/ztide/stats" }, options);
    }
}
export class QChainGov {
    #send;
    constructor(send) {
        this.#send = send;
    }
    /** Suggest something to vote on */
    createProposal(body, options) {
        return this.#send({ method: "POST", path: "/api/qchaingov/proposals", body }, options);
    }
    /** Proposals, newest first */
    listProposals(query, options) {
        return this.#send({ method: "GET", path: "/api/qchaingov/proposals", query }, options);
    }
    /** A proposal with its current tally */
    getProposal(id, options) {
        return this.#send({ method: "GET", path: "/api/qchaingov/proposals/{id}", id: id }, options);
    }
    /** Let everybody vote on a draft */
    openProposal(id, body, options) {
        return this.#send({ method: "POST", path: "/api/qchaingov/proposals/{id}/open", id: id, body }, options);
    }
    /** Vote, once */
    vote(proposalId, body, options) {
        return this.#send({ method: "POST", path: "/api/qchaingov/proposals/{id}/votes", id: proposalId, body }, options);
    }
    /** Ballots, newest first */
    listVotes(proposalId, query, options) {
        return this.#send({ method: "GET", path: "/api/qchaingov/proposals/{id}/votes", id: proposalId, query }, options);
    }
    /** End a vote and decide, or withdraw a draft */
    closeProposal(id, options) {
        return this.#send({ method: "POST", path: "/api/qchaingov/proposals/{id}/close", id: id }, options);
    }
    /** Liveness and open-proposal count */
    health(options) {
        return this.#send({ method: "GET", path: "/api/qchaingov/health" }, options);
    }
    /** Totals, turnout, categories */
    stats(options) {
        return this.#send({ method: "GET", path: "/api/qchaingov/stats" }, options);
    }
}
export class QGood {
    #send;
    constructor(send) {
        this.#send = send;
    }
    /** Ask for a campaign */
    createCampaign(body, options) {
        return this.#send({ method: "POST", path: "/api/qgood/campaigns", body }, options);
    }
    /** Campaigns, pinned ones first, then the newest */
    listCampaigns(query, options) {
        return this.#send({ method: "GET", path: "/api/qgood/campaigns", query }, options);
    }
    /** A campaign with its latest donations */
    getCampaign(id, options) {
        return this.#send({ method: "GET", path: "/api/qgood/campaigns/{id}", id: id }, options);
    }
    /** Show a campaign to everybody */
    approveCampaign(id, body, options) {
        return this.#send({ method: "POST", path: "/api/qgood/campaigns/{id}/approve", id: id, body }, options);
    }
    /** Give to a campaign, without fee */
    donate(campaignId, body, options) {
        return this.#send({ method: "POST", path: "/api/qgood/campaigns/{id}/donations", id: campaignId, body }, options);
    }
    /** Pay into a pool that adds to donations */
    createMatchingPool(body, options) {
        return this.#send({ method: "POST", path: "/api/qgood/matching-pools", body }, options);
    }
    /** Matching pools, newest first */
    listMatchingPools(query, options) {
        return this.#send({ method: "GET", path: "/api/qgood/matching-pools", query }, options);
    }
    /** Stop a pool */
    pauseMatchingPool(id, options) {
        return this.#send({ method: "POST", path: "/api/qgood/matching-pools/{id}/pause", id: id }, options);
    }
    /** Let a paused pool go on */
    resumeMatchingPool(id, options) {
        return this.#send({ method: "POST", path: "/api/qgood/matching-pools/{id}/resume", id: id }, options);
    }
    /** Liveness, storage, active campaigns */
    health(options) {
        return this.#send({ method: "GET", path: "/api/qgood/health" }, options);
    }
    /** What campaigns have raised */
    stats(options) {
        return this.#send({ method: "GET", path: "/api/qgood/stats" }, options);
    }
}
/** The routes that honour an idempotency key. No other write is safe to repeat. */
export const keyedRoutes = [
    "POST /api/qchaingov/proposals",
    "POST /api/qchaingov/proposals/{id}/close",
    "POST /api/qchaingov/proposals/{id}/open",
    "POST /api/qchaingov/proposals/{id}/votes",
    "POST /api/qgood/campaigns",
    "POST /api/qgood/campaigns/{id}/approve",
    "POST /api/qgood/campaigns/{id}/close",
    "POST /api/qgood/campaigns/{id}/disburse",
    "POST /api/qgood/campaigns/{id}/donations",
    "POST /api/qgood/campaigns/{id}/reject",
    "POST /api/qgood/donations/{id}/refund",
    "POST /api/qgood/matching-pools",
    "POST /api/qgood/matching-pools/{id}/pause",
    "POST /api/qgood/matching-pools/{id}/resume",
    "POST /api/qmaskcard/charges",
    "POST /api/qmaskcard/charges/{id}/refund",
    "POST /api/qmaskcard/charges/{id}/report",
    "POST /api/qmaskcard/charges/{id}/report/dismiss",
    "POST /api/qmaskcard/masks",
    "POST /api/qmaskcard/masks/{id}/revoke",
    "POST /api/qpaynet/admin/approvals/{id}/approve",
    "POST /api/qpaynet/admin/approvals/{id}/reject",
    "POST /api/qpaynet/admin/deposits/{id}/confirm",
    "POST /api/qpaynet/admin/kyc/{ownerId}/reject",
    "POST /api/qpaynet/admin/kyc/{ownerId}/verify",
    "POST /api/qpaynet/admin/payouts/{id}/approve",
    "POST /api/qpaynet/admin/payouts/{id}/mark-paid",
    "POST /api/qpaynet/admin/payouts/{id}/reject",
    "POST /api/qpaynet/admin/refund",
    "POST /api/qpaynet/admin/refund/bulk",
    "POST /api/qpaynet/admin/unclaimed/{walletId}/payout",
    "POST /api/qpaynet/admin/unmatched/{id}/end",
    "POST /api/qpaynet/admin/users/{id}/restore",
    "POST /api/qpaynet/admin/users/{id}/suspend",
    "POST /api/qpaynet/admin/wallets/{id}/freeze",
    "POST /api/qpaynet/admin/wallets/{id}/unfreeze",
    "POST /api/qpaynet/admin/webhook-deliveries/{id}/retry",
    "POST /api/qpaynet/deposit",
    "POST /api/qpaynet/deposit/checkout",
    "POST /api/qpaynet/deposit/confirm-stub",
    "POST /api/qpaynet/kyc/submit",
    "POST /api/qpaynet/merchant/charge",
    "POST /api/qpaynet/merchant/keys",
    "DELETE /api/qpaynet/merchant/keys/{id}",
    "POST /api/qpaynet/merchant/refund",
    "PATCH /api/qpaynet/notifications/preferences",
    "POST /api/qpaynet/notifications/read-all",
    "POST /api/qpaynet/notifications/{id}/read",
    "POST /api/qpaynet/payouts",
    "POST /api/qpaynet/requests",
    "DELETE /api/qpaynet/requests/{id}",
    "POST /api/qpaynet/requests/{id}/pay",
    "POST /api/qpaynet/transfer",
    "POST /api/qpaynet/transfers/batch",
    "POST /api/qpaynet/wallets",
    "PATCH /api/qpaynet/wallets/{id}",
    "POST /api/qpaynet/wallets/{id}/bank-reference",
    "POST /api/qpaynet/wallets/{id}/close",
    "POST /api/qpaynet/webhook-subs",
    "DELETE /api/qpaynet/webhook-subs/{id}",
    "PATCH /api/qpaynet/webhook-subs/{id}",
    "POST /api/qpaynet/webhook-subs/{id}/deliveries/{deliveryId}/retry",
    "POST /api/qpaynet/webhook-subs/{id}/test",
    "POST /api/qpaynet/withdraw",
    "POST /api/veilnetx-ledger/entries",
    "POST /api/ztide/events",
    "POST /api/ztide/me/login-streak",
];
