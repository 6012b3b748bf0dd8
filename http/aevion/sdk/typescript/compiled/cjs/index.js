"use strict";
var __createBinding = (this && this.__createBinding) || (Object.create ? (function(o, m, k, k2) {
    if (k2 === undefined) k2 = k;
    var desc = Object.getOwnPropertyDescriptor(m, k);
    if (!desc || ("get" in desc ? !m.__esModule : desc.writable || desc.configurable)) {
      desc = { enumerable: true, get: function() { return m[k]; } };
    }
    Object.defineProperty(o, k2, desc);
}) : (function(o, m, k, k2) {
    if (k2 === undefined) k2 = k;
    o[k2] = m[k];
}));
var __exportStar = (this && this.__exportStar) || function(m, exports) {
    for (var p in m) if (p !== "default" && !Object.prototype.hasOwnProperty.call(exports, p)) __createBinding(exports, m, p);
};
Object.defineProperty(exports, "__esModule", { value: true });
exports.FintechClient = exports.SDKError = exports.parseJSON = void 0;
const call_js_1 = require("./call.js");
const error_js_1 = require("./error.js");
const modules_js_1 = require("./modules.js");
const refusal_js_1 = require("./refusal.js");
const request_js_1 = require("./request.js");
const retry_js_1 = require("./retry.js");
const transport_js_1 = require("./transport.js");
const webhook_js_1 = require("./webhook.js");
var json_js_1 = require("./json.js");
Object.defineProperty(exports, "parseJSON", { enumerable: true, get: function () { return json_js_1.parseJSON; } });
var refusal_js_2 = require("./refusal.js");
Object.defineProperty(exports, "SDKError", { enumerable: true, get: function () { return refusal_js_2.SDKError; } });
__exportStar(require("./webhook.js"), exports);
const maxTimeoutMs = 2 ** 31 - 1;
class FintechClient {
    #config;
    #nodes;
    #send = (operation, options) => this.#call(operation, options);
    auth = new modules_js_1.Auth(this.#send);
    qpaynet = new modules_js_1.QPayNet(this.#send);
    qmaskcard = new modules_js_1.QMaskCard(this.#send);
    veilnetxLedger = new modules_js_1.VeilNetXLedger(this.#send);
    ztide = new modules_js_1.ZTide(this.#send);
    qchaingov = new modules_js_1.QChainGov(this.#send);
    qgood = new modules_js_1.QGood(this.#send);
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
        this.#nodes = new retry_js_1.Nodes([url], "", timeoutMs, config.fetch ? (0, transport_js_1.through)(config.fetch) : transport_js_1.byFetch, refusal_js_1.readRefusal);
    }
    withToken(token) {
        const client = new FintechClient({ ...this.#config, token: (0, call_js_1.credential)("the token", token) });
        client.#nodes = this.#nodes;
        return client;
    }
    async request(method, path, input, options = {}) {
        return this.#call(...(0, request_js_1.operationOf)(method, path, input, options));
    }
    async #call(operation, options = {}) {
        const call = (0, request_js_1.callOf)(operation, options);
        call.credentials = await this.#credentials(operation, call.body ?? "");
        try {
            return (await this.#nodes.send(call)).value;
        }
        catch (error) {
            throw error instanceof error_js_1.LedgerError ? new refusal_js_1.SDKError(error) : error;
        }
    }
    async #credentials(operation, body) {
        const { token, serviceKey } = this.#config;
        if ("merchantKey" in operation) {
            const secret = (0, call_js_1.credential)("the merchant's key", operation.merchantKey);
            return { ...(await (0, webhook_js_1.aevionWebhookHeaders)({ body, secret })), "X-API-Key": secret };
        }
        if (operation.takesServiceKey && serviceKey) {
            return { "X-Ztide-Service-Key": (0, call_js_1.credential)("the service key", serviceKey) };
        }
        return token ? { Authorization: `Bearer ${(0, call_js_1.credential)("the token", token)}` } : {};
    }
}
exports.FintechClient = FintechClient;
