// The hosted card page. Its fragment is <app>.<token>, and a token begins with its purpose.
const [, app, token, purpose] = location.hash.match(/^#(\d+)\.((view|set_pin|activate)-[\w-]+)$/) ?? []
const shownMillis = 120_000
const startAgain = 'Go back to your app and start again.'

const element = id => document.getElementById(id)
const digits = id => element(id).value.replace(/\D/g, '')
const encode = bytes => btoa(String.fromCharCode(...new Uint8Array(bytes)))
const decode = text => Uint8Array.from(atob(text), letter => letter.charCodeAt(0))

// call encrypts as every client does, and returns the answer in clear.
async function call(body) {
  const {subtle} = crypto
  const {data} = await (await fetch('/as/api/v1/encryption-key')).json()
  const publicKey = await subtle.importKey('spki', decode(data.publicKey), {name: 'RSA-OAEP', hash: 'SHA-256'}, false, ['wrapKey'])
  const key = await subtle.generateKey({name: 'AES-GCM', length: 256}, true, ['encrypt', 'decrypt'])
  const iv = crypto.getRandomValues(new Uint8Array(12))
  const sealed = await subtle.encrypt({name: 'AES-GCM', iv}, key, new TextEncoder().encode(JSON.stringify(body)))
  const response = await fetch('/pcs/api/v1/card-page', {
    method: 'POST',
    headers: {
      'content-type': 'application/json', 'x-device-os': 'SAAS', 'x-device-id': app,
      'x-session-nonce': encode(iv), 'x-auth-signature': encode(await subtle.wrapKey('raw', key, publicKey, 'RSA-OAEP')),
    },
    body: JSON.stringify({encryptedData: encode(sealed)}),
  })
  const answer = await response.json()
  if (!answer.encryptedData) return answer
  const opened = await subtle.decrypt({name: 'AES-GCM', iv: decode(response.headers.get('x-session-nonce'))}, key, decode(answer.encryptedData))
  return JSON.parse(new TextDecoder().decode(opened))
}

// say shows one screen, and forgets all that the one before held.
function say(title, lead, part) {
  document.title = element('title').textContent = title
  element('lead').textContent = lead
  element('details').replaceChildren()
  for (const form of document.forms) form.reset()
  for (const each of [...document.forms, element('details'), element('notice')]) each.hidden = each.id !== part
}

function warn(text) {
  Object.assign(element('notice'), {textContent: text, hidden: false})
}

function showCard(card) {
  say('Your card', 'These details are shown once, for two minutes.', 'details')
  const facts = {Number: card.pan.replace(/\d{4}\B/g, '$& '), 'Expiry date': card.expiry, CVV: card.cvv, PIN: card.pin, Name: card.cardHolderName}
  const tagged = (tag, textContent) => Object.assign(document.createElement(tag), {textContent})
  for (const [name, value] of Object.entries(facts)) {
    if (value) element('details').append(tagged('dt', name), tagged('dd', value))
  }
  const hide = () => say('Your card details are hidden', 'To see them again, go back to your app.')
  setTimeout(hide, shownMillis)
  addEventListener('pagehide', hide)
}

const purposes = {
  view: {title: 'Your card', lead: 'Make sure that nobody else can see your screen.', done: showCard},
  set_pin: {
    title: 'Choose your PIN', lead: 'You need it in shops and at cash machines.',
    fault: () => digits('pin') !== digits('again') && 'The two PINs are not the same.',
    body: () => ({pin: digits('pin')}),
    invalid: 'This PIN is too easy to guess. Please choose another.',
    done: () => say('Your PIN is set', 'You can close this page.'),
  },
  activate: {
    title: 'Activate your card', lead: 'Enter the number and the expiry date that are on it.',
    body: () => ({pan: digits('pan'), expiryDate: digits('expiry').replace(/^\d\d/, '$&/')}),
    invalid: 'The number has 16 digits, and the date looks like 09/31.',
    done: () => say('Your card is active', 'You can pay with it now, and close this page.'),
  },
}

const task = purposes[purpose]
const refusals = {
  1000: task?.invalid,
  1130: 'There were too many requests. Please try again later.',
  1600: 'Your card does not allow this now. Check its status in your app.',
  1603: 'The number or the date does not match your card.',
  1604: 'There were too many wrong tries. Please start again in an hour.',
}

async function submit(event) {
  event?.preventDefault()
  const fault = task.fault?.()
  if (fault) return warn(fault)
  const button = element(purpose).querySelector('button')
  button.disabled = true
  const answer = await call({token, ...task.body?.()}).catch(() => ({}))
  button.disabled = false
  if (answer.data) return task.done(answer.data)
  if (answer.code === 1103) return say('This link no longer works', `A link works once, for ten minutes. ${startAgain}`)
  warn(refusals[answer.code] ?? 'This did not work just now. Please try again.')
}

addEventListener('hashchange', () => location.reload()) // a web view is given the next link
if (!task) {
  say('This link does not work', startAgain)
} else if (!isSecureContext) {
  say('This connection is not secure', 'Card details are only shown and taken over HTTPS.')
} else {
  say(task.title, task.lead, purpose)
  element(purpose).addEventListener('submit', submit)
  if (purpose === 'view') submit()
}
