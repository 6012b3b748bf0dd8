// What became of a top-up. The payment page of a provider returns here.

import {element, list, minor, money, offer, refuse, say} from './page.js';
import {call, signIn} from './session.js';

const id = new URLSearchParams(location.search).get('cid');
const back = sessionStorage.getItem('back'); // to what needed money
const onwards = back ? {[`Back to the ${back.startsWith('/qgood') ? 'campaign' : 'payment request'}`]: back} : {};

if (id) {
  say('Top-up', 'Sign in to see the status of your top-up.');
  await signIn();
  await follow(1000);
} else {
  say('Nothing was paid', 'You have left the payment page. No money has moved.');
  if (back) offer(onwards);
}

// follow looks until the money has come, less and less often.
async function follow(pause) {
  const checkout = await call('GET', `/api/qpaynet/deposit/checkout/${encodeURIComponent(id)}`);
  const amount = checkout.ok && money(minor(checkout, 'amount'), checkout.currency);
  if (checkout.status === 'paid') {
    say(`${amount} are in your wallet`);
    offer({...onwards, Receipt: `/qpaynet/receipts/${checkout.transactionId}`});
  } else if (checkout.status === 'open' && checkout.provider === 'stub') {
    say(`Top up ${amount}`, 'This is a test installation: no real money moves.');
    offer({[`Pay ${amount}`]: pay});
  } else if (checkout.status === 'open' && checkout.bank) {
    const {name, iban, bic, reference} = checkout.bank;
    say(`Transfer ${amount} from your bank`, 'Include the reference in your bank transfer. The transfer takes up to 3 working days.');
    list('facts', [['To', name], ['IBAN', iban], ['BIC', bic], ['Reference', element('b', reference)]]);
  } else if (checkout.status === 'open') {
    say(`${amount} are on their way`, 'This takes a few seconds. You can close this page: nothing gets lost.');
    setTimeout(follow, pause, Math.min(2 * pause, 30_000));
  } else if (checkout.status === 'expired') {
    say(`${amount} were not paid in time`, 'If the money still comes, it is credited.');
    if (back) offer(onwards);
  } else if (checkout.status === 'reversed') {
    say(`${amount} were taken back`, 'The payment provider has reversed this top-up.');
  } else if (checkout.error === 'checkout_not_found') {
    say('You have no such top-up', 'It may belong to another account. Sign out and use that one.');
  } else {
    say('The top-up cannot be shown now', checkout.message);
    offer({'Try again': () => location.reload()});
  }
}

async function pay() {
  const answer = await call('POST', '/api/qpaynet/deposit/confirm-stub', {id});
  if (!answer.ok && answer.error !== 'already_paid') return refuse('Not paid', answer);
  await follow(1000);
}
