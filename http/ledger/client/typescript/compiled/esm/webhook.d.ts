import type { LedgerEvent } from "./events.js";
/** The headers of a request, as fetch or node:http gives them. */
export type WebhookHeaders = {
    get(name: string): string | null;
} | Record<string, string | string[] | undefined>;
/**
 * Checks the signature and the timestamp of a webhook, and returns its event. Pass the body exactly as it arrived. A
 * request that fails the check throws a LedgerError with the code invalid_signature. An event can arrive twice, so
 * ignore an id that you have seen.
 */
export declare function verifyWebhook(secret: string, headers: WebhookHeaders, body: string | Uint8Array): Promise<LedgerEvent>;
