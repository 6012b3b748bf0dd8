"use strict";
Object.defineProperty(exports, "__esModule", { value: true });
exports.read = read;
exports.isFinal = isFinal;
exports.foreign = foreign;
exports.unanswered = unanswered;
const json_js_1 = require("./json.js");
const indexHeader = "Coffer-Index";
async function read(response, readRefusal = refusal) {
    const bytes = new Uint8Array(await response.arrayBuffer());
    const hasIndex = response.headers.has(indexHeader);
    if (!response.ok) {
        const seconds = response.status === 429 ? Number(response.headers.get("Retry-After")) : 0;
        return { ...readRefusal(response.status, objectOf(bytes), hasIndex, response.headers), retryAfterMs: 1000 * (seconds || 0) };
    }
    if (!hasIndex && !looksLikeTheLedger(objectOf(bytes))) {
        return foreign(response.status);
    }
    const media = response.headers.get("Content-Type") ?? "";
    if (media.startsWith("application/json")) {
        return { bytes, value: (0, json_js_1.parseJSON)(textOf(bytes)) };
    }
    const isText = bytes.length === 0 || /^text\/|xml/.test(media);
    return { bytes, value: isText ? textOf(bytes) : bytes };
}
function textOf(bytes) {
    return new TextDecoder().decode(bytes);
}
function objectOf(bytes) {
    try {
        return { ...(0, json_js_1.parseJSON)(textOf(bytes)) };
    }
    catch {
        return {};
    }
}
function looksLikeTheLedger(body) {
    return ["createdAt", "items", "results", "openapi"].some((member) => member in body);
}
function refusal(status, body, isFromLog) {
    const code = body["code"];
    if (typeof code !== "string" || body["status"] !== status) {
        return foreign(status);
    }
    return {
        problem: { ...body, code, detail: String(body["detail"] ?? "") },
        retryable: code === "unavailable" || code === "outcome_unknown" || status === 429,
        maybeApplied: code === "outcome_unknown" || status === 500,
        final: isFinal(status, isFromLog),
    };
}
function isFinal(status, isFromLog) {
    return status === 400 || (isFromLog && status < 500 && ![401, 403, 429].includes(status));
}
function foreign(status) {
    const isRefusal = status >= 300 && status < 500 && status !== 408;
    return {
        problem: { code: "unexpected_answer", detail: `an answer with status ${status} is not the ledger's: check the URL, its https, and any proxy`, status },
        retryable: true,
        isOfNode: isRefusal && status !== 429,
        maybeApplied: !isRefusal,
    };
}
function unanswered(cause) {
    const error = cause;
    const isUntrusted = /CERT|UNABLE_TO_VERIFY/.test(String(error?.cause?.code ?? error?.code));
    return { problem: { code: "unavailable", detail: "no node has answered" }, cause, retryable: true, isOfNode: isUntrusted, maybeApplied: !isUntrusted };
}
