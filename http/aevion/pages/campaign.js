// A campaign for everybody: what it is for, how far it is, and who has given. Donors are
// thanked here. The picture of a campaign is not shown: its host would see who reads.

import {element, find, list, minor, money, offer, refuse, say, submits, warn, when} from './page.js';
import {call, signIn} from './session.js';
import {explain, walletsIn} from './wallet.js';

const [, , id, , donation] = location.pathname.split('/');
const page = `/qgood/${id}`;
const path = `/api/qgood/campaigns/${id}`;
const form = find('give');
sessionStorage.removeItem('back'); // this is it
const key = crypto.getRandomValues(new Uint32Array(4)).join('-'); // one donation, however often it is sent
const {ok, error, message, campaign, donations} = await call('GET', path);

if (ok) {
  show();
} else if (error === 'campaign_not_found') {
  say('There is no such campaign', 'Check that the link is complete.');
} else {
  say('The campaign cannot be shown now', message);
  offer({'Try again': () => location.reload()});
}

function show() {
  const {currency, donorCount: donors, status} = campaign;
  const title = campaign.title || 'A campaign that has ended'; // its organizer has left
  const raised = `${money(BigInt(campaign.raisedCents), currency)} of ${money(BigInt(campaign.targetCents), currency)}`;
  const reached = `${raised}, ${donors} ${donors === 1 ? 'donor' : 'donors'}`;
  find('progress').value = campaign.progressPercent;
  find('progress').hidden = false;
  if (donation) {
    say('Thank you', `“${title}” has raised ${reached}.`); // and nothing of the donation: anybody can write such a link
    return offer({'Your receipt': receipt, 'The campaign': page});
  }
  say(title, reached);
  find('story').textContent = campaign.description;
  find('story').hidden = false;
  find('donations').querySelector('ul').replaceChildren(...donations.map(row));
  find('donations').hidden = donations.length === 0;
  if (status === 'active') offer({'Give to this campaign': give});
  else list('facts', [['Closed on', when(campaign.closedAt)]]);
}

function row(given) {
  const who = given.donorName ?? 'Somebody';
  const what = given.status === 'refunded' ? 'had given' : 'gave';
  const made = element('li', `${who} ${what} `, element('b', money(BigInt(given.amountCents), given.currency)));
  if (given.message) made.append(element('p', given.message));
  return made;
}

async function give() {
  const {currency} = campaign;
  find('acts').hidden = true;
  await signIn();
  const wallets = await walletsIn(currency);
  if (!wallets) return;
  const wallet = wallets.find((one) => one.primary) ?? wallets[0];
  const {amount, message, named} = form.elements;
  form.hidden = false;
  amount.placeholder = `100 ${currency}`;
  amount.focus();
  submits(form, async () => {
    find('acts').hidden = true;
    const typed = await call('GET', `/pages/amount?${new URLSearchParams({text: amount.value, currency})}`);
    const answer = typed.amount === undefined ? {...typed, ok: false} : await call('POST', `${path}/donations`,
      {walletId: wallet.id, amount: typed.amount, message: message.value, anonymous: !named.checked}, `${key}-${typed.amount}`);
    if (answer.ok) {
      location.assign(`${page}/thanks/${answer.donationId}`);
    } else if (answer.error === 'no_answer' || answer.error === 'outcome_unknown') {
      warn('The server did not respond', 'Press the button again. You will not be charged twice.');
    } else {
      explain('The donation was not made', answer, wallet.id, currency);
    }
  });
}

// receipt shows a donor where the donation stands on the public chain.
async function receipt() {
  find('acts').hidden = true;
  await signIn();
  const answer = await call('GET', `/api/qgood/donations/${donation}/receipt`);
  if (!answer.ok) return refuse('You have no such receipt', answer);
  const {ledger} = answer;
  list('facts', [
    ['Donor', answer.donorName],
    ['Amount', money(minor(answer, 'amount'), answer.currency)],
    ['For', answer.campaignTitle],
    ['On', when(answer.issuedAt)],
    ['State', answer.status !== 'completed' && answer.status],
    ['Donation', element('code', answer.donationId)],
    ['Transaction', element('code', answer.transactionId)],
    ['Entry', element('code', ledger.entryId)],
    ['Entry hash', element('code', ledger.entryHash)],
  ]);
  offer({Print: () => print(), 'The campaign': page});
}
