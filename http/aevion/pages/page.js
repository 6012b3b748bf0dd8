// How all pages speak. Whatever comes from elsewhere reaches a page as text only.

import {decimals} from './currencies.js';
import {element, find, keepDirection, warn} from './dom.js';

export * from './dom.js';

// say answers the question of the page.
export function say(title, text = '') {
  document.title = document.querySelector('h1').textContent = keepDirection(title);
  find('lead').textContent = keepDirection(text);
}

// list shows labels with their values, but no label without one.
export function list(id, facts) {
  const rows = facts.filter(([, value]) => value);
  find(id).replaceChildren(...rows.flatMap(([label, value]) => [element('dt', label), element('dd', value)]));
  find(id).hidden = rows.length === 0;
}

// offer shows what can be done next: a button for each label, with a function or a path.
export function offer(acts) {
  find('acts').replaceChildren(...Object.entries(acts).map(([label, act]) => {
    const made = element(typeof act === 'string' ? 'a' : 'button', label);
    made.className = 'button';
    if (typeof act === 'string') made.href = act;
    else made.onclick = act;
    return made;
  }));
  find('acts').hidden = false;
}

const people = {amount: 'The amount', password: 'The password', newPassword: 'The password', email: 'The address', code: 'The code', token: 'The link'};

// refuse says what did not happen and why, and what support needs to know.
export function refuse(title, answer) {
  if (answer.reason) warn(title, `${people[answer.field] ?? answer.field} ${answer.reason}.`);
  else warn(title, answer.message, element('code', [answer.error, answer.trace].join(' ')));
}

// secrets takes what a mail has put into the address out of it. A reload finds it again,
// a look at the address or the history of the browser does not.
export function secrets() {
  const query = new URLSearchParams(location.search);
  if (query.size) history.replaceState(Object.fromEntries(query), '', location.pathname);
  return history.state ?? {};
}

// minor is an amount of an answer. The end of its name says the currency.
export const minor = (answer, name) => BigInt(answer[`${name}Kzt`] ?? answer[`${name}Cents`] ?? 0);

// money writes minor units, exactly: 1234567n is 12,345.67 KZT, and 1,234,567 JPY.
export function money(amount, currency) {
  const places = decimals[currency] ?? 2;
  const digits = String(amount).replace('-', '').padStart(places + 1, '0');
  const point = digits.length - places;
  const whole = digits.slice(0, point).replace(/\B(?=(\d{3})+$)/g, ',');
  return `${amount < 0 ? '−' : ''}${whole}${places ? '.' : ''}${digits.slice(point)}\u00a0${currency}`;
}
