/** The members of a refusal. Some codes have more. */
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
 * Why a call has no result. The code is the API's, such as insufficient_funds, or unavailable if no node
 * has answered. Nothing has changed unless it is outcome_unknown: then repeat the call with idempotencyKey.
 */
export class LedgerError extends Error {
  override readonly name = "LedgerError";
  readonly code: string;
  /** That of HTTP, or 0 without an answer. */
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
