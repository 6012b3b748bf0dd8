/**
 * Says why a call failed. The code comes from the API, such as insufficient_funds, or is unavailable if no node has
 * answered. The call has changed nothing unless the code is outcome_unknown: then repeat it with idempotencyKey.
 */
export class LedgerError extends Error {
    name = "LedgerError";
    code;
    /** The HTTP status, or 0 if there was no response. */
    status;
    problem;
    idempotencyKey;
    /**
     * The ledger itself has refused the call, so no earlier call with the same key and body has taken effect either.
     * Repeat an unknown outcome until it succeeds or its error is final.
     */
    final;
    constructor(problem, idempotencyKey, cause) {
        super([problem.code, problem.detail, ...messagesOf(cause)].join(": "), cause === undefined ? undefined : { cause });
        this.code = problem.code;
        this.status = problem.status ?? 0;
        this.problem = problem;
        this.idempotencyKey = idempotencyKey;
    }
}
/** Returns the messages of an error and of its causes. That of fetch says only that it has failed. */
function messagesOf(error) {
    const messages = [];
    for (let at = error; at instanceof Object && "message" in at && messages.length < 3; at = at.cause) {
        messages.push(String(at.message || at.code));
    }
    return messages;
}
