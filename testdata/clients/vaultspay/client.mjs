// A client of the VaultsPay API, written from its contract with the standard library of Node.js.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';

const TAG = 16;

export function seal(key, iv, text) {
  const cipher = crypto.createCipheriv('aes-256-gcm', key, iv);
  return Buffer.concat([cipher.update(text), cipher.final(), cipher.getAuthTag()]).toString('base64');
}

export function open(key, iv, text) {
  const sealed = Buffer.from(text, 'base64');
  const cipher = crypto.createDecipheriv('aes-256-gcm', key, iv).setAuthTag(sealed.subarray(-TAG));
  return Buffer.concat([cipher.update(sealed.subarray(0, -TAG)), cipher.final()]).toString();
}

// pinBlock is ISO 9564-1 format 4, for four digits and a card number of sixteen.
export function pinBlock(key, pan, pin, random = crypto.randomBytes(8)) {
  const encrypt = block => crypto.createCipheriv('aes-256-ecb', key, null).setAutoPadding(false).update(block);
  const account = Buffer.from(`4${pan}`.padEnd(32, '0'), 'hex');
  const first = encrypt(Buffer.concat([Buffer.from(`44${pin}`.padEnd(16, 'a'), 'hex'), random]));
  return encrypt(first.map((byte, i) => byte ^ account[i])).toString('hex');
}

// signed tells whether a webhook is fresh and comes from who knows the secret.
export function signed(secret, header, body, now = Date.now() / 1000) {
  const time = /t=(\d+)/.exec(header)?.[1];
  const wanted = crypto.createHmac('sha256', secret).update(`${time}.${body}`).digest();
  return Math.abs(now - time) <= 300 && [...header.matchAll(/v1=([0-9a-f]{64})/g)].some(([, hex]) => crypto.timingSafeEqual(wanted, Buffer.from(hex, 'hex')));
}

export class Client {
  // Without publicKey it speaks plain JSON. witness is shown each path with its answer.
  constructor({ url, app, publicKey, token, witness }) {
    Object.assign(this, { url, app, publicKey, token, witness });
    // Each token has a client of its own, and so one key. The server unwraps it only once.
    this.kept = this.session(crypto.randomBytes(32));
  }

  // session is a key with the header that carries it.
  session(key) {
    return { key, wrapped: this.publicKey && crypto.publicEncrypt({ key: this.publicKey, oaepHash: 'sha256' }, key).toString('base64') };
  }

  async encrypted() {
    const { data } = await (await fetch(`${this.url}/as/api/v1/encryption-key`)).json();
    return new Client({ ...this, publicKey: crypto.createPublicKey({ key: Buffer.from(data.publicKey, 'base64'), format: 'der', type: 'spki' }) });
  }

  async login({ clientId, clientSecret }) {
    const { accessToken } = await this.post('/as/api/v1/saas-login', { clientId, clientSecret });
    return new Client({ ...this, token: accessToken });
  }

  // call returns the whole answer or throws its error. A body that is a function is given the key.
  // The IV must be new for each request, also for a retry: GCM is broken by two bodies under one key and IV.
  async call(method, path, body, { key: own, iv = crypto.randomBytes(12), ...more } = {}) {
    const { key, wrapped } = own ? this.session(own) : this.kept;
    const headers = { 'content-type': 'application/json', 'x-device-os': 'SAAS', 'x-device-id': this.app, ...more };
    if (this.token) headers.authorization = `Bearer ${this.token}`;
    body = JSON.stringify(typeof body === 'function' ? body(key) : body);
    if (this.publicKey) {
      headers['x-session-nonce'] = iv.toString('base64');
      headers['x-auth-signature'] = wrapped;
      body &&= JSON.stringify({ encryptedData: seal(key, iv, body) });
    } else {
      headers['x-enable-encryption'] = 'false';
    }
    const response = await fetch(this.url + path, { method, headers, body });
    let answer = await response.json();
    if (response.headers.get('x-enable-encryption') === 'true') {
      const fresh = Buffer.from(response.headers.get('x-session-nonce'), 'base64');
      assert.notDeepEqual(fresh, iv);
      answer = JSON.parse(open(key, fresh, answer.encryptedData));
    } else {
      assert(!this.publicKey || !response.ok, `${path} answers in the clear`);
    }
    this.witness?.(path, answer);
    if (response.status !== 200) throw Object.assign(new Error(`${method} ${path}: ${JSON.stringify(answer)}`), { code: answer.code });
    return answer;
  }

  async get(path) { return (await this.call('GET', path)).data; }
  async put(path, body) { return (await this.call('PUT', path, body)).data; }
  async post(path, body, options) { return (await this.call('POST', path, body, options)).data; }
}
