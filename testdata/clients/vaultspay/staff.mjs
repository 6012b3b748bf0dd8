// A member of the operator's staff, who approves in the console what credentials ask for in production.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

const cookies = new Map();
const unescaped = text => text.replaceAll('&amp;', '&').replace(/&#(\d+);/g, (_, code) => String.fromCodePoint(code));

// visit returns a page of the console, or the text of its redirect. With fields, it submits a form.
async function visit(path, fields) {
  const request = { redirect: 'manual', headers: { cookie: [...cookies.values()].join('; ') } };
  const response = await fetch(process.env.URL + path, fields ? { ...request, method: 'POST', body: new URLSearchParams(fields) } : request);
  for (const cookie of response.headers.getSetCookie()) cookies.set(cookie.split('=')[0], cookie.split(';')[0]);
  const page = await response.text();
  assert(response.status < 400, `${path} answers ${response.status}: ${page}`);
  return page;
}

// invite lets an operator invite the member of staff, who chooses a password and is then signed in.
export async function invite() {
  const { stdout } = await promisify(execFile)('coffer', ['user', 'invite', 'cora@example.org', '--role', 'vaultspay-staff']);
  const password = 'Plum-Orchard-in-May-7';
  await visit(stdout.match(/\/console\/welcome\S+/)[0], { password, again: password });
}

// approve presses the main button on the page of the only request that is waiting.
export async function approve() {
  const [request] = (await visit('/console/waiting')).match(/\/console\/waiting\/[^"]+/);
  const forms = (await visit(unescaped(request))).match(/<form .*?<\/form>/gs);
  const form = forms.find(form => form.includes('class="button main"'));
  await visit(unescaped(form.match(/action="([^"]+)"/)[1]), { act: unescaped(form.match(/name="act" value="([^"]+)"/)[1]) });
}
