// What a partner does with cards, from the first customer on. See testdata/script/cards.txtar.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { promisify } from 'node:util';
import { Client, pinBlock, seal, signed } from './client.mjs';
import { app, cards, colleague, has, network, pay, production, purchase, receive, refused, reveal, until, visitor } from './partner.mjs';
import * as staff from './staff.mjs';

const inbox = await receive({}, () => ({}));
const bureau = await colleague('fulfilment');
const name = { firstName: 'Lina', lastName: 'Seededname' };
let userId, accountId, virtual, physical;

const funds = async (balance, balanceOnHold) => has(await app.get(`/be/api/v1/accounts/${accountId}`), { balance, balanceOnHold });
const order = more => cards('cards', { cardTierId: 1, customerId: userId, accountId, cardHolderName: 'LINA SEEDEDNAME', ...more });

function vectors() {
  const count = (length, from = 0) => Buffer.from(Array.from({ length }, (_, i) => from + i));
  assert.equal(seal(count(32), count(12), '{"cardId":12}'), 'PCC1ereBi3+ve6a5zATP0oSoPfSo+5zjx5KaSxU=');
  assert.equal(pinBlock(count(32), '1111110012345675', '4071', count(8, 0xa0)), '1d87fa8137d04bff0f372dcfbc66c677');
  const header = 't=1767225600,v1=6ef73d43b8a6d2204ac92584cf1e9e5cc591d0c696609ad945df950a11c6c484';
  assert(signed('whsec_test_vector', header, '{"id":"01jg0000000000000000000000","type":"ping"}', 1767225600));
}

async function customer() {
  userId = (await app.post('/as/api/v1/users', { ...name, status: 'ACTIVE', email: 'seededname@example.org' })).id;
  accountId = (await app.post('/be/api/v1/accounts', { userId, currencyCode: 'AED', accountType: 'DIGITAL' })).id;
  const countryId = (await app.get('/us/api/v1/countries')).find(country => country.iso3 === 'PAK').id;
  await app.post('/us/api/v1/kyc/personal', { userId, ...name, dob: '1990-05-04', gender: 'FEMALE', nationality: 'PAK', countryOfResidence: 'PAK' });
  await app.post('/us/api/v1/kyc/addresses', { userId, type: 'MAILING', countryId, stateId: 3169, cityId: 85475, addressLine1: '1 Seededname Road' });
  await refused(1300, order({ cardType: 'VIRTUAL' }));
  const front = { fileName: 'Seededname.pdf', mimeType: 'application/pdf', content: Buffer.alloc(2 << 20, '%PDF-Seededname').toString('base64') };
  const passport = { type: 'PASSPORT', number: 'SEEDEDNAME1', issuingCountry: 'PAK', expiryDate: '2099-01-01', front };
  const { status, documents } = await app.post('/us/api/v1/kyc/identification', { userId, documents: [passport] });
  assert.equal(status, production ? 'PENDING' : 'VERIFIED');
  const reviewer = await colleague('kyc');
  assert((await reviewer.get(`/us/api/v1/kyc-files/${documents[0].front.fileId}`)).content === front.content);
  if (production) await reviewer.post(`/us/api/v1/kyc-review/${userId}`, { status: 'VERIFIED' });
}

async function funding() {
  if (production) {
    const { id } = await app.post('/be/api/v1/bank-entries', { type: 'CREDIT', accountId, amount: 100000, currencyCode: 'AED', bankReference: 'line-1' });
    await refused(1205, app.post(`/be/api/v1/bank-entries/${id}/decision`, { status: 'APPROVED' }));
    await staff.approve();
  }
  const simulated = app.post('/sim/api/v1/account-funding', { accountId, amount: 100000, reference: 'line-1' });
  await (production ? refused(1004, simulated) : simulated);
  await funds(100000, 0);
}

async function transfer() {
  const iban = 'AE600440000000000000042';
  const contact = await app.post('/be/api/v1/direct-payment-contact', { userId, title: 'Landlord', iban, accountTitle: 'Omar Seededname' });
  const sent = await app.post('/tc/api/v1/direct-transfer', { senderAccountId: accountId, paymentContactId: contact.id, purpose: 'RENT', description: 'May', amount: 20000 });
  if (production) {
    await funds(80000, 20000);
    // This process also receives the webhooks, so it must not block while a command runs.
    const bank = async (...words) => (await promisify(execFile)('coffer', ['payment', ...words, '--tenant', 'vaultspay'])).stdout;
    assert.match(await bank('export', '--format', 'pacs.008'), new RegExp(`${sent.gatewayRefId}.*${iban}`, 's'));
    fs.writeFileSync('statement.csv', `reference,amount_minor,currency,details\nline-2,-20000,AED,${sent.gatewayRefId}\n`);
    await bank('import', 'statement.csv');
  }
  await until(async () => (await app.get(`/tme/api/v1/transactions/${sent.id}`)).status === 'SUCCESS');
  await funds(80000, 0);
}

