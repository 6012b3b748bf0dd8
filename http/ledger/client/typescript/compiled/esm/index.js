import { LedgerError } from "./error.js";
import { encodeBody, withQuery } from "./request.js";
import { Nodes } from "./retry.js";
import { Testbed } from "./testbed.js";
import { byFetch, trusting } from "./transport.js";
export { LedgerError } from "./error.js";
export { split } from "./split.js";
export { verifyWebhook } from "./webhook.js";
const prefix = "/ledger/v1";
const visible = /^[!-~]+$/;
/**
 * Ledger calls Coffer's ledger API. Every write gets an idempotency key, and is retried on any of the nodes until its
 * outcome is known. So it takes effect once, even if the leader changes. An idempotency key counts only under the API
 * key that sent it, and a generated one is lost if your own program crashes. So also give transactions and holds a
 * reference. A call that fails throws a LedgerError.
 */
export class Ledger {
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
        this.#nodes = new Nodes(urls, key, config.retryTimeoutMs ?? 60_000, config.ca ? trusting(config.ca) : byFetch);
    }
    /** Returns the test clock and the test bank of coffer dev. */
    test() {
        return new Testbed(this);
    }
    /** Opens an account. If the same account exists already, returns it. */
    openAccount(account, options) {
        return this.request("POST", "/accounts", account, options);
    }
    account(name, options) {
        return this.request("GET", pathOf("/accounts", name), undefined, options);
    }
    /** Returns the balance as it was booked at an instant. Later transactions do not change it, whatever their value dates. */
    async balanceAt(name, at, options) {
        const path = withQuery(pathOf("/accounts", name), { at: at instanceof Date ? at.toISOString() : String(at) });
        return (await this.request("GET", path, undefined, options)).balance;
    }
    changeAccount(name, change, options) {
        return this.request("PATCH", pathOf("/accounts", name), change, options);
    }
    /** Books postings, all or none. */
    post(transaction, options) {
        return this.request("POST", "/transactions", transaction, options);
    }
    /** Books up to 8,190 transactions in their order. An atomic batch books all, or throws its first refusal. */
    async postBatch(batch, options) {
        return (await this.request("POST", "/transactions/batch", batch, options)).results;
    }
    transaction(id, options) {
        return this.request("GET", pathOf("/transactions", id), undefined, options);
    }
    /** Refunds a part of a transaction, or gives back all that is left of it. Returns the new transaction. */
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
    /** Creates or replaces a party, and has it screened. Parties, screenings and cases need the scope screening. */
    putParty(id, party, options) {
        return this.request("PUT", pathOf("/parties", id), party, options);
    }
    party(id, options) {
        return this.request("GET", pathOf("/parties", id), undefined, options);
    }
    /** Checks a payee or a payer. Repeating a reference returns the first screening, which is checked again if the lists have changed. */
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
    /** Returns the details for paying into an account. Every call returns the same reference. It needs the scope bank. */
    bankReference(name, options) {
        return this.request("POST", pathOf("/accounts", name, "/bank-reference"), {}, options);
    }
    /** Is like bankReference, but returns the details of the named bank account. The reference is the same at all bank accounts. */
    bankReferenceAt(name, bankAccount, options) {
        return this.request("POST", pathOf("/accounts", name, "/bank-reference"), { bankAccount }, options);
    }
    /** Gives an account a reference again that a restore has lost. It needs the scope bank. */
    restoreBankReference(name, reference, options) {
        return this.request("POST", pathOf("/accounts", name, "/bank-reference"), { reference }, options);
    }
    /** Returns the bank accounts of the ledger, oldest first. */
    async bankAccounts(options) {
        return (await this.request("GET", "/bank/accounts", undefined, options)).items;
    }
    /** Gives an account a virtual account number, in place of the one that it had at that bank account. It needs the scope bank. */
    setVirtualAccount(name, virtual, options) {
        return this.request("PUT", virtualAccountPath(name), virtual, options);
    }
    /** Returns an account's virtual account number at a bank account, by default at the one that bankReference names. */
    virtualAccount(name, bankAccount, options) {
        return this.request("GET", virtualAccountPath(name, bankAccount), undefined, options);
    }
    /** Takes the number that virtualAccount returns from its account. It needs the scope bank. */
    async removeVirtualAccount(name, bankAccount, options) {
        await this.request("DELETE", virtualAccountPath(name, bankAccount), undefined, options);
    }
    bankLine(id, options) {
        return this.request("GET", pathOf("/bank/lines", id), undefined, options);
    }
    bankLines(query, options) {
        return this.list("/bank/lines", query, options);
    }
    /** Posts an unmatched line, or matches it with a transaction. It needs the scope bank. */
    bookBankLine(id, booking, options) {
        return this.request("POST", pathOf("/bank/lines", id, "/book"), booking, options);
    }
    /** Returns the reconciliation for a date such as 2026-11-30, or else for the last day that the bank's statements cover. */
    reconciliation(date, options) {
        const query = date ? `?date=${encodeURIComponent(date)}` : "";
        return this.request("GET", `/bank/reconciliation${query}`, undefined, options);
    }
    /**
     * Orders a payout, and holds its money until the bank has paid it. Repeating a reference returns the first payout. It
     * needs the scope payout.
     */
    orderPayout(payout, options) {
        return this.request("POST", "/payouts", payout, options);
    }
    /** Cancels a payout that is not yet in a batch, and releases its money. It needs the scope payout. */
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
    /** Lists the events that follow the one with the given id, or else all events. The list ends at the newest event. */
    events(after, options) {
        return this.list("/events", { after, limit: 1000 }, options);
    }
    /** Lists the events of some types, and ledger.restored. */
    async *eventsOfTypes(types, after, options) {
        yield* this.list("/events", { types: requireTypes(types).join(","), after, limit: 1000 }, options);
    }
    /** Has all later events sent to an address. Keep the secret for verifyWebhook, because no other call returns it. */
    addWebhook(url, options) {
        return this.request("POST", "/webhooks", { url }, options);
    }
    /** Adds a webhook for some types of events, and for ledger.restored. */
    async addWebhookOfTypes(url, types, options) {
        return this.request("POST", "/webhooks", { url, types: requireTypes(types) }, options);
    }
    /** Returns a webhook with its lag and its last error. */
    webhook(id, options) {
        return this.request("GET", pathOf("/webhooks", id), undefined, options);
    }
    /** Sets the address or the types of a webhook, also for the events that wait. */
    changeWebhook(id, change, options) {
        return this.request("PATCH", pathOf("/webhooks", id), change, options);
    }
    /** Makes a webhook belong to this client's key. A stopped webhook then delivers the events that have waited. */
    takeOverWebhook(id, options) {
        return this.request("POST", pathOf("/webhooks", id, "/take-over"), {}, options);
    }
    /** Returns a webhook with its new secret. During the overlap, verifyWebhook works with either secret. */
    rotateWebhookSecret(id, rotation = {}, options) {
        return this.request("POST", pathOf("/webhooks", id, "/secret"), rotation, options);
    }
    /** Has events sent to a webhook again. Without a range, the events that have failed are tried again at once. */
    async resendEvents(id, events = {}, options) {
        await this.request("POST", pathOf("/webhooks", id, "/resend"), events, options);
    }
    async webhooks(options) {
        return (await this.request("GET", "/webhooks", undefined, options)).items;
    }
    /** Ends a webhook, and drops the events that wait for it. */
    async removeWebhook(id, options) {
        await this.request("DELETE", pathOf("/webhooks", id), undefined, options);
    }
    /** Adds up accounts by currency and type, at one moment. The query may have prefix or under, and date. */
    async balances(query, options) {
        return (await this.request("GET", withQuery("/balances", query), undefined, options)).items;
    }
    /**
     * Returns all pages of the trial balance. Each page shows its own moment, so name a period in which nobody books any
     * more. The query may have from, to, prefix, depth and balanceDays.
     */
    async trialBalance(query, options) {
        const whole = { items: [], totals: [] };
        for await (const page of this.#pages("/trial-balance?limit=1000", query ?? {}, options)) {
            whole.items.push(...page.items);
            whole.totals = page.totals;
        }
        return whole;
    }
    /** The query may have from, to and depth. */
    incomeStatement(query, options) {
        return this.request("GET", withQuery("/income-statement", query), undefined, options);
    }
    /** The query may have date, from and depth. */
    balanceSheet(query, options) {
        return this.request("GET", withQuery("/balance-sheet", query), undefined, options);
    }
    /** Returns the bytes of any read below /ledger/v1, such as a statement with the format pdf. */
    async download(path, query, options) {
        const call = { method: "GET", path: withQuery(path, query), body: undefined, key: undefined, dryRun: false, signal: options?.signal };
        return (await this.#nodes.send(call)).bytes;
    }
    /** Iterates over the items of any list below /ledger/v1, and fetches each page when it is needed. The path may have a query of its own. */
    async *list(path, query = {}, options) {
        for await (const page of this.#pages(path, query, options)) {
            yield* page.items;
        }
    }
    async *#pages(path, query, options) {
        for (let asked = query;;) {
            const page = await this.request("GET", withQuery(path, asked), undefined, options);
            yield page;
            if (!page.nextCursor) {
                return;
            }
            asked = { ...query, cursor: page.nextCursor };
        }
    }
    /**
     * Makes any call below /ledger/v1, with the same retries as the other methods. A response of text, CSV or XML is
     * returned as a string, and any other that is not JSON as a Uint8Array.
     */
    async request(method, path, body, options = {}) {
        checkOptions(options);
        const key = method === "GET" ? undefined : (options.idempotencyKey ?? crypto.randomUUID());
        if (key !== undefined && !visible.test(key)) {
            throw new LedgerError({ code: "invalid_request", detail: "an idempotency key must be visible ASCII characters" });
        }
        const dryRun = key !== undefined && options.dryRun === true;
        const target = dryRun ? `${path}${path.includes("?") ? "&" : "?"}dryRun=true` : path;
        const text = body === undefined || method === "GET" ? undefined : encodeBody(path, body);
        return (await this.#nodes.send({ method, path: target, body: text, key, dryRun, signal: options.signal })).value;
    }
}
/** Refuses a misspelt option, with which a dry run would book or a repeat would book twice. No compiler checks plain JavaScript. */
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
/** Refuses a filter that names no type. */
function requireTypes(types) {
    if (!Array.isArray(types) || !types.some(Boolean)) {
        throw new LedgerError({ code: "invalid_request", field: "types", detail: "types must be a list that names a type, or * for all" });
    }
    return types;
}
/** Returns a method's second argument. An undefined that was passed becomes null, which request refuses, and not the default. */
function asPassed(given, body) {
    return given.length > 1 ? (given[1] ?? null) : body;
}
function virtualAccountPath(name, bankAccount) {
    return withQuery(pathOf("/accounts", name, "/virtual-account"), bankAccount === undefined ? {} : { bankAccount });
}
function pathOf(list, id, action = "") {
    return `${list}/${encodeURIComponent(id)}${action}`;
}
