// Makes each call of the test clock and the test bank.
import { Ledger } from "coffer-ledger";

declare const process: { env: { URL: string; KEY: string; US_KEY: string } };

const dayMs = 86_400_000;
const ledger = new Ledger({ urls: [process.env.URL], key: process.env.KEY });
const test = ledger.test();
await ledger.openAccount({ name: "bank", type: "asset", currency: "EUR" });
await ledger.openAccount({ name: "ann", type: "liability", currency: "EUR" });
console.log((await test.bindBank("bank")).slice(0, 2));
const line = await test.deposit({ amount: 900, text: (await ledger.bankReference("ann")).reference });
const start = await test.now();
const tomorrow = await test.advance(86_400);
const end = await test.advanceTo(new Date(tomorrow.getTime() + 2 * dayMs));
console.log(Math.floor((end.getTime() - start.getTime()) / dayMs));
const payee = { name: "Ann", iban: "DE02120300000000202051" };
const { id: first } = await ledger.orderPayout({ reference: "1", debit: "ann", amount: 100, payee });
const { id: second } = await ledger.orderPayout({ reference: "2", debit: "ann", amount: 100, payee });
for (const payout of [await test.submitPayout(first), await test.settlePayout(first), await test.returnPayout(first), await test.rejectPayout(second, "AC01")]) {
  console.log(payout.status, (payout.reason ?? "-").slice(0, 4));
}
console.log((await test.recallDeposit(line.id)).amount);

const us = new Ledger({ urls: [process.env.URL], key: process.env.US_KEY });
await us.openAccount({ name: "bank", type: "asset", currency: "USD" });
await us.openAccount({ name: "ann", type: "liability", currency: "USD" });
await us.test().bindUSBank("bank");
await us.test().deposit({ amount: 900, text: (await us.bankReference("ann")).reference });
const bob = { name: "Bob", iban: "", accountNumber: "7700123", bankCode: "987654320", accountType: "savings" } as const;
const { id: byACH } = await us.orderPayout({ reference: "1", debit: "ann", amount: 100, payee: bob, speed: "same_day" });
await us.test().settlePayout(byACH);
const corrected = await us.test().correctPayout(byACH, { accountNumber: "7700999" });
console.log(corrected.speed, corrected.traceNumber, corrected.correction?.accountNumber);

function assertEqual(got: unknown, want: unknown): void {
  if (got !== want) {
    throw new Error(`got ${got}, want ${want}`);
  }
}

await ledger.openAccount({ name: "bank:new", type: "asset", currency: "EUR" });
await ledger.openAccount({ name: "bob", type: "liability", currency: "EUR" });
const iban = await test.bindBankAccount({ bankAccount: "new", account: "bank:new" });
assertEqual((await ledger.bankReferenceAt("bob", "new")).iban, iban);
console.log(...(await ledger.bankAccounts()).filter((bank) => !bank.accounts[0]?.default).map((bank) => bank.name));
const virtual = await ledger.setVirtualAccount("bob", { number: "va-7700 123", bankAccount: "new" });
assertEqual((await ledger.virtualAccount("bob", "new")).number, virtual.number);
const credit = await test.deposit({ amount: 500, virtualAccount: virtual.number });
console.log(credit.bankAccount, credit.account, credit.creditorAccount);
await ledger.removeVirtualAccount("bob", "new");
assertEqual((await test.deposit({ amount: 1, virtualAccount: virtual.number, bankAccount: "new" })).status, "waiting");
await ledger.orderPayout({ reference: "3", debit: "bob", amount: 100, payee, bankAccount: "new" });
for await (const payout of ledger.payouts({ bankAccount: "new" })) {
  console.log(payout.reference, (await test.settlePayout(payout.id)).bankAccount);
}
const moved = await test.transfer({ from: "new", to: "main", amount: 300 });
assertEqual(moved.debit?.transactionId, moved.credit?.transactionId);
for (const figures of (await ledger.reconciliation()).items[0]?.bankAccounts ?? []) {
  console.log(figures.name, figures.bank);
}
