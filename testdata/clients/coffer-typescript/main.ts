// This program moves money with the TypeScript client until its standard input ends. It prints the id of
// each transaction that it was told of, and stops at the first error. It gives no references, so only the
// client keeps a call from counting twice. At the end it checks errors, pages, the retry timeout and a webhook.
import { Ledger, LedgerError, verifyWebhook } from "coffer-ledger";

declare const process: { env: Record<string, string>; stdin: { on(event: "end", then: () => void): void; resume(): void } };

function check(holds: boolean, what: string): void {
  if (!holds) {
    throw new Error(what);
  }
}

async function codeOf(call: Promise<unknown>): Promise<string> {
  return call.then(() => "none", (error: unknown) => (error instanceof LedgerError ? error.code : String(error)));
}

// attemptsWith counts the attempts of a call that always fails. Each attempt takes a minute on a simulated clock.
async function attemptsWith(timeouts: { retryTimeoutMs?: number }): Promise<number> {
  const realFetch = globalThis.fetch;
  const realNow = performance.now;
  let attempts = 0;
  performance.now = () => attempts * 60_000;
  globalThis.fetch = async () => {
    attempts++;
    return new Response("", { status: 503 });
  };
  await codeOf(new Ledger({ urls: ["http://node.invalid"], key: "ck_none", ...timeouts }).account("ann"));
  globalThis.fetch = realFetch;
  performance.now = realNow;
  return attempts;
}

const ledger = new Ledger({ urls: process.env.URLS.split(" "), key: process.env.KEY });
await ledger.openAccount({ name: "bank", type: "asset", currency: "EUR" });
await ledger.openAccount({ name: "ann", type: "liability", currency: "EUR" });

let running = true;
let booked = 0;
process.stdin.on("end", () => (running = false));
process.stdin.resume();
const topUp = { postings: [{ debit: "bank", credit: "ann", amount: 100 }] };

async function caller(): Promise<void> {
  for (let round = 0; running; round++) {
    console.log((await ledger.post(topUp)).id);
    booked++;
    if (round % 10 === 0) {
      const hold = await ledger.placeHold({ debit: "ann", credit: "bank", amount: 30 });
      console.log((await ledger.captureHold(hold.id)).transactionId);
      booked++;
    }
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
}
await Promise.all(Array.from({ length: 8 }, caller));

await ledger.post(topUp, { dryRun: true });
let listed = 0;
for await (const line of ledger.statement("ann", { order: "desc", limit: 50 })) {
  listed += Math.sign(Math.abs(line.amount));
}
check(listed === booked, `the statement has ${listed} lines, and ${booked} were booked`);

const tooMuch = { postings: [{ debit: "ann", credit: "bank", amount: 1e15 }] };
check((await codeOf(ledger.post(tooMuch))) === "insufficient_funds", "a refusal lacks its code");
const unbounded = { ...topUp, assert: [{ account: "ann", atLeast: 0, atMost: NaN }] };
check((await codeOf(ledger.post(unbounded))) === "invalid_request", "a bound that is no number is dropped");
const decimal = await ledger.post({ postings: [{ debit: "bank", credit: "ann", amount: 100.5 }] }).then(() => "", String);
check(decimal.includes("minor units"), "a decimal amount is not explained");
check((await codeOf(ledger.post(topUp, { dry_run: true } as object))).includes("dryRun"), "a misspelt dry run books");
const nowhere = new Ledger({ urls: [process.env.CLOSED_URL], key: "ck_none", retryTimeoutMs: 200 });
check((await codeOf(nowhere.post(topUp))) === "outcome_unknown", "a write without an answer is not in doubt");
check((await codeOf(nowhere.account("ann"))) === "unavailable", "a read without an answer is in doubt");

check((await attemptsWith({})) === 1, "the default retry timeout is over a minute");
check((await attemptsWith({ retryTimeoutMs: 90_000 })) === 2, "retryTimeoutMs has no effect");

const hook = JSON.parse(process.env.WEBHOOK) as { secret: string; headers: Record<string, string>; body: string };
const realNow = Date.now;
Date.now = () => 1000 * Number(hook.headers["Webhook-Timestamp"]);
check((await verifyWebhook(hook.secret, hook.headers, hook.body)).type === "account.created", "a webhook is not read");
check((await verifyWebhook(hook.secret, new Headers(hook.headers), new TextEncoder().encode(hook.body))).id !== "", "a webhook is not read from bytes");
check((await codeOf(verifyWebhook(hook.secret, hook.headers, hook.body + " "))) === "invalid_signature", "an altered webhook passes");
Date.now = () => realNow() + 600_000;
check((await codeOf(verifyWebhook(hook.secret, hook.headers, hook.body))) === "invalid_signature", "an old webhook passes");