async function virtualCard() {
  const cardId = (await order({ cardType: 'VIRTUAL' })).id;
  virtual = { cardId, face: await reveal(cardId) };
  const { id } = await pay('00', virtual.face, { amount: 5000 });
  await funds(75000, 5000);
  await network.post('/cn/api/v1/clearings', { networkReference: 'clearing-1', authorizationId: id, amount: 4000 });
  await network.post('/cn/api/v1/refunds', { networkReference: 'refund-1', pan: virtual.face.pan, amount: 1000, currencyCode: 'AED' });
  await funds(77000, 0);
}

// ship makes and delivers a card, and returns what stands on it.
async function ship(cardId) {
  const { pan, cvv, expiry } = (await bureau.get('/pcs/api/v1/card-production')).find(card => card.cardId === cardId);
  for (const manufacturingStatus of ['IN_PROGRESS', 'MANUFACTURED']) await bureau.post('/pcs/api/v1/update-card-manufacturing', { cardId, manufacturingStatus });
  for (const deliveryStatus of ['DISPATCHED', 'DELIVERED']) await bureau.post('/pcs/api/v1/update-delivery-status', { cardId, deliveryStatus });
  return { pan, cvv, expiryDate: expiry };
}

const cash = { transactionType: 'ATM_WITHDRAWAL', entryMode: 'CHIP' };
const pinsFor = lastFour => ['4071', '8305', '5926'].filter(pin => pin !== lastFour);

async function physicalCard() {
  const address = { country: 'ARE', state: 'Dubai', city: 'Dubai', addressLine1: '2 Seededname Road', postalCode: '00000', type: 'MAILING' };
  const { id: cardId, lastFourDigits } = await order({ cardType: 'PHYSICAL', address });
  const [pin, other] = pinsFor(lastFourDigits);
  await cards('set-pin', { cardId, pin });
  await cards('process-card-request', { cardId, status: 'ISSUANCE_IN_PROGRESS' });
  const face = await ship(cardId);
  await pay('78', face);
  await refused(1603, cards('activate-card', { cardId, ...face, pan: virtual.face.pan }));
  await cards('activate-card', { cardId, ...face });
  await pay('55', face, { ...cash, pin: other });
  const withdrawal = key => purchase(face, { ...cash, ...(production ? { pinBlock: pinBlock(key, face.pan, pin) } : { pin }) });
  has(await network.post('/cn/api/v1/authorizations', withdrawal), { status: 'CAPTURED' });
  physical = { cardId, face };
}

async function controls() {
  const { cardId, face } = virtual;
  await cards('toggle-freeze-card', { cardId });
  has(await pay('62', face), { declineReason: 'CARD_FROZEN' });
  await cards('update-card-status', { cardId, cardStatus: 'BLOCK', statusReason: 'Asked for' });
  has(await pay('62', face), { declineReason: 'CARD_BLOCKED' });
  await cards('update-card-status', { cardId, cardStatus: 'ACTIVE', statusReason: 'Asked for' });
  await app.put('/re/api/v1/card-controls', { cardId, mccBlocklist: ['7995'], countryBlocklist: ['FRA'], merchantBlocklist: ['casino'] });
  for (const merchant of [{ mcc: '7995' }, { countryCode: 'FRA' }, { acceptorId: 'casino' }]) await pay('57', face, { merchant });
  const settings = await app.get(`/re/api/v1/card-security?cardId=${cardId}`), abroad = { merchant: { countryCode: 'DEU' } };
  for (const title of ['Block Purchase Transactions', 'Location Based Security']) {
    await app.put('/re/api/v1/card-security', { ...settings.find(setting => setting.title === title), cardId, value: '1' });
    await pay('57', face, abroad);
    await app.call('PATCH', '/re/api/v1/card-security/reset', { cardId });
  }
  await pay('00', face, abroad);
  const limits = await app.get(`/re/api/v1/transaction-limits?cardId=${cardId}&transactionType=PURCHASE`);
  await app.put('/re/api/v1/transaction-limits', { ...limits.find(limit => limit.frequency === 'DAILY' && limit.limitType === 'LIMIT'), value: 9000 });
  await pay('61', face, { amount: 9001 });
}

async function successor({ cardId }, issueType, action) {
  await cards('report-card-issue', { cardId, issueType, statusReason: 'The holder has called' });
  await cards('review-report-card-issue', { cardId });
  return (await cards(action, { cardId })).cardId;
}

