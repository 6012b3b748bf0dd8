package access

import (
	"cmp"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
	"coffer/http/api"
	"coffer/http/vaultspay/session"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

const (
	headerOS         = "X-Device-Os"
	headerApp        = "X-Device-Id"
	headerNonce      = "X-Session-Nonce"
	headerKey        = "X-Auth-Signature"
	headerEncryption = "X-Enable-Encryption"
)

var encryptionHeaders = []api.Parameter{
	{Name: headerKey, Doc: "For an encrypted call: its session key, encrypted with the node's public key, in Base64."},
	{Name: headerNonce, Doc: "For an encrypted call: 12 new random bytes in Base64."},
}

var answeredHeaders = []api.Parameter{
	{Name: headerEncryption, Doc: "true if the body is encrypted, and otherwise false."},
	{Name: headerNonce, Doc: "The nonce of an encrypted body, in Base64."},
}

var (
	errNoTLS      = fsm.Reject(fsm.Forbidden, "https_required")
	errNoHeader   = fsm.Reject(fsm.Invalid, "missing_header")
	errPlain      = fsm.Reject(fsm.Invalid, "encryption_required")
	errUnreadable = fsm.Reject(fsm.Invalid, "decryption_failed")
	errBadKey     = fsm.Reject(fsm.Invalid, "session_key_invalid")
	errExpired    = fsm.Reject(fsm.Unauthenticated, "access_token_expired")
)

var words = wire.Words{
	errNoTLS: wire.HTTPSRequired, errNoHeader: wire.MissingHeader, errPlain: wire.EncryptionRequired,
	errUnreadable: wire.DecryptionFailed, errBadKey: wire.SessionKeyInvalid, errExpired: wire.TokenExpired,
	client.ErrOtherApp: wire.DeviceMismatch, client.ErrAppSuspended: wire.AppSuspended, client.ErrReplayed: wire.NonceReplayed,
}

// unguarded tells that a route has the scope none.
func unguarded(r api.Route) bool { return r.Spec.Auth.Public() && r.Spec.Rate != wire.Login }

// refusals are what the door may answer on a route.
func refusals(r api.Route) fsm.Rejections {
	all := fsm.Rejections{errNoTLS}
	if unguarded(r) {
		return all
	}
	if !r.Spec.Auth.Public() {
		all = all.And(errExpired, client.ErrOtherApp, client.ErrAppSuspended)
	}
	if r.Writes() {
		all = all.And(client.ErrReplayed)
	}
	return all.And(errNoHeader, errPlain, errUnreadable, errBadKey)
}

func (d *Door) checkTransport(c *api.Call) error {
	c.SetHeader(headerEncryption, "false")
	if d.Production && !c.Secure() {
		return errNoTLS
	}
	if strings.HasPrefix(c.Path(), wire.Simulator) && !d.rules().sandbox {
		return wire.ErrNoEndpoint
	}
	return c.CheckSize()
}

// open reads the headers of a call, and its key unless the sandbox does without.
func (d *Door) open(c *api.Call) (api.Exchange, error) {
	if unguarded(c.Route()) {
		return api.Exchange{}, nil
	}
	app, err := device(c)
	if err != nil {
		return api.Exchange{}, err
	}
	e := api.Exchange{
		State: wire.Session{App: app}, Admit: d.admit,
		Authorise: func(c *api.Call, v *store.View) error { return d.authorise(c, v, app) },
	}
	off, hasKey, hasNonce := c.Header(headerEncryption) == "false", c.Header(headerKey) != "", c.Header(headerNonce) != ""
	switch {
	case off && d.rules().sandbox && hasKey == hasNonce:
		return e, nil
	case off || !hasKey || !hasNonce:
		return e, errPlain
	}
	return d.encrypt(c, e, app)
}

// device returns the number of the app, or names each header that is amiss.
func device(c *api.Call) (uint64, error) {
	var amiss []fsm.Detail
	if c.Header(headerOS) != "SAAS" {
		amiss = append(amiss, fsm.Text("field", "x-device-os"), fsm.Text("reason", "must be SAAS"))
	}
	app, err := strconv.ParseUint(c.Header(headerApp), 10, 64)
	if err != nil {
		amiss = append(amiss, fsm.Text("field", "x-device-id"), fsm.Text("reason", "must be your app's numeric id"))
	}
	if amiss != nil {
		return 0, errNoHeader.With(amiss...)
	}
	return app, nil
}

// encrypt adds the key and the nonce of a call to its exchange.
func (d *Door) encrypt(c *api.Call, e api.Exchange, app uint64) (api.Exchange, error) {
	if err := d.ration(c, app); err != nil {
		return e, err
	}
	if err := session.CheckAllowed(); err != nil {
		return e, err
	}
	nonce, ok := session.ParseNonce(c.Header(headerNonce))
	if !ok {
		return e, errUnreadable.With(fsm.Text("field", "x-session-nonce"), fsm.Text("reason", "must be Base64 of 12 bytes"))
	}
	key, err := d.keys.unwrap(c, c.Header(headerKey), func() error { return d.payForRSA(c, app) })
	e.State, e.Early = wire.Session{App: app, Key: key[:]}, true
	e.Claim = func(c *api.Call) error { return d.claim(c, app, nonce) }
	e.Decode = func(body []byte) ([]byte, error) {
		plain, err := key.Open(nonce, body)
		if err != nil {
			return nil, errUnreadable
		}
		return plain, nil
	}
	e.Encode = func(c *api.Call, body []byte) ([]byte, error) {
		fresh := session.NewNonce()
		c.SetHeader(headerNonce, fresh.String())
		c.SetHeader(headerEncryption, "true")
		return key.Seal(fresh, body), nil
	}
	return e, err
}

// ration bounds the cryptography of a source or a credential, which comes before the limit of
// an app. It is so wide that honest callers meet that limit first.
func (d *Door) ration(c *api.Call, app uint64) error {
	requests := d.rules().requests
	if c.Actor().Kind == fsm.Key {
		requests *= 4
	}
	if c.Route().Spec.Scope == wire.Network && d.entitled(c, app) {
		return nil
	}
	return c.Ration("decrypt", requests)
}

// authorise checks credential, app and scope, in this order.
func (d *Door) authorise(c *api.Call, v *store.View, app uint64) error {
	if d.replaced(v, store.ID(c.Actor().ID)) {
		return identity.ErrInvalidKey
	}
	k, err := client.Admit(v, c.Actor(), app, store.TimeOf(c.Time()))
	if err != nil {
		return err
	}
	return client.Permit(k, c.Route().Spec.Scope)
}

// claim takes a nonce for the credential, or without one for the app.
func (d *Door) claim(c *api.Call, app uint64, nonce session.Nonce) error {
	name := d.Tokens.Name("nonce " + cmp.Or(c.Actor().ID, strconv.FormatUint(app, 10)) + " " + nonce.String())
	_, err := client.ClaimNonce.Submit(c.Aside(), d.Proposer, client.Nonce{Name: name})
	if _, rejected := fsm.AsRejection(err); rejected {
		return err
	}
	return unprepared(err)
}
