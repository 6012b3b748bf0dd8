// This program makes the call that each line of its standard input describes, and prints a line with its result.
// It is a CommonJS module, whereas the other programs load the client as an ES module.
import { Ledger, LedgerError, type NewTransaction } from "coffer-ledger";

declare const process: { stdin: object };
declare function require(name: "node:readline"): { createInterface(options: { input: object }): AsyncIterable<string> };

interface Call {
  urls: string[];
  key: string;
  ca: string;
  tour: boolean;
  transaction: NewTransaction;
  idempotencyKey: string;
  timeoutMs: number;
}

async function tour(ledger: Ledger): Promise<unknown[]> {
  const hold = await ledger.placeHold({ debit: "ann", credit: "seller", amount: 500 });
  const empty = await ledger.captureHold(hold.id, { postings: [] }).then(() => "captured", (error: LedgerError) => error.code);
  const captured = await ledger.captureHold(hold.id, { also: [{ debit: "seller", credit: "fees", amount: 50 }] });
  const results = await ledger.postBatch({ transactions: [7, 1e6].map((amount) => ({ postings: [{ debit: "ann", credit: "fees", amount }] })) });
  const trial = await ledger.trialBalance({ limit: 1 });
  const hook = await ledger.addWebhook("http://127.0.0.1:9/events");
  const hooks = (await ledger.webhooks()).length;
  await ledger.removeWebhook(hook.id);
  let listed = 0;
  for await (const _ of ledger.list("/accounts?type=liability", { limit: 1 })) {
    listed++;
  }
  const pdf = await ledger.download("/balance-sheet", { format: "pdf" });
  return [
    empty,
    String((await ledger.hold(hold.id)).captures) === captured.transactionId,
    results[0].status,
    results[1].code,
    (await ledger.balances({ prefix: "sel" }))[0].balance,
    trial.items.length,
    trial.totals[0].debits,
    (await ledger.incomeStatement()).totals[0].result,
    (await ledger.balanceSheet()).totals[0].assets,
    hook.secret.slice(0, 6),
    hooks,
    (await ledger.webhooks()).length,
    listed,
    String(pdf) === String(await ledger.request("GET", "/balance-sheet?format=pdf")),
    String.fromCharCode(...pdf.slice(0, 4)),
  ];
}

async function run(ledger: Ledger, call: Call): Promise<object> {
  try {
    if (call.tour) {
      return { code: "ok", message: JSON.stringify(await tour(ledger)) };
    }
    await ledger.post(call.transaction, { idempotencyKey: call.idempotencyKey || undefined, signal: AbortSignal.timeout(call.timeoutMs) });
    return { code: "ok" };
  } catch (error) {
    if (!(error instanceof LedgerError)) {
      throw error;
    }
    return { code: error.code, key: error.idempotencyKey, final: error.final, message: error.message };
  }
}

async function main(): Promise<void> {
  const ledgers = new Map<string, Ledger>();
  for await (const line of require("node:readline").createInterface({ input: process.stdin })) {
    const call = JSON.parse(line) as Call;
    const ledger = ledgers.get(String(call.urls)) ?? new Ledger({ urls: call.urls, key: call.key, ca: call.ca });
    ledgers.set(String(call.urls), ledger);
    console.log(JSON.stringify(await run(ledger, call)));
  }
}

void main();
