import { LedgerError } from "./error.js";
import type { LedgerEvent } from "./events.js";
import { parseJSON } from "./json.js";

/** How far the timestamp of a webhook may be from this machine's clock. It keeps an attacker from replaying an old webhook. */
const toleranceSeconds = 300;

/** The headers of a request, as fetch or node:http gives them. */
export type WebhookHeaders = { get(name: string): string | null } | Record<string, string | string[] | undefined>;

/**
 * Checks the signature and the timestamp of a webhook, and returns its event. Pass the body exactly as it arrived. A
 * request that fails the check throws a LedgerError with the code invalid_signature. An event can arrive twice, so
 * ignore an id that you have seen.
 */
export async function verifyWebhook(secret: string, headers: WebhookHeaders, body: string | Uint8Array): Promise<LedgerEvent> {
  const refuse = (detail: string): LedgerError => new LedgerError({ code: "invalid_signature", detail });
  if (typeof body !== "string" && !ArrayBuffer.isView(body) && !((body as unknown) instanceof ArrayBuffer)) {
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
      return parseJSON(text) as LedgerEvent;
    }
  }
  throw refuse("no signature fits the body");
}

function headerOf(headers: WebhookHeaders, name: string): string {
  if (typeof headers.get === "function") {
    return headers.get(name) ?? "";
  }
  return String(Object.entries(headers).find(([given]) => given.toLowerCase() === name)?.[1] ?? "");
}

/** Decodes base64, and returns an empty buffer if the text is not valid. */
function fromBase64(text: string): ArrayBuffer {
  try {
    return Uint8Array.from(atob(text), (character) => character.charCodeAt(0)).buffer as ArrayBuffer;
  } catch {
    return new ArrayBuffer(0);
  }
}
