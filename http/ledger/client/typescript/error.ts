/** The fields of an error response. Some codes have more fields. */
export interface Problem {
  code: string;
  detail: string;
  status?: number;
  field?: string;
  account?: string;
  available?: number;
  [member: string]: unknown;
}

/**
 * Says why a call failed. The code comes from the API, such as insufficient_funds, or is unavailable if no node has
 * answered. Nothing has changed unless the code is outcome_unknown: then repeat the call with idempotencyKey.
 */
export class LedgerError extends Error {
  override readonly name = "LedgerError";
  readonly code: string;
  /** The HTTP status, or 0 if there was no response. */
  readonly status: number;
  readonly problem: Problem;
  readonly idempotencyKey: string | undefined;

  constructor(problem: Problem, idempotencyKey?: string, cause?: unknown) {
    super(`${problem.code}: ${problem.detail}`, cause === undefined ? undefined : { cause });
    this.code = problem.code;
    this.status = problem.status ?? 0;
    this.problem = problem;
    this.idempotencyKey = idempotencyKey;
  }
}
