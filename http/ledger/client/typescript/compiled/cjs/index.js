"use strict";
Object.defineProperty(exports, "__esModule", { value: true });
exports.Ledger = exports.verifyWebhook = exports.split = exports.LedgerError = void 0;
const error_js_1 = require("./error.js");
const request_js_1 = require("./request.js");
const retry_js_1 = require("./retry.js");
const testbed_js_1 = require("./testbed.js");
const transport_js_1 = require("./transport.js");
var error_js_2 = require("./error.js");
Object.defineProperty(exports, "LedgerError", { enumerable: true, get: function () { return error_js_2.LedgerError; } });
var split_js_1 = require("./split.js");
Object.defineProperty(exports, "split", { enumerable: true, get: function () { return split_js_1.split; } });
var webhook_js_1 = require("./webhook.js");
Object.defineProperty(exports, "verifyWebhook", { enumerable: true, get: function () { return webhook_js_1.verifyWebhook; } });
const prefix = "/ledger/v1";
const visible = /^[!-~]+$/;
class Ledger {
    #nodes;
    constructor(config) {
        const key = (config.key ?? "").trim();
        if (!visible.test(key) || !config.urls?.length || !config.urls.every((url) => /^https?:\/\/[^\s/?][^\s?]*$/.test(url))) {
            throw new TypeError("a ledger needs a key, and urls like https://HOST");
        }
        const urls = config.urls.map((url) => url.replace(/(\/ledger\/v1)?\/*$/, "") + prefix);
        if (config.ca && !config.ca.includes("-----BEGIN CERTIFICATE-----")) {
            throw new TypeError("ca must be the text of a certificate, which begins with -----BEGIN CERTIFICATE-----");
        }
        this.#nodes = new retry_js_1.Nodes(urls, key, config.retryTimeoutMs ?? 60_000, config.ca ? (0, transport_js_1.trusting)(config.ca) : transport_js_1.byFetch);
    }
    test() {
        return new testbed_js_1.Testbed(this);
    }
    openAccount(account, options) {
        return this.request("POST", "/accounts", account, options);
    }
    account(name, options) {
        return this.request("GET", pathOf("/accounts", name), undefined, options);
    }
    async balanceAt(name, at, options) {
        const path = (0, request_js_1.withQuery)(pathOf("/accounts", name), { at: at instanceof Date ? at.toISOString() : String(at) });
        return (await this.request("GET", path, undefined, options)).balance;
    }
    changeAccount(name, change, options) {
        return this.request("PATCH", pathOf("/accounts", name), change, options);
    }
    post(transaction, options) {
        return this.request("POST", "/transactions", transaction, options);
    }
    async postBatch(batch, options) {
        return (await this.request("POST", "/transactions/batch", batch, options)).results;
    }
    transaction(id, options) {
        return this.request("GET", pathOf("/transactions", id), undefined, options);
    }
    reverse(id, reversal = {}, options) {
        return this.request("POST", pathOf("/transactions", id, "/reverse"), asPassed(arguments, reversal), options);
    }
    placeHold(hold, options) {
        return this.request("POST", "/holds", hold, options);
    }
    hold(id, options) {
        return this.request("GET", pathOf("/holds", id), undefined, options);
    }
    adjustHold(id, adjustment, options) {
        return this.request("POST", pathOf("/holds", id, "/adjust"), adjustment, options);
    }
    captureHold(id, capture = {}, options) {
        return this.request("POST", pathOf("/holds", id, "/capture"), asPassed(arguments, capture), options);
    }
    releaseHold(id, options) {
        return this.request("POST", pathOf("/holds", id, "/release"), {}, options);
    }
    putParty(id, party, options) {
        return this.request("PUT", pathOf("/parties", id), party, options);
    }
    party(id, options) {
        return this.request("GET", pathOf("/parties", id), undefined, options);
    }
    screen(screening, options) {
        return this.request("POST", "/screenings", screening, options);
    }
    screening(id, options) {
        return this.request("GET", pathOf("/screenings", id), undefined, options);
    }
    case(id, options) {
        return this.request("GET", pathOf("/cases", id), undefined, options);
    }
    cases(query, options) {
        return this.list("/cases", query, options);
    }
    bankReference(name, options) {
        return this.request("POST", pathOf("/accounts", name, "/bank-reference"), {}, options);
    }
    bankReferenceAt(name, bankAccount, options) {
        return this.request("POST", pathOf("/accounts", name, "/bank-reference"), { bankAccount }, options);
    }
    restoreBankReference(name, reference, options) {
        return this.request("POST", pathOf("/accounts", name, "/bank-reference"), { reference }, options);
    }
    async bankAccounts(options) {
        return (await this.request("GET", "/bank/accounts", undefined, options)).items;
    }
    setVirtualAccount(name, virtual, options) {
        return this.request("PUT", virtualAccountPath(name), virtual, options);
    }
    virtualAccount(name, bankAccount, options) {
        return this.request("GET", virtualAccountPath(name, bankAccount), undefined, options);
    }
    async removeVirtualAccount(name, bankAccount, options) {
        await this.request("DELETE", virtualAccountPath(name, bankAccount), undefined, options);
    }
    bankLine(id, options) {
        return this.request("GET", pathOf("/bank/lines", id), undefined, options);
    }
    bankLines(query, options) {
        return this.list("/bank/lines", query, options);
    }
    bookBankLine(id, booking, options) {
        return this.request("POST", pathOf("/bank/lines", id, "/book"), booking, options);
    }
    reconciliation(date, options) {
        const query = date ? `?date=${encodeURIComponent(date)}` : "";
        return this.request("GET", `/bank/reconciliation${query}`, undefined, options);
    }
    orderPayout(payout, options) {
        return this.request("POST", "/payouts", payout, options);
    }
    cancelPayout(id, options) {
        return this.request("POST", pathOf("/payouts", id, "/cancel"), {}, options);
    }
    payout(id, options) {
        return this.request("GET", pathOf("/payouts", id), undefined, options);
    }
    payouts(query, options) {
        return this.list("/payouts", query, options);
    }
    accounts(query, options) {
        return this.list("/accounts", query, options);
    }
    transactions(query, options) {
        return this.list("/transactions", query, options);
    }
    statement(name, query, options) {
        return this.list(pathOf("/accounts", name, "/statement"), query, options);
    }
    holds(query, options) {
        return this.list("/holds", query, options);
    }
    events(after, options) {
        return this.list("/events", { after, limit: 1000 }, options);
    }
    async *eventsOfTypes(types, after, options) {
        yield* this.list("/events", { types: requireTypes(types).join(","), after, limit: 1000 }, options);
    }
    addWebhook(url, options) {
        return this.request("POST", "/webhooks", { url }, options);
    }
    async addWebhookOfTypes(url, types, options) {
        return this.request("POST", "/webhooks", { url, types: requireTypes(types) }, options);
    }
    webhook(id, options) {
        return this.request("GET", pathOf("/webhooks", id), undefined, options);
    }
    changeWebhook(id, change, options) {
        return this.request("PATCH", pathOf("/webhooks", id), change, options);
    }
    takeOverWebhook(id, options) {
        return this.request("POST", pathOf("/webhooks", id, "/take-over"), {}, options);
    }
    rotateWebhookSecret(id, rotation = {}, options) {
        return this.request("POST", pathOf("/webhooks", id, "/secret"), rotation, options);
    }
    async resendEvents(id, events = {}, options) {
        await this.request("POST", pathOf("/webhooks", id, "/resend"), events, options);
    }
    async webhooks(options) {
        return (await this.request("GET", "/webhooks", undefined, options)).items;
    }
    async removeWebhook(id, options) {
        await this.request("DELETE", pathOf("/webhooks", id), undefined, options);
    }
    async balances(query, options) {
        return (await this.request("GET", (0, request_js_1.withQuery)("/balances", query), undefined, options)).items;
    }
    async trialBalance(query, options) {
        const whole = { items: [], totals: [] };
        for await (const page of this.#pages("/trial-balance?limit=1000", query ?? {}, options)) {
            whole.items.push(...page.items);
            whole.totals = page.totals;
        }
        return whole;
    }
    incomeStatement(query, options) {
        return this.request("GET", (0, request_js_1.withQuery)("/income-statement", query), undefined, options);
    }
    balanceSheet(query, options) {
        return this.request("GET", (0, request_js_1.withQuery)("/balance-sheet", query), undefined, options);
    }
    async download(path, query, options) {
        const call = { method: "GET", path: (0, request_js_1.withQuery)(path, query), body: undefined, key: undefined, dryRun: false, signal: options?.signal };
        return (await this.#nodes.send(call)).bytes;
    }
    async *list(path, query = {}, options) {
        for await (const page of this.#pages(path, query, options)) {
            yield* page.items;
        }
    }
    async *#pages(path, query, options) {
        for (let asked = query;;) {
            const page = await this.request("GET", (0, request_js_1.withQuery)(path, asked), undefined, options);
            yield page;
            if (!page.nextCursor) {
                return;
            }
            asked = { ...query, cursor: page.nextCursor };
        }
    }
    async request(method, path, body, options = {}) {
        checkOptions(options);
        const key = method === "GET" ? undefined : (options.idempotencyKey ?? crypto.randomUUID());
        if (key !== undefined && !visible.test(key)) {
            throw new error_js_1.LedgerError({ code: "invalid_request", detail: "an idempotency key must be visible ASCII characters" });
        }
        const dryRun = key !== undefined && options.dryRun === true;
        const target = dryRun ? `${path}${path.includes("?") ? "&" : "?"}dryRun=true` : path;
        const text = body === undefined || method === "GET" ? undefined : (0, request_js_1.encodeBody)(path, body);
        return (await this.#nodes.send({ method, path: target, body: text, key, dryRun, signal: options.signal })).value;
    }
}
exports.Ledger = Ledger;
function checkOptions(options) {
    if (typeof options !== "object") {
        throw new TypeError("the options of a call must be an object, such as { idempotencyKey }");
    }
    for (const name of Object.keys(options)) {
        const meant = ["idempotencyKey", "dryRun"].find((option) => option.toLowerCase() === name.toLowerCase().replace(/[-_]/g, ""));
        if (meant !== undefined && meant !== name) {
            throw new TypeError(`the option ${name} must be written ${meant}`);
        }
    }
}
function requireTypes(types) {
    if (!Array.isArray(types) || !types.some(Boolean)) {
        throw new error_js_1.LedgerError({ code: "invalid_request", field: "types", detail: "types must be a list that names a type, or * for all" });
    }
    return types;
}
function asPassed(given, body) {
    return given.length > 1 ? (given[1] ?? null) : body;
}
function virtualAccountPath(name, bankAccount) {
    return (0, request_js_1.withQuery)(pathOf("/accounts", name, "/virtual-account"), bankAccount === undefined ? {} : { bankAccount });
}
function pathOf(list, id, action = "") {
    return `${list}/${encodeURIComponent(id)}${action}`;
}
