// Shows what AEVION's SDK does when a call fails. It also proves the CommonJS form of the package.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { FintechClient } = require("coffer-aevion");

const config = { baseUrl: process.env.URL + "/api/", token: process.env.ANN, timeoutMs: 120_000 };
const ann = new FintechClient(config);
const wallet = async () => (await ann.qpaynet.listWallets()).wallets[0];

const refuses = (status, error) => async () => Response.json({ error, message: "as the test says" }, { status });
const replaces = (answer) => (url, init) => fetch(url, init).then(answer);
const loses = replaces(() => Promise.reject(new Error("the answer is lost")));
const doubts = {
  "a lost answer": loses,
  "a gateway's timeout": replaces(refuses(504, "unavailable")),
  "a maintenance page": replaces(() => new Response("Back soon")),
  "a node that does not know": replaces(refuses(503, "outcome_unknown")),
};

/** Returns a client whose first attempts meet these faults, and the list of all its attempts. */
function meeting(...faults) {
  const attempts = [];
  const send = (url, init) => {
    attempts.push(init);
    return (faults.shift() ?? fetch)(url, init);
  };
  return [new FintechClient({ ...config, fetch: send }), attempts];
}

for (const [name, fault] of Object.entries(doubts)) {
  test(`after ${name}, a route that honours keys pays once`, async () => {
    const [client, attempts] = meeting(fault);
    const { id, balanceKzt } = await wallet();
    await client.request("POST", "/api/qpaynet/withdraw", { walletId: id, amountKzt: 1_000 });
    assert.equal((await wallet()).balanceKzt, balanceKzt - 1_001);
    assert.equal(attempts[1].headers["Coffer-Repeat"], "true");
  });

  test(`after ${name}, a route that ignores keys or is unknown is not retried`, async () => {
    for (const path of ["/api/auth/me", "/api/qpaynet/of-a-later-release"]) {
      const [client, attempts] = meeting(fault);
      await assert.rejects(client.request("PATCH", path, { name }), { code: "outcome_unknown", idempotencyKey: undefined, final: false });
      assert.equal(attempts.length, 1);
    }
    assert.equal((await ann.request("GET", "/api/auth/me")).user.name, name);
  });
}

test("a route that ignores keys is retried if the node says that nothing has happened", async () => {
  const [client] = meeting(refuses(503, "unavailable"), refuses(429, "rate_limit_exceeded"));
  assert.equal((await client.request("PATCH", "/api/auth/me", { name: "Ann" })).name, "Ann");
});

test("an outcome stays unknown until the log answers, also under another token", async () => {
  const headers = { "Coffer-Index": "1:1", "Coffer-Consistency": "linearizable" };
  const beforeTheLog = async () => Response.json({ error: "validation_failed", message: "" }, { status: 400, headers });
  const [client] = meeting(loses, beforeTheLog);
  const { id, balanceKzt } = await wallet();
  const deposit = { walletId: id, amountKzt: 700 };
  const { code, idempotencyKey } = await client.qpaynet.deposit(deposit).catch((error) => error);
  assert.equal(code, "outcome_unknown");
  await assert.rejects(client.withToken("expired").qpaynet.deposit(deposit, { idempotencyKey }), { code, status: 401 });
  await client.qpaynet.deposit(deposit, { idempotencyKey });
  assert.equal((await wallet()).balanceKzt, balanceKzt + 700);
});

test("a gateway's own refusal leaves the outcome of a write unknown", async () => {
  for (const status of [302, 400, 403, 404]) {
    const fault = replaces(() => new Response("Blocked", { status }));
    const [client] = meeting(fault, fault, fault);
    const { id, balanceKzt } = await wallet();
    const deposit = { walletId: id, amountKzt: 700 };
    const { code, idempotencyKey } = await client.qpaynet.deposit(deposit).catch((error) => error);
    assert.equal(code, "outcome_unknown");
    await assert.rejects(client.request("PATCH", "/api/auth/me", { name: "Ann" }), { code, status });
    await assert.rejects(client.ztide.me(), { code: "unexpected_answer", status });
    await client.qpaynet.deposit(deposit, { idempotencyKey });
    assert.equal((await wallet()).balanceKzt, balanceKzt + 700);
  }
});

test("a call ends when its time is up", async () => {
  const hangs = (_, { signal }) => new Promise((_, reject) => signal.addEventListener("abort", reject));
  const client = new FintechClient({ ...config, fetch: hangs, timeoutMs: 5 });
  await assert.rejects(client.ztide.me(), { name: "SDKError", code: "unavailable", status: 0 });
  await assert.rejects(client.ztide.loginStreak(), { code: "outcome_unknown" });
});

test("a refusal names its cause", async () => {
  await assert.rejects(ann.qpaynet.deposit({ walletId: "mine", amountKzt: 1 }), { status: 400, message: "validation_failed: walletId: must be id" });
  const [client] = meeting(async () => Response.json({ status: "down" }, { status: 503 }));
  await assert.rejects(client.qpaynet.health(), { code: "unavailable", body: { status: "down" } });
});

