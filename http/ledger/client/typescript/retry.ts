import { LedgerError, type Problem } from "./error.js";

/** How long a node may stay silent. It gives up on a write after ten seconds itself. */
const attemptLimitMs = 15_000;
const firstPauseMs = 20;
const longestPauseMs = 1_000;

/** These reads take as long as the ledger is large, so silence is no sign of a lost node. */
const reports = /^\/(balance|trial-balance|income-statement|journal)/;

/** One call, however often it is sent. A read has no key. */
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
  /** Another attempt may fare better. */
  passing: boolean;
  /** The attempt may have taken effect. */
  doubtful: boolean;
  /** Every attempt has met this refusal, or the cluster's log has made it, which would have known the key. */
  final: boolean;
  retryAfterMs: number;
}

/** Nodes sends calls to one cluster. */
export class Nodes {
  readonly #urls: string[];
  readonly #key: string;
  readonly #patienceMs: number;
  #turn = 0;

  constructor(urls: string[], key: string, patienceMs: number) {
    this.#urls = urls;
    this.#key = key;
    this.#patienceMs = patienceMs;
  }

  /** Tries one node after the other until one gives a lasting answer, or the time is over. */
  async send(call: Call): Promise<unknown> {
    if (call.signal?.aborted) {
      throw new LedgerError({ code: "unavailable", detail: "the call was not sent" }, call.key, call.signal.reason);
    }
    const until = performance.now() + this.#patienceMs;
    let doubt = false;
    for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(2 * pauseMs, longestPauseMs)) {
      const turn = this.#turn;
      const outcome = await this.#attempt(turn, call, until - performance.now());
      if ("answer" in outcome) {
        return outcome.answer;
      }
      doubt ||= outcome.doubtful;
      if (outcome.passing && this.#turn === turn && !call.signal?.aborted) {
        this.#turn++;
      }
      const waitMs = Math.max((pauseMs * (1 + Math.random())) / 2, outcome.retryAfterMs);
      const again = outcome.passing && performance.now() + waitMs < until;
      if (again) {
        await pause(waitMs, call.signal);
      }
      if (!again || call.signal?.aborted) {
        const unknown = doubt && !outcome.final && call.key !== undefined && !call.dryRun;
        throw new LedgerError(unknown ? { ...outcome.problem, code: "outcome_unknown" } : outcome.problem, call.key, outcome.cause);
      }
    }
  }

  async #attempt(turn: number, call: Call, leftMs: number): Promise<{ answer: unknown } | Failure> {
    const headers: Record<string, string> = { Authorization: `Bearer ${this.#key}` };
    if (call.key !== undefined) {
      headers["Idempotency-Key"] = call.key;
      headers["Content-Type"] = "application/json";
    }
    const stop = new AbortController();
    const abort = (): void => stop.abort(call.signal?.reason);
    const timer = setTimeout(abort, reports.test(call.path) ? leftMs : Math.min(leftMs, attemptLimitMs));
    call.signal?.addEventListener("abort", abort);
    try {
      const url = this.#urls[turn % this.#urls.length] + call.path;
      // A redirect would turn a write into a read, or take the key elsewhere.
      const response = await fetch(url, { method: call.method, headers, body: call.body ?? null, redirect: "manual", signal: stop.signal });
      const text = await response.text();
      if (!response.ok) {
        return refusal(response, text);
      }
      const isJSON = response.headers.get("Content-Type")?.startsWith("application/json");
      return { answer: isJSON ? JSON.parse(text) : text };
    } catch (cause) {
      return { problem: { code: "unavailable", detail: "no node has answered" }, cause, passing: true, doubtful: true, final: false, retryAfterMs: 0 };
    } finally {
      clearTimeout(timer);
      call.signal?.removeEventListener("abort", abort);
    }
  }
}

function refusal(response: Response, text: string): Failure {
  const status = response.status;
  const own = problemOf(text);
  // An answer without a code is a proxy's, which cannot say what the node has done.
  const problem = own ?? { code: "unexpected_answer", detail: `status ${status} without a code`, status };
  const code = problem.code;
  const passing = status === 429 || (own ? code === "unavailable" || code === "outcome_unknown" : status >= 500 || status === 408);
  const settled = response.headers.has("Coffer-Index");
  return {
    problem,
    passing,
    doubtful: code === "outcome_unknown" || (status >= 500 && !settled && code !== "unavailable" && code !== "upgrade_not_finalized"),
    final: status === 400 || (settled && !passing),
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
