// Shows that no slip takes or lists everything, and that no integer is rounded. It opens no connection.
import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { Ledger, verifyWebhook } from "coffer-ledger";

let sent = [];
let answer = '{"items":[]}';
globalThis.fetch = async (url, init) => {
  sent.push(url.replace(/.*v1/, "") + (init.body ?? ""));
  return new Response(answer, { headers: { "Coffer-Index": "1:1", "Content-Type": "application/json" } });
};
const ledger = new Ledger({ urls: ["http://node.invalid"], key: "ck_none" });

for (const [field, call] of [
  ["amount", () => ledger.captureHold("h", { amount: undefined })],
  ["amount", () => ledger.captureHold("h", { amount: null, postings: undefined })],
  ["amount", () => ledger.captureHold("h", { amount: () => 5 })],
  ["amount", () => ledger.captureHold("h", { amount: 2 ** 53 })],
  ["ammount", () => ledger.captureHold("h", { ammount: undefined })],
  ["final", () => ledger.captureHold("h", { amount: 5, final: undefined })],
  ["finall", () => ledger.captureHold("h", { amount: 5, finall: undefined }, { dryRun: true })],
  ["posting", () => ledger.reverse("t", { posting: undefined })],
  ["form", () => ledger.resendEvents("whk_1", { form: undefined })],
  ["acount", () => ledger.transactions({ acount: undefined }).next()],
  ["body", () => ledger.captureHold("h", undefined)],
  ["body", () => ledger.captureHold("h", new Map([["amount", 5]]))],
  ["postings", () => ledger.reverse("t", { postings: undefined })],
  ["body", () => ledger.reverse("t", undefined, { dryRun: true })],
  ["ceiling", () => ledger.openAccount({ name: "ann", ceiling: undefined })],
  ["expiresAt", () => ledger.adjustHold("h", { expiresAt: new Date(NaN) })],
  ["atLeast", () => ledger.postBatch({ transactions: [{ assert: [{ atLeast: undefined, atMost: 5 }] }] })],
  ["screening", () => ledger.post({ postings: [], screening: undefined })],
  ["account", () => ledger.transactions({ account: undefined }).next()],
  ["reference", () => ledger.holds({ reference: "" }).next()],
  ["query", () => ledger.holds(new URLSearchParams("account=ann")).next()],
  ["prefix", () => ledger.trialBalance({ prefix: null })],
]) {
  await assert.rejects(call, (error) => error.code === "invalid_request" && error.problem.field === field, String(call));
}
for (const [advice, call] of [
  ["to take all that remains", () => ledger.captureHold("h", { amount: undefined })],
  ["give it a value", () => ledger.reverse("t", { postings: [{ debit: "a", credit: "b", amount: undefined }] })],
  ["give it a value", () => ledger.placeHold({ amount: undefined })],
  ["checked against it", () => ledger.post({ assert: [{ account: "a", balance: undefined }] })],
  ["no filter", () => ledger.holds({ account: undefined }).next()],
]) {
  await assert.rejects(call, (error) => error.problem.detail.endsWith(advice), String(call));
}
assert.deepEqual(sent, []);

for (const [want, call] of [
  ["/holds/h/capture{}", () => ledger.captureHold("h")],
  ["/transactions/t/reverse{}", () => ledger.reverse("t", { description: undefined })],
  ['/holds/h/capture{"amount":5,"metadata":{}}', () => ledger.captureHold("h", { amount: 5, postings: undefined, metadata: { amount: undefined } })],
  ['/holds/h/capture{"metadata":{}}', () => ledger.captureHold("h", { reference: undefined, metadata: { room: undefined } })],
  ['/holds/h/adjust{"expiresAt":null}', () => ledger.adjustHold("h", { expiresAt: null })],
  ['/transactions/t/metadata{"amount":null}', () => ledger.request("PATCH", "/transactions/t/metadata", { amount: null })],
  ['/transactions{"assert":[{"balance":9007199254740993}]}', () => ledger.post({ assert: [{ balance: 9007199254740993n }] })],
  ["/events?limit=1000", () => ledger.events("").next()],
  ["/accounts/ann/virtual-account", () => ledger.virtualAccount("ann")],
  ["/webhooks/whk_1/take-over{}", () => ledger.takeOverWebhook("whk_1")],
]) {
  sent = [];
  await call();
  assert.deepEqual(sent, [want]);
}

answer = '{"balance":9007199254740993,"available":-9007199254740993,"held":9007199254740991,"name":"9007199254740993"}';
const exact = { balance: 9007199254740993n, available: -9007199254740993n, held: 9007199254740991, name: "9007199254740993" };
assert.deepEqual(await ledger.account("ann"), exact);

const body = `{"data":${answer}}`;
const now = String(Math.floor(Date.now() / 1000));
const signature = createHmac("sha256", "secret").update(`evt_1.${now}.${body}`).digest("base64");
const headers = { "webhook-id": "evt_1", "webhook-timestamp": now, "webhook-signature": `v1,${signature}` };
assert.deepEqual((await verifyWebhook(`whsec_${btoa("secret")}`, headers, body)).data, exact);
