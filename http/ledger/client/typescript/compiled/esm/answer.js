import { parseJSON } from "./json.js";
/** Names the entry of the cluster's log that a response reflects. */
const indexHeader = "Coffer-Index";
/** Reads the response to an attempt. It throws if the body is cut off. */
export async function read(response, readRefusal = refusal) {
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
        return { bytes, value: parseJSON(textOf(bytes)) };
    }
    const isText = bytes.length === 0 || /^text\/|xml/.test(media);
    return { bytes, value: isText ? textOf(bytes) : bytes };
}
function textOf(bytes) {
    return new TextDecoder().decode(bytes);
}
/** Returns the members of a JSON object, and none for any other body. */
function objectOf(bytes) {
    try {
        return { ...parseJSON(textOf(bytes)) };
    }
    catch {
        return {};
    }
}
/** Recognizes the most common answers behind a proxy that drops indexHeader. */
function looksLikeTheLedger(body) {
    return ["createdAt", "items", "results", "openapi"].some((member) => member in body);
}
/** An error response of the ledger has a code, and repeats its status. */
function refusal(status, body, isFromLog) {
    const code = body["code"];
    if (typeof code !== "string" || body["status"] !== status) {
        return foreign(status);
    }
    return {
        problem: { ...body, code, detail: String(body["detail"] ?? "") },
        retryable: code === "unavailable" || code === "outcome_unknown" || status === 429,
        // The node may have failed after the write. Its other failures say themselves that nothing has happened.
        maybeApplied: code === "outcome_unknown" || status === 500,
        final: isFinal(status, isFromLog),
    };
}
/**
 * Tells whether a refusal by the ledger shows that no attempt with its key has succeeded. A malformed call is refused
 * every time. Any other refusal must come from the log, which looks at the key first. The checks of the API key and of
 * its rate come before that.
 */
export function isFinal(status, isFromLog) {
    return status === 400 || (isFromLog && status < 500 && ![401, 403, 429].includes(status));
}
/** A response that is not the ledger's comes from a proxy, which cannot know what the node has done. */
export function foreign(status) {
    const isRefusal = status >= 300 && status < 500 && status !== 408;
    return {
        problem: { code: "unexpected_answer", detail: `an answer with status ${status} is not the ledger's: check the URL, its https, and any proxy`, status },
        retryable: true,
        isOfNode: isRefusal && status !== 429,
        maybeApplied: !isRefusal,
    };
}
/** Returns the failure of an attempt that got no whole response. Nothing is sent to a node whose certificate is not trusted. */
export function unanswered(cause) {
    const error = cause;
    const isUntrusted = /CERT|UNABLE_TO_VERIFY/.test(String(error?.cause?.code ?? error?.code));
    return { problem: { code: "unavailable", detail: "no node has answered" }, cause, retryable: true, isOfNode: isUntrusted, maybeApplied: !isUntrusted };
}
