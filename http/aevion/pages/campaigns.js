// The campaigns that take donations now, for everybody.

import {element, find, money, offer, say} from './page.js';
import {call} from './session.js';

const rows = find('campaigns');
await showMore();

async function showMore(cursor) {
  const answer = await call('GET', `/api/qgood/campaigns?${new URLSearchParams({limit: 20, ...(cursor && {cursor})})}`);
  if (!answer.ok) {
    say('The campaigns cannot be shown now', answer.message);
    return offer({'Try again': () => showMore(cursor)});
  }
  const {total, campaigns, nextCursor} = answer;
  say('Campaigns', total === 0 ? 'No campaign is open at present.' : `${total} ${total === 1 ? 'campaign takes' : 'campaigns take'} donations.`);
  const added = campaigns.map(row);
  rows.append(...added);
  rows.hidden = rows.childElementCount === 0;
  find('acts').hidden = true;
  if (nextCursor) offer({'More campaigns': () => showMore(nextCursor)});
  if (cursor) added[0]?.querySelector('a').focus();
}

function row(campaign) {
  const {currency, donorCount: donors} = campaign;
  const link = element('a', campaign.title);
  link.href = `/qgood/${campaign.id}`;
  const progress = element('progress');
  progress.max = 100;
  progress.value = campaign.progressPercent;
  progress.ariaLabel = 'Raised';
  const raised = `${money(BigInt(campaign.raisedCents), currency)} of ${money(BigInt(campaign.targetCents), currency)}`;
  return element('li', element('h2', link), element('p', `${raised}, ${donors} ${donors === 1 ? 'donor' : 'donors'}`), progress);
}
