import { type Answer } from "./answer.js";
import type { Transport } from "./transport.js";
/** One call, which all of its attempts share. The key is the idempotency key, and a read has none. */
export interface Call {
    method: string;
    path: string;
    body: string | undefined;
    key: string | undefined;
    dryRun: boolean;
    signal: AbortSignal | undefined;
}
/** Nodes sends calls to one cluster. */
export declare class Nodes {
    #private;
    constructor(urls: string[], key: string, retryTimeoutMs: number, transport: Transport);
    /**
     * Makes a call. If it or an earlier call with its key may have taken effect, only a final refusal keeps its code, and
     * any other failure becomes outcome_unknown.
     */
    send(call: Call): Promise<Answer>;
}
