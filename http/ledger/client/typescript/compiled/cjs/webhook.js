"use strict";
Object.defineProperty(exports, "__esModule", { value: true });
exports.verifyWebhook = verifyWebhook;
const error_js_1 = require("./error.js");
const json_js_1 = require("./json.js");
const toleranceSeconds = 300;
async function verifyWebhook(secret, headers, body) {
    const refuse = (detail) => new error_js_1.LedgerError({ code: "invalid_signature", detail });
    if (typeof body !== "string" && !ArrayBuffer.isView(body) && !(body instanceof ArrayBuffer)) {
        throw new TypeError("pass the body as it has arrived, as bytes or text, and not as parsed JSON");
    }
    const secretBytes = fromBase64(secret.replace(/^whsec_/, ""));
    if (secretBytes.byteLength === 0) {
        throw refuse("the secret is not one of a webhook");
    }
    const timestamp = headerOf(headers, "webhook-timestamp");
    if (!/^\d+$/.test(timestamp) || Math.abs(Date.now() / 1000 - Number(timestamp)) > toleranceSeconds) {
        throw refuse("the webhook was not sent within five minutes of now");
    }
    const text = typeof body === "string" ? body : new TextDecoder().decode(body);
    const signed = new TextEncoder().encode(`${headerOf(headers, "webhook-id")}.${timestamp}.${text}`);
    const key = await crypto.subtle.importKey("raw", secretBytes, { name: "HMAC", hash: "SHA-256" }, false, ["verify"]);
    for (const signature of headerOf(headers, "webhook-signature").split(" ")) {
        if (signature.startsWith("v1,") && (await crypto.subtle.verify("HMAC", key, fromBase64(signature.slice(3)), signed))) {
            return (0, json_js_1.parseJSON)(text);
        }
    }
    throw refuse("no signature fits the body");
}
function headerOf(headers, name) {
    if (typeof headers.get === "function") {
        return headers.get(name) ?? "";
    }
    return String(Object.entries(headers).find(([given]) => given.toLowerCase() === name)?.[1] ?? "");
}
function fromBase64(text) {
    try {
        return Uint8Array.from(atob(text), (character) => character.charCodeAt(0)).buffer;
    }
    catch {
        return new ArrayBuffer(0);
    }
}
