"use strict";
Object.defineProperty(exports, "__esModule", { value: true });
exports.operationOf = operationOf;
exports.callOf = callOf;
const json_js_1 = require("./json.js");
const modules_js_1 = require("./modules.js");
const gaps = /\{\w+\}/g;
const keyed = new RegExp(`^(${modules_js_1.keyedRoutes.join("|").replace(gaps, "[^/?]+")})(\\?|$)`);
const optionNames = ["idempotencyKey", "dryRun", "signal"];
const paging = ["cursor", "before", "offset", "limit", "includeRevoked", "excel", "witnesses"];
const decisive = {
    amount: ["amountKzt", "amountCents"], amountKzt: ["amount", "amountCents"], amountCents: ["amount", "amountKzt"],
    monthlyLimitKzt: ["monthlyLimitCents"], monthlyLimitCents: ["monthlyLimitKzt"], spendLimitCents: [], limitPeriod: [], maxMatchPerDonationCents: [],
    allowedMerchants: [], lockedToMerchant: [], lockedToCategory: [], scopes: [], requireSignature: [], events: [],
    expiresAt: [], ttlHours: [], votesCloseAt: [], documentExpiresOn: [],
};
const takingAllMoney = /\/(refund|refund\/bulk|disburse|deposits\/[^/]+\/confirm)$/;
const takingAllElse = /\/(merchant\/keys|webhook-subs(\/[^/]+)?)$/;
const harmless = ["description", "memo", "reason", "paymentRef", "txId", "force", "name", "secret", "url"];
function operationOf(method, path, input, options) {
    checkMembers("the options", options);
    const { query = {}, merchantKey, ...common } = options;
    checkOptionNames(options, [...optionNames, "query", "merchantKey"]);
    checkMembers("the query", query);
    const operation = { method, path, query, body: input };
    if (method === "GET") {
        checkMembers("the query", input ?? {});
        const given = Object.entries(input ?? {}).filter(isSent);
        const repeated = given.find(([name]) => Object.hasOwn(query, name) && isSent([name, query[name]]));
        if (repeated !== undefined) {
            throw new TypeError(`the query has ${repeated[0]} twice`);
        }
        operation.query = { ...query, ...Object.fromEntries(given) };
        operation.body = undefined;
    }
    if ("merchantKey" in options) {
        operation.merchantKey = merchantKey;
    }
    return [operation, common];
}
function callOf(operation, options) {
    if (operation.body === null) {
        throw new TypeError("the body must be an object, and {} if you mean everything");
    }
    checkOptions(options, operation.body ?? {}, operation.query ?? {});
    const { method, body } = operation;
    if (!["GET", "POST", "PUT", "PATCH", "DELETE"].includes(method) || !/^\/[^#]*$/.test(operation.path)) {
        throw new TypeError("a request needs a method in capitals, and a path such as /api/auth/me");
    }
    const dryRun = method !== "GET" && Boolean(options.dryRun);
    const path = targetOf(operation, dryRun);
    if (method === "GET") {
        return { method, path, body: undefined, key: undefined, dryRun, signal: options.signal };
    }
    const key = keyOf(`${method} ${path}`, options.idempotencyKey);
    const [route = ""] = path.split("?");
    const takesAll = takingAllMoney.test(route);
    const rules = { decisive, takesAll, harmless: takesAll || takingAllElse.test(route) ? harmless : undefined, faultOf, refuse };
    return { method, path, body: (0, json_js_1.stringifyBody)(body, rules), key, dryRun, signal: options.signal };
}
function keyOf(route, given) {
    if (given === undefined) {
        return keyed.test(route) ? crypto.randomUUID() : undefined;
    }
    if (!keyed.test(route)) {
        throw new TypeError("this route is not known to honour an idempotency key, so a repeat could take effect again");
    }
    if (typeof given !== "string" || !/^[!-~]{1,255}$/.test(given)) {
        throw new TypeError("an idempotency key must be 1 to 255 visible ASCII characters");
    }
    return given;
}
function checkOptions(options, body, query) {
    if (typeof options !== "object" || typeof body !== "object") {
        throw new TypeError("the body and the options of a call must be objects");
    }
    checkMembers("the query", query);
    if (!Array.isArray(body)) {
        checkMembers("the body", "toJSON" in body ? {} : body);
    }
    checkOptionNames(options, optionNames);
    const misplaced = [...optionNames, "merchantKey"].find((name) => name in body || name in query);
    if (misplaced !== undefined) {
        throw new TypeError(`${misplaced} belongs in the options, which are the last argument`);
    }
}
function checkOptionNames(options, known) {
    const unknown = Object.keys(options).find((name) => !known.includes(name));
    if (unknown !== undefined) {
        throw new TypeError(`${unknown} is none of the options ${known.join(", ")}`);
    }
}
function checkMembers(name, value) {
    if (typeof value !== "object" || value === null || Symbol.iterator in value) {
        throw new TypeError(`${name} must be a plain object`);
    }
}
function isSent([name, value]) {
    const isEmpty = (0, json_js_1.lacksValue)(value) || value === "";
    if (isEmpty && !paging.includes(name)) {
        throw new TypeError((0, json_js_1.withoutValue)(name, value));
    }
    return !isEmpty;
}
function targetOf(operation, dryRun) {
    const path = operation.path.replace(gaps, () => segmentOf(operation.id));
    const inPath = new URLSearchParams(/\?(.*)/s.exec(path)?.[1]);
    const query = new URLSearchParams(dryRun ? { dryRun: "true" } : {});
    for (const [name, value] of Object.entries(operation.query ?? {}).filter(isSent)) {
        if (inPath.has(name)) {
            throw new TypeError(`the query has ${name} twice`);
        }
        query.set(name, parameterOf(name, value));
    }
    return String(query) ? `${path}${path.includes("?") ? "&" : "?"}${query}` : path;
}
function parameterOf(name, value) {
    if (value instanceof Date && !Number.isNaN(value.getTime())) {
        return value.toISOString();
    }
    if (!["string", "number", "bigint", "boolean"].includes(typeof value)) {
        throw new TypeError(`${name} must be a text, a number, a boolean or a valid Date`);
    }
    const fault = typeof value === "number" ? faultOf(name, value) : undefined;
    if (fault !== undefined) {
        throw new TypeError(fault);
    }
    return String(typeof value === "boolean" ? Number(value) : value);
}
function segmentOf(id) {
    if (typeof id !== "string" || /^\.{0,2}$/.test(id)) {
        throw new TypeError("the call needs an id");
    }
    return encodeURIComponent(id);
}
function faultOf(field, value) {
    return Math.abs(value) <= Number.MAX_SAFE_INTEGER ? undefined : `${field} must be a finite number of at most 2^53-1, or a bigint`;
}
function refuse(_, detail) {
    return new TypeError(detail);
}
