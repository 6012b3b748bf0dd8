// A customer writes to support, and reads the answers. The session lasts as long as its tab, and uses no cookie.

import {button, element, find, submits, tell, warn, when} from './dom.js';

const states = {open: 'Waiting for support', pending: 'Waiting for you', solved: 'Solved'};
const newKey = () => crypto.getRandomValues(new Uint32Array(4)).join('-');
let session;

// call asks the API. A session that has ended brings the sign-in back, and leaves what was typed.
async function call(method, path, body, key) {
  const headers = {'Content-Type': 'application/json'};
  if (session) headers.Authorization = `Bearer ${session.token}`;
  if (key) headers['Idempotency-Key'] = key;
  try {
    const response = await fetch(`/api/v1/${path}`, {method, headers, body: body && JSON.stringify(body), cache: 'no-store', credentials: 'omit'});
    const answer = await response.json();
    if (response.status === 401 && session) {
      keep(null);
      return {error: {code: 'signed_out', message: 'Your session has ended. Sign in again: what you have typed is kept.'}};
    }
    return answer;
  } catch {
    return {error: {code: 'no_answer', message: 'The server did not respond. Try again: nothing is sent twice.'}};
  }
}

function keep(next) {
  session = next;
  if (next) sessionStorage.setItem('help', JSON.stringify(next));
  else sessionStorage.removeItem('help');
  find('sign-in').hidden = Boolean(next);
  find('ticket').hidden = !next;
  find('who').hidden = !next;
  find('who').querySelector('span').textContent = next?.email;
  if (!next) find('tickets').hidden = true;
}

function refuse(title, {error}) {
  const {field, reason} = error.details ?? {};
  warn(title, reason ? `The ${field === 'body' ? 'message' : field} ${reason}.` : error.message);
  find('notice').scrollIntoView({block: 'nearest'});
}

// sender returns a function that posts a text. The same text keeps its key until it is answered, so a retry counts once.
function sender(path) {
  let last = {};
  return async (body) => {
    const text = JSON.stringify(body);
    if (text !== last.text) last = {text, key: newKey()};
    const answer = await call('POST', path, body, last.key);
    if (!answer.error) last = {};
    return answer;
  };
}

async function showTickets(cursor) {
  const answer = await call('GET', `helpdesk/tickets?${new URLSearchParams({limit: 20, ...(cursor && {cursor})})}`);
  if (answer.error) return refuse('Your tickets cannot be shown', answer);
  const section = find('tickets');
  const list = section.querySelector('ul');
  const rows = answer.items.filter((ticket) => ticket.requester.user_id === session.user).map(summary);
  section.querySelector(':scope > button')?.remove();
  if (cursor) list.append(...rows);
  else list.replaceChildren(...rows);
  if (answer.next_cursor) section.append(button('More tickets', () => showTickets(answer.next_cursor)));
  section.hidden = list.childElementCount === 0;
}

const heading = (ticket) => [element('b', ticket.subject), element('p', `Ticket ${ticket.number}. ${states[ticket.status]}.`)];

function summary(ticket) {
  const row = element('li', ...heading(ticket));
  const open = button('Read', async () => {
    const answer = await call('GET', `helpdesk/tickets/${ticket.ticket_id}`);
    if (answer.error) refuse('The ticket cannot be shown', answer);
    else showThread(row, answer);
  });
  open.ariaLabel = `Read ticket ${ticket.number}`;
  const acts = element('div', open);
  acts.className = 'acts';
  row.append(acts);
  return row;
}

function showThread(row, ticket) {
  const thread = element('ul', ...ticket.comments.map((comment) => {
    const text = element('div', comment.body);
    text.className = 'story';
    return element('li', element('p', comment.by === 'staff' ? 'Support, ' : 'You, ', when(comment.at)), text);
  }));
  thread.className = 'rows';
  row.replaceChildren(...heading(ticket), thread, replyForm(row, ticket));
  thread.lastChild.tabIndex = -1;
  thread.lastChild.focus();
}

function replyForm(row, ticket) {
  const text = Object.assign(element('textarea'), {id: `reply-${ticket.number}`, rows: 3, maxLength: 10000, required: true});
  const label = Object.assign(element('label', 'Your reply'), {htmlFor: text.id});
  const send = Object.assign(element('button', 'Reply'), {className: 'button main'});
  const form = element('form', element('div', label, text), send);
  const post = sender(`helpdesk/tickets/${ticket.ticket_id}/comments`);
  submits(form, async () => {
    const answer = await post({body: text.value});
    if (answer.error) refuse('The reply was not sent', answer);
    else showThread(row, answer);
  });
  return form;
}

submits(find('sign-in'), async () => {
  const {email, password, code} = find('sign-in').elements;
  const typed = code.value.replaceAll(' ', '');
  const factor = /^\d{6}$/.test(typed) ? {otp: typed} : {recovery_code: typed || undefined};
  const answer = await call('POST', 'auth/login', {email: email.value, password: password.value, ...factor});
  if (answer.error?.code === 'mfa_required' && find('factor').hidden) {
    find('factor').hidden = false;
    return code.focus();
  }
  if (answer.error) return refuse('You are not signed in', answer);
  const isReturning = find('tickets').dataset.user === answer.user.user_id;
  find('sign-in').reset();
  keep({token: answer.access_token, email: answer.user.email, user: answer.user.user_id});
  find('tickets').dataset.user = session.user;
  find('category').focus();
  if (isReturning) find('tickets').hidden = !find('tickets').querySelector('li');
  else await showTickets();
});

const postTicket = sender('helpdesk/tickets');
submits(find('ticket'), async () => {
  const {category, subject, message} = find('ticket').elements;
  const answer = await postTicket({category: category.value, subject: subject.value, body: message.value});
  if (answer.error) return refuse('The message was not sent', answer);
  find('ticket').reset();
  tell(`Ticket ${answer.number} is open`, 'You get a mail when support has answered. Read the answer here.');
  await showTickets();
});

find('who').querySelector('button').onclick = async () => {
  await call('POST', 'auth/logout');
  keep(null);
  location.reload();
};

keep(JSON.parse(sessionStorage.getItem('help')));
if (session) {
  find('tickets').dataset.user = session.user;
  await showTickets();
}
