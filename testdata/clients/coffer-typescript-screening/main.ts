// This program screens with the TypeScript client, whose sources lie beside it, and prints what it is answered.
import { Ledger, LedgerError } from "./index.js";

declare const process: { env: Record<string, string> };

const ledger = new Ledger({ urls: [process.env.URL], key: process.env.KEY });
const codeOf = (call: Promise<unknown>) => call.then(() => "none", (error: LedgerError) => error.code);
const postings = [{ debit: "ann", credit: "sales", amount: 100 }];

const payee = await ledger.screen({ type: "company", name: "Example Trading", reference: "pay-17" });
console.log(payee.status, (await ledger.screening(payee.id)).reference);
console.log((await ledger.post({ postings, screening: payee.id })).screening === payee.id);
const listed = await ledger.screen({ type: "person", name: "Temur Vorlane" });
console.log(listed.status, await codeOf(ledger.placeHold({ ...postings[0], screening: listed.id })));

const standing = await ledger.putParty("owner", { type: "person", name: "Temur Vorlane", accounts: ["ann"] });
console.log(standing.status, await codeOf(ledger.post({ postings })));
const found = await ledger.case((await ledger.party("owner")).caseId ?? "");
console.log(found.party, found.hits[0].entry);
for await (const each of ledger.cases({ limit: 1 })) {
  console.log(each.kind, each.status);
}
