import type { Problem } from "./error.js";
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
/** Reads the response to an attempt. It throws if the body is cut off. */
export declare function read(response: Response): Promise<Answer | Failure>;
/** Returns the failure of an attempt that got no whole response. Nothing is sent to a node whose certificate is not trusted. */
export declare function unanswered(cause: unknown): Failure;