async function replacement() {
  const cardId = await successor(virtual, 'LOST', 'replace-card');
  await pay('41', virtual.face);
  virtual = { cardId, face: await reveal(cardId) };
  await pay('00', virtual.face);
  await pay('61', virtual.face, { amount: 9001 });
}

async function renewal() {
  const cardId = await successor(physical, 'DAMAGED', 'renew-card'), face = await ship(cardId);
  assert.equal(face.pan, physical.face.pan);
  await pay('00', physical.face);
  await cards('activate-card', { cardId, ...face });
  await pay('62', physical.face);
  await pay('00', face);
  physical = { cardId, face };
}

async function hostedPage() {
  const { cardId, face } = physical, [, pin] = pinsFor(face.pan.slice(-4));
  const { token, hostedUrl } = await cards('card-page-links', { cardId, purpose: 'VIEW' });
  assert.equal(new URL(hostedUrl).hash, `#17.${token}`);
  assert.match(await (await fetch(hostedUrl)).text(), /<script/);
  has(await visitor.post('/pcs/api/v1/card-page', { token }), { pan: face.pan, cvv: face.cvv });
  await refused(1103, visitor.post('/pcs/api/v1/card-page', { token }));
  await visitor.post('/pcs/api/v1/card-page', { ...(await cards('card-page-links', { cardId, purpose: 'SET_PIN' })), pin });
  await pay('00', face, { ...cash, pin });
}

async function decisions() {
  const answers = { 1: { approved: true }, 2: { approved: false, reason: 'Not today' } };
  const { path } = await receive({ events: ['card.authorization.request'] }, event => answers[event.authorization.amount]);
  const before = await app.get(`/be/api/v1/accounts/${accountId}`);
  has(await pay('00', virtual.face, { amount: 1 }), { decidedBy: 'PARTNER' });
  has(await pay('05', virtual.face, { amount: 2 }), { declineReason: 'PARTNER_DECLINED' });
  await app.call('PATCH', path, { timeoutMs: 200 });
  has(await pay('05', virtual.face, { amount: 4 }), { declineReason: 'DECISION_TIMEOUT' });
  await app.call('PATCH', path, { onTimeout: 'APPROVE' });
  has(await pay('00', virtual.face, { amount: 8 }), { decidedBy: 'TIMEOUT' });
  await funds(before.balance - 9, before.balanceOnHold + 9);
}

async function events() {
  const arrivals = ({ id }) => inbox.events.filter(event => event.id === id).length;
  const listed = (await app.get('/v1/webhooks/events?perPage=100')).filter(event => event.type !== 'ping');
  await until(() => listed.every(arrivals));
  for (const type of ['TRANSACTION_PERFORMED', 'card.pin_set', 'card.status.freeze', 'card.transaction.posted']) assert(listed.some(event => event.type === type), type);
  const verified = inbox.events.find(event => event.type === 'user.kyc.status_changed');
  has(verified, { user: { id: userId }, status: { previous: 'PENDING', current: 'VERIFIED', reason: null } });
  const before = arrivals(verified);
  await app.post(`/v1/webhooks/events/${verified.id}/resend`, {});
  await until(() => arrivals(verified) === before + 1);
}

// mistakes put card numbers where errors, logs and stored answers might repeat them.
async function mistakes() {
  const { cardId, face } = virtual;
  await refused(1000, pay('', face, { pan: face.pan + 'x' }));
  await refused(1000, pay('', face, { entryMode: face.pan }));
  await refused(1200, app.get(`/as/api/v1/users/${face.pan}?pan=${face.pan}`));
  await refused(1004, app.get(`/pcs/api/v1/${face.pan}`));
  await app.post('/pcs/api/v1/get-card-pan', { cardId }, { 'idempotency-key': 'k1' });
  for (const path of ['/pcs/api/v1/cards', '/tme/api/v1/transactions', `${inbox.path}/deliveries`]) await app.get(path);
  if (!production) return;
  await refused(1121, new Client({ ...app, publicKey: null }).get('/as/api/v1/users'));
  const recorded = { key: randomBytes(32), iv: randomBytes(12) };
  await app.post('/pcs/api/v1/toggle-freeze-card', { cardId }, recorded);
  await refused(1123, app.post('/pcs/api/v1/toggle-freeze-card', { cardId }, recorded));
}

for (const step of [vectors, customer, funding, transfer, virtualCard, physicalCard, controls, replacement, renewal, hostedPage, decisions, events, mistakes]) {
  await step();
  console.log('ok', step.name);
}
process.exit();
