"use strict";
Object.defineProperty(exports, "__esModule", { value: true });
exports.LedgerError = void 0;
class LedgerError extends Error {
    name = "LedgerError";
    code;
    status;
    problem;
    idempotencyKey;
    final;
    constructor(problem, idempotencyKey, cause) {
        super([problem.code, problem.detail, ...messagesOf(cause)].join(": "), cause === undefined ? undefined : { cause });
        this.code = problem.code;
        this.status = problem.status ?? 0;
        this.problem = problem;
        this.idempotencyKey = idempotencyKey;
    }
}
exports.LedgerError = LedgerError;
function messagesOf(error) {
    const messages = [];
    for (let at = error; at instanceof Object && "message" in at && messages.length < 3; at = at.cause) {
        messages.push(String(at.message || at.code));
    }
    return messages;
}
