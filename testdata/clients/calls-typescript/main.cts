// This program makes the call that each line of its standard input describes, and prints a line with its result.
// It is a CommonJS module, whereas the other programs load the client as an ES module.
import { type Delivery, Ledger, LedgerError, type LedgerEvent, type NewTransaction, split, verifyWebhook } from "coffer-ledger";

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
  receiver?: string;
  verify?: { secret: string; headers: Record<string, string>; body: string };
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
    ...(await refund(ledger, captured.transactionId ?? "")),
  ];
}

async function refund(ledger: Ledger, capture: string): Promise<unknown[]> {
  const shares = split(100, [1, 0, 1, 1]);
  // Plain JavaScript may give an amount as a bigint.
  const postings = shares.slice(0, 2).map((share) => ({ debit: "seller", credit: "ann", amount: BigInt(share) as unknown as number }));
  const part = await ledger.reverse(capture, { postings });
  const original = await ledger.transaction(capture);
  return [shares, String(original.refunds) === part.id, original.refundable?.[0].amount, await ledger.balanceAt("seller", new Date(part.createdAt))];
}

function refusal(events: AsyncGenerator<LedgerEvent>): Promise<LedgerError | undefined> {
  return events.next().then(() => undefined, (error: LedgerError) => error);
}

/** Takes a webhook through an outage. Returns what it has seen, and the three secrets that the webhook has had. */
async function mendWebhook(ledger: Ledger, receiver: string, signal: AbortSignal): Promise<{ seen: unknown[]; secrets: string[] }> {
  const hook = await ledger.addWebhookOfTypes(`${receiver}/down`, ["hold.created"]);
  const delivery = async (): Promise<Delivery> => {
    await new Promise((resolve) => setTimeout(resolve, 20));
    return (await ledger.webhook(hook.id, { signal })).delivery!;
  };
  await ledger.openAccount({ name: "seller", type: "liability", currency: "EUR" });
  await ledger.placeHold({ debit: "ann", credit: "seller", amount: 5 });
  let failing = await delivery();
  while (!failing.lastError) {
    failing = await delivery();
  }
  const second = await ledger.rotateWebhookSecret(hook.id);
  const changed = await ledger.changeWebhook(hook.id, { url: `${receiver}/up`, types: ["hold.created", "transaction.erased"] });
  while ((await delivery()).waiting > 0) {
    await ledger.resendEvents(hook.id);
  }
  const third = await ledger.rotateWebhookSecret(hook.id, { overlapSeconds: 0 });
  const ids: string[] = [];
  for await (const event of ledger.eventsOfTypes(changed.types)) {
    ids.push(event.type === "ledger.restored" ? event.data.lastEventId : event.id);
  }
  const [id] = ids;
  await ledger.resendEvents(hook.id, { from: id, through: id });
  const empty = await refusal(ledger.eventsOfTypes([]));
  const lost = await refusal(ledger.eventsOfTypes(changed.types, "evt_0fffffffffffffff"));
  const { reason, eventId } = failing.lastError;
  const seen = [failing.waiting, reason, eventId === id, changed.types, ids.length, empty?.code, lost?.code, lost?.problem.lastEventId === id];
  return { seen, secrets: [hook.secret, second.secret, third.secret] };
}

async function run(ledger: Ledger, call: Call): Promise<object> {
  try {
    if (call.verify) {
      return { code: "ok", message: (await verifyWebhook(call.verify.secret, call.verify.headers, call.verify.body)).type };
    }
    if (call.receiver) {
      const { seen, secrets } = await mendWebhook(ledger, call.receiver, AbortSignal.timeout(call.timeoutMs));
      return { code: "ok", message: JSON.stringify(seen), secrets };
    }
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
