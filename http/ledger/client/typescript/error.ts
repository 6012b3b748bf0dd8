/** The fields of an error response. Some codes have more fields. */
export interface Problem {
  code: string;
  detail: string;
  status?: number;
  field?: string;
  account?: string;
  available?: number;
  /** With the code history_diverged, the last event that the ledger has before the one that it lacks. */
  lastEventId?: string;
  [member: string]: unknown;
}

/**
 * Says why a call failed. The code comes from the API, such as insufficient_funds, or is unavailable if no node has
 * answered. The call has changed nothing unless the code is outcome_unknown: then repeat it with idempotencyKey.
 */
export class LedgerError extends Error {
  override readonly name = "LedgerError";
  readonly code: string;
  /** The HTTP status, or 0 if there was no response. */
  readonly status: number;
  readonly problem: Problem;
  readonly idempotencyKey: string | undefined;
  /**
   * The ledger itself has refused the call, so no earlier call with the same key and body has taken effect either.
   * Repeat an unknown outcome until it succeeds or its error is final.
   */
  final?: boolean;

  constructor(problem: Problem, idempotencyKey?: string, cause?: unknown) {
    super([problem.code, problem.detail, ...messagesOf(cause)].join(": "), cause === undefined ? undefined : { cause });
    this.code = problem.code;
    this.status = problem.status ?? 0;
    this.problem = problem;
    this.idempotencyKey = idempotencyKey;
  }
}

/** Returns the messages of an error and of its causes. That of fetch says only that it has failed. */
function messagesOf(error: unknown): string[] {
  const messages: string[] = [];
  for (let at = error; at instanceof Object && "message" in at && messages.length < 3; at = (at as Error).cause) {
    messages.push(String(at.message || (at as { code?: string }).code));
  }
  return messages;
}
