import { type Operation, type RequestOptions } from "./call.js";
import { Auth, QChainGov, QGood, QMaskCard, QPayNet, VeilNetXLedger, ZTide } from "./modules.js";
export type { Options, Query, RequestOptions } from "./call.js";
export { parseJSON } from "./json.js";
export type { Auth, QChainGov, QGood, QMaskCard, QPayNet, VeilNetXLedger, ZTide } from "./modules.js";
export { SDKError } from "./refusal.js";
export type * from "./schemas.js";
export * from "./webhook.js";
export interface Config {
    /** The address of a node or a load balancer, such as https://pay.example.org. */
    baseUrl: string;
    /** A user's token from auth.login. Public routes need none. */
    token?: string | undefined;
    /** ZTIDE_SERVICE_KEY, which emitEvent and appendEntry then send instead of the token. */
    serviceKey?: string | undefined;
    /** Replaces the fetch of the runtime. It must obey the signal, and must not retry by itself. */
    fetch?: ((url: string, init: RequestInit) => Promise<Response>) | undefined;
    /** How long a call may take with all its retries, in milliseconds. The default is 10,000. */
    timeoutMs?: number | undefined;
}
/**
 * FintechClient calls the AEVION API. Every write of a module other than auth gets an idempotency key, and is retried
 * with it until its outcome is known or its time is up. So it takes effect once. A generated key is lost if your own
 * program crashes, so also give payments a paymentRef.
 * A call that fails throws an SDKError, and one that cannot be sent a TypeError.
 */
export declare class FintechClient {
    #private;
    readonly auth: Auth;
    readonly qpaynet: QPayNet;
    readonly qmaskcard: QMaskCard;
    readonly veilnetxLedger: VeilNetXLedger;
    readonly ztide: ZTide;
    readonly qchaingov: QChainGov;
    readonly qgood: QGood;
    constructor(config: Config);
    /** Returns a client with another token. Both know the same unknown outcomes, so a call can be repeated after a new sign-in. */
    withToken(token: string): FintechClient;
    /**
     * Calls any route, by a path such as /api/qpaynet/me/dashboard. The input is the query of a GET, and the body of any
     * other request. If the route ignores idempotency keys, a write whose answer is lost is not retried, and throws
     * outcome_unknown without a key.
     */
    request<Answer>(method: Operation["method"], path: string, input?: object, options?: RequestOptions): Promise<Answer>;
}
