// The link that confirms an e-mail address.

import {offer, refuse, say, secrets, tell} from './page.js';
import {call, signIn} from './session.js';

const {token} = secrets();
say('Confirm your e-mail address', 'Sign in to show that the account is yours.');
await signIn();
const answer = await call('POST', '/api/auth/email/verify/complete', {token: token ?? ''});
if (answer.ok) {
  history.replaceState(null, '');
  say('Your address is confirmed', 'You can close this page.');
} else if (answer.error === 'validation_failed') {
  say('This link does not work any more', 'The link is valid for 24 hours, and only for the account that it was sent to.');
  offer({'Send a new one': sendAgain});
} else {
  say('The address is not confirmed yet', answer.message);
  offer({'Try again': () => location.reload()});
}

async function sendAgain() {
  const sent = await call('POST', '/api/auth/email/verify/request');
  if (sent.alreadyVerified) say('Your address is confirmed', 'You can close this page.');
  else if (sent.ok) tell('A mail is on its way', `Open the link that was sent to ${sent.email}.`);
  else refuse('No mail was sent', sent);
}
