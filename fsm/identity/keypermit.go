package identity

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// Whoever issues a key sees its secret, and so could replace it before its holder does. A key that can move other people's money
// therefore needs an approver. Each attempt draws a new secret, so the two people agree on a description of the key. After the
// approval the author repeats the request and gets the key. No secret is stored during the wait, and the approver never sees one.

// keyPermitLifetime is how long the author of a request has to collect the key after its approval.
const keyPermitLifetime = 7 * store.Day

// WantedKey is the input of AllowKey. It describes the key of a partner or an app, without its secret.
type WantedKey struct {
	Partner   store.ID   `cbor:"1,keyasint,omitempty"` // empty for the first key of a new app, which then has the key's name
	Name      string     `cbor:"2,keyasint,omitempty"`
	Scopes    []string   `cbor:"3,keyasint,omitempty"`
	ExpiresAt store.Time `cbor:"4,keyasint,omitempty"`
	// EndsOthers says that all other keys of the partner are revoked with it.
	EndsOthers bool `cbor:"5,keyasint,omitempty" since:"7"`
}

// Wanted returns the description of the key for a partner.
func (k *NewKey) Wanted(partner store.ID) WantedKey {
	return WantedKey{Partner: partner, Name: k.Name, Scopes: k.Scopes, ExpiresAt: k.ExpiresAt}
}

func (w *WantedKey) fingerprint() string {
	sum := sha256.Sum256(store.Encode(w))
	return hex.EncodeToString(sum[:16])
}

// keyPermit lets one operator or key issue one key, or lets a key do what a KeyUse describes.
type keyPermit struct {
	Holder      string     `cbor:"1,keyasint"`
	Fingerprint string     `cbor:"2,keyasint"` // of the WantedKey or the KeyUse
	Until       store.Time `cbor:"3,keyasint"`
}

type keyPermitKey = store.Pair[store.Text, store.Text]

func (p *keyPermit) key() keyPermitKey {
	return store.PairOf(store.Text(p.Holder), store.Text(p.Fingerprint))
}

var keyPermits = store.NewTable("identity.key_permits", (*keyPermit).key).Since(6)

// AllowKey is the command that waits for an approver when RequireKeyApproval refuses a key. Only an approval runs it.
var AllowKey = fsm.Command[WantedKey, fsm.Nothing]{
	Name: "identity.allow_key/1", Since: 6, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{
		RequestTitle: "New API key",
		Act:          "issue a key{scopes:Scopes} for {party:Partner}",
		Button:       "Allow the key",
		Warning:      "The author of the request can then issue this key, and whoever replaces it first gets a working one. Approve only if you know who needs the key.",
		Group:        "access",
		Variant:      fsm.VariantOf(func(w WantedKey) string { return string(w.Partner) }),
		Variants:     map[string]fsm.Words{"": {RequestTitle: "New app", Act: "create the app “{Name}” and its key{scopes:Scopes}"}},
	},
}

func allowKey(ctx *fsm.Context, c WantedKey) (fsm.Nothing, error) {
	if ctx.Approver == "" {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	ctx.NoteObject(c.show(ctx))
	deleteExpiredKeyPermits(ctx)
	keyPermits.Put(ctx, keyPermit{Holder: ctx.Actor.ID, Fingerprint: c.fingerprint(), Until: ctx.Now.Add(keyPermitLifetime)})
	return fsm.Nothing{}, nil
}

// show describes the key for its approver.
func (w *WantedKey) show(r store.Reader) fsm.Object {
	partner, exists := tenants.Get(r, w.Partner)
	if !exists {
		partner.Name = "a new app"
	}
	o := fsm.Object{Kind: "API key", ID: fsm.NewObjectID, Fields: []fsm.Field{
		{Name: "acts for", Value: partner.Name, Changes: true},
		{Name: "scopes", Value: strings.Join(w.Scopes, ", "), Changes: true},
	}}
	if w.Name != "" {
		o.Fields = append(o.Fields, fsm.Field{Name: "name", Value: w.Name, Changes: true})
	}
	if w.ExpiresAt != 0 {
		o.Fields = append(o.Fields, fsm.Field{Name: "expires", Value: w.ExpiresAt.String(), Changes: true})
	}
	if w.EndsOthers {
		o.Fields = append(o.Fields, fsm.Field{Name: "all other keys of the app", Value: "revoked", Changes: true})
	}
	return o
}

// RequireKeyApproval refuses a key with fsm.ErrApproverRequired until a second person has approved it. An approval serves
// once. Handlers call it before they write.
func RequireKeyApproval(ctx *fsm.Context, wanted WantedKey) error {
	needed := keyPermit{Holder: ctx.Actor.ID, Fingerprint: wanted.fingerprint()}
	permit, _ := keyPermits.Get(ctx, needed.key())
	if permit.Until <= ctx.Now {
		return AllowKey.AgreedByStaff(ctx, wanted, "key "+needed.Fingerprint)
	}
	keyPermits.Delete(ctx, needed.key())
	return nil
}

func deleteExpiredKeyPermits(ctx *fsm.Context) {
	var expired []keyPermitKey
	for _, p := range keyPermits.Scan(ctx, store.All{}, nil) {
		if p.Until <= ctx.Now {
			expired = append(expired, p.key())
		}
	}
	for _, key := range expired {
		keyPermits.Delete(ctx, key)
	}
}
