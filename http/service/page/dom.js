// What the scripts of all pages share. Whatever comes from elsewhere reaches a page as text only.

export const find = (id) => document.getElementById(id);

const rightToLeft = String.raw`[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]`;
const rightToLeftRun = new RegExp(String.raw`${rightToLeft}(?:\P{L}*${rightToLeft})*\p{M}*`, 'gu');

// keepDirection isolates Hebrew and Arabic words, which would draw the amount behind them to their
// front. It marks the characters with which a name could turn the rest of its line round.
export function keepDirection(content) {
  if (typeof content !== 'string') return content;
  return content.replace(/\p{Bidi_Control}/gu, '\ufffd').replace(rightToLeftRun, '\u2067$&\u2069');
}

// element makes an element of texts and other elements.
export function element(name, ...content) {
  const made = document.createElement(name);
  made.append(...content.map(keepDirection));
  return made;
}

// tell shows a notice until the next act.
export function tell(title, ...texts) {
  find('notice').replaceChildren(element('b', title), ...texts.map((text) => element('p', text)));
  find('notice').className = 'notice';
  find('notice').hidden = false;
}

// warn shows a notice that asks for an act.
export function warn(title, ...texts) {
  tell(title, ...texts);
  find('notice').classList.add('look-at');
}

// submits makes a form do something, once at a time.
export function submits(form, act) {
  const button = form.querySelector('.main');
  form.onsubmit = async (event) => {
    event.preventDefault();
    button.disabled = true;
    find('notice').hidden = true;
    await act();
    button.disabled = false;
  };
}

// when writes a time with the zone of the reader.
export function when(time) {
  if (!time) return null;
  const made = element('time', new Date(time).toLocaleString('en-GB', {
    day: 'numeric', month: 'long', year: 'numeric', hour: '2-digit', minute: '2-digit', timeZoneName: 'short',
  }));
  made.dateTime = time;
  return made;
}

// button makes a button that does something, once at a time.
export function button(label, act) {
  const made = element('button', label);
  made.type = 'button';
  made.className = 'button';
  made.onclick = async () => {
    if (made.ariaDisabled) return;
    made.ariaDisabled = 'true';
    await act();
    made.ariaDisabled = null;
  };
  return made;
}
