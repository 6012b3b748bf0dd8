// Who reads a page, and what the API answers them.

import {find, refuse, submits, tell} from './page.js';

// call asks the API. Its answer also has ok and trace. Who is not known any more signs in
// first.
export async function call(method, path, body, key) {
  const headers = {'Content-Type': 'application/json'};
  if (session) headers.Authorization = `Bearer ${session.token}`;
  if (key) headers['Idempotency-Key'] = key;
  let response, answer;
  try {
    response = await fetch(path, {method, headers, body: body && JSON.stringify(body), cache: 'no-store'});
    answer = await response.json();
  } catch {
    return {ok: false, error: 'no_answer', message: 'The server did not respond. Check your connection and try again.'};
  }
  if (answer.error === 'auth_required') {
    keep(null);
    await signIn();
    return call(method, path, body, key);
  }
  return {...answer, ok: response.ok, trace: response.headers.get('X-Request-Id')};
}

// A session lasts as long as its tab. There are no cookies.
let session;

function keep(next) {
  session = next;
  if (next) sessionStorage.setItem('session', JSON.stringify(next));
  else sessionStorage.removeItem('session');
  find('who').hidden = !next;
  find('who').querySelector('span').textContent = next?.email;
}

keep(JSON.parse(sessionStorage.getItem('session')));

find('who').querySelector('button').onclick = () => {
  const headers = {Authorization: `Bearer ${session.token}`};
  keep(null); // whatever becomes of the call
  fetch('/api/auth/logout', {method: 'POST', headers}).finally(() => location.reload());
};

// signIn waits until somebody has signed in. No other form is there meanwhile.
export async function signIn() {
  if (session) return;
  const others = [...document.forms].filter((form) => !form.hidden);
  const form = find('sign-in');
  for (const other of others) other.hidden = true;
  form.hidden = false;
  await new Promise((done) => submits(form, async () => {
    const {email, password, code} = form.elements;
    const opens = form.dataset.opens;
    const answer = await call('POST', opens ? '/api/auth/register' : '/api/auth/login',
      {email: email.value, password: password.value, code: code.value || undefined});
    if (answer.ok) {
      keep({token: answer.token, email: answer.user.email});
      done();
    } else if (answer.error !== 'second_factor_required' || !askCode()) {
      refuse(opens ? 'No account was opened' : 'You are not signed in', answer);
    }
  }));
  form.hidden = true;
  for (const other of others) other.hidden = false;
}

// askCode shows the field of the second factor. It returns false if that was there.
export function askCode() {
  const first = find('factor').hidden;
  find('factor').hidden = false;
  find('code').focus();
  return first;
}

find('other')?.addEventListener('click', ({target}) => {
  const form = find('sign-in');
  const button = form.querySelector('.main');
  form.dataset.opens = form.dataset.opens ? '' : 'yes';
  form.elements.password.autocomplete = form.dataset.opens ? 'new-password' : 'current-password';
  [button.textContent, target.textContent] = [target.textContent, button.textContent];
});

find('forgot')?.addEventListener('click', async () => {
  const {email} = find('sign-in').elements;
  if (!email.reportValidity()) return;
  await sendReset(email.value);
});

// sendReset mails a link for a new password.
export async function sendReset(email) {
  const answer = await call('POST', '/api/auth/password/reset/request', {email});
  if (answer.ok) tell('A mail is on its way', `If ${email} has an account, it gets a link for a new password.`);
  else refuse('No mail was sent', answer);
}
