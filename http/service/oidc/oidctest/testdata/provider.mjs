// Runs oidc-provider for one client; see certified.go. It prints its issuer, reads a line with
// the client's redirect and logout URIs, prints "ready", and ends with its standard input.
// The library's own pages load fonts from another host, so each is replaced here.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import Provider from 'oidc-provider';

const page = (body) => `<!doctype html><html lang="en"><title>Identity provider</title><link rel="icon" href="data:,">${body}</html>`;

let serve = (_, response) => response.writeHead(503).end();
const server = createServer((request, response) => serve(request, response)).listen(0, '127.0.0.1');
await once(server, 'listening');
const issuer = `http://localhost:${server.address().port}`;
const input = createInterface({ input: process.stdin }).on('close', () => process.exit());
console.log(issuer);
const [redirect, logout] = (await once(input, 'line'))[0].split(' ');

const provider = new Provider(issuer, {
  clients: [{
    client_id: process.env.CLIENT_ID, client_secret: process.env.CLIENT_SECRET, redirect_uris: [redirect],
    backchannel_logout_uri: logout, backchannel_logout_session_required: true,
  }],
  jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
  cookies: { keys: [randomUUID()], long: { sameSite: 'lax' } },
  // By default the library calls no loopback address, and the client of these tests has one.
  fetch: (url, options) => fetch(url, url.toString() === logout ? { ...options, dispatcher: undefined } : options),
  pkce: { required: () => true },
  ttl: { AccessToken: 300, Grant: 600, IdToken: 300, Interaction: 600, Session: 600 },
  claims: { openid: ['sub', 'amr'], email: ['email', 'email_verified'], profile: ['name'], groups: ['groups'] },
  findAccount: (_, sub) => ({
    accountId: sub,
    claims: () => ({ sub, name: sub, email: `${sub}@bank.example`, email_verified: true, groups: sub === 'dana' ? ['treasury', 'escrow'] : [] }),
  }),
  renderError: (context, out) => { context.type = 'text'; context.body = JSON.stringify(out); },
  features: {
    devInteractions: { enabled: false },
    backchannelLogout: { enabled: true },
    rpInitiatedLogout: {
      logoutSource: (context, form) => { context.body = page(`${form}<button form="op.logoutForm" name="logout" value="yes">Sign out everywhere</button>`); },
      postLogoutSuccessSource: (context) => { context.body = page('The provider has signed you out.'); },
    },
  },
});
for (const failure of ['server_error', 'grant.error', 'authorization.error', 'backchannel.error']) {
  provider.on(failure, (_, error) => { console.error(failure, error); process.exitCode = 1; });
}

// interact asks who signs in, and consents for them to the scopes that the client asks for.
async function interact(request, response) {
  const { params } = await provider.interactionDetails(request, response);
  if (request.method === 'GET') {
    response.writeHead(200, { 'Content-Type': 'text/html' });
    response.end(page('<form method="post"><label for="user">User</label><input id="user" name="user"><button>Continue</button></form>'));
    return;
  }
  const accountId = new URLSearchParams(await text(request)).get('user');
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  await provider.interactionFinished(request, response, { login: { accountId, amr: ['pwd', 'otp', 'mfa'] }, consent: { grantId: await grant.save() } });
}

const protocol = provider.callback();
serve = (request, response) => (request.url.startsWith('/interaction/') ? interact : protocol)(request, response);
console.log('ready');
