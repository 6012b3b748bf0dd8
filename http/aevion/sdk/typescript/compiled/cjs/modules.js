"use strict";
Object.defineProperty(exports, "__esModule", { value: true });
exports.keyedRoutes = exports.QGood = exports.QChainGov = exports.ZTide = exports.VeilNetXLedger = exports.QMaskCard = exports.QPayNet = exports.Auth = void 0;
class Auth {
    #send;
    constructor(send) {
        this.#send = send;
    }
    register(body, options) {
        return this.#send({ method: "POST", path: "/api/auth/register", body }, options);
    }
    login(body, options) {
        return this.#send({ method: "POST", path: "/api/auth/login", body }, options);
    }
    me(options) {
        return this.#send({ method: "GET", path: "/api/auth/me" }, options);
    }
    listSessions(query, options) {
        return this.#send({ method: "GET", path: "/api/auth/sessions", query }, options);
    }
    revokeSession(id, options) {
        return this.#send({ method: "DELETE", path: "/api/auth/sessions/{id}", id: id }, options);
    }
    logout(options) {
        return this.#send({ method: "POST", path: "/api/auth/logout" }, options);
    }
    logoutAll(options) {
        return this.#send({ method: "POST", path: "/api/auth/logout-all" }, options);
    }
}
exports.Auth = Auth;
class QPayNet {
    #send;
    constructor(send) {
        this.#send = send;
    }
    openWallet(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/wallets", body }, options);
    }
    listWallets(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/wallets", query }, options);
    }
    getWallet(id, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/wallets/{id}", id: id }, options);
    }
    updateWallet(id, body, options) {
        return this.#send({ method: "PATCH", path: "/api/qpaynet/wallets/{id}", id: id, body }, options);
    }
    getPublicWallet(id, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/wallets/{id}/public", id: id }, options);
    }
    deposit(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/deposit", body }, options);
    }
    createCheckout(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/deposit/checkout", body }, options);
    }
    getCheckout(id, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/deposit/checkout/{id}", id: id }, options);
    }
    listCheckouts(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/me/deposits", query }, options);
    }
    confirmStubCheckout(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/deposit/confirm-stub", body }, options);
    }
    transfer(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/transfer", body }, options);
    }
    listTransactions(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/transactions", query }, options);
    }
    getTransaction(id, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/transactions/{id}", id: id }, options);
    }
    createPaymentRequest(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/requests", body }, options);
    }
    getPaymentRequest(token, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/requests/{id}", id: token }, options);
    }
    payPaymentRequest(token, body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/requests/{id}/pay", id: token, body }, options);
    }
    listPaymentRequests(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/requests", query }, options);
    }
    cancelPaymentRequest(id, options) {
        return this.#send({ method: "DELETE", path: "/api/qpaynet/requests/{id}", id: id }, options);
    }
    mintMerchantKey(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/merchant/keys", body }, options);
    }
    listMerchantKeys(options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/merchant/keys" }, options);
    }
    revokeMerchantKey(id, options) {
        return this.#send({ method: "DELETE", path: "/api/qpaynet/merchant/keys/{id}", id: id }, options);
    }
    merchantCharge(secret, body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/merchant/charge", merchantKey: secret, body }, options);
    }
    listMerchantCharges(secret, query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/merchant/charges", merchantKey: secret, query }, options);
    }
    merchantRefund(secret, body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/merchant/refund", merchantKey: secret, body }, options);
    }
    requestPayout(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/payouts", body }, options);
    }
    listPayouts(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/payouts", query }, options);
    }
    submitKyc(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/kyc/submit", body }, options);
    }
    getKycStatus(options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/kyc/status" }, options);
    }
    subscribeWebhook(body, options) {
        return this.#send({ method: "POST", path: "/api/qpaynet/webhook-subs", body }, options);
    }
    listWebhooks(query, options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/webhook-subs", query }, options);
    }
    revokeWebhook(id, options) {
        return this.#send({ method: "DELETE", path: "/api/qpaynet/webhook-subs/{id}", id: id }, options);
    }
    health(options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/health" }, options);
    }
    stats(options) {
        return this.#send({ method: "GET", path: "/api/qpaynet/stats" }, options);
    }
}
exports.QPayNet = QPayNet;
class QMaskCard {
    #send;
    constructor(send) {
        this.#send = send;
    }
    issueMask(body, options) {
        return this.#send({ method: "POST", path: "/api/qmaskcard/masks", body }, options);
    }
    listMasks(query, options) {
        return this.#send({ method: "GET", path: "/api/qmaskcard/masks", query }, options);
    }
    revokeMask(id, options) {
        return this.#send({ method: "POST", path: "/api/qmaskcard/masks/{id}/revoke", id: id }, options);
    }
    authorize(body, options) {
        return this.#send({ method: "POST", path: "/api/qmaskcard/charges", body }, options);
    }
    listCharges(query, options) {
        return this.#send({ method: "GET", path: "/api/qmaskcard/charges", query }, options);
    }
    refundCharge(id, body, options) {
        return this.#send({ method: "POST", path: "/api/qmaskcard/charges/{id}/refund", id: id, body: arguments.length > 1 ? (body ?? null) : undefined }, options);
    }
    health(options) {
        return this.#send({ method: "GET", path: "/api/qmaskcard/health" }, options);
    }
    stats(options) {
        return this.#send({ method: "GET", path: "/api/qmaskcard/stats" }, options);
    }
}
exports.QMaskCard = QMaskCard;
class VeilNetXLedger {
    #send;
    constructor(send) {
        this.#send = send;
    }
    appendEntry(body, options) {
        return this.#send({ method: "POST", path: "/api/veilnetx-ledger/entries", body, takesServiceKey: true }, options);
    }
    listEntries(query, options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/entries", query }, options);
    }
    getEntry(id, options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/entries/{id}", id: id }, options);
    }
    search(hash, limit, options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/search", query: { hash, limit } }, options);
    }
    chainHead(options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/chain/head" }, options);
    }
    verifyChain(query, options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/chain/verify", query }, options);
    }
    health(options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/health" }, options);
    }
    stats(options) {
        return this.#send({ method: "GET", path: "/api/veilnetx-ledger/stats" }, options);
    }
}
exports.VeilNetXLedger = VeilNetXLedger;
class ZTide {
    #send;
    constructor(send) {
        this.#send = send;
    }
    emitEvent(body, options) {
        return this.#send({ method: "POST", path: "/api/ztide/events", body, takesServiceKey: true }, options);
    }
    me(options) {
        return this.#send({ method: "GET", path: "/api/ztide/me" }, options);
    }
    loginStreak(options) {
        return this.#send({ method: "POST", path: "/api/ztide/me/login-streak" }, options);
    }
    leaderboard(limit, options) {
        return this.#send({ method: "GET", path: "/api/ztide/leaderboard", query: { limit } }, options);
    }
    rank(userId, options) {
        return this.#send({ method: "GET", path: "/api/ztide/rank/{userId}", id: userId }, options);
    }
    health(options) {
        return this.#send({ method: "GET", path: "/api/ztide/health" }, options);
    }
    stats(options) {
        return this.#send({ method: "GET", path: "/api/ztide/stats" }, options);
    }
}
exports.ZTide = ZTide;
class QChainGov {
    #send;
    constructor(send) {
        this.#send = send;
    }
    createProposal(body, options) {
        return this.#send({ method: "POST", path: "/api/qchaingov/proposals", body }, options);
    }
    listProposals(query, options) {
        return this.#send({ method: "GET", path: "/api/qchaingov/proposals", query }, options);
    }
    getProposal(id, options) {
        return this.#send({ method: "GET", path: "/api/qchaingov/proposals/{id}", id: id }, options);
    }
    openProposal(id, body, options) {
        return this.#send({ method: "POST", path: "/api/qchaingov/proposals/{id}/open", id: id, body }, options);
    }
    vote(proposalId, body, options) {
        return this.#send({ method: "POST", path: "/api/qchaingov/proposals/{id}/votes", id: proposalId, body }, options);
    }
    listVotes(proposalId, query, options) {
        return this.#send({ method: "GET", path: "/api/qchaingov/proposals/{id}/votes", id: proposalId, query }, options);
    }
    closeProposal(id, options) {
        return this.#send({ method: "POST", path: "/api/qchaingov/proposals/{id}/close", id: id }, options);
    }
    health(options) {
        return this.#send({ method: "GET", path: "/api/qchaingov/health" }, options);
    }
    stats(options) {
        return this.#send({ method: "GET", path: "/api/qchaingov/stats" }, options);
    }
}
exports.QChainGov = QChainGov;
class QGood {
    #send;
    constructor(send) {
        this.#send = send;
    }
    createCampaign(body, options) {
        return this.#send({ method: "POST", path: "/api/qgood/campaigns", body }, options);
    }
    listCampaigns(query, options) {
        return this.#send({ method: "GET", path: "/api/qgood/campaigns", query }, options);
    }
    getCampaign(id, options) {
        return this.#send({ method: "GET", path: "/api/qgood/campaigns/{id}", id: id }, options);
    }
    approveCampaign(id, body, options) {
        return this.#send({ method: "POST", path: "/api/qgood/campaigns/{id}/approve", id: id, body }, options);
    }
    donate(campaignId, body, options) {
        return this.#send({ method: "POST", path: "/api/qgood/campaigns/{id}/donations", id: campaignId, body }, options);
    }
    createMatchingPool(body, options) {
        return this.#send({ method: "POST", path: "/api/qgood/matching-pools", body }, options);
    }
    listMatchingPools(query, options) {
        return this.#send({ method: "GET", path: "/api/qgood/matching-pools", query }, options);
    }
    pauseMatchingPool(id, options) {
        return this.#send({ method: "POST", path: "/api/qgood/matching-pools/{id}/pause", id: id }, options);
    }
    resumeMatchingPool(id, options) {
        return this.#send({ method: "POST", path: "/api/qgood/matching-pools/{id}/resume", id: id }, options);
    }
    health(options) {
        return this.#send({ method: "GET", path: "/api/qgood/health" }, options);
    }
    stats(options) {
        return this.#send({ method: "GET", path: "/api/qgood/stats" }, options);
    }
}
exports.QGood = QGood;
exports.keyedRoutes = [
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
