// The link that leads to a new password.

import {find, offer, refuse, say, secrets, submits} from './page.js';
import {askCode, call, sendReset} from './session.js';

const {token, email} = secrets();
const form = find('reset');
const fields = form.elements;

if (token && email) {
  say('Choose a new password', 'You will be signed out everywhere.');
  fields.email.value = email;
  form.hidden = false;
  submits(form, change);
} else {
  say('This link is not complete', 'Open it from the mail again.');
}

async function change() {
  const answer = await call('POST', '/api/auth/password/reset/complete',
    {email, token, newPassword: fields.password.value, code: fields.code.value || undefined});
  if (answer.ok) {
    history.replaceState(null, '');
    form.hidden = true;
    say('Your password is changed', 'You are signed out everywhere. Sign in with the new one.');
  } else if (answer.field === 'token') {
    form.hidden = true;
    say('This link does not work any more', 'A reset link is valid for one hour and works only once.');
    offer({'Send a new one': () => sendReset(email)});
  } else if (answer.error !== 'second_factor_required' || !askCode()) {
    refuse('Your password is not changed', answer);
  }
}