test("request joins the query of its path, its input and its options", async () => {
  const queries = [];
  const note = (url, init) => {
    queries.push(new URL(url).search);
    return fetch(url, init);
  };
  const [client] = meeting(note, note, note);
  const { id, balanceKzt } = await wallet();
  await client.request("GET", "/api/qpaynet/transactions?limit=1", { since: new Date(0), cursor: undefined }, { query: { type: "deposit", offset: null } });
  const deposit = (query) => client.request("POST", "/api/qpaynet/deposit", { walletId: id, amountKzt: 700 }, { query, dryRun: true });
  await assert.rejects(deposit({ a: "b&c", d: true }), { code: "unknown_field" });
  await deposit({});
  assert.deepEqual(queries, ["?limit=1&type=deposit&since=1970-01-01T00%3A00%3A00.000Z", "?dryRun=true&a=b%26c&d=1", "?dryRun=true"]);
  assert.equal((await wallet()).balanceKzt, balanceKzt);
});

test("a large integer is sent and read exactly", async () => {
  const headers = { "Coffer-Index": "1:1", "Content-Type": "application/json" };
  const [client] = meeting(async (_, init) => new Response(init.body, { headers }));
  const body = { amountKzt: 9007199254740993n, amount: undefined, matchRatio: 0.5 };
  assert.deepEqual(await client.qpaynet.transfer(body), { amountKzt: 9007199254740993n, matchRatio: 0.5 });
});

test("a mistaken call is not sent", async () => {
  const [client, attempts] = meeting();
  for (const [call, message] of [
    [() => client.qpaynet.transfer({}, { idempotency_key: "1" }), /idempotency_key is none/],
    [() => client.qpaynet.transfer({}, "1"), /must be objects/],
    [() => client.qpaynet.transfer({}, { idempotencyKey: "" }), /1 to 255/],
    [() => client.qpaynet.transfer({ dryRun: true }), /dryRun belongs in the options/],
    [() => client.qpaynet.transfer({ amountKzt: NaN }), /amountKzt must be a finite/],
    [() => client.qpaynet.transfer({ amountKzt: 2 ** 53 }), /at most 2\^53-1/],
    [() => client.qpaynet.merchantRefund("qpn_live_1", { amountKzt: undefined }), /amountKzt is undefined/],
    [() => client.qmaskcard.refundCharge("c", { amountCents: null }), /amountCents is null/],
    [() => client.qpaynet.merchantRefund("qpn_live_1", { paymentRef: "order-3", amountKZT: undefined }), /amountKZT is undefined: check its spelling/],
    [() => client.qmaskcard.refundCharge("c", { ammount: undefined }), /ammount is undefined/],
    [() => client.request("POST", "/api/qpaynet/admin/refund/bulk", { items: [{ txId: "t", cents: undefined }] }), /cents is undefined/],
    [() => client.qpaynet.mintMerchantKey({ scope: undefined }), /scope is undefined/],
    [() => client.qpaynet.listTransactions({ walletID: undefined }), /walletID is undefined/],
    [() => client.qpaynet.transfer({ amountKzt: undefined }), /amountKzt is undefined: give it a value$/],
    [() => client.qmaskcard.refundCharge("c", undefined), /body must be an object/],
    [() => client.qpaynet.mintMerchantKey({ scopes: undefined }), /scopes is undefined/],
    [() => client.qpaynet.updateWallet("w", { allowedMerchants: [{ walletId: "m", monthlyLimitKzt: undefined }] }), /monthlyLimitKzt is undefined/],
    [() => client.qpaynet.listTransactions({ walletId: undefined }), /walletId is undefined/],
    [() => client.request("GET", "/api/qpaynet/payouts", { status: "" }), /status is empty/],
    [() => client.qpaynet.merchantCharge(undefined, {}), /merchant's key is missing/],
    [() => client.qgood.getCampaign(".."), /needs an id/],
    [() => client.request("POST", "/api/auth/logout", {}, { idempotencyKey: "1" }), /not known to honour/],
    [() => client.request("GET", "api/health"), /a path such as/],
    [() => client.request("GET", "/api/qpaynet/payouts", { status: ["paid"] }), /status must be a text/],
    [() => client.request("GET", "/api/qpaynet/payouts", new URLSearchParams("status=paid")), /query must be a plain object/],
    [() => client.request("GET", "/api/qpaynet/payouts?status=paid", { status: "rejected" }), /has status twice/],
    [() => client.request("GET", "/api/qpaynet/payouts", { limit: 1 }, { query: { limit: 2 } }), /has limit twice/],
    [() => client.request("GET", "/api/qpaynet/merchant/charges", { merchantKey: "qpn_live_1" }), /merchantKey belongs in the options/],
    [() => client.request("POST", "/api/qpaynet/merchant/refund", {}, { merchantKey: undefined }), /merchant's key is missing/],
    [() => client.request("POST", "/api/qpaynet/merchant/refund", new Map([["amountKzt", 1]])), /body must be a plain object/],
    [() => client.request("POST", "/api/qpaynet/transfer", {}, { headers: {} }), /headers is none/],
    [() => client.qpaynet.listPayouts({}, { query: { status: "paid" } }), /query is none/],
    [async () => client.withToken("two\nlines"), /^the token is missing, or is not one line of ASCII$/],
    [async () => new FintechClient({}), /baseUrl/],
    [async () => new FintechClient({ ...config, timeoutMs: Infinity }), /timeoutMs/],
  ]) {
    await assert.rejects(call, { name: "TypeError", message });
  }
  assert.deepEqual(attempts, []);
});
