"use strict";
Object.defineProperty(exports, "__esModule", { value: true });
exports.split = split;
const error_js_1 = require("./error.js");
function split(total, weights) {
    const isWhole = (value) => Number.isSafeInteger(value) && value >= 0;
    if (!isWhole(total)) {
        throw new error_js_1.LedgerError({ code: "invalid_request", field: "total", detail: "total must be a whole number of minor units, from 0 to 2^53-1" });
    }
    if (!Array.isArray(weights) || !weights.every(isWhole) || !weights.some(Boolean)) {
        throw new error_js_1.LedgerError({ code: "invalid_request", field: "weights", detail: "weights must be whole numbers that are not negative, and at least one must be above 0" });
    }
    const sum = weights.reduce((all, weight) => all + BigInt(weight), 0n);
    const parts = weights.map((weight) => {
        const product = BigInt(total) * BigInt(weight);
        return { share: Number(product / sum), cut: product % sum };
    });
    const left = parts.reduce((rest, part) => rest - part.share, total);
    for (const part of [...parts].sort((a, b) => Number(b.cut - a.cut)).slice(0, left)) {
        part.share++;
    }
    return parts.map((part) => part.share);
}
