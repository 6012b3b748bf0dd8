"use strict";
Object.defineProperty(exports, "__esModule", { value: true });
exports.encodeBody = encodeBody;
exports.withQuery = withQuery;
const error_js_1 = require("./error.js");
const json_js_1 = require("./json.js");
const decisive = {
    amount: ["postings"], postings: ["amount", "payoutIds", "transactionId"], balance: ["atLeast", "atMost"], atLeast: ["balance"], atMost: ["balance"],
    overdraft: [], ceiling: [], expiresAt: [], assert: [], screening: [], types: [], from: [], through: [], overlapSeconds: [], final: [],
};
const takingAllMoney = /\/(capture|reverse)$/;
const takingAllElse = /^\/webhooks(\/|$)|^\/bank\/lines\/[^/]+\/book$/;
const harmless = ["description", "reference", "metadata", "date", "force", "inheritMetadata", "also", "upTo", "url", "noPayout", "payoutIds", "transactionId"];
const paging = ["cursor", "after", "limit", "order", "format", "depth", "balanceDays"];
function refuse(field, detail) {
    return new error_js_1.LedgerError({ code: "invalid_request", field, detail });
}
function faultOf(field, value) {
    const units = field === "amount" ? ", in minor units: 10050 is 100.50 in a currency with two decimals" : "";
    return Number.isSafeInteger(value) ? undefined : `${field} must be a whole number of at most 2^53-1${units}`;
}
function checkMembers(name, value) {
    if (typeof value !== "object" || value === null || Symbol.iterator in value) {
        throw refuse(name, `the ${name} must be a plain object, and {} if you mean everything`);
    }
}
function encodeBody(path, body) {
    checkMembers("body", body);
    const [route = ""] = path.split("?");
    const nullable = route.endsWith("/adjust") ? "expiresAt" : undefined;
    const takesAll = takingAllMoney.test(route);
    return (0, json_js_1.stringifyBody)(body, {
        decisive: route.endsWith("/metadata") ? {} : decisive,
        harmless: takesAll || takingAllElse.test(route) ? harmless : undefined,
        takesAll, nullable, faultOf, refuse,
    });
}
function withQuery(path, query = {}) {
    checkMembers("query", query);
    const [bare = "", ...own] = path.split("?");
    const all = new URLSearchParams(own.join("?"));
    for (const [name, value] of Object.entries(query)) {
        const isEmpty = (0, json_js_1.lacksValue)(value) || String(value) === "";
        if (isEmpty && !paging.includes(name)) {
            throw refuse(name, (0, json_js_1.withoutValue)(name, (0, json_js_1.lacksValue)(value) ? value : ""));
        }
        if (!isEmpty) {
            all.set(name, String(value));
        }
    }
    return String(all) ? `${bare}?${all}` : bare;
}
