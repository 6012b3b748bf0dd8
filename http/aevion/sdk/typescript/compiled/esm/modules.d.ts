import type { Options, Send } from "./call.js";
import type * as api from "./schemas.js";
export declare class Auth {
    #private;
    constructor(send: Send);
    /** Create an account */
    register(body: api.AuthRegisterRequest, options?: Options): Promise<api.AuthLoginResponse>;
    /** Exchange e-mail and password for a token */
    login(body: api.AuthLoginRequest, options?: Options): Promise<api.AuthLoginResponse>;
    /** Current profile */
    me(options?: Options): Promise<api.AuthMeResponse>;
    /** Own sessions, newest first */
    listSessions(query?: api.ListSessionsQuery, options?: Options): Promise<api.AuthSessionsResponse>;
    /** Revoke one own session */
    revokeSession(id: string, options?: Options): Promise<api.AuthRevokeResponse>;
    /** Revoke the current session */
    logout(options?: Options): Promise<api.AuthOkResponse>;
    /** Revoke all other sessions */
    logoutAll(options?: Options): Promise<api.AuthLogoutAllResponse>;
}
export declare class QPayNet {
    #private;
    constructor(send: Send);
    /** Create a wallet */
    openWallet(body?: api.QpaynetOpenRequest, options?: Options): Promise<api.QpaynetWalletView>;
    /** List own wallets with balances */
    listWallets(query?: api.ListWalletsQuery, options?: Options): Promise<api.QpaynetWalletsResponse>;
    /** One own wallet */
    getWallet(id: string, options?: Options): Promise<api.QpaynetOwnWalletView>;
    /** Rename, metadata, charge policy */
    updateWallet(id: string, body: api.QpaynetUpdateRequest, options?: Options): Promise<api.QpaynetUpdateResponse>;
    /** Public-safe wallet card for receive links */
    getPublicWallet(id: string, options?: Options): Promise<api.QpaynetPublicView>;
    /** Direct top-up (sandbox rail) */
    deposit(body: api.QpaynetPaymentRequest, options?: Options): Promise<api.QpaynetPaymentResponse>;
    /** Top up by card or bank transfer */
    createCheckout(body: api.QpaynetCheckoutRequest, options?: Options): Promise<api.QpaynetCheckoutResponse>;
    /** One own checkout */
    getCheckout(id: string, options?: Options): Promise<api.QpaynetDepositView>;
    /** Own checkouts, newest first */
    listCheckouts(query?: api.ListCheckoutsQuery, options?: Options): Promise<api.QpaynetDepositsResponse>;
    /** Pay a checkout of the sandbox */
    confirmStubCheckout(body: api.QpaynetConfirmStubRequest, options?: Options): Promise<api.QpaynetCreditedResponse>;
    /** Move money between two wallets, 0.1% fee */
    transfer(body: api.QpaynetTransferRequest, options?: Options): Promise<api.QpaynetTransferResponse>;
    /** Own transaction history, newest first */
    listTransactions(query?: api.ListTransactionsQuery, options?: Options): Promise<api.QpaynetHistoryResponse>;
    /** One own transaction */
    getTransaction(id: string, options?: Options): Promise<api.QpaynetTransactionView>;
    /** Ask for a payment by a link */
    createPaymentRequest(body: api.QpaynetAskRequest, options?: Options): Promise<api.QpaynetAskResponse>;
    /** What the link of a payment request shows */
    getPaymentRequest(token: string, options?: Options): Promise<api.QpaynetPublicRequestView>;
    /** Pay a payment request, 0.1% fee */
    payPaymentRequest(token: string, body: api.QpaynetPayRequest, options?: Options): Promise<api.QpaynetPayResponse>;
    /** Own payment requests, newest first */
    listPaymentRequests(query?: api.ListPaymentRequestsQuery, options?: Options): Promise<api.QpaynetRequestsResponse>;
    /** Cancel a pending payment request */
    cancelPaymentRequest(id: string, options?: Options): Promise<api.QpaynetOkResponse>;
    /** Create a merchant key */
    mintMerchantKey(body: api.QpaynetMerchantKeyRequest, options?: Options): Promise<api.QpaynetMerchantKeyResponse>;
    /** List own merchant keys */
    listMerchantKeys(options?: Options): Promise<api.QpaynetMerchantKeysResponse>;
    /** Revoke a merchant key */
    revokeMerchantKey(id: string, options?: Options): Promise<api.QpaynetOkResponse>;
    /** Charge a customer's wallet, 0.1% fee */
    merchantCharge(secret: string, body: api.QpaynetChargeRequest, options?: Options): Promise<api.QpaynetChargeResponse>;
    /** Charges of the key's wallet, newest first */
    listMerchantCharges(secret: string, query?: api.ListMerchantChargesQuery, options?: Options): Promise<api.QpaynetChargesResponse>;
    /** Give a customer money of a charge back */
    merchantRefund(secret: string, body: api.QpaynetChargeRefundRequest, options?: Options): Promise<api.QpaynetChargeRefundResponse>;
    /** Request a payout, 0.1% fee */
    requestPayout(body: api.QpaynetPayoutRequest, options?: Options): Promise<api.QpaynetRequestedView>;
    /** List own payouts */
    listPayouts(query?: api.ListPayoutsQuery, options?: Options): Promise<api.QpaynetPayoutsResponse>;
    /** Submit KYC data */
    submitKyc(body: api.QpaynetKycRequest, options?: Options): Promise<api.QpaynetKycResponse>;
    /** Own KYC state and limits */
    getKycStatus(options?: Options): Promise<api.QpaynetKycStatusResponse>;
    /** Subscribe a URL to events */
    subscribeWebhook(body: api.QpaynetSubscribeRequest, options?: Options): Promise<api.QpaynetSubscriptionView>;
    /** List own subscriptions */
    listWebhooks(query?: api.ListWebhooksQuery, options?: Options): Promise<api.QpaynetSubscriptionsResponse>;
    /** End a subscription */
    revokeWebhook(id: string, options?: Options): Promise<api.QpaynetDone>;
    /** Liveness, storage, wallet count */
    health(options?: Options): Promise<api.QpaynetHealthResponse>;
    /** Public aggregates */
    stats(options?: Options): Promise<api.QpaynetStatsResponse>;
}
export declare class QMaskCard {
    #private;
    constructor(send: Send);
    /** Issue a mask */
    issueMask(body: api.QmaskcardIssueRequest, options?: Options): Promise<api.QmaskcardMaskView>;
    /** List own masks, newest first */
    listMasks(query?: api.ListMasksQuery, options?: Options): Promise<api.QmaskcardMasksResponse>;
    /** End a mask for good */
    revokeMask(id: string, options?: Options): Promise<api.QmaskcardRevokeResponse>;
    /** Charge a mask */
    authorize(body: api.QmaskcardChargeRequest, options?: Options): Promise<api.QmaskcardChargeResponse>;
    /** Charges of own masks, or those that the caller has made, newest first */
    listCharges(query?: api.ListChargesQuery, options?: Options): Promise<api.QmaskcardChargesResponse>;
    /** Give money of a charge back */
    refundCharge(id: string, body?: api.QmaskcardRefundRequest, options?: Options): Promise<api.QmaskcardRefundResponse>;
    /** Liveness */
    health(options?: Options): Promise<api.ModuleHealth>;
    /** What the caller's masks were used for */
    stats(options?: Options): Promise<api.QmaskcardStatsResponse>;
}
export declare class VeilNetXLedger {
    #private;
    constructor(send: Send);
    /** Append an entry (module external only) */
    appendEntry(body: api.VeilnetxAppendRequest, options?: Options): Promise<api.VeilnetxEntryView>;
    /** List entries, newest first */
    listEntries(query?: api.ListEntriesQuery, options?: Options): Promise<api.VeilnetxEntriesResponse>;
    /** One entry with chain context */
    getEntry(id: string, options?: Options): Promise<api.VeilnetxEntryResponse>;
    /** Find entries by hash prefix */
    search(hash: string, limit?: number, options?: Options): Promise<api.VeilnetxSearchResponse>;
    /** Current head */
    chainHead(options?: Options): Promise<api.VeilnetxHeadResponse>;
    /** Verify the chain */
    verifyChain(query?: api.VerifyChainQuery, options?: Options): Promise<api.VeilnetxVerifyResponse>;
    /** Liveness and last entry time */
    health(options?: Options): Promise<api.VeilnetxHealthResponse>;
    /** Entry counts */
    stats(options?: Options): Promise<api.VeilnetxStatsResponse>;
}
export declare class ZTide {
    #private;
    constructor(send: Send);
    /** Ingest a reputation event */
    emitEvent(body: api.ZtideEventRequest, options?: Options): Promise<api.ZtideEventResponse>;
    /** Own score, rank and the last 50 events */
    me(options?: Options): Promise<api.ZtideMeResponse>;
    /** Claim the daily login point */
    loginStreak(options?: Options): Promise<api.ZtideClaimResponse>;
    /** Top scores */
    leaderboard(limit?: number, options?: Options): Promise<api.ZtideBoardResponse>;
    /** Public rank and score of a user */
    rank(userId: string, options?: Options): Promise<api.ZtideRankResponse>;
    /** Liveness and ranked-user count */
    health(options?: Options): Promise<api.ZtideHealthResponse>;
    /** Distribution */
    stats(options?: Options): Promise<api.ZtideStatsResponse>;
}
export declare class QChainGov {
    #private;
    constructor(send: Send);
    /** Suggest something to vote on */
    createProposal(body: api.QchaingovProposeRequest, options?: Options): Promise<api.QchaingovProposeResponse>;
    /** Proposals, newest first */
    listProposals(query?: api.ListProposalsQuery, options?: Options): Promise<api.QchaingovProposalsResponse>;
    /** A proposal with its current tally */
    getProposal(id: string, options?: Options): Promise<api.QchaingovProposalResponse>;
    /** Let everybody vote on a draft */
    openProposal(id: string, body?: api.QchaingovOpenRequest, options?: Options): Promise<api.QchaingovOpenResponse>;
    /** Vote, once */
    vote(proposalId: string, body: api.QchaingovVoteRequest, options?: Options): Promise<api.QchaingovVoteResponse>;
    /** Ballots, newest first */
    listVotes(proposalId: string, query?: api.ListVotesQuery, options?: Options): Promise<api.QchaingovVotesResponse>;
    /** End a vote and decide, or withdraw a draft */
    closeProposal(id: string, options?: Options): Promise<api.QchaingovDecisionView>;
    /** Liveness and open-proposal count */
    health(options?: Options): Promise<api.QchaingovHealthResponse>;
    /** Totals, turnout, categories */
    stats(options?: Options): Promise<api.QchaingovStatsResponse>;
}
export declare class QGood {
    #private;
    constructor(send: Send);
    /** Ask for a campaign */
    createCampaign(body: api.QgoodStartRequest, options?: Options): Promise<api.QgoodStartResponse>;
    /** Campaigns, pinned ones first, then the newest */
    listCampaigns(query?: api.ListCampaignsQuery, options?: Options): Promise<api.QgoodCampaignsResponse>;
    /** A campaign with its latest donations */
    getCampaign(id: string, options?: Options): Promise<api.QgoodCampaignResponse>;
    /** Show a campaign to everybody */
    approveCampaign(id: string, body?: api.QgoodApproveRequest, options?: Options): Promise<api.QgoodDecidedResponse>;
    /** Give to a campaign, without fee */
    donate(campaignId: string, body: api.QgoodDonateRequest, options?: Options): Promise<api.QgoodDonateResponse>;
    /** Pay into a pool that adds to donations */
    createMatchingPool(body: api.QgoodOpenPoolRequest, options?: Options): Promise<api.QgoodPoolView>;
    /** Matching pools, newest first */
    listMatchingPools(query?: api.ListMatchingPoolsQuery, options?: Options): Promise<api.QgoodPoolsResponse>;
    /** Stop a pool */
    pauseMatchingPool(id: string, options?: Options): Promise<api.QgoodPoolView>;
    /** Let a paused pool go on */
    resumeMatchingPool(id: string, options?: Options): Promise<api.QgoodPoolView>;
    /** Liveness, storage, active campaigns */
    health(options?: Options): Promise<api.QgoodHealthResponse>;
    /** What campaigns have raised */
    stats(options?: Options): Promise<api.QgoodStatsResponse>;
}
/** The routes that honour an idempotency key. No other write is safe to repeat. */
export declare const keyedRoutes: string[];
