// A receipt, for its owner.

import {element, list, minor, money, offer, refuse, say, when} from './page.js';
import {call, signIn} from './session.js';

// What a receipt says first, by the type of its transaction. The second part leads to
// the other person.
const heads = {
  deposit: ['You topped up'],
  withdraw: ['You withdrew'],
  payout: ['You paid out'],
  payout_reversal: ['You got back'],
  transfer_out: ['You sent', 'to'],
  transfer_in: ['You received', 'from'],
  merchant_charge: ['You paid', 'to'],
  merchant_credit: ['You received', 'from'],
  mask_charge: ['You paid', 'to'],
  mask_credit: ['You received', 'from'],
  donation: ['You donated', 'to'],
  donation_in: ['You received', 'from'],
  disbursement: ['You received', 'from'],
};

say('Receipt', 'Sign in to see it.');
await signIn();
const receipt = await call('GET', `/api/qpaynet/transactions/${location.pathname.split('/').pop()}/receipt`);
if (receipt.ok) {
  show();
} else if (receipt.error === 'tx_not_found') {
  say('You have no such receipt', 'It may belong to another account. Sign out and use that one.');
} else {
  say('The receipt cannot be shown now', receipt.message);
  offer({'Try again': () => location.reload()});
}

function show() {
  const {type, status, currency, counterparty, ledger} = receipt;
  const amount = minor(receipt, 'amount'), fee = minor(receipt, 'fee');
  const [verb, towards] = heads[type] ?? ['A refund of'];
  const other = towards && counterparty?.name;
  say([verb, money(amount, currency), other && `${towards} ${other}`].filter(Boolean).join(' '));
  list('facts', [
    ['For', receipt.memo],
    ['On', when(receipt.issuedAt)],
    ['State', status !== 'completed' && status],
    ['Amount', fee > 0 && money(amount, currency)],
    ['Fee', fee > 0 && money(fee, currency)],
    ['Total', fee > 0 && money(amount + fee, currency)],
    ['Receipt', receipt.receiptNumber],
    ['Wallet', element('code', receipt.walletId)],
    ['Transaction', element('code', receipt.transactionId)],
    ['Entry', element('code', ledger.entryId)],
    ['Entry hash', element('code', ledger.entryHash)],
  ]);
  offer({Print: () => print()});
}
