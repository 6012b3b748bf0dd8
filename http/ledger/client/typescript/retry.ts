import { LedgerError, type Problem } from "./error.js";

/** How long one attempt waits for a node. The node itself gives up on a write after ten seconds. */
const attemptTimeoutMs = 15_000;
const firstPauseMs = 20;
const maxPauseMs = 1_000;

/** The duration of these reads grows with the ledger, so a long wait does not mean that the node is down. */
const reports = /^\/(balance|trial-balance|income-statement|journal)/;

/** One call, which all of its attempts share. The key is the idempotency key, and a read has none. */
export interface Call {
  method: string;
  path: string;
  body: string | undefined;
  key: string | undefined;
  dryRun: boolean;
  signal: AbortSignal | undefined;
}

interface Failure {
  problem: Problem;
  cause?: unknown;
  /** Another attempt may succeed. */
  retryable: boolean;
  /** The attempt may have taken effect. */
  maybeApplied: boolean;
  /**
   * No earlier attempt succeeded. Either every attempt must have received this refusal, or the cluster checked the
   * idempotency key before refusing.
   */
  final: boolean;
  retryAfterMs: number;
}

/** Nodes sends calls to one cluster. */
export class Nodes {
  readonly #urls: string[];
  readonly #key: string;
  readonly #retryTimeoutMs: number;
  #current = 0;

  constructor(urls: string[], key: string, retryTimeoutMs: number) {
    this.#urls = urls;
    this.#key = key;
    this.#retryTimeoutMs = retryTimeoutMs;
  }

  /**
   * Tries one node after another, until an attempt succeeds or fails with an error that is not retryable. It gives up
   * when the retry timeout ends or the call is aborted.
   */
  async send(call: Call): Promise<unknown> {
    if (call.signal?.aborted) {
      throw new LedgerError({ code: "unavailable", detail: "the call was not sent" }, call.key, call.signal.reason);
    }
    const deadline = performance.now() + this.#retryTimeoutMs;
    let maybeApplied = false;
    for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(2 * pauseMs, maxPauseMs)) {
      const current = this.#current;
      const outcome = await this.#attempt(current, call, deadline - performance.now());
      if ("answer" in outcome) {
        return outcome.answer;
      }
      maybeApplied ||= outcome.maybeApplied;
      if (outcome.retryable && this.#current === current && !call.signal?.aborted) {
        this.#current++;
      }
      const waitMs = Math.max((pauseMs * (1 + Math.random())) / 2, outcome.retryAfterMs);
      const again = outcome.retryable && performance.now() + waitMs < deadline;
      if (again) {
        await pause(waitMs, call.signal);
      }
      if (!again || call.signal?.aborted) {
        const unknown = maybeApplied && !outcome.final && call.key !== undefined && !call.dryRun;
        throw new LedgerError(unknown ? { ...outcome.problem, code: "outcome_unknown" } : outcome.problem, call.key, outcome.cause);
      }
    }
  }

  async #attempt(current: number, call: Call, leftMs: number): Promise<{ answer: unknown } | Failure> {
    const headers: Record<string, string> = { Authorization: `Bearer ${this.#key}` };
    if (call.key !== undefined) {
      headers["Idempotency-Key"] = call.key;
      headers["Content-Type"] = "application/json";
    }
    const stop = new AbortController();
    const abort = (): void => stop.abort(call.signal?.reason);
    const timer = setTimeout(abort, reports.test(call.path) ? leftMs : Math.min(leftMs, attemptTimeoutMs));
    call.signal?.addEventListener("abort", abort);
    try {
      const url = this.#urls[current % this.#urls.length] + call.path;
      // The client follows no redirect, which could turn a write into a read, or send the API key to another host.
      const response = await fetch(url, { method: call.method, headers, body: call.body ?? null, redirect: "manual", signal: stop.signal });
      const text = await response.text();
      if (!response.ok) {
        return refusal(response, text);
      }
      const isJSON = response.headers.get("Content-Type")?.startsWith("application/json");
      return { answer: isJSON ? JSON.parse(text) : text };
    } catch (cause) {
      return { problem: { code: "unavailable", detail: "no node has answered" }, cause, retryable: true, maybeApplied: true, final: false, retryAfterMs: 0 };
    } finally {
      clearTimeout(timer);
      call.signal?.removeEventListener("abort", abort);
    }
  }
}

function refusal(response: Response, text: string): Failure {
  const status = response.status;
  const own = problemOf(text);
  // A response without a code comes from a proxy, which cannot know what the node has done.
  const problem = own ?? { code: "unexpected_answer", detail: `status ${status} without a code`, status };
  const code = problem.code;
  const isTemporary = own ? code === "unavailable" || code === "outcome_unknown" : status >= 500 || status === 408;
  const retryable = status === 429 || isTemporary;
  const definitive = response.headers.has("Coffer-Index");
  const isRefusal = definitive || code === "unavailable" || code === "upgrade_not_finalized";
  const isServerFailure = status >= 500 && !isRefusal;
  const isRejected = definitive && !retryable;
  return {
    problem,
    retryable,
    maybeApplied: code === "outcome_unknown" || isServerFailure,
    final: status === 400 || isRejected,
    retryAfterMs: status === 429 ? 1000 * (Number(response.headers.get("Retry-After")) || 0) : 0,
  };
}

function problemOf(text: string): Problem | undefined {
  try {
    const problem = JSON.parse(text) as Partial<Problem> | null;
    return typeof problem?.code === "string" ? { ...problem, code: problem.code, detail: problem.detail ?? "" } : undefined;
  } catch {
    return undefined;
  }
}

function pause(ms: number, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, signal?.aborted ? 0 : ms);
    signal?.addEventListener("abort", end);
  });
}
