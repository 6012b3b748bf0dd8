// A payment request: who asks, for how much, and its payment.

import {element, find, list, minor, money, offer, say, submits, warn, when} from './page.js';
import {call, signIn} from './session.js';
import {explain, walletsIn} from './wallet.js';

const path = `/api/qpaynet/requests/${location.pathname.split('/').pop()}`;
const request = await call('GET', path);
const {currency, payeeName: payee} = request;
const asked = request.ok && money(minor(request, 'amount'), currency);
const form = find('pay');
const {from} = form.elements;
sessionStorage.removeItem('back'); // this is it
const key = crypto.getRandomValues(new Uint32Array(4)).join('-'); // one payment, however often it is sent

if (request.ok) {
  list('facts', [
    ['For', request.memo],
    ['Requested on', when(request.createdAt)],
    ['Paid on', when(request.paidAt)],
    ['Open until', !request.paidAt && when(request.expiresAt)],
  ]);
}
if (request.status === 'pending') {
  say(`${payee} asks for ${asked}`, 'Sign in or open an account to pay. You see the fee first.');
  await signIn();
  say(`${payee} asks for ${asked}`);
  await chooseWallet();
} else if (request.status === 'paid') {
  say(`${payee} has received ${asked}`, 'This request is paid. There is nothing left to do.');
} else if (request.status === 'expired') {
  say(`${payee} asked for ${asked}`, `This request has expired. If you still want to pay, ask ${payee} for a new link.`);
} else if (request.status === 'cancelled') {
  say(`${payee} has cancelled this request`, `It was for ${asked}. There is nothing left to do.`);
} else if (request.error === 'request_not_found') {
  say('There is no such payment request', 'Check that the link is complete, or ask for a new one.');
} else {
  say('The request cannot be shown now', request.message);
  offer({'Try again': () => location.reload()});
}

// chooseWallet lets a payer choose among the wallets that can pay.
async function chooseWallet() {
  const wallets = await walletsIn(currency);
  if (!wallets) return;
  from.replaceChildren(...wallets.map((wallet) => {
    const option = element('option', `${wallet.name}, ${money(minor(wallet, 'balance'), currency)}`);
    option.value = wallet.id;
    return option;
  }));
  form.hidden = false;
  from.onchange = quote;
  submits(form, pay);
  await quote();
}

// quote asks what the payment would cost, and whether it is possible.
async function quote() {
  const button = form.querySelector('.main');
  button.hidden = true;
  find('notice').hidden = find('acts').hidden = true;
  list('price', []);
  const wallet = from.value;
  const answer = await call('POST', `${path}/pay?dryRun=true`, {fromWalletId: wallet});
  if (from.value !== wallet) return; // somebody was faster
  if (!answer.ok) return explain('This wallet cannot pay', answer, from.value, currency);
  const fee = minor(answer, 'fee');
  const total = money(minor(answer, 'amount') + fee, currency);
  list('price', [['Amount', asked], ['Fee', money(fee, currency)], ['Total', element('b', total)], ['Remaining', money(minor(answer, 'newBalance'), currency)]]);
  button.textContent = `Pay ${total}`;
  button.hidden = false;
}

async function pay() {
  const answer = await call('POST', `${path}/pay`, {fromWalletId: from.value}, `${key}-${from.value}`);
  if (answer.ok) {
    location.assign(`/qpaynet/receipts/${answer.transactionId}`);
  } else if (answer.error === 'no_answer' || answer.error === 'outcome_unknown') {
    warn('The server did not respond', 'Press the button again. You will not be charged twice.');
  } else {
    explain('This wallet cannot pay', answer, from.value, currency);
  }
}
