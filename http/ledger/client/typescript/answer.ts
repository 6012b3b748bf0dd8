import type { Problem } from "./error.js";
import { parseJSON } from "./json.js";

/** Names the entry of the cluster's log that a response reflects. */
const indexHeader = "Coffer-Index";

/** The whole body of a response of the ledger. Its value is the decoded JSON, or the text, or else the bytes. */
export interface Answer {
  bytes: Uint8Array;
  value: unknown;
}

/** Says why an attempt has failed. */
export interface Failure {
  problem: Problem;
  cause?: unknown;
  /** Another attempt may succeed. */
  retryable: boolean;
  /** This node will fail again, but another may answer. */
  isOfNode?: boolean;
  /** The attempt may have taken effect. */
  maybeApplied: boolean;
  /** No attempt with this key has succeeded. */
  final?: boolean;
  retryAfterMs?: number;
}

/** Says what a response without success means. Each API has its own form of errors. */
export type RefusalReader = (status: number, body: Record<string, unknown>, hasIndex: boolean, headers: Headers) => Failure;

/** Reads the response to an attempt. It throws if the body is cut off. */
export async function read(response: Response, readRefusal: RefusalReader = refusal): Promise<Answer | Failure> {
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

function textOf(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}

/** Returns the members of a JSON object, and none for any other body. */
function objectOf(bytes: Uint8Array): Record<string, unknown> {
  try {
    return { ...(parseJSON(textOf(bytes)) as object) };
  } catch {
    return {};
  }
}

/** Recognizes the most common answers behind a proxy that drops indexHeader. */
function looksLikeTheLedger(body: Record<string, unknown>): boolean {
  return ["createdAt", "items", "results", "openapi"].some((member) => member in body);
}

/** An error response of the ledger has a code, and repeats its status. */
function refusal(status: number, body: Record<string, unknown>, isFromLog: boolean): Failure {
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
export function isFinal(status: number, isFromLog: boolean): boolean {
  return status === 400 || (isFromLog && status < 500 && ![401, 403, 429].includes(status));
}

/** A response that is not the ledger's comes from a proxy, which cannot know what the node has done. */
export function foreign(status: number): Failure {
  const isRefusal = status >= 300 && status < 500 && status !== 408;
  return {
    problem: { code: "unexpected_answer", detail: `an answer with status ${status} is not the ledger's: check the URL, its https, and any proxy`, status },
    retryable: true,
    isOfNode: isRefusal && status !== 429,
    maybeApplied: !isRefusal,
  };
}

/** Returns the failure of an attempt that got no whole response. Nothing is sent to a node whose certificate is not trusted. */
export function unanswered(cause: unknown): Failure {
  const error = cause as { code?: unknown; cause?: { code?: unknown } } | undefined;
  const isUntrusted = /CERT|UNABLE_TO_VERIFY/.test(String(error?.cause?.code ?? error?.code));
  return { problem: { code: "unavailable", detail: "no node has answered" }, cause, retryable: true, isOfNode: isUntrusted, maybeApplied: !isUntrusted };
}
