import { credential } from "./call.js";
import { LedgerError } from "./error.js";
import { Auth, QChainGov, QGood, QMaskCard, QPayNet, VeilNetXLedger, ZTide } from "./modules.js";
import { readRefusal, SDKError } from "./refusal.js";
import { callOf, operationOf } from "./request.js";
import { Nodes } from "./retry.js";
import { byFetch, through } from "./transport.js";
import { aevionWebhookHeaders } from "./webhook.js";
export { parseJSON } from "./json.js";
export { SDKError } from "./refusal.js";
export * from "./webhook.js";
/** A timer with a longer delay would fire at once. */
const maxTimeoutMs = 2 ** 31 - 1;
/**
 * FintechClient calls the AEVION API. Every write of a module other than auth gets an idempotency key, and is retried
 * with it until its outcome is known or its time is up. So it takes effect once. A generated key is lost if your own
 * program crashes, so also give payments a paymentRef.
 * A call that fails throws an SDKError, and one that cannot be sent a TypeError.
 */
export class FintechClient {
    #config;
    #nodes;
    #send = (operation, options) => this.#call(operation, options);
    auth = new Auth(this.#send);
    qpaynet = new QPayNet(this.#send);
    qmaskcard = new QMaskCard(this.#send);
    veilnetxLedger = new VeilNetXLedger(this.#send);
    ztide = new ZTide(this.#send);
    qchaingov = new QChainGov(this.#send);
    qgood = new QGood(this.#send);
    constructor(config) {
        if (!/^https?:\/\/[^\s/?#@][^\s?#@]*$/.test(config?.baseUrl)) {
            throw new TypeError("a client needs a baseUrl like https://HOST");
        }
        const timeoutMs = config.timeoutMs ?? 10_000;
        if (!Number.isFinite(timeoutMs) || timeoutMs < 1 || timeoutMs > maxTimeoutMs) {
            throw new TypeError(`timeoutMs must be a number from 1 to ${maxTimeoutMs}`);
        }
        const url = config.baseUrl.replace(/(?<!\/)(\/api)?\/*$/, "");
        this.#config = { ...config };
        this.#nodes = new Nodes([url], "", timeoutMs, config.fetch ? through(config.fetch) : byFetch, readRefusal);
    }
    /** Returns a client with another token. Both know the same unknown outcomes, so a call can be repeated after a new sign-in. */
    withToken(token) {
        const client = new FintechClient({ ...this.#config, token: credential("the token", token) });
        client.#nodes = this.#nodes;
        return client;
    }
    /**
     * Calls any route, by a path such as /api/qpaynet/me/dashboard. The input is the query of a GET, and the body of any
     * other request. If the route ignores idempotency keys, a write whose answer is lost is not retried, and throws
     * outcome_unknown without a key.
     */
    async request(method, path, input, options = {}) {
        return this.#call(...operationOf(method, path, input, options));
    }
    async #call(operation, options = {}) {
        const call = callOf(operation, options);
        call.credentials = await this.#credentials(operation, call.body ?? "");
        try {
            return (await this.#nodes.send(call)).value;
        }
        catch (error) {
            throw error instanceof LedgerError ? new SDKError(error) : error;
        }
    }
    async #credentials(operation, body) {
        const { token, serviceKey } = this.#config;
        if ("merchantKey" in operation) {
            // A key does not show whether it requires a signature, so every request has one.
            const secret = credential("the merchant's key", operation.merchantKey);
            return { ...(await aevionWebhookHeaders({ body, secret })), "X-API-Key": secret };
        }
        if (operation.takesServiceKey && serviceKey) {
            return { "X-Ztide-Service-Key": credential("the service key", serviceKey) };
        }
        return token ? { Authorization: `Bearer ${credential("the token", token)}` } : {};
    }
}
