"use strict";
Object.defineProperty(exports, "__esModule", { value: true });
exports.parseJSON = parseJSON;
exports.stringifyBody = stringifyBody;
exports.lacksValue = lacksValue;
exports.withoutValue = withoutValue;
const exact = JSON;
function parseJSON(text) {
    if (!/\d{16}/.test(text)) {
        return JSON.parse(text);
    }
    return exact.parse(text, (_, value, context) => {
        const mayBeRounded = typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER;
        return mayBeRounded && /^-?\d+$/.test(context.source ?? "") ? BigInt(context.source ?? "") : value;
    });
}
function stringifyBody(body, rules) {
    const ownNames = new Set();
    return JSON.stringify(body, function (field, value) {
        if (field === "metadata" || field === "meta" || ownNames.has(this)) {
            ownNames.add(value);
        }
        const instead = Object.hasOwn(rules.decisive, field) && !ownNames.has(this) ? rules.decisive[field] : undefined;
        const isMeant = value === null && this[field] === null && field === rules.nullable;
        if (instead && lacksValue(value) && !isMeant && instead.every((other) => lacksValue(this[other]))) {
            throw rules.refuse(field, withoutValue(field, value));
        }
        const fault = typeof value === "number" ? rules.faultOf(field, value) : undefined;
        if (fault !== undefined) {
            throw rules.refuse(field, fault);
        }
        return typeof value === "bigint" ? exact.rawJSON(String(value)) : value;
    });
}
function lacksValue(value) {
    return value === undefined || value === null || typeof value === "function" || typeof value === "symbol";
}
function withoutValue(field, value) {
    const state = value === "" ? "empty" : value === undefined || value === null ? String(value) : `a ${typeof value}`;
    return `${field} is ${state}: give it a value, or leave it out if you mean everything or no limit`;
}
