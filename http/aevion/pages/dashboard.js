// A customer's balances, virtual cards and payments. Here they revoke a card, and report a charge that was not theirs.

import {button, element, find, minor, money, refuse, say, tell, when} from './page.js';
import {call, signIn} from './session.js';

const cardsInForce = new Set(); // of ids
const paymentNames = {
  deposit: 'Top-up', withdraw: 'Withdrawal', transfer_in: 'Received', transfer_out: 'Sent', refund: 'Refund', payout: 'Payout',
  payout_reversal: 'Payout returned', mask_charge: 'Card payment', mask_credit: 'Card payment received',
};

say('Your money', 'Sign in to see your balances, cards and payments.');
await signIn();
say('Your money');
await showAll();

async function showAll() {
  cardsInForce.clear();
  await show('masks', '/api/qmaskcard/masks', 'masks', maskRow, 'You have no active virtual card.');
  await Promise.all([
    show('wallets', '/api/qpaynet/wallets', 'wallets', walletRow, 'You have no wallet yet.'),
    show('charges', '/api/qmaskcard/charges', 'charges', chargeRow, 'No card has been charged.'),
    show('payments', '/api/qpaynet/transactions', 'transactions', paymentRow, 'There is no payment yet.'),
  ]);
}

// show fills a section with the first page of a list, or adds the page behind a cursor.
async function show(id, path, member, row, empty, cursor) {
  const answer = await call('GET', `${path}?${new URLSearchParams({limit: 10, ...(cursor && {cursor})})}`);
  if (!answer.ok) return refuse('Not everything can be shown now', answer);
  const section = find(id);
  const list = section.querySelector('ul');
  const rows = answer[member].map(row);
  section.querySelector(':scope > button')?.remove();
  if (cursor) list.append(...rows);
  else list.replaceChildren(...(rows.length ? rows : [element('li', element('p', empty))]));
  section.hidden = false;
  if (answer.nextCursor) {
    const label = `More ${section.querySelector('h2').textContent.toLowerCase()}`;
    section.append(button(label, () => show(id, path, member, row, empty, answer.nextCursor)));
  }
  if (cursor && rows.length) moveTo(rows[0]);
}

// moveTo brings the keyboard and the eye to what has changed.
function moveTo(changed) {
  changed.tabIndex = -1;
  changed.focus();
}

function item(title, sum, ...details) {
  const head = element('div', element('span', title), element('b', sum));
  head.className = 'split';
  return element('li', head, ...details.filter(Boolean).map((detail) => element('p', ...[detail].flat())));
}

function sentence(code) {
  return code[0].toUpperCase() + code.slice(1).replaceAll(/[_-]/g, ' ');
}

function walletRow(wallet) {
  return item(wallet.name, money(minor(wallet, 'balance'), wallet.currency), wallet.status !== 'active' && sentence(wallet.status));
}

function paymentRow(payment) {
  const amount = minor(payment, 'amount');
  const fee = minor(payment, 'fee');
  const link = element('a', paymentNames[payment.type] ?? sentence(payment.type));
  link.href = `/qpaynet/receipts/${payment.id}`;
  const facts = [when(payment.createdAt)];
  if (fee > 0n) facts.push(`, fee ${money(fee, payment.currency)}`);
  if (payment.status !== 'completed') facts.push(`, ${payment.status}`);
  return item(link, money(payment.direction === 'out' ? -amount : amount, payment.currency), payment.memo, facts);
}

function maskRow(mask) {
  cardsInForce.add(mask.id);
  const row = item(mask.label, `${money(BigInt(mask.remainingCents), mask.currency)} left`,
    [`Ends in ${mask.virtualPan.slice(-4)}, valid until `, when(mask.expiresAt)]);
  askFirst(row, 'Revoke', mask.label, 'Nobody can charge this card again. That cannot be undone.', {'Yes, revoke it': () => revoke(mask.id)});
  return row;
}

function chargeRow(charge) {
  const sum = money(BigInt(charge.amountCents), charge.currency);
  const merchant = charge.merchantName || 'A merchant without a name';
  const states = [charge.status !== 'authorized' && sentence(charge.status), charge.flagged && 'Looks unusual'];
  if (charge.report) states.push(charge.report.status === 'dismissed' ? 'The bank has dismissed your report' : 'You have reported it');
  const row = item(merchant, sum, when(charge.createdAt), states.filter(Boolean).join('. '));
  if (charge.report) return row;
  const choices = {'Report the charge': () => report(charge, false)};
  const mayBeInForce = cardsInForce.has(charge.maskId) || find('masks').querySelector(':scope > button'); // on a further page
  if (mayBeInForce) choices['Report it and revoke the card'] = () => report(charge, true);
  askFirst(row, 'This was not me', `${merchant}, ${sum}`, 'This reports the charge to the bank as fraud. A report alone does not refund the money.', choices);
  return row;
}

// askFirst adds a button that opens a question with its choices, in place.
function askFirst(row, label, about, question, choices) {
  const acts = element('div');
  acts.className = 'acts';
  const open = button(label, () => {
    const back = button('Back', () => {
      acts.replaceChildren(open);
      open.focus();
    });
    acts.replaceChildren(element('p', question), ...Object.entries(choices).map(([words, act]) => button(words, act)), back);
    moveTo(acts.firstChild);
  });
  open.ariaLabel = `${label}: ${about}`;
  acts.append(open);
  row.append(acts);
}

async function revoke(id) {
  const answer = await call('POST', `/api/qmaskcard/masks/${id}/revoke`);
  if (isRevoked(answer)) tell('The card is revoked');
  else refuse('The card is not revoked', answer);
  await refresh();
}

function isRevoked(answer) {
  return answer.ok || answer.error === 'mask_not_found_or_already_revoked';
}

// report revokes first, since that stops further charges.
async function report(charge, revokes) {
  const revoked = revokes && await call('POST', `/api/qmaskcard/masks/${charge.maskId}/revoke`);
  const reported = await call('POST', `/api/qmaskcard/charges/${charge.id}/report`);
  const refund = 'Ask the merchant or the bank for a refund.';
  if (revokes && !isRevoked(revoked)) refuse('The card is not revoked', revoked);
  else if (!reported.ok) refuse(revokes ? 'The card is revoked, but the charge is not reported' : 'The charge is not reported', reported);
  else tell(revokes ? 'The charge is reported, and the card is revoked' : 'The charge is reported', refund);
  await refresh();
}

// refresh moves to the notice first. The lists arrive one by one, and the reader may go on in one while another loads.
async function refresh() {
  moveTo(find('notice'));
  await showAll();
}
