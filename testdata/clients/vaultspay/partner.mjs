// The partner of the journeys: its credentials, its webhook receiver, and a card processor.
// An https URL means production. Card numbers go to the file numbers, and all answers and
// events that must not have one to the file seen.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { Client, signed } from './client.mjs';
import * as staff from './staff.mjs';

const { env } = process;
export const production = env.URL.startsWith('https:');

function witness(path, answer) {
  if (!answer.data || !/(get-card-pan|card-page|card-production)$/.test(path)) return fs.appendFileSync('seen', JSON.stringify(answer) + '\n');
  for (const { pan } of [answer.data].flat()) if (pan) fs.appendFileSync('numbers', pan + '\n');
}

const plain = new Client({ url: env.URL, app: 17, witness });
export const visitor = production ? await plain.encrypted() : plain;
export const refused = (code, call) => assert.rejects(call, { code });

// The first credential only creates the others. In production, staff approve each one that can move money, and its holder replaces it.
const first = await visitor.login({ clientId: env.VAULTSPAY_CLIENT_ID, clientSecret: env.VAULTSPAY_CLIENT_SECRET });
const spending = ['issuing', 'transfer', 'reveal', 'cardpage', 'fulfilment', 'network'];
if (production) await staff.invite();

export async function colleague(...scopes) {
  const create = () => first.post('/as/api/v1/credentials', { name: scopes[0], scopes });
  if (production && scopes.some(scope => spending.includes(scope))) {
    await refused(1205, create());
    await staff.approve();
    const { clientId, clientSecret } = await create();
    await refused(1107, visitor.login({ clientId, clientSecret }));
    return visitor.login(await visitor.post('/as/api/v1/replace-credential', { clientId, clientSecret }));
  }
  return visitor.login(await create());
}

export const app = await colleague('issuing', 'transfer', 'reveal', 'cardpage', 'treasury', 'admin');
export const network = await colleague('network');

export const has = (object, members) => assert.deepEqual(object, { ...object, ...members });

export async function until(holds) {
  for (const end = Date.now() + 30_000; !(await holds()); await setTimeout(100)) assert(Date.now() < end, `never: ${holds}`);
}

// receive runs an endpoint. What reply returns is its answer; with nothing it stays silent.
export async function receive(settings, reply) {
  const secret = randomUUID(), events = [];
  const server = production ? https.createServer({ cert: fs.readFileSync('cert.pem'), key: fs.readFileSync('key.pem') }) : http.createServer();
  server.keepAliveTimeout = 0; // A delivery that meets the end of an idle connection would fail, and be retried much later.
  server.on('request', async (request, response) => {
    const body = await text(request), event = JSON.parse(body);
    assert(signed(secret, request.headers['vaultspay-signature'], body));
    has(request.headers, { 'vaultspay-event-id': event.id, 'vaultspay-event': event.type });
    witness('webhook', event);
    events.push(event);
    const answer = event.type === 'ping' ? {} : reply(event);
    if (answer) response.end(JSON.stringify(answer));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `${new URL(env.URL).protocol}//127.0.0.1:${server.address().port}/`;
  const { id } = await app.post('/v1/webhooks/endpoints', { url, secret, ...settings });
  return { path: `/v1/webhooks/endpoints/${id}`, events };
}

export const cards = (action, body) => app.post(`/pcs/api/v1/${action}`, body);

// reveal returns what stands on an active card.
export async function reveal(cardId) {
  const [{ pan }, { cvv }, { expiry }] = await Promise.all(['pan', 'cvv', 'expiry'].map(part => cards(`get-card-${part}`, { cardId })));
  return { pan, cvv, expiryDate: expiry };
}

export const purchase = (face, { merchant, ...more } = {}) => ({
  networkReference: randomUUID(), transactionType: 'PURCHASE', entryMode: 'ECOM', amount: 100, currencyCode: 'AED', threeDs: { status: 'Y' },
  merchant: { name: 'Books', mcc: '5942', city: 'Dubai', countryCode: 'ARE', acceptorId: 'books', ...merchant }, ...face, ...more,
});

// pay asks for an authorization and wants a response code.
export async function pay(responseCode, face, more) {
  const authorization = await network.post('/cn/api/v1/authorizations', purchase(face, more));
  has(authorization, { responseCode });
  return authorization;
}
