// This program books lines and orders payouts with the TypeScript client, whose sources lie beside it, and prints what it is answered.
import { Ledger, LedgerError } from "./index.js";

declare const process: { env: Record<string, string> };

const ledger = new Ledger({ urls: [process.env.URL], key: process.env.KEY });
const codeOf = (call: Promise<unknown>) => call.then(() => "none", (error: LedgerError) => error.code);

console.log((await ledger.bankReference("ann")).iban);
for await (const line of ledger.bankLines({ status: "waiting" })) {
  const booking = { postings: [{ debit: "bank", credit: "sales", amount: line.amount }] };
  console.log((await ledger.bookBankLine(line.id, booking)).status, await codeOf(ledger.bookBankLine(line.id, booking)));
  console.log((await ledger.bankLine(line.id)).party.name);
}
console.log((await ledger.reconciliation()).items[0].bank, (await ledger.reconciliation("2026-01-01")).items[0].bank);

const payee = { name: "Ann Example", iban: "FR7630006000011234567890189", street: "1 Rue Haute", town: "Lille", country: "FR" };
const { id } = await ledger.orderPayout({ reference: "pay-17", debit: "ann", amount: 300, payee, payer: { name: "Acme Ltd" } });
console.log((await ledger.payout(id)).status, (await ledger.cancelPayout(id)).status);
for await (const payout of ledger.payouts({ status: "cancelled" })) {
  console.log(payout.reference);
}
for await (const event of ledger.events()) {
  if (event.type === "line.updated") {
    console.log(event.data.bankReference);
  } else if (event.type === "payout.created") {
    console.log(event.data.payee.name, event.data.payee.street, event.data.payer?.name);
  }
}
